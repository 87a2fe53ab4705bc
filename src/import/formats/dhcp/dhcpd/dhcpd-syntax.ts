// Splits the configuration and lease files of ISC dhcpd into statements.
import { RowRefused } from '../../../refusal.js'
import { type Encoded, hexOf, readHex, UNREADABLE } from '../option-values.js'

export type Statement = {
  /** The line number in the file. */
  readonly row: number
  /** The first is in lower case, as dhcpd's keywords may be in any. */
  readonly words: readonly string[]
  /** The statement's block; null if it ends with a semicolon. */
  readonly inside: readonly Statement[] | null
  /** As the file has it, up to its block or semicolon. */
  readonly text: string
  readonly endsInString?: boolean
}

const DEPTH_MAX = 32
const ESCAPES: { readonly [letter: string]: number } = { t: 9, n: 10, r: 13, b: 8 }
/** If it could begin at an escaped quote, a string that is never closed would be searched again from each of them. */
const STRING = /(?<!\\)"(?:\\.|[^"\\])*"/.source
const WORD = new RegExp(String.raw`${STRING}|#[^\n]*|[{};]|\n|[^\s{};",#]+`, 'g')
const TOKEN = new RegExp(String.raw`${STRING}|#.*|[!~]=|~~|[^\s(){},="#!~]+|\S`, 'g')
const STRING_OR_GAP = new RegExp(String.raw`(${STRING})|(?:\s|#.*)+`, 'g')

export function find({ inside }: Statement, word: string): Statement | null {
  return inside?.find(({ words }) => words[0] === word) ?? null
}

/** A quoted string is one word, and so is a prefix with its length; commas separate words; comments start with #. @throws FileRefused */
export function parse(text: string): Statement[] {
  const root: Statement[] = []
  const openBlocks = [root]
  let words: string[] = []
  let row = 1
  let statementRow = 1
  let start = 0
  let endsInString = false
  for (const { 0: token, index } of text.matchAll(WORD)) {
    const own = () => ({ row: statementRow, words, text: text.slice(start, index) })
    // The type of an option may be a record in braces.
    const isInType = /^[{}]/.test(token) && words[0] === 'option' && words[2] === 'code'
    if (token === '\n') row++
    else if (isInType) words.push(token)
    else if (token === '{') {
      const inside: Statement[] = []
      openBlocks.at(-1)?.push(Object.assign(own(), { inside }))
      openBlocks.push(inside)
      words = []
      if (openBlocks.length > DEPTH_MAX)
        throw new RowRefused('file-not-readable', row, ': too many brackets are open.')
    } else if (token === ';' || token === '}') {
      if (words.length > 0)
        openBlocks.at(-1)?.push(Object.assign(own(), { inside: null, endsInString }))
      if (token === '}' && openBlocks.length > 1) openBlocks.pop()
      words = []
    } else if (!token.startsWith('#')) {
      if (words.length === 0) [statementRow, start] = [row, index]
      const word = token.replace(/^"(.*)"$/s, '$1')
      endsInString = word !== token
      if (words.length === 0) words.push(word.toLowerCase())
      else if (token.startsWith('/') || words.at(-1)?.endsWith('/')) words.push(words.pop() + word)
      else words.push(word)
    }
  }
  return root
}

/** Finer than `words`: strings keep their quotes, and brackets, commas and operators stand alone. */
export function tokensOf({ text }: Pick<Statement, 'text'>): string[] {
  const tokens = text.match(TOKEN) ?? []
  return tokens.filter(token => !token.startsWith('#'))
}

/** On one line, without comments. */
export function quoted({ text }: Statement): string {
  return text.replace(STRING_OR_GAP, (_, string) => string ?? ' ').trim()
}

/** A string in quotes, bytes in hex, or for a text a bare word. */
export function bytesOf(token: string, part: 'text' | 'bytes'): Encoded {
  if (!/^"(?:\\.|[^"\\])*"$/s.test(token)) {
    if (
      /^[\da-f]{1,2}(?::[\da-f]{1,2})*$/i.test(token) &&
      (part === 'bytes' || token.includes(':'))
    )
      return readHex(token)
    return part === 'text' && /^[\w.-]+$/.test(token) ? hexOf(token) : UNREADABLE
  }
  const pieces = token
    .slice(1, -1)
    .matchAll(/\\([0-3][0-7]{2})|\\x([\da-fA-F]{2})|\\([tnrb])|\\?(.)/gsu)
  return Array.from(pieces, ([, octal, hex, letter = '', plain]) =>
    hexOf(plain ?? [ESCAPES[letter] ?? Number.parseInt(octal ?? String(hex), octal ? 8 : 16)]),
  ).join('')
}
