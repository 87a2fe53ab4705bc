// Locates a JSON syntax error, as JSON.parse does not always report the position.

const WHITESPACE = /[ \t\n\r]*/y
const LITERAL = /-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null/y
const ESCAPE = /\\(?:["\\/bfnrt]|u[0-9a-fA-F]{4})/y
const SPACE_CODE = 0x20

/** The next token; 'after' is what may follow a value: a comma or a closing bracket. */
type Expected = 'value' | 'key' | 'colon' | 'after'

/** @returns the offset of the first invalid character, or the text's length if it ends too early */
export function jsonErrorPosition(text: string): number {
  const openBrackets: ('{' | '[')[] = []
  let offset = 0
  let expected: Expected = 'value'
  /** True right after an opening bracket, where the closing one may follow. */
  let mayClose = false
  for (;;) {
    offset = skip(WHITESPACE, text, offset) ?? offset
    const character = text[offset]
    if (character === undefined) return offset
    if (mayClose && character === (openBrackets.at(-1) === '{' ? '}' : ']')) {
      openBrackets.pop()
      expected = 'after'
      offset++
    } else if (expected === 'value' && (character === '{' || character === '[')) {
      openBrackets.push(character)
      expected = character === '{' ? 'key' : 'value'
      offset++
      mayClose = true
      continue
    } else if (expected === 'after') {
      const bracket = openBrackets.at(-1)
      if (bracket === undefined) return offset
      if (character === ',') expected = bracket === '{' ? 'key' : 'value'
      else if (character === (bracket === '{' ? '}' : ']')) openBrackets.pop()
      else return offset
      offset++
    } else if (expected === 'colon') {
      if (character !== ':') return offset
      expected = 'value'
      offset++
    } else {
      const isString = character === '"'
      if (!isString && expected === 'key') return offset
      const end: number | null = isString ? stringEnd(text, offset) : skip(LITERAL, text, offset)
      if (end === null) return isString ? scanString(text, offset) : offset
      offset = end
      expected = expected === 'key' ? 'colon' : 'after'
    }
    mayClose = false
  }
}

function skip(pattern: RegExp, text: string, offset: number): number | null {
  pattern.lastIndex = offset
  return pattern.test(text) ? pattern.lastIndex : null
}

/** @returns the offset after the closing quote of the string starting at `offset`; null if the string is invalid */
function stringEnd(text: string, offset: number): number | null {
  const stop = scanString(text, offset)
  return text[stop] === '"' ? stop + 1 : null
}

/** @returns the offset of the closing quote or first invalid character; the text's length if unterminated */
function scanString(text: string, offset: number): number {
  let position = offset + 1
  while (position < text.length) {
    const character = text[position]
    if (character === '"' || text.charCodeAt(position) < SPACE_CODE) return position
    const next = character === '\\' ? skip(ESCAPE, text, position) : position + 1
    if (next === null) return position
    position = next
  }
  return position
}
