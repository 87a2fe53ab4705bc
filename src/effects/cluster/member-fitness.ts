// Decides which voters are fit to take over from the leader.
import type { NodeFacts } from '../../gateway/index.js'
import { canStore } from '../../lib/index.js'
import type { MemberJobStatus } from './member-job.js'

/** The other voters that the leader has heard from recently. Empty unless this node leads. */
export function activeVoters(status: MemberJobStatus): MemberJobStatus['progress'] {
  const { nodeId, progress, membership } = status
  return progress.filter(
    peer => peer.nodeId !== nodeId && peer.active && membership.voters.includes(peer.nodeId),
  )
}

/**
 * Whether neither a voter's log nor its own report speaks against it as the leader. Facts that an older release does not
 * report count in its favour.
 */
export function isFitToLead(nodeId: number, facts: NodeFacts, leader: MemberJobStatus): boolean {
  const { canServe, diskSlow, isStateDamaged, hasDiverged, links } = facts
  if (canServe === false || diskSlow || isStateDamaged || hasDiverged) return false
  if (!canStore(leader.progress.find(peer => peer.nodeId === nodeId))) return false
  if (links === undefined) return true
  const reaches = (id: number): boolean =>
    id === nodeId ||
    links.some(link => link.nodeId === id && link.outgoing !== 'down' && link.incoming !== 'down')
  const { voters } = leader.membership
  const reachesQuorum = voters.filter(reaches).length > voters.length / 2
  // A quorum alone is not enough: a voter that works under this leader would be cut off under the new one.
  return reachesQuorum && activeVoters(leader).every(peer => reaches(peer.nodeId))
}
