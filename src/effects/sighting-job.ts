// Cancels silent discovered reservations and deletes old sightings, on the leader. Without sightings it has no timer.

import type { GatewayView } from '../gateway/index.js'
import { isSweepDue } from '../ledger/index.js'
import { activities } from '../lib/index.js'
import { runLoggingErrors, submitJobCommand } from './job-commands.js'
import type { LeaderWorkDependencies } from './leader-work.js'

export type SightingJobDependencies = LeaderWorkDependencies & {
  readonly effectsOff: () => boolean
  readonly gateway: Pick<GatewayView, 'submit'>
  readonly reads: Parameters<typeof isSweepDue>[0]
  readonly entryTimeMs: () => number
}

const SWEEP_EVERY_MS = 60_000
const warning = 'the sweep of sightings failed and will be repeated'

export class SightingJob {
  /** Set while a round is due or under way. */
  #cancel: (() => void) | null = null
  #isClosed = false

  constructor(private readonly dependencies: SightingJobDependencies) {}

  /** Call when sightings were recorded, and when this node may have become the leader. */
  wake(): void {
    const { clock, isLeader } = this.dependencies
    if (this.#isClosed || this.#cancel !== null || !isLeader()) return
    this.#cancel = clock.after(SWEEP_EVERY_MS, () => void this.#runRound())
  }

  close(): void {
    this.#isClosed = true
    this.#cancel?.()
  }

  async #runRound(): Promise<void> {
    activities.switchTo('job sightings')
    let isDone = false
    const round = async (): Promise<void> => {
      await this.#sweep()
      // This reads the state too, which throws once the disk has failed.
      isDone = this.#isClosed || !this.#hasSightings()
    }
    await runLoggingErrors(round, this.dependencies.log, warning)
    this.#cancel = null
    if (!isDone) this.wake()
  }

  #hasSightings(): boolean {
    const { sightings } = this.dependencies.reads.plan
    const [any] = sightings.seenBefore(Number.MAX_SAFE_INTEGER, 1)
    return any !== undefined || sightings.scans().length > 0
  }

  async #sweep(): Promise<void> {
    const { gateway, isLeader, effectsOff, entryTimeMs } = this.dependencies
    const isActive = () => !this.#isClosed && isLeader() && !effectsOff()
    while (isActive() && isSweepDue(this.dependencies.reads, entryTimeMs())) {
      const { result } = await submitJobCommand(gateway, { type: 'sightings.sweep' })
      if (result.type !== 'slice' || !result.more) return
    }
  }
}
