// Brotli compression for the large responses that the web console loads; cuts them to about a tenth.

import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'
import { poolTurns } from '../../lib/index.js'
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { sendParts } from './send.js'

const compress = promisify(brotliCompress)
const params = {
  // At this quality a megabyte of JSON takes a few milliseconds, off the main thread.
  [constants.BROTLI_PARAM_QUALITY]: 4,
  // Every thread of the pool keeps the memory that its encoder has freed. A window of 64 KiB and the tables meant for
  // small inputs need about a megabyte, and compress lists just as well.
  [constants.BROTLI_PARAM_LGWIN]: 16,
  [constants.BROTLI_PARAM_SIZE_HINT]: 1,
}
const COMPRESS_CHARS_MIN = 10_000
/** The encoder's buffers and output grow with the input, and stay below this size. */
const ENCODER_BYTES_MAX = 16 << 20

/** Compresses the body unless it is small or the client lacks Brotli. @returns null if the response has been sent */
export async function sendCompressed(
  call: Call,
  body: string | Buffer,
  extraHeaders: readonly string[] = [],
): Promise<Answer | null> {
  const headers = [...extraHeaders, 'Vary', 'Accept-Encoding']
  const type = 'application/json; charset=utf-8'
  const acceptsBrotli = /\bbr\b/.test(call.header('accept-encoding') ?? '')
  const isCompressed = acceptsBrotli && body.length >= COMPRESS_CHARS_MIN
  if (!isCompressed && typeof body === 'string') return { status: 200, body, headers }
  const bytes = typeof body === 'string' ? Buffer.from(body) : body
  if (isCompressed) headers.push('Content-Encoding', 'br')
  call.memory.need(bytes.length + (isCompressed ? Math.min(ENCODER_BYTES_MAX, bytes.length) : 0))
  const sent = isCompressed
    ? await poolTurns.compression.run(() => compress(bytes, { params }))
    : bytes
  sendParts(call, 200, [sent], type, headers)
  return null
}
