// The step that keeps a mentioned address from automatic choice, and its undo.

import { IMPORTED_TAG, isFailure } from '../../../lib/index.js'
import { readAddress } from '../../core/checks.js'
import { reservationAt } from '../../core/claims/address-holders.js'
import { isKept, keep, keeperOf } from '../../core/claims/import-reservations.js'
import type { Reservation } from '../../core/claims/reservation.js'
import { endReservationAsCancelled } from '../../core/claims/reservation-life.js'
import type { CommandContext } from '../../core/command-context.js'
import { answer, type Decision, done } from '../../core/decision.js'
import { isInScope } from '../../core/dhcp/leases.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { checkReason } from '../reservations/reservations.js'
import type { KeepStep } from './steps.js'

/** Does nothing where no automatic choice could take the address, or where DHCP is meant to. */
export function keepMentioned(context: CommandContext, step: KeepStep, uid: string): Decision {
  const address = readAddress('ip', step.ip)
  if (isFailure(address)) return address
  const refused = checkReason(step.reason)
  if (refused !== null) return refused
  const vrf = context.vrfs.named(step.vrf)
  const node = vrf && nodeAtAddress(context.space, vrf.id, address)
  if (node === null || isInDhcpRange(node, address.value)) return done()
  const { reason, mentionedAs } = step
  const sourceId = context.sourceId ?? undefined
  const facts = { holder: keeperOf(uid), reason, mentionedAs, discovered: false, sourceId }
  const reservation = keep(context, node, address.value, facts)
  if (reservation === null) return done()
  return isFailure(reservation) ? reservation : answer({ type: 'reservation', reservation })
}

function isInDhcpRange(node: NetworkNode, address: bigint): boolean {
  const [range] = node.ranges?.overlapping({ first: address, last: address }, 1) ?? []
  if (range === undefined) return false
  return (
    range.tags.includes(IMPORTED_TAG) ||
    isInScope(node.network, address, id => (id === range.id ? range : null))
  )
}

export function freeMentioned(context: CommandContext, id: number): void {
  const found = findMentioned(context, id)
  if (found !== null) endReservationAsCancelled(context, found, 'undone', null)
}

/** It goes by the address: the undo of a later import may have brought the reservation back under another id. */
export function findMentioned(context: CommandContext, id: number): Reservation | null {
  const made = context.rows.reservation(id)
  const node = made && nodeOf(context, made)
  if (made === null || node === null) return null
  const found = reservationAt(context, node, made.first)
  return found !== null && isKept(found) && found.holder === made.holder ? found : null
}

/** The network that has its address now. */
export function nodeOf(
  { space }: CommandContext,
  { vrfId, family, first: value }: Reservation,
): NetworkNode | null {
  return nodeAtAddress(space, vrfId, { family, value })
}
