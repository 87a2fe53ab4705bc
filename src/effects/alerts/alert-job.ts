// Keeps alerts up to date, on the leader. Each review finds networks and allocations whose alerts may need to change
// and submits their ids; the state machine then raises or resolves the alerts. The job scans in batches with pauses, as
// there may be a million rows. A new leader starts over. While effects are off, only DHCP scopes are reviewed: they
// serve clients all the same.
import type { GatewayView } from '../../gateway/index.js'
import { type Command, EXPIRY_WARNING_MS, REVIEW_SUBJECTS_MAX } from '../../ledger/index.js'
import { submitJobCommand } from '../job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from '../leader-work.js'
import type { Sleep } from '../repeating-task.js'
import {
  type AlertReads,
  type AlertSubject,
  scopesToReview,
  subjectsToReview,
} from './alert-subjects.js'

export type AlertJobOptions = {
  /** From the start of one review to the start of the next, ms. */
  readonly everyMs: number
  /** The least time between two checks of whether a review is due, ms. */
  readonly pollMs: number
}

export const alertJobDefaults = { pollMs: 1_000 } as const

export type AlertJobDependencies = LeaderWorkDependencies & {
  readonly effectsOff: () => boolean
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Queries on the state. Do not cache: installing a snapshot may replace this object. */
  readonly reads: AlertReads & {
    /** Counts only open alerts if `filter.open` is set, otherwise all alerts. */
    alertCount(filter: { readonly open: boolean }): number
  }
  /** The cluster's current time, ms since 1970. */
  readonly entryTimeMs: () => number
}

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
/** How long a resolved alert is kept. */
const RETENTION_MS = 90 * DAY_MS
/** Maximum number of resolved alerts that one review deletes. */
const DELETE_BATCH_MAX = 100
/** A scope's network may have six alerts, where the command's limit allows for two of each subject. */
const SCOPES_BATCH_MAX = Math.floor((REVIEW_SUBJECTS_MAX * 2) / 6)
/**
 * A review normally checks only leases that have come close to expiry since the last one. Once an hour it checks all
 * expiring leases, to catch those that were shortened.
 */
const FULL_SCAN_EVERY_MS = HOUR_MS

/** What a leader remembers between reviews: when each part is due, by the monotonic clock. */
type Schedule = {
  reviewAtMs: number
  fullScanAtMs: number
  deleteAtMs: number
  /** Leases that expire up to this cluster time have been checked; null before the first review. */
  expiriesCheckedToMs: number | null
}

/** Everything is due at once. */
function newSchedule(): Schedule {
  return { reviewAtMs: 0, fullScanAtMs: 0, deleteAtMs: 0, expiriesCheckedToMs: null }
}

const warning = 'checking for alerts failed; will retry'

export class AlertJob {
  readonly #options: AlertJobOptions
  readonly #dependencies: AlertJobDependencies
  readonly #leaderWork: LeaderWork
  #schedule = newSchedule()
  #wereEffectsOff = false

  constructor(options: AlertJobOptions, dependencies: AlertJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const { pollMs: everyMs } = options
    const { effectsOff: _, ...regardless } = dependencies
    this.#leaderWork = new LeaderWork({ name: 'alerts', everyMs, warning }, regardless, () =>
      this.#reviewIfDue(),
    )
  }

  close(): void {
    this.#leaderWork.close()
  }

  async #reviewIfDue(): Promise<Sleep> {
    const { isLeader, effectsOff, clock } = this.#dependencies
    if (!isLeader() || effectsOff() !== this.#wereEffectsOff) this.#schedule = newSchedule()
    this.#wereEffectsOff = effectsOff()
    if (!this.#leaderWork.isActive) return
    if (clock.monotonicMs() >= this.#schedule.reviewAtMs) {
      this.#schedule.reviewAtMs = clock.monotonicMs() + this.#options.everyMs
      await this.#reviewScopes()
      if (!effectsOff()) await this.#review()
      if (!effectsOff()) await this.#deleteOldAlerts()
    }
    return this.#schedule.reviewAtMs - clock.monotonicMs()
  }

  async #reviewScopes(): Promise<void> {
    const { gateway, entryTimeMs, reads } = this.#dependencies
    const scopes = scopesToReview(reads, entryTimeMs())
    await this.#leaderWork.submitInBatches(scopes, SCOPES_BATCH_MAX, batch =>
      submitJobCommand(gateway, reviewCommand(batch, this.#retentionCutoffMs())),
    )
  }

  async #review(): Promise<void> {
    const { gateway, entryTimeMs, clock, reads } = this.#dependencies
    const schedule = this.#schedule
    const nowMs = entryTimeMs()
    const startMs = clock.monotonicMs()
    const isFullScan = startMs >= schedule.fullScanAtMs
    const expiriesCheckedToMs = isFullScan ? null : schedule.expiriesCheckedToMs
    const subjects = subjectsToReview(reads, { nowMs, expiriesCheckedToMs })
    const submitted = await this.#leaderWork.submitInBatches(subjects, REVIEW_SUBJECTS_MAX, batch =>
      submitJobCommand(gateway, reviewCommand(batch, this.#retentionCutoffMs())),
    )
    if (submitted === null) return
    // A lease raises an alert EXPIRY_WARNING_MS before it expires, so the review looked that far ahead.
    schedule.expiriesCheckedToMs = nowMs + EXPIRY_WARNING_MS
    if (isFullScan) schedule.fullScanAtMs = startMs + FULL_SCAN_EVERY_MS
  }

  /**
   * Every review command also deletes old alerts. This submits an empty review daily, in case there is nothing to
   * review.
   */
  async #deleteOldAlerts(): Promise<void> {
    const { gateway, reads, clock } = this.#dependencies
    const schedule = this.#schedule
    if (clock.monotonicMs() < schedule.deleteAtMs) return
    schedule.deleteAtMs = clock.monotonicMs() + DAY_MS
    const countResolved = () => reads.alertCount({ open: false }) - reads.alertCount({ open: true })
    let resolved = countResolved()
    let more = resolved > 0
    while (more && this.#leaderWork.isActive) {
      await submitJobCommand(gateway, reviewCommand([], this.#retentionCutoffMs()))
      const remaining = countResolved()
      more = resolved - remaining >= DELETE_BATCH_MAX
      resolved = remaining
    }
  }

  #retentionCutoffMs(): number {
    if (this.#dependencies.effectsOff()) return 0
    return Math.max(0, this.#dependencies.entryTimeMs() - RETENTION_MS)
  }
}

function reviewCommand(
  subjects: readonly AlertSubject[],
  forgetBeforeMs: number,
): Command<'alerts.review'> {
  const idsOfKind = (wanted: AlertSubject['kind']) => [
    ...new Set(subjects.filter(({ kind }) => kind === wanted).map(({ id }) => id)),
  ]
  return {
    type: 'alerts.review',
    networkIds: idsOfKind('network'),
    allocationIds: idsOfKind('allocation'),
    forgetBeforeMs,
  }
}
