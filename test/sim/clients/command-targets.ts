// Lists what the simulator's general-purpose clients may act on. "Other" means outside `World.networkId`, the network
// that is left to the clients that only allocate single addresses.
import {
  type Allocation,
  type Cidr,
  formatAddress,
  type Network,
  type Reservation,
} from '../../../src/ledger/index.js'
import type { World } from '../world/world.js'

export function otherNetworks({ networkId, observer }: World): readonly Network[] {
  return observer.ledger.space.networks.filter(({ id }) => id !== networkId)
}

export function otherLiveClaims({ networkId, observer }: World): readonly Allocation[] {
  const { allocations } = observer.ledger.space
  return allocations.filter(one => one.status === 'allocated' && one.networkId !== networkId)
}

export function activeReservations({ observer }: World): readonly Reservation[] {
  return observer.ledger.space.reservations.filter(({ status }) => status === 'active')
}

/** A random address of an IPv4 CIDR, including the first and the last. */
export function addressIn({ random }: World, { family, first, prefixLength }: Cidr): string {
  const size = 2 ** (32 - prefixLength)
  return formatAddress(family, first + BigInt(Math.floor(random() * size)))
}
