// The cluster status as one node sees it, and the number of further failures the cluster can tolerate.

import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { useHasPermission } from '../api/session'
import type { Api } from '../api/types'
import { t } from '../ui/i18n'

export type Member = Api.Member
export type Status = Api.ClusterStatus

/** The status is polled faster while a member is joining or leaving. */
const IDLE_POLL_MS = 5_000
const CHANGING_POLL_MS = 700

export const statusKey = ['cluster']

export const readStatus = (signal: AbortSignal): Promise<Status> =>
  call({ method: 'GET', path: '/api/v1/cluster/status' }, { signal })

/** undefined while loading, and for a member, who may not read it. */
export function useStatus(): Status | undefined {
  const mayRead = useHasPermission('read')
  const { data } = useQuery({
    queryKey: statusKey,
    enabled: mayRead,
    queryFn: ({ signal }) => readStatus(signal),
    refetchInterval: ({ state }) => (isChanging(state.data) ? CHANGING_POLL_MS : IDLE_POLL_MS),
  })
  return mayRead ? data : undefined
}

/** Nodes of older releases omit `voting`. */
export const isNonVoter = ({ role, voting }: Member): boolean =>
  role === 'learner' && voting === false
export const isBeingDemoted = (member: Member): boolean =>
  member.voting === false && !isNonVoter(member)
export const isJoining = (member: Member): boolean =>
  member.role === 'learner' && !isNonVoter(member)
export const hasPendingChange = (member: Member): boolean =>
  isJoining(member) || isBeingDemoted(member) || member.leaving
const isChanging = (status: Status | undefined): boolean =>
  status?.members.some(hasPendingChange) === true

/** How many voters can fail without losing quorum. */
export const toleratedFailures = (voters: number): number => Math.floor((voters - 1) / 2)

export const votersOf = ({ members }: Status): readonly Member[] =>
  members.filter(({ role }) => role !== 'learner')

/** The fault tolerance that remains once this member no longer votes. */
export function describeVotersWithout({ node_id: id }: Member, status: Status): string {
  const voters = votersOf(status).filter(({ node_id }) => node_id !== id).length
  const n = toleratedFailures(voters)
  return n > 0 ? t('votersRemain', { voters, n }) : t('votersRemainNoRedundancy', { n: voters })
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
  const unreachable = voters.filter(({ reachable }) => !reachable)
  const spareVoters = status.failures_tolerated
  if (status.removed) return t('nodeWasRemoved', { node: status.node_id })
  const names = unreachable.map(({ node_id }) => node_id).join(', ')
  const all = status.members.length
  const hasBrokenLink = status.attention.some(({ code }) => code === 'link-down')
  const joining = status.members.filter(isJoining).length
  const allUp = status.members.some(isNonVoter) ? 'allVotersUp' : 'allNodesUp'
  const reachability =
    unreachable.length > 0
      ? t('nodesDown', { n: unreachable.length, names })
      : joining > 0
        ? t('nodesJoining', { all, n: joining })
        : t(hasBrokenLink ? 'someConnectionsDown' : allUp)
  if (status.leader_id === null)
    return unreachable.length === 0 ? t('noLeader') : `${reachability}. ${t('noLeader')}`
  if (all === 1) return t('singleNode')
  const tolerance = spareVoters > 0 ? t('nCanFail', { n: spareVoters }) : t('noRedundancy')
  return t('twoClauses', { first: reachability, second: tolerance })
}

/** Whether the node that was asked finds this wrong with the member. */
export const hasTrouble = (
  { attention }: Status,
  { node_id: id }: Member,
  code: Api.Attention['code'],
): boolean => attention.some(item => item.code === code && item.node_id === id)

/** Whether the node runs an older version than another member and needs an upgrade. */
export function isOutdated({ program }: Member, { members }: Status): boolean {
  const compare = new Intl.Collator('en', { numeric: true }).compare
  return (
    program !== null && members.some(other => other.program && compare(other.program, program) > 0)
  )
}

/** A non-voter may not reach the other non-voters, and cannot tell a WAN outage from the loss of the voters. */
export const isFromNonVoter = ({ members, node_id: askedId }: Status): boolean =>
  members.some(member => member.node_id === askedId && isNonVoter(member))
