// Walks the networks to list their allocations in address order.

import {
  type AddressRange,
  type Allocation,
  type Cidr,
  lastAddress,
  type Network,
  networkRange,
} from '../../../../ledger/index.js'
import { occupantPages, type Reads } from '../../../../service/index.js'
import { inTreeOrder, isWithin } from '../cidr-fields.js'
import type { Context } from '../context.js'

/** A single address, or a range of consecutive addresses (`run`). */
type AllocationKind = 'address' | 'run'
/** How many of a network's allocations match; null if only its rows can tell. */
type MatchCount = (network: Network) => number | null
/** A cursor: the list resumes after this address. */
export type AddressCursor = Pick<Allocation, 'vrfId' | 'family' | 'first'>

/**
 * Yields allocations by VRF, then address. It also yields nulls, at which the caller may pause for other work.
 * @param cidrs CIDRs to search, or null for all
 */
export function* claimsIn(
  { reads }: Context,
  vrfIds: readonly number[],
  cidrs: readonly Cidr[] | null,
  kind: AllocationKind = 'address',
): Generator<Allocation | null> {
  const disjoint = outermost(cidrs ?? [])
  for (const vrfId of vrfIds) {
    if (cidrs === null) yield* walkNetworks(reads, allNetworks(reads, vrfId), { kind })
    else
      for (const cidr of disjoint)
        yield* walkNetworks(reads, networksAround(reads, vrfId, cidr), { kind, cidr })
  }
}

/** Sorts the CIDRs and drops those nested in another. */
function outermost(cidrs: readonly Cidr[]): readonly Cidr[] {
  const disjoint: Cidr[] = []
  for (const cidr of inTreeOrder(cidrs)) {
    const last = disjoint.at(-1)
    if (last === undefined || !isWithin(cidr, last)) disjoint.push(cidr)
  }
  return disjoint
}

type WalkStart = {
  readonly after: AddressCursor | null
  readonly skip: number
  /** Only networks that overlap this CIDR; null for all. */
  readonly cidr: Cidr | null
  readonly matches: (address: Allocation) => boolean
  readonly countIn: MatchCount
}

/** Yields the matches after the cursor. Other addresses and the first `skip` are yielded as null, so the caller may pause. */
export function* addressesFrom(
  reads: Reads,
  vrfIds: readonly number[],
  { after, skip, cidr, matches, countIn }: WalkStart,
): Generator<Allocation | null> {
  const remaining = { skip }
  for (const vrfId of vrfIds) {
    if (after !== null && vrfId < after.vrfId) continue
    const afterInVrf = vrfId === after?.vrfId ? after : undefined
    const networks = networksOf(reads, vrfId, cidr)
    for (const allocation of walkNetworks(reads, networks, {
      kind: 'address',
      remaining,
      countIn,
      after: afterInVrf,
    })) {
      const isMatch = allocation !== null && matches(allocation)
      yield isMatch && remaining.skip === 0 ? allocation : null
      if (isMatch) remaining.skip = Math.max(0, remaining.skip - 1)
    }
  }
}

type WalkOptions = {
  readonly kind: AllocationKind
  /** Only addresses in this CIDR. */
  readonly cidr?: Cidr
  /** Only addresses after this cursor. */
  readonly after?: AddressCursor | undefined
  /** The remaining offset, shared with the caller so that whole networks can be skipped unread. */
  readonly remaining?: { skip: number }
  /** How many of a network's allocations the caller wants; by default, all. */
  readonly countIn?: MatchCount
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
  { kind, cidr, after, remaining, countIn }: WalkOptions,
): Generator<Allocation | null> {
  let cursors: NetworkCursor[] = []
  // Let the caller pause even if the VRF or network is empty.
  yield null
  for (const network of networks) {
    yield null
    cursors = yield* drainUpTo(cursors, network)
    if (isBefore(network, after)) continue
    const count = countIn ? countIn(network) : reads.claimCount(network.id, kind)
    if (count === 0) continue
    const canSkipAll =
      remaining !== undefined && count !== null && count <= remaining.skip && after === undefined
    // Skip the network unread only if no parent's or child's addresses can lie between its own.
    // `below` is the number of networks inside it.
    const isLeaf = () => !network.isOutside && reads.nesting(network.id)?.below === 0
    if (canSkipAll && cursors.length === 0 && isLeaf()) {
      remaining.skip -= count
      continue
    }
    const rows = allocationsIn(reads, network.id, kind, rangeIn(network, cidr, after))
    const first = rows.next()
    if (!first.done) cursors.push({ network, rows, next: first.value })
  }
  yield* drainUpTo(cursors, null)
}

/** Whether the network has no address after the cursor. */
function isBefore(network: Network, after: AddressCursor | undefined): boolean {
  if (after === undefined) return false
  if (network.family !== after.family) return network.family < after.family
  return lastAddress(network) <= after.first
}

function rangeIn(
  network: Network,
  cidr: Cidr | undefined,
  after: AddressCursor | undefined,
): AddressRange {
  const range = networkRange(cidr === undefined ? network : smaller(network, cidr))
  const startsAtCursor = after?.family === network.family && after.first >= range.first
  return startsAtCursor ? { ...range, first: after.first + 1n } : range
}

/**
 * Yields the cursors' allocations in address order, up to where the network `end` begins; all of them if it is null.
 * @returns the unfinished cursors
 */
function* drainUpTo(
  cursors: NetworkCursor[],
  end: Network | null,
): Generator<Allocation, NetworkCursor[]> {
  for (;;) {
    let lowest: NetworkCursor | null = null
    for (const cursor of cursors)
      if (lowest === null || cursor.next.first < lowest.next.first) lowest = cursor
    if (lowest === null) return []
    const reachedEnd = end?.family === lowest.network.family && lowest.next.first >= end.first
    if (reachedEnd) return cursors
    yield lowest.next
    const following = lowest.rows.next()
    if (following.done) cursors.splice(cursors.indexOf(lowest), 1)
    else lowest.next = following.value
  }
}

export function* allocationsIn(
  reads: Reads,
  networkId: number,
  kind: AllocationKind,
  range: AddressRange,
): Generator<Allocation> {
  for (const page of occupantPages(reads, networkId, range))
    for (const occupant of page)
      if (occupant.kind === 'allocation' && occupant.allocation.kind === kind)
        yield occupant.allocation
}

/** The VRF's networks by address, parents before children. @param cidr only those that overlap it; null for all */
export function networksOf(reads: Reads, vrfId: number, cidr: Cidr | null): Iterable<Network> {
  return cidr === null ? allNetworks(reads, vrfId) : networksAround(reads, vrfId, cidr)
}

/** A family's hidden network, which holds what lies outside every other, comes first as if it were their parent. */
function* allNetworks(reads: Reads, vrfId: number): Generator<Network> {
  let hidden = reads.plan.outsideNetworks(vrfId)
  for (const network of reads.networksInTreeOrder(vrfId)) {
    yield* hidden.filter(({ family }) => family <= network.family)
    hidden = hidden.filter(({ family }) => family > network.family)
    yield network
  }
  yield* hidden
}

/** The networks that can hold addresses in the CIDR, in tree order. */
function* networksAround(reads: Reads, vrfId: number, cidr: Cidr): Generator<Network> {
  const { exact, containing, inside } = reads.surroundings(vrfId, cidr, Number.POSITIVE_INFINITY)
  const enclosing =
    exact ??
    containing.at(-1) ??
    reads.plan.outsideNetworks(vrfId).find(({ family }) => family === cidr.family)
  if (enclosing !== undefined) yield enclosing
  for (const network of inside) yield* networksAround(reads, vrfId, network)
}

/** Returns the smaller of two CIDRs, one of which must contain the other. */
function smaller(network: Cidr, cidr: Cidr): Cidr {
  return network.prefixLength > cidr.prefixLength ? network : cidr
}
