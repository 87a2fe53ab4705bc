// The main thread of one process. While it is stalled, the Raft thread goes on shaking hands, and what it has to tell
// the guard waits in the channel.
import type { Admission, Daemon } from './daemon.js'

/** For each second, and for each event that the guard handles, so that stalls often begin in the middle of a check. */
const STALL_CHANCE = 0.04
/** A stall of 0 s ends at the process's next turn. It stands for the usual delay of the channel. */
const STALL_SECONDS = [0, 0, 0, 1, 2, 4, 10, 20]

/** The guard schedules its next poll for this long after it has handled the answers to the last one. */
const POLL_MS = 5_000

export class MainThread {
  /** The sum of all stalls so far. Each turn that finds the thread stalled counts as a second. */
  stalledMs = 0
  /** The last copy that was sent before the stall. null while the thread runs, because it then sends each change at once. */
  staleAdmission: Admission | null = null
  readonly #daemon: Daemon
  readonly #inbox: (() => void)[] = []
  #resumesAtMs: number | null = null
  #pollDelayMs = 0

  constructor(daemon: Daemon) {
    this.#daemon = daemon
  }

  get isStalled(): boolean {
    return this.#resumesAtMs !== null
  }

  /** Whether the thread is stalled, or a poll that a stall has delayed may still be to come. */
  get isBehind(): boolean {
    return this.isStalled || this.#pollDelayMs > 0
  }

  maybeStall(): void {
    const { world } = this.#daemon
    if (!world.hasStalls || this.isStalled || !world.chance(STALL_CHANCE)) return
    const seconds = world.pick(STALL_SECONDS) ?? 0
    this.staleAdmission = this.#daemon.currentAdmission()
    this.#resumesAtMs = world.nowMs + 1_000 * seconds
    world.count('faults', 'stalled main thread')
    this.#daemon.note(`its main thread stalls for ${seconds} s`)
  }

  /** Handles a message from the Raft thread, after all earlier ones. */
  receive(handle: () => void): void {
    if (this.isStalled || this.#inbox.length > 0) this.#inbox.push(handle)
    else handle()
  }

  /** The guard handles a timer that is due only after the messages that have arrived. */
  step(runTimers: () => void): void {
    const { world } = this.#daemon
    if (this.#resumesAtMs === null) this.#pollDelayMs = Math.max(0, this.#pollDelayMs - 1_000)
    else {
      this.#pollDelayMs = Math.min(POLL_MS, this.#pollDelayMs + 1_000)
      this.stalledMs += 1_000
      if (world.hasStalls && world.nowMs < this.#resumesAtMs) return
      this.#resumesAtMs = null
      this.staleAdmission = null
    }
    while (!this.isStalled && this.#inbox.length > 0) this.#inbox.shift()?.()
    if (this.isStalled) return
    runTimers()
    this.maybeStall()
  }
}
