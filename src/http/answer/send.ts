// Writes a complete response: the common headers, then the route's own, then the body.
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { holdUntilRead, totalBytes, writeParts } from './backpressure.js'
import { prefixHeaderUrls } from './public-path.js'

const JSON_TYPE = 'application/json; charset=utf-8'
/** A longer text needs room in the memory budget, and is written as the client reads it. */
const WRITTEN_AT_ONCE_BYTES_MAX = 128 << 10
/** A response of this size costs less than its connection, so it is not counted even if it stays unread. */
const UNCOUNTED_BYTES_MAX = 4 << 10

/** @throws NeedsMemory */
export function send(call: Call, { status, body, parts, headers }: Answer): void {
  if (parts === undefined) sendText(call, status, body, JSON_TYPE, headers)
  else sendParts(call, status, parts, JSON_TYPE, headers)
}

/**
 * @param body null = no body and no Content-Type. A Buffer must be one that requests share, such as a cached file,
 * because it is not counted in the memory budget.
 * @param fixedHeaders the headers that never change; HTML pages have their own
 * @throws NeedsMemory
 */
export function sendText(
  call: Call,
  status: number,
  body: string | Buffer | null,
  type: string,
  headers: readonly string[] | undefined,
  fixedHeaders: readonly string[] = call.app.fixedHeaders,
): void {
  const { response } = call
  if (response.headersSent || response.destroyed) return
  const bytes = body === null ? 0 : Buffer.byteLength(body)
  const isText = typeof body === 'string'
  if (isText && bytes > WRITTEN_AT_ONCE_BYTES_MAX) {
    if (status === 200) call.memory.need(bytes)
    sendParts(call, status, [Buffer.from(body)], type, headers, fixedHeaders)
    return
  }
  const allHeaders = headersOf(call, headers, fixedHeaders)
  if (body !== null) allHeaders.push('Content-Type', type, 'Content-Length', String(bytes))
  response.writeHead(status, allHeaders)
  if (body === null) response.end()
  else response.end(body)
  if (isText && bytes > UNCOUNTED_BYTES_MAX) holdUntilRead(call)
  recordResponseMetrics(call, status)
}

/** Like `sendText`, for a body whose memory is already reserved. @param parts is emptied as they are sent */
export function sendParts(
  call: Call,
  status: number,
  parts: Uint8Array[],
  type: string,
  headers: readonly string[] | undefined,
  fixedHeaders: readonly string[] = call.app.fixedHeaders,
): void {
  const { response } = call
  if (response.headersSent || response.destroyed) return
  const allHeaders = headersOf(call, headers, fixedHeaders)
  allHeaders.push('Content-Type', type, 'Content-Length', String(totalBytes(parts)))
  response.writeHead(status, allHeaders)
  if (call.request.method === 'HEAD') response.end()
  else writeParts(call, parts).catch(() => response.destroy())
  recordResponseMetrics(call, status)
}

function headersOf(
  call: Call,
  own: readonly string[] | undefined,
  fixedHeaders: readonly string[],
): string[] {
  const cacheControl = own?.includes('Cache-Control') ? null : 'no-cache'
  const headers = commonHeaders(call, fixedHeaders, cacheControl)
  // `prefixHeaderUrls` puts the public path prefix in front of the URLs in Location and Link.
  if (own !== undefined) headers.push(...prefixHeaderUrls(own, call.app.publicPath))
  return headers
}

/** Headers common to all responses, as a flat name/value list. @param cacheControl null if the caller sets it itself */
export function commonHeaders(
  call: Call,
  fixedHeaders = call.app.fixedHeaders,
  cacheControl: string | null = 'no-cache',
): string[] {
  const { app, view } = call
  const headers = fixedHeaders.slice()
  headers.push(
    'X-Request-Id',
    call.requestId,
    'IPAM-Leader',
    app.leaderHeaderValue,
    'IPAM-Revision',
    // -1 means that the route set no revision.
    String(call.access.revision < 0 ? view.appliedIndex() : call.access.revision),
  )
  const { revision: actionRevision } = call.access.action
  if (actionRevision !== null) headers.push('IPAM-Action-Revision', String(actionRevision))
  if (cacheControl !== null) headers.push('Cache-Control', cacheControl)
  if (call.surface.localizesMessages)
    headers.push('Content-Language', call.language, 'Vary', 'Accept-Language')
  if (call.surface.headers !== undefined) headers.push(...call.surface.headers)
  if (call.extraHeaders !== null) headers.push(...call.extraHeaders)
  if (app.draining) headers.push('Connection', 'close')
  return headers
}

/** Records metrics. Call once per response, after writing it. */
export function recordResponseMetrics(call: Call, status: number): void {
  const { app, endpoint } = call
  const elapsedMs = app.clock.monotonicMs() - call.startedMs
  if (endpoint === null) app.metrics.recordUnrouted(call.request.method ?? '', status, elapsedMs)
  else
    app.metrics.recordResponse(
      endpoint.metrics,
      endpoint.route.method,
      endpoint.path,
      status,
      elapsedMs,
    )
}

/** @param replayedFrom the revision of the first request with this Idempotency-Key; null if this is the first */
export function replayHeaders(replayedFrom: number | null): string[] {
  return replayedFrom === null ? [] : ['IPAM-Original-Revision', String(replayedFrom)]
}

/** Responses that contain a token must not be cached (RFC 6749, 5.1). */
export const noStoreHeaders = ['Cache-Control', 'no-store']
