// Parses the files of an import. They arrive in pieces, and their rows go back in pieces.

import { EXPANDED_BYTES_MAX, PIECE_BYTES, releaseBytes } from '../lib/index.js'
import type { Choices } from './choices.js'
import { english } from './clauses/clause.js'
import { METADATA_BYTES_MAX } from './limits.js'
import { type ListPiece, packList } from './packed-list.js'
import { type RowBatch, RowPacker } from './packed-rows.js'
import { type FileMetadata, readFile } from './read-file.js'
import { type NamedFile, readFiles } from './read-files.js'
import { type FileFault, FileRefused, tooLarge } from './refusal.js'
import { type FoundNames, type NameQuestion, WantedNames } from './wanted-names.js'

export type ReadWork = {
  readonly files: readonly { readonly name: string; readonly length: number }[]
  readonly includedBytes: number
  /** The user's choices for interpreting an ambiguous file. */
  readonly choices: Choices
  /** See `RowPacker`. */
  readonly otherCharactersMax: number
}
/**
 * First the pieces of each file and then of the includes, numbered by `part`; then `next`, until the answer is `done`
 * or `refused`. `found` follows `names`.
 */
export type ReadQuestion =
  | { readonly part: number; readonly at: number; readonly piece: Uint8Array }
  | { readonly found: FoundNames }
  | 'next'
export type ReadAnswer =
  | { readonly type: 'received' }
  | { readonly type: 'names'; readonly question: NameQuestion }
  | { readonly type: 'rows'; readonly batches: readonly RowBatch[] }
  | { readonly type: 'dhcp'; readonly list: 'networks' | 'losses'; readonly piece: ListPiece }
  | { readonly type: 'mentioned'; readonly piece: ListPiece }
  | {
      readonly type: 'done'
      readonly metadata: Omit<FileMetadata, 'dhcp' | 'mentioned'>
      readonly isDhcp: boolean
      /** Whether the rows may depend on `Choices.nowMs`. */
      readonly hasReadClock: boolean
    }
  | {
      readonly type: 'refused'
      readonly reason: FileFault
      readonly message: string
      readonly field: FileRefused['field']
    }

/** A refusal may quote the file. */
const MESSAGE_CHARACTERS_MAX = 2000
/** A name that is found may make a reader ask for the next. */
const LOOKUPS_MAX = 8
const STACK_OVERFLOW_MESSAGE =
  'The file is nested too deeply, or has a value or list that is too long; check that no closing quote is missing.'

type Upload = {
  readonly files: readonly NamedFile[]
  readonly included: Buffer
  readonly choices: Choices
  readonly otherCharactersMax: number
  readonly wanted: WantedNames
  /** A larger file gives its memory back early, and so is read only once. */
  readonly isKept: boolean
}
type Reading = FileMetadata & { readonly packer: RowPacker }

/** @returns a function that answers the questions of one upload */
export function readerOf(work: ReadWork): (question: ReadQuestion) => ReadAnswer {
  let hasReadClock = false
  const choices: Choices = {
    ...work.choices,
    get nowMs(): number {
      hasReadClock = true
      return work.choices.nowMs
    },
  }
  const files = work.files.map(({ name, length }) => ({ name, bytes: Buffer.alloc(length) }))
  const included = Buffer.alloc(work.includedBytes)
  const wanted = new WantedNames()
  const isKept = (files[0] as NamedFile).bytes.length <= EXPANDED_BYTES_MAX
  const answers = read({ ...work, files, included, choices, wanted, isKept }, () => hasReadClock)
  return question => {
    if (question === 'next') return answers.next().value
    if ('found' in question) wanted.learn(question.found)
    else (files[question.part]?.bytes ?? included).set(question.piece, question.at)
    return { type: 'received' }
  }
}

function readOnce(upload: Upload): Reading | FileRefused {
  const { files, included, choices, otherCharactersMax, wanted, isKept } = upload
  const { bytes: file } = files[0] as NamedFile
  const packer = new RowPacker(otherCharactersMax)
  const release = () => isKept || releaseBytes(file)
  const references = { included, addressesOf: wanted.addressesOf }
  try {
    if (files.length > 1) return { packer, ...readFiles(files, choices, packer.add) }
    return { packer, ...readFile(file, choices, packer.add, release, references) }
  } catch (error) {
    if (error instanceof FileRefused) return error
    if (isStackOverflow(error)) return new FileRefused('file-too-large', STACK_OVERFLOW_MESSAGE)
    throw error
  }
}

/** V8 also throws this when a regular expression repeats a group millions of times. */
function isStackOverflow(error: unknown): boolean {
  return error instanceof RangeError && error.message.includes('call stack size')
}

/** @throws FileRefused, but not for a lack of rows that the names would give */
function* readWithNames(upload: Upload): Generator<ReadAnswer, Reading> {
  const { wanted, isKept } = upload
  for (let lookups = 0; ; lookups++) {
    const reading = readOnce(upload)
    const question = wanted.takeNew()
    const foundBefore = wanted.foundCount
    if (isKept && question.names.length > 0 && lookups < LOOKUPS_MAX)
      yield { type: 'names', question }
    if (wanted.foundCount > foundBefore) continue
    if (reading instanceof FileRefused) throw reading
    return reading
  }
}

function* read(upload: Upload, hasReadClock: () => boolean): Generator<ReadAnswer> {
  try {
    const { packer, dhcp, mentioned, ...metadata } = yield* readWithNames(upload)
    const stored = { ...metadata, notes: metadata.notes.map(english) }
    if (Buffer.byteLength(JSON.stringify(stored)) > METADATA_BYTES_MAX)
      throw tooLarge('has too much text in its headers')
    yield* inPieces(packer.finish())
    for (const list of ['networks', 'losses'] as const)
      for (const piece of packList(dhcp?.[list] ?? [])) yield { type: 'dhcp', list, piece }
    for (const piece of packList(mentioned)) yield { type: 'mentioned', piece }
    yield { type: 'done', metadata, isDhcp: dhcp !== undefined, hasReadClock: hasReadClock() }
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    const message = error.message.slice(0, MESSAGE_CHARACTERS_MAX)
    yield { type: 'refused', reason: error.reason, message, field: error.field }
  }
}

function* inPieces(all: readonly RowBatch[]): Generator<ReadAnswer> {
  let batches: RowBatch[] = []
  let bytes = 0
  for (const batch of all) {
    batches.push(batch)
    bytes += batch.bytes.length
    if (bytes < PIECE_BYTES) continue
    yield { type: 'rows', batches }
    batches = []
    bytes = 0
  }
  yield { type: 'rows', batches }
}
