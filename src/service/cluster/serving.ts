// Judges whether a member can serve clients. One that stores every entry at once may still apply them too late.
import type { LeaderView } from '../../gateway/index.js'
import { progressOf } from './blockers.js'
import type { MemberReport } from './health.js'

/** A starved node may be too slow to answer the query for its facts, so its notice to the leader counts too. */
export function canServe(
  { nodeId, facts }: MemberReport,
  leader: LeaderView | null,
): boolean | null {
  const hasToldLeader = leader !== null && progressOf(leader, nodeId)?.cannotServe === true
  return facts?.canServe ?? (hasToldLeader ? false : null)
}

/** A stalled node cannot answer for itself, so only the leader knows. null if that is unknown. */
export function isStalled(
  { nodeId, facts }: MemberReport,
  leader: LeaderView | null,
): boolean | null {
  // Facts come from the main thread, so they outweigh a notice that the node has not withdrawn yet.
  if (facts !== undefined) return false
  const progress = leader === null ? undefined : progressOf(leader, nodeId)
  // A notice outlives a node that was killed during its stall by some seconds.
  return progress?.active ? (progress.isStalled ?? null) : null
}

/** Completes a sentence about a member that `isStalled`. */
export const STALL_DESCRIPTION =
  'answers no requests, because its main thread is stalled. Its log has "the main thread is stalled", and afterwards "this process stalled" with the cause. If the stall does not end, restart the node.'

/** Completes a sentence about the member; null if it can serve, or if its failure is expected or explained elsewhere. */
export function describeNotServing(
  report: MemberReport,
  leader: LeaderView,
  member: { readonly leaving?: boolean; readonly nonVoting?: boolean } | undefined,
): string | null {
  const isJoining = leader.learners.includes(report.nodeId) && !member?.nonVoting
  if (isJoining || member?.leaving || report.facts?.hasDiverged) return null
  if (canServe(report, leader) !== false) return null
  return 'answers, but cannot serve requests. Its /readyz gives the reason. If it applies entries late, give it more CPU time or a faster disk.'
}
