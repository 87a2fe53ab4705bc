// Divides a DHCP range into the pools that another DHCP server may lease from. A null is a chance to pause.
import type { Entry } from '../../export/index.js'
import {
  type AddressRange,
  type Allocation,
  formatAddress,
  isDhcpLease,
  isImportedLease,
  isUnheld,
  type Network,
  type Reservation,
  usableRange,
} from '../../ledger/index.js'
import { IMPORTED_TAG } from '../../lib/index.js'
import { type Reads, rangeOfOccupant } from '../../store/index.js'
import { occupantPages } from '../addresses/addresses.js'

type Stretches = Generator<AddressRange | null, void, void>

/** Each referenced address costs a few queries. */
const ADDRESSES_PER_READ = 1024n

export function* poolsOfRange(reads: Reads, network: Network, range: AddressRange): Stretches {
  for (const stretch of dynamicStretches(reads, network, range))
    if (stretch === null) yield null
    else yield* unusedStretches(reads, network, stretch)
}

/** Whether the allocation is an IPv4 run that stands for the range of an imported DHCP scope. */
export function isImportedScope({ kind, family, tags, details }: Allocation): boolean {
  return kind === 'run' && family === 4 && tags.includes(IMPORTED_TAG) && !details?.mac
}

export function* poolsOfRun(
  reads: Reads,
  network: Network,
  run: AddressRange,
  entry: Entry,
): Generator<Entry | null, void, void> {
  for (const part of unusedStretches(reads, network, run))
    yield part && {
      ...entry,
      address: formatAddress(4, part.first),
      last_address: formatAddress(4, part.last),
    }
}

function* unusedStretches(reads: Reads, network: Network, whole: AddressRange): Stretches {
  let { first } = whole
  for (let from = first; from <= whole.last; from += ADDRESSES_PER_READ) {
    const end = from + ADDRESSES_PER_READ - 1n
    const part = { first: from, last: end < whole.last ? end : whole.last }
    for (const withheld of reads.plan.withheldFromPools(network.id, part)) {
      if (withheld.first > first) yield { first, last: withheld.first - 1n }
      first = withheld.last + 1n
    }
    yield null
  }
  if (first <= whole.last) yield { first, last: whole.last }
}

/** The usable addresses of the range that are free or leased. A scan sees the other server's clients, too. */
function* dynamicStretches(reads: Reads, network: Network, range: AddressRange): Stretches {
  const usable = usableRange(network)
  let { first, last } = range
  if (first < usable.first) first++
  if (last > usable.last) last--
  for (const page of occupantPages(reads, network.id, { first, last })) {
    yield null
    for (const occupant of page) {
      const allocation = occupant.kind === 'allocation' ? occupant.allocation : null
      if (allocation && (isDhcpLease(allocation) || isImportedLease(allocation))) continue
      if (occupant.kind === 'reservation' && staysInPool(occupant.reservation)) continue
      const taken = rangeOfOccupant(occupant)
      if (taken.first > first) yield { first, last: taken.first - 1n }
      if (taken.last >= first) first = taken.last + 1n
    }
  }
  if (first <= last) yield { first, last }
}

/** A former gateway, or an address that an imported file mentions on its own, probably belongs to a fixed device. */
function staysInPool(reservation: Reservation): boolean {
  return isUnheld(reservation) && reservation.mentionedAs !== 'address'
}
