// Gives a large buffer's memory back early. One that has lived for a while would stay until the next full collection,
// which may come only after the work is done.
import { PIECE_BYTES } from '../lib/index.js'

/** Empties the bytes and all that shares their memory. A small buffer may be part of a pool, and is left alone. */
export function releaseBytes({ buffer, length }: Uint8Array): void {
  // The new owner is a young object, which the next minor collection frees.
  if (length > PIECE_BYTES) structuredClone(buffer, { transfer: [buffer as ArrayBuffer] })
}
