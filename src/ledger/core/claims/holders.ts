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
import { HOLDER_BYTES_MAX, type HolderRow, holdersOf, isShared } from './holder.js'
import { isWithin } from './holder-index.js'
import { rowsRequestedIn, wasRequestedIn } from './holder-requests.js'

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

/**
 * What the holder received for a request in this network, wherever that is now, or else what it has in the network. One
 * that fits comes first.
 */
export function heldAllocation(
  context: CommandContext,
  node: NetworkNode,
  name: string,
  wanted: Wanted,
): Allocation | null {
  const { rows, space } = context
  const { id: networkId } = node.network
  let found = [
    ...allocationsRequestedIn(context, name, networkId),
    ...rows.holders.named(name, 'allocation', networkId),
  ]
  if (found.length === 0 && node.children.length > 0)
    found = rows.holders
      .named(name, 'allocation', null)
      .filter(({ placeId, isTraced }) => !isTraced && isWithin(space.node(placeId), node))
  const held = found.flatMap(({ id }) => rows.allocation(id) ?? [])
  return (held.length > 1 ? held.find(one => fits(context, one, wanted)) : null) ?? held[0] ?? null
}

/** What the holder received in a network that has since been merged into another, or deleted without its addresses. */
export function heldInFormerNetwork(
  context: CommandContext,
  { holder: name, networkId, place }: CreateAllocationCommand,
): Allocation | null {
  if (name === undefined || 'rangeId' in place || 'address' in place) return null
  if (context.space.nodeOfClaims(networkId) !== null) return null
  const [row] = allocationsRequestedIn(context, name, networkId)
  return row === undefined ? null : context.rows.allocation(row.id)
}

/** Leaves out the blocks of a deleted pool, which have rows until the `sweep` command releases them. */
function allocationsRequestedIn(
  { rows, space }: CommandContext,
  name: string,
  networkId: number,
): HolderRow[] {
  return rowsRequestedIn(rows.holders, { name, kind: 'allocation' }, networkId).filter(
    ({ placeId }) => space.nodeOfClaims(placeId) !== null,
  )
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

/** The network that the holder received from that parent, wherever it is now, or else its child of that parent. */
export function heldNetwork(
  { rows, space }: CommandContext,
  name: string,
  { parentId, prefixLength }: { readonly parentId: number; readonly prefixLength: number },
): Network | null {
  const parent = space.node(parentId)
  const held = rows.holders.named(name, 'network', null)
  const requested = held.find(row => wasRequestedIn(row, parentId))
  if (requested !== undefined) return space.node(requested.id)?.network ?? null
  if (parent === null) return null
  const inside = held.flatMap(({ id, isTraced }) => {
    const node = space.node(id)
    const isFound = isTraced ? node?.parent === parent : isWithin(node?.parent ?? null, parent)
    return isFound && node !== null ? [node] : []
  })
  const node =
    inside.find(one => one.parent === parent) ??
    inside.find(one => one.network.prefixLength === prefixLength) ??
    inside[0]
  return node?.network ?? null
}

/**
 * For a request that offers several networks: those in which it would find one of these rows, in groups. The networks
 * that earlier requests named come first.
 */
export function* homesOf(
  { space }: CommandContext,
  held: readonly HolderRow[],
): Generator<readonly NetworkNode[]> {
  const outwards = (nodes: readonly NetworkNode[]) => [
    ...new Set(nodes.flatMap(({ parent }) => parent ?? [])),
  ]
  const homes = (some: readonly HolderRow[]) =>
    some.flatMap(({ kind, placeId }) => {
      const node = space.node(placeId)
      return (kind === 'network' ? node?.parent : node) ?? []
    })
  const live = held.filter(({ placeId }) => space.nodeOfClaims(placeId) !== null)
  yield live.flatMap(({ requestedIn = [] }) => requestedIn.flatMap(id => space.node(id) ?? []))
  yield homes(live)
  const untraced = homes(live.filter(({ isTraced }) => !isTraced))
  for (let nodes = outwards(untraced); nodes.length > 0; nodes = outwards(nodes)) yield nodes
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
