// The quoted strings of a TXT record, as zone files and providers print them (RFC 1035, section 5.1).

const QUOTED = String.raw`"(?:[^"\\]|\\.)*"`
const ALL_QUOTED = new RegExp(String.raw`^\s*(?:\(\s*)?(?:${QUOTED}\s*)+(?:\)\s*)?$`)
const BYTE_MAX = 255

/** @returns null unless the text consists only of quoted strings, possibly in parentheses */
export function stringsOfQuoted(text: string): string[] | null {
  if (!ALL_QUOTED.test(text)) return null
  return [...text.matchAll(new RegExp(QUOTED, 'g'))].map(([word]) => unescaped(word.slice(1, -1)))
}

/** A run of escapes such as \195\164 gives the bytes of UTF-8. */
function unescaped(text: string): string {
  return text.replace(/((?:\\\d{3})+)|\\(.)/g, (run, _, character?: string) => {
    if (character !== undefined) return character
    const bytes = run.split('\\').slice(1).map(Number)
    return bytes.some(byte => byte > BYTE_MAX)
      ? run
      : new TextDecoder().decode(Uint8Array.from(bytes))
  })
}

export const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`

/** Escapes a text whose own quotes would otherwise be taken for those of a zone file. */
export const withOwnQuotesEscaped = (text: string): string =>
  stringsOfQuoted(text) ? quoted(text) : text
