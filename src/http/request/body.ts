// Reads a request's JSON body, checking its size and Content-Type. All but the smallest bodies draw on the memory budget.
import { isUtf8 } from 'node:buffer'
import type { IncomingMessage } from 'node:http'
import { ApiError } from '../answer/api-error.js'
import type { Call } from '../call.js'

/** A body that is too large is still read, up to this many times the limit, so that the client gets the error. */
const DISCARD_FACTOR = 16

/**
 * A body that declares a larger size is copied into a preallocated buffer as it arrives, because concatenating all its
 * chunks at the end would block the event loop.
 */
const CONCAT_BYTES_MAX = 4 << 20

/** A body of this size costs less than its connection, and is read even when the memory budget is used up. */
const UNCOUNTED_BYTES_MAX = 4 << 10
/** Until its request is answered, a body exists as bytes, as text, as parsed values and as a command. */
const COPIES_OF_BODY = 4
/** A file is parsed in another process, and its rows come back packed. */
const COPIES_OF_FILE = 2
/** Memory is reserved at most this far ahead of what has arrived, so that merely declaring a huge body takes little. */
const RESERVED_AHEAD_BYTES = 1 << 20
/** A client that sends less than this within the stall time counts as stalled. */
const PROGRESS_BYTES = 4 << 10

/** The client disconnected before its request was complete. */
export class ClientGone extends Error {
  override readonly name = 'ClientGone'
}

/** @returns the parsed body, undefined when there is none. @throws ApiError 400, 413, 415; and as `readBytes` */
export function readJson(call: Call): Promise<unknown> | undefined {
  const { request, app } = call
  if (!hasBody(request)) return undefined
  checkType(request)
  checkEncoding(request)
  return readBytes(call, app.options.bodyBytesMax).then(parse)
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

/** @throws ApiError 408, 413; ServiceRefused memory-budget-used; ClientGone */
export function readBytes(call: Call, bytesMax: number): Promise<Buffer> {
  // The client may have disconnected during authentication, in which case no further event fires.
  if (call.request.destroyed) throw new ClientGone('The client closed the connection.')
  return new Promise((resolve, reject) => new BodyReader(call, bytesMax, resolve, reject).start())
}

class BodyReader {
  /** NaN if the client has not declared a length. */
  readonly #declared: number
  #chunks: Buffer[] = []
  #preallocated: Buffer | null = null
  #size = 0
  /** The size up to which the body needs no further memory. */
  #coveredSize = UNCOUNTED_BYTES_MAX
  #sizeAtLastProgress = 0
  #hasFailed = false
  /** The latest wait for memory. It never rejects. */
  #waiting: Promise<void> | null = null
  #cancelStall: (() => void) | null = null

  constructor(
    readonly call: Call,
    readonly bytesMax: number,
    readonly resolve: (body: Buffer) => void,
    readonly reject: (error: unknown) => void,
  ) {
    this.#declared = Number(call.request.headers['content-length'])
  }

  start(): void {
    const { request, endpoint } = this.call
    // An upload has a long time limit, and must not keep its turn for that long without sending anything.
    if (endpoint?.route.file) this.#watchForStall()
    request.on('data', (chunk: Buffer) => this.#onData(chunk))
    request.on('end', () => this.#onEnd())
    // No 'error' listener is needed: without one the event is not emitted, and 'close' follows anyway.
    request.on('close', () => {
      // After the whole body, 'close' only means that the connection ended.
      if (!request.readableEnded) this.#fail(new ClientGone('The client closed the connection.'))
    })
  }

  #onData(chunk: Buffer): void {
    this.#size += chunk.length
    if (this.#size > this.bytesMax * DISCARD_FACTOR) {
      this.call.request.pause()
      this.#fail(bodyTooLarge(this.bytesMax, ['Connection', 'close']))
    } else if (this.#hasFailed || this.#isTooLarge()) this.#chunks = []
    else {
      this.#keep(chunk)
      if (this.#size > this.#coveredSize) this.#reserveMore()
      else if (this.#size - this.#sizeAtLastProgress > PROGRESS_BYTES) this.#watchForStall()
    }
  }

  #isTooLarge(): boolean {
    return this.#size > this.bytesMax || this.#declared > this.bytesMax
  }

  #keep(chunk: Buffer): void {
    // The system gives memory to the zeroed buffer only as it is filled.
    if (this.#declared > CONCAT_BYTES_MAX) this.#preallocated ??= Buffer.alloc(this.#declared)
    if (this.#preallocated === null) this.#chunks.push(chunk)
    else chunk.copy(this.#preallocated, this.#size - chunk.length)
  }

  /** Stops reading until the budget has room for the next part of the body. */
  #reserveMore(): void {
    const { request, memory, endpoint } = this.call
    const expected = Number.isNaN(this.#declared) ? 2 * this.#size : this.#declared
    this.#coveredSize = Math.min(expected, this.#size + RESERVED_AHEAD_BYTES)
    const copies = endpoint?.route.file ? COPIES_OF_FILE : COPIES_OF_BODY
    const waiting = memory.reserveBody(this.#coveredSize * copies)
    if (waiting === null) {
      this.#watchForStall()
      return
    }
    this.#cancelStall?.()
    request.pause()
    this.#waiting = waiting
      .then(
        () => this.#watchForStall(),
        error => this.#fail(error),
      )
      // After a refusal, the rest of the body is read and dropped, so that the client gets the response.
      .then(() => void request.resume())
  }

  #watchForStall(): void {
    this.#sizeAtLastProgress = this.#size
    this.#cancelStall?.()
    if (this.#hasFailed || this.call.request.complete) return
    this.#cancelStall = this.call.memory.afterStall(() => this.#fail(stalledBody()))
  }

  #onEnd(): void {
    this.#cancelStall?.()
    if (this.#isTooLarge()) this.#fail(bodyTooLarge(this.bytesMax, []))
    // A stream ends even while it is paused, if its last chunk has been delivered.
    else if (this.#waiting !== null) void this.#waiting.then(() => this.#finish())
    else this.#finish()
  }

  #finish(): void {
    const chunks = this.#chunks
    const body = this.#preallocated ?? (chunks.length === 1 ? chunks[0] : undefined)
    this.resolve(body ?? Buffer.concat(chunks))
    this.#forget()
  }

  #fail(error: unknown): void {
    this.#hasFailed = true
    this.#cancelStall?.()
    this.#forget()
    this.reject(error)
  }

  /** The request's listeners keep this object alive for as long as its connection has no next request. */
  #forget(): void {
    this.#chunks = []
    this.#preallocated = null
  }
}

function stalledBody(): ApiError {
  const message = 'The body stopped arriving. Nothing was changed; send the request again.'
  return new ApiError(408, 'request-timeout', message, {}, ['Connection', 'close'])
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
