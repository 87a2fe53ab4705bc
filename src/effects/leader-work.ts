// Shared loop for leader jobs. It scans in batches and yields to the event loop between them.
import { activities } from '../lib/index.js'
import { RepeatingTask, type RepeatingTaskDependencies, type Sleep } from './repeating-task.js'

export type LeaderWorkDependencies = RepeatingTaskDependencies & {
  readonly isLeader: () => boolean
  /** True while jobs are off: after a restore, until `ipam effects on`. Omit it for work that runs regardless. */
  readonly effectsOff?: () => boolean
}

type Options = {
  /** Names the job if it stalls the process. */
  readonly name: string
  /** The least time from the end of one round to the start of the next, ms. */
  readonly everyMs: number
  /** Logged when a round fails; the next one retries. */
  readonly warning: string
}

/** Rows scanned between pauses, about 1 to 2 ms of work. */
const ROWS_PER_PAUSE = 200
const PAUSE_MS = 5

export class LeaderWork {
  readonly #dependencies: LeaderWorkDependencies
  readonly #activity: string
  readonly #rounds: RepeatingTask

  constructor(options: Options, dependencies: LeaderWorkDependencies, work: () => Promise<Sleep>) {
    this.#dependencies = dependencies
    const { name, everyMs: pauseMs, warning } = options
    this.#activity = `job ${name}`
    this.#rounds = new RepeatingTask(dependencies, { name, pauseMs, warning, work })
  }

  /** Work in progress stops at its next pause. */
  close(): void {
    void this.#rounds.close()
  }

  get isActive(): boolean {
    const { isLeader, effectsOff } = this.#dependencies
    return !this.#rounds.isClosed && isLeader() && effectsOff?.() !== true
  }

  /**
   * Submits the items found, in batches of at most `batchSizeMax`.
   * @param items yields null for each scanned row that needs no action
   * @returns the number submitted, or null if the scan was interrupted
   */
  async submitInBatches<Item>(
    items: Iterable<Item | null>,
    batchSizeMax: number,
    submit: (batch: readonly Item[]) => Promise<unknown>,
  ): Promise<number | null> {
    let batch: Item[] = []
    let [rows, submitted] = [0, 0]
    const submitBatch = async () => {
      submitted += batch.length
      if (batch.length > 0) await submit(batch)
      activities.switchTo(this.#activity)
      batch = []
    }
    for (const item of items) {
      if (item !== null) batch.push(item)
      if (batch.length === batchSizeMax) await submitBatch()
      rows += 1
      if (rows % ROWS_PER_PAUSE === 0) await this.#pause()
      if (!this.isActive) return null
    }
    await submitBatch()
    return submitted
  }

  async #pause(): Promise<void> {
    activities.switchTo(null)
    await new Promise<void>(resolve => void this.#dependencies.clock.after(PAUSE_MS, resolve))
    activities.switchTo(this.#activity)
  }
}
