// A network keeps its holder when its parent changes, so a change of the tree is refused if it would give one parent two
// children with the same holder. Networks without a parent have no place in which to clash.

import { holdersOf } from '../../core/claims/holder.js'
import { checkNoClash } from '../../core/claims/holders.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import type { Allocation, Network } from '../../core/entities.js'
import type { VrfCidr } from '../../core/vrf-cidr.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'
import { byFirstAddress } from './reshape-contents.js'

/** For a new network without a parent. Any other takes its children from one parent, where they did not clash. */
export function checkRootsMayMeet(
  { space }: CommandContext,
  { vrfId, cidr }: VrfCidr,
): Refused | null {
  return checkNoClash(relatedNetworksOf(space, vrfId, cidr, Number.POSITIVE_INFINITY).inside)
}

/** For a network that is to be deleted: its children go to its parent. */
export function checkChildrenMayRise(node: NetworkNode): Refused | null {
  const rising = heldAmong(node.children, [])
  if (node.parent === null || rising.length === 0) return null
  return checkNoClash([...heldAmong(node.parent.children, [node]), ...rising])
}

/** For a resize, merge or move, after which `target` stands for the sources. */
export function checkChildrenMayRegroup(
  { space }: CommandContext,
  sources: readonly NetworkNode[],
  target: Network,
): Refused | null {
  let { parent } = space.locate(target.vrfId, target)
  while (parent !== null && sources.includes(parent)) parent = parent.parent
  const neighbours = [
    ...(parent?.children ?? space.roots(target.vrfId, target.family)),
    ...sources.flatMap(({ children }) => children),
  ]
  const held = heldAmong(neighbours, sources)
  const range = networkRange(target)
  const isInside = (network: Network) => rangeContains(range, networkRange(network))
  const beside = parent === null ? [] : [...held.filter(network => !isInside(network)), target]
  return checkNoClash(held.filter(isInside)) ?? checkNoClash(beside)
}

/** For the claims that come together in the target. Those that stay in it are found by the names of the others. */
export function checkClaimsMayMeet(
  { rows }: CommandContext,
  sources: readonly NetworkNode[],
  target: Network,
  claims: readonly Allocation[],
): Refused | null {
  const isLive = ({ status }: Allocation) => status === 'allocated'
  const arriving = claims.filter(isLive)
  const rivalIds = new Set(
    arriving
      .flatMap(holdersOf)
      .flatMap(name => rows.holders.named(name, 'allocation', target.id))
      .map(({ id }) => id),
  )
  for (const { id } of arriving) rivalIds.delete(id)
  const rivals = [...rivalIds].flatMap(id => rows.allocation(id) ?? [])
  // The order decides which of two claims the refusal names.
  const ranks = new Map(sources.map(({ network }, rank) => [network.id, rank]))
  const rankOf = ({ networkId }: Allocation) => ranks.get(networkId) ?? sources.length
  return checkNoClash(
    [...arriving, ...rivals].sort((a, b) => rankOf(a) - rankOf(b) || byFirstAddress(a, b)),
  )
}

function heldAmong(nodes: readonly NetworkNode[], leaving: readonly NetworkNode[]): Network[] {
  const gone = new Set(leaving)
  return nodes
    .filter(node => node.network.holders !== undefined && !gone.has(node))
    .map(({ network }) => network)
}
