// The list of allocations filtered by host name, MAC address, tag, VRF, tenant, site or role.
import { setImmediate } from 'node:timers/promises'
import { Type } from '@sinclair/typebox'
import {
  type Allocation,
  hasMac,
  isDhcpLease,
  parseMac,
  type WantedLabel,
} from '../../../../ledger/index.js'
import { foldCase } from '../../../../lib/index.js'
import {
  candidateBatches,
  type FilterTerm,
  hasAllLabels,
  type ListingPlace,
  type ListingQuery,
  upToLimit,
  visitInSlices,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { answerByExpiry } from '../../../lists/expiry-lists.js'
import { answerSlowList, inMemoryList, pageRequestOf } from '../../../lists/lists.js'
import { parseId } from '../../../request/ids.js'
import type { Answer } from '../../../route.js'
import { type Slugs, wantedLabelsOf } from '../sites/inherited-labels.js'
import * as views from '../views.js'
import type { AllocationsQuery } from './allocation-selections.js'
import { allocationsAt, vrfsNamed } from './lookups.js'

const BATCH_ROWS = 500

export const hostParameters = {
  hostname: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 255,
      description: 'Only current ones with exactly this host name, in any case.',
    }),
  ),
  hostname_contains: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 255,
      description: 'Only current ones whose host name contains this text, in any case.',
    }),
  ),
  tag: Type.Optional(
    Type.String({
      minLength: 1,
      maxLength: 1000,
      description: 'Only current ones with exactly this tag.',
    }),
  ),
  mac_address: Type.Optional(
    Type.String({
      maxLength: 64,
      description: 'Only current ones with this MAC address, in any spelling.',
    }),
  ),
}

type Query = AllocationsQuery & Slugs & { readonly [Name in keyof typeof hostParameters]?: string }
/** Rows are read again when they are sent, so that a very common name takes little memory. */
type Match = Pick<Allocation, 'id' | 'expiresMs'>
type Matcher = (row: Allocation) => boolean
type Batches = AsyncGenerator<readonly Allocation[], void, void>

export function isSearch(query: Query): boolean {
  const { hostname, hostname_contains, tag, mac_address, tenant, site, role, vrf, ip } = query
  const isWholeVrf = vrf !== undefined && ip === undefined && !isByExpiry(query) && !query.conflict
  return (
    isWholeVrf ||
    (hostname ?? hostname_contains ?? tag ?? mac_address ?? tenant ?? site ?? role) !== undefined
  )
}

/** @param query for which `isSearch` holds @throws ApiError 400, 404 */
export async function listFound(call: Call, query: Query): Promise<Answer | null> {
  const labels = wantedLabelsOf(query, call.view.reads)
  if (query.all === true) {
    const isHost = (query.hostname ?? query.mac_address) !== undefined
    const others =
      labels[0]?.key ?? (isHost ? 'hostname or mac_address' : 'hostname_contains, tag or vrf')
    throw invalidValueError('all', 'true', `it cannot be combined with ${others}`)
  }
  const mac = query.mac_address === undefined ? null : requireMac(query.mac_address)
  const isWanted = await matcherOf(call, query, mac, labels)
  const ofName = query.hostname === undefined ? null : named(call, query.hostname)
  const ofHost = mac === null ? ofName : withMac(call, mac)
  const matches = await (ofHost === null
    ? filteredMatches(call, query, labels, isWanted)
    : sortedMatches(ofHost, isWanted))
  const { reads } = call.view
  const current = ({ id }: Match): Allocation[] => {
    const row = reads.allocation(id)
    return row !== null && isWanted(row) ? [row] : []
  }
  const toJson = (row: Allocation) => views.Allocation.toJson(row, reads)
  if (isByExpiry(query)) return answerByExpiry(call, query, expiryPages(matches, current), toJson)
  return answerSlowList(
    call,
    query,
    inMemoryList(matches, match => current(match).map(toJson)[0] ?? null),
  )
}

async function sortedMatches(batches: Batches, isWanted: Matcher): Promise<Match[]> {
  const matches: Match[] = []
  for await (const rows of batches)
    for (const { id, expiresMs } of rows.filter(isWanted)) matches.push({ id, expiresMs })
  return matches.sort((a, b) => a.id - b.id)
}

/** In id order. For a page, only as many as it needs. */
async function filteredMatches(
  call: Call,
  query: Query,
  labels: readonly WantedLabel[],
  isWanted: Matcher,
): Promise<Match[]> {
  const isPage = (query.limit ?? query.cursor) !== undefined && !isByExpiry(query)
  const { afterId, limit } = isPage
    ? pageRequestOf(call, query)
    : { afterId: 0, limit: Number.POSITIVE_INFINITY }
  const groups = termsOf(call, query, labels).map(term => [term])
  const matches: Match[] = []
  await withSignal(call, async signal => {
    for await (const rows of candidateBatches(call.view, { groups, afterId }, limit, signal)) {
      await visitInSlices(call.access, upToLimit(rows, matches, limit), row => {
        if (row !== null && isWanted(row)) matches.push({ id: row.id, expiresMs: row.expiresMs })
      })
      if (matches.length >= limit) return
    }
  })
  return matches
}

function termsOf(
  call: Call,
  { hostname_contains: part, tag, vrf }: Query,
  labels: readonly WantedLabel[],
): FilterTerm[] {
  const terms: FilterTerm[] = labels.map(label => ({ type: 'label', label }))
  if (part !== undefined) terms.push({ type: 'hostname', text: part })
  if (tag !== undefined) terms.push({ type: 'tag', text: tag })
  if (vrf !== undefined) for (const { id } of vrfsNamed(call, vrf)) terms.push({ type: 'vrf', id })
  return terms
}

const isByExpiry = (query: Query): boolean => (query.sort ?? query.expires_before) !== undefined

function requireMac(text: string): string {
  const mac = parseMac(text)
  if (mac !== null) return mac
  throw invalidValueError(
    'mac_address',
    text,
    'it must be a MAC address, such as 00:11:22:33:44:55',
  )
}

async function matcherOf(
  call: Call,
  query: Query,
  mac: string | null,
  labels: readonly WantedLabel[],
): Promise<Matcher> {
  const { hostname, hostname_contains: part, tag, network_id: network, vrf, ip } = query
  const vrfId = vrf === undefined ? null : vrfsNamed(call, vrf)[0]?.id
  const atAddress = ip === undefined ? null : await allocationsAt(call, ip, vrf)
  return row =>
    row.status === 'allocated' &&
    (hostname === undefined || foldCase(row.hostname ?? '') === foldCase(hostname)) &&
    (part === undefined || foldCase(row.hostname ?? '').includes(foldCase(part))) &&
    (tag === undefined || row.tags.includes(tag)) &&
    (mac === null || hasMac(row, mac)) &&
    hasAllLabels(row, labels, call.view.reads) &&
    (network === undefined || row.networkId === parseId('Network', network)) &&
    (vrfId === null || row.vrfId === vrfId) &&
    (atAddress === null || atAddress.some(({ id }) => id === row.id)) &&
    (query.conflict !== true || (row.details?.formerMacs.length ?? 0) > 0) &&
    !(isByExpiry(query) && isDhcpLease(row))
}

/** Asks the search index, since the state's index of names lacks those that are not published in DNS. */
export async function* named(call: Call, hostname: string): Batches {
  const unset = { vlanId: null, vrfId: null, within: null, owner: null, field: null }
  const filter = { ...unset, text: '', states: [], tags: [], hostname }
  let after: ListingPlace | null = null
  do {
    const query: ListingQuery = {
      ...filter,
      order: 'ip',
      descending: false,
      after,
      limit: BATCH_ROWS,
    }
    const { rows, next } = await withSignal(call, signal =>
      call.view.searchIndex.listing(query, signal),
    )
    yield rows.flatMap(row => (row.kind === 'allocation' ? [row.allocation] : []))
    after = next
  } while (after !== null)
}

async function* withMac({ view: { reads } }: Call, mac: string): Batches {
  for (let after: Allocation | null = null; ; await setImmediate()) {
    const rows = reads.macPage(mac, after, BATCH_ROWS)
    yield rows
    if (rows.length < BATCH_ROWS) return
    after = rows.at(-1) ?? null
  }
}

/** Pages by expiry and then by id. @param current gives no row for what has stopped matching */
function expiryPages(matches: readonly Match[], current: (match: Match) => Allocation[]) {
  const compare = (a: Match, b: Match) => (a.expiresMs ?? 0) - (b.expiresMs ?? 0) || a.id - b.id
  return (untilMs: number, after: Match | null, limit: number): Allocation[] => {
    const due = matches.filter(({ expiresMs }) => expiresMs !== null && expiresMs <= untilMs)
    const page: Allocation[] = []
    for (const match of due.sort(compare))
      if (page.length < limit && (after === null || compare(match, after) > 0))
        page.push(...current(match))
    return page
  }
}
