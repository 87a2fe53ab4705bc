// The cluster status as one node sees it, and the number of further failures the cluster can tolerate.

import type { Api } from '../api/types'
import { type TextKey, t } from '../ui/i18n'

export type Member = Api.Member
export type Status = Api.ClusterStatus

export const isNonVoter = ({ role, voting }: Member): boolean =>
  role === 'learner' && voting === false
export const isBeingDemoted = (member: Member): boolean =>
  member.voting === false && !isNonVoter(member)
export const isJoining = (member: Member): boolean =>
  member.role === 'learner' && !isNonVoter(member)
export const hasPendingChange = (member: Member): boolean =>
  isJoining(member) || isBeingDemoted(member) || member.leaving

/** Whether the member would count towards a quorum now. Without a leader, it is known only whether it answers. */
export const canStore = (member: Member): boolean => member.can_store ?? member.reachable
/** It answers, but its disk hangs or its log has stopped advancing. */
export const isStuck = (member: Member): boolean => member.reachable && !canStore(member)
/** It stores entries, but cannot answer requests, for example because it applies them late. */
export const isNotServing = (member: Member): boolean =>
  member.can_serve === false && member.can_store === true && !isJoining(member) && !member.leaving
export const canBecomeLeader = (member: Member): boolean =>
  member.role === 'follower' && canStore(member)

export const votersOf = ({ members }: Status): readonly Member[] =>
  members.filter(({ role }) => role !== 'learner')

/** `n` of the `voters` can fail without losing quorum. It is negative if too few of them are `working`. */
type Tolerance = { readonly voters: number; readonly working: number; readonly n: number }

/** @param newcomers the number of joining nodes, which count as working because they vote only once they have caught up */
function toleranceOf(members: readonly Member[], newcomers = 0): Tolerance {
  const voters = members.length + newcomers
  const working = members.filter(canStore).length + newcomers
  const quorum = Math.floor(voters / 2) + 1
  return { voters, working, n: working - quorum }
}

const describeTolerance = (text: TextKey, tolerance: Tolerance): string =>
  t(tolerance.n < 0 ? 'tooFewVotersWork' : text, tolerance)

const otherVotersOf = ({ node_id: id }: Member, status: Status): readonly Member[] =>
  votersOf(status).filter(({ node_id }) => node_id !== id)

/** The last voter can be neither removed nor demoted. */
export const hasOtherVoters = (member: Member, status: Status): boolean =>
  otherVotersOf(member, status).length > 0

/** The fault tolerance that remains once this member no longer votes. */
export function describeVotersWithout(member: Member, status: Status): string {
  const tolerance = toleranceOf(otherVotersOf(member, status))
  // If the voters stay the same, the status has the exact number, which allows for broken links too.
  const n =
    member.role === 'learner' ? Math.min(tolerance.n, status.failures_tolerated) : tolerance.n
  if (n === 0) return t('votersRemainNoRedundancy', { n: tolerance.voters })
  return describeTolerance('votersRemain', { ...tolerance, n })
}

/** The fault tolerance once this member is promoted. */
export const describeVotersWith = (member: Member, status: Status): string =>
  describeTolerance('votersTolerate', toleranceOf([...otherVotersOf(member, status), member]))

/** The fault tolerance once a joining node votes. */
export const describeVotersAfterJoin = (status: Status): string =>
  describeTolerance('votersCanFail', toleranceOf(votersOf(status), 1))

/** What the cluster gains from this many more voters, beyond those that are joining already. */
export function describeGain(status: Status, newcomers: number): string {
  const joining = status.members.filter(member => isJoining(member) && member.replaces === null)
  const before = toleranceOf(votersOf(status))
  const after = toleranceOf(votersOf(status), joining.length + newcomers)
  if (after.n === 0) return t('votersHaveNoRedundancy', { n: after.voters })
  return describeTolerance(after.n > before.n ? 'votersTolerate' : 'votersStillTolerate', after)
}

/** The voters that do not answer, and that are neither leaving nor being replaced. */
export const lostVotersOf = (status: Status): readonly Member[] =>
  votersOf(status).filter(
    ({ node_id: id, reachable, leaving }) =>
      !reachable && !leaving && !status.members.some(({ replaces }) => replaces === id),
  )

/** The page's headline: whether the cluster can tolerate another failure. */
export function healthHeadline(status: Status): string {
  const voters = votersOf(status)
  const spareVoters = status.failures_tolerated
  if (status.removed) return t('nodeWasRemoved', { node: status.node_id })
  const faults = [
    ...nameNodes(
      'nodesDown',
      voters.filter(({ reachable }) => !reachable),
    ),
    ...nameNodes('nodesStuck', voters.filter(isStuck)),
    ...nameNodes('nodesNotServing', voters.filter(isNotServing)),
  ]
  const all = status.members.length
  const hasBrokenLink = status.attention.some(({ code }) => code === 'link-down')
  const joining = status.members.filter(isJoining).length
  const allUp = status.members.some(isNonVoter) ? 'allVotersUp' : 'allNodesUp'
  const reachability =
    faults.length > 0
      ? faults.join('. ')
      : joining > 0
        ? t('nodesJoining', { all, n: joining })
        : t(hasBrokenLink ? 'someConnectionsDown' : allUp)
  if (status.leader_id === null) return [...faults, t('noLeader')].join('. ')
  if (all === 1 && faults.length === 0) return t('singleNode')
  const tolerance = spareVoters > 0 ? t('nCanFail', { n: spareVoters }) : t('noRedundancy')
  return t('twoClauses', { first: reachability, second: tolerance })
}

/** A clause about these members, or none if the list is empty. */
function nameNodes(text: TextKey, members: readonly Member[]): string[] {
  const names = members.map(({ node_id }) => node_id).join(', ')
  return members.length === 0 ? [] : [t(text, { n: members.length, names })]
}

/** Whether the node that was asked finds this wrong with the member. */
export const hasTrouble = (
  { attention }: Status,
  { node_id: id }: Member,
  code: Api.Attention['code'],
): boolean => attention.some(item => item.code === code && item.node_id === id)

/** Chooses a variant of the item's text. A stalled node has the code of any node that cannot serve, but another cure. */
export function attentionReason(status: Status, item: Api.Attention): string | null {
  const member = status.members.find(({ node_id: id }) => id === item.node_id)
  if (item.code.endsWith('not-serving') && member?.stalled) return 'stalled'
  return isFromNonVoter(status) ? 'non-voter' : null
}

/** Whether the node runs an older version than another member and needs an upgrade. */
export function isOutdated({ program }: Member, { members }: Status): boolean {
  const { compare } = new Intl.Collator('en', { numeric: true })
  // A letter sorts after a hyphen, so the added one puts 2.1.0 after 2.1.0-dev.
  const isNewer = (other: Member) =>
    other.program && compare(`${other.program}z`, `${program}z`) > 0
  return program !== null && members.some(isNewer)
}

/** A non-voter may not reach the other non-voters, and cannot tell a WAN outage from the loss of the voters. */
export const isFromNonVoter = ({ members, node_id: askedId }: Status): boolean =>
  members.some(member => member.node_id === askedId && isNonVoter(member))

/** A node whose version is unknown may have the last upgrade hold. */
export function mayHaveLastHold(member: Member, { upgrade }: Status): boolean {
  if (!upgrade) return false
  const { held_by: holders } = upgrade
  return holders.length === 0
    ? member.command_version == null
    : holders.every(id => id === member.node_id)
}
