// Runs a task in rounds, and sleeps between them until there may be work. However often it is woken, a round starts no
// sooner than a fixed pause after the last, so a busy node sets one timer a pause, not one a write.
import { activities, type Log } from '../lib/index.js'
import { runLoggingErrors } from './job-commands.js'

export type RepeatingTaskDependencies = {
  readonly clock: {
    monotonicMs(): number
    after(delayMs: number, callback: () => void): () => void
  }
  readonly log: Pick<Log, 'warn'>
  /**
   * The listener must fire after any change to what the task reads, other than the steady passing of time. Returns an
   * unsubscribe function. A task that nobody can wake never sleeps: it runs after every pause.
   */
  readonly onWake?: (listener: () => void) => () => void
}

/** In how many ms a task has work even if nothing wakes it; 0 = after the pause. Nothing, or Infinity, means never. */
// biome-ignore lint/suspicious/noConfusingVoidType: most tasks have no deadline, and return nothing
export type Sleep = number | void

export type RepeatingTaskOptions = {
  /** Names the job if it stalls the process. */
  readonly name: string
  /** The least time from the end of one round to the start of the next. */
  readonly pauseMs: number
  /** If it fails, it is retried after the pause. */
  readonly work: () => Promise<Sleep>
  /** Logged when `work` fails with anything but a GatewayError. */
  readonly warning: string
}

/** Node fires a longer timer at once. */
const TIMER_MS_MAX = 2 ** 31 - 1

export class RepeatingTask {
  readonly #dependencies: RepeatingTaskDependencies
  readonly #options: RepeatingTaskOptions
  readonly #unsubscribe: (() => void) | undefined
  #cancel: () => void = () => {}
  #currentRound: Promise<void> = Promise.resolve()
  /** Woken since the last round began, which may have read the state too early. */
  #wasWoken = false
  /** When the task fell asleep, by the monotonic clock; null while a round is due or under way. */
  #asleepSinceMs: number | null = null
  #isClosed = false

  constructor(dependencies: RepeatingTaskDependencies, options: RepeatingTaskOptions) {
    this.#dependencies = dependencies
    this.#options = options
    this.#unsubscribe = dependencies.onWake?.(() => this.#wake())
    this.#runAfter(options.pauseMs)
  }

  /** Long-running work should check this periodically. */
  get isClosed(): boolean {
    return this.#isClosed
  }

  /** Stops scheduling rounds. Resolves when the current round has ended. */
  close(): Promise<void> {
    this.#isClosed = true
    this.#unsubscribe?.()
    this.#cancel()
    return this.#currentRound
  }

  #wake(): void {
    this.#wasWoken = true
    if (this.#asleepSinceMs === null) return
    const sleptMs = this.#dependencies.clock.monotonicMs() - this.#asleepSinceMs
    this.#asleepSinceMs = null
    this.#cancel()
    this.#runAfter(Math.max(0, this.#options.pauseMs - sleptMs))
  }

  #runAfter(delayMs: number): void {
    if (this.#isClosed || delayMs === Number.POSITIVE_INFINITY) return
    this.#cancel = this.#dependencies.clock.after(Math.min(delayMs, TIMER_MS_MAX), () => {
      this.#currentRound = this.#runRound()
    })
  }

  async #runRound(): Promise<void> {
    const { clock, log, onWake } = this.#dependencies
    const { name, pauseMs, work, warning } = this.#options
    this.#asleepSinceMs = null
    this.#wasWoken = false
    // Stays 0 if the round fails.
    let sleepMs = 0
    const round = async () => {
      sleepMs = (await work()) ?? Number.POSITIVE_INFINITY
    }
    activities.switchTo(`job ${name}`)
    await runLoggingErrors(round, log, warning)
    activities.switchTo(null)
    const maySleep = onWake !== undefined && !this.#wasWoken && sleepMs > pauseMs
    if (maySleep) this.#asleepSinceMs = clock.monotonicMs()
    this.#runAfter(maySleep ? sleepMs : pauseMs)
  }
}
