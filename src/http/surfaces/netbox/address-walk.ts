// Walks the networks to list their allocations in address order.

import {
  type AddressRange,
  type Allocation,
  type Cidr,
  lastAddress,
  type Network,
  networkRange,
} from '../../../ledger/index.js'
import { type Reads, rangeOfOccupant } from '../../../store/index.js'
import { inTreeOrder, isWithin } from './cidr-fields.js'
import type { Context } from './context.js'

/** Rows read at once. */
const PAGE = 200

type Kind = 'address' | 'run'
/** A cursor: the list resumes after this address. */
export type Place = Pick<Allocation, 'vrfId' | 'family' | 'first'>

/**
 * Yields allocations by VRF, then address. A null lets the caller pause for other work.
 * @param places CIDRs to search, or null for all
 */
export function* claimsIn(
  { reads }: Context,
  vrfIds: readonly number[],
  places: readonly Cidr[] | null,
  kind: Kind = 'address',
): Generator<Allocation | null> {
  const disjoint = outermost(places ?? [])
  for (const vrfId of vrfIds) {
    if (places === null) yield* walkNetworks(reads, reads.networksInTreeOrder(vrfId), { kind })
    else
      for (const place of disjoint)
        yield* walkNetworks(reads, networksAround(reads, vrfId, place), { kind, place })
  }
}

/** Sorts the CIDRs and drops those nested in another. */
function outermost(places: readonly Cidr[]): readonly Cidr[] {
  const kept: Cidr[] = []
  for (const place of inTreeOrder(places)) {
    const last = kept.at(-1)
    if (last === undefined || !isWithin(place, last)) kept.push(place)
  }
  return kept
}

type WalkStart = {
  readonly after: Place | null
  readonly skip: number
  /** Only networks that overlap this CIDR; null for all. */
  readonly place: Cidr | null
}

/** Yields the addresses after the cursor. The first `skip` are dropped; nulls let the caller pause meanwhile. */
export function* addressesFrom(
  reads: Reads,
  vrfIds: readonly number[],
  { after, skip, place }: WalkStart,
): Generator<Allocation | null> {
  const left = { skip }
  for (const vrfId of vrfIds) {
    if (after !== null && vrfId < after.vrfId) continue
    const behind = vrfId === after?.vrfId ? after : undefined
    const networks = networksOf(reads, vrfId, place)
    for (const allocation of walkNetworks(reads, networks, { kind: 'address', left, behind })) {
      yield left.skip === 0 ? allocation : null
      if (allocation !== null) left.skip = Math.max(0, left.skip - 1)
    }
  }
}

type WalkOptions = {
  readonly kind: Kind
  /** Only addresses in it. */
  readonly place?: Cidr
  /** Only addresses after this cursor. */
  readonly behind?: Place | undefined
  /** The remaining offset, shared with the caller so that whole networks can be skipped unread. */
  readonly left?: { skip: number }
}

/** A partly read network and its next allocation. */
type NetworkCursor = {
  readonly network: Network
  readonly rows: Iterator<Allocation>
  next: Allocation
}

/** Merges the networks' allocations into address order, since a parent's addresses lie between its children. */
function* walkNetworks(
  reads: Reads,
  networks: Iterable<Network>,
  { kind, place, behind, left }: WalkOptions,
): Generator<Allocation | null> {
  let open: NetworkCursor[] = []
  // Let the caller pause even if the VRF or network is empty.
  yield null
  for (const network of networks) {
    yield null
    open = yield* upTo(open, network)
    const count = reads.claimCount(network.id, kind)
    if (count === 0 || isBefore(network, behind)) continue
    const canSkipAll = left !== undefined && count <= left.skip && behind === undefined
    if (canSkipAll && open.length === 0 && reads.nesting(network.id)?.below === 0) {
      left.skip -= count
      continue
    }
    const rows = rowsOf(reads, { network, kind }, rangeIn(network, place, behind))
    const first = rows.next()
    if (!first.done) open.push({ network, rows, next: first.value })
  }
  yield* upTo(open, null)
}

function isBefore(network: Network, behind: Place | undefined): boolean {
  if (behind === undefined) return false
  if (network.family !== behind.family) return network.family < behind.family
  return lastAddress(network) <= behind.first
}

function rangeIn(
  network: Network,
  place: Cidr | undefined,
  behind: Place | undefined,
): AddressRange {
  const range = networkRange(place === undefined ? network : smaller(network, place))
  const isCut = behind?.family === network.family && behind.first >= range.first
  return isCut ? { ...range, first: behind.first + 1n } : range
}

/** Yields the pending addresses before `end`, or all if it is null. @returns the unfinished cursors */
function* upTo(open: NetworkCursor[], end: Network | null): Generator<Allocation, NetworkCursor[]> {
  for (;;) {
    let lowest: NetworkCursor | null = null
    for (const one of open) if (lowest === null || one.next.first < lowest.next.first) lowest = one
    if (lowest === null) return []
    const reachedEnd = end?.family === lowest.network.family && lowest.next.first >= end.first
    if (reachedEnd) return open
    yield lowest.next
    const following = lowest.rows.next()
    if (following.done) open.splice(open.indexOf(lowest), 1)
    else lowest.next = following.value
  }
}

function* rowsOf(
  reads: Reads,
  { network: { id }, kind }: { readonly network: Network; readonly kind: Kind },
  { first: from, last }: AddressRange,
): Generator<Allocation> {
  for (let first = from; first <= last; ) {
    const page = reads.occupants(id, first, last, PAGE)
    for (const occupant of page)
      if (occupant.kind === 'allocation' && occupant.allocation.kind === kind)
        yield occupant.allocation
    const end = page.at(-1)
    if (end === undefined || page.length < PAGE) return
    first = rangeOfOccupant(end).last + 1n
  }
}

/** In tree order. @param place null: anywhere */
export function networksOf(reads: Reads, vrfId: number, place: Cidr | null): Iterable<Network> {
  return place === null ? reads.networksInTreeOrder(vrfId) : networksAround(reads, vrfId, place)
}

/** The networks that can hold addresses in the CIDR, in tree order. */
function* networksAround(reads: Reads, vrfId: number, place: Cidr): Generator<Network> {
  const { exact, containing, inside } = reads.surroundings(vrfId, place, Number.POSITIVE_INFINITY)
  const around = exact ?? containing.at(-1)
  if (around !== undefined) yield around
  for (const network of inside) yield* networksAround(reads, vrfId, network)
}

/** One of the two must contain the other. */
function smaller(network: Cidr, place: Cidr): Cidr {
  return network.prefixLength > place.prefixLength ? network : place
}
