// Reservations of addresses and CIDRs last until cancelled, expired or converted (see reservation-conversion.ts).

import { type Address, parseAddress } from '../address/address-text.js'
import { explainAddress } from '../address/explain-address.js'
import { addressBits } from '../address/family.js'
import { isSingleAddress } from '../address/range.js'
import { nodeAtAddress } from '../address-space/tree-queries.js'
import { TIME_MS_MAX } from '../changes/iso-time.js'
import type { Command } from '../commands.js'
import type { Reservation } from '../reservations/entities.js'
import { checkOwnAddress, isHeldByCaller, reservationAt } from './address-holders.js'
import { checkLine, checkRevision, checkText, checkTtl } from './checks.js'
import { DEFAULT_VRF_ID } from './cluster.js'
import type { CommandContext } from './command-context.js'
import { answer, type Decision, invalid, refuse } from './decision.js'
import { namedSite } from './networks.js'
import { isAdmin } from './ownership.js'
import {
  endReservation,
  freeReserved,
  type ReservationFacts,
  replaceReservation,
  reserve,
} from './reservation-life.js'
import { findPlace, type ReservationSite } from './reservation-placement.js'

/** In code points. */
const REASON_CHARACTERS_MAX = 1000
const PLACED_REASON_CHARACTERS_MAX = 500
const UID_CHARACTERS_MAX = 100

/** The address must be inside a network. */
export function createReservation(
  context: CommandContext,
  command: Command<'reservation.create'>,
): Decision {
  const address = readAddress(command.ip)
  if ('ok' in address) return address
  const refused = checkFacts(command)
  if (refused !== null) return refused
  const vrf = context.vrfs.named(command.vrf)
  if (vrf === null) return refuse({ code: 'vrf-not-found', vrf: command.vrf })
  return reserveAt(context, siteOf(vrf.id, address), command)
}

export function addReservation(
  context: CommandContext,
  command: Command<'reservation.add'>,
): Decision {
  const { networkId } = command
  const network = context.space.node(networkId)?.network
  if (network === undefined) return refuse({ code: 'network-not-found', id: networkId })
  const address = readAddress(command.ip)
  if ('ok' in address) return address
  const refused = checkFacts(command) ?? checkOwnAddress(context, network, address)
  return refused ?? reserveAt(context, siteOf(network.vrfId, address), command)
}

export function dropReservation(
  context: CommandContext,
  { networkId, ip }: Command<'reservation.drop'>,
): Decision {
  const address = readAddress(ip)
  if ('ok' in address) return address
  const { space } = context
  const node =
    networkId === null ? nodeAtAddress(space, DEFAULT_VRF_ID, address) : space.node(networkId)
  if (node === null) {
    return refuse(
      networkId === null
        ? { code: 'address-in-no-network', ip }
        : { code: 'network-not-found', id: networkId },
    )
  }
  const refused = checkOwnAddress(context, node.network, address)
  if (refused !== null) return refused
  const found = reservationAt(context, node, address.value)
  if (found === null || !isSingleAddress(found)) return refuse({ code: 'address-not-reserved', ip })
  return cancelReservation(context, {
    type: 'reservation.cancel',
    id: found.id,
    ifRevision: null,
    reason: null,
  })
}

function readAddress(ip: string): Address | Decision {
  return parseAddress(ip) ?? invalid('ip', ip, explainAddress(ip) ?? 'not an address')
}

function siteOf(vrfId: number, { family, value: first }: Address): ReservationSite {
  return { vrfId, cidr: { family, first, prefixLength: addressBits(family) }, mayWait: false }
}

export function checkFacts({ uid, reason, expiresMs }: ReservationFacts): Decision | null {
  return (
    checkLine('uid', uid, UID_CHARACTERS_MAX) ??
    checkReason(reason, REASON_CHARACTERS_MAX) ??
    checkExpiry(expiresMs)
  )
}

export function placeReservation(
  context: CommandContext,
  command: Command<'reservation.place'>,
): Decision {
  const { uid, reason, ttlMs } = command
  const refused =
    checkLine('uid', uid, UID_CHARACTERS_MAX) ??
    checkReason(reason, PLACED_REASON_CHARACTERS_MAX) ??
    checkTtl(ttlMs, context.timeMs)
  if (refused !== null) return refused
  const site = namedSite(context, command.vrf, command.cidr)
  if ('ok' in site) return site
  const expiresMs = ttlMs === null ? null : context.timeMs + ttlMs
  return reserveAt(context, { ...site, mayWait: true }, { uid, reason, expiresMs })
}

function reserveAt(
  context: CommandContext,
  site: ReservationSite,
  facts: ReservationFacts,
): Decision {
  const found = findPlace(context, site)
  if ('ok' in found) return found
  const reservation = reserve(context, { ...site, node: found.node }, facts)
  return answer({ type: 'reservation', reservation })
}

export function cancelReservation(
  context: CommandContext,
  command: Command<'reservation.cancel'>,
): Decision {
  const { id, reason: cancelReason } = command
  const found = context.rows.reservation(id)
  if (found === null) return refuse({ code: 'reservation-not-found', id })
  const { status } = found
  if (status !== 'active') return refuse({ code: 'reservation-ended', id, status })
  const refused =
    checkHolderOrAdmin(context, found) ??
    checkRevision(command.ifRevision, found.revision) ??
    checkReason(cancelReason, REASON_CHARACTERS_MAX)
  if (refused !== null) return refused
  const reservation = endCancelled(context, found, cancelReason)
  return answer({ type: 'reservation', reservation })
}

/** Cancels without checking the holder. @returns the updated reservation */
export function endCancelled(
  context: CommandContext,
  reservation: Reservation,
  cancelReason: string | null,
): Reservation {
  freeReserved(context, reservation)
  return endReservation(context, reservation, { status: 'cancelled', cancelReason })
}

/** Does nothing if the reservation is cancelled or already hidden. */
export function dismissReservation(
  context: CommandContext,
  { id, ifRevision }: Command<'reservation.dismiss'>,
): Decision {
  const found = context.rows.reservation(id)
  if (found === null) return refuse({ code: 'reservation-not-found', id })
  const refused = checkHolderOrAdmin(context, found)
  if (refused !== null) return refused
  if (found.status === 'active') return refuse({ code: 'reservation-active', id })
  const stale = checkRevision(ifRevision, found.revision)
  if (stale !== null) return stale
  const needsNoChange = found.isHidden || found.status === 'cancelled'
  const reservation = needsNoChange ? found : hide(context, found)
  return answer({ type: 'reservation', reservation })
}

function hide(context: CommandContext, reservation: Reservation): Reservation {
  const after = { ...reservation, isHidden: true, revision: context.revision }
  return replaceReservation(context, 'reservation.dismissed', reservation, after)
}

export function expireReservation(context: CommandContext, reservation: Reservation): void {
  freeReserved(context, reservation)
  endReservation(context, reservation, { status: 'expired' })
}

/** Allowed for the holder and admins. */
function checkHolderOrAdmin(context: CommandContext, reservation: Reservation): Decision | null {
  if (isHeldByCaller(context, reservation) || isAdmin(context)) return null
  const { id, holder } = reservation
  return refuse({ code: 'reservation-not-yours', id, holder })
}

function checkReason(reason: string | null, charactersMax: number): Decision | null {
  return reason === null ? null : checkText('reason', reason, charactersMax)
}

function checkExpiry(expiresMs: number | null): Decision | null {
  if (expiresMs === null) return null
  return Number.isSafeInteger(expiresMs) && expiresMs >= 0 && expiresMs <= TIME_MS_MAX
    ? null
    : invalid('expires_at', expiresMs, 'must be a time from 1970 on, before the year 10000')
}
