// Compares who occupies each address in a node's state (rows and in-memory structures) with the reference model:
// allocations, reservations, gateways, and the statistics of every network.
import {
  type Allocation,
  formatAddress,
  formatCidr,
  isSingleAddress,
  lastAddress,
  type Network,
  type NetworkStatistics,
  networkRange,
  type Reservation,
} from '../../../src/ledger/index.js'
import { type Occupant, type Reads, rangeOfOccupant } from '../../../src/store/index.js'
import type { ModelSpace } from '../../ledger/model-space.js'
import { check } from '../../raft/core/invariants.js'

type TakenRange = {
  readonly first: bigint
  readonly last: bigint
  /** The occupant, in words. */
  readonly by: string
  readonly isBlock: boolean
}

/** Of one reservation. In IPv6 it may have more than could be listed. */
const LISTED_ADDRESSES_MAX = 256

/** The model's address usage, one line per network. */
export function modelUsageLines(space: ModelSpace): readonly string[] {
  return [...space.networks].sort(byId).map(network => {
    const cells = space.cells(network)
    const setAside = cells.flatMap(({ address, reservation, gateway }) =>
      reservation !== null || gateway ? [setAsideText(address, reservation)] : [],
    )
    return lineOf(network, space.statistics(network), setAside)
  })
}

/** A node's address usage, in the format of `modelUsageLines`. @throws if an address is used twice */
export function nodeUsageLines(reads: Reads): readonly string[] {
  return reads.vrfs().flatMap(({ id }) => {
    const networks = [...reads.networksInTreeOrder(id)].sort(byId)
    return [4, 6].flatMap(family =>
      usageLinesOf(
        reads,
        networks.filter(one => one.family === family),
      ),
    )
  })
}

/** @param networks all of one VRF and family */
function usageLinesOf(reads: Reads, networks: readonly Network[]): readonly string[] {
  const occupants = networks.map(network => occupantsOf(reads, network))
  const taken = occupants.map(ofNetwork =>
    ofNetwork.filter(one => !isNested(one, ofNetwork)).map(takenRangeOf),
  )
  for (const ofNetwork of taken) checkTakenOnce(ofNetwork)
  // Only blocks may overlap across networks: a network inside a block hands out its addresses again.
  checkTakenOnce(taken.flat().filter(({ isBlock }) => !isBlock))
  return networks.map((network, at) => {
    const statistics = reads.statistics(network.id)
    if (statistics === null) throw new Error(`network ${network.id} has no figures`)
    const setAside = new Map((occupants[at] ?? []).flatMap(reservedAddresses))
    const inOrder = [...setAside].sort(([one], [other]) => (one < other ? -1 : 1))
    return lineOf(
      network,
      statistics,
      inOrder.map(([address, by]) => setAsideText(address, by)),
    )
  })
}

/**
 * Checks that exactly the converted reservations point to an allocation or a network. Such an allocation must have the
 * reserved address, and must have been created when the reservation ended.
 */
export function checkConversions(
  reservations: readonly Reservation[],
  allocations: readonly Allocation[],
): void {
  const seenAllocationIds = new Set<number>()
  for (const { id, status, allocationId, madeNetworkId, first, endedMs } of reservations) {
    check(
      (status === 'converted') === (allocationId !== null || madeNetworkId !== null),
      `reservation ${id} is half converted`,
    )
    if (allocationId === null) continue
    check(
      !seenAllocationIds.has(allocationId),
      `allocation ${allocationId} comes from two reservations`,
    )
    seenAllocationIds.add(allocationId)
    const found = allocations.find(each => each.id === allocationId)
    const isMatch = found?.first === first && found.last === first && found.allocatedMs === endedMs
    check(
      isMatch,
      `reservation ${id} became ${allocationId}, which is not that address, or not then`,
    )
  }
}

const byId = (a: Network, b: Network) => a.id - b.id

function occupantsOf(reads: Reads, network: Network): readonly Occupant[] {
  return reads.occupants(network.id, network.first, lastAddress(network), 1_000)
}

/** Whether this is a reserved address inside a reserved CIDR of the same holder, the only overlap allowed. */
function isNested(occupant: Occupant, others: readonly Occupant[]): boolean {
  if (occupant.kind !== 'reservation' || !isSingleAddress(occupant.reservation)) return false
  const { first, holder, holderId } = occupant.reservation
  return others.some(other => {
    if (other.kind !== 'reservation' || isSingleAddress(other.reservation)) return false
    const range = networkRange(other.reservation)
    const hasSameHolder =
      other.reservation.holder === holder && other.reservation.holderId === holderId
    return hasSameHolder && range.first <= first && first <= range.last
  })
}

/**
 * The addresses of a gateway or reservation, each with its reservation (null for a gateway). A reserved CIDR is listed
 * before a reserved address inside it, so in a Map built from these pairs the single address wins.
 */
function reservedAddresses(occupant: Occupant): readonly (readonly [bigint, Reservation | null])[] {
  if (occupant.kind === 'gateway') return [[occupant.address, null]]
  if (occupant.kind !== 'reservation') return []
  const { first, last } = rangeOfOccupant(occupant)
  return Array.from(
    { length: Math.min(Number(last - first) + 1, LISTED_ADDRESSES_MAX) },
    (_, at) => [first + BigInt(at), occupant.reservation] as const,
  )
}

function takenRangeOf(occupant: Occupant): TakenRange {
  if (occupant.kind === 'gateway') {
    const { address, network } = occupant
    return { first: address, last: address, by: `the gateway of ${network.id}`, isBlock: false }
  }
  if (occupant.kind === 'reservation') {
    const by = `reservation ${occupant.reservation.id}`
    return { ...rangeOfOccupant(occupant), by, isBlock: false }
  }
  const { first, last, id, kind } = occupant.allocation
  return { first, last, by: `${occupant.kind} ${id}`, isBlock: kind === 'block' }
}

function checkTakenOnce(taken: readonly TakenRange[]): void {
  const inOrder = [...taken].sort((a, b) => (a.first < b.first ? -1 : 1))
  for (const [at, { first, by }] of inOrder.entries()) {
    const before = inOrder[at - 1]
    const overlaps = before !== undefined && before.last >= first
    check(!overlaps, `${addressText(first)} is live twice: ${before?.by}, ${by}`)
  }
}

/** Describes an address that is set aside: by a reservation or, if that is null, as the gateway. */
function setAsideText(address: bigint, reservation: Reservation | null): string {
  const by = reservation === null ? 'gateway' : `${reservation.id}:${reservation.holder}`
  return `${addressText(address)}=${by}`
}

function addressText(address: bigint): string {
  return formatAddress(address < 2n ** 32n ? 4 : 6, address)
}

function lineOf(network: Network, figures: NetworkStatistics, setAside: readonly string[]): string {
  const { total, allocated, reserved, available, firstAvailable, lastAllocated } = figures
  const counts = `${total}=${allocated}+${reserved}+${available}`
  return `${network.id} ${formatCidr(network)} ${counts} ${firstAvailable} ${lastAllocated} ${setAside.join(' ')}`
}
