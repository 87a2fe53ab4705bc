// Gives a large buffer's memory back early. One that has lived for a while would stay until the next full collection,
// which may come only after the work is done.
import { MessageChannel } from 'node:worker_threads'

const SMALL_BYTES = 1 << 20

/** Empties the bytes and all that shares their memory. A small buffer may be part of a pool, and is left alone. */
export function releaseBytes({ buffer, length }: Uint8Array): void {
  if (length <= SMALL_BYTES) return
  // What is transferred to a closed port is freed at once.
  const { port1 } = new MessageChannel()
  port1.close()
  port1.postMessage(null, [buffer as ArrayBuffer])
}
