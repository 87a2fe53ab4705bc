// Timestamps for log entries. They advance with elapsed time, so wall clock jumps cannot move them while the cluster
// runs. They are adjusted gradually (slewed) toward the median of the voters' wall clocks, which `EntryClock` provides.
// That median also measures how long the whole cluster was down.
import type { StateCopy } from './channel/messages.js'
import type { Membership, RaftNode } from './core/index.js'
import { ElapsedTime } from './elapsed-time.js'
import type { EntryClock } from './entry-clock.js'
import { type Outage, OutageWatch, type QuorumFacts } from './outage-watch.js'
import type { Clock } from './ports.js'

const SECOND_MS = 1_000
const HOUR_MS = 3_600_000
/** Differences up to this are slewed; larger ones are stepped by a replicated `clock.set` command. */
export const CLOCK_STEP_MS = 600_000
/** The slew rate is at most 1% of elapsed time. */
const SLEW_DIVISOR = 100
/** An idle leader writes an entry after this long, so that the log shows when the cluster last ran. */
const IDLE_ENTRY_MS = 60_000
/** A pause of expiry counts only running time, so the log must show that time even if the nodes soon fail again. */
const PAUSED_IDLE_ENTRY_MS = 5 * SECOND_MS
/** A larger gap at startup is treated as a clock error, past or present, rather than as downtime. */
const DOWNTIME_MAX_MS = 365 * 24 * HOUR_MS
/** For this long after the time was set back, a large gap at startup is treated as a clock error, not as downtime. */
const AFTER_SET_BACK_MS = HOUR_MS
/** 2020-01-01. A clock earlier than this has not been set since boot. */
const EARLIEST_VALID_CLOCK_MS = 1_577_836_800_000
/** A gap this long between loop turns means the process was paused while messages queued in its sockets. */
const PAUSE_MIN_MS = 5 * SECOND_MS
/** The socket backlog is assumed to have drained after this long. */
const DRAINED_MS = 10 * SECOND_MS

/** If the known clocks disagree at startup, the leader waits this long for a voter that can break the tie. */
const TIE_WAIT_MS = 10 * SECOND_MS

/** What the leader knows about time. */
export type ClockReading = {
  /** The voters' clocks minus the cluster's time; null while a majority of them is unknown or not set. */
  readonly differenceMs: number | null
  /** Whole-cluster downtime before this node became leader; 0 if it was at most CLOCK_STEP_MS. */
  readonly standstillMs: number
  /** Such downtime if it was at most CLOCK_STEP_MS; else 0. */
  readonly briefStandstillMs: number
  /** This node became leader after a restart without hearing from another leader. */
  readonly isStart: boolean
  /** The latest periods without a running quorum that ended under this leader, oldest first. */
  readonly outages: readonly Outage[]
  /** Whether a quorum runs now, and any outage before it is in `outages`. */
  readonly isSettled: boolean
}

/**
 * Returns how long the cluster was down, given how far the voters' clocks are ahead of the last entry's time. That is
 * the whole difference, or 0 if the difference is more likely a clock error.
 */
export function downtimeMsOf(
  differenceMs: number,
  { stampMs, setBackMs }: { readonly stampMs: number; readonly setBackMs: number | null },
): number {
  if (differenceMs <= 0 || differenceMs > DOWNTIME_MAX_MS) return 0
  const wasSetBack = setBackMs !== null && stampMs - setBackMs < AFTER_SET_BACK_MS
  return wasSetBack && differenceMs > CLOCK_STEP_MS ? 0 : differenceMs
}

export type LedgerClockDependencies = {
  readonly core: RaftNode
  readonly clock: Clock
  readonly entryClock: EntryClock
  readonly state: () => StateCopy
  readonly electionMs: number
}

export class LedgerClock {
  readonly #dependencies: LedgerClockDependencies
  readonly #elapsed: ElapsedTime
  readonly #outageWatch: OutageWatch
  /** A timestamp and the elapsed time at which it was valid. Later timestamps are extrapolated from it. */
  #anchor: { readonly stampMs: number; readonly atMs: number }
  #lastIndex: number
  #lastEntryMs: number
  /** The last entry was read from disk, so its age is unknown. */
  #isFromDisk = true
  #leadership: Omit<ClockReading, 'differenceMs' | 'outages' | 'isSettled'> | null = null
  /** When this node, as leader, began to wait for another voter's clock. */
  #tiedSinceMs: number | null = null
  #lastTickMs: number
  #lastTurnMs: number
  /** Until `untilMs`, incoming messages may be up to `ageMaxMs` old. */
  #backlog = { ageMaxMs: 0, untilMs: 0 }

  constructor(dependencies: LedgerClockDependencies) {
    const { core, clock, electionMs } = dependencies
    this.#dependencies = dependencies
    this.#elapsed = new ElapsedTime(clock)
    const { index, timeMs } = core.lastEntry
    this.#lastIndex = index
    this.#lastEntryMs = timeMs
    this.#lastTickMs = this.#elapsed.nowMs()
    this.#lastTurnMs = this.#lastTickMs
    this.#anchor = { stampMs: timeMs, atMs: this.#lastTickMs }
    const elapsedMs = () => this.#elapsed.nowMs()
    this.#outageWatch = new OutageWatch({
      core,
      electionMs,
      elapsedMs,
      stampMs: () => this.stampMs(),
    })
  }

  /**
   * Called once per turn of the Raft loop. A follower syncs to the leader's entries; a new leader starts issuing
   * timestamps.
   */
  syncWithLog(): void {
    const { core } = this.#dependencies
    const { index, timeMs } = core.lastEntry
    this.#detectPause()
    if (core.role === 'leader') {
      if (this.#leadership === null) this.#beginLeadership(index)
    } else {
      this.#leadership = null
      this.#tiedSinceMs = null
      // An election's entry repeats the previous timestamp, which says nothing about the time now.
      if (index !== this.#lastIndex && timeMs !== this.#lastEntryMs) {
        const atMs = this.#elapsed.nowMs()
        this.#anchor = { stampMs: timeMs + this.#ageMs(timeMs, atMs), atMs }
        this.#isFromDisk = false
      }
    }
    this.#lastIndex = index
    this.#lastEntryMs = timeMs
  }

  #detectPause(): void {
    this.#elapsed.detectSuspendIfClockJumped()
    const nowMs = this.#elapsed.nowMs()
    const gapMs = nowMs - this.#lastTurnMs
    this.#lastTurnMs = nowMs
    if (gapMs <= PAUSE_MIN_MS) return
    const { ageMaxMs, untilMs } = this.#backlog
    const earlierPausesMs = nowMs <= untilMs ? ageMaxMs : 0
    this.#backlog = { ageMaxMs: earlierPausesMs + gapMs, untilMs: nowMs + DRAINED_MS }
  }

  /** Estimates how long the entry waited in a socket while this process was paused. */
  #ageMs(entryMs: number, nowMs: number): number {
    const { ageMaxMs, untilMs } = this.#backlog
    if (nowMs > untilMs) return 0
    return Math.max(0, Math.min(ageMaxMs, this.#unroundedStampMs() - entryMs))
  }

  /** Called on every tick. The timestamps are adjusted only once a second. */
  tick(facts: QuorumFacts): void {
    const nowMs = this.#elapsed.nowMs()
    this.#outageWatch.tick(facts, this.#leadership !== null, nowMs)
    const elapsedMs = nowMs - this.#lastTickMs
    if (elapsedMs < SECOND_MS) return
    this.#lastTickMs = nowMs
    this.#elapsed.detectSuspend()
    if (this.#leadership === null) return
    const { core, state } = this.#dependencies
    const differenceMs = this.#differenceMs()
    if (differenceMs !== null && Math.abs(differenceMs) <= CLOCK_STEP_MS) {
      const slewMsMax = elapsedMs / SLEW_DIVISOR
      this.#advance(Math.max(-slewMsMax, Math.min(slewMsMax, differenceMs)))
    }
    const lastMs = core.lastEntry.timeMs
    const isPaused = state().time?.pauses?.some(({ untilMs }) => untilMs > lastMs)
    const idleMs = isPaused ? PAUSED_IDLE_ENTRY_MS : IDLE_ENTRY_MS
    // `lastMs` is 0 while no entry has a timestamp.
    if (lastMs > 0 && this.#unroundedStampMs() - lastMs >= idleMs)
      core.appendEmptyEntry(this.stampMs())
  }

  /** Whether this node leads and can issue timestamps. Until then its time may not account for downtime. */
  get canStamp(): boolean {
    if (this.#leadership === null) this.syncWithLog()
    return this.#leadership !== null
  }

  /** Like `canStamp`, as of the last `syncWithLog`. */
  get isLeading(): boolean {
    return this.#leadership !== null
  }

  /** Timestamp for the next entry, in milliseconds; on a follower, an estimate of the leader's. */
  stampMs(): number {
    return Math.floor(this.#unroundedStampMs())
  }

  /** The cluster's time: the timestamp plus the offset set by clock corrections. */
  timeMs(): number {
    const timeMs = this.stampMs() + this.#correctionMs
    // The downtime is not known yet, so the wall clock is the best estimate.
    return this.#isFromDisk ? Math.max(timeMs, this.#timeAfterDowntimeMs(timeMs)) : timeMs
  }

  /** null on a node that does not lead. */
  reading(): ClockReading | null {
    if (this.#leadership === null) return null
    const { outages, isSettled } = this.#outageWatch
    return { ...this.#leadership, differenceMs: this.#differenceMs(), outages, isSettled }
  }

  #unroundedStampMs(): number {
    const { stampMs, atMs } = this.#anchor
    // With an empty log, start from the voters' clocks.
    return stampMs === 0 ? this.#votersClockMs() : stampMs + this.#elapsed.nowMs() - atMs
  }

  get #correctionMs(): number {
    return this.#dependencies.state().time?.addedMs ?? 0
  }

  /** After a restart, waits until the whole log is applied, since it may contain a time adjustment. */
  #beginLeadership(lastIndex: number): void {
    const { time, applied } = this.#dependencies.state()
    const isLogEmpty = this.#anchor.stampMs === 0
    if ((isLogEmpty || this.#isFromDisk) && this.#awaitsTieBreak()) return
    if (isLogEmpty) this.#anchor = { stampMs: this.#votersClockMs(), atMs: this.#elapsed.nowMs() }
    const isStart = this.#isFromDisk && !isLogEmpty
    if (isStart && time !== undefined && applied.index < lastIndex) return
    const standstillMs = isStart ? this.#downtimeMs() : 0
    this.#advance(standstillMs)
    this.#isFromDisk = false
    const briefStandstillMs = standstillMs > CLOCK_STEP_MS ? 0 : standstillMs
    this.#leadership = {
      isStart,
      standstillMs: standstillMs - briefStandstillMs,
      briefStandstillMs,
    }
  }

  /**
   * Whether to wait for another voter's clock. Nodes start one after another, so the first leader often knows only two
   * clocks of three, and cannot tell which is right if they disagree.
   */
  #awaitsTieBreak(): boolean {
    if (this.#tieMs() === 0 || this.#dependencies.entryClock.knowsAll(this.#membership))
      return false
    const nowMs = this.#elapsed.nowMs()
    this.#tiedSinceMs ??= nowMs
    return nowMs - this.#tiedSinceMs < TIE_WAIT_MS
  }

  /** If the known clocks split into two equal halves more than CLOCK_STEP_MS apart, the gap between them; else 0. */
  #tieMs(): number {
    const tieMs = this.#dependencies.entryClock.medianGapMs(this.#membership)
    return tieMs > CLOCK_STEP_MS ? tieMs : 0
  }

  /** Cluster downtime according to the voters' clocks; 0 if they are unknown or implausible. */
  #downtimeMs(): number {
    const { setBackMs = null } = this.#dependencies.state().time ?? {}
    const differenceMs = Math.floor(this.#differenceMs() ?? 0)
    return downtimeMsOf(differenceMs, { stampMs: this.#unroundedStampMs(), setBackMs })
  }

  /** The voters' clock, or `timeMs` if that clock is implausibly far ahead of it. */
  #timeAfterDowntimeMs(timeMs: number): number {
    const wallMs = this.#votersClockMs()
    return wallMs - timeMs <= DOWNTIME_MAX_MS ? Math.floor(wallMs) : timeMs
  }

  #differenceMs(): number | null {
    const { entryClock } = this.#dependencies
    const votersClockMs = entryClock.majorityMs(this.#membership)
    if (votersClockMs === null || votersClockMs < EARLIEST_VALID_CLOCK_MS) return null
    // `votersClockMs` is the lower median, so in a tie this is the difference to the slower group.
    const lowerDifferenceMs = votersClockMs - this.#unroundedStampMs() - this.#correctionMs
    // In a tie, the cluster's time is left alone as long as it lies between the two groups of clocks.
    return Math.max(lowerDifferenceMs, Math.min(0, lowerDifferenceMs + this.#tieMs()))
  }

  #votersClockMs(): number {
    return this.#dependencies.entryClock.timeMs(this.#membership)
  }

  get #membership(): Membership {
    return this.#dependencies.core.membership
  }

  #advance(byMs: number): void {
    const { stampMs, atMs } = this.#anchor
    this.#anchor = { stampMs: stampMs + byMs, atMs }
  }
}
