// Worker thread that parses one file.
import { parentPort, workerData } from 'node:worker_threads'
import type { Choices } from './choices.js'
import { type RowBatch, RowPacker } from './packed-rows.js'
import { type FileMetadata, readFile } from './read-file.js'
import { type FileFault, FileRefused } from './refusal.js'

/** `choices` are the user's choices for interpreting an ambiguous file. */
export type ReadRequest = { readonly bytes: Uint8Array; readonly choices: Choices }
/** `reading` describes the file (format, encoding, columns), and `batches` hold its rows. */
export type ReadAnswer =
  | { readonly reading: FileMetadata; readonly batches: readonly RowBatch[] }
  | { readonly reason: FileFault; readonly message: string }

/** One reply per message from the parent. The first says that the worker is ready, which starts the time limit. */
function* answers(): Generator<'ready' | ReadAnswer> {
  yield 'ready'
  yield read()
}

function read(): ReadAnswer {
  const { bytes, choices } = workerData as ReadRequest
  const packer = new RowPacker()
  try {
    const file = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
    return { reading: readFile(file, choices, packer.add), batches: packer.finish() }
  } catch (error) {
    if (!(error instanceof FileRefused)) throw error
    return { reason: error.reason, message: error.message }
  }
}

const replies = answers()
parentPort?.on('message', () => parentPort?.postMessage(replies.next().value))
