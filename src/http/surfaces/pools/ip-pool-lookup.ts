// Looks up the IP pool named in the path, and lists its blocks.
import type { Allocation, Network } from '../../../ledger/index.js'
import type { Call } from '../../call.js'
import type { InnerListSource } from '../../lists/lists.js'
import { poolNameOf, poolNotFound } from '../../request/pool-names.js'
import { Block } from '../../resources/ip-pools.js'

export const IP_POOLS_PATH = '/api/v1/ip-pools'
export const IP_POOLS_DOCS_TAG = 'IP pools'

/** @returns the pool's network @throws Refused */
export function findIpPool(call: Call): Network {
  const name = poolNameOf(call, 'ip')
  const network = call.view.reads.pool(name)
  if (network === null) throw poolNotFound('ip', name)
  return network
}

/** The pool's blocks, as a list inside a JSON object. The caller adds `head`, the JSON that precedes the list. */
export function blockListSource(
  call: Call,
  network: Network,
): Omit<InnerListSource<Allocation>, 'head'> {
  const { reads, scans } = call.view
  return {
    count: () => reads.blockCount(network.id),
    page: page => reads.blockPage(network.id, page),
    scan: signal => scans.blocks(network.id, signal),
    // Blocks in a pool always have a `blockId`.
    idOf: block => block.blockId ?? 0,
    render: block => Block.toJson(block, network),
  }
}
