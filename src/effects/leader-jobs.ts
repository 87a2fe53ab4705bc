// Expires leases and holds, cleans up deleted pools, advances bulk tagging jobs, prunes history and idempotency keys,
// and deletes old per-user ("personal") data. Each job reads a row or two first, to avoid proposing no-ops. If two
// leaders run the same job, the second finds nothing to do.

import { GatewayError, type GatewayView } from '../gateway/index.js'
import {
  type Command,
  type PrunableClaimSearch,
  type PruneScanRange,
  type RowJob,
  TAGGED_AT_ONCE_MAX,
  type TagJob,
} from '../ledger/index.js'
import { type RowJobDependencies, runRowJob } from './expire-and-sweep.js'
import { jobSubmitContext, submitJobCommand } from './job-commands.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from './repeating-task.js'
import { pruneAtMs, pruneTarget, type Retention, type StoredRows } from './retention.js'

/** A job that has nothing to do sleeps, so these are the shortest intervals. */
export type LeaderJobsOptions = {
  /** How often leases are checked, ms. */
  readonly expiryEveryMs: number
  /** How often to release the allocations that deleted pools left behind, ms. */
  readonly sweepEveryMs: number
  /** How often to prune history and idempotency keys, ms. */
  readonly pruneEveryMs: number
  /** How often tag jobs are checked, ms. */
  readonly tagEveryMs: number
  /** How often to delete old per-user data, ms. */
  readonly tidyEveryMs: number
  readonly history: Retention
  readonly idempotency: Retention
}

export const leaderJobsDefaults = {
  expiryEveryMs: 500,
  sweepEveryMs: 500,
  pruneEveryMs: 10_000,
  tagEveryMs: 500,
  tidyEveryMs: 3_600_000,
} as const

const warning = 'a background job on the leader failed; will retry later'
/**
 * The leader keeps adjusting the cluster time to the voters' clocks. A round that woke even a millisecond early would
 * find nothing due, and the expiry would have to wait for a whole pause.
 */
const EXPIRY_MARGIN_MS = 10
const DAY_MS = 86_400_000
/** Retention periods of per-user data. For share links and tag jobs they start on expiry or completion. */
const RETENTION_MS = {
  notifications: 90 * DAY_MS,
  shares: 30 * DAY_MS,
  deliveries: 30 * DAY_MS,
  jobs: 7 * DAY_MS,
} as const
/** Maximum number of tag jobs served round-robin. */
const TAG_JOBS_MAX = 20
/** Rows per command, to keep each apply short. */
const BATCH_ROWS_MAX = 250

export type LeaderJobsDependencies = RepeatingTaskDependencies &
  Pick<RowJobDependencies, 'firstRow'> & {
    readonly gateway: GatewayView
    readonly isLeader: () => boolean
    /** True after a restore, until `ipam effects on`. Time-driven work is suspended meanwhile. */
    readonly effectsOff: () => boolean
    /** When the next lease or hold ends, ms since 1970; null when none will. */
    readonly nextDueMs: () => number | null
    /** For how much longer a pause of expiry protects what ends at that time. Defaults to 0. */
    readonly pausedForMs?: (dueMs: number) => number
    /** Defaults to false. True while the cluster's time is in question. */
    readonly isExpirySuspended?: () => boolean
    /** Whether a deleted pool still has allocations to release. */
    readonly hasPendingDeletions: () => boolean
    /** Tag jobs that are not completed, in id order. */
    readonly openJobs: (limit: number) => readonly TagJob[]
    /** Whether the `personal.tidy` command would delete anything. */
    readonly hasDataToTidy: (cutoffs: TidyCutoffs) => boolean
    /** Finds released or expired allocations whose history has been pruned, so that they can be deleted too. */
    readonly pastAllocations: {
      /** The oldest revision that history still contains. */
      readonly oldestRevision: () => number
      readonly search: (range: PruneScanRange, limit: number) => PrunableClaimSearch
      /** Lets other work run. */
      readonly pause: () => Promise<void>
    }
    /** How much history and how many idempotency keys this node currently stores. */
    readonly storedRows: () => { readonly changes: StoredRows; readonly idempotency: StoredRows }
    /** Defaults to true. False for a while after cluster time jumped, so that history is not pruned by age. */
    readonly mayForgetByAge?: () => boolean
    /** The time used for expiry: cluster time, minus any downtime for which leases still get a grace period. */
    readonly entryTimeMs: () => number
  }

/** How often all ended allocations are checked, instead of the new ones only. */
const FULL_SCAN_EVERY_MS = 3_600_000
/** Rows checked between pauses, a microsecond or two each. */
const SCAN_ROWS_MAX = 1_000

type TidyCutoffs = Omit<Command<'personal.tidy'>, 'type' | 'rowsMax'>

/** A no-op prune command. Each job overrides only its own fields. */
const PRUNE_NOTHING = {
  type: 'prune',
  changesBeforeMs: 0,
  changesMax: null,
  idempotencyBeforeMs: 0,
  idempotencyMax: null,
  rowsMax: BATCH_ROWS_MAX,
} as const

export class LeaderJobs {
  readonly #dependencies: LeaderJobsDependencies
  readonly #tasks: RepeatingTask[] = []
  #closed = false
  /** Nothing is left to delete below `revision`. `fullScanMs` is the time of the last full scan. */
  #endedAllocationScan = { revision: 0, fullScanMs: 0 }

  constructor(options: LeaderJobsOptions, dependencies: LeaderJobsDependencies) {
    this.#dependencies = dependencies
    this.#repeat('expiry', options.expiryEveryMs, () => this.#expire())
    this.#repeat('deletions', options.sweepEveryMs, () => this.#sweepDeletedPools())
    this.#repeat('tag jobs', options.tagEveryMs, () => this.#advanceTagJobs())
    this.#repeat('own things', options.tidyEveryMs, () => this.#tidyPersonalData())
    this.#repeat('history', options.pruneEveryMs, () => this.#prune('changes', options.history))
    // A separate job, so that pruning a long history does not delay pruning the keys.
    this.#repeat('idempotency', options.pruneEveryMs, () =>
      this.#prune('idempotency', options.idempotency),
    )
    this.#repeat('past allocations', options.pruneEveryMs, () => this.#deletePastAllocations())
  }

  close(): void {
    this.#closed = true
    for (const task of this.#tasks) void task.close()
  }

  /** Runs `job` only while leading. */
  #repeat(name: string, pauseMs: number, job: () => Promise<Sleep>): void {
    const { isLeader, log } = this.#dependencies
    const work = async (): Promise<Sleep> => {
      try {
        if (isLeader()) return await job()
      } catch (error) {
        // The pause after a bug in a rule is no news: the bug was logged.
        const isPaused = error instanceof GatewayError && error.code === 'recently-failed'
        if (!isPaused) log.warn({ job: name, error: String(error) }, warning)
        return 0
      }
    }
    this.#tasks.push(new RepeatingTask(this.#dependencies, { name, pauseMs, work, warning }))
  }

  async #expire(): Promise<Sleep> {
    const { effectsOff, isExpirySuspended, nextDueMs, pausedForMs, entryTimeMs } =
      this.#dependencies
    if (effectsOff()) return
    if (isExpirySuspended?.() === true) return 0
    const dueMs = nextDueMs()
    if (dueMs === null) return
    const dueInMs = Math.max(dueMs - entryTimeMs(), pausedForMs?.(dueMs) ?? 0)
    if (dueInMs <= 0) await this.#runRowJob('expire')
    return dueInMs + EXPIRY_MARGIN_MS
  }

  /** Ignores `effectsOff`: a user deleted the pool, and its numbers would otherwise stay allocated. */
  async #sweepDeletedPools(): Promise<Sleep> {
    if (!this.#dependencies.hasPendingDeletions()) return
    await this.#runRowJob('sweep')
    return 0
  }

  #runRowJob(job: RowJob): Promise<void> {
    const { gateway, firstRow, log } = this.#dependencies
    const isSuspended = () => job === 'expire' && this.#dependencies.isExpirySuspended?.() === true
    const isActive = () => this.#isActive() && !isSuspended()
    return runRowJob(job, BATCH_ROWS_MAX, { gateway, firstRow, log, isActive })
  }

  async #prune(table: 'changes' | 'idempotency', retention: Retention): Promise<Sleep> {
    const { effectsOff, storedRows, entryTimeMs } = this.#dependencies
    // Idempotency keys are only for recent retries, so they are pruned even with `effectsOff`.
    if (table === 'changes' && effectsOff()) return
    const byAge = table === 'idempotency' || (this.#dependencies.mayForgetByAge?.() ?? true)
    const nowMs = byAge ? entryTimeMs() : 0
    const dueInMs = pruneAtMs(storedRows()[table], retention) - nowMs
    if (dueInMs > 0) return byAge ? dueInMs : 0
    const { beforeMs, rowsMax } = pruneTarget(retention, nowMs)
    const limits =
      table === 'changes'
        ? { changesBeforeMs: beforeMs, changesMax: rowsMax }
        : { idempotencyBeforeMs: beforeMs, idempotencyMax: rowsMax }
    await this.#submitUntilDone({ ...PRUNE_NOTHING, ...limits })
    return 0
  }

  /** Deletes released or expired allocations once their history has been pruned. */
  async #deletePastAllocations(): Promise<void> {
    const { effectsOff, pastAllocations, entryTimeMs } = this.#dependencies
    const beforeRevision = pastAllocations.oldestRevision()
    if (effectsOff() || beforeRevision <= this.#endedAllocationScan.revision) return
    const nowMs = entryTimeMs()
    // The scan skips rows that a `least_recently_released` pool still needs. It starts over now and then, to delete
    // those that are no longer needed.
    if (nowMs - this.#endedAllocationScan.fullScanMs > FULL_SCAN_EVERY_MS)
      this.#endedAllocationScan = { revision: 0, fullScanMs: nowMs }
    let range = { fromRevision: this.#endedAllocationScan.revision, fromId: 0, beforeRevision }
    for (let isDone = false; !isDone && this.#isActive();) {
      const scan = pastAllocations.search(range, SCAN_ROWS_MAX)
      range = scan.range
      // 'under-way': the scan has found nothing to delete yet.
      if (scan.state === 'under-way') await pastAllocations.pause()
      else {
        const { result } = await submitJobCommand(this.#dependencies.gateway, {
          ...PRUNE_NOTHING,
          past: range,
        })
        isDone = scan.state === 'end' && !(result.type === 'slice' && result.more)
      }
    }
    if (this.#isActive())
      this.#endedAllocationScan = { ...this.#endedAllocationScan, revision: beforeRevision }
  }

  /** Advances jobs round-robin, one batch each, so that a short job does not wait behind a long one. */
  async #advanceTagJobs(): Promise<void> {
    const { effectsOff, openJobs, gateway } = this.#dependencies
    for (let jobs = openJobs(TAG_JOBS_MAX); jobs.length > 0; jobs = openJobs(TAG_JOBS_MAX)) {
      for (const { id, outcomes } of jobs) {
        if (!this.#isActive() || effectsOff()) return
        const count = TAGGED_AT_ONCE_MAX
        // There is one outcome for each item done so far.
        const advance = { type: 'job.advance', id, from: outcomes.length, count } as const
        await submitJobCommand(gateway, advance, { type: 'job.stop', id })
      }
    }
  }

  async #tidyPersonalData(): Promise<Sleep> {
    const { effectsOff, hasDataToTidy, entryTimeMs } = this.#dependencies
    if (effectsOff()) return
    const nowMs = entryTimeMs()
    const beforeMs = (keptMs: number) => Math.max(0, nowMs - keptMs)
    const cutoffs = {
      notificationsBeforeMs: beforeMs(RETENTION_MS.notifications),
      sharesBeforeMs: beforeMs(RETENTION_MS.shares),
      deliveriesBeforeMs: beforeMs(RETENTION_MS.deliveries),
      jobsBeforeMs: beforeMs(RETENTION_MS.jobs),
    }
    if (hasDataToTidy(cutoffs))
      await this.#submitUntilDone({ type: 'personal.tidy', ...cutoffs, rowsMax: BATCH_ROWS_MAX })
    // Rows grow old without any entry.
    return 0
  }

  #isActive(): boolean {
    return this.#dependencies.isLeader() && !this.#closed
  }

  /** Repeats a command that handles one batch of rows (a `slice` result) until no rows are left. */
  async #submitUntilDone(command: Command): Promise<void> {
    const { gateway } = this.#dependencies
    let more = true
    while (more && this.#isActive()) {
      const outcome = await gateway.submit(command, jobSubmitContext)
      more = outcome.ok && outcome.result.type === 'slice' && outcome.result.more
    }
  }
}
