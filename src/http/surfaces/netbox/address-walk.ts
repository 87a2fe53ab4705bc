// Finds the addresses that a list may contain: by id, by address, or along the networks in address order.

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
/** In a VRF, behind this address. */
export type Place = Pick<Allocation, 'vrfId' | 'family' | 'first'>

/** By VRF, then address, with null where others may have a turn. @param places null: anywhere */
export function* claimsIn(
  { reads }: Context,
  vrfIds: readonly number[],
  places: readonly Cidr[] | null,
  kind: Kind = 'address',
): Generator<Allocation | null> {
  const apart = outermost(places ?? [])
  for (const vrfId of vrfIds) {
    if (places === null) yield* alongNetworks(reads, reads.networksInTreeOrder(vrfId), { kind })
    else
      for (const place of apart)
        yield* alongNetworks(reads, networksAround(reads, vrfId, place), { kind, place })
  }
}

/** In address order, without those that lie in another. */
function outermost(places: readonly Cidr[]): readonly Cidr[] {
  const kept: Cidr[] = []
  for (const place of inTreeOrder(places)) {
    const last = kept.at(-1)
    if (last === undefined || !isWithin(place, last)) kept.push(place)
  }
  return kept
}

type Way = {
  readonly after: Place | null
  readonly skip: number
  /** Whole networks lie in it; null: anywhere. */
  readonly place: Cidr | null
}

/** All of the VRFs, but for those up to `after`, or for the first `skip`: null stands for what was passed over. */
export function* addressesFrom(
  reads: Reads,
  vrfIds: readonly number[],
  { after, skip, place }: Way,
): Generator<Allocation | null> {
  const left = { skip }
  for (const vrfId of vrfIds) {
    if (after !== null && vrfId < after.vrfId) continue
    const behind = vrfId === after?.vrfId ? after : undefined
    const networks = networksOf(reads, vrfId, place)
    for (const allocation of alongNetworks(reads, networks, { kind: 'address', left, behind })) {
      yield left.skip === 0 ? allocation : null
      if (allocation !== null) left.skip = Math.max(0, left.skip - 1)
    }
  }
}

type Part = {
  readonly kind: Kind
  /** Only addresses in it. */
  readonly place?: Cidr
  /** Only those behind it. */
  readonly behind?: Place | undefined
  /** How many the caller will leave out: whole networks are passed over if they can be. */
  readonly left?: { skip: number }
}

/** A network on the way, and the next of its own addresses. */
type Open = { readonly network: Network; readonly rows: Iterator<Allocation>; next: Allocation }

/** A network comes before those inside it: its own addresses wait for their turn. */
function* alongNetworks(
  reads: Reads,
  networks: Iterable<Network>,
  { kind, place, behind, left }: Part,
): Generator<Allocation | null> {
  let open: Open[] = []
  // Empty VRFs and networks take time too.
  yield null
  for (const network of networks) {
    yield null
    open = yield* upTo(open, network)
    const count = reads.claimCount(network.id, kind)
    if (count === 0 || isBefore(network, behind)) continue
    const isWhole = left !== undefined && count <= left.skip && behind === undefined
    if (isWhole && open.length === 0 && reads.nesting(network.id)?.below === 0) {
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

/** Gives the addresses in front of a network; null: all that are left. @returns what is still open */
function* upTo(open: Open[], end: Network | null): Generator<Allocation, Open[]> {
  for (;;) {
    let lowest: Open | null = null
    for (const one of open) if (lowest === null || one.next.first < lowest.next.first) lowest = one
    if (lowest === null) return []
    const isBehind = end?.family === lowest.network.family && lowest.next.first >= end.first
    if (isBehind) return open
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

/** Those that may have addresses of the place, in tree order. */
function* networksAround(reads: Reads, vrfId: number, place: Cidr): Generator<Network> {
  const { exact, containing, inside } = reads.surroundings(vrfId, place, Number.POSITIVE_INFINITY)
  const around = exact ?? containing.at(-1)
  if (around !== undefined) yield around
  for (const network of inside) yield* networksAround(reads, vrfId, network)
}

/** Of two networks, one of which contains the other. */
function smaller(network: Cidr, place: Cidr): Cidr {
  return network.prefixLength > place.prefixLength ? network : place
}
