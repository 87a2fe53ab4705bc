// Pages of a list: what the filters leave, in the order asked for, with the links to the pages around it.

import { visitInSlices } from '../../lists/slices.js'
import type { Answer } from '../../route.js'
import { filtersOf, matcherOf, type Shown, showWhole } from './common.js'
import type { Context } from './context.js'
import { invalidBody } from './errors.js'
import type { Filter } from './filters.js'
import type { AnyKind, Stored } from './object-kind.js'
import type { ListQuery, Part } from './query.js'

export type Page<Item = Stored> = {
  readonly items: readonly Item[]
  /** null where it goes by ids: nobody has counted. */
  readonly total: number | null
  /** First of the page behind it, where it goes by ids. */
  readonly nextId: number | null
}

/** The caller has awaited a read. */
export async function answerList(
  kind: AnyKind,
  query: ListQuery,
  context: Context,
): Promise<Answer> {
  const page = await pageOf(kind, query, context)
  const results = page.items.map(item => shownPart(kind, item, query.part, context))
  const body = { count: page.total, ...linksOf(query, page, context), results }
  return { status: 200, body: JSON.stringify(body) }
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

async function pageOf(kind: AnyKind, query: ListQuery, context: Context): Promise<Page> {
  const { limit, offset, start, filters } = query
  const table = filtersOf(kind)
  const fits = matcherOf(kind, query, context)
  if (start !== null) return pageById(kind, fits, { start, limit }, context)
  const page = await kind.page?.(query, context)
  if (page) return page
  const order = orderOf(query.ordering, table, context)
  const kept: Stored[] = []
  let total = 0
  await visitInSlices(context.call, await candidatesOf(kind, filters, context), item => {
    if (!fits(item)) return
    if (order !== null || (total >= offset && kept.length < limit)) kept.push(item)
    total += 1
  })
  const items = order === null ? kept : kept.sort(order).slice(offset, offset + limit)
  return { items, total, nextId: null }
}

function candidatesOf(kind: AnyKind, filters: ListQuery['filters'], context: Context) {
  const ids = filters.get('id')
  if (ids === undefined) return kind.all(context, filters)
  return ids.flatMap(id => kind.find(Number(id), context) ?? [])
}

async function pageById(
  kind: AnyKind,
  fits: (item: Stored) => boolean,
  { start, limit }: { readonly start: number; readonly limit: number },
  context: Context,
): Promise<Page> {
  const all =
    kind.inIdOrder?.(start, context) ?? [...(await kind.all(context, new Map()))].sort(byId)
  const kept: Stored[] = []
  // One more tells where the next page begins.
  await visitInSlices(context.call, upToLimit(all, kept, limit + 1), item => {
    if (item.id >= start && fits(item)) kept.push(item)
  })
  return { items: kept.slice(0, limit), total: null, nextId: kept[limit]?.id ?? null }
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

type Order = (left: Stored, right: Stored) => number
const byId: Order = (left, right) => left.id - right.id

/** @returns null: as the kind lists them */
function orderOf(
  ordering: readonly string[],
  table: { readonly [name: string]: Filter<Stored> },
  context: Context,
): Order | null {
  if (ordering.length === 0) return null
  const orders = ordering.map(text => {
    const name = text.replace(/^-/, '')
    const filter = Object.hasOwn(table, name) ? table[name] : undefined
    if (filter === undefined) throw invalidBody({ ordering: [`There is no order by ${name}.`] })
    const sign = text.startsWith('-') ? -1 : 1
    const read = (item: Stored) => filter.read(item, context)
    return (left: Stored, right: Stored) => sign * compare(read(left), read(right))
  })
  return (left, right) => {
    for (const order of orders) {
      const difference = order(left, right)
      if (difference !== 0) return difference
    }
    return byId(left, right)
  }
}

function compare(left: unknown, right: unknown): number {
  if (typeof left === 'number' && typeof right === 'number') return left - right
  const [one, other] = [String(left ?? ''), String(right ?? '')]
  if (one === other) return 0
  return one < other ? -1 : 1
}

/** Absolute, as clients request them as they are. */
function linksOf(query: ListQuery, { total, nextId }: Page, { call, api }: Context) {
  const { limit, offset } = query
  const [path = '', search = ''] = (call.request.url ?? '').split('?')
  const linkTo = (place: { readonly [name: string]: number }) => {
    const parameters = new URLSearchParams(search)
    for (const [name, value] of Object.entries({ limit, ...place }))
      parameters.set(name, String(value))
    return `${api}${path.replace(/^\/api|\/$/g, '')}/?${parameters}`
  }
  if (total === null)
    return { next: nextId === null ? null : linkTo({ start: nextId }), previous: null }
  return {
    next: offset + limit < total ? linkTo({ offset: offset + limit }) : null,
    previous: offset === 0 ? null : linkTo({ offset: Math.max(0, offset - limit) }),
  }
}
