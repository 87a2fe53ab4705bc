// Enforces the `freshness` of a read at level `none`: the longest time since a quorum last proved that this node had
// applied everything committed.
import { type Clock, type Raft, RaftError } from '../raft/index.js'
import { GatewayError } from './types.js'

/** How long a node may take to find out that it is up to date. It allows for two long round trips and a lost packet. */
const CONFIRMATION_MS = 3_000

/**
 * Resolves once the state is fresh enough. A node asks the leader for its commit index only about once a second, so a
 * read with a shorter limit may have to ask too. A node that has not heard from a leader since startup waits for one.
 * @throws GatewayError too-stale; RaftError
 */
export async function requireFreshness(
  { raft, clock }: { readonly raft: Raft; readonly clock: Clock },
  freshnessMs: number,
  deadlineMs: number,
): Promise<void> {
  const { stateAgeMs, applyWaitMs, leaderHeardMs, leaderId, copyAgeMs } = raft.status()
  if (stateAgeMs !== null && stateAgeMs <= freshnessMs) return
  const catchUp = async (untilMs: number): Promise<void> =>
    raft.waitApplied(await raft.readIndex(true, untilMs), untilMs)
  if (leaderHeardMs === null && stateAgeMs === null) return catchUp(deadlineMs)
  // A leader may have been heard since the status was copied, so that time is no reason to refuse without asking.
  if (leaderHeardMs !== null && leaderHeardMs - copyAgeMs > freshnessMs)
    throw tooStale(`this node last heard from a leader ${Math.round(leaderHeardMs)} ms ago`)
  const isBehind =
    stateAgeMs === null
      ? 'this node has not caught up with the leader since it started'
      : `this node was last known to be up to date ${Math.round(stateAgeMs)} ms ago`
  if (leaderId === 0 || applyWaitMs > CONFIRMATION_MS) throw tooStale(isBehind)
  try {
    await catchUp(Math.min(deadlineMs, clock.monotonicMs() + CONFIRMATION_MS))
  } catch (error) {
    const hasTimedOut = error instanceof RaftError && ['deadline', 'no-leader'].includes(error.code)
    throw hasTimedOut ? tooStale(isBehind) : error
  }
}

function tooStale(message: string): GatewayError {
  return new GatewayError('too-stale', 'known', message)
}
