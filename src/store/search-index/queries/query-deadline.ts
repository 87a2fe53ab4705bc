// The timeout and cancellation of one query of the search index.
import type { Clock } from '../../../raft/index.js'
import { ScanError } from '../../scan/scan-slots.js'
import { QUERY_TIMEOUT_MS } from '../search-index-engine.js'

export class QueryDeadline {
  readonly #controller = new AbortController()
  readonly #clock: Clock
  #cancel: (() => void) | null = null
  /** True while the query waits for the index to catch up. */
  isPaused = false

  constructor(clock: Clock) {
    this.#clock = clock
  }

  get signal(): AbortSignal {
    return this.#controller.signal
  }

  /** Starts or restarts the query timeout. */
  start(): void {
    this.stop()
    this.isPaused = false
    const onTimeout = () => this.abort(new ScanError('scan-too-long', 'the search took too long'))
    this.#cancel = this.#clock.after(QUERY_TIMEOUT_MS, onTimeout)
  }

  pause(): void {
    this.stop()
    this.isPaused = true
  }

  stop(): void {
    this.#cancel?.()
    this.#cancel = null
  }

  abort(reason: unknown): void {
    this.#controller.abort(reason)
  }
}
