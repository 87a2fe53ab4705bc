// Parses a file in a child process, so that even a malicious file cannot block or end the node.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { getHeapStatistics } from 'node:v8'
import {
  assert,
  CapExceeded,
  CappedProcess,
  type Caps,
  PIECE_BYTES,
  releaseBytes,
} from '../lib/index.js'
import type { Choices } from './choices.js'
import type { Mentioned } from './completeness/mentioned.js'
import { keyOfReading, type LastReading, type Part } from './last-reading.js'
import { OTHER_ROWS_HEAP_SHARE, READING_CAPS } from './limits.js'
import { type ListPiece, unpackList } from './packed-list.js'
import { PackedRows, type RowBatch } from './packed-rows.js'
import type { FileMetadata } from './read-file.js'
import type { NamedFile } from './read-files.js'
import { FileRefused } from './refusal.js'
import type { ReadAnswer, ReadQuestion, ReadWork } from './upload-reader.js'
import type { FoundNames, NameQuestion } from './wanted-names.js'

const ENTRY = new URL('./read-worker.js', import.meta.url)

/** The lists of `FileMetadata.dhcp`, which may be long. */
export type PackedDhcp = Readonly<Record<'networks' | 'losses', ListPiece[]>>
type ReadFile = Omit<FileMetadata, 'dhcp'> & {
  readonly rows: PackedRows
  readonly dhcp?: PackedDhcp
}

type Reader = Pick<CappedProcess<ReadQuestion, ReadAnswer>, 'ask' | 'close'>
export type OpenReader = (work: ReadWork, signal: AbortSignal) => Reader

type ReadOptions = {
  /** Replaces the child process, and with it the caps. */
  readonly openReader?: OpenReader | undefined
  readonly caps?: Caps
  /** The form's field of that name. */
  readonly included?: Uint8Array | undefined
  readonly lookUp?: (question: NameQuestion) => Promise<FoundNames>
  /** Spares `owner` the parsing if the last reading was of the same upload. */
  readonly reuse?: { readonly last: LastReading; readonly owner: string }
}

/**
 * @param content one file or several. Their bytes are taken over, and may be empty afterwards
 * @throws FileRefused, the signal's reason, or an internal Error
 */
export async function readInProcess(
  content: Uint8Array | readonly NamedFile[],
  choices: Choices,
  signal: AbortSignal,
  options: ReadOptions = {},
): Promise<ReadFile> {
  const { included = new Uint8Array(), reuse } = options
  const files = content instanceof Uint8Array ? [{ name: '', bytes: content }] : content
  const parts = [...files, { name: '', bytes: included }]
  const key = reuse ? await keyOfReading(reuse.owner, parts, choices) : ''
  const known = reuse?.last.answersFor(key)
  if (known) {
    for (const { bytes } of files) releaseBytes(bytes)
    return fileOf(known)
  }
  const answers = await askReader(files, choices, signal, options)
  reuse?.last.keep(key, answers)
  return fileOf(answers)
}

/** @returns the answers up to `done` @throws as `readInProcess` */
async function askReader(
  files: readonly Part[],
  choices: Choices,
  signal: AbortSignal,
  { caps = READING_CAPS, included = new Uint8Array(), lookUp, openReader }: ReadOptions,
): Promise<ReadAnswer[]> {
  const otherCharactersMax = getHeapStatistics().heap_size_limit * OTHER_ROWS_HEAP_SHARE
  const work: ReadWork = {
    files: files.map(({ name, bytes }) => ({ name, length: bytes.length })),
    includedBytes: included.length,
    choices,
    otherCharactersMax,
  }
  const reader: Reader = openReader?.(work, signal) ?? new CappedProcess(ENTRY, work, caps, signal)
  try {
    for (const [part, { bytes }] of [...files, { bytes: included }].entries())
      for (let at = 0; at < bytes.length; at += PIECE_BYTES)
        await reader.ask({ part, at, piece: bytes.subarray(at, at + PIECE_BYTES) })
    for (const { bytes } of files) releaseBytes(bytes)
    const answers: ReadAnswer[] = []
    for (;;) {
      const answer = await reader.ask('next')
      if (answer.type === 'refused')
        throw new FileRefused(answer.reason, answer.message, answer.field)
      answers.push(answer)
      if (answer.type === 'done') return answers
      if (answer.type === 'names' && lookUp)
        await reader.ask({ found: await lookUp(answer.question) })
    }
  } catch (error) {
    throw error instanceof CapExceeded ? refusalOf(error) : error
  } finally {
    await reader.close()
  }
}

async function fileOf(answers: readonly ReadAnswer[]): Promise<ReadFile> {
  const batches: RowBatch[] = []
  const dhcp: PackedDhcp = { networks: [], losses: [] }
  const mentioned: Mentioned[] = []
  for (const answer of answers) {
    if (answer.type === 'dhcp') dhcp[answer.list].push(answer.piece)
    if (answer.type === 'rows') batches.push(...answer.batches)
    if (answer.type !== 'mentioned') continue
    mentioned.push(...unpackList<Mentioned>(answer.piece.text))
    await nextTurn()
  }
  const done = answers.at(-1)
  assert(done?.type === 'done', 'a reading ends with its metadata')
  return {
    ...done.metadata,
    rows: new PackedRows(batches),
    mentioned,
    ...(done.isDhcp && { dhcp }),
  }
}

function refusalOf({ cap }: CapExceeded): FileRefused {
  const advice = 'send it in parts, or save a workbook as CSV'
  return cap === 'memory'
    ? new FileRefused('file-too-large', `The file takes too much memory to read; ${advice}.`)
    : new FileRefused('file-too-slow', `The file takes too long to read; ${advice}.`)
}
