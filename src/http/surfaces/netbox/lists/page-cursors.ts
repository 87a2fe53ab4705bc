// Page cursors, which keep paging stable while rows are added or deleted. The `next` link carries the cursor, and the
// node also caches it because pynetbox requests its second page by offset. A cursor holds the next page's offset and
// the `SortPosition` of the last row sent: its sort values and id.
import { createHash } from 'node:crypto'
import { clientAddressOf } from '../../../access/client-address.js'
import type { App } from '../../../app.js'
import type { Context } from '../context.js'
import { invalidBody } from '../errors.js'
import type { SortPosition } from './list-order.js'
import type { ListQuery } from './query.js'

/** One cursor is cached per client and list; the oldest are evicted. */
const CACHED_CURSORS_MAX = 10_000
const CACHE_TTL_MS = 15 * 60_000
/** A longer cursor would not fit in a URL, so paging falls back to the offset. */
const CURSOR_CHARACTERS_MAX = 1000

type CachedCursor = { readonly cursor: string; readonly untilMs: number }
const cursorsByApp = new WeakMap<App, Map<string, CachedCursor>>()

/** @returns the previous page's last position, or null to page by offset @throws ApiError 400 */
export function previousPageCursor(
  path: string,
  query: ListQuery,
  context: Context,
): SortPosition | null {
  if (query.offset === 0) return null
  const { app } = context.call
  const cached = cursorsByApp.get(app)?.get(cacheKeyOf(path, query, context))
  const cursor =
    query.after ??
    (cached !== undefined && cached.untilMs > app.clock.monotonicMs() ? cached.cursor : null)
  if (cursor === null) return null
  const [offset, ...position] = parseCursor(cursor)
  return offset === query.offset ? position : null
}

/** Caches the cursor and returns it for the `next` link. @param last the last row's position; null on the final page */
export function cacheCursor(
  path: string,
  query: ListQuery,
  last: SortPosition | null,
  context: Context,
): string | null {
  const { app } = context.call
  const cursors = cursorsByApp.get(app) ?? new Map<string, CachedCursor>()
  cursorsByApp.set(app, cursors)
  const key = cacheKeyOf(path, query, context)
  cursors.delete(key)
  if (last === null) return null
  const cursor = Buffer.from(JSON.stringify([query.offset + query.limit, ...last])).toString(
    'base64url',
  )
  if (cursor.length > CURSOR_CHARACTERS_MAX) return null
  cursors.set(key, { cursor, untilMs: app.clock.monotonicMs() + CACHE_TTL_MS })
  const [oldest] = cursors.keys()
  if (cursors.size > CACHED_CURSORS_MAX && oldest !== undefined) cursors.delete(oldest)
  return cursor
}

function parseCursor(cursor: string): SortPosition {
  try {
    const values: unknown = JSON.parse(Buffer.from(cursor, 'base64url').toString())
    const isValue = (value: unknown) => typeof value === 'string' || typeof value === 'number'
    if (Array.isArray(values) && values.every(isValue)) return values
  } catch {
    // Falls through to the error below.
  }
  throw invalidBody({ after: ['It must be the value from the link to the next page.'] })
}

/** Cursors are per client, because each may have seen a different version of the list, or another part of it. */
function cacheKeyOf(
  path: string,
  { filters, ordering, part: selectedFields }: ListQuery,
  { call }: Context,
): string {
  const scope = call.access.rights?.visible?.key
  const client = [call.caller?.user.id, scope, clientAddressOf(call), call.header('user-agent')]
  const list = [path, [...filters], ordering, selectedFields]
  return createHash('sha256')
    .update(JSON.stringify([client, list]))
    .digest('base64url')
}
