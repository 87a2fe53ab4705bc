// The part of the identity file that the split-brain rules use, and every change that is made to it.
import { assert } from '../lib/index.js'

/** A node of the cluster that serves in place of this node's. */
export type RecoveredNode = {
  readonly clusterUuid: string
  readonly nodeId: number
  readonly raftAddress: string
  /** Set if both clusters were made from the same old one. */
  readonly sibling?: JoinTarget
  /** Set if this node has yielded to a working cluster. With neither field, that cluster was recovered from this node's. */
  readonly working?: JoinTarget
  /** Set with `working` if this node had founded a cluster, instead of being restored or recovered. */
  readonly yieldedAsFounder?: true
}

/** What a node that has yielded needs in order to join the other cluster. */
export type JoinTarget = {
  readonly apiAddress: string
  /** The ID under which this node can join. */
  readonly freeId: number
  /** The member that the other cluster expects at this node's address. */
  readonly replaces?: number
}

/** The cluster from whose data a restore or a recovery has made this node's. */
export type OldCluster = {
  readonly clusterUuid: string
  /** The last entry that was taken over. */
  readonly term: number
  readonly index: number
  readonly members: readonly { readonly nodeId: number; readonly raftAddress: string }[]
  /** Removed members count too. */
  readonly highestId: number
  readonly isRecovered: boolean
}

export type StoredIdentity = {
  /** Number of daemon starts on this directory, including this one. Used as the session number of commands. */
  readonly startCount: number
  /** While this is set, the node serves nothing. */
  readonly stoppedBy?: RecoveredNode
  /**
   * UUIDs of clusters that never stop this node: the administrator has overridden them with `cluster resume` or
   * `cluster recover --force`, or this node's cluster has had a leader beside them.
   */
  readonly ignoredRecoveries?: readonly string[]
  /** After a restore: the Raft addresses of the backup's members, whose cluster may still run. */
  readonly formerAddresses?: readonly string[]
  readonly oldCluster?: OldCluster
  /**
   * Equals `startCount` until a client first writes to a restored or recovered node. It is no flag, because an earlier
   * release would leave a flag as it is; its starts leave this count behind.
   */
  readonly unusedAtStart?: number
  /**
   * The same count for a node that founded its cluster alone, which also ends with a second member. It is a separate
   * field because release 1.4.0 would advance `unusedAtStart` on such a node without ever recording a write.
   */
  readonly unusedFounderAtStart?: number
}

export type IdentityChange =
  | { readonly type: 'started' }
  | { readonly type: 'founded' }
  | { readonly type: 'used' }
  | { readonly type: 'stopped'; readonly by: RecoveredNode }
  | { readonly type: 'ignored'; readonly clusterUuid: string }
  // The administrator's commands, which run while the node is off.
  | { readonly type: 'restored'; readonly oldCluster: OldCluster }
  | { readonly type: 'recovered'; readonly isForced?: boolean }
  | { readonly type: 'resumed' }

/** Whether the node was restored, was recovered or founded its cluster alone, and has not been used since. */
export function isUnused(identity: StoredIdentity): boolean {
  return identity.unusedAtStart === identity.startCount || isUnusedFounder(identity)
}

/** Whether the node founded its cluster alone, and that cluster has had neither a client write nor a second member. */
export function isUnusedFounder({ unusedFounderAtStart, startCount }: StoredIdentity): boolean {
  return unusedFounderAtStart === startCount
}

export function isIgnored(identity: StoredIdentity, clusterUuid: string | null): boolean {
  return clusterUuid !== null && identity.ignoredRecoveries?.includes(clusterUuid) === true
}

/** Returns the changed identity. Fields that these rules do not know are kept. */
export function changeIdentity<T extends StoredIdentity>(identity: T, change: IdentityChange): T {
  switch (change.type) {
    case 'started': {
      const startCount = identity.startCount + 1
      if (isUnusedFounder(identity))
        return { ...identity, startCount, unusedFounderAtStart: startCount }
      return { ...identity, startCount, ...(isUnused(identity) && { unusedAtStart: startCount }) }
    }
    case 'founded':
      return { ...identity, unusedFounderAtStart: identity.startCount }
    case 'used':
      return without(without(identity, 'unusedAtStart'), 'unusedFounderAtStart')
    case 'stopped':
      return { ...identity, stoppedBy: change.by }
    case 'ignored':
      return ignoring(identity, change.clusterUuid)
    case 'restored': {
      const { oldCluster } = change
      const formerAddresses = oldCluster.members.map(member => member.raftAddress)
      return { ...identity, formerAddresses, oldCluster, unusedAtStart: identity.startCount }
    }
    case 'recovered': {
      // A recovery stores `oldCluster` in an earlier step, so that it can be interrupted and run again.
      const { oldCluster, startCount } = identity
      // What the old cluster had decided about other clusters does not apply to the new one.
      const fresh = {
        ...without(without(identity, 'stoppedBy'), 'ignoredRecoveries'),
        unusedAtStart: startCount,
      }
      return change.isForced && oldCluster ? ignoring(fresh, oldCluster.clusterUuid) : fresh
    }
    case 'resumed':
      if (identity.stoppedBy === undefined) return identity
      return ignoring(without(identity, 'stoppedBy'), identity.stoppedBy.clusterUuid)
  }
}

function ignoring<T extends StoredIdentity>(identity: T, clusterUuid: string): T {
  const ignoredRecoveries = [...new Set([...(identity.ignoredRecoveries ?? []), clusterUuid])]
  return { ...identity, ignoredRecoveries }
}

function without<T extends StoredIdentity>(
  identity: T,
  field: Exclude<keyof StoredIdentity, 'startCount'>,
): T {
  const copy = { ...identity }
  delete copy[field]
  return copy
}

type OldState = {
  readonly cluster:
    | (Pick<OldCluster, 'clusterUuid' | 'members'> & {
        readonly removed?: readonly number[] | undefined
      })
    | null
  readonly applied: Pick<OldCluster, 'term' | 'index'>
}

export function oldClusterOf(
  { cluster, applied }: OldState,
  how: 'restored' | 'recovered',
): OldCluster {
  assert(cluster !== null, 'a new cluster is made from the state of an old one')
  return {
    clusterUuid: cluster.clusterUuid,
    term: applied.term,
    index: applied.index,
    members: cluster.members.map(({ nodeId, raftAddress }) => ({ nodeId, raftAddress })),
    highestId: Math.max(
      1,
      ...cluster.members.map(({ nodeId }) => nodeId),
      ...(cluster.removed ?? []),
    ),
    isRecovered: how === 'recovered',
  }
}
