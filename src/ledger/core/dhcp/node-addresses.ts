// The addresses of the cluster's own nodes, as far as the ledger knows them. It does not look names up.

import { HINT_VERSION } from '../../declarations/command-versions.js'
import { type Address, formatAddress, parseAddress } from '../../space/address/address-text.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { CommandContext } from '../command-context.js'
import type { Allocation } from '../entities.js'
import type { ClusterIdentity } from '../ports.js'

type NodeAddress = Address & { readonly nodeId: number }

/** Every allocation asks. The list of members is replaced when it changes. */
const known = new WeakMap<object, readonly NodeAddress[]>()

export function nodeAddressesOf(
  cluster: Pick<ClusterIdentity, 'members'> | null,
): readonly NodeAddress[] {
  if (cluster === null) return []
  const cached = known.get(cluster.members)
  if (cached !== undefined) return cached
  const found = cluster.members.flatMap(({ nodeId, raftAddress, apiAddress, dhcp }) => {
    const hosts = [raftAddress, apiAddress].map(text =>
      text.replace(/^(?:\w+:\/\/)?\[?|\]?:\d+\/?$/g, ''),
    )
    const texts = new Set(
      [...hosts, ...(dhcp?.addresses ?? [])].map(text => text.replace(/\/.*/, '')),
    )
    return [...texts]
      .flatMap(text => parseAddress(text) ?? [])
      .map(address => ({ ...address, nodeId }))
  })
  known.set(cluster.members, found)
  return found
}

/** A block is meant to have hosts in it. */
export function warnOfNodeAddress(context: CommandContext, claim: Allocation): void {
  if (context.version < HINT_VERSION || claim.vrfId !== DEFAULT_VRF_ID || claim.kind === 'block')
    return
  for (const { family, value, nodeId } of nodeAddressesOf(context.state.cluster))
    if (family === claim.family && claim.first <= value && value <= claim.last)
      context.warn({ code: 'address-of-node', ip: formatAddress(family, value), node: nodeId })
}
