// Lists leases and reservations by expiry, soonest first.
import { Type } from '@sinclair/typebox'
import { invalidValueError } from '../answer/api-error.js'
import type { Call } from '../call.js'
import { dateOrTimeSchema, parsePeriodStartMs } from '../request/dates.js'
import type { Answer } from '../route.js'
import { nextPageHeaders } from './lists.js'

type ExpiryCursor = { readonly expiresMs: number; readonly id: number }
type Expiring = { readonly id: number; readonly expiresMs: number | null }

/** The query parameters for listing by expiry. */
export const expiryListParameters = {
  sort: Type.Optional(
    Type.String({
      enum: ['expires_at'],
      description: 'Soonest expiry first; omits entries that never expire.',
    }),
  ),
  expires_before: Type.Optional(
    Type.String({
      ...dateOrTimeSchema,
      description: 'Only entries that expire before this time, soonest first.',
    }),
  ),
}

export type ExpiryListQuery = {
  readonly expires_before?: string
  readonly limit?: number
  readonly cursor?: string
}

/**
 * @param readPage returns items that expire at or before `untilMs`, sorted by (expiresMs, id)
 * @throws ApiError 400
 */
export function answerByExpiry<Item extends Expiring>(
  call: Call,
  query: ExpiryListQuery,
  readPage: (untilMs: number, after: ExpiryCursor | null, limit: number) => readonly Item[],
  render: (item: Item) => string,
): Answer {
  const { limit = call.app.options.pageLimit, cursor, expires_before: before } = query
  const untilMs =
    before === undefined
      ? Number.MAX_SAFE_INTEGER
      : parsePeriodStartMs('expires_before', before) - 1
  const items = readPage(untilMs, cursor === undefined ? null : parseCursor(cursor), limit + 1)
  const pageItems = items.slice(0, limit)
  const last = pageItems.at(-1)
  const headers =
    items.length > limit && last !== undefined ? nextPageHeaders(call, cursorOf(last), limit) : []
  return { status: 200, body: `[${pageItems.map(render).join(',')}]`, headers }
}

function cursorOf({ expiresMs, id }: Expiring): string {
  return Buffer.from(`ends:${expiresMs}:${id}`).toString('base64url')
}

function parseCursor(cursor: string): ExpiryCursor {
  const text = Buffer.from(cursor, 'base64url').toString('latin1')
  const [, expiresMs, id] = /^ends:(\d{1,15}):(\d{1,15})$/.exec(text) ?? []
  if (expiresMs === undefined || id === undefined)
    throw invalidValueError('cursor', cursor, 'it must come from a Link header sent by this server')
  return { expiresMs: Number(expiresMs), id: Number(id) }
}
