// Brotli compression for the large responses that the web console loads; cuts them to about a tenth.
import { promisify } from 'node:util'
import { brotliCompress, constants } from 'node:zlib'
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { sendText } from './send.js'

const compress = promisify(brotliCompress)
/** At this quality a megabyte of JSON takes a few milliseconds, off the main thread. */
const params = { [constants.BROTLI_PARAM_QUALITY]: 4 }
const COMPRESS_CHARS_MIN = 10_000

/** Compresses the body unless it is small or the client lacks Brotli. @returns null if the response has been sent */
export async function sendCompressed(
  call: Call,
  body: string | Buffer,
  extraHeaders: readonly string[] = [],
): Promise<Answer | null> {
  const headers = [...extraHeaders, 'Vary', 'Accept-Encoding']
  const type = 'application/json; charset=utf-8'
  const acceptsBrotli = /\bbr\b/.test(call.header('accept-encoding') ?? '')
  if (acceptsBrotli && body.length >= COMPRESS_CHARS_MIN)
    sendText(call, 200, await compress(body, { params }), type, [
      ...headers,
      'Content-Encoding',
      'br',
    ])
  else if (typeof body === 'string') return { status: 200, body, headers }
  else sendText(call, 200, body, type, headers)
  return null
}
