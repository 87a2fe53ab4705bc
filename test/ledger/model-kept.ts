// Kept addresses: reservations of nobody's that no automatic choice takes, and that give way to everything else. Part of
// the slow reference model that the ledger is compared with.
import type { AddressRange, Network, Reservation } from '../../src/ledger/index.js'
import type { ModelClaims } from './model-claims.js'
import { contains, isFree, type ModelSpace, rangeOf, single } from './model-space.js'

/** Why a kept address ends when it is named as the gateway. */
export const AS_GATEWAY = 'It is the gateway.'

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

/** The network's active reservations that can stand in somebody's way. */
export function reservedFirmly(space: ModelSpace, network: Network): Reservation[] {
  return space.reserved(network.id).filter(one => !isKept(one))
}

export function giveWay(
  claims: ModelClaims,
  kept: readonly Reservation[],
  cancelReason = 'Its place was needed.',
): void {
  const { timeMs: endedMs, revision } = claims.now
  for (const one of kept)
    claims.putReservation({ ...one, status: 'cancelled', cancelReason, endedMs, revision })
}

/** The kept address of a deleted network goes to the heir, if there is one and the address is free there. */
export function passOn(claims: ModelClaims, kept: Reservation, heir: Network | undefined): void {
  const [cell] = heir === undefined ? [] : claims.space.cells(heir, single(kept.first))
  if (heir !== undefined && cell?.usable && isFree(cell))
    claims.putReservation({ ...kept, networkId: heir.id, revision: claims.now.revision })
  else giveWay(claims, [kept])
}
