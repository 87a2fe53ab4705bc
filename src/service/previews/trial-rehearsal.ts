// Rehearses a small import on the node's own ledger, which spares it the copy of a large state.
//
// A trial is rolled back at once, so it runs all planned parts ahead and keeps their answers. Steps that come later,
// such as the reservations for refused rows, need another trial that repeats the earlier parts. If a trial would be too
// large, the rehearsal moves to a copy of the state.
import { parseSteps, type RehearsalTerms, type Surprise } from '../../ledger/index.js'
import type { Rehearsal } from '../../store/index.js'
import type { Access } from '../access.js'

/** More steps are not tried on the main thread, even if they would turn out to change little. */
export const TRIAL_STEPS_MAX = 250

/** What planning an import needs of a rehearsal. */
export type StepRehearsal = Pick<Rehearsal, 'run' | 'close'>

export type TrialRehearsalOptions = {
  readonly terms: RehearsalTerms
  /** The parts that `run` is expected to get first. */
  readonly planned: readonly string[]
  readonly startCopy: () => Promise<StepRehearsal>
  readonly signal: AbortSignal
}

export class TrialRehearsal implements StepRehearsal {
  readonly #access: Access
  readonly #options: TrialRehearsalOptions
  /** The parts that `run` has answered. */
  readonly #answered: string[] = []
  /** The parts of the last trial. Its answers end with the warnings of all of them. */
  #tried: readonly string[] = []
  #answers: readonly (readonly Surprise[])[] = []
  #copy: StepRehearsal | null = null

  constructor(access: Access, options: TrialRehearsalOptions) {
    this.#access = access
    this.#options = options
  }

  /** @throws as `Rehearsal.run`, and ServiceRefused too-many-previews */
  async run(steps: string | null): Promise<readonly Surprise[]> {
    const position = this.#answered.length
    const isTried =
      steps === null ? this.#tried.length === position : this.#tried[position] === steps
    if (this.#copy === null && !isTried) await this.#tryUpTo(steps)
    if (this.#copy !== null) return this.#copy.run(steps)
    if (steps !== null) this.#answered.push(steps)
    return this.#answers[position] ?? []
  }

  async close(): Promise<void> {
    await this.#copy?.close()
  }

  async #tryUpTo(steps: string | null): Promise<void> {
    const { planned, startCopy } = this.#options
    const beginsAsPlanned = this.#answered.length === 0 && steps === planned[0]
    const parts = beginsAsPlanned ? planned : this.#answered.concat(steps ?? [])
    const answers = await this.#try(parts)
    if (answers !== null) {
      this.#tried = parts
      this.#answers = answers
      return
    }
    this.#copy = await startCopy()
    for (const part of this.#answered) await this.#copy.run(part)
  }

  /** @returns null if the parts are too large for a trial */
  async #try(parts: readonly string[]): Promise<Surprise[][] | null> {
    const { terms, signal } = this.#options
    const { service, callerKey } = this.#access
    const { store } = service.internal
    const version = store.reads.cluster()?.commandVersion ?? 1
    const stepCount = parts.reduce((sum, part) => sum + parseSteps(part, version).length, 0)
    if (stepCount > TRIAL_STEPS_MAX) return null
    return service.previews.rules.run(callerKey, signal, async () => {
      await service.heavyWork.turn('preview')
      return store.tryImport({ terms, parts }, signal)
    })
  }
}
