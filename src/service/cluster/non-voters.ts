// What the status reports about non-voting nodes. They are not part of the quorum, so their problems are warnings.
import { COMMAND_VERSION } from '../../ledger/index.js'
import type { Attention } from './attention.js'
import type { Examination, MemberReport } from './health.js'
import { absentWithoutNewSecret } from './secret-change.js'

/** A member whose demotion is still pending counts towards the quorum, so it is not listed. */
export function nonVoterIdsOf(view: Pick<Examination, 'cluster' | 'raft'>): number[] {
  const { voters, votersOutgoing } = view.raft.membership
  return (view.cluster?.members ?? [])
    .filter(({ nonVoting }) => nonVoting)
    .map(({ nodeId }) => nodeId)
    .filter(nodeId => !voters.includes(nodeId) && !votersOutgoing.includes(nodeId))
}

/** Names the non-voters for which an upgrade or a secret rotation is waiting. */
export function nonVoterDelays(
  examination: Examination,
  reachable: ReadonlySet<number>,
): Attention[] {
  if (examination.leader === null) return []
  return [...upgradeDelays(examination, reachable), ...secretDelays(examination, reachable)]
}

function upgradeDelays(examination: Examination, reachable: ReadonlySet<number>): Attention[] {
  const { cluster, reports, upgradeHolders = [] } = examination
  const nonVoterIds = nonVoterIdsOf(examination)
  const versionInUse = cluster?.commandVersion ?? COMMAND_VERSION
  const isUpgraded = ({ software }: MemberReport) => (software?.commandVersion ?? 0) > versionInUse
  const pending = reports.filter(
    report => !isUpgraded(report) || upgradeHolders.includes(report.nodeId),
  )
  // As long as a voter is pending too, the non-voters are not what delays the upgrade.
  if (pending.some(({ nodeId }) => !nonVoterIds.includes(nodeId))) return []
  return pending.flatMap(report => {
    const { nodeId, software } = report
    const isReachable = reachable.has(nodeId)
    // One branch may never have met another, whose version the leader does know.
    if (software === null && isReachable) return []
    const remedy = isUpgraded(report)
      ? 'Restart it without upgrade.hold'
      : isReachable
        ? 'Upgrade it'
        : 'Reconnect it with the new release installed'
    const message = `Non-voting node ${nodeId} holds up the upgrade, so new features and some fixes are inactive. ${remedy}, or remove it: ipam cluster remove ${nodeId}`
    return [{ code: 'non-voter-delays-upgrade', nodeId, message }]
  })
}

function secretDelays(examination: Examination, reachable: ReadonlySet<number>): Attention[] {
  const nonVoterIds = nonVoterIdsOf(examination)
  return absentWithoutNewSecret(examination.secrets ?? [])
    .filter(nodeId => nonVoterIds.includes(nodeId) && !reachable.has(nodeId))
    .map(nodeId => ({
      code: 'non-voter-delays-secret',
      nodeId,
      message: `Non-voting node ${nodeId} holds up the secret rotation: it is unreachable and is not known to use the new secret. Reconnect it and do steps 1 and 2 there, or remove it: ipam cluster remove ${nodeId}`,
    }))
}
