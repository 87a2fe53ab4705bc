// What the state means for clients, peers and the cluster status.
import {
  type Activity,
  asForeignNode,
  type Descent,
  type ForeignNode,
  type Report,
} from './peers.js'
import { descentOf } from './siblings.js'
import { isUnused, isUnusedFounder } from './stored-identity.js'
import type { GuardState, Meeting, View } from './types.js'

/** A refused node calls again every second, or after 5 s for each of its other addresses that is dead. */
export const FORGOTTEN_AFTER_MS = 15_000
/** Long enough to reboot a machine. */
const RESTART_MS = 10 * 60_000

export function isServing({ phase }: GuardState): boolean {
  return phase === 'serving'
}

/** What this node tells others in a handshake. */
export function reportOf(state: GuardState, view: View): Report {
  const descent = ownDescent(state)
  const { ignoredRecoveries } = state.identity
  const { members = [], removed = [] } = view.cluster ?? {}
  return {
    highestId: Math.max(
      state.self.nodeId,
      ...members.flatMap(({ nodeId }) => nodeId ?? []),
      ...removed,
    ),
    activity: activityOf(state, view.nowMs),
    ...(descent !== null && { descent }),
    ...(isUnusedFounder(state.identity) && { isUnusedFounder: true }),
    ...(ignoredRecoveries !== undefined && { ignoredRecoveries }),
  }
}

/**
 * Two nodes that go on after a mistaken recovery lose their leader whenever one of them restarts. They count as running
 * meanwhile, or that restart would stop the cluster with the newer data. This applies only to voters, because a
 * non-voter cannot help to elect the next leader, and may have outlived all the voters.
 */
function activityOf(state: GuardState, nowMs: number): Activity {
  if (state.copyRefusal !== null) return 'copy'
  if (state.identity.stoppedBy !== undefined) return 'stopped'
  const ranBeside = state.ranBesideAtMs !== null && nowMs - state.ranBesideAtMs <= RESTART_MS
  return state.hasLeader || ranBeside ? 'running' : 'leaderless'
}

/** null unless this node was restored or recovered. */
export function ownDescent({ identity, self }: GuardState): Descent | null {
  if (identity.oldCluster === undefined) return null
  return descentOf(identity.oldCluster, self, isUnused(identity))
}

export function recentMeetings({ meetings }: GuardState, { nowMs }: View): Meeting[] {
  const isRecent = ({ atMs }: { readonly atMs: number }): boolean =>
    nowMs - atMs <= FORGOTTEN_AFTER_MS
  return meetings
    .filter(isRecent)
    .map(each => (each.call === null || isRecent(each.call) ? each : { ...each, call: null }))
}

/** The nodes of other clusters that this node has met recently. */
export function foreignNodes(state: GuardState, view: View): ForeignNode[] {
  const { cluster } = view
  if (cluster === null) return []
  const oldClusterUuid = state.identity.oldCluster?.clusterUuid
  return recentMeetings(state, view).flatMap(
    ({ peer }) => asForeignNode(peer, cluster, oldClusterUuid) ?? [],
  )
}

/** Whether the status must warn that this node has not looked for siblings. Adding a member ends the warning. */
export function isAddressUnconfirmed({ poll }: GuardState, { cluster }: View): boolean {
  return poll.type === 'unconfirmed' && cluster?.members.length === 1
}

/** When the next `tick` is due; null if no timer is running. Any transition may change it. */
export function nextTickMs(state: GuardState): number | null {
  const { recovery, poll } = state
  const times = [
    'dueMs' in recovery ? recovery.dueMs : null,
    'dueMs' in poll ? poll.dueMs : null,
    state.firstPollDueMs,
    state.callsDueMs,
    state.electionDueMs,
  ].filter(time => time !== null)
  return times.length === 0 ? null : Math.min(...times)
}
