// The cluster status as one node sees it, and the number of further failures the cluster can tolerate.

import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { t } from '../look/i18n'

export type Member = Api.Member
export type Status = Api.ClusterStatus

/** The status is polled faster while a member is joining or leaving. */
const IDLE_POLL_MS = 5_000
const CHANGING_POLL_MS = 700

export const statusKey = ['cluster']

const HEARD_WITHIN_MS = 3_000

/** Only a leader reports who is `active`. Without one, it is who this node hears from. */
export async function readStatus(signal: AbortSignal): Promise<Status> {
  const status = await call<Status>('GET', 'api/v1/cluster/status', undefined, { signal })
  if (status.leader_id !== null || status.removed) return status
  const members = status.members.map(member => ({
    ...member,
    active: member.heard_ms !== null && member.heard_ms <= HEARD_WITHIN_MS,
  }))
  return { ...status, members }
}

/** undefined while loading. */
export function useStatus(): Status | undefined {
  return useQuery({
    queryKey: statusKey,
    queryFn: ({ signal }) => readStatus(signal),
    refetchInterval: ({ state }) => (isChanging(state.data) ? CHANGING_POLL_MS : IDLE_POLL_MS),
  }).data
}

export const isJoiningOrLeaving = ({ role, leaving }: Member): boolean =>
  role === 'learner' || leaving
const isChanging = (status: Status | undefined): boolean =>
  status?.members.some(isJoiningOrLeaving) === true

/** How many voters can fail without losing quorum. */
export const toleratedFailures = (voters: number): number => Math.floor((voters - 1) / 2)

export const votersOf = ({ members }: Status): readonly Member[] =>
  members.filter(({ role }) => role !== 'learner')

/** The page's headline: whether the cluster can tolerate another failure. */
export function healthHeadline(status: Status): string {
  const voters = votersOf(status)
  const unreachable = voters.filter(({ active }) => active === false)
  const spareVoters = toleratedFailures(voters.length) - unreachable.length
  if (status.removed) return t('nodeWasRemoved', { node: status.node_id })
  const names = unreachable.map(({ node_id }) => node_id).join(', ')
  const reachability =
    unreachable.length === 0 ? t('allNodesUp') : t('nodesDown', { n: unreachable.length, names })
  if (status.leader_id === null)
    return unreachable.length === 0 ? t('noLeader') : `${reachability}. ${t('noLeader')}`
  if (voters.length === 1) return t('singleNode')
  const tolerance = spareVoters > 0 ? t('nCanFail', { n: spareVoters }) : t('noRedundancy')
  return t('twoClauses', { first: reachability, second: tolerance })
}

const NODE_CLOCK_OFFSET_MAX_MS = 500
const CLUSTER_CLOCK_OFFSET_MAX_SECONDS = 60
const DISK_FULL_RATIO = 0.85

export const isClockOff = ({ clock_offset_ms: offsetMs }: Member): boolean =>
  Math.abs(offsetMs ?? 0) > NODE_CLOCK_OFFSET_MAX_MS
export const isDiskFull = ({ disk_used_bytes: used, disk_total_bytes: total }: Member): boolean =>
  used != null && total != null && used / total > DISK_FULL_RATIO

/** Whether the node runs an older version than another member and needs an upgrade. */
export function isOutdated({ program }: Member, { members }: Status): boolean {
  const compare = new Intl.Collator('en', { numeric: true }).compare
  return (
    program !== null && members.some(other => other.program && compare(other.program, program) > 0)
  )
}

/** The most serious problem other than unreachable nodes, if any. */
export function worstProblemOf(status: Status): string | undefined {
  const { members, clock } = status
  const conflict = members.find(({ history_conflict }) => history_conflict !== null)
  if (conflict) return t('nodeExcluded', { node: conflict.node_id })
  if (clock && clock.standstill_seconds > 0) return t('expiryPaused', { n: clock.waiting })
  if (clock && Math.abs(clock.clocks_ahead_seconds ?? 0) > CLUSTER_CLOCK_OFFSET_MAX_SECONDS)
    return t('clocksWrong')
  const full = members.find(isDiskFull)
  if (full) return t('diskNearlyFull', { node: full.node_id })
  const skewed = members.find(isClockOff)
  if (skewed) return t('clockOff', { node: skewed.node_id })
  const outdated = members.find(member => isOutdated(member, status))
  return outdated && t('nodeOutdated', { node: outdated.node_id })
}
