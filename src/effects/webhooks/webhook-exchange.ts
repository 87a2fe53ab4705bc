// Sends one request and reads the response. The promise always settles, whatever the receiver does. That takes extra
// care: Node's client emits no event in some cases, and does not limit the bytes that precede a response.
import type { Agent, ClientRequest, IncomingMessage, RequestOptions } from 'node:http'
import type { LookupFunction, Socket } from 'node:net'
import { NoAnswerError } from './delivery-errors.js'

/** The response is read and discarded, up to this length. */
const RESPONSE_BYTES_MAX = 64 * 1024
/** The lowest valid HTTP status (RFC 9110, 15). Node accepts any three digits, such as 042. */
const STATUS_MIN = 100
const TRUNCATED_MESSAGE = 'the connection was closed before the end of the answer'
const TOO_LONG_MESSAGE = 'more was sent than an answer may be long'

/** Node's client for http or https. */
export type ProtocolClient = {
  readonly agent: Agent
  readonly request: (url: URL, options: RequestOptions) => ClientRequest
}

export type OutgoingRequest = {
  readonly url: URL
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
  readonly lookup: LookupFunction
}

/** The parts of a response that matter to the sender. `retryAfter` is the header's text, if there is one. */
export type ResponseHead = { readonly statusCode: number; readonly retryAfter?: string }

/**
 * Retries on another connection if the receiver has just closed a keep-alive connection.
 * @returns once the response is complete or has reached the size limit
 * @throws request errors, or the abort reason of `signal`
 */
export async function sendHttpRequest(
  client: ProtocolClient,
  outgoing: OutgoingRequest,
  signal: AbortSignal,
): Promise<ResponseHead> {
  const { url, headers, lookup, body } = outgoing
  for (;;) {
    signal.throwIfAborted()
    const request = client.request(url, { method: 'POST', agent: client.agent, headers, lookup })
    try {
      return await sendAndReadHead(request, body, signal)
    } catch (error) {
      if (!request.reusedSocket || (error as { code?: string }).code !== 'ECONNRESET') throw error
    } finally {
      // A no-op if the socket is back in the agent's pool; otherwise the socket cannot be reused anyway.
      request.destroy()
    }
  }
}

/** Settles on whichever event fires first. */
function sendAndReadHead(
  request: ClientRequest,
  body: Buffer,
  signal: AbortSignal,
): Promise<ResponseHead> {
  return new Promise((resolve, reject) => {
    let head: ResponseHead | null = null
    request.on('error', reject)
    // An unwanted upgrade. Without a listener the connection would close and the request never settle.
    request.on('upgrade', ({ statusCode = 0 }: IncomingMessage, socket: Socket) => {
      socket.destroy()
      resolve({ statusCode })
    })
    request.on('response', response => {
      const { statusCode = 0 } = response
      const retryAfter = response.headers['retry-after']
      const received = retryAfter === undefined ? { statusCode } : { statusCode, retryAfter }
      head = received
      if (statusCode < STATUS_MIN)
        reject(new NoAnswerError(`the answer has no status of HTTP: ${statusCode}`))
      response.on('error', () => reject(new NoAnswerError(TRUNCATED_MESSAGE)))
      response.on('end', () => resolve(received))
      response.resume()
    })
    limitResponseBytes(request, () =>
      head === null ? reject(new NoAnswerError(TOO_LONG_MESSAGE)) : resolve(head),
    )
    signal.addEventListener('abort', () => reject(signal.reason), { once: true })
    request.end(body)
  })
}

/** Counts all bytes on the socket during the request, including interim responses and framing. */
function limitResponseBytes(request: ClientRequest, onExceeded: () => void): void {
  request.on('socket', (socket: Socket) => {
    let bytes = 0
    const count = (chunk: Buffer): void => {
      bytes += chunk.length
      if (bytes > RESPONSE_BYTES_MAX) onExceeded()
    }
    socket.on('data', count)
    request.on('close', () => socket.off('data', count))
  })
}
