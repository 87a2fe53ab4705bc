// Writes a complete response: the common headers, then the route's own, then the body.
import type { Call } from '../call.js'
import type { Answer } from '../route.js'
import { prefixHeaderUrls } from './public-path.js'

const JSON_TYPE = 'application/json; charset=utf-8'

export function send(call: Call, answer: Answer): void {
  sendText(call, answer.status, answer.body, JSON_TYPE, answer.headers)
}

/**
 * @param body null = no body and no Content-Type
 * @param fixedHeaders the headers that never change; HTML pages have their own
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
  const allHeaders = commonHeaders(
    call,
    fixedHeaders,
    headers?.includes('Cache-Control') ? null : 'no-cache',
  )
  // `prefixHeaderUrls` puts the public path prefix in front of the URLs in Location and Link.
  if (headers !== undefined) allHeaders.push(...prefixHeaderUrls(headers, call.app.publicPath))
  if (body !== null)
    allHeaders.push('Content-Type', type, 'Content-Length', String(Buffer.byteLength(body)))
  response.writeHead(status, allHeaders)
  if (body === null) response.end()
  else response.end(body)
  recordResponseMetrics(call, status)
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
