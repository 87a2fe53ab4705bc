// Moves misplaced claims (allocations whose VRF is not their network's) to the right VRF, on the leader. No command
// misplaces one from version 9 on, so one complete pass is enough for the life of the process.

import type { GatewayView } from '../gateway/index.js'
import type { Allocation } from '../ledger/index.js'
import type { Log } from '../lib/index.js'
import { submitJobCommand } from './job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from './leader-work.js'

export type RepairJobOptions = {
  /** The least time between two checks of whether the pass can be made, ms. */
  readonly pollMs: number
  /** The most allocations in one command. */
  readonly batchSize: number
}

export const repairJobDefaults = { pollMs: 2000, batchSize: 200 } as const

/** Runs even while effects are off, since it does not depend on time and ends nothing. */
export type RepairJobDependencies = Omit<LeaderWorkDependencies, 'effectsOff'> & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Reads off the main thread. */
  readonly misplacedClaims: (signal: AbortSignal) => AsyncIterable<readonly Allocation[]>
  readonly log: Pick<Log, 'info'>
}

const warning = 'the search for allocations in the wrong VRF was interrupted and will be repeated'

export class RepairJob {
  readonly #options: RepairJobOptions
  readonly #dependencies: RepairJobDependencies
  readonly #work: LeaderWork
  readonly #closing = new AbortController()

  constructor(options: RepairJobOptions, dependencies: RepairJobDependencies) {
    this.#options = options
    this.#dependencies = dependencies
    const everyMs = options.pollMs
    this.#work = new LeaderWork(
      { name: 'repair of allocations', everyMs, warning },
      dependencies,
      () => this.#repairAll(),
    )
  }

  close(): void {
    this.#work.close()
    this.#closing.abort()
  }

  async #repairAll(): Promise<void> {
    const { gateway, log } = this.#dependencies
    if (!this.#work.isActive) return
    const found = await this.#findIds()
    const count = await this.#work.submitInBatches(found, this.#options.batchSize, ids =>
      submitJobCommand(gateway, { type: 'allocations.repair', ids }),
    )
    if (count === null) return
    if (count > 0) log.info({ count }, 'allocations were moved to the VRF of their network')
    this.close()
  }

  /** Reads to the end before anything is written, as an open scan blocks resets of the write-ahead log. */
  async #findIds(): Promise<number[]> {
    const { signal } = this.#closing
    const ids: number[] = []
    try {
      for await (const claims of this.#dependencies.misplacedClaims(signal))
        ids.push(...claims.map(({ id }) => id))
    } catch (error) {
      // A node that is stopping has nothing to warn about.
      if (signal.aborted) return []
      throw error
    }
    return ids
  }
}
