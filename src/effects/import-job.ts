// Advances imports on the leader, a few steps per command. An import is split into parts, each a list of steps.
// Progress is replicated, so a new leader resumes at the same step.
import type { GatewayView } from '../gateway/index.js'
import type { Import } from '../ledger/index.js'
import { submitJobCommand } from './job-commands.js'
import { LeaderWork, type LeaderWorkDependencies } from './leader-work.js'

export type ImportJobOptions = {
  /** The least time between two checks for pending imports, ms. */
  readonly pollMs: number
}

export const importJobDefaults = { pollMs: 100 } as const

export type ImportJobDependencies = Omit<LeaderWorkDependencies, 'effectsOff'> & {
  readonly gateway: Pick<GatewayView, 'submit'>
  /** Imports being applied or rolled back, in the order they started. */
  readonly runningImports: (limit: number) => readonly Import[]
}

const warning = 'an import was interrupted and will resume at the next check'
/** Maximum number of imports served round-robin. */
const IMPORTS_MAX = 8
/**
 * Maximum parts in flight, so that disk writes overlap with applying. Parts are pipelined only while nobody else
 * writes, since other writers would queue behind all of them.
 */
const DEPTH_MAX = 4
/** Added to the pipeline depth after each round without other writers. A fraction, as one quiet round proves little. */
const DEPTH_GROWTH = 0.25

export class ImportJob {
  readonly #dependencies: ImportJobDependencies
  readonly #work: LeaderWork
  #pipelineDepth = 1
  #lastRevision = 0

  constructor({ pollMs: everyMs }: ImportJobOptions, dependencies: ImportJobDependencies) {
    this.#dependencies = dependencies
    this.#work = new LeaderWork({ name: 'imports', everyMs, warning }, dependencies, () =>
      this.#advanceAll(),
    )
  }

  close(): void {
    this.#work.close()
  }

  /** Runs until no import has work left. */
  async #advanceAll(): Promise<void> {
    while (this.#work.isActive) {
      const imports = this.#dependencies.runningImports(IMPORTS_MAX)
      if (imports.length === 0) return
      for (const runningImport of imports) await this.#advance(runningImport)
    }
  }

  /**
   * Submits one command for the current part and, when pipelining, one for each of the next parts. If a command does
   * not finish its part, the commands after it do nothing.
   */
  async #advance({ uid, state, part, step }: Import): Promise<void> {
    // An undo goes through the parts backwards.
    const direction = state === 'applying' ? 1 : -1
    const positions = Array.from({ length: Math.floor(this.#pipelineDepth) }, (_, ahead) => ({
      part: part + ahead * direction,
      step: ahead === 0 ? step : 0,
    }))
    const outcomes = await Promise.all(
      positions
        .filter(position => position.part >= 0)
        .map(position =>
          submitJobCommand(
            this.#dependencies.gateway,
            { type: 'import.advance', uid, ...position },
            { type: 'import.stop', uid },
          ),
        ),
    )
    const [first] = outcomes
    if (first?.ok && first.result.type === 'slice' && first.result.rows === 0 && !first.result.more)
      this.#dependencies.log.warn({ uid }, 'an import stopped before its end')
    const revision = outcomes.at(-1)?.revision ?? 0
    // The revision is the log index, so any other write would have raised it further.
    const wasOnlyWriter = revision - this.#lastRevision === outcomes.length
    this.#pipelineDepth = wasOnlyWriter
      ? Math.min(DEPTH_MAX, this.#pipelineDepth + DEPTH_GROWTH)
      : 1
    this.#lastRevision = revision
  }
}
