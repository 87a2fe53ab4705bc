// Tracks why the node is not ready, from the first step of startup until shutdown, and reports each change.
import type { Clock } from '../../raft/index.js'

const POLL_MS = 1_000
/** Each report starts a process, so a reason in which only a counter has changed is reported less often. */
const COUNTER_INTERVAL_MS = 5_000

/** Receives null when the node is ready. Resolves once the report has been delivered, and never rejects. */
export type ReadinessListener = (reason: string | null) => Promise<void>

export class ReadinessReport {
  readonly #clock: Pick<Clock, 'after' | 'monotonicMs'>
  #listener: ReadinessListener | null
  #findReason: () => string | null = () => 'starting'
  #last: { readonly reason: string | null; readonly atMs: number } | null = null
  #delivered: Promise<void> = Promise.resolve()
  #cancelPoll = (): void => {}

  /** Without a listener, nothing is polled. */
  constructor(clock: Pick<Clock, 'after' | 'monotonicMs'>, listener: ReadinessListener | null) {
    this.#clock = clock
    this.#listener = listener
  }

  get reason(): string | null {
    return this.#findReason()
  }

  /** Begins a phase. Await the result before work that blocks the event loop, or the report could come only after it. */
  enter(findReason: () => string | null): Promise<void> {
    this.#findReason = findReason
    this.refresh()
    return this.#delivered
  }

  refresh(): void {
    if (this.#listener === null) return
    this.#cancelPoll()
    this.#cancelPoll = this.#clock.after(POLL_MS, () => this.refresh())
    const { reason } = this
    if (!this.#isDue(reason)) return
    this.#last = { reason, atMs: this.#clock.monotonicMs() }
    this.#delivered = this.#listener(reason)
  }

  /** Makes the last report. Call it before the parts that the current phase examines are closed. */
  close(reason: string): void {
    this.#cancelPoll()
    void this.#listener?.(reason)
    this.#listener = null
  }

  #isDue(reason: string | null): boolean {
    const last = this.#last
    if (last === null || withoutNumbers(reason) !== withoutNumbers(last.reason)) return true
    return reason !== last.reason && this.#clock.monotonicMs() - last.atMs >= COUNTER_INTERVAL_MS
  }
}

function withoutNumbers(reason: string | null): string | undefined {
  return reason?.replace(/\d+/g, '')
}
