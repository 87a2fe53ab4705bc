// Makes a fuzz target that reads an uploaded file as the import's child process does, and checks the result.
//
// An input is a byte of options, a byte that selects a format, and the file. Further files may follow, each after a
// line `@@@ NAME`. They are the first file's includes, or with the option `severalFiles` the rest of one listing.
import assert from 'node:assert/strict'
import { type Choices, noChoices } from '../../../src/import/choices.js'
import { english } from '../../../src/import/clauses/clause.js'
import type { TextFormat } from '../../../src/import/formats/format.js'
import { packList } from '../../../src/import/packed-list.js'
import { PackedRows, RowPacker } from '../../../src/import/packed-rows.js'
import { type FileMetadata, readFile } from '../../../src/import/read-file.js'
import { type NamedFile, readFiles } from '../../../src/import/read-files.js'
import { FileRefused } from '../../../src/import/refusal.js'
import { RowEmitter } from '../../../src/import/row-emitter.js'
import type { ParsedRow } from '../../../src/import/rows.js'
import { decode } from '../../../src/import/text.js'
import type { FuzzTarget, Outcome } from '../target.js'

export type ImportFuzzing = {
  /** An input may name one of these, whose reader then runs even if an earlier format would claim the file. */
  readonly formats: readonly TextFormat[]
  /** Files, without the two leading bytes. */
  readonly seeds: readonly (string | Buffer)[]
  readonly keywords: readonly string[]
  readonly inputBytesMax: number
  /** What the option `otherChoices` chooses, such as a zone's origin. */
  readonly otherChoices?: Partial<Choices>
  /** Turns the fuzzer's bytes into the uploaded file, for example by putting them into an archive. */
  readonly wrap?: (file: Buffer) => Buffer
  /** A further check of each row. It throws if the row is wrong. */
  readonly checkRow?: (row: ParsedRow) => void
}

/** The bits of the first byte. With none of them, as in the character `@`, the format is detected. */
const OPTIONS = { namedFormat: 1, otherChoices: 2, noLeases: 4, noZones: 8, severalFiles: 16 }
const PLAIN_HEADER = '@@'
const FILE_SEPARATOR = /\n@@@ (.*)\n/
const NOW_MS = Date.UTC(2020, 0, 1)
/** What JavaScript writes for a value that is missing or is not text. */
const ACCIDENTAL_TEXT = /undefined|\[object \w+\]|NaN|\[native code\]/g

export function importTarget(fuzzing: ImportFuzzing): FuzzTarget {
  const header = Buffer.from(PLAIN_HEADER)
  return {
    seeds: fuzzing.seeds.map(seed => Buffer.concat([header, Buffer.from(seed)])),
    keywords: fuzzing.keywords,
    inputBytesMax: fuzzing.inputBytesMax,
    run: input => run(fuzzing, input),
  }
}

function run(fuzzing: ImportFuzzing, input: Buffer): Outcome {
  try {
    const packer = new RowPacker()
    const metadata = read(fuzzing, input, row => {
      // Packing would hide some wrong values, for example by turning NaN into null.
      fuzzing.checkRow?.(row)
      packer.add(row)
    })
    for (const [, row] of new PackedRows(packer.finish()).all())
      checkText(english('item' in row ? row.notes : row.reason), input)
    if (metadata === null) return 'result'
    const { notes, dhcp, mentioned } = metadata
    for (const note of notes) checkText(english(note), input)
    checkText(JSON.stringify(dhcp ?? null), input)
    for (const list of [dhcp?.networks ?? [], dhcp?.losses ?? [], mentioned])
      Array.from(packList(list))
    return 'result'
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    assert.notEqual(error.message, '', 'A refusal has no message.')
    checkText(error.message, input)
    return 'refusal'
  }
}

/** Returns null if only the reader of a named format ran. */
function read(
  { formats, otherChoices, wrap = file => file }: ImportFuzzing,
  input: Buffer,
  onRow: (row: ParsedRow) => void,
): FileMetadata | null {
  const [options = 0, formatIndex = 0] = input
  const has = (option: keyof typeof OPTIONS): boolean => (options & OPTIONS[option]) !== 0
  const choices: Choices = {
    ...noChoices,
    leases: !has('noLeases'),
    zones: !has('noZones'),
    nowMs: NOW_MS,
    ...(has('otherChoices') && otherChoices),
  }
  const { first, others } = splitFiles(input.subarray(PLAIN_HEADER.length))
  const bytes = wrap(first)
  const format = has('namedFormat') ? formats[formatIndex % formats.length] : undefined
  if (format !== undefined) {
    const { text } = decode(bytes)
    // A reader may rely on what its own format has recognized.
    if (!format.recognizes(text)) throw new FileRefused('file-unknown', `Not ${format.kind}.`)
    format.read(text, new RowEmitter(choices, onRow))
    return null
  }
  if (has('severalFiles')) {
    const files = [bytes, ...others.map(file => file.bytes)]
    const numbered = files.map((bytes, index) => ({ name: `file-${index}`, bytes }))
    return readFiles(numbered, choices, onRow)
  }
  const entries = others.map(({ name, bytes }) =>
    // An entry without content is a folder.
    name.endsWith('/') ? { path: name } : { path: name, content: bytes.toString('base64') },
  )
  const included = Buffer.from(entries.length > 0 ? JSON.stringify(entries) : '')
  const addressesOf = (name: string): string[] => (name.startsWith('known') ? ['10.0.0.9'] : [])
  return readFile(bytes, choices, onRow, undefined, { included, addressesOf })
}

function splitFiles(bytes: Buffer): { first: Buffer; others: NamedFile[] } {
  const [first = '', ...rest] = bytes.toString('latin1').split(FILE_SEPARATOR)
  const others: NamedFile[] = []
  for (let at = 0; at < rest.length; at += 2)
    others.push({ name: rest[at] ?? '', bytes: Buffer.from(rest[at + 1] ?? '', 'latin1') })
  return { first: Buffer.from(first, 'latin1'), others }
}

/** A message may quote the file, so a word counts only if the input does not have it. */
function checkText(text: string, input: Buffer): void {
  for (const word of text.match(ACCIDENTAL_TEXT) ?? []) {
    const written = input.toString('latin1').replaceAll('\0', '').toLowerCase()
    assert.ok(written.includes(word.toLowerCase()), `A message has "${word}": ${text}`)
  }
}
