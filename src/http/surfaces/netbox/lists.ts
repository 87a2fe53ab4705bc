// Pages of a list: what the filters leave, in the order asked for, with the links to the pages around it.

import { visitInSlices } from '../../lists/slices.js'
import { sortInSlices } from '../../lists/sort-in-slices.js'
import type { Answer } from '../../route.js'
import { matcherOf, type Shown, showWhole } from './common.js'
import type { Context } from './context.js'
import { type ListOrder, listOrder, type Position } from './list-order.js'
import { Lowest } from './lowest.js'
import type { AnyKind, Stored } from './object-kind.js'
import { noteEnd, previousEnd } from './page-ends.js'
import type { ListQuery, Part } from './query.js'

export type Page<Item = Stored> = { readonly items: readonly Item[]; readonly total: number }

/** So many rows behind a position (null: from the start), but for the first `skip`. */
export type Window = {
  readonly after: Position | null
  readonly skip: number
  readonly count: number
}

type List = {
  readonly kind: AnyKind
  readonly query: ListQuery
  readonly fits: (item: Stored) => boolean
  readonly context: Context
}
type Row = { readonly item: Stored; readonly position: Position }

/** The caller has awaited a read. */
export async function answerList(
  kind: AnyKind,
  query: ListQuery,
  context: Context,
): Promise<Answer> {
  const list = { kind, query, fits: matcherOf(kind, query, context), context }
  const { items, ...around } = await (query.start === null
    ? pageByOffset(list)
    : pageById(list, query.start))
  const results = items.map(item => shownPart(kind, item, query.part, context))
  return { status: 200, body: JSON.stringify({ ...around, results }) }
}

export function shownPart(kind: AnyKind, item: Stored, part: Part, context: Context): Shown {
  const whole = showWhole(kind, item, context)
  const { isBrief, only, without } = part
  if (!isBrief && only === null && without.length === 0) return whole
  const brief = ['id', 'url', 'display', 'description', ...kind.brief]
  const isAsked = (name: string) =>
    (!isBrief || brief.includes(name)) &&
    (only === null || only.includes(name)) &&
    !without.includes(name)
  return Object.fromEntries(Object.entries(whole).filter(([name]) => isAsked(name)))
}

async function pageByOffset(list: List) {
  const { kind, query, context } = list
  const { limit, offset, filters } = query
  const order = listOrder(kind, query.ordering, context)
  const after = previousEnd(kind.path, query, context)
  // One more tells whether a page follows.
  const window = { after, skip: after === null ? offset : 0, count: limit + 1 }
  const counted = order.isUsual ? await kind.page?.(filters, window, context) : null
  const { items, total } = counted ?? (await pageOf(list, order, window))
  const last = items.length > limit ? order.positionOf(items[limit - 1] as Stored) : null
  const mark = noteEnd(kind.path, query, last, context)
  return {
    count: total,
    next: last === null ? null : linkTo(list, { offset: offset + limit, after: mark }),
    previous:
      offset === 0 ? null : linkTo(list, { offset: Math.max(0, offset - limit), after: null }),
    items: items.slice(0, limit),
  }
}

async function pageById(list: List, start: number) {
  const { kind, query, fits, context } = list
  // One more tells where the next page begins.
  const count = query.limit + 1
  const kept: Stored[] = []
  if (kind.inIdOrder === undefined) {
    const window = { after: [start - 1, start - 1], skip: 0, count }
    kept.push(...(await pageOf(list, listOrder(kind, ['id'], context), window)).items)
  } else {
    await visitInSlices(
      context.call,
      upToLimit(kind.inIdOrder(start, context), kept, count),
      item => {
        if (fits(item)) kept.push(item)
      },
    )
  }
  const following = kept[query.limit]
  const next = following === undefined ? null : linkTo(list, { start: following.id })
  return { count: null, next, previous: null, items: kept.slice(0, query.limit) }
}

/** Looks at all candidates, and holds none that lie behind the window. */
async function pageOf(list: List, order: ListOrder, { after, skip, count }: Window): Promise<Page> {
  const { call } = list.context
  const candidates = await candidatesOf(list)
  // Where they come sorted, those in front of the window need not be held either.
  const dropped = order.isUsual && !Array.isArray(candidates) ? skip : 0
  const compare = (left: Row, right: Row) => order.compare(left.position, right.position)
  const lowest = new Lowest(skip - dropped + count, compare)
  let total = 0
  await visitInSlices(call, candidates, item => {
    if (item === null || !list.fits(item)) return
    total += 1
    if (total <= dropped) return
    const position = order.positionOf(item)
    if (after === null || order.compare(position, after) > 0) lowest.add({ item, position })
  })
  const rows = await sortInSlices(call, lowest.kept, compare)
  return { items: rows.slice(skip - dropped).map(({ item }) => item), total }
}

function candidatesOf({ kind, query: { filters }, context }: List) {
  const ids = filters.get('id')
  if (ids === undefined) return kind.all(context, filters)
  return ids.flatMap(id => kind.find(Number(id), context) ?? [])
}

/** Goes on until so many are kept. */
export function* upToLimit<Item>(
  items: Iterable<Item>,
  kept: readonly unknown[],
  limit: number,
): Generator<Item> {
  for (const item of items) {
    if (kept.length >= limit) return
    yield item
  }
}

/** Absolute, as clients request it as it is. @param place null takes a parameter away */
function linkTo(
  { query: { limit }, context: { call, api } }: List,
  place: { readonly [name: string]: number | string | null },
): string {
  const [path = '', search = ''] = (call.request.url ?? '').split('?')
  const parameters = new URLSearchParams(search)
  for (const [name, value] of Object.entries({ limit, ...place })) {
    if (value === null) parameters.delete(name)
    else parameters.set(name, String(value))
  }
  return `${api}${path.replace(/^\/api|\/$/g, '')}/?${parameters}`
}
