// A dry run of `ipam cluster recover`, which turns one node into a new cluster after quorum is lost. It reports what
// this node holds, so that operators can compare the surviving nodes.
import { resolve } from 'node:path'
import { parseHostPort } from '../../config/index.js'
import { isPeerPortAnswering, type PeerAddress } from '../../raft/index.js'
import type { OfflineState } from '../../store/index.js'
import { checkDirectory } from './check-directory.js'
import { loadRecoverableNode } from './recover-directory.js'

const ANSWER_MS = 3_000

export type RecoveryPlan = {
  readonly nodeId: number
  readonly clusterId: number
  readonly clusterUuid: string
  /** The other members, which the recovered cluster will no longer accept. */
  readonly others: readonly number[]
  readonly appliedIndex: number
  /** The cluster's time at that entry, ms since 1970. */
  readonly appliedTimeMs: number
  /** Last entry that this node knows to be committed; 0 = unknown. */
  readonly committedIndex: number
  readonly lastIndex: number
  readonly lastTerm: number
  /** An earlier recovery was interrupted; the directory is unusable until it is rerun. */
  readonly unfinished: boolean
  /** The members that had no vote, as far as this node knows. It may be one of them. */
  readonly nonVoters: readonly number[]
}

/** @throws a readable error when there is nothing to recover, or the directory is damaged */
export async function planRecovery(path: string): Promise<RecoveryPlan> {
  const directory = resolve(path)
  const { identity, offlineState } = await loadRecoverableNode(directory)
  const unfinished = identity.recovering !== undefined
  const { log, state, findings } = await checkDirectory(directory)
  const damage = [
    ...findings,
    ...(log.state === 'damaged' ? [log.damage.message] : []),
    ...state.findings.map(({ message }) => message),
  ]
  if (!unfinished && damage.length > 0)
    throw new Error(
      `Node ${identity.nodeId} is damaged and cannot be recovered: ${damage[0]} Recover another node, or restore a backup.`,
    )
  const { applied, cluster } = offlineState
  const soundLog = log.state === 'sound' ? log : null
  const isLogAheadOfState = (soundLog?.lastIndex ?? 0) > applied.index
  return {
    nodeId: identity.nodeId,
    clusterId: cluster?.clusterId ?? 0,
    clusterUuid: cluster?.clusterUuid ?? '',
    others: (cluster?.members ?? [])
      .map(member => member.nodeId)
      .filter(nodeId => nodeId !== identity.nodeId),
    appliedIndex: applied.index,
    appliedTimeMs: offlineState.timeMs,
    committedIndex: Math.max(applied.index, soundLog?.hardState.commit ?? 0),
    lastIndex: isLogAheadOfState ? (soundLog?.lastIndex ?? 0) : applied.index,
    lastTerm: isLogAheadOfState ? (soundLog?.lastTerm ?? 0) : applied.term,
    unfinished,
    nonVoters: nonVotersOf(offlineState),
  }
}

/** Raft's membership decides, because a promotion or demotion in the address book may not have taken effect. */
function nonVotersOf({ cluster, membership }: OfflineState): number[] {
  const voters = [...(membership?.voters ?? []), ...(membership?.votersOutgoing ?? [])]
  return (cluster?.members ?? []).map(({ nodeId }) => nodeId).filter(id => !voters.includes(id))
}

/**
 * The other members that are not lost after all.
 * @param configured `nodes` of the configuration, which has the new addresses of members that have moved
 */
export async function findAnsweringMembers(
  path: string,
  configured: readonly PeerAddress[],
): Promise<PeerAddress[]> {
  const { identity, offlineState } = await loadRecoverableNode(resolve(path))
  const others = (offlineState.cluster?.members ?? []).filter(
    ({ nodeId }) => nodeId !== identity.nodeId,
  )
  const moved = configured.filter(node =>
    others.some(other => other.nodeId === node.nodeId && other.raftAddress !== node.raftAddress),
  )
  const answers = [...others, ...moved].map(async member => {
    const address = parseHostPort(member.raftAddress)
    return address !== null && (await isPeerPortAnswering(address, ANSWER_MS)) ? [member] : []
  })
  return (await Promise.all(answers)).flat()
}
