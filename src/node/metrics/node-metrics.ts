// The metrics of Raft, the store, mail, webhooks and pending commands, under their Prometheus names.
import type { MailJobDependencies, WebhookJobDependencies } from '../../effects/index.js'
import { failingSinceMs, overdueNames } from '../../ledger/index.js'
import {
  addCounter,
  addGauge,
  addHistogram,
  addLabelledGauge,
  addLoopLag,
  type createRegistry,
  secondsBuckets,
} from '../../observe/index.js'
import type { RaftDriver, RaftMetrics } from '../../raft/index.js'
import type { StoreView } from '../../store/index.js'

/** Capped because the rows are counted one by one on every scrape. */
const MAILS_COUNTED_MAX = 1000

type Registry = ReturnType<typeof createRegistry>

const entriesBuckets = [1, 2, 4, 8, 16, 32, 64, 128, 256, 512, 1024]
const snapshotSecondsBuckets = [0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 60, 300]

export function raftMetrics(registry: Registry): RaftMetrics {
  const write = addHistogram(
    registry,
    'raft_log_write_seconds',
    'Time to write one batch to the log, including fsync',
    secondsBuckets,
  )
  const writeEntries = addHistogram(
    registry,
    'raft_log_write_entries',
    'Entries per batch written to the log',
    entriesBuckets,
  )
  const apply = addHistogram(
    registry,
    'raft_apply_seconds',
    'Time to apply one transaction of entries',
    secondsBuckets,
  )
  const applyEntries = addHistogram(
    registry,
    'raft_apply_entries',
    'Entries applied per transaction',
    entriesBuckets,
  )
  const elections = addCounter(
    registry,
    'raft_elections_total',
    'New terms in which this node learned of a leader',
  )
  const stalls = addHistogram(
    registry,
    'raft_loop_stall_seconds',
    'Duration of stalls of the main thread',
    secondsBuckets,
  )
  const threadStalls = addHistogram(
    registry,
    'raft_thread_stall_seconds',
    'Duration of stalls of the Raft thread',
    secondsBuckets,
  )
  const snapshotSent = addHistogram(
    registry,
    'raft_snapshot_sent_seconds',
    'Time from announcing a snapshot until the follower has installed it',
    snapshotSecondsBuckets,
  )
  const snapshotsFailed = addCounter(
    registry,
    'raft_snapshots_failed_total',
    'Snapshot transfers to followers that did not complete',
  )
  const snapshotsInstalled = addCounter(
    registry,
    'raft_snapshots_installed_total',
    'Snapshots installed on this node',
  )
  const diskStalls = addCounter(
    registry,
    'raft_disk_stalls_total',
    'Log operations that took longer than raft.disk_stall',
  )
  const conflicts = addCounter(
    registry,
    'ipam_history_conflicts_total',
    'Times this node found a node with a conflicting history, or was found to have lost data it had acknowledged',
  )
  return {
    historyConflictsTotal: () => conflicts.inc(),
    diskStallsTotal: () => diskStalls.inc(),
    snapshotSentSeconds: seconds => snapshotSent.observe(seconds),
    snapshotsFailedTotal: () => snapshotsFailed.inc(),
    snapshotsInstalledTotal: () => snapshotsInstalled.inc(),
    logWriteSeconds: seconds => write.observe(seconds),
    logWriteEntries: entries => writeEntries.observe(entries),
    applySeconds: seconds => apply.observe(seconds),
    applyEntries: entries => applyEntries.observe(entries),
    electionsTotal: () => elections.inc(),
    loopLagSeconds: addLoopLag(registry),
    threadStallSeconds: seconds => threadStalls.observe(seconds),
    loopStallSeconds: seconds => stalls.observe(seconds),
  }
}

/** Returns the function that counts one failure. */
export function ruleFailureCounter(registry: Registry): () => void {
  const failures = addCounter(
    registry,
    'ipam_ledger_failures_total',
    'Commands that met a bug in a rule on this node; its log has the details',
  )
  return () => failures.inc()
}

export function mailMetrics(registry: Registry): MailJobDependencies['metrics'] {
  const sent = addCounter(
    registry,
    'ipam_mails_sent_total',
    'Alert mails from this node that a mail server accepted',
  )
  const failed = addCounter(
    registry,
    'ipam_mails_failed_total',
    'Failed attempts by this node to send an alert mail',
  )
  return { sent: () => sent.inc(), failed: () => failed.inc() }
}

export function webhookMetrics(registry: Registry): WebhookJobDependencies['metrics'] {
  const seconds = addHistogram(
    registry,
    'ipam_webhook_attempt_seconds',
    'Duration of one webhook delivery attempt, from DNS lookup to the end of the response',
    secondsBuckets,
  )
  const delivered = addCounter(
    registry,
    'ipam_webhook_delivered_total',
    'Webhook delivery attempts by this node that got a 2xx response',
  )
  const failed = addCounter(
    registry,
    'ipam_webhook_failed_total',
    'Webhook delivery attempts by this node that did not get a 2xx response',
  )
  return {
    ended: (result, tookSeconds) => {
      seconds.observe(tookSeconds)
      if (result === 'delivered') delivered.inc()
      else failed.inc()
    },
  }
}

export function addWebhookGauge(registry: Registry, inFlight: () => number): void {
  addGauge(
    registry,
    'ipam_webhook_attempts_in_flight',
    'Webhook delivery attempts in progress on this node',
    inFlight,
  )
}

export function addServingGauge(registry: Registry, canServe: () => boolean): void {
  addGauge(registry, 'ipam_can_serve', '1 while this node can answer requests in time', () =>
    Number(canServe()),
  )
}

export function addNodeGauges(
  registry: Registry,
  parts: {
    readonly raft: RaftDriver
    readonly store: StoreView
    readonly pendingCount: () => number
  },
): void {
  const { raft, store, pendingCount } = parts
  addGauge(registry, 'raft_term', 'Current term', () => raft.status().term)
  addGauge(registry, 'raft_leader', '1 when this node leads', () =>
    raft.status().role === 'leader' ? 1 : 0,
  )
  addGauge(
    registry,
    'raft_commit_index',
    'Highest committed index known here',
    () => raft.status().commit,
  )
  addGauge(registry, 'raft_applied_index', 'Last applied index', () => store.appliedIndex())
  addGauge(
    registry,
    'raft_apply_wait_seconds',
    'How long the oldest committed entry has waited to be applied here',
    () => raft.status().applyWaitMs / 1000,
  )
  addGauge(registry, 'raft_log_entries', 'Entries kept in the log', () => {
    const { firstIndex, lastIndex } = raft.status()
    return lastIndex - firstIndex + 1
  })
  addGauge(
    registry,
    'raft_log_wait_seconds',
    'How long the current log operation has been running; 0 when there is none',
    () => raft.status().diskWaitMs / 1000,
  )
  addGauge(
    registry,
    'raft_disk_stalled',
    '1 while the current log operation has run longer than raft.disk_stall',
    () => (raft.status().diskStalled ? 1 : 0),
  )
  addGauge(
    registry,
    'raft_disk_slow',
    '1 from the second stall of the log disk within a minute until the disk recovers',
    () => (raft.status().diskSlow ? 1 : 0),
  )
  addGauge(
    registry,
    'raft_clock_skew_seconds',
    "On the leader: largest difference between the voters' clocks",
    () => (raft.status().clockSkewMs ?? 0) / 1000,
  )
  addGauge(
    registry,
    'ipam_clock_difference_seconds',
    "On the leader: how far the voters' clocks are ahead of cluster time",
    () => (raft.status().clocksAheadMs ?? 0) / 1000,
  )
  addGauge(
    registry,
    'ipam_standstill_waiting_seconds',
    'How long all nodes were down, while leases and reservations that expired in that time await release',
    () => (store.reads.cluster()?.time?.waitingMs ?? 0) / 1000,
  )
  addGauge(
    registry,
    'ipam_data_unconfirmed',
    '1 while automatic allocation waits for a confirmation, after a restore or a recovery',
    () => (store.reads.cluster()?.isUnconfirmed ? 1 : 0),
  )
  addGauge(
    registry,
    'ipam_effects_off',
    '1 while leases do not expire and history is not pruned, as after a restore',
    () => (store.reads.cluster()?.effects === 'off' ? 1 : 0),
  )
  addGauge(
    registry,
    'ipam_ledger_rows_set_aside',
    'Leases, holds, reservations and numbers that cannot be ended because of a bug in a rule',
    () => store.reads.pendingRows().setAside().length,
  )
  for (const [which, description] of [
    ['made', 'that a node sent whole'],
    ['checked', 'that passed a trial restore'],
  ] as const)
    addGauge(
      registry,
      `ipam_backup_${which}_timestamp_seconds`,
      `The time of the newest backup ${description}; 0 if none is known`,
      () => (store.reads.cluster()?.lastBackup?.[which]?.timeMs ?? 0) / 1000,
    )
  addGauge(
    registry,
    'ipam_search_index_failed',
    '1 from a failure of the search index until it has been built again',
    () => (store.searchIndexFailure() === null ? 0 : 1),
  )
  addGauge(
    registry,
    'ipam_mails_waiting',
    `Alert mails that no mail server has accepted yet, counted up to ${MAILS_COUNTED_MAX}`,
    () => store.reads.alertsToMail(MAILS_COUNTED_MAX).length,
  )
  addGauge(
    registry,
    'ipam_sources_overdue',
    'Sources of imports that have had no successful run within their expected interval',
    () => overdueNames(store.reads.sources.all(), raft.entryTimeMs()).length,
  )
  addLabelledGauge(
    registry,
    {
      name: 'ipam_source_failing_since_seconds',
      help: 'Unix time since which every run of the source has failed',
      labels: ['source'],
    },
    () =>
      store.reads.sources.all().flatMap(source => {
        const sinceMs = failingSinceMs(source)
        return sinceMs === null ? [] : [{ labels: { source: source.name }, value: sinceMs / 1000 }]
      }),
  )
  for (const [name, description] of [
    ['changes', 'changes (history)'],
    ['idempotency', 'answers to idempotency keys'],
  ] as const) {
    addGauge(
      registry,
      `store_${name}_rows`,
      `Kept ${description}`,
      () => store.reads.retentionStats()[name].count,
    )
    addGauge(
      registry,
      `store_${name}_oldest_age_seconds`,
      `Age of the oldest of the kept ${description}`,
      () => {
        const { oldestMs } = store.reads.retentionStats()[name]
        return oldestMs === null ? 0 : Math.max(0, raft.entryTimeMs() - oldestMs) / 1000
      },
    )
  }
  addGauge(registry, 'store_free_bytes', 'Unused space inside state.db', () => store.freeBytes())
  addGauge(registry, 'gateway_pending_commands', 'Commands waiting for a result', pendingCount)
}
