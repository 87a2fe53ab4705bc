// Decodes bytes to text, detecting the encoding by BOM, then by validity, then by heuristics for legacy encodings.
import { isUtf8 } from 'node:buffer'
import { stripVTControlCharacters } from 'node:util'
import { FileRefused } from './refusal.js'
import { FENCE, isDrawn } from './tables/boxed-tables.js'

export const encodings = [
  'utf-8',
  'utf-16le',
  'utf-16be',
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'gb18030',
  'big5',
  'shift_jis',
  'euc-kr',
] as const
export type Encoding = (typeof encodings)[number]
export type Text = {
  /** Line endings are normalized to \n. */
  readonly text: string
  readonly encoding: Encoding
  /** Whether the encoding came from heuristics, and so may be wrong. */
  readonly guessed: boolean
}

/** Maximum fraction of NULs: fixed-width text may be padded with a few, while binary files have many. */
const NUL_FRACTION_MAX = 0.1

/** @param requested the encoding given by the client; null = auto-detect */
export function decode(bytes: Uint8Array, requested: Encoding | null = null): Text {
  const bomEncoding = bomOf(bytes)
  const encoding = requested ?? bomEncoding ?? guess(bytes)
  const decoded =
    encoding === 'windows-1252' ? decodeWindows1252(bytes) : new TextDecoder(encoding).decode(bytes)
  const start = decoded.slice(0, 4096)
  if (start.split('\0').length - 1 > start.length * NUL_FRACTION_MAX)
    throw new FileRefused('file-unknown', 'This is neither text nor a workbook.')
  const guessed = requested === null && bomEncoding === null && encoding !== 'utf-8'
  return { text: tidy(decoded), encoding, guessed }
}

/** Strips ANSI colours and Markdown code fences from pasted tables, preserving line numbers. */
function tidy(decoded: string): string {
  const text = stripVTControlCharacters(decoded).replaceAll('\0', '').replace(/\r\n?/g, '\n')
  // Among drawn tables, the fences tell code from prose.
  return isDrawn(text) ? text : text.replace(new RegExp(FENCE, 'gm'), '')
}

function bomOf([first, second, third]: Uint8Array): Encoding | null {
  if (first === 0xef && second === 0xbb && third === 0xbf) return 'utf-8'
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  if (first === 0xfe && second === 0xff) return 'utf-16be'
  return null
}

/** Latin text in UTF-16 has a zero in every other byte; UTF-16 in other scripts is expected to have a BOM. */
function guess(bytes: Uint8Array): Encoding {
  const start = bytes.subarray(0, 1000)
  const zeros = (offset: number) => start.filter((byte, at) => byte === 0 && at % 2 === offset)
  const threshold = start.length / 8
  if (zeros(1).length > threshold) return 'utf-16le'
  if (zeros(0).length > threshold) return 'utf-16be'
  return isUtf8(bytes) || isMostlyUtf8(bytes) ? 'utf-8' : guessLegacy(bytes)
}

/** Tolerates a few corrupt characters in otherwise valid UTF-8. */
function isMostlyUtf8(bytes: Uint8Array): boolean {
  const text = new TextDecoder().decode(bytes)
  const damaged = text.split('\ufffd').length - 1
  const intact = (text.match(/[^\p{ASCII}\ufffd]/gu) ?? []).length
  return intact > 3 * damaged
}

/** Non-ASCII bytes appear singly in Latin text, in pairs in Chinese, and as whole words in Cyrillic. */
function guessLegacy(bytes: Uint8Array): Encoding {
  const runs = Buffer.from(bytes)
    .toString('latin1')
    .match(/[\u0080-\u00ff]+/g)
  const longRuns = (runs ?? []).filter(run => run.length >= 4)
  if (runs === null || longRuns.length < runs.length / 2) return 'windows-1252'
  const isInPairs = runs.every(run => run.length % 2 === 0 && !/[\u0080-\u00a0]/.test(run))
  return isInPairs ? 'gb18030' : 'windows-1251'
}

/** Windows-1252 characters 0x80 to 0x9F, which Node's decoder treats as ISO 8859-1 control characters. */
const WINDOWS_1252_EXTRAS = '€\u0081‚ƒ„…†‡ˆ‰Š‹Œ\u008dŽ\u008f\u0090‘’“”•–—˜™š›œ\u009džŸ'

function decodeWindows1252(bytes: Uint8Array): string {
  return Buffer.from(bytes)
    .toString('latin1')
    .replace(
      /[\u0080-\u009f]/g,
      character => WINDOWS_1252_EXTRAS[character.charCodeAt(0) - 0x80] ?? character,
    )
}
