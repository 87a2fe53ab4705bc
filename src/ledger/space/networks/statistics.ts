// A network's exact statistics. All come from memory except `lastAllocated`, which needs a database read.
import type { NetworkStatistics } from '../../core/entities.js'
import type { LedgerRows } from '../../core/ports.js'
import { figuresOf } from './network-figures.js'
import { gatewayOf, type NetworkNode } from './network-node.js'

/** O(log n), plus one database read for `lastAllocated`. */
export function statisticsOf(
  node: NetworkNode,
  rows: Pick<LedgerRows, 'highestClaim'>,
  firstAvailable: bigint | null,
): NetworkStatistics {
  const networkId = node.network.id
  const highestClaimed = rows.highestClaim(networkId)?.last ?? null
  // The gateway counts as allocated, unless an allocation or a hold already has its address.
  const gateway = node.gatewayCountsAsAllocated ? gatewayOf(node.network) : null
  const isGatewayHighest = gateway !== null && (highestClaimed === null || gateway > highestClaimed)
  return {
    networkId,
    ...figuresOf(node),
    firstAvailable,
    lastAllocated: isGatewayHighest ? gateway : highestClaimed,
  }
}
