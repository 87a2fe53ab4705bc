// What a network takes over from its parent when it is created or grows. Part of the slow reference model that the ledger
// is compared with. A claim is an allocation that is live or on hold.
import {
  type Allocation,
  type HostCidr,
  isSingleAddress,
  type Network,
  networkRange,
  type Range,
  type Reservation,
  usableRange,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { giveWay, isKept } from './model-kept.js'
import { refuse } from './model-refused.js'
import { contains, isLive, type ModelSpace, single, touches } from './model-space.js'

export type Adopted = {
  readonly claims: readonly Allocation[]
  readonly reservations: readonly Reservation[]
  readonly ranges: readonly Range[]
  /** Kept addresses that have no place in the network. */
  readonly displaced: readonly Reservation[]
  /** The parent, if it loses its gateway to the network. */
  readonly gatewayFrom: Network | undefined
}

type Place = {
  readonly vrfId: number
  readonly cidr: HostCidr
  readonly parent: Network | undefined
  readonly gateway: bigint | null
  /** The reservation that is being turned into this network, if any. */
  readonly converting: Reservation | null
}

/** Refuses if something of the parent is in the way. Changes nothing. */
export function adoptedAt(space: ModelSpace, place: Place): Adopted {
  const { vrfId, cidr, parent, converting } = place
  const range = networkRange(cidr)
  const gateway = parent?.subnet?.gateway ?? null
  const hasGateway = parent !== undefined && gateway !== null && contains(range, single(gateway))
  if (hasGateway && gateway !== place.gateway) refuse('gateway-in-the-way')
  const from = parent ?? space.outside(vrfId, cidr.family)
  const found = from === undefined ? [] : space.claims(from.id, range)
  const isLiveBlock = (claim: Allocation) => claim.kind === 'block' && isLive(claim)
  // A network inside a live block takes over no claims; otherwise all claims in its range move to it.
  const isInBlock = found.some(claim => isLiveBlock(claim) && contains(claim, range))
  const claims = isInBlock ? [] : found
  const ranges = from === undefined ? [] : space.rangesIn(from, range)
  for (const one of ranges) if (isInBlock || !contains(range, one)) refuse('range-in-the-way')
  // A pool that orders its blocks by their release keeps those on hold, too.
  const keepsBlocks = parent?.pool?.strategy === 'least_recently_released'
  for (const claim of claims) {
    const stays = claim.kind === 'block' && (isLive(claim) || keepsBlocks)
    if (stays || !contains(usableRange(cidr), claim)) refuse('claim-in-the-way')
  }
  // Reservations in its range move too, from the parent or, if there is none, from outside all networks (`waiting`).
  const reserved = (
    parent === undefined ? space.waiting(vrfId, cidr.family) : space.reserved(parent.id)
  ).filter(one => one.id !== converting?.id && touches(range, networkRange(one)))
  const reservations = reserved.filter(
    one => one.prefixLength > cidr.prefixLength && fitsIn(cidr, one),
  )
  const displaced = reserved.filter(one => !reservations.includes(one))
  if (!displaced.every(isKept)) refuse('reservation-in-the-way')
  if (from?.isOutside && claims.length > 0) note('an outside address adopted')
  return { claims, reservations, ranges, displaced, gatewayFrom: hasGateway ? parent : undefined }
}

/** A reserved address must be one that hosts can use; a reserved CIDR only has to be smaller than the network. */
export function fitsIn(cidr: HostCidr, reservation: Reservation): boolean {
  const range = networkRange(reservation)
  if (isSingleAddress(reservation)) return contains(usableRange(cidr), range)
  return reservation.prefixLength > cidr.prefixLength && contains(networkRange(cidr), range)
}

/** Puts it all into the network. What is there already stays as it is. */
export function adopt(model: ModelClaims, network: Network, adopted: Adopted): void {
  const { timeMs: updatedMs, revision } = model.now
  const place = { networkId: network.id, vrfId: network.vrfId }
  const isElsewhere = ({ networkId, vrfId }: Allocation | Reservation | Range) =>
    networkId !== place.networkId || vrfId !== place.vrfId
  giveWay(model, adopted.displaced)
  for (const claim of adopted.claims.filter(isElsewhere))
    model.put({ ...claim, ...place, revision })
  for (const one of adopted.reservations.filter(isElsewhere)) {
    if (isKept(one) && one.first === network.subnet?.gateway) giveWay(model, [one])
    else model.putReservation({ ...one, ...place, revision })
  }
  for (const one of adopted.ranges.filter(isElsewhere))
    model.putRange({ ...one, ...place, revision })
  const { gatewayFrom: parent } = adopted
  if (!parent?.subnet) return
  const subnet = { ...parent.subnet, gateway: null }
  model.space.replaceNetwork({ ...parent, subnet, updatedMs, revision })
}
