// Sets up the comparison of the nodes' state hashes. A node that differs from the majority transfers
// leadership, stops serving, and records the divergence on disk.
import type { Config } from '../../config/index.js'
import {
  divergedReason,
  StateComparison,
  type StateComparisonDependencies,
  stateComparisonDefaults,
} from '../../effects/index.js'
import type { Gateway, MachineFacts } from '../../gateway/index.js'
import { addCounter, addGauge, type createRegistry } from '../../observe/index.js'
import { type DataDirectory, type Log, type RaftDriver, systemClock } from '../../raft/index.js'
import { SCHEMA_VERSION, type Store } from '../../store/index.js'
import { handOverLeadership } from '../cluster/hand-over.js'
import type { SelfCheck } from './self-check.js'

export type DivergenceMonitorDependencies = {
  readonly raft: RaftDriver
  readonly store: Pick<Store, 'hashAt'>
  readonly gateway: Pick<Gateway, 'setAvailability'>
  readonly directory: Pick<
    DataDirectory,
    'identity' | 'recordDiverged' | 'recordComparisonAsked' | 'recordComparisonProgress'
  >
  readonly selfCheck: Pick<SelfCheck, 'findsDamage'>
  readonly registry: ReturnType<typeof createRegistry>
  readonly log: Log
  /** Reports a fatal error. */
  readonly fail: (error: Error) => void
}

export type DivergenceMonitor = {
  /** Handles a message from a peer. Returns false if it is for another module. */
  onFrame(from: number, frame: Uint8Array): boolean
  /** Why this node's state has diverged, for messages; null if no divergence is known. */
  divergenceReason(): string | null
  facts(): Pick<MachineFacts, 'comparisonFailures' | 'isHistoryDamaged'>
  close(): void
}

export function comparisonMetrics(
  registry: ReturnType<typeof createRegistry>,
  failureCount: () => number,
): StateComparisonDependencies['metrics'] {
  let comparedIndex = 0
  const mismatches = addCounter(
    registry,
    'ipam_state_hash_mismatches_total',
    'State comparisons known to this node in which nodes differed at the same entry',
  )
  addGauge(
    registry,
    'ipam_state_hash_compared_index',
    'Entry at which the states of the nodes were last compared',
    () => comparedIndex,
  )
  addGauge(
    registry,
    'ipam_state_comparison_failures',
    'Consecutive state comparisons that did not finish for this node',
    failureCount,
  )
  return {
    compared(index) {
      comparedIndex = index
    },
    mismatch: () => mismatches.inc(),
  }
}

export function startDivergenceMonitor(
  config: Config,
  dependencies: DivergenceMonitorDependencies,
): DivergenceMonitor {
  const { raft, store, gateway, directory, selfCheck, registry, log, fail } = dependencies
  let reason: string | null = null
  const comparison: StateComparison = new StateComparison(
    {
      ...stateComparisonDefaults,
      nodeId: config.nodeId,
      schema: SCHEMA_VERSION,
      everyMs: config.compareEveryMs,
    },
    {
      raft,
      hashAt: (index, slice) => store.hashAt(index, slice),
      progress: directory.identity.comparisonProgress ?? null,
      recordProgress: progress => void directory.recordComparisonProgress(progress).catch(fail),
      findsDamage: selfCheck.findsDamage,
      clock: systemClock,
      lastAskedMs: directory.identity.comparisonAskedMs ?? null,
      recordAsked: wallMs =>
        directory.recordComparisonAsked(wallMs).then(
          () => true,
          error => {
            fail(error)
            return false
          },
        ),
      log,
      metrics: comparisonMetrics(registry, () => comparison.failureCount),
      onDiverged: index => {
        reason = divergedReason(index)
        gateway.setAvailability('diverged')
        directory.recordDiverged(index).catch(fail)
        // Stay a follower from now on, so that the bad state cannot spread. The node's log still counts for quorum.
        void handOverLeadership(config, { raft, clock: systemClock }).then(() => raft.retire())
      },
    },
  )
  return {
    onFrame: (from, frame) => comparison.onFrame(from, frame),
    divergenceReason: () => reason,
    facts: () => ({
      comparisonFailures: comparison.failureCount,
      ...(comparison.isHistoryDamaged && { isHistoryDamaged: true }),
    }),
    close: () => comparison.close(),
  }
}
