// Lists addresses for /api: taken ones come from the search index, free ones are computed for the page. An "occupant"
// is whatever takes up an address: an allocation, hold, reservation or gateway.

import {
  type AddressRange,
  type Allocation,
  DEFAULT_VRF_ID,
  type Network,
  rangeSize,
} from '../../../../ledger/index.js'
import { becauseIt } from '../../../../lib/index.js'
import {
  type AddressOrder,
  indexTerms,
  isConflict,
  type Occupant,
  type Reads,
  rangeOfOccupant,
  type SearchField,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import type { Window } from '../../../lists/stable-pagination.js'
import {
  type AddressEntry,
  presentFree,
  presentOccupant,
  presentTaken,
} from './address-presenter.js'
import type { Status } from './ips-schemas.js'

/** A request for one page of addresses. `Window` is the page's `skip` and `limit`. */
export type AddressListQuery = Window & {
  /** null means all subnets. */
  readonly subnet: Network | null
  readonly status: Status | null
  readonly text: string | null
  /** The parameter name to report for `text` in errors. */
  readonly textParameterName: string
  /** The fields to search; empty means all. */
  readonly fields: readonly SearchField[]
  readonly tags: readonly string[]
  readonly order: AddressOrder
  readonly descending: boolean
}

export type FoundAddresses = {
  /** The entries of the requested page. */
  readonly rows: readonly AddressEntry[]
  readonly total: number | bigint
  readonly totalIsExact: boolean
}

/** Counting stops at this many conflicts (addresses seen with more than one MAC address). */
const CONFLICTS_MAX = 10_000
const CONFLICTS_PAGE = 500

/** Call `awaitRead` first. @throws ApiError 422 */
export async function findAddresses(
  call: Call,
  request: AddressListQuery,
): Promise<FoundAddresses> {
  const { subnet, status, order } = request
  const isSearch = request.text !== null || request.tags.length > 0
  if (isSearch && (status === 'available' || status === 'conflict')) {
    const name = request.text === null ? 'tags' : request.textParameterName
    throw invalidValueError(
      name,
      request.text ?? request.tags.join(),
      becauseIt('not-with-status', { status }),
    )
  }
  if (status === 'available') {
    return subnet === null ? freeInAllSubnets(call, request) : freeInSubnet(call, subnet, request)
  }
  if (status === 'conflict') return conflicts(call, request)
  if (subnet === null || status !== null || isSearch) return takenAddresses(call, request, status)
  return order === 'ip_address'
    ? allAddresses(call, subnet, request)
    : takenThenFree(call, subnet, request)
}

/** One entry for each allocation, reservation or hold. */
async function takenAddresses(
  call: Call,
  request: AddressListQuery,
  status: 'allocated' | 'reserved' | null,
): Promise<FoundAddresses & { readonly total: number }> {
  const { subnet, text, fields, tags, order, descending, skip, limit } = request
  const networkId = subnet?.id ?? null
  // In a description, an address is found as it was written there.
  const isLiteral = text === null || (fields.length > 0 && fields.every(isTextField))
  const terms = isLiteral ? { text } : indexTerms(searchTerms(text))
  const query = { networkId, status, ...terms, fields, tags, order, descending, skip, limit }
  const { view } = call
  const { rows, ...totals } = await withSignal(call, signal =>
    view.searchIndex.addresses(query, signal),
  )
  return { rows: rows.map(row => presentOccupant(view.reads, row)), ...totals }
}

const isTextField = (field: SearchField) => field === 'hostname' || field === 'description'

/** Free addresses have no value for the sort field, so they come last. */
async function takenThenFree(
  call: Call,
  subnet: Network,
  request: AddressListQuery,
): Promise<FoundAddresses> {
  const found = await takenAddresses(call, request, null)
  const { reads } = call.view
  const total = BigInt(found.total) + (reads.figures(subnet.id)?.available ?? 0n)
  const slotsLeft = request.limit - found.rows.length
  if (slotsLeft === 0 || !found.totalIsExact) return { ...found, total }
  const skip = BigInt(Math.max(request.skip - found.total, 0))
  const free = addressesIn(reads.freeAddresses(subnet.id, skip, slotsLeft))
  return {
    ...found,
    rows: [...found.rows, ...free.map(address => presentFree(subnet, address))],
    total,
  }
}

/** All addresses of a subnet, free or taken, except those of subnets inside it. */
function allAddresses({ view }: Call, subnet: Network, request: AddressListQuery): FoundAddresses {
  const { reads } = view
  const total = reads.figures(subnet.id)?.total ?? 0n
  const { skip, limit } = ascendingWindow(request, total)
  const entries = reads
    .ownAddresses(subnet.id, skip, limit)
    .flatMap(range => presentRange(reads, subnet, range))
  return {
    rows: request.descending ? entries.reverse() : entries,
    total,
    totalIsExact: true,
  }
}

function presentRange(reads: Reads, subnet: Network, range: AddressRange): AddressEntry[] {
  const occupants = reads.occupants(subnet.id, range.first, range.last, Number(rangeSize(range)))
  let next = 0
  return addressesIn([range]).map(address => {
    const endsBeforeAddress = (occupant: Occupant) => rangeOfOccupant(occupant).last < address
    while (next < occupants.length && endsBeforeAddress(occupants[next] as Occupant)) next += 1
    const occupant = occupants[next]
    return occupant === undefined || rangeOfOccupant(occupant).first > address
      ? presentFree(subnet, address)
      : presentTaken(reads, occupant, address)
  })
}

function freeInSubnet({ view }: Call, subnet: Network, request: AddressListQuery): FoundAddresses {
  const { reads } = view
  const total = reads.figures(subnet.id)?.available ?? 0n
  const { skip, limit } = ascendingWindow(request, total)
  const free = addressesIn(reads.freeAddresses(subnet.id, skip, limit))
  const entries = free.map(address => presentFree(subnet, address))
  return {
    rows: request.descending ? entries.reverse() : entries,
    total,
    totalIsExact: true,
  }
}

/** Free addresses of all subnets, in order. */
async function freeInAllSubnets(call: Call, request: AddressListQuery): Promise<FoundAddresses> {
  const { reads } = call.view
  const subnets: { readonly subnet: Network; readonly available: bigint }[] = []
  let total = 0n
  await visitInSlices(call.access, reads.networksInTreeOrder(DEFAULT_VRF_ID), subnet => {
    const available = reads.figures(subnet.id)?.available ?? 0n
    if (available === 0n) return
    subnets.push({ subnet, available })
    total += available
  })
  const entries: AddressEntry[] = []
  let skip = BigInt(request.skip)
  for (const { subnet, available } of request.descending ? subnets.reverse() : subnets) {
    if (entries.length === request.limit) break
    if (skip < available) {
      const window = { ...request, skip: Number(skip), limit: request.limit - entries.length }
      entries.push(...freeInSubnet(call, subnet, window).rows)
    }
    skip = skip < available ? 0n : skip - available
  }
  return { rows: entries, total, totalIsExact: true }
}

function conflicts({ view }: Call, request: AddressListQuery): FoundAddresses {
  const { reads } = view
  const allConflicts = readConflicts(reads)
  const found = allConflicts.filter(
    ({ networkId, vrfId }) =>
      vrfId === DEFAULT_VRF_ID && (request.subnet === null || request.subnet.id === networkId),
  )
  found.sort(inAddressOrder)
  if (request.descending) found.reverse()
  const entries = found
    .slice(request.skip, request.skip + request.limit)
    .map(allocation => presentOccupant(reads, { kind: 'allocation', allocation }))
  return {
    rows: entries,
    total: found.length,
    totalIsExact: allConflicts.length < CONFLICTS_MAX,
  }
}

function readConflicts(reads: Reads): Allocation[] {
  const found: Allocation[] = []
  while (found.length < CONFLICTS_MAX) {
    const afterId = found.at(-1)?.id ?? 0
    const page = reads.conflictPage({ afterId, limit: CONFLICTS_PAGE })
    found.push(...page.filter(isConflict))
    if (page.length < CONFLICTS_PAGE) break
  }
  return found
}

function inAddressOrder(left: Allocation, right: Allocation): number {
  if (left.family !== right.family) return left.family - right.family
  return left.first < right.first ? -1 : 1
}

/** Converts the page window to an offset from the lowest address, whatever the sort direction. */
function ascendingWindow({ skip, limit, descending }: AddressListQuery, total: bigint) {
  if (!descending) return { skip: BigInt(skip), limit }
  const end = total - BigInt(skip)
  const begin = end - BigInt(limit)
  if (end <= 0n) return { skip: 0n, limit: 0 }
  return begin < 0n ? { skip: 0n, limit: Number(end) } : { skip: begin, limit }
}

function addressesIn(ranges: readonly AddressRange[]): bigint[] {
  const addresses: bigint[] = []
  for (const { first, last } of ranges)
    for (let address = first; address <= last; address += 1n) addresses.push(address)
  return addresses
}
