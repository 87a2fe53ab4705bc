// Where a page ended, so that the next one goes on behind it while rows come and go. The `next` link
// says it to any node; a node also remembers it, as pynetbox asks for its second page by offset.
import { createHash } from 'node:crypto'
import { clientAddressOf } from '../../access/client-address.js'
import type { App } from '../../app.js'
import type { Context } from './context.js'
import { invalidBody } from './errors.js'
import type { Position } from './list-order.js'
import type { ListQuery } from './query.js'

/** One for each client and list; the oldest go. */
const ENDS_MAX = 10_000
const KEPT_MS = 15 * 60_000
/** Longer ones do not fit into a link: then the offset alone counts. */
const MARK_CHARACTERS_MAX = 1000

type End = { readonly mark: string; readonly untilMs: number }
const endsIn = new WeakMap<App, Map<string, End>>()

/** @returns null: the offset counts @throws ApiError 400 */
export function previousEnd(path: string, query: ListQuery, context: Context): Position | null {
  if (query.offset === 0) return null
  const { app } = context.call
  const end = endsIn.get(app)?.get(keyOf(path, query, context))
  const mark =
    query.after ?? (end !== undefined && end.untilMs > app.clock.monotonicMs() ? end.mark : null)
  if (mark === null) return null
  const [offset, ...position] = parseMark(mark)
  return offset === query.offset ? position : null
}

/** @param last null: no page follows @returns `after` of the next page, if it has one */
export function noteEnd(
  path: string,
  query: ListQuery,
  last: Position | null,
  context: Context,
): string | null {
  const { app } = context.call
  const ends = endsIn.get(app) ?? new Map<string, End>()
  endsIn.set(app, ends)
  const key = keyOf(path, query, context)
  ends.delete(key)
  if (last === null) return null
  const mark = Buffer.from(JSON.stringify([query.offset + query.limit, ...last])).toString(
    'base64url',
  )
  if (mark.length > MARK_CHARACTERS_MAX) return null
  ends.set(key, { mark, untilMs: app.clock.monotonicMs() + KEPT_MS })
  const [oldest] = ends.keys()
  if (ends.size > ENDS_MAX && oldest !== undefined) ends.delete(oldest)
  return mark
}

function parseMark(mark: string): Position {
  try {
    const values: unknown = JSON.parse(Buffer.from(mark, 'base64url').toString())
    const isValue = (value: unknown) => typeof value === 'string' || typeof value === 'number'
    if (Array.isArray(values) && values.every(isValue)) return values
  } catch {
    // Refused like any other that we did not make.
  }
  throw invalidBody({ after: ['It must be as the link to the next page has it.'] })
}

/** Others may have read the list at another time. */
function keyOf(path: string, { filters, ordering, part }: ListQuery, { call }: Context): string {
  const who = [call.caller?.user.id, clientAddressOf(call), call.header('user-agent')]
  const list = [path, [...filters], ordering, part]
  return createHash('sha256')
    .update(JSON.stringify([who, list]))
    .digest('base64url')
}
