// Escapes untrusted text for a terminal or a log: a line break could forge a row, and an escape sequence could do worse.

/** C0, DEL, C1, line and paragraph separators, and bidi controls. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what is looked for.
const CONTROLS = /[\u0000-\u001f\u007f-\u009f\u2028\u2029\u202a-\u202e\u2066-\u2069]/g

const SHORT_ESCAPES: { readonly [character: string]: string } = {
  '\n': '\\n',
  '\r': '\\r',
  '\t': '\\t',
}

/** Returns the text on one line, with control characters escaped as in JSON. */
export function escapeControls(text: string): string {
  return text.replace(
    CONTROLS,
    character =>
      SHORT_ESCAPES[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  )
}
