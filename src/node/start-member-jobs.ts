// Starts the leader's jobs that change who is a member.
import { jobWakeups, MemberJob, memberJobDefaults, startInvitationJob } from '../effects/index.js'
import { systemClock } from '../raft/index.js'
import type { NodeResources, RunningMember } from './node-resources.js'

/** @returns what stops them */
export function startMemberJobs(
  { state: { store }, joining, log }: NodeResources,
  { gateway, driver }: RunningMember,
): () => void {
  const common = { gateway, clock: systemClock, log }
  const members = new MemberJob(memberJobDefaults, {
    ...common,
    raft: driver,
    addressBook: () => store.reads.cluster()?.members ?? null,
    connected: joining.connected,
    onWake: jobWakeups(store, driver, listener => joining.bootstrap.onPeerUpdate(listener)),
  })
  const invitations = startInvitationJob({
    ...common,
    isLeader: () => driver.roleStatus().role === 'leader',
    invitations: () => store.reads.cluster()?.invitations ?? [],
    entryTimeMs: () => driver.entryTimeMs(),
    onWake: jobWakeups(store, driver),
  })
  return () => {
    members.close()
    void invitations.close()
  }
}
