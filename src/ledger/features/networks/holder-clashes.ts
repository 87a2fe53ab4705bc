// A network keeps its holder when its parent changes, so a change of the tree is refused if it would give one parent two
// children with the same holder. Networks without a parent have no place in which to clash.

import { checkNoClash } from '../../core/claims/holders.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Refused } from '../../core/decision.js'
import type { Network } from '../../core/entities.js'
import type { VrfCidr } from '../../core/vrf-cidr.js'
import { networkRange, rangeContains } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { relatedNetworksOf } from '../../space/networks/tree-queries.js'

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

function heldAmong(nodes: readonly NetworkNode[], leaving: readonly NetworkNode[]): Network[] {
  const gone = new Set(leaving)
  return nodes
    .filter(node => node.network.holders !== undefined && !gone.has(node))
    .map(({ network }) => network)
}
