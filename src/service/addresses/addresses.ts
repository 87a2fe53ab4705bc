// Who has an address, and which ranges of a network are free. An occupant is whatever keeps an address from being
// free: an allocation, hold, reservation or gateway.
import {
  type Address,
  type AddressRange,
  type Allocation,
  type Network,
  rangeOfOccupant,
} from '../../ledger/index.js'
import type { Occupant, Reads } from '../../store/index.js'

const OCCUPANTS_PER_READ = 128
const RANGES_PER_READ = 256

/** The live allocation that is or contains the address. */
export function allocationAt(reads: Reads, vrfId: number, address: Address): Allocation | null {
  const { occupant } = reads.plan.useOf(vrfId, address)
  return occupant?.kind === 'allocation' ? occupant.allocation : null
}

/** Whether the address has had several MAC addresses. */
export function isConflict({ details }: Allocation): boolean {
  return details !== null && details.formerMacs.length > 0
}

/** The occupants of a range directly in the network, in address order. Each page shows the state when it is read. */
export function* occupantPages(
  reads: Reads,
  networkId: number,
  range: AddressRange,
  limit = OCCUPANTS_PER_READ,
): Generator<readonly Occupant[], void, void> {
  for (let { first } = range; first <= range.last;) {
    const page = reads.occupants(networkId, first, range.last, limit)
    yield page
    const last = page[limit - 1]
    if (last === undefined) return
    first = rangeOfOccupant(last).last + 1n
  }
}

/** All free ranges of usable addresses from `start` on, in address order. */
export function* freeRangesOf(
  reads: Reads,
  network: Network,
  start = network.first,
): Generator<AddressRange, void, void> {
  for (let from = start; ;) {
    const ranges = reads.freeRanges(network.id, from, RANGES_PER_READ)
    yield* ranges
    const last = ranges[RANGES_PER_READ - 1]
    if (last === undefined) return
    from = last.last + 1n
  }
}
