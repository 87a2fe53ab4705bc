// The cluster status as one node sees it, and the number of further failures the cluster can tolerate.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { t } from '../look/i18n'

export type Member = {
  readonly node_id: number
  readonly addr: string
  readonly api_addr: string
  readonly role: 'leader' | 'follower' | 'learner'
  /** The last log index that the node is known to have; `lag` is how many entries it is behind. */
  readonly match_index: number | null
  readonly lag: number | null
  /** Whether the node is responding; null if unknown. */
  readonly active: boolean | null
  readonly leaving: boolean
  /** The id of the member that this node is replacing. */
  readonly replaces: number | null
  /** The node's software version. */
  readonly program: string | null
  /** Why the node cannot take part: its disk lost writes (`forgot`), or its log has diverged. */
  readonly history_conflict: 'forgot' | 'another-history' | null
  /** Why the node's promotion or removal has to wait; null if it does not. */
  readonly held: string | null
  /** The machine's name. This and the fields below are null if the node did not respond. */
  readonly name: string | null
  /** Time since the node was last heard from. */
  readonly heard_ms: number | null
  readonly clock_offset_ms: number | null
  readonly disk_used_bytes: number | null
  readonly disk_total_bytes: number | null
}
export type Status = {
  readonly node_id: number
  readonly leader_id: number | null
  readonly last_index: number
  readonly members: readonly Member[]
  /** The responding node is no longer a member. */
  readonly removed: boolean
  readonly clock: {
    /** How far the nodes' clocks are ahead of cluster time. */
    readonly clocks_ahead_seconds: number | null
    /** How long the whole cluster was down, if leases that expired meanwhile await release; otherwise 0. */
    readonly standstill_seconds: number
    /** The number of leases, holds and reservations that await release. */
    readonly waiting: number
  } | null
  /** The last command that met a bug in the server, and was refused. */
  readonly last_failure: {
    readonly revision: number
    readonly command: string
    readonly at: string
  } | null
  /** What the leader cannot end because of such a bug. */
  readonly set_aside: readonly unknown[]
}

/** The status is polled faster while a member is joining or leaving. */
const IDLE_POLL_MS = 5_000
const CHANGING_POLL_MS = 700

export const statusKey = ['cluster']

/** undefined while loading. */
export function useStatus(): Status | undefined {
  return useQuery({
    queryKey: statusKey,
    queryFn: ({ signal }) => call<Status>('GET', 'api/v1/cluster/status', undefined, { signal }),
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
  if (status.leader_id === null) return t('noLeader')
  if (voters.length === 1) return t('singleNode')
  const names = unreachable.map(({ node_id }) => node_id).join(', ')
  const reachability =
    unreachable.length === 0 ? t('allNodesUp') : t('nodesDown', { n: unreachable.length, names })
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
