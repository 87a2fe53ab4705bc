// Responds to requests that reach no API, as when node:http could not parse them. The error format of /api/v1 is used.
import type { ServerResponse } from 'node:http'
import type { Socket } from 'node:net'
import { ApiError } from './answer/api-error.js'
import { isSendingFile } from './request/upload-timeout.js'
import { mainSurface } from './surfaces/main/surface.js'

type Refusal = readonly [status: number, phrase: string, reason: string, message: string]

const refusals: { readonly [code: string]: Refusal } = {
  HPE_HEADER_OVERFLOW: [
    431,
    'Request Header Fields Too Large',
    'headers-too-large',
    'The request headers are too large.',
  ],
  ERR_HTTP_REQUEST_TIMEOUT: [
    408,
    'Request Timeout',
    'request-timeout',
    'The request did not arrive in time.',
  ],
}
const notHttp: Refusal = [400, 'Bad Request', 'malformed-request', 'The request is not valid HTTP.']

/** @param nodeHeaders the IPAM-* headers, as a flat name/value list */
export function refuseUnparsed(
  error: NodeJS.ErrnoException,
  socket: Socket,
  nodeHeaders: readonly string[],
): void {
  // File uploads have their own, longer timeout.
  if (error.code === 'ERR_HTTP_REQUEST_TIMEOUT' && isSendingFile(socket)) return
  if (error.code === 'ECONNRESET' || !socket.writable) {
    socket.destroy()
    return
  }
  const [status, phrase, reason, message] = refusals[error.code ?? ''] ?? notHttp
  const body = mainSurface.envelope(new ApiError(status, reason, message), 'en')
  const head = [`HTTP/1.1 ${status} ${phrase}`]
  for (let index = 0; index < nodeHeaders.length; index += 2)
    head.push(`${nodeHeaders[index]}: ${nodeHeaders[index + 1]}`)
  head.push(
    'Content-Type: application/json; charset=utf-8',
    `Content-Length: ${Buffer.byteLength(body)}`,
    'Connection: close',
  )
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`)
}

/** Answers, and closes the connection. @param nodeHeaders as above */
export function refuseUnrouted(
  error: ApiError,
  response: ServerResponse,
  nodeHeaders: readonly string[],
): void {
  const body = mainSurface.envelope(error, 'en')
  response.writeHead(error.status, [
    ...nodeHeaders,
    ...['Content-Type', 'application/json; charset=utf-8'],
    ...['Content-Length', String(Buffer.byteLength(body))],
    ...['Connection', 'close'],
  ])
  response.end(body)
}
