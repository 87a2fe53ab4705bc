// Checks whether an address can be leased, and which of its current occupants a new lease may replace.

import { addressTaken, checkAddressInNetwork, unheldAt } from '../../core/claims/address-holders.js'
import { endClaim, endHold } from '../../core/claims/allocation-changes.js'
import { releasedDetails } from '../../core/claims/allocation-details.js'
import type { Reservation } from '../../core/claims/reservation.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import type { Refused } from '../../core/decision.js'
import { holdThatYields } from '../../core/dhcp/held-addresses.js'
import { isHint } from '../../core/dhcp/hints.js'
import { equipmentOf, isServer } from '../../core/dhcp/served.js'
import { unsureUntilMs } from '../../core/dhcp/unsure.js'
import type { Allocation, Network } from '../../core/entities.js'
import { HINT_VERSION, PROMISE_VERSION } from '../../declarations/command-versions.js'
import type { Address } from '../../space/address/address-text.js'
import type { NetworkNode } from '../../space/networks/network-node.js'

const OUTDATED = 'The lease was from before the restore, and is out of date.'

/**
 * The occupants that the new lease replaces: a hold for this same client, a hint from a backup, or a reservation
 * without a holder.
 */
type Replaceable = {
  readonly held: Allocation | null
  readonly hint: Allocation | null
  readonly discovered: Reservation | null
}

/**
 * Whether the address belongs to a node, router or server, and so must not be leased to this client.
 * @param isOwn whether the client has the address or had it last, which permits a server's address
 */
export function isBarred(
  { state, version }: CommandContext,
  network: Network,
  address: bigint,
  isOwn: boolean,
): boolean {
  const role = equipmentOf(network, state.cluster).get(Number(address))
  if (role === undefined || version < PROMISE_VERSION) return false
  return !(version >= HINT_VERSION && isOwn && isServer(role))
}

export function isHintNow(
  { state: { cluster }, timeMs, version }: CommandContext,
  network: Network,
  claim: Allocation,
): boolean {
  return version >= HINT_VERSION && isHint(claim, network, { cluster, nowMs: timeMs })
}

/** Returns the occupants that a lease of the address would replace, or a refusal. It does not change any state. */
export function replaceableOccupants(
  context: CommandContext,
  node: NetworkNode,
  address: Address,
  { mac, isOwn = false }: Pick<Command<'dhcp.lease'>, 'mac' | 'isOwn'>,
): Replaceable | Refused {
  const [{ rows, state, timeMs: nowMs }, { network }, { value }] = [context, node, address]
  if (node.space.isFree(value, value)) return { held: null, hint: null, discovered: null }
  const discovered = unheldAt(context, node, value)
  const held = holdThatYields(context, node, value, { macs: [mac] })
  const replaceable = { held, discovered, hint: null }
  if (held !== null) return replaceable
  if (discovered !== null) {
    const seenMac = rows.sightings.at(network.vrfId, address)?.mac ?? null
    const isUnconfirmed =
      seenMac === null || unsureUntilMs(network, { cluster: state.cluster, nowMs }) !== null
    if (seenMac === mac || (isOwn && isUnconfirmed)) return replaceable
  }
  const [hint] = isOwn ? rows.claimsIn(network.id, value, value, 1) : []
  if (hint !== undefined && isHintNow(context, network, hint)) return { ...replaceable, hint }
  return checkAddressInNetwork(context, network, address) ?? addressTaken(context, node, value)
}

/** Ends a hint without a hold. None is needed, because an unsure scope probes a free address before it offers it. */
export function endHint(context: CommandContext, hint: Allocation): void {
  const ended = {
    details: releasedDetails(hint.details, OUTDATED),
    expiresMs: context.expiryCutoffMs,
  }
  if (hint.status === 'allocated')
    endClaim(context, hint, { ...hint, ...ended, status: 'released' }, 'client')
  else endHold(context, hint, 'client')
}
