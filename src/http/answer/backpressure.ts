// Writes a long response with backpressure. A client that stops reading is disconnected.
import type { Call } from '../call.js'

/** A client must read one chunk within `answerStallMs`. With larger chunks, a slow client would appear stalled. */
const CHUNK_BYTES = 64 << 10

/** Resolves once the client can accept more, or has disconnected (check `response.destroyed`). */
export async function writeWithBackpressure(call: Call, data: string | Uint8Array): Promise<void> {
  const { response } = call
  const bytes = typeof data === 'string' ? Buffer.from(data) : data
  for (let offset = 0; offset < bytes.byteLength && !response.destroyed; offset += CHUNK_BYTES)
    if (!response.write(bytes.subarray(offset, offset + CHUNK_BYTES))) await drained(call)
}

/** Sends the rest of a response whose body is complete, and gives its memory back part by part. */
export async function writeParts(call: Call, parts: Uint8Array[]): Promise<void> {
  const { memory, response } = call
  let unsentBytes = totalBytes(parts)
  for (let part = parts.shift(); part !== undefined && !response.destroyed; part = parts.shift()) {
    memory.holdUnsent(unsentBytes)
    await writeWithBackpressure(call, part)
    unsentBytes -= part.byteLength
  }
  response.end()
  holdUntilRead(call)
}

export function totalBytes(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, part) => sum + part.byteLength, 0)
}

/** Counts what the system has not taken of a response that has ended, and limits how long the client may leave it. */
export function holdUntilRead(call: Call): void {
  const { response } = call
  if (response.writableLength === 0 || response.destroyed) return
  call.memory.holdUnsent(response.writableLength)
  response.once('close', disconnectOnStall(call))
}

/** @returns a function that cancels */
function disconnectOnStall({ app, memory, response, request, requestId }: Call): () => void {
  return memory.afterStall(() => {
    // Counts every response that is cut off, not only lists.
    app.metrics.listsCut.inc()
    app.log.warn(
      { requestId, url: request.url },
      'a client stopped reading its response; connection closed',
    )
    response.destroy()
    // The response to a pipelined request may not have the socket yet.
    request.socket.destroy()
  })
}

function drained(call: Call): Promise<void> {
  const { response } = call
  return new Promise(resolve => {
    const cancel = disconnectOnStall(call)
    const done = () => {
      cancel()
      response.off('drain', done)
      response.off('close', done)
      resolve()
    }
    response.on('drain', done)
    response.on('close', done)
    if (response.destroyed) done()
  })
}
