// Parses a file in a worker thread, so that even a malicious file cannot block the node.
import { once } from 'node:events'
import type { Worker } from 'node:worker_threads'
import { startWorker } from '../lib/index.js'
import { type Choices, noChoices } from './choices.js'
import { HEAP_MB_MAX, READING_MS_MAX } from './limits.js'
import { PackedRows } from './packed-rows.js'
import type { FileMetadata } from './read-file.js'
import type { ReadAnswer, ReadRequest } from './read-worker.js'
import { FileRefused, tooLarge } from './refusal.js'

const ENTRY = new URL('./read-worker.js', import.meta.url)
const START_MS_MAX = 60_000

/** @throws FileRefused, or an internal Error */
export async function readInThread(
  bytes: Uint8Array,
  choices: Choices = noChoices,
  msMax = READING_MS_MAX,
): Promise<FileMetadata & { readonly rows: PackedRows }> {
  const request: ReadRequest = { bytes, choices }
  const worker = startWorker(ENTRY, request, { maxOldGenerationSizeMb: HEAP_MB_MAX })
  const failed = new AbortController()
  const endedEarly = new Error('The thread that reads the file ended too early.')
  worker.on('error', error => failed.abort(asRefusal(error)))
  worker.on('exit', () => failed.abort(endedEarly))
  try {
    const nextMessageWithin = async <Answer>(ms: number): Promise<Answer> => {
      const timer = setTimeout(() => failed.abort(tooSlow()), ms)
      return nextMessage<Answer>(worker, failed.signal).finally(() => clearTimeout(timer))
    }
    // Wait for startup separately, so that it does not count against the file's time limit.
    await nextMessageWithin(START_MS_MAX)
    const answer = await nextMessageWithin<ReadAnswer>(msMax)
    if ('reason' in answer) throw new FileRefused(answer.reason, answer.message)
    return { ...answer.reading, rows: new PackedRows(answer.batches) }
  } finally {
    await worker.terminate()
  }
}

/** Requests the worker's next message. @throws the signal's reason */
async function nextMessage<Answer>(worker: Worker, signal: AbortSignal): Promise<Answer> {
  try {
    const answer = once(worker, 'message', { signal })
    worker.postMessage('next')
    return (await answer)[0] as Answer
  } catch {
    throw signal.reason
  }
}

function asRefusal(error: Error): Error {
  if ((error as NodeJS.ErrnoException).code !== 'ERR_WORKER_OUT_OF_MEMORY') return error
  return tooLarge('takes too much memory')
}

function tooSlow(): FileRefused {
  return new FileRefused('file-too-slow', 'The file takes too long to read; send it in parts.')
}
