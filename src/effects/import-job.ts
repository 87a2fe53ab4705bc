// Goes on with imports on the leader, a few steps in one command. How far each is stands in the state, so a new leader goes on at
// the very step.
import type { GatewayView } from '../gateway/index.js'
import type { Import } from '../ledger/index.js'
import { LeaderWork, type LeaderWorkDependencies } from './leader-work.js'
import { submitStep } from './step.js'

export type ImportJobOptions = {
  /** How often to check whether an import waits, ms. */
  readonly lookMs: number
}

export const importJobDefaults = { lookMs: 100 } as const

export type ImportJobDependencies = Omit<LeaderWorkDependencies, 'effectsOff'> & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Imports that are being applied or taken back, the first to begin first. */
  readonly underWay: (limit: number) => readonly Import[]
}

const warning = 'an import was interrupted and goes on at the next check'
/** Imports that take turns. */
const IN_TURN = 8
/** Parts asked for before the first is done: the log has one on its way to disk while the next is decided. Only while nobody else writes, who would wait for them all. */
const AHEAD = 4
/** With each round in which nobody else wrote; one such round says little. */
const AHEAD_GROWTH = 0.25

export class ImportJob {
  readonly #dependencies: ImportJobDependencies
  readonly #work: LeaderWork
  #ahead = 1
  #lastRevision = 0

  constructor({ lookMs: everyMs }: ImportJobOptions, dependencies: ImportJobDependencies) {
    this.#dependencies = dependencies
    this.#work = new LeaderWork({ everyMs, warning }, dependencies, () => this.#goOn())
  }

  close(): void {
    this.#work.close()
  }

  /** Until there is nothing left to do. */
  async #goOn(): Promise<void> {
    while (this.#work.goesOn) {
      const imports = this.#dependencies.underWay(IN_TURN)
      if (imports.length === 0) return
      for (const one of imports) await this.#advance(one)
    }
  }

  /** Commands are decided in this order; one that comes too early, as a part took two, changes nothing. */
  async #advance({ uid, state, part, step }: Import): Promise<void> {
    const direction = state === 'applying' ? 1 : -1
    const places = Array.from({ length: Math.floor(this.#ahead) }, (_, ahead) => ({
      part: part + ahead * direction,
      step: ahead === 0 ? step : 0,
    }))
    const outcomes = await Promise.all(
      places
        .filter(place => place.part >= 0)
        .map(place =>
          submitStep(this.#dependencies.gateway, { type: 'import.advance', uid, ...place }),
        ),
    )
    const revision = outcomes.at(-1)?.revision ?? 0
    const wasAlone = revision - this.#lastRevision === outcomes.length
    this.#ahead = wasAlone ? Math.min(AHEAD, this.#ahead + AHEAD_GROWTH) : 1
    this.#lastRevision = revision
  }
}
