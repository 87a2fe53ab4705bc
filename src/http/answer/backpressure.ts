// Writes a long response with backpressure. Only a client that reads nothing at all is disconnected.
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

function drained({ app, response, request, requestId }: Call): Promise<void> {
  return new Promise(resolve => {
    const cancel = app.clock.after(app.options.answerStallMs, () => {
      // Counts every response that is cut off, not only lists.
      app.metrics.listsCut.inc()
      app.log.warn(
        { requestId, url: request.url },
        'a client stopped reading its response; connection closed',
      )
      response.destroy()
    })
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
