// Starts a simulated node's background jobs as the daemon does: the leader's jobs, membership changes, and noticing its
// own removal.
import {
  type ConnectedNode,
  jobWakeups,
  LeaderJobs,
  MemberJob,
} from '../../../src/effects/index.js'
import { startOfficeJobs } from './office-jobs.js'
import type { SimulatedNode } from './sim-node.js'
import { startWebhookJob } from './webhook-job.js'

/** Shorter than the daemon's, because a simulation covers only seconds. */
export const memberJobOptions = { everyMs: 50, stableMs: 300, lagMax: 20 } as const

const retention = { keptMs: 86_400_000, rowsMax: 1_000_000 }
const leaderJobsOptions = {
  expiryEveryMs: 100,
  sweepEveryMs: 100,
  pruneEveryMs: 500,
  tagEveryMs: 100,
  tidyEveryMs: 500,
  history: { ...retention, rowsMax: 300 },
  idempotency: retention,
}
const REMOVAL_EVERY_MS = 100

/** What a node's jobs need to know about the rest of the cluster. */
export type ClusterContext = {
  /** Whether the leader changes the Raft membership to match the replicated member list (the "book"). */
  readonly followsMemberList: boolean
  readonly nodes: () => readonly SimulatedNode[]
  readonly onRetired: (node: SimulatedNode) => void
}

/** Call at each start of a node. A crash ends the jobs along with the node's timers. */
export function startJobs(node: SimulatedNode, context: ClusterContext): void {
  const { gateway, driver, mainThread: clock, record, store } = node
  const { log } = record
  new LeaderJobs(leaderJobsOptions, {
    gateway,
    isLeader: () => driver.status().role === 'leader',
    effectsOff: () => store.reads.cluster()?.effects === 'off',
    nextDueMs: () => store.reads.nextDueMs(),
    hasPendingDeletions: () => store.reads.hasPendingDeletions(),
    firstRow: job => store.reads.pendingRows().first(job, driver.entryTimeMs()),
    openJobs: limit => store.reads.jobs.openJobs(limit),
    hasDataToTidy: cutoffs => store.reads.personal.hasRowsToTidy(cutoffs),
    storedRows: () => store.reads.retentionStats(),
    pastAllocations: {
      // Ended allocations are kept, because the final check looks for every acknowledged one.
      oldestRevision: () => 0,
      search: (range, limit) => store.reads.searchPast(range, limit),
      pause: () => Promise.resolve(),
    },
    entryTimeMs: () => driver.entryTimeMs(),
    onWake: jobWakeups(store, driver),
    clock,
    log,
  })
  startOfficeJobs(node)
  startWebhookJob(node)
  if (!context.followsMemberList) return
  new MemberJob(memberJobOptions, {
    gateway,
    raft: driver,
    addressBook: () => store.reads.cluster()?.members ?? null,
    connected: () => context.nodes().flatMap(asConnectedNode),
    // Simulated nodes never move, so each is at the address that it claims.
    identify: async claimant => claimant,
    onWake: jobWakeups(store, driver),
    clock,
    log,
  })
  watchForRemoval(node, context)
}

export function raftAddress(nodeId: number): string {
  return `node-${nodeId}:7000`
}

export function asConnectedNode({
  nodeId,
  alive,
}: Pick<SimulatedNode, 'nodeId' | 'alive'>): readonly ConnectedNode[] {
  const addresses = { raftAddress: raftAddress(nodeId), apiAddress: `node-${nodeId}:8000` }
  // `named`: the addresses come from the `nodes` list in the node's configuration.
  return alive ? [{ nodeId, dataUuid: `data-${nodeId}`, ...addresses, named: true }] : []
}

/** Retires the node once its own state, or that of a reachable peer, says it was removed. */
function watchForRemoval(node: SimulatedNode, { nodes, onRetired }: ClusterContext): void {
  const { nodeId, gateway, driver, mainThread, world } = node
  const isRemoved = () =>
    nodes().some(
      other =>
        other.alive &&
        (other === node || world.network.connects(nodeId, other.nodeId)) &&
        other.store.reads.cluster()?.removed?.includes(nodeId),
    )
  const poll = (): void => {
    if (!isRemoved()) {
      mainThread.after(REMOVAL_EVERY_MS, poll)
      return
    }
    gateway.setAvailability('removed')
    driver.retire()
    onRetired(node)
  }
  poll()
}
