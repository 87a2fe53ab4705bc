// Hides a leader that does not answer this node from the rest of the program.
//
// Knowing a leader does not mean being able to use it. If a firewall drops only the connections that node 3 opens, the
// leader's heartbeats still arrive, but no read or write of node 3 reaches the leader. For clients, that is the same as
// having no leader.
//
// The Raft core and the read requests keep using the real leader. Otherwise no answer could ever end the silence.
import type { RaftStatus, RoleStatus } from './driver.js'

/** Returns `role` itself if there is nothing to hide. A leader needs no answer to know that it leads. */
export function withoutSilentLeader(role: RoleStatus): RoleStatus {
  return role.role === 'leader' || role.leaderId === 0 ? role : { ...role, leaderId: 0 }
}

export function statusWithoutSilentLeader(status: RaftStatus, silentMs: number): RaftStatus {
  if (status.role === 'leader') return status
  return {
    ...status,
    leaderId: 0,
    silentLeaderId: status.leaderId === 0 ? undefined : status.leaderId,
    // A leader stops sending entries that are not acknowledged, so its heartbeats do not show that the state is recent.
    // If they counted, a read with `freshness=5s` could return data that is hours old.
    leaderHeardMs: Math.max(status.leaderHeardMs ?? 0, silentMs),
  }
}
