// Makes a network's first and last address usable for hosts, or keeps them from hosts again.

import type { Network } from '../../core/entities.js'
import { rangeSize, usableRange } from '../address/range.js'
import { type NetworkNode, nodeAt } from './network-node.js'
import { isInReserved } from './reserved-ranges.js'

/** The addresses that only `allUsable` gives to hosts. */
export function edgesOf({ network, range }: NetworkNode): bigint[] {
  const { first, last } = usableRange({ ...network, allUsable: false })
  return [range.first, range.last].filter(edge => edge < first || edge > last)
}

/**
 * Adjusts free space and counters to a change of `allUsable`. No host may have an edge.
 * @param inLiveBlocks the edges that lie in a live block of the network's pool
 */
export function switchEdges(
  node: NetworkNode,
  network: Network,
  inLiveBlocks: readonly bigint[],
): void {
  const step = network.allUsable ? 1n : -1n
  for (const edge of edgesOf(node)) {
    if (nodeAt(node.children, edge) !== null) node.childUsableCount += step
    else if (inLiveBlocks.includes(edge)) node.allocated += step
    // A pool's edges are free for blocks either way.
    else if (network.pool === null && !isInReserved(node, edge))
      node.space[network.allUsable ? 'release' : 'take'](edge, edge)
  }
  node.usable = usableRange(network)
  node.usableSize = rangeSize(node.usable)
}
