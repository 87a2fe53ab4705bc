// Parses a file in a child process, so that even a malicious file cannot block or end the node.

import { getHeapStatistics } from 'node:v8'
import { CapExceeded, CappedProcess, type Caps, PIECE_BYTES, releaseBytes } from '../lib/index.js'
import type { Choices } from './choices.js'
import type { Mentioned } from './completeness/mentioned.js'
import { OTHER_ROWS_HEAP_SHARE, READING_CAPS } from './limits.js'
import { type ListPiece, unpackList } from './packed-list.js'
import { PackedRows, type RowBatch } from './packed-rows.js'
import type { FileMetadata } from './read-file.js'
import type { NamedFile } from './read-files.js'
import type { ReadAnswer, ReadQuestion, ReadWork } from './read-worker.js'
import { FileRefused } from './refusal.js'
import type { FoundNames, NameQuestion } from './wanted-names.js'

const ENTRY = new URL('./read-worker.js', import.meta.url)

/** The lists of `FileMetadata.dhcp`, which may be long. */
export type PackedDhcp = Readonly<Record<'networks' | 'losses', ListPiece[]>>
type ReadFile = Omit<FileMetadata, 'dhcp'> & {
  readonly rows: PackedRows
  readonly dhcp?: PackedDhcp
}

type ReadOptions = {
  readonly caps?: Caps
  /** The form's field of that name. */
  readonly included?: Uint8Array | undefined
  readonly lookUp?: (question: NameQuestion) => Promise<FoundNames>
}

/**
 * @param content one file or several. Their bytes are taken over, and may be empty afterwards
 * @throws FileRefused, the signal's reason, or an internal Error
 */
export async function readInProcess(
  content: Uint8Array | readonly NamedFile[],
  choices: Choices,
  signal: AbortSignal,
  { caps = READING_CAPS, included = new Uint8Array(), lookUp }: ReadOptions = {},
): Promise<ReadFile> {
  const otherCharactersMax = getHeapStatistics().heap_size_limit * OTHER_ROWS_HEAP_SHARE
  const files = content instanceof Uint8Array ? [{ name: '', bytes: content }] : content
  const work: ReadWork = {
    files: files.map(({ name, bytes }) => ({ name, length: bytes.length })),
    includedBytes: included.length,
    choices,
    otherCharactersMax,
  }
  const reader = new CappedProcess<ReadQuestion, ReadAnswer>(ENTRY, work, caps, signal)
  try {
    for (const [part, { bytes }] of [...files, { bytes: included }].entries())
      for (let at = 0; at < bytes.length; at += PIECE_BYTES)
        await reader.ask({ part, at, piece: bytes.subarray(at, at + PIECE_BYTES) })
    for (const { bytes } of files) releaseBytes(bytes)
    const batches: RowBatch[] = []
    const dhcp: PackedDhcp = { networks: [], losses: [] }
    const mentioned: Mentioned[] = []
    for (;;) {
      const answer = await reader.ask('next')
      if (answer.type === 'refused')
        throw new FileRefused(answer.reason, answer.message, answer.field)
      if (answer.type === 'done') {
        const rows = new PackedRows(batches)
        return { ...answer.metadata, rows, mentioned, ...(answer.isDhcp && { dhcp }) }
      }
      if (answer.type === 'mentioned') mentioned.push(...unpackList<Mentioned>(answer.piece.text))
      if (answer.type === 'names' && lookUp)
        await reader.ask({ found: await lookUp(answer.question) })
      if (answer.type === 'dhcp') dhcp[answer.list].push(answer.piece)
      if (answer.type === 'rows') batches.push(...answer.batches)
    }
  } catch (error) {
    throw error instanceof CapExceeded ? refusalOf(error) : error
  } finally {
    await reader.close()
  }
}

function refusalOf({ cap }: CapExceeded): FileRefused {
  const advice = 'send it in parts, or save a workbook as CSV'
  return cap === 'memory'
    ? new FileRefused('file-too-large', `The file takes too much memory to read; ${advice}.`)
    : new FileRefused('file-too-slow', `The file takes too long to read; ${advice}.`)
}
