// Kept addresses: reservations of nobody's that no automatic choice takes, and that give way to everything else. Part of
// the slow reference model that the ledger is compared with.
import {
  type AddressRange,
  addressBits,
  formatCidr,
  type Network,
  type Reservation,
} from '../../src/ledger/index.js'
import { note } from './model-cases.js'
import type { ModelClaims } from './model-claims.js'
import { contains, isFree, type ModelSpace, rangeOf, single } from './model-space.js'

export const isKept = (reservation: Reservation | null | undefined): boolean =>
  reservation?.isKept === true

/** Whether anybody may take or cancel it: a scan has discovered the address, or an import keeps it. */
export const isNobodys = (reservation: Reservation | null | undefined): boolean =>
  reservation?.discovered === true || isKept(reservation)

export function keptIn(
  space: ModelSpace,
  network: Network,
  within: AddressRange = rangeOf(network),
): Reservation[] {
  return space
    .reserved(network.id)
    .filter(one => isKept(one) && contains(within, single(one.first)))
}

/** A range frees the parts of a mentioned range, and those of unknown origin that have a neighbour, if they fill most of it. */
export function meetRange(
  claims: ModelClaims,
  network: Network,
  covered: readonly Reservation[],
  range: AddressRange,
): void {
  const all = keptIn(claims.space, network)
  const hasNeighbour = (one: Reservation): boolean =>
    all.some(other => other.holder === one.holder && (other.first - one.first) ** 2n === 1n)
  const isOfRange = (one: Reservation): boolean =>
    one.mentionedAs === undefined ? hasNeighbour(one) : one.mentionedAs === 'range'
  const share =
    keptIn(claims.space, network, range).filter(isOfRange).length /
    Number(range.last - range.first + 1n)
  const ends = (one: Reservation): boolean => share > 0.5 && isOfRange(one)
  giveWay(claims, covered.filter(ends))
}

/** The network's active reservations that can stand in somebody's way. */
export function reservedFirmly(space: ModelSpace, network: Network): Reservation[] {
  return space.reserved(network.id).filter(one => !isKept(one))
}

export function giveWay(claims: ModelClaims, kept: readonly Reservation[]): void {
  const { timeMs: endedMs, revision } = claims.now
  for (const one of kept) claims.putReservation({ ...one, status: 'cancelled', endedMs, revision })
}

/** The kept address of a deleted network goes to the heir, if there is one and the address is free there. */
export function passOn(claims: ModelClaims, kept: Reservation, heir: Network | undefined): void {
  const [cell] = heir === undefined ? [] : claims.space.cells(heir, single(kept.first))
  if (heir !== undefined && cell?.usable && isFree(cell))
    claims.putReservation({ ...kept, networkId: heir.id, revision: claims.now.revision })
  else giveWay(claims, [kept])
}

/** Keeps the address that was the gateway of `former`, if it is now free in the heir. */
export function keepFormerGateway(claims: ModelClaims, former: Network, heir: Network): void {
  const first = former.subnet?.gateway ?? null
  const [cell] = first === null ? [] : claims.space.cells(heir, single(first))
  if (first === null || !cell?.usable || !isFree(cell)) return
  note('a former gateway kept')
  const id = claims.nextReservationId()
  const { vrfId, family } = heir
  const { timeMs: createdMs, revision } = claims.now
  claims.space.reservations.push({
    id,
    uid: '',
    networkId: heir.id,
    vrfId,
    family,
    first,
    prefixLength: addressBits(family),
    reason: `It was the gateway of ${formatCidr(former)}.`,
    holder: 'former gateway',
    holderId: null,
    status: 'active',
    createdMs,
    expiresMs: null,
    endedMs: null,
    allocationId: null,
    madeNetworkId: null,
    cancelReason: null,
    isHidden: false,
    revision,
    details: null,
    discovered: false,
    isKept: true,
    mentionedAs: 'address',
    isFormerGateway: true,
  })
}
