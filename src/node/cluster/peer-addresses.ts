// Decides which nodes this node dials, and at which addresses.
import { type ClusterIdentity, knownAddressOf, type Member } from '../../ledger/index.js'
import type { ClusterBootstrap, PeerAddress } from '../../raft/index.js'

export type AddressSources = {
  readonly self: PeerAddress
  readonly bootstrap: Pick<ClusterBootstrap, 'peers'>
  /** null until the replicated state has a member list. */
  readonly cluster: ClusterIdentity | null
  /** The `nodes` option. */
  readonly configured: readonly PeerAddress[]
  /** Addresses of the cluster that this node was restored from. */
  readonly formerAddresses: readonly string[]
}

/**
 * Takes peer addresses from the replicated member list, falling back to configured or discovered addresses. The
 * fallbacks are also tried as alternatives: if many nodes move at once, there is no leader to update the list.
 */
export function peersToDial(sources: AddressSources): PeerAddress[] {
  const { self, bootstrap, cluster, formerAddresses } = sources
  const members = cluster?.members ?? []
  const discovered = bootstrap.peers()
  // The configuration of a restored node may still list the old cluster, whose ids its new members get.
  const configured = sources.configured.filter(node => !formerAddresses.includes(node.raftAddress))
  const exchanged = possiblyExchangedAddresses(sources)
  const skippedIds = [self.nodeId, ...(cluster?.removed ?? []), ...displacedNodeIds(members)]
  const nodeIds = new Set([...discovered, ...members].map(({ nodeId }) => nodeId))
  return [...nodeIds].flatMap(nodeId => {
    if (skippedIds.includes(nodeId)) return []
    const member = members.find(each => each.nodeId === nodeId)
    const addressIn = (nodes: readonly PeerAddress[]): string =>
      nodes.find(node => node.nodeId === nodeId)?.raftAddress ?? ''
    const expected = member?.raftAddress ? knownAddressOf(member) : addressIn(discovered)
    const candidates = new Set([
      expected,
      addressIn(configured),
      addressIn(discovered),
      ...exchanged,
    ])
    candidates.delete('')
    // A member that had this node's address has moved or is being replaced, so only its other addresses are tried.
    candidates.delete(self.raftAddress)
    const [raftAddress, ...otherAddresses] = candidates
    if (raftAddress === undefined) return []
    const isAwaited = member?.invited === true && member.dataUuid === null
    return [{ nodeId, raftAddress, otherAddresses, isAwaited }]
  })
}

/**
 * If this node has moved to another member's address, any member may now be at any recorded address, most likely at
 * the one that this node has left. They are tried until this node's move is recorded. The handshake checks who answers.
 */
function possiblyExchangedAddresses({ self, cluster, configured }: AddressSources): string[] {
  const members = cluster?.members ?? []
  const own = members.find(({ nodeId }) => nodeId === self.nodeId)
  // A node without a line in `nodes` knows only its listen address, which may differ from the recorded one anyway.
  const isListed = configured.some(({ nodeId }) => nodeId === self.nodeId)
  if (own === undefined || !isListed || own.raftAddress === self.raftAddress) return []
  const others = members.filter(member => member !== own).map(knownAddressOf)
  const hasDisplacedMember = others.includes(self.raftAddress) || others.includes('')
  return hasDisplacedMember ? [knownAddressOf(own), ...others] : []
}

/** Members whose replacement has connected from the same address, as after losing the disk of a machine. */
function displacedNodeIds(members: readonly Member[]): readonly number[] {
  // An added member has no `dataUuid` until it first connects.
  const contactedMembers = members.filter(({ dataUuid }) => dataUuid !== null)
  return members
    .filter(({ nodeId, leaving, raftAddress }) => {
      const isSuccessor = (other: Member) =>
        other.replaces === nodeId && other.raftAddress === raftAddress
      return leaving === true && contactedMembers.some(isSuccessor)
    })
    .map(({ nodeId }) => nodeId)
}
