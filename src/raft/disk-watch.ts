// Detects a hung disk by timing the current log store call.
import type { RaftNode } from './core/index.js'
import type { RaftMetrics } from './metrics.js'
import type { Log } from './ports.js'

export type DiskWatchOptions = {
  readonly tickMs: number
  /** A log store call that takes longer than this counts as a stall. */
  readonly diskStallMs: number
}

export type DiskWatchDependencies = {
  readonly core: RaftNode
  readonly log: Log
  readonly metrics: RaftMetrics
  /** Runs work that changes the Raft core, unless the node has stopped; a throw is fatal. */
  readonly guard: (work: () => void) => void
}

/** Counts ticks rather than time. A paused process gets few ticks, so its pause is not blamed on the disk. */
export class DiskWatch {
  readonly #options: DiskWatchOptions
  readonly #dependencies: DiskWatchDependencies
  /** Ticks since the current call began; null if no call is in progress. */
  #ticks: number | null = null
  #stalled = false

  constructor(options: DiskWatchOptions, dependencies: DiskWatchDependencies) {
    this.#options = options
    this.#dependencies = dependencies
  }

  get stalled(): boolean {
    return this.#stalled
  }

  /** Duration of the current call; 0 when there is none. */
  get waitMs(): number {
    return (this.#ticks ?? 0) * this.#options.tickMs
  }

  callStarted(): void {
    this.#ticks = 0
  }

  callEnded(): void {
    const { core, log, guard } = this.#dependencies
    const waitedMs = this.waitMs
    this.#ticks = null
    if (!this.#stalled) return
    this.#stalled = false
    guard(() => core.setDiskStalled(false))
    log.info({ waitedMs }, 'the log disk is responding again')
  }

  /** Called on each tick, before the Raft core gets it. */
  tick(): void {
    if (this.#ticks === null) return
    this.#ticks += 1
    if (this.#stalled || this.waitMs < this.#options.diskStallMs) return
    const { core, log, metrics } = this.#dependencies
    this.#stalled = true
    core.setDiskStalled(true)
    metrics.diskStallsTotal?.()
    log.warn({ waitedMs: this.waitMs }, 'the log disk is not responding')
  }
}
