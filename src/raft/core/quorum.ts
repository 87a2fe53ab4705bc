// Quorum calculations for commits and votes (Raft figure 2). During a joint membership change, a quorum needs a
// majority of both the old and the new voters (thesis 4.3).
import type { Index, Membership, NodeId } from './types.js'

export type VoteResult = 'pending' | 'won' | 'lost'
type Voters = Pick<Membership, 'voters' | 'votersOutgoing'>

/**
 * Returns the highest index that a majority of the voters have stored (Raft §5.3, figure 2).
 * @param matched returns the last index that a voter is known to have stored, or 0 if it is unknown
 * @returns 0 if there is none yet, and Infinity for no voters, so that an empty voter set never blocks a joint quorum
 */
export function majorityCommitted(
  voters: readonly NodeId[],
  matched: (nodeId: NodeId) => Index,
): Index {
  if (voters.length === 0) return Number.POSITIVE_INFINITY
  const indexes: Index[] = []
  for (const voter of voters) indexes.push(matched(voter))
  indexes.sort((a, b) => b - a)
  return indexes[voters.length >> 1] ?? 0
}

/** The highest index that both a majority of the incoming voters and a majority of the outgoing voters have stored. */
export function jointCommitted(voters: Voters, matched: (nodeId: NodeId) => Index): Index {
  const incoming = majorityCommitted(voters.voters, matched)
  if (voters.votersOutgoing.length === 0) return incoming
  return Math.min(incoming, majorityCommitted(voters.votersOutgoing, matched))
}

/** @param voted returns a voter's vote, or undefined if it has not responded */
export function majorityVote(
  voters: readonly NodeId[],
  voted: (nodeId: NodeId) => boolean | undefined,
): VoteResult {
  if (voters.length === 0) return 'won'
  let granted = 0
  let missing = 0
  for (const voter of voters) {
    const answer = voted(voter)
    if (answer === undefined) missing++
    else if (answer) granted++
  }
  const quorum = (voters.length >> 1) + 1
  if (granted >= quorum) return 'won'
  return granted + missing >= quorum ? 'pending' : 'lost'
}

/** The vote is won if both voter sets grant it, and lost if either set rejects it. */
export function jointVote(
  voters: Voters,
  voted: (nodeId: NodeId) => boolean | undefined,
): VoteResult {
  const incoming = majorityVote(voters.voters, voted)
  const outgoing = majorityVote(voters.votersOutgoing, voted)
  if (incoming === 'lost' || outgoing === 'lost') return 'lost'
  return incoming === 'won' && outgoing === 'won' ? 'won' : 'pending'
}
