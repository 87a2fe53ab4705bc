// A node that starts asks the leader to compare the states, as its disk may have lost something. A comparison reads all
// live data of every node, so the time of asking is kept on disk: a restart loop causes one in ten minutes.

export type FirstComparisonDependencies = {
  readonly clock: {
    after(delayMs: number, callback: () => void): () => void
    wallMs(): number
  }
  /** When this node last asked, in this run or an earlier one; null if never. */
  readonly lastAskedMs: number | null
  /** Never rejects. @returns false if the time could not be stored */
  readonly recordAsked: (wallMs: number) => Promise<boolean>
}

export type ComparisonLeader = {
  /** Whether there is a leader, and another member to compare with. */
  canAsk(): boolean
  ask(): void
}

const POLL_MS = 10_000
const PAUSE_MS = 600_000

export class FirstComparison {
  readonly #dependencies: FirstComparisonDependencies
  readonly #leader: ComparisonLeader
  /** When the ten minutes began. Asking does not begin them: an older or busy leader may ignore the request. */
  #pausedAtMs: number | null
  #cancel: () => void = () => {}
  #isOver = false

  constructor(dependencies: FirstComparisonDependencies, leader: ComparisonLeader) {
    this.#dependencies = dependencies
    this.#leader = leader
    this.#pausedAtMs = dependencies.lastAskedMs
    this.#schedule()
  }

  /** A comparison has begun. If it gives no verdict on this node, it asks again after the pause. */
  onRound(): void {
    this.#pausedAtMs = this.#dependencies.clock.wallMs()
  }

  /** Call once this node has had a verdict, or stops. */
  end(): void {
    this.#isOver = true
    this.#cancel()
  }

  #schedule(): void {
    this.#cancel = this.#dependencies.clock.after(POLL_MS, () => {
      this.#schedule()
      void this.#poll()
    })
  }

  async #poll(): Promise<void> {
    if (this.#isPaused() || !this.#leader.canAsk()) return
    const { clock, recordAsked } = this.#dependencies
    const isRecorded = await recordAsked(clock.wallMs())
    if (isRecorded && !this.#isOver && !this.#isPaused()) this.#leader.ask()
  }

  /** A time in the future means that the clock was set back, which must not prolong the pause. */
  #isPaused(): boolean {
    if (this.#pausedAtMs === null) return false
    const nowMs = this.#dependencies.clock.wallMs()
    this.#pausedAtMs = Math.min(this.#pausedAtMs, nowMs)
    return nowMs - this.#pausedAtMs < PAUSE_MS
  }
}
