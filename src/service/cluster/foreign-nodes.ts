// What the status says of nodes that know the cluster's secret, and are not its members.
import type { ForeignNode } from '../../gateway/index.js'
import type { Attention } from './attention.js'
import type { MemberReport } from './health.js'

/** Each once, however many members have met it. */
export function foreignNodesOf(reports: readonly MemberReport[]): ForeignNode[] {
  const met = reports.flatMap(({ facts }) => facts?.foreignNodes ?? [])
  // The last entry of a name is kept, so that a stopped clone does not hide its serving twin.
  met.sort((left, right) => Number(right.kind === 'stopped') - Number(left.kind === 'stopped'))
  const byName = new Map(
    met.map(node => [`${node.clusterUuid} ${node.nodeId} ${node.raftAddress}`, node]),
  )
  return [...byName.values()].sort((left, right) => left.nodeId - right.nodeId)
}

export function foreignNodeTrouble(foreign: ForeignNode): Attention {
  const { nodeId, raftAddress, clusterUuid, kind, isSibling, hasYielded } = foreign
  const node = `Node ${nodeId} at ${raftAddress}`
  if (hasYielded) {
    const message = `${node} was restored, recovered or started with an empty data directory, and serves nothing because it found a working cluster. To make it a member, run the commands that it has printed. See docs/operate/split-brain.md.`
    return { code: 'former-member', nodeId, message }
  }
  if (kind === 'stopped' && isSibling) {
    const message = `${node} was restored or recovered too, and serves nothing, as this cluster lacks nothing that it has. Make it a member, by the lines that it has printed.`
    return { code: 'former-member', nodeId, message }
  }
  if (kind === 'stopped') {
    const message = `${node} has come back, and serves nothing, as the cluster was recovered without it. Stop it, and take it out of the balancer. Keep its data directory: it may have writes that this cluster lacks. If the recovery was a mistake, see ipam cluster resume in docs/operate/recover.md#undo-a-mistaken-recovery.`
    return { code: 'former-member', nodeId, message }
  }
  const origin = {
    recovered: 'which was recovered from this one',
    former: 'from which this one was recovered or restored',
    other: 'which knows the secret of this one, as after a restore',
    sibling: 'which was restored or recovered from the same cluster as this one',
  }[isSibling ? 'sibling' : kind]
  const message = `${node} runs in another cluster (${clusterUuid}), ${origin}. Both can hand out the same addresses. Stop one of the two, and take it out of the balancer; see docs/operate/split-brain.md#resolve-a-split-brain.`
  return { code: 'two-clusters', nodeId, message }
}

export function unconfirmedAddressTrouble({ nodeId, facts }: MemberReport): Attention[] {
  if (facts?.unconfirmedAddress === undefined) return []
  const message = `Node ${nodeId} was restored or recovered, but cannot reach itself at its configured address ${facts.unconfirmedAddress}, as can happen behind NAT. It has therefore not looked for other restored or recovered nodes, which would allocate the same addresses. Make sure that only one such node runs, and then add the other machines to it. In a restore drill, ignore this warning.`
  return [{ code: 'address-unconfirmed', nodeId, message }]
}

/** One for each id, however many members have refused a copy of it. */
export function copyTrouble(reports: readonly MemberReport[]): Attention[] {
  const copies = reports.flatMap(({ facts }) => facts?.copies ?? [])
  const nodeIds = [...new Set(copies.map(({ nodeId }) => nodeId))].sort((a, b) => a - b)
  return nodeIds.map(nodeId => {
    const ofNode = copies.filter(copy => copy.nodeId === nodeId)
    const member = [...new Set(ofNode.map(copy => copy.memberAddress))].join(' or ')
    const copy = [...new Set(ofNode.map(copy => copy.copyAddress))].join(' and ')
    const message = `Node ${nodeId} is at ${member}. A second process with its id, at ${copy}, is refused as a copy. Stop it: out of reach of this cluster, copies can hand out the same addresses. See docs/operate/split-brain.md#cloned-machines-a-copy-of-a-node.`
    return { code: 'copy', nodeId, message }
  })
}
