// Maintains cluster time, the replicated clock by which leases expire. The job runs on the leader and records any
// "standstill": a period in which all nodes were down. If the voters' wall clocks stay far from cluster time, it makes
// the time jump ("step") to them, and shifts all pending expiry times to match. After any period without a running
// quorum, it pauses expiry.

import { type ClusterTime, DOWNTIME_GRACE_MS, graceEndMs } from '../../ledger/index.js'
import { activities, deferred, roughDuration } from '../../lib/index.js'
import { runLoggingErrors, submitJobCommand } from '../job-commands.js'
import { type Outage, OutageRecorder, type OutageRecorderDependencies } from './outage-recorder.js'

export type ClockJobOptions = {
  /** Clock differences up to this size are corrected without this job, ms. */
  readonly stepMs: number
  /** Polling interval, ms. */
  readonly everyMs: number
  /** How long the clock difference must be stable before the time is stepped. */
  readonly steadyMs: number
}

export const clockJobDefaults = { everyMs: 1_000, steadyMs: 60_000 } as const

/** A new leader polls this many times as often, so that it records an outage before it can fail. */
const SETTLING_POLLS = 10
/** The difference counts as stable while it varies by no more than this. */
const TOLERANCE_MS = 30_000
/** After expiry times were shifted, pruning history by age pauses for this long. */
const AGE_PRUNING_PAUSE_MS = 7 * 86_400_000
/** Expiry times shifted per command, to keep each apply short. */
const BATCH_ROWS_MAX = 250

/** The ledger keeps a DHCP lease ten seconds longer than its client does, which covers downtime up to this. */
const HARMLESS_DOWNTIME_MS = 2_000

/** The leader's comparison of cluster time with the wall clocks. */
type ClockReading = {
  /** The voters' clocks minus cluster time; null while unknown. */
  readonly differenceMs: number | null
  /** How long the whole cluster was down before this node became leader; 0 if it was not. */
  readonly standstillMs: number
  /** Downtime that is too short for `standstillMs`. */
  readonly briefStandstillMs: number
  /** This node became leader after a restart, without hearing from another leader. */
  readonly isStart: boolean
  /** The latest periods without a running quorum that ended under this leader, oldest first. */
  readonly outages: readonly Outage[]
  /** Whether a quorum runs now, and any outage before it is in `outages`. */
  readonly isSettled: boolean
}

export type ClockJobDependencies = OutageRecorderDependencies & {
  /** The term in which this node leads; null while it does not. */
  readonly leadingTerm: () => number | null
  /** The listener fires when this node becomes leader, and possibly at other times. Returns an unsubscribe function. */
  readonly onStatus: (listener: () => void) => () => void
  readonly reading: () => ClockReading | null
  /** The corrections made to cluster time so far; null before the cluster's first command. */
  readonly time: () => ClusterTime | null
  /** The cluster's time, ms since 1970. */
  readonly timeMs: () => number
  /** True after a restore, until `ipam effects on`. Nothing expires meanwhile. */
  readonly effectsOff: () => boolean
  /** Whether DHCP is served. Its leases are extended by downtime. */
  readonly keepsDhcpLeases: () => boolean
  /** How many leases, holds and reservations have expired by that time. */
  readonly expiredCountAt: (timeMs: number) => number
  readonly clock: {
    monotonicMs(): number
    after(delayMs: number, callback: () => void): () => void
  }
}

/** State kept for one term of leadership. */
type TermState = {
  readonly term: number
  readonly sinceMs: number
  hasRecordedDowntime: boolean
  hasComparedClocks: boolean
  /** The clock difference being watched, and since when it has been stable. */
  observed: { readonly differenceMs: number; readonly sinceMs: number } | null
  /** How many expiry times were shifted since the last `clock.set`, and by how much. */
  shifted: { count: number; readonly byMs: number } | null
}

export class ClockJob {
  readonly #options: ClockJobOptions
  readonly #dependencies: ClockJobDependencies
  readonly #outages: OutageRecorder
  readonly #unsubscribe: () => void
  readonly #firstCheck = deferred<void>()
  #termState: TermState | null = null
  #cancel: () => void = () => {}
  #busy = false
  #closed = false

  constructor(options: ClockJobOptions, dependencies: ClockJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    this.#outages = new OutageRecorder(dependencies)
    this.#unsubscribe = dependencies.onStatus(() => {
      if (dependencies.leadingTerm() !== null) void this.#run()
    })
    void this.#run()
  }

  close(): void {
    this.#closed = true
    this.#cancel()
    this.#unsubscribe()
  }

  /** Resolves once this node has checked the time as leader, so that later writes get a correct timestamp. */
  get firstCheck(): Promise<void> {
    return this.#firstCheck.promise
  }

  /** Whether expiry is suspended because expiry times are being shifted, or an outage may not be recorded yet. */
  get isExpirySuspended(): boolean {
    const { reading, time, clock } = this.#dependencies
    if ((time()?.movingMs ?? 0) !== 0) return true
    const termState = this.#currentTermState()
    const clockReading = reading()
    // A leader that has just started must apply its log before it knows whether there was downtime.
    if (termState === null || clockReading === null || !clockReading.isSettled) return true
    if (this.#outages.suspendsExpiry(clockReading.outages, this.#now())) return true
    if (termState.hasRecordedDowntime) return false
    if (clockReading.standstillMs === 0) return this.#owesBriefDowntime(termState, clockReading)
    // Until the downtime has been recorded, the leader enforces the grace period itself.
    return clock.monotonicMs() - termState.sinceMs < DOWNTIME_GRACE_MS
  }

  #now() {
    const { time, timeMs } = this.#dependencies
    return { timeMs: timeMs(), addedMs: time()?.addedMs ?? 0 }
  }

  async #run(): Promise<void> {
    if (this.#busy) return
    this.#busy = true
    this.#cancel()
    const { clock, log } = this.#dependencies
    activities.switchTo('job cluster time')
    await runLoggingErrors(() => this.#poll(), log, 'checking the cluster time failed; will retry')
    this.#busy = false
    // Resolve even after a failure: a wrong date is no reason to refuse all requests.
    if (this.#termState !== null) this.#firstCheck.resolve()
    const isSettling = this.#termState !== null && this.#dependencies.reading()?.isSettled === false
    const delayMs = this.#options.everyMs / (isSettling ? SETTLING_POLLS : 1)
    if (!this.#closed) this.#cancel = clock.after(delayMs, () => void this.#run())
  }

  #currentTermState(): TermState | null {
    const { leadingTerm, clock } = this.#dependencies
    const term = leadingTerm()
    if (term === null) this.#termState = null
    else if (term !== this.#termState?.term) {
      this.#termState = {
        term,
        sinceMs: clock.monotonicMs(),
        hasRecordedDowntime: false,
        hasComparedClocks: false,
        observed: null,
        shifted: null,
      }
    }
    return this.#termState
  }

  async #poll(): Promise<void> {
    const { reading, time } = this.#dependencies
    const termState = this.#currentTermState()
    const [clockReading, clusterTime] = [reading(), time()]
    if (termState === null || clockReading === null || clusterTime === null) return
    await this.#outages.record(clockReading.outages, this.#now())
    // A non-zero `movingMs` means that a shift of expiry times is unfinished.
    if (clusterTime.movingMs !== 0) await this.#shiftExpiries(termState)
    else if (clockReading.standstillMs > 0 && !termState.hasRecordedDowntime)
      await this.#recordDowntime(termState, clusterTime, clockReading.standstillMs)
    else if (this.#owesBriefDowntime(termState, clockReading))
      await this.#recordBriefDowntime(termState, clusterTime, clockReading.briefStandstillMs)
    else {
      termState.hasRecordedDowntime = true
      await this.#compare(termState, clusterTime, clockReading)
    }
    // The outage that caused a downtime often shows only now. If it waited for the next poll, its pause would begin
    // after an `ipam clock count` that was sent as soon as the node was ready.
    await this.#outages.record(reading()?.outages ?? [], this.#now())
  }

  #owesBriefDowntime(termState: TermState, { briefStandstillMs }: ClockReading): boolean {
    if (termState.hasRecordedDowntime || briefStandstillMs <= HARMLESS_DOWNTIME_MS) return false
    return this.#dependencies.keepsDhcpLeases()
  }

  async #recordBriefDowntime(
    termState: TermState,
    { corrections }: ClusterTime,
    byMs: number,
  ): Promise<void> {
    const command = { type: 'clock.set', how: 'standstill', byMs, corrections } as const
    await submitJobCommand(this.#dependencies.gateway, { ...command, isBrief: true })
    termState.hasRecordedDowntime = true
  }

  async #recordDowntime(
    termState: TermState,
    { corrections }: ClusterTime,
    byMs: number,
  ): Promise<void> {
    await submitJobCommand(this.#dependencies.gateway, {
      type: 'clock.set',
      how: 'standstill',
      byMs,
      corrections,
    })
    termState.hasRecordedDowntime = true
    const { expiredCountAt, time, timeMs, effectsOff, log } = this.#dependencies
    if (time()?.keptMs) {
      log.warn(
        { standstillMs: Math.round(byMs) },
        'DHCP leases keep the time that they had left when all nodes went off, as the clocks may be ahead (if the clocks are right and addresses run short: ipam clock count)',
      )
      await this.#shiftExpiries(termState)
    }
    const expiredCount = expiredCountAt(timeMs())
    const downtimeText = `all nodes were off for ${roughDuration(byMs)}`
    const releaseTime = new Date(timeMs() + DOWNTIME_GRACE_MS).toISOString().replace(/\.\d+/, '')
    const when = effectsOff() ? 'when effects are switched on' : `at ${releaseTime}`
    log.warn(
      { standstillMs: Math.round(byMs), ended: expiredCount },
      expiredCount === 0
        ? `${downtimeText}; no lease or reservation ended meanwhile`
        : `${downtimeText}. ${leaseCountText(expiredCount)} expired meanwhile and will be released ${when} (to release now: ipam clock count; to keep: ipam clock keep)`,
    )
  }

  async #compare(
    termState: TermState,
    clusterTime: ClusterTime,
    clockReading: ClockReading,
  ): Promise<void> {
    const { differenceMs } = clockReading
    if (differenceMs === null || Math.abs(differenceMs) <= this.#options.stepMs) {
      termState.hasComparedClocks ||= differenceMs !== null
      termState.observed = null
      await this.#endGracePeriod(clusterTime)
      return
    }
    if (
      (clockReading.isStart && !termState.hasComparedClocks) ||
      this.#isSteady(termState, differenceMs)
    )
      await this.#stepToClocks(termState, clusterTime, differenceMs)
  }

  /** Whether the difference has been stable for `steadyMs`. Logs each new difference once. */
  #isSteady(termState: TermState, differenceMs: number): boolean {
    const { clock, timeMs, log } = this.#dependencies
    const nowMs = clock.monotonicMs()
    if (
      termState.observed === null ||
      Math.abs(differenceMs - termState.observed.differenceMs) > TOLERANCE_MS
    ) {
      termState.observed = { differenceMs, sinceMs: nowMs }
      const clockTime = new Date(timeMs() + differenceMs).toISOString().replace(/\.\d+/, '')
      log.warn(
        { differenceMs: Math.round(differenceMs) },
        `the clocks say ${clockTime}, ${roughDuration(differenceMs)} ${differenceMs > 0 ? 'ahead of' : 'behind'} this cluster; cluster time will follow them if that lasts ${roughDuration(this.#options.steadyMs)}, and leases keep the time they have left`,
      )
    }
    return nowMs - termState.observed.sinceMs >= this.#options.steadyMs
  }

  async #stepToClocks(
    termState: TermState,
    { corrections }: ClusterTime,
    differenceMs: number,
  ): Promise<void> {
    const byMs = Math.round(differenceMs)
    await submitJobCommand(this.#dependencies.gateway, {
      type: 'clock.set',
      how: 'clocks',
      byMs,
      corrections,
    })
    termState.hasComparedClocks = true
    termState.observed = null
    termState.shifted = { count: 0, byMs }
    await this.#shiftExpiries(termState)
  }

  /** Runs until all expiry times are shifted. Nothing expires in the meantime. */
  async #shiftExpiries(termState: TermState): Promise<void> {
    const { gateway, leadingTerm, log } = this.#dependencies
    let more = true
    while (more && leadingTerm() === termState.term && !this.#closed) {
      const command = { type: 'clock.move', rowsMax: BATCH_ROWS_MAX } as const
      const { result } = await submitJobCommand(gateway, command)
      const slice = result.type === 'slice' ? result : null
      more = slice?.more ?? false
      if (termState.shifted !== null) termState.shifted.count += slice?.rows ?? 0
    }
    if (more || termState.shifted === null) return
    const { count, byMs } = termState.shifted
    termState.shifted = null
    log.warn(
      { byMs, moved: count },
      `time was set ${byMs > 0 ? 'forward' : 'back'} by ${roughDuration(byMs)} to follow the clocks, and ${leaseCountText(count)} moved with it. If the clocks are wrong, correct them and everything moves back`,
    )
  }

  /** Once the grace period after downtime is over, lets the leases that ran out during the downtime expire. */
  async #endGracePeriod(time: ClusterTime): Promise<void> {
    const { gateway, effectsOff, timeMs } = this.#dependencies
    const dueMs = graceEndMs(time)
    if (dueMs !== null && dueMs <= timeMs() && !effectsOff())
      await submitJobCommand(gateway, { type: 'clock.settle', keep: false })
  }
}

function leaseCountText(count: number): string {
  return count === 1 ? '1 lease or reservation' : `${count} leases and reservations`
}

/** For a week after expiry times were shifted, history is pruned by row count only, in case the clocks were wrong. */
export function mayForgetByAge(time: ClusterTime | null, timeMs: number): boolean {
  if (time === null || time.movedMs === null) return true
  // `movedMs`, the time of the last shift, is a log timestamp. Cluster time is ahead of those by `addedMs`.
  return timeMs - time.addedMs - time.movedMs >= AGE_PRUNING_PAUSE_MS
}
