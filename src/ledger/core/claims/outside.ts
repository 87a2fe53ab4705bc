// Finds the network for an address of a VRF. Outside every network that is the VRF's hidden one.

import { type Address, formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import type { AddressRange } from '../../space/address/range.js'
import { makeNode, type NetworkNode } from '../../space/networks/network-node.js'
import { asNetwork } from '../../space/networks/outside-networks.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import type { Reservation } from './reservation.js'

/** @returns a stand-in if the hidden network is not there yet; pass it to `storedNode` before writing to it */
export function nodeForAddress(
  context: CommandContext,
  { vrf: name, outside }: { readonly vrf: string; readonly outside: boolean },
  address: Address,
): NetworkNode | Refused {
  const { space, vrfs } = context
  const { family, value } = address
  const vrfId = vrfs.named(name)?.id
  if (vrfId === undefined) return refuse({ code: 'vrf-not-found', vrf: name })
  const node = nodeAtAddress(space, vrfId, address)
  if (node !== null) return node
  if (!outside) return refuse({ code: 'address-in-no-network', ip: formatAddress(family, value) })
  return hiddenNode(context, vrfId, family)
}

/** @returns a stand-in if the hidden network is not there yet */
export function hiddenNode(
  { space, timeMs: createdMs, revision }: CommandContext,
  vrfId: number,
  family: Family,
): NetworkNode {
  return (
    space.outside.of(vrfId, family) ??
    makeNode(asNetwork({ id: 0, vrfId, family, createdMs, revision }))
  )
}

/**
 * Creates the hidden network if `node` only stands in for it. History has no record of that. The row stays as long as
 * its VRF, so that a released address can be restored outside every network if it was there before.
 */
export function storedNode({ rows, space }: CommandContext, node: NetworkNode): NetworkNode {
  const { id, vrfId, family, createdMs, revision } = node.network
  if (id !== 0) return node
  const stored = { id: rows.nextId('network'), vrfId, family, createdMs, revision }
  rows.outsideNetworks.save(stored)
  return space.outside.add(stored)
}

/** Reservations outside networks belong to no network, so the hidden one's free space does not know them. */
export function reservedOutside(
  { rows }: Pick<CommandContext, 'rows'>,
  { network }: NetworkNode,
  { first, last }: AddressRange,
  limit: number,
): Reservation[] {
  const { vrfId, family, isOutside } = network
  return isOutside ? rows.reservationsOutside({ vrfId, family, first, last }, limit) : []
}
