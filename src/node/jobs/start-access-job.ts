// Connects the review of lost access to a running member.
import { AccessJob, jobWakeups } from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import { dependsOnProvider } from '../../service/index.js'
import type { NodeResources, RunningMember } from '../node-resources.js'
import { webhookPolicy } from '../options.js'

/** @returns a function that stops it */
export function startAccessJob(
  { config, state: { store }, identity, log }: NodeResources,
  { gateway, driver }: RunningMember,
): () => void {
  const job = new AccessJob(
    { providerTtlMs: config.providers.rules.tokensTtlMs, ...webhookPolicy(config) },
    {
      gateway,
      isLeader: () => driver.roleStatus().role === 'leader',
      effectsOff: () => store.reads.cluster()?.effects === 'off',
      reads: () => store.reads,
      dependsOnProvider: user => dependsOnProvider(identity, user),
      entryTimeMs: () => driver.entryTimeMs(),
      onWake: jobWakeups(store, driver),
      clock: systemClock,
      log,
    },
  )
  return () => job.close()
}
