// The bootstrap decision, as a pure function of local data and the peers seen.
//
// The node with the lowest id decides. It waits until every listed node is connected, empty and has the same list, then
// records the initial members, each with the UUID of its data directory. This record is called `beginning`, and the
// others adopt it. If each node decided for itself, one might see a peer's old disk and another its new disk, and two
// clusters could form.
import type { NodeId } from '../core/index.js'
import type { BootstrapMember } from '../data-directory/identity.js'
import { rejoinRemedy } from '../data-directory/remedy.js'
import type { ListedNode, NodeIdentity } from '../ws-transport/identity.js'
import type { PeerRefusal } from '../ws-transport/peer-policy.js'
import { describeNodeListDifferences } from './node-list-differences.js'
import { sameMembers } from './same-members.js'

export type BootstrapConfig = {
  /** `nodes` of the configuration, ascending by id; a single node lists itself. With `join`, at most its own line. */
  readonly listed: readonly ListedNode[]
  /** The node was started with --join, to be added to an existing cluster. */
  readonly join: boolean
}

/** This node's addresses and the state of its data directory. */
export type LocalNodeData = {
  readonly nodeId: NodeId
  readonly dataUuid: string
  readonly raftAddress: string
  readonly apiAddress: string
  /** No entry, no snapshot, no term and no vote on disk. */
  readonly logEmpty: boolean
  /** The recorded initial members; null before bootstrap. */
  readonly beginning: readonly BootstrapMember[] | null
}

/** A peer's latest identity. `refusal` is set if either side refused the other. */
export type KnownPeer = {
  readonly peer: NodeIdentity
  /** False after a link broke, in which case `peer` may be stale. */
  readonly present: boolean
  readonly refusal: (PeerRefusal & { readonly by: 'us' | 'them' }) | null
}

/**
 * `member`: the bootstrap record is on disk and Raft may run.
 * `gathering`: an empty node of a new cluster, which must not vote yet.
 * `waiting`: an existing cluster must add this node, or its data is unusable.
 */
export type BootstrapState =
  | { readonly type: 'member'; readonly members: readonly BootstrapMember[] }
  | {
      readonly type: 'gathering'
      /** Listed nodes that are currently unreachable. Bootstrap needs all of them. */
      readonly missing: readonly NodeId[]
      /** Why the connected nodes cannot bootstrap, as full sentences. */
      readonly problems: readonly string[]
    }
  | { readonly type: 'waiting'; readonly reason: string }

/** `record`: write the members to disk; then this node is a member. */
export type BootstrapDecision =
  BootstrapState | { readonly type: 'record'; readonly members: readonly BootstrapMember[] }

export function decideBootstrap(
  config: BootstrapConfig,
  own: LocalNodeData,
  knownPeers: ReadonlyMap<NodeId, KnownPeer>,
): BootstrapDecision {
  if (own.beginning !== null) return { type: 'member', members: own.beginning }
  if (!own.logEmpty)
    return waiting(`this node has a log but no record of how its cluster began. ${rejoinRemedy}`)
  return (
    decideForExistingCluster(own, [...knownPeers.values()]) ??
    (config.join
      ? waiting(joinReason(own.nodeId))
      : decideForNewCluster(config.listed, own, knownPeers))
  )
}

function joinReason(nodeId: NodeId): string {
  return `this node has no data and, with --join or join: true, waits to be added. If it is new and was not invited: on a member, ipam cluster add ${nodeId} ADDRESS. If it has lost its data: on a member, ipam cluster invite --replace ${nodeId}, or ipam restore if none is left`
}

/** Decides based on peers that already belong to a cluster. Returns null if there are none. */
function decideForExistingCluster(
  own: LocalNodeData,
  knownPeers: readonly KnownPeer[],
): BootstrapDecision | null {
  const permanentRefusal = findPermanentRefusal(knownPeers)
  if (permanentRefusal !== null) return waiting(permanentRefusal.message)
  const bootstrapped = knownPeers.filter(({ peer }) => peer.beginning !== null)
  for (const { peer } of bootstrapped) {
    const binding = peer.beginning?.find(member => member.nodeId === own.nodeId)
    if (binding !== undefined && binding.dataUuid !== own.dataUuid)
      return waiting(wrongDataDirectoryMessage(own.nodeId))
  }
  // A member accepts only nodes of its own cluster, so a peer that accepted us has the right record.
  const records = bootstrapped.flatMap(({ peer, refusal }) =>
    refusal === null ? [peer.beginning] : [],
  )
  const members = records[0]
  if (members) {
    const agreed = records.every(record => record !== null && sameMembers(record, members))
    if (agreed) return { type: 'record', members }
    return waiting(
      'the peers belong to different clusters; correct the addresses of this node’s peers',
    )
  }
  const peerWithData = knownPeers.find(({ peer }) => peer.beginning !== null || !peer.logEmpty)
  if (peerWithData === undefined) return null
  return waiting(
    `node ${peerWithData.peer.nodeId} has data, so the cluster exists; add this node to it: ipam cluster add ID ADDRESS`,
  )
}

const PERMANENT_REFUSALS: ReadonlySet<string> = new Set([
  'other-data',
  'removed',
  'program-too-old',
])

/** A member's refusal that will not change while this data directory and program stay the same. */
export function findPermanentRefusal(knownPeers: readonly KnownPeer[]): PeerRefusal | null {
  for (const { refusal } of knownPeers) {
    if (refusal?.by !== 'them') continue
    if (PERMANENT_REFUSALS.has(refusal.code))
      return { code: refusal.code, message: refusal.message }
  }
  return null
}

export function wrongDataDirectoryMessage(nodeId: NodeId): string {
  return `the cluster knows node ${nodeId} with another data directory (a wiped, copied or restored disk). ${rejoinRemedy}`
}

/** Handles a new cluster, in which no peer seen so far has data. */
function decideForNewCluster(
  listed: readonly ListedNode[],
  own: LocalNodeData,
  knownPeers: ReadonlyMap<NodeId, KnownPeer>,
): BootstrapDecision {
  if (!listed.some(node => node.nodeId === own.nodeId))
    return waiting(`node ${own.nodeId} is not on the nodes list; to be added, start it with --join`)
  const problems = [
    ...[...knownPeers.values()].flatMap(({ peer }) =>
      describeNodeListDifferences(own.nodeId, listed, peer),
    ),
    ...copiedDirectoryProblems(own, knownPeers),
  ]
  const missing: NodeId[] = []
  const members: BootstrapMember[] = []
  for (const { nodeId, raftAddress, apiAddress } of listed) {
    const peer = knownPeers.get(nodeId)
    const isOwn = nodeId === own.nodeId
    if (!isOwn && (!peer?.present || peer.refusal !== null)) missing.push(nodeId)
    const dataUuid = isOwn ? own.dataUuid : peer?.peer.dataUuid
    if (dataUuid !== undefined) members.push({ nodeId, raftAddress, apiAddress, dataUuid })
  }
  const isLowestId = listed[0]?.nodeId === own.nodeId
  if (isLowestId && missing.length === 0 && problems.length === 0)
    return { type: 'record', members }
  return { type: 'gathering', missing, problems }
}

/** Reports a data directory that appears under two node ids. It was copied, and must not vote twice. */
function copiedDirectoryProblems(
  own: LocalNodeData,
  knownPeers: ReadonlyMap<NodeId, KnownPeer>,
): string[] {
  const owners = new Map([[own.dataUuid, own.nodeId]])
  const problems: string[] = []
  for (const { peer } of knownPeers.values()) {
    const owner = owners.get(peer.dataUuid)
    if (owner === undefined) owners.set(peer.dataUuid, peer.nodeId)
    else
      problems.push(
        `nodes ${owner} and ${peer.nodeId} have the same data directory; delete the copy and start that node again`,
      )
  }
  return problems
}

function waiting(reason: string): BootstrapState {
  return { type: 'waiting', reason }
}
