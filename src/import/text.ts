// Turns the bytes of an imported file into text. Libraries detect the encoding and decode it.
import { createRequire } from 'node:module'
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
  /** Whether the encoding was detected from the content, and so may be wrong. */
  readonly guessed: boolean
}

/** Maximum fraction of NULs: fixed-width text may be padded with a few, while binary files have many. */
const NUL_FRACTION_MAX = 0.1

/** These packages are large, and only the process that reads an import loads them. */
const detector = (): typeof import('jschardet') => createRequire(import.meta.url)('jschardet')
const decoder = (): typeof import('iconv-lite') => createRequire(import.meta.url)('iconv-lite')

/**
 * The encodings that the detector may choose, by its names for them. Windows-1250 is missing because some Western
 * European files would be taken for it.
 */
const DETECTABLE: { readonly [name: string]: Omit<Text, 'text'> } = {
  ascii: { encoding: 'utf-8', guessed: false },
  'utf-8': { encoding: 'utf-8', guessed: false },
  'utf-8-sig': { encoding: 'utf-8', guessed: false },
  'utf-16': { encoding: 'utf-16le', guessed: false },
  'utf-16-le': { encoding: 'utf-16le', guessed: true },
  'utf-16-be': { encoding: 'utf-16be', guessed: true },
  'windows-1252': { encoding: 'windows-1252', guessed: true },
  // A lone accented letter can be a tie, which Windows-1251 would win unless a second Latin code page competes.
  'windows-1257': { encoding: 'windows-1252', guessed: true },
  'windows-1251': { encoding: 'windows-1251', guessed: true },
  gb18030: { encoding: 'gb18030', guessed: true },
}
const NOT_TEXT = 'This is neither text nor a workbook. If it is text, name its encoding.'
const SAMPLE_BYTES_MAX = 64 << 10
/** How much of a long line is sampled before its first byte that is not plain ASCII. */
const LEAD_BYTES_MAX = 256
const LINE_FEED = 0x0a
/**
 * The detector takes padding and terminal codes for binary data. It also takes ASCII in UTF-16 for Chinese in the
 * other byte order.
 */
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are the characters to find
const MISLEADING = /\0{2,}|[\x07\x08\x0e-\x1f]|[!-~](?=\0)/g

/** @param requested the encoding given by the client; null = auto-detect */
export function decode(bytes: Uint8Array, requested: Encoding | null = null): Text {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const { encoding, guessed } =
    requested === null ? detect(buffer) : { encoding: requested, guessed: false }
  const decoded = decodeAs(encoding, buffer)
  const start = decoded.slice(0, 4096)
  if (start.split('\0').length - 1 > start.length * NUL_FRACTION_MAX)
    throw new FileRefused('file-unknown', NOT_TEXT)
  return { text: tidy(decoded), encoding, guessed }
}

function decodeAs(encoding: Encoding, bytes: Buffer): string {
  // A program that takes UTF-16 for ASCII may have appended a line feed of one byte.
  const whole = encoding.startsWith('utf-16') ? bytes.subarray(0, toEven(bytes.length)) : bytes
  const text = decoder().decode(whole, encoding)
  // Bytes that a code page lacks become control characters, which would be dropped and so hide a wrong encoding.
  return encoding.startsWith('windows-') ? text.replace(/[\x80-\x9f]/g, '\ufffd') : text
}

/** Strips ANSI colours and Markdown code fences from pasted tables, preserving line numbers. */
function tidy(decoded: string): string {
  const text = stripVTControlCharacters(decoded).replaceAll('\0', '').replace(/\r\n?/g, '\n')
  // Among drawn tables, the fences tell code from prose.
  return isDrawn(text) ? text : text.replace(new RegExp(FENCE, 'gm'), '')
}

/** @throws FileRefused if the detector finds no text */
function detect(bytes: Buffer): Omit<Text, 'text'> {
  const options = { includeEncodings: Object.keys(DETECTABLE), maxBytes: SAMPLE_BYTES_MAX }
  const name = detector().chardet.detect(sampleOf(bytes), options).encoding?.toLowerCase()
  const found = DETECTABLE[name ?? '']
  if (found === undefined) throw new FileRefused('file-unknown', NOT_TEXT)
  // The detector has one name for both byte order marks of UTF-16.
  return name === 'utf-16' && bytes[0] === 0xfe ? { ...found, encoding: 'utf-16be' } : found
}

/** Collects the first lines that are not plain ASCII. The others, which fill an address list, mislead the detector. */
function sampleOf(bytes: Buffer): Buffer {
  let sample = ''
  for (let at = 0; at < bytes.length && sample.length <= SAMPLE_BYTES_MAX; at++) {
    if (isPlainAt(bytes, at)) continue
    const start = Math.max(bytes.lastIndexOf(LINE_FEED, at) + 1, at - LEAD_BYTES_MAX)
    const lineFeed = bytes.indexOf(LINE_FEED, at)
    const end = lineFeed < 0 ? bytes.length : toEven(lineFeed + 1)
    sample += bytes.toString('latin1', toEven(start), Math.min(end, at + SAMPLE_BYTES_MAX + 2))
    at = lineFeed < 0 ? bytes.length : lineFeed
  }
  const blanked = sample.replace(MISLEADING, run => ' '.repeat(run.length))
  // Without these line breaks, a leading "BM" would mean a bitmap, and a last accented letter cut-off UTF-8.
  const lead = /^[ -~]/.test(blanked) ? '\n\n' : ''
  return Buffer.from(`${lead}${blanked}\n\n`, 'latin1')
}

/** ASCII with a NUL in every other byte is not plain, while ASCII that is padded with NULs is. */
function isPlainAt(bytes: Buffer, at: number): boolean {
  const byte = bytes[at] ?? 0
  return byte === 0 ? bytes[at + 1] === 0 || bytes[at + 2] !== 0 : byte < 0x80
}

/** Cutting at even offsets keeps the two bytes of a UTF-16 character together. */
function toEven(offset: number): number {
  return offset - (offset % 2)
}
