// Reviews alerts on the leader: the job proposes candidates and the ledger decides. It scans in batches with pauses, as
// there may be a million rows. A new leader starts over.
import type { GatewayView } from '../gateway/index.js'
import { type Command, ENDS_SOON_MS, REVIEW_SUBJECTS_MAX } from '../ledger/index.js'
import { type AlertReads, type AlertSubject, subjectsToReview } from './alert-subjects.js'
import { LeaderWork, type LeaderWorkDependencies } from './leader-work.js'
import { submitStep } from './step.js'

export type AlertJobOptions = {
  /** From the start of one review to the start of the next, ms. */
  readonly everyMs: number
  /** How often to check whether this node leads, ms. */
  readonly lookMs: number
}

export const alertJobDefaults = { lookMs: 1_000 } as const

export type AlertJobDependencies = Required<LeaderWorkDependencies> & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Do not cache: installing a snapshot may replace this object. */
  readonly reads: AlertReads & {
    /** Counts only open alerts if `filter.open` is set, otherwise all alerts. */
    alertCount(filter: { readonly open: boolean }): number
  }
  readonly entryTimeMs: () => number
  readonly clock: { monotonicMs(): number }
}

const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS
/** How long a resolved alert is kept. */
const KEPT_MS = 90 * DAY_MS
/** Maximum number of resolved alerts that one review deletes. */
const DELETE_BATCH_MAX = 100
/**
 * A review normally checks only leases that have come close to expiry since the last one. Once an hour it checks all
 * expiring leases, to catch those that were shortened.
 */
const ALL_ENDINGS_EVERY_MS = HOUR_MS

/** What a leader remembers between reviews: when each part is due, by the monotonic clock. */
type Plan = {
  reviewAtMs: number
  allEndingsAtMs: number
  forgetAtMs: number
  endingsSeenToMs: number | null
}

/** Everything is due at once. */
function newPlan(): Plan {
  return { reviewAtMs: 0, allEndingsAtMs: 0, forgetAtMs: 0, endingsSeenToMs: null }
}

const warning = 'checking for alerts failed; will retry'

export class AlertJob {
  readonly #options: AlertJobOptions
  readonly #dependencies: AlertJobDependencies
  readonly #work: LeaderWork
  #plan = newPlan()

  constructor(options: AlertJobOptions, dependencies: AlertJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const { lookMs: everyMs } = options
    this.#work = new LeaderWork({ everyMs, warning }, dependencies, () => this.#poll())
  }

  close(): void {
    this.#work.close()
  }

  async #poll(): Promise<void> {
    const { isLeader, clock } = this.#dependencies
    if (!isLeader()) this.#plan = newPlan()
    if (!this.#work.goesOn || clock.monotonicMs() < this.#plan.reviewAtMs) return
    this.#plan.reviewAtMs = clock.monotonicMs() + this.#options.everyMs
    await this.#review()
    await this.#deleteOldAlerts()
  }

  async #review(): Promise<void> {
    const { gateway, entryTimeMs, clock, reads } = this.#dependencies
    const plan = this.#plan
    const nowMs = entryTimeMs()
    const startMs = clock.monotonicMs()
    const wantsAll = startMs >= plan.allEndingsAtMs
    const endingsSeenToMs = wantsAll ? null : plan.endingsSeenToMs
    const subjects = subjectsToReview(reads, { nowMs, endingsSeenToMs })
    const submitted = await this.#work.submitFound(subjects, REVIEW_SUBJECTS_MAX, batch =>
      submitStep(gateway, reviewOf(batch, this.#forgetBeforeMs())),
    )
    if (submitted === null) return
    plan.endingsSeenToMs = nowMs + ENDS_SOON_MS
    if (wantsAll) plan.allEndingsAtMs = startMs + ALL_ENDINGS_EVERY_MS
  }

  /** Deletes old alerts once a day, for clusters in which no review finds anything. */
  async #deleteOldAlerts(): Promise<void> {
    const { gateway, reads, clock } = this.#dependencies
    const plan = this.#plan
    if (clock.monotonicMs() < plan.forgetAtMs) return
    plan.forgetAtMs = clock.monotonicMs() + DAY_MS
    const countResolved = () => reads.alertCount({ open: false }) - reads.alertCount({ open: true })
    let resolved = countResolved()
    let more = resolved > 0
    while (more && this.#work.goesOn) {
      await submitStep(gateway, reviewOf([], this.#forgetBeforeMs()))
      const left = countResolved()
      more = resolved - left >= DELETE_BATCH_MAX
      resolved = left
    }
  }

  #forgetBeforeMs(): number {
    return Math.max(0, this.#dependencies.entryTimeMs() - KEPT_MS)
  }
}

function reviewOf(
  subjects: readonly AlertSubject[],
  forgetBeforeMs: number,
): Command<'alerts.review'> {
  const idsOf = (wanted: AlertSubject['kind']) => [
    ...new Set(subjects.filter(({ kind }) => kind === wanted).map(({ id }) => id)),
  ]
  return {
    type: 'alerts.review',
    networkIds: idsOf('network'),
    allocationIds: idsOf('allocation'),
    forgetBeforeMs,
  }
}
