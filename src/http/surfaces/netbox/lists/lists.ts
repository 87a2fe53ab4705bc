// Filters, sorts and pages a list, and builds its `next` and `previous` links.
// A `kind` is a NetBox object type. `StoredObject` is one of its objects as stored, and `ResponseObject` is one as sent in a response.

import {
  approximateBytes,
  sortInSlices,
  upToLimit,
  visitInSlices,
} from '../../../../service/index.js'
import { pathAndParameters } from '../../../lists/lists.js'
import { TopK } from '../../../lists/top-k.js'
import type { Answer } from '../../../route.js'
import {
  matcherOf,
  parseFilters,
  presentFullObject,
  type ResponseObject,
} from '../common-fields.js'
import type { Context } from '../context.js'
import type { AnyKind, ShownKind, StoredObject } from '../object-kind.js'
import { type ListOrder, listOrder, type SortPosition } from './list-order.js'
import { cacheCursor, previousPageCursor } from './page-cursors.js'
import type { FieldSelection, ListQuery } from './query.js'

const COMMON_BRIEF_FIELDS = ['id', 'url', 'display', 'description']

export type Page<Item = StoredObject> = { readonly items: readonly Item[]; readonly total: number }

/** Starts after `after` (null for the beginning), skips `skip` rows and takes `count`. */
export type Window = {
  readonly after: SortPosition | null
  readonly skip: number
  readonly count: number
}

type List = {
  readonly kind: AnyKind
  readonly query: ListQuery
  readonly matches: (item: StoredObject) => boolean
  readonly context: Context
}
type Row = { readonly item: StoredObject; readonly position: SortPosition }

/** Builds the response to a list request. The caller must first await `call.awaitRead()`, the read barrier. */
export async function answerList(
  kind: AnyKind,
  requested: ListQuery,
  context: Context,
): Promise<Answer> {
  await kind.prepareRead?.(context)
  const query = await parseFilters(kind, requested, context)
  const list = { kind, query, matches: matcherOf(kind, query, context), context }
  const { items, ...pagination } = await (query.start === null
    ? pageByOffset(list)
    : pageById(list, query.start))
  const results = await presentObjects(kind, items, query.part, context)
  return { status: 200, body: JSON.stringify({ ...pagination, results }) }
}

/** The objects' response bodies, including their `slicedCounts`. */
export async function presentObjects(
  kind: ShownKind,
  items: readonly StoredObject[],
  part: FieldSelection,
  context: Context,
): Promise<ResponseObject[]> {
  const ids = items.map(({ id }) => id)
  const counts = new Map<string, ReadonlyMap<number, number>>()
  for (const [field, count] of Object.entries(kind.slicedCounts ?? {}))
    if (ids.length > 0 && isSelected(field, kind, part))
      counts.set(field, await count(ids, context))
  const bodies: ResponseObject[] = []
  await visitInSlices(context.call.access, items, item => {
    const body = presentSelectedFields(kind, item, part, context)
    const own = Array.from(counts, ([field, byId]) => [field, byId.get(item.id) ?? 0])
    bodies.push(own.length === 0 ? body : { ...body, ...Object.fromEntries(own) })
  })
  return bodies
}

/** The object's response body, reduced to the fields selected by `brief`, `fields` and `omit`. */
export function presentSelectedFields(
  kind: ShownKind,
  item: StoredObject,
  part: FieldSelection,
  context: Context,
): ResponseObject {
  const full = presentFullObject(kind, item, context)
  const { isBrief, only, without } = part
  if (!isBrief && only === null && without.length === 0) return full
  return Object.fromEntries(Object.entries(full).filter(([name]) => isSelected(name, kind, part)))
}

function isSelected(
  name: string,
  kind: ShownKind,
  { isBrief, only, without }: FieldSelection,
): boolean {
  return (
    (!isBrief || COMMON_BRIEF_FIELDS.includes(name) || kind.brief.includes(name)) &&
    (only === null || only.includes(name)) &&
    !without.includes(name)
  )
}

async function pageByOffset(list: List) {
  const { kind, query, context } = list
  const { limit, offset, filters } = query
  const order = listOrder(kind, query.ordering, context)
  // If a cursor says where the previous page ended, continue from there instead of skipping `offset` rows.
  const after = previousPageCursor(kind.path, query, context)
  // Fetch one extra row to see whether another page follows.
  const window = { after, skip: after === null ? offset : 0, count: limit + 1 }
  const fastPage = order.isDefault
    ? await kind.page?.(filters, window, context, list.matches)
    : null
  const { items, total } = fastPage ?? (await scanForPage(list, order, window))
  const last = items.length > limit ? order.positionOf(items[limit - 1] as StoredObject) : null
  const cursor = cacheCursor(kind.path, query, last, context)
  return {
    count: total,
    next: last === null ? null : linkTo(list, { offset: offset + limit, after: cursor }),
    previous:
      offset === 0 ? null : linkTo(list, { offset: Math.max(0, offset - limit), after: null }),
    items: items.slice(0, limit),
  }
}

async function pageById(list: List, start: number) {
  const { kind, query, matches, context } = list
  // Fetch one extra row to find where the next page starts.
  const count = query.limit + 1
  const collected: StoredObject[] = []
  if (kind.inIdOrder === undefined) {
    // A position is [sort value, id], and here the sort value is the id too.
    const window = { after: [start - 1, start - 1], skip: 0, count }
    collected.push(...(await scanForPage(list, listOrder(kind, ['id'], context), window)).items)
  } else {
    await visitInSlices(
      context.call.access,
      upToLimit(await kind.inIdOrder(start, context, query.filters), collected, count),
      item => {
        if (item !== null && matches(item)) collected.push(item)
      },
    )
  }
  const following = collected[query.limit]
  const next = following === undefined ? null : linkTo(list, { start: following.id })
  return { count: null, next, previous: null, items: collected.slice(0, query.limit) }
}

/** Scans all candidates for the total, but keeps only the rows up to the end of the page. */
async function scanForPage(
  list: List,
  order: ListOrder,
  { after, skip, count }: Window,
): Promise<Page> {
  const { call } = list.context
  const candidates = await candidatesOf(list)
  // Streamed candidates (not an array) arrive in the default order. If that is the order wanted, the rows before the
  // page can be dropped as they arrive.
  const isSorted = order.isDefault && !Array.isArray(candidates)
  const dropped = isSorted ? skip : 0
  const compare = (left: Row, right: Row) => order.compare(left.position, right.position)
  // Keeps only this many rows: those that sort first.
  const lowest = new TopK(skip - dropped + count, compare)
  const knownTotal =
    isSorted && list.query.filters.size === 0 ? list.kind.count?.(list.context) : null
  const needed = knownTotal == null ? candidates : upToLimit(candidates, lowest.kept, count)
  let total = 0
  await visitInSlices(call.access, needed, item => {
    if (item === null || !list.matches(item)) return
    total += 1
    const isPageFull = isSorted && lowest.count >= count
    if (total <= dropped || isPageFull) return
    const position = order.positionOf(item)
    if (after !== null && order.compare(position, after) <= 0) return
    // A sorted page at a high offset keeps all the rows before it.
    if (lowest.count < lowest.limit) call.memory.add(approximateBytes(item))
    lowest.add({ item, position })
  })
  const rows = await sortInSlices(call.access, lowest.kept, compare)
  return { items: rows.slice(skip - dropped).map(({ item }) => item), total: knownTotal ?? total }
}

function candidatesOf({ kind, query: { filters }, context }: List) {
  const ids = filters.get('id')
  if (ids === undefined) return kind.all(context, filters)
  return ids.flatMap(id => kind.find(Number(id), context) ?? [])
}

/** A page URL, absolute because clients follow it unchanged. @param changes parameters to set; null removes one */
export function linkTo(
  { query: { limit }, context: { call, api } }: Pick<List, 'query' | 'context'>,
  changes: { readonly [name: string]: number | string | null },
): string {
  const [path, parameters] = pathAndParameters(call)
  for (const [name, value] of Object.entries({ limit, ...changes })) {
    if (value === null) parameters.delete(name)
    else parameters.set(name, String(value))
  }
  return `${api}${path.replace(/^\/api|\/$/g, '')}/?${parameters}`
}
