// Hands leadership over before a node stops.
import { activeVoters, type Successor } from '../../effects/index.js'
import type { Clock, NodeId, Raft, RaftStatus } from '../../raft/index.js'

export type HandOverDependencies = {
  readonly raft: Pick<Raft, 'status' | 'roleStatus' | 'onStatus' | 'transferLeadership'>
  readonly clock: Clock
  /** The voters to try, best first. By default, those that can serve come first, ordered by the length of their logs. */
  readonly successors?: () => Promise<readonly Successor[]>
}

/** One round trip lets the successor catch up, one starts its election, and one completes the election. */
const TRANSFER_ROUND_TRIPS = 3
/** The successor needs up to two writes to catch up and three to store its vote, and then a voter needs three. */
const TRANSFER_WRITES = 8
/** Slow disks must not delay a shutdown until the service manager kills the node. */
const WRITES_MS_MAX = 10_000

/**
 * Transfers leadership to the best voter, trying the next if that fails, so that clients do not wait for an election
 * timeout. Resolves once another leader is known or all candidates were tried.
 * @param options.electionMs how long to wait for each candidate, in addition to round trips and disk writes
 */
export async function handOverLeadership(
  options: { readonly electionMs: number },
  { raft, clock, successors }: HandOverDependencies,
): Promise<void> {
  const candidates = successors === undefined ? mostUpToDate(raft.status()) : await successors()
  for (const { nodeId, roundTripMs } of candidates) {
    if (raft.roleStatus().role !== 'leader') return
    raft.transferLeadership(nodeId)
    // Giving up too early would make two candidates compete for the same term.
    const writeMs = raft.status().progress.find(peer => peer.nodeId === nodeId)?.writeMs ?? 0
    const writesMs = Math.min(TRANSFER_WRITES * writeMs, WRITES_MS_MAX)
    const withinMs = options.electionMs + TRANSFER_ROUND_TRIPS * roundTripMs + writesMs
    if (await waitForNewLeader(withinMs, { raft, clock })) return
  }
}

function mostUpToDate(status: RaftStatus): Successor[] {
  // A peer's `match` is the last log index that it is known to have.
  return activeVoters(status)
    .toSorted(
      (left, right) =>
        Number(left.cannotServe === true) - Number(right.cannotServe === true) ||
        right.match - left.match,
    )
    .map(({ nodeId }) => ({ nodeId, roundTripMs: 0 }))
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
