// Hands leadership over before a node stops.
import type { Clock, NodeId, Raft, RaftStatus } from '../raft/index.js'

export type HandOverDependencies = {
  readonly raft: Pick<Raft, 'status' | 'roleStatus' | 'onStatus' | 'transferLeadership'>
  readonly clock: Clock
}

/**
 * Transfers leadership to the most up-to-date voter, trying the next if that fails, so that clients wait for a round
 * trip instead of an election. Resolves once another leader is known or all candidates were tried.
 * @param options.electionMs how long to wait for each candidate
 */
export async function handOverLeadership(
  options: { readonly electionMs: number },
  { raft, clock }: HandOverDependencies,
): Promise<void> {
  for (const candidate of candidates(raft.status())) {
    raft.transferLeadership(candidate)
    if (await waitForNewLeader(options.electionMs, { raft, clock })) return
  }
}

/** Transfer candidates, most up to date first. Empty unless this node leads. */
function candidates({ role, nodeId, progress, membership }: RaftStatus): NodeId[] {
  if (role !== 'leader') return []
  // A peer's `match` is the last log index that it is known to have.
  return progress
    .filter(
      peer => peer.nodeId !== nodeId && peer.active && membership.voters.includes(peer.nodeId),
    )
    .sort((left, right) => right.match - left.match)
    .map(peer => peer.nodeId)
}

/** Waits up to `withinMs` for another leader to be known. Resolves to whether this node has stopped leading. */
function waitForNewLeader(
  withinMs: number,
  { raft, clock }: HandOverDependencies,
): Promise<boolean> {
  return new Promise(resolve => {
    const check = ({ role, leaderId }: { role: string; leaderId: NodeId }): void => {
      // Leader id 0 means that no leader is known.
      if (role === 'leader' || leaderId === 0) return
      finish(true)
    }
    const unsubscribe = raft.onStatus(check)
    const cancel = clock.after(withinMs, () => finish(raft.roleStatus().role !== 'leader'))
    const finish = (hasSteppedDown: boolean): void => {
      cancel()
      unsubscribe()
      resolve(hasSteppedDown)
    }
  })
}
