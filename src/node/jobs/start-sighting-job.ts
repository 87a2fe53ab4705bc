// Starts the sweep of sightings, and wakes it when there may be some.
import { SightingJob } from '../../effects/index.js'
import { systemClock } from '../../raft/index.js'
import type { NodeResources, RunningMember } from '../node-resources.js'

/** @returns what stops it */
export function startSightingJob(
  { state: { store }, log }: NodeResources,
  { gateway, driver }: RunningMember,
): () => void {
  const job = new SightingJob({
    gateway,
    isLeader: () => driver.roleStatus().role === 'leader',
    effectsOff: () => (store.reads.cluster()?.effects ?? 'off') === 'off',
    get reads() {
      return store.reads
    },
    entryTimeMs: () => driver.entryTimeMs(),
    clock: systemClock,
    log,
  })
  const subscriptions = [
    driver.onStatus(() => job.wake()),
    store.onApplied(requests => {
      if (requests.some(({ outcome }) => outcome.ok && outcome.result.type === 'sightings'))
        job.wake()
    }),
  ]
  job.wake()
  return () => {
    for (const unsubscribe of subscriptions) unsubscribe()
    job.close()
  }
}
