// Finds what a holder has already, and checks names and clashes. Writes nothing.

import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { parseAddress } from '../../space/address/address-text.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type Cidr, rangeContains, rangeSize } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { checkBytes, checkLine } from '../checks.js'
import type { CommandContext } from '../command-context.js'
import { invalid, type Refused, refuse } from '../decision.js'
import { DHCP_HOLDER_PREFIX } from '../dhcp/leases.js'
import type { Allocation, Network, NumberClaim } from '../entities.js'
import { claimText } from '../history/images.js'
import { namedAddress } from './choose-addresses.js'
import { HOLDER_BYTES_MAX, holdersOf, isShared } from './holder.js'
import { isWithin } from './holder-index.js'

/** An import names a block by its CIDR. */
type Wanted = CreateAllocationCommand['place'] | Cidr

export function checkHolderText(field: string, text: string): Refused | null {
  return checkBytes(field, text, HOLDER_BYTES_MAX) ?? checkLine(field, text, HOLDER_BYTES_MAX)
}

/** For a name that a caller wants to take. */
export function checkHolder(name: string | undefined): Refused | null {
  if (name === undefined) return null
  const reason = `must not start with ${DHCP_HOLDER_PREFIX}, which is kept for the DHCP server`
  return (
    checkHolderText('holder', name) ??
    (name.startsWith(DHCP_HOLDER_PREFIX) ? invalid('holder', name, reason) : null)
  )
}

/** What the holder has in the network, or else in an inner one, which may have adopted it. One that fits comes first. */
export function heldAllocation(
  context: CommandContext,
  node: NetworkNode,
  name: string,
  wanted: Wanted,
): Allocation | null {
  const { rows, space } = context
  let found = rows.holders.named(name, 'allocation', node.network.id)
  if (found.length === 0 && node.children.length > 0)
    found = rows.holders
      .named(name, 'allocation', null)
      .filter(({ placeId }) => isWithin(space.node(placeId), node))
  const held = found.flatMap(({ id }) => rows.allocation(id) ?? [])
  return (held.length > 1 ? held.find(one => fits(context, one, wanted)) : null) ?? held[0] ?? null
}

/** Whether the request could have given this allocation. */
export function fits({ space }: CommandContext, held: Allocation, wanted: Wanted): boolean {
  const is = (text: string | null, value: bigint) => {
    const address = parseAddress(text ?? '')
    return address?.family === held.family && address.value === value
  }
  if ('prefixLength' in wanted)
    return (
      held.prefixLength === wanted.prefixLength &&
      (!('family' in wanted) || wanted.first === held.first)
    )
  if (held.kind === 'block') return false
  if ('count' in wanted) return Number(rangeSize(held)) === wanted.count
  if ('first' in wanted) return is(wanted.first, held.first) && is(wanted.last, held.last)
  if (held.kind === 'run') return false
  if (!('rangeId' in wanted)) return is(namedAddress(wanted), held.first)
  const place = space.ranges.get(wanted.rangeId)
  return place !== null && rangeContains(place.range, held)
}

/** The live shared address that the request names. */
export function sharedAllocation(
  { rows }: CommandContext,
  { network }: NetworkNode,
  wanted: CreateAllocationCommand['place'],
): Allocation | null {
  const text = namedAddress(wanted)
  const address = text === null ? null : parseAddress(text)
  if (address?.family !== network.family) return null
  const [claim] = rows.claimsIn(network.id, address.value, address.value, 1)
  return claim?.status === 'allocated' && isShared(claim) ? claim : null
}

/** The holder's child of that parent, or else a network further inside, of that length if there is one. */
export function heldNetwork(
  { rows, space }: CommandContext,
  name: string,
  { parentId, prefixLength }: { readonly parentId: number; readonly prefixLength: number },
): Network | null {
  const parent = space.node(parentId)
  if (parent === null) return null
  const inside = rows.holders
    .named(name, 'network', null)
    .flatMap(({ id }) => space.node(id) ?? [])
    .filter(node => isWithin(node.parent, parent))
  const node =
    inside.find(one => one.parent === parent) ??
    inside.find(one => one.network.prefixLength === prefixLength) ??
    inside[0]
  return node?.network ?? null
}

export function heldNumber(
  { rows }: CommandContext,
  poolId: number,
  name: string,
): NumberClaim | null {
  const [row] = rows.holders.named(name, 'number', poolId)
  return row === undefined ? null : rows.numberClaimWithId(row.id)
}

/** Refuses if two have the same holder. @param things the live allocations of one network, or the children of one */
export function checkNoClash(things: readonly Allocation[] | readonly Network[]): Refused | null {
  const seen = new Map<string, Allocation | Network>()
  for (const thing of things)
    for (const name of holdersOf(thing)) {
      const other = seen.get(name)
      if (other !== undefined) return holderTaken(name, other)
      seen.set(name, thing)
    }
  return null
}

/** Refuses if one of the allocation's holders has another allocation in that network. */
export function checkHoldersFree(
  { rows }: CommandContext,
  networkId: number,
  allocation: Allocation,
): Refused | null {
  for (const name of holdersOf(allocation)) {
    const row = rows.holders.named(name, 'allocation', networkId).find(r => r.id !== allocation.id)
    const other = row === undefined ? null : rows.allocation(row.id)
    if (other !== null) return holderTaken(name, other)
  }
  return null
}

export function holderTaken(name: string, thing: Allocation | Network): Refused {
  const value = 'kind' in thing ? claimText(thing) : formatCidr(thing)
  return refuse({ code: 'holder-taken', name, value })
}
