// Reads a request's JSON body, checking its size and Content-Type.
import { isUtf8 } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import { ApiError } from '../answer/api-error.js'

/** A body that is too large is still read, up to this many times the limit, so that the client gets the error. */
const DISCARD_FACTOR = 16

/**
 * A body that declares a larger size is copied into a preallocated buffer as it arrives, because concatenating all its
 * chunks at the end would block the event loop.
 */
const CONCAT_BYTES_MAX = 4 << 20

/** The client disconnected before its request was complete. */
export class ClientGone extends Error {
  override readonly name = 'ClientGone'
}

/** @returns the parsed body, undefined when there is none. @throws ApiError 400, 413, 415; ClientGone */
export function readJson(request: IncomingMessage, bytesMax: number): Promise<unknown> | undefined {
  if (!hasBody(request)) return undefined
  checkType(request)
  checkEncoding(request)
  return readBytes(request, bytesMax).then(parse)
}

export function hasBody({ headers }: IncomingMessage): boolean {
  const length = headers['content-length']
  return length === undefined ? headers['transfer-encoding'] !== undefined : length !== '0'
}

function checkType(request: IncomingMessage): void {
  const type = request.headers['content-type']
  if (type !== 'application/json' && !isJsonType(type ?? ''))
    throw new ApiError(
      415,
      'unsupported-media-type',
      `The body must be JSON (Content-Type: application/json), not ${type === undefined ? 'of unstated type' : type.slice(0, 100)}.`,
    )
}

/** @throws ApiError 415 */
export function checkEncoding(request: IncomingMessage): void {
  const encoding = request.headers['content-encoding']
  if (encoding !== undefined && encoding !== 'identity')
    throw new ApiError(
      415,
      'unsupported-content-encoding',
      `The body must not be compressed (Content-Encoding: ${encoding.slice(0, 100)}).`,
    )
}

/** merge-patch is for updates, where null deletes a field (RFC 7396). */
const jsonTypes: ReadonlySet<string> = new Set(['application/json', 'application/merge-patch+json'])

function isJsonType(type: string): boolean {
  const [mediaType, ...parameters] = type.toLowerCase().split(';')
  if (!jsonTypes.has(mediaType?.trim() ?? '')) return false
  return parameters.every(parameter => {
    const [name, value] = parameter.split('=')
    if (name?.trim() !== 'charset') return true
    return /^"?utf-?8"?$/.test(value?.trim() ?? '')
  })
}

/** @throws ApiError 413, ClientGone */
export function readBytes(request: IncomingMessage, bytesMax: number): Promise<Buffer> {
  // The client may have disconnected during authentication, in which case no further event fires.
  if (request.destroyed) throw new ClientGone('The client closed the connection.')
  return new Promise((resolve, reject) => {
    let chunks: Buffer[] = []
    let size = 0
    const declared = Number(request.headers['content-length'])
    const isLarge = declared > CONCAT_BYTES_MAX && declared <= bytesMax
    const preallocated = isLarge ? Buffer.alloc(declared) : null
    const tooLarge = (headers: string[]) => reject(bodyTooLarge(bytesMax, headers))
    request.on('data', (chunk: Buffer) => {
      size += chunk.length
      if (preallocated !== null) chunk.copy(preallocated, size - chunk.length)
      else if (size <= bytesMax) chunks.push(chunk)
      else if (size <= bytesMax * DISCARD_FACTOR) chunks = []
      else {
        request.pause()
        tooLarge(['Connection', 'close'])
      }
    })
    request.on('end', () => {
      if (size > bytesMax) tooLarge([])
      else if (preallocated !== null) resolve(preallocated)
      else resolve(chunks.length === 1 ? (chunks[0] as Buffer) : Buffer.concat(chunks.splice(0)))
    })
    // No 'error' listener is needed: without one the event is not emitted, and 'close' follows anyway.
    request.on('close', () => {
      // After the whole body, 'close' only means that the connection ended.
      if (!request.complete) reject(new ClientGone('The client closed the connection.'))
    })
  })
}

export function bodyTooLarge(bytesMax: number, headers: string[]): ApiError {
  const message = `The body is larger than ${bytesMax} bytes; send it in smaller pieces.`
  return new ApiError(413, 'body-too-large', message, { limit_bytes: bytesMax }, headers)
}

const BYTE_ORDER_MARK = '\uFEFF'

function parse(bytes: Buffer): unknown {
  if (!isUtf8(bytes))
    throw new ApiError(400, 'malformed-json', 'The body is not valid JSON: it is not UTF-8 text.')
  const decoded = bytes.toString('utf8')
  // Windows PowerShell and .NET start files with a byte order mark.
  const text = decoded.startsWith(BYTE_ORDER_MARK) ? decoded.slice(1) : decoded
  try {
    return JSON.parse(text)
  } catch (error) {
    const { message } = error as SyntaxError
    // V8 quotes the text around an unexpected token, which may be a password.
    const cause = message.includes('"') ? 'Unexpected token' : message
    throw new ApiError(400, 'malformed-json', `The body is not valid JSON: ${cause}.`, { cause })
  }
}
