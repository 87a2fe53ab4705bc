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

/** Sends the body compressed and returns null. Returns a plain response if it is small or the client lacks Brotli. */
export async function sendCompressed(
  call: Call,
  body: string,
  extraHeaders: readonly string[] = [],
): Promise<Answer | null> {
  const headers = [...extraHeaders, 'Vary', 'Accept-Encoding']
  if (body.length < COMPRESS_CHARS_MIN || !/\bbr\b/.test(call.header('accept-encoding') ?? ''))
    return { status: 200, body, headers }
  const compressedBody = await compress(body, { params })
  const type = 'application/json; charset=utf-8'
  sendText(call, 200, compressedBody, type, [...headers, 'Content-Encoding', 'br'])
  return null
}
