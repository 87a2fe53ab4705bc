// Checks whether a majority of a set of voters could store a new entry, as seen by the leader. Used when a membership
// change is requested, and again when it is carried out.
import { canStore, keepsUp, type LogProgress } from '../lib/index.js'

/** A set of voters of which no majority is live, which means able to store an entry. */
export type QuorumRisk = {
  readonly voters: readonly number[]
  readonly live: readonly number[]
  /** The voters that are not live although they answer. */
  readonly behind: readonly number[]
}

export type QuorumEvidence = {
  readonly progress: readonly LogProgress[]
  /**
   * If set, a voter counts only once it has stored this entry. A disk that has just begun to hang looks healthy for some
   * seconds, and for as long as the cluster is idle.
   */
  readonly probeIndex?: number
}

/** Returns null if a majority of the voters is live. */
export function quorumRisk(
  voters: readonly number[],
  { progress, probeIndex = 0 }: QuorumEvidence,
): QuorumRisk | null {
  return riskAmong(voters, progress, peer => canStore(peer) && peer.match >= probeIndex)
}

/** The quorum risk of removing a node; null if there is none or the node is not a voter. */
export function quorumRiskOfRemoving(
  removedId: number,
  voters: readonly number[],
  evidence: QuorumEvidence,
): QuorumRisk | null {
  if (!voters.includes(removedId)) return null
  const remaining = voters.filter(nodeId => nodeId !== removedId)
  const removed = evidence.progress.find(peer => peer.nodeId === removedId)
  if (removed === undefined || !storesNothing(removed)) return quorumRisk(remaining, evidence)
  // No write depends on this node. Its removal is the repair, and must not be refused because another is far behind.
  return riskAmong(remaining, evidence.progress, peer => peer.active && !peer.isDiskStuck)
}

/** Silence alone is not enough, because one lost packet makes a distant node inactive for a moment. */
function storesNothing(peer: LogProgress): boolean {
  return peer.isDiskStuck === true || (!peer.active && !keepsUp(peer))
}

function riskAmong(
  voters: readonly number[],
  progress: readonly LogProgress[],
  counts: (peer: LogProgress) => boolean,
): QuorumRisk | null {
  const idsOf = (test: (peer: LogProgress) => boolean): number[] =>
    voters.filter(id => progress.some(peer => peer.nodeId === id && test(peer)))
  const live = idsOf(counts)
  if (live.length > voters.length / 2) return null
  return { voters, live, behind: idsOf(peer => peer.active && !counts(peer)) }
}

/** For example: `the voters would be 1, 2, and the leader can reach only 1 of them: no majority` */
export function describeRisk({ voters, live, behind }: QuorumRisk): string {
  if (voters.length === 0) return 'the cluster would have no voter'
  const start = `the voters would be ${voters.join(', ')}`
  const counted = live.length === 0 ? 'none' : `only ${live.join(', ')}`
  if (behind.length === 0)
    return `${start}, and the leader can reach ${counted} of them: no majority`
  const cause =
    behind.length === 1
      ? `node ${behind[0]} answers but does not keep up`
      : `nodes ${behind.join(', ')} answer but do not keep up`
  return `${start}, and ${counted} of them can store a write, because ${cause}: no majority`
}
