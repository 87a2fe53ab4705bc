// Judges the log's disk by timing the calls to the log store.
//
// A disk is *stalled* while one call is overdue, and *slow* while stalls keep recurring. The two are separate because a
// stalled node does not campaign. If that outlasted the call, a cluster whose disks all take 1.5 s per write would
// elect nobody. "Slow" forbids nothing: it only says that another node may do better.
import type { RaftMetrics } from './metrics.js'
import type { Log } from './ports.js'

/** A stall this soon after the previous one makes the disk slow. A single stall, as during a VM snapshot, does not. */
const REPEATED_STALL_MS = 60_000
/** A slow disk has recovered after this long without a stall, provided that it has since completed a write in time. */
const RECOVERY_MS = 30_000
/**
 * Silence is weaker evidence than a timely write: with one write every 45 s, a bad disk would otherwise recover between
 * any two of them. There is still a limit, or a repaired disk in an idle cluster would count as slow forever.
 */
const IDLE_RECOVERY_MS = 300_000
/** A slow disk counts as hung once a call has taken this many times `diskStallMs`. */
const HUNG_STALL_FACTOR = 5
/** The number of recent writes whose median is reported. */
const FSYNC_SAMPLES = 15

export type DiskWatchOptions = {
  readonly tickMs: number
  /** A log store call that takes longer than this counts as a stall. */
  readonly diskStallMs: number
}

export type DiskWatchDependencies = {
  readonly log: Log
  readonly metrics: RaftMetrics
  /** Called when `stalled` has changed. */
  readonly onChange: () => void
}

/** Counts ticks rather than time. A paused process gets few ticks, so its pause is not blamed on the disk. */
export class DiskWatch {
  readonly #options: DiskWatchOptions
  readonly #dependencies: DiskWatchDependencies
  /** Ticks since the current call began; null if no call is in progress. */
  #ticks: number | null = null
  #stalled = false
  #slow = false
  /** Time since the last stall ended. */
  #sinceStallMs = Number.POSITIVE_INFINITY
  #wasLastWriteTimely = true
  readonly #fsyncSamplesMs: number[] = []
  /** Cached, since the status is read far more often than the log is written; null if it must be computed. */
  #medianMs: number | null = null

  constructor(options: DiskWatchOptions, dependencies: DiskWatchDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  get stalled(): boolean {
    return this.#stalled
  }

  get slow(): boolean {
    return this.#slow
  }

  /**
   * Whether the current call may never end, so that clients should go elsewhere. A first stall must be taken that way,
   * but a slow disk has shown that its stalls end. If every disk takes 1.5 s, all nodes stall on the same entry, and
   * would otherwise all turn clients away for the last third of every write.
   */
  get hung(): boolean {
    return this.#slow ? this.stuck : this.#stalled
  }

  /** Whether the current call has taken too long even for a slow disk, so that no quorum should rely on this node. */
  get stuck(): boolean {
    return this.waitMs >= HUNG_STALL_FACTOR * this.#options.diskStallMs
  }

  /** The median duration of recent synced writes; null before the first. Unlike a mean, one stall does not move it. */
  get fsyncMs(): number | null {
    const samples = this.#fsyncSamplesMs
    this.#medianMs ??= Float64Array.from(samples).sort()[(samples.length - 1) >> 1] ?? null
    return this.#medianMs
  }

  /** Duration of the current call; 0 when there is none. */
  get waitMs(): number {
    return (this.#ticks ?? 0) * this.#options.tickMs
  }

  callStarted(): void {
    this.#ticks = 0
  }

  callEnded(): void {
    const { log, onChange } = this.#dependencies
    const waitedMs = this.waitMs
    this.#ticks = null
    if (!this.#stalled) return
    this.#stalled = false
    onChange()
    log.info({ waitedMs }, 'the log disk is responding again')
  }

  /** Records a completed synced write. */
  recordFsync(durationMs: number): void {
    this.#wasLastWriteTimely = durationMs < this.#options.diskStallMs
    this.#fsyncSamplesMs.push(durationMs)
    if (this.#fsyncSamplesMs.length > FSYNC_SAMPLES) this.#fsyncSamplesMs.shift()
    this.#medianMs = null
  }

  /** Called on each tick, before the Raft core gets it. */
  tick(): void {
    if (this.#ticks !== null) this.#ticks += 1
    if (this.#stalled) return
    this.#sinceStallMs += this.#options.tickMs
    if (this.#ticks !== null && this.waitMs >= this.#options.diskStallMs) this.#beginStall()
    else if (this.#slow) this.#checkRecovery()
  }

  #beginStall(): void {
    const { log, metrics, onChange } = this.#dependencies
    this.#stalled = true
    onChange()
    metrics.diskStallsTotal?.()
    log.warn({ waitedMs: this.waitMs }, 'the log disk is not responding')
    if (!this.#slow && this.#sinceStallMs <= REPEATED_STALL_MS) {
      this.#slow = true
      log.warn({ fsyncMs: this.fsyncMs }, 'the log disk is slow: it stalled twice within a minute')
    }
    this.#sinceStallMs = 0
  }

  #checkRecovery(): void {
    if (this.#sinceStallMs < (this.#wasLastWriteTimely ? RECOVERY_MS : IDLE_RECOVERY_MS)) return
    this.#slow = false
    this.#dependencies.log.info({ fsyncMs: this.fsyncMs }, 'the log disk is no longer slow')
  }
}
