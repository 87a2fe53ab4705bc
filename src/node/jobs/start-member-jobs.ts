// Starts the leader's jobs that change who is a member, and who leads.
import {
  jobWakeups,
  MemberJob,
  memberJobDefaults,
  PriorityJob,
  startInvitationJob,
} from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import { handOverLeadership } from '../cluster/hand-over.js'
import type { NodeResources, RunningMember } from '../node-resources.js'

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
    identify: async ({ nodeId, raftAddress }) =>
      joining.links?.identify({ nodeId, raftAddress }) ?? null,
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

/** @returns a function that hands over leadership before the node stops */
export function startPriorityJob(
  { config, state: { store }, closing, log }: NodeResources,
  { gateway, driver }: RunningMember,
): () => Promise<void> {
  const common = { raft: driver, clock: systemClock }
  const job = new PriorityJob(config, {
    ...common,
    gateway,
    log,
    // The state cannot be read at these times, which must not keep the node from stopping.
    addressBook: () =>
      store.hasFailed() || store.isLoading ? [] : (store.reads.cluster()?.members ?? []),
    onWake: jobWakeups(store, driver),
  })
  closing.add('priority job', () => job.close())
  return () => {
    job.close()
    return handOverLeadership(config, { ...common, successors: () => job.successors() })
  }
}
