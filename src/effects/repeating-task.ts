// Runs a task repeatedly, with a fixed delay between the end of one round and the start of the next.
import type { Log } from '../lib/index.js'
import { runLoggingErrors } from './job-commands.js'

type Dependencies = {
  readonly clock: { after(delayMs: number, callback: () => void): () => void }
  readonly log: Pick<Log, 'warn'>
}

export type RepeatingTaskOptions = {
  readonly pauseMs: number
  /** If it fails, the next round retries. */
  readonly work: () => Promise<unknown>
  /** Logged when `work` fails with anything but a GatewayError. */
  readonly warning: string
}

export class RepeatingTask {
  readonly #dependencies: Dependencies
  readonly #options: RepeatingTaskOptions
  #cancel: () => void = () => {}
  #currentRound: Promise<void> = Promise.resolve()
  #isClosed = false

  constructor(dependencies: Dependencies, options: RepeatingTaskOptions) {
    this.#dependencies = dependencies
    this.#options = options
    this.#schedule()
  }

  /** Long-running work should check this periodically. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Stops scheduling rounds. Resolves when the current round has ended. */
  close(): Promise<void> {
    this.#isClosed = true
    this.#cancel()
    return this.#currentRound
  }

  #schedule(): void {
    if (this.#isClosed) return
    const { clock, log } = this.#dependencies
    const { pauseMs, work, warning } = this.#options
    this.#cancel = clock.after(pauseMs, () => {
      this.#currentRound = runLoggingErrors(work, log, warning).finally(() => this.#schedule())
    })
  }
}
