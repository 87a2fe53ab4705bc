// Builds the steps that undo changes of reservations. One that has ended returns as a new reservation.

import { randomUUID } from 'node:crypto'
import {
  type Command,
  currentVrfId,
  type Image,
  type MentionedAs,
  type TransactionStep,
} from '../../../ledger/index.js'
import { because, type Why } from '../../../lib/index.js'
import type { View } from '../../view.js'
import { reservationChanges, reservedHostChanges } from './edits.js'
import { lookupOf } from './reads.js'
import type { NetChange, UndoContext, UndoStep } from './steps.js'

export const SCANS_DECIDE =
  'only a scan reserves what it has seen: scan again, or forget its sightings'

const VRF_UNKNOWN = 'its network was replaced, and history does not tell in which VRF it is now'

/** @returns the `vrfOf` of an `UndoContext` */
export function vrfLocator(view: View): UndoContext['vrfOf'] {
  const { reads } = view
  const lookup = lookupOf(view)
  return ({ id, revision }) => {
    const ended = reads.reservation(id)
    if (ended === null) return undefined
    const { networkId } = ended
    const vrfId =
      networkId === null ? ended.vrfId : currentVrfId(lookup, { ...ended, networkId, revision })
    return reads.vrf(vrfId ?? 0)?.name
  }
}

export function undoReservation(
  change: NetChange,
  context: UndoContext,
): readonly UndoStep[] | Why {
  const { id, revision, before, after } = change
  if (before?.status === 'active' && after?.status === 'active') {
    const set = reservationChanges(before, after)
    if (Object.keys(set).length === 0) return 'it only moved'
    return [
      { command: { type: 'reservation.update', id, ifRevision: revision, set }, frees: false },
    ]
  }
  // A transaction with several networks in one reservation has both made and converted the parts in between.
  if (before === null && after?.made_network_id !== undefined) return []
  const image = after ?? before
  // It must not return as somebody's own, which would last for good. The next scan reserves the address again.
  if (image?.discovered) return after?.status === 'active' ? SCANS_DECIDE : []
  const { ip } = image ?? {}
  if (!isAddressInNetwork(image)) return undoPlacedReservation(change, context)
  const networkId = context.networkIdOf(change)
  if (networkId === null) return VRF_UNKNOWN
  const place = { networkId, ip: String(ip) }
  if (after?.status === 'active') {
    const command = { type: 'reservation.drop', ...place } as const
    return [{ command, frees: true }]
  }
  if (image?.kept) return [{ command: keepAgain(image, networkId), frees: false }]
  const terms = termsOfReservation(image, context)
  if (typeof terms === 'string' || 'text' in terms) return terms
  return [{ command: { type: 'reservation.add', ...place, ...terms }, frees: false }]
}

/** For the reservation of a CIDR, or one that lies in no network. */
function undoPlacedReservation(change: NetChange, context: UndoContext): readonly UndoStep[] | Why {
  const { id, revision: ifRevision, after } = change
  if (after?.status === 'active')
    return [{ command: { type: 'reservation.cancel', id, ifRevision, reason: null }, frees: true }]
  const terms = termsOfReservation(after, context)
  if (typeof terms === 'string' || 'text' in terms) return terms
  const vrf = context.vrfOf(change)
  if (vrf === undefined) return VRF_UNKNOWN
  const { expiresMs, ...others } = terms
  const ip = String(after?.ip)
  const cidr = String(after?.cidr ?? `${ip}/${ip.includes(':') ? 128 : 32}`)
  const ttlMs = expiresMs === null ? null : expiresMs - context.nowMs
  return [{ command: { type: 'reservation.place', vrf, cidr, ttlMs, ...others }, frees: false }]
}

/** A reservation returns as the caller's own, so only its holder can undo its end. */
function termsOfReservation(
  image: Image | null,
  context: UndoContext,
): Pick<Command<'reservation.add'>, 'uid' | 'reason' | 'expiresMs' | 'details'> | Why {
  const { holder, holder_id: holderId, reason } = image ?? {}
  if (holderId !== context.userId) return because('undo-not-yours', { holder: String(holder) })
  const expiresMs = typeof image?.expires_at === 'string' ? Date.parse(image.expires_at) : null
  if (expiresMs !== null && expiresMs <= context.nowMs) return 'it has expired'
  const details = reservedHostChanges(image, null)
  return {
    uid: randomUUID(),
    reason: typeof reason === 'string' ? reason : null,
    expiresMs,
    ...(Object.keys(details).length > 0 && { details }),
  }
}

/** For a reservation that only keeps automatic choice away from an address. */
export function keepAgain(image: Image, networkId: number): TransactionStep {
  const mentionedAs = image.mentioned_as as MentionedAs | undefined
  return {
    type: 'reservation.add',
    networkId,
    ip: String(image.ip),
    uid: randomUUID(),
    reason: String(image.reason),
    expiresMs: null,
    keptBy: String(image.holder),
    ...(mentionedAs && { mentionedAs }),
    ...(image.former_gateway === true && { isFormerGateway: true }),
  }
}

/** Whether the reservation is for a single address, not a CIDR, and lies in a network. */
function isAddressInNetwork(reservation: Image | null): boolean {
  return typeof reservation?.network_id === 'number' && reservation.cidr === undefined
}
