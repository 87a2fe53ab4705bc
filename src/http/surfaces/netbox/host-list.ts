// Pages the hosts of the inventory. Which address stands for a name follows from all addresses with that name, so the
// first page finds the ids, and the node keeps them for the pages that follow. Each page reads its hosts again.

import { createHash, randomUUID } from 'node:crypto'
import type { Allocation } from '../../../ledger/index.js'
import {
  asNamesake,
  type Namesake,
  namesakeReadings,
  visitInSlices,
} from '../../../service/index.js'
import { hostNameRuleOf } from '../../access/host-name-rule.js'
import { ApiError } from '../../answer/api-error.js'
import type { App } from '../../app.js'
import { withSignal } from '../../call-signal.js'
import { asLongList } from '../../lists/lists.js'
import type { Answer, Route } from '../../route.js'
import { hostTerms, searchAddresses } from './address-search.js'
import { matcherOf } from './common-fields.js'
import { type Context, contextOf } from './context.js'
import { invalidBody } from './errors.js'
import {
  breakTemplates,
  type Host,
  hostAt,
  hostKind,
  hostWithId,
  withOtherAddress,
} from './hosts.js'
import { linkTo, presentSelectedFields } from './lists.js'
import { schemasOf } from './object-routes.js'
import {
  type ListQuery,
  listQuerySchema,
  rawQueryReader,
  readListQuery,
  searchParamsOf,
} from './query.js'

export const HOSTS_MAX = 250_000
/** With more names than this, one scan of all addresses is cheaper than a lookup for each. */
const NAME_LOOKUPS_MAX = 50_000
const KEPT_LISTS_MAX = 16
const KEPT_MS = 10 * 60_000
/** The offset that it is for, the last id that was sent, and a name for the list. */
const CURSOR = /^(\d{1,15})_(\d{1,15})_([\da-f-]{36})$/

/** The primary addresses in id order, and at the same position each one's IPv6 address, or 0. */
type HostIds = { readonly ids: Float64Array; readonly otherIds: Float64Array }
type KeptList = HostIds & { readonly untilMs: number }
const listsByApp = new WeakMap<App, Map<string, KeptList>>()

export function hostListRoute(): Route {
  const schemas = schemasOf(hostKind)
  return {
    method: 'GET',
    paths: [`/api/${hostKind.path}/`],
    id: 'virtualization_virtual_machines_list',
    tag: hostKind.nouns,
    summary: 'List the hosts that have a name',
    description: `Read only, by id; at most ${HOSTS_MAX}. DHCP leases and unpublished names are left out.`,
    reader: rawQueryReader,
    permission: 'read',
    reads: 'in-handler',
    query: listQuerySchema(schemas.filters),
    body: null,
    bodyOptional: false,
    answers: { 200: { description: 'A page.', schema: schemas.list } },
    handle: async (call, { query }) => {
      const listQuery = readListQuery(searchParamsOf(query))
      await call.awaitRead()
      return answerPage(listQuery, contextOf(call))
    },
  }
}

async function answerPage(query: ListQuery, context: Context): Promise<Answer> {
  const { limit, offset, start, ordering } = query
  if (ordering.some(field => field !== 'id'))
    throw invalidBody({ ordering: ['Hosts are listed by id.'] })
  const matches = matcherOf(hostKind, query, context)
  const [, cursorOffset, lastId, name = randomUUID()] = CURSOR.exec(query.after ?? '') ?? []
  const { ids, otherIds } = await keptIds(name, query, context, matches)
  // Another node may have made the list a moment later, so a cursor goes by id.
  const firstId = Number(cursorOffset) === offset ? Number(lastId) + 1 : start
  const from = firstId === null ? offset : ids.findLastIndex(id => id < firstId) + 1
  const pageIds = ids.subarray(from, from + limit)
  const results: string[] = []
  await visitInSlices(context.call.access, pageIds.entries(), ([index, id]) => {
    const host = hostWithId(id, context.reads)
    if (host === null || !matches(host)) return
    const otherId = otherIds[from + index]
    const whole = otherId ? withOtherAddress(host, otherId, context.reads) : host
    const shown = presentSelectedFields(hostKind, whole, query.part, context)
    results.push(breakTemplates(JSON.stringify(shown)))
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
  { filters, limit }: ListQuery,
  context: Context,
  matches: (host: Host) => boolean,
): Promise<HostIds> {
  const { call } = context
  const { app } = call
  const lists = listsByApp.get(app) ?? new Map<string, KeptList>()
  listsByApp.set(app, lists)
  const question = JSON.stringify([name, call.access.rights?.visible?.key, [...filters]])
  const key = createHash('sha256').update(question).digest('base64url')
  const kept = lists.get(key)
  if (kept !== undefined && kept.untilMs > app.clock.monotonicMs()) return kept
  const found = await asLongList(call, () => findIds(context, filters, matches))
  if (found.ids.length > limit)
    lists.set(key, { ...found, untilMs: app.clock.monotonicMs() + KEPT_MS })
  const [oldest] = lists.keys()
  if (lists.size > KEPT_LISTS_MAX && oldest !== undefined) lists.delete(oldest)
  return found
}

type Candidate = Namesake & { readonly isMatch: boolean }
type HostName = { readonly fullName: string; readonly candidates: Candidate[] }

/** A name stands for its oldest representative of each family, whatever the filter. @throws ApiError 400 */
async function findIds(
  context: Context,
  filters: ListQuery['filters'],
  matches: (host: Host) => boolean,
): Promise<HostIds> {
  // The names come first, so that only those of the answer are held in memory.
  const byName = new Map<string, HostName>()
  const groups = await hostTerms(filters, context)
  const indexHits = await searchAddresses(context, { groups, order: 'id' })
  await visitHosts(context, indexHits, host => {
    if (matches(host)) byName.set(host.name, { fullName: host.fullName, candidates: [] })
    if (byName.size > HOSTS_MAX)
      throw new ApiError(400, 'invalid', `There are more than ${HOSTS_MAX} hosts: add a filter.`)
  })
  // A member's scan covers only the member's own addresses, whereas a lookup by name also reads those of other teams.
  const hasScannedOwn = indexHits === null && context.call.access.sight !== null
  const method = hasScannedOwn || byName.size > NAME_LOOKUPS_MAX ? 'scan' : 'lookup'
  await addCandidates(context, byName, matches, method)
  const rule = hostNameRuleOf(context.call)
  const others = new Map<number, number>()
  await visitInSlices(context.call.access, byName.values(), ({ fullName, candidates }) => {
    const addresses = rule.representatives(fullName, candidates)
    const four = addresses.find(({ family }) => family === 4)
    const six = addresses.find(({ family }) => family === 6)
    const primary = four ?? six
    if (primary?.isMatch) others.set(primary.id, four && six ? six.id : 0)
  })
  const ids = Float64Array.from(others.keys()).sort()
  return { ids, otherIds: ids.map(id => others.get(id) ?? 0) }
}

/** Gives each name all of its addresses in id order, including those that the filter rejects. */
async function addCandidates(
  context: Context,
  byName: ReadonlyMap<string, HostName>,
  matches: (host: Host) => boolean,
  method: 'scan' | 'lookup',
): Promise<void> {
  const { call, reads } = context
  const candidateOf = (host: Host) => ({ isMatch: matches(host), ...asNamesake(host, reads) })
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
