// Parses X-Request-Id, Request-Timeout, Idempotency-Key, If-Match and If-None-Match.
import { createHash } from 'node:crypto'
import type { IdempotencyKey } from '../../ledger/index.js'
import { sha256 } from '../../service/index.js'
import { ApiError, invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'

const VISIBLE_ASCII = /^[\x21-\x7e]{1,255}$/
const REQUEST_ID = /^[\x21-\x7e]{1,128}$/

const TIMEOUT_SECONDS_MIN = 0.1
const TIMEOUT_SECONDS_MAX = 300

let requestCount = 0
const requestPrefix = createHash('sha256')
  .update(`${process.pid} ${process.hrtime.bigint()}`)
  .digest('hex')
  .slice(0, 8)

/** The client's X-Request-Id if it is safe to echo and log; otherwise a new one. */
export function requestIdOf(header: string | string[] | undefined): string {
  if (typeof header === 'string' && REQUEST_ID.test(header)) return header
  return `${requestPrefix}-${(++requestCount).toString(36)}`
}

/** Applies Request-Timeout, minus any time spent waiting for the node to start. @throws ApiError 400 */
export function applyRequestTimeout(call: Call): void {
  const { request, app } = call
  const timeoutMs = timeoutMsOf(request.headers['request-timeout'])
  if (timeoutMs !== null) call.access.timeoutMs = timeoutMs
  if (request.heldSinceMs === null) return
  const waitedMs = app.clock.monotonicMs() - request.heldSinceMs
  call.access.timeoutMs = Math.max(0, call.timeoutMs - waitedMs)
}

/** Makes the request's commands one action, which IPAM-Action-Id may join to earlier requests. @throws ApiError 400 */
export function beginAction(call: Call): void {
  const id = call.header('ipam-action-id') ?? null
  if (id !== null && !VISIBLE_ASCII.test(id))
    throw invalidValueError('IPAM-Action-Id', id, 'it must be 1 to 255 visible ASCII characters')
  call.access.action.begin(id)
}

/** Parses seconds, fractions allowed. @returns null if the header is absent @throws ApiError 400 */
export function timeoutMsOf(header: string | string[] | undefined): number | null {
  if (header === undefined) return null
  const text = String(header)
  const seconds = /^\d{1,3}(\.\d{1,3})?$/.test(text) ? Number(text) : Number.NaN
  if (!(seconds >= TIMEOUT_SECONDS_MIN && seconds <= TIMEOUT_SECONDS_MAX))
    throw invalidValueError(
      'Request-Timeout',
      text,
      `it must be seconds from ${TIMEOUT_SECONDS_MIN} to ${TIMEOUT_SECONDS_MAX}`,
    )
  return seconds * 1000
}

/**
 * Hashes the Idempotency-Key and the request, to be stored with the command's result.
 * @param scope keeps the keys of different users apart
 * @throws ApiError 400
 */
export function idempotencyOf(call: Call, scope: string, body: unknown): IdempotencyKey | null {
  const key = call.header('idempotency-key')
  if (key === undefined) return null
  if (!VISIBLE_ASCII.test(key))
    throw invalidValueError('Idempotency-Key', key, 'it must be 1 to 255 visible ASCII characters')
  const url = call.request.url ?? ''
  const path = url.split('?', 1)[0] ?? ''
  const bodyText = canonicalJson(call.inputWithCidrs ?? withoutSecrets(call, body))
  const ifMatch = call.request.headers['if-match'] ?? ''
  return {
    scopeHash: sha256(`${scope}\n${call.request.method}\n${path}\n${key}`),
    requestHash: sha256(`${bodyText}\n${ifMatch}${comparedQuery(url.slice(path.length))}`),
  }
}

/** The query as a line of the hashed text, with its parameters sorted; empty if there is none. */
function comparedQuery(search: string): string {
  if (search === '') return ''
  const parameters = new URLSearchParams(search)
  parameters.sort()
  return parameters.size === 0 ? '' : `\n${parameters}`
}

/**
 * Passwords are excluded from this fast hash, or they could be brute-forced from a backup. As a result, reusing a key
 * with only a different password replays the first response instead of returning 422.
 */
function withoutSecrets({ endpoint }: Call, body: unknown): unknown {
  const fields = endpoint?.secretFields ?? []
  if (fields.length === 0 || typeof body !== 'object' || body === null) return body
  return Object.fromEntries(
    Object.entries(body).map(([name, value]) => [name, fields.includes(name) ? true : value]),
  )
}

/** Far more than any route accepts, and far less than the stack holds. */
const JSON_DEPTH_MAX = 500

/** JSON with the keys of every object sorted, so that equal requests have equal text. @throws ApiError 400 */
export function canonicalJson(value: unknown, depth = 0): string {
  if (typeof value !== 'object' || value === null) return JSON.stringify(value) ?? 'null'
  if (depth > JSON_DEPTH_MAX)
    throw invalidValueError('body', '…', 'its objects are nested too deeply')
  if (Array.isArray(value))
    return `[${value.map(member => canonicalJson(member, depth + 1)).join(',')}]`
  let members = ''
  for (const name of Object.keys(value).sort()) {
    const member: unknown = Reflect.get(value, name)
    if (member === undefined) continue
    const separator = members === '' ? '' : ','
    members += `${separator}${JSON.stringify(name)}:${canonicalJson(member, depth + 1)}`
  }
  return `{${members}}`
}

/** A comma-separated list of quoted ETags, each optionally weak (`W/`). */
const ENTITY_TAGS = /^(?:W\/)?"[\x21\x23-\x7e]*"(?:\s*,\s*(?:W\/)?"[\x21\x23-\x7e]*")*$/

/** Our ETags: a revision, optionally followed by that of a related entity, such as a network's VRF. */
const REVISION_ETAG = /^"(\d{1,15})(?:-\d{1,15})?"$/

/**
 * The first revision listed in If-Match (`submit` tries the others); null for `*` or no header.
 * @throws ApiError 400 if the header is malformed, 412 if none of its tags could ever match
 */
export function ifMatchRevision(call: Call): number | null {
  const tags = ifMatchTags(call)
  if (tags === null) return null
  const [revision] = revisionsOf(tags)
  if (revision !== undefined) return revision
  throw new ApiError(
    412,
    'revision-mismatch',
    `The entity's tag is not ${tags.join(', ').slice(0, 100)}: read it again.`,
  )
}

/** @returns null for `*` or no header @throws ApiError 400 */
export function ifMatchTags(call: Call): readonly string[] | null {
  const text = call.header('if-match')?.trim()
  if (text === undefined || text === '*') return null
  if (!ENTITY_TAGS.test(text))
    throw invalidValueError(
      'If-Match',
      text,
      'it must be an entity tag in quotes, as in ETag, or *',
    )
  return text.match(/(?:W\/)?"[^"]*"/g) ?? []
}

/** The revisions in these ETags. Skips weak tags (RFC 9110, 13.1.1) and tags that this server did not issue. */
export function revisionsOf(tags: readonly string[]): number[] {
  return tags.flatMap(tag => REVISION_ETAG.exec(tag)?.[1] ?? []).map(Number)
}

/** Whether the client already has the entity as of that revision (weak comparison, RFC 9110, 13.1.2). */
export function isNotModified(call: Call, revision: number | string): boolean {
  const { method } = call.request
  const text = method === 'GET' || method === 'HEAD' ? call.header('if-none-match') : undefined
  if (text === undefined) return false
  if (text.trim() === '*') return true
  return text.split(',').some(tag => tag.trim().replace(/^W\//, '') === `"${revision}"`)
}
