// Sends one request and reads the response. It always settles, whatever the receiver does: Node's client reports
// nothing in some cases, and does not limit the bytes that precede a response.
import type { Agent, ClientRequest, IncomingMessage, RequestOptions } from 'node:http'
import type { LookupFunction, Socket } from 'node:net'
import { NoAnswerError } from './delivery-errors.js'

/** The response is read and discarded, up to this length. */
const ANSWER_BYTES_MAX = 64 * 1024
/** Node accepts any three digits. A 1xx status other than 101 is only an interim response (RFC 9110, 15). */
const STATUS_MIN = 100
const HALF = 'the connection was closed before the end of the answer'
const TOO_MUCH = 'more was sent than an answer may be long'

/** Node's client for http or https. */
export type ProtocolClient = {
  readonly agent: Agent
  readonly request: (url: URL, options: RequestOptions) => ClientRequest
}

export type Sending = {
  readonly url: URL
  readonly headers: Readonly<Record<string, string>>
  readonly body: Buffer
  readonly lookup: LookupFunction
}

/**
 * Retries on another connection if the receiver has just closed a keep-alive connection.
 * @returns the status, once the response is complete or has reached the size limit
 * @throws request errors, or the abort reason of `signal`
 */
export async function exchange(
  way: ProtocolClient,
  sending: Sending,
  signal: AbortSignal,
): Promise<number> {
  const { url, headers, lookup, body } = sending
  for (;;) {
    signal.throwIfAborted()
    const sent = way.request(url, { method: 'POST', agent: way.agent, headers, lookup })
    try {
      return await answerOf(sent, body, signal)
    } catch (error) {
      if (!sent.reusedSocket || (error as { code?: string }).code !== 'ECONNRESET') throw error
    } finally {
      // A no-op if the socket is back in the agent's pool; otherwise the socket cannot be reused anyway.
      sent.destroy()
    }
  }
}

/** Settles on whichever event fires first. */
function answerOf(sent: ClientRequest, body: Buffer, signal: AbortSignal): Promise<number> {
  return new Promise((done, fail) => {
    let status: number | null = null
    sent.on('error', fail)
    // An unwanted upgrade. Without a listener the connection would close and the request never settle.
    sent.on('upgrade', ({ statusCode = 0 }: IncomingMessage, socket: Socket) => {
      socket.destroy()
      done(statusCode)
    })
    sent.on('response', answer => {
      const { statusCode = 0 } = answer
      status = statusCode
      if (statusCode < STATUS_MIN)
        fail(new NoAnswerError(`the answer has no status of HTTP: ${statusCode}`))
      answer.on('error', () => fail(new NoAnswerError(HALF)))
      answer.on('end', () => done(statusCode))
      answer.resume()
    })
    boundBytes(sent, () => (status === null ? fail(new NoAnswerError(TOO_MUCH)) : done(status)))
    signal.addEventListener('abort', () => fail(signal.reason), { once: true })
    sent.end(body)
  })
}

/** Counts all bytes on the socket during the request, including interim responses and framing. */
function boundBytes(sent: ClientRequest, exceeded: () => void): void {
  sent.on('socket', (socket: Socket) => {
    let bytes = 0
    const count = (chunk: Buffer): void => {
      bytes += chunk.length
      if (bytes > ANSWER_BYTES_MAX) exceeded()
    }
    socket.on('data', count)
    sent.on('close', () => socket.off('data', count))
  })
}
