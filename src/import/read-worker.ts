// Parses one file, in a child process. The file arrives in pieces, and its rows go back in pieces.

import { parentPort, workerData } from 'node:worker_threads'
import { PIECE_BYTES, releaseBytes } from '../lib/index.js'
import type { Choices } from './choices.js'
import { english } from './clauses/clause.js'
import { METADATA_BYTES_MAX } from './limits.js'
import { type ListPiece, packList } from './packed-list.js'
import { type RowBatch, RowPacker } from './packed-rows.js'
import { type FileMetadata, readFile } from './read-file.js'
import { type FileFault, FileRefused, tooLarge } from './refusal.js'

export type ReadWork = {
  readonly fileBytes: number
  /** The user's choices for interpreting an ambiguous file. */
  readonly choices: Choices
  /** See `RowPacker`. */
  readonly otherCharactersMax: number
}
/** First the pieces of the file; then `next`, until the answer is `done` or `refused`. */
export type ReadQuestion = { readonly at: number; readonly piece: Uint8Array } | 'next'
export type ReadAnswer =
  | { readonly type: 'received' }
  | { readonly type: 'rows'; readonly batches: readonly RowBatch[] }
  | { readonly type: 'dhcp'; readonly list: 'networks' | 'losses'; readonly piece: ListPiece }
  | {
      readonly type: 'done'
      readonly metadata: Omit<FileMetadata, 'dhcp'>
      readonly isDhcp: boolean
    }
  | { readonly type: 'refused'; readonly reason: FileFault; readonly message: string }

/** A refusal may quote the file. */
const MESSAGE_CHARACTERS_MAX = 2000

const { fileBytes, choices, otherCharactersMax } = workerData as ReadWork
const file = Buffer.alloc(fileBytes)

function* read(): Generator<ReadAnswer> {
  const packer = new RowPacker(otherCharactersMax)
  try {
    const { dhcp, ...metadata } = readFile(file, choices, packer.add, () => releaseBytes(file))
    const stored = { ...metadata, notes: metadata.notes.map(english) }
    if (Buffer.byteLength(JSON.stringify(stored)) > METADATA_BYTES_MAX)
      throw tooLarge('has too much text in its headers')
    yield* inPieces(packer.finish())
    for (const list of ['networks', 'losses'] as const)
      for (const piece of packList(dhcp?.[list] ?? [])) yield { type: 'dhcp', list, piece }
    yield { type: 'done', metadata, isDhcp: dhcp !== undefined }
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    const message = error.message.slice(0, MESSAGE_CHARACTERS_MAX)
    yield { type: 'refused', reason: error.reason, message }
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

const answers = read()
parentPort?.on('message', (question: ReadQuestion) => {
  if (question !== 'next') file.set(question.piece, question.at)
  parentPort?.postMessage(question === 'next' ? answers.next().value : { type: 'received' })
})
