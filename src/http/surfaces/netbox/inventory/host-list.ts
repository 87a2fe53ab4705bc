// Pages the hosts of the inventory. Which address stands for a name follows from all addresses with that name, so the
// first page finds the ids, and the node keeps them for the pages that follow. Each page reads its hosts again.

import { createHash, randomUUID } from 'node:crypto'
import type { Allocation } from '../../../../ledger/index.js'
import { asNamesake, type Namesake } from '../../../../ledger/index.js'
import { namesakeReadings, sortInSlices, visitInSlices } from '../../../../service/index.js'
import { hostNameRuleOf } from '../../../access/host-name-rule.js'
import { ApiError } from '../../../answer/api-error.js'
import type { App } from '../../../app.js'
import { withSignal } from '../../../call-signal.js'
import { withLongListSlot } from '../../../lists/lists.js'
import { counted } from '../../../memory/budgeted-reads.js'
import type { Answer } from '../../../route.js'
import { hostTerms, searchAddresses } from '../addresses/address-search.js'
import { matcherOf, parseFilters, type ResponseObject } from '../common-fields.js'
import type { Context } from '../context.js'
import { invalidBody } from '../errors.js'
import { isNegated } from '../lists/filters.js'
import { type ListOrder, listOrder, type SortPosition } from '../lists/list-order.js'
import { linkTo } from '../lists/lists.js'
import { type ListQuery, requestedNumbers } from '../lists/query.js'
import {
  breakTemplates,
  type Host,
  hostAt,
  hostKind,
  hostWithId,
  withOtherAddress,
} from './hosts.js'

export const HOSTS_MAX = 250_000
/** With more names than this, one scan of all addresses is cheaper than a lookup for each. */
const NAME_LOOKUPS_MAX = 50_000
/** The sort values of all hosts are held in memory. */
const SORT_FIELDS_MAX = 8
const KEPT_LISTS_MAX = 16
const KEPT_MS = 10 * 60_000
/** The offset that it is for, the last id that was sent, and a name for the list. */
const CURSOR = /^(\d{1,15})_(\d{1,15})_([\da-f-]{36})$/

/** The primary addresses in the order of the list, and at the same position each one's IPv6 address, or 0. */
type HostIds = { readonly ids: Float64Array; readonly otherIds: Float64Array }
type KeptList = HostIds & { readonly untilMs: number }
const listsByApp = new WeakMap<App, Map<string, KeptList>>()

type Selection = {
  /** Tests a host's primary address against the filters. */
  readonly matches: (host: Host) => boolean
  /** Tests any address of a host against the negated filters. */
  readonly excludes: (host: Host) => boolean
  /** Tests a host's IPv6 address against `primary_ip6` and `primary_ip6_id`; null without these filters. */
  readonly matchesSix: ((host: Host) => boolean) | null
  /** null for id order. */
  readonly order: ListOrder | null
}

/** @throws ApiError 400 */
function selectionOf(query: ListQuery, context: Context): Selection {
  const { filters, ordering } = query
  const matcherFor = (isWanted: (parameter: string) => boolean) => {
    const wanted = new Map([...filters].filter(([parameter]) => isWanted(parameter)))
    return matcherOf(hostKind, { ...query, filters: wanted }, context)
  }
  const isForSix = (parameter: string) => /^primary_ip6(_id)?$/.test(parameter)
  const passesNegated = matcherFor(isNegated)
  const isById = ordering.every(field => field === 'id')
  if (!isById && ordering.length > SORT_FIELDS_MAX)
    throw invalidBody({ ordering: [`Hosts can be ordered by at most ${SORT_FIELDS_MAX} fields.`] })
  return {
    matches: matcherFor(parameter => !isForSix(parameter)),
    matchesSix: [...filters.keys()].some(isForSix) ? matcherFor(isForSix) : null,
    excludes: host => !passesNegated(host),
    order: isById
      ? null
      : listOrder({ ...hostKind, defaultSortKey: ({ id }) => id }, ordering, context),
  }
}

/** @returns null unless this is the primary address of a host that the list contains */
export async function findListedHost(id: number, context: Context): Promise<Host | null> {
  const selection: Selection = {
    matches: host => host.id === id,
    matchesSix: null,
    excludes: () => false,
    order: null,
  }
  const { ids, otherIds } = await findIds(context, new Map([['id', [String(id)]]]), selection)
  const host = ids.length === 0 ? null : hostWithId(id, context.reads)
  return host && otherIds[0] ? withOtherAddress(host, otherIds[0], context.reads) : host
}

/** @param present builds the results for one host. `limit`, `offset` and `count` always refer to hosts. */
export async function answerHostPage(
  requested: ListQuery,
  context: Context,
  present: (host: Host) => readonly ResponseObject[],
): Promise<Answer> {
  const query = await parseFilters(hostKind, requested, context)
  const { limit, offset, start } = query
  const selection = selectionOf(query, context)
  const [, cursorOffset, lastId, name = randomUUID()] = CURSOR.exec(query.after ?? '') ?? []
  const { ids, otherIds } = await keptIds(name, query, context, selection)
  // Another node may have made the list a moment later, so a cursor goes by id.
  const firstId = Number(cursorOffset) === offset ? Number(lastId) + 1 : start
  let from = offset
  if (firstId !== null)
    from =
      selection.order === null
        ? ids.findLastIndex(id => id < firstId) + 1
        : ids.indexOf(Number(lastId)) + 1 || Math.max(0, offset - 1)
  const pageIds = ids.subarray(from, from + limit)
  const results: string[] = []
  await visitInSlices(context.call.access, pageIds.entries(), ([index, id]) => {
    const host = hostWithId(id, context.reads)
    if (host === null || !selection.matches(host)) return
    const otherId = otherIds[from + index]
    const whole = otherId ? withOtherAddress(host, otherId, context.reads) : host
    if (whole.other && selection.excludes(whole.other)) return
    for (const shown of present(whole))
      results.push(counted(context.call, breakTemplates(JSON.stringify(shown))))
  })
  const link = (to: number, after: string | null) =>
    linkTo({ query, context }, { offset: to, after, start: null })
  const nextOffset = from + limit
  const next =
    nextOffset < ids.length ? link(nextOffset, `${nextOffset}_${pageIds.at(-1)}_${name}`) : null
  const previous = from === 0 ? null : link(Math.max(0, from - limit), null)
  const head = JSON.stringify({ count: ids.length, next, previous }).slice(0, -1)
  return { status: 200, body: `${head},"results":[${results}]}` }
}

async function keptIds(
  name: string,
  { filters, limit, ordering }: ListQuery,
  context: Context,
  selection: Selection,
): Promise<HostIds> {
  const { call } = context
  const { app } = call
  const lists = listsByApp.get(app) ?? new Map<string, KeptList>()
  listsByApp.set(app, lists)
  const question = JSON.stringify([name, call.access.rights?.visible?.key, [...filters], ordering])
  const key = createHash('sha256').update(question).digest('base64url')
  const kept = lists.get(key)
  if (kept !== undefined && kept.untilMs > app.clock.monotonicMs()) return kept
  const found = await withLongListSlot(call, () => findIds(context, filters, selection))
  if (found.ids.length > limit)
    lists.set(key, { ...found, untilMs: app.clock.monotonicMs() + KEPT_MS })
  const [oldest] = lists.keys()
  if (lists.size > KEPT_LISTS_MAX && oldest !== undefined) lists.delete(oldest)
  return found
}

/** The memory that a host's name and candidates take while the list is made. */
const BYTES_PER_HOST = 400

type Candidate = Namesake & {
  readonly isMatch: boolean
  readonly isSixMatch: boolean
  readonly isExcluded: boolean
  readonly position: SortPosition | undefined
}
type HostName = { readonly fullName: string; readonly candidates: Candidate[] }

/** A name stands for its oldest representative of each family, whatever the filter. @throws ApiError 400 */
async function findIds(
  context: Context,
  filters: ListQuery['filters'],
  selection: Selection,
): Promise<HostIds> {
  // The names come first, so that only those of the answer are held in memory.
  const byName = new Map<string, HostName>()
  const indexHits =
    requestedNumbers(filters, 'id')?.map(id => context.reads.allocation(id)) ??
    (await searchAddresses(context, { groups: await hostTerms(filters, context), order: 'id' }))
  await visitHosts(context, indexHits, host => {
    if (selection.matches(host)) byName.set(host.name, { fullName: host.fullName, candidates: [] })
    context.call.memory.need(byName.size * BYTES_PER_HOST)
    if (byName.size > HOSTS_MAX)
      throw new ApiError(400, 'invalid', `There are more than ${HOSTS_MAX} hosts: add a filter.`)
  })
  // A member's scan covers only the member's own addresses, whereas a lookup by name also reads those of other teams.
  const hasScannedOwn = indexHits === null && context.call.access.visibility !== null
  const method = hasScannedOwn || byName.size > NAME_LOOKUPS_MAX ? 'scan' : 'lookup'
  await addCandidates(context, byName, selection, method)
  const rule = hostNameRuleOf(context.call)
  const others = new Map<number, number>()
  const positions: SortPosition[] = []
  await visitInSlices(context.call.access, byName.values(), ({ fullName, candidates }) => {
    const addresses = rule.representatives(fullName, candidates)
    const four = addresses.find(({ family }) => family === 4)
    const six = addresses.find(({ family }) => family === 6)
    const primary = four ?? six
    // Only representatives can exclude a host. Otherwise, another team could hide it by tagging a namesake.
    if (!primary?.isMatch || addresses.some(({ isExcluded }) => isExcluded)) return
    if (!(six ?? primary).isSixMatch) return
    others.set(primary.id, four && six ? six.id : 0)
    if (primary.position) positions.push(primary.position)
  })
  const { order } = selection
  const sorted = order && (await sortInSlices(context.call.access, positions, order.compare))
  const ids = sorted
    ? Float64Array.from(sorted, position => Number(position.at(-1)))
    : Float64Array.from(others.keys()).sort()
  return { ids, otherIds: ids.map(id => others.get(id) ?? 0) }
}

/** Gives each name all of its addresses in id order, including those that the filter rejects. */
async function addCandidates(
  context: Context,
  byName: ReadonlyMap<string, HostName>,
  { matches, matchesSix, excludes, order }: Selection,
  method: 'scan' | 'lookup',
): Promise<void> {
  const { call, reads } = context
  const candidateOf = (host: Host): Candidate => ({
    isMatch: matches(host),
    isSixMatch: matchesSix?.(host) ?? true,
    isExcluded: excludes(host),
    position: order?.positionOf(host),
    ...asNamesake(host, reads),
  })
  if (method === 'scan')
    return visitHosts(context, null, host =>
      byName.get(host.name)?.candidates.push(candidateOf(host)),
    )
  const found = new Map<number, { name: string; candidate: Candidate }>()
  const fullNames = Array.from(byName.values(), ({ fullName }) => fullName)
  await visitInSlices(call.access, namesakeReadings(call.access, fullNames), reading => {
    if (reading === null) return
    const host = reading.address && hostAt(reading.address, reads)
    if (host === null || !byName.has(host.name)) found.delete(reading.id)
    else found.set(host.id, { name: host.name, candidate: candidateOf(host) })
  })
  await visitInSlices(call.access, Float64Array.from(found.keys()).sort(), id => {
    const entry = found.get(id)
    if (entry !== undefined) byName.get(entry.name)?.candidates.push(entry.candidate)
  })
}

/** @param addresses null to scan all of them, in id order */
function visitHosts(
  { call, reads }: Context,
  addresses: Iterable<Allocation | null> | null,
  visit: (host: Host) => void,
): Promise<void> {
  return withSignal(call, async signal => {
    const batches =
      addresses === null
        ? call.view.scans.allocations({ networkId: null, ended: false }, signal)
        : [addresses]
    for await (const rows of batches)
      await visitInSlices(call.access, rows, address => {
        const host = address && hostAt(address, reads)
        if (host !== null) visit(host)
      })
  })
}
