// A trial is a preview on the node's own ledger. It runs on the main thread, so it gives up as soon as the command
// turns out to be large. The preview is then repeated on a copy of the state, in another thread.
import type { Image } from '../declarations/image.js'
import { BATCH_BYTES, COMMAND_ROWS_MAX } from '../declarations/limits.js'
import { jsonBytes, RuleInterruptedError } from './change-size.js'
import type { CommandContext } from './command-context.js'
import type { Command } from './commands.js'

/** Ends a trial whose command must be previewed on a copy of the state. */
export class NeedsCopyError extends RuleInterruptedError {
  override readonly name = 'NeedsCopyError'
}

export type TrialLimits = {
  /** The changes that the command records. */
  readonly changes: number
  /** The size of their images. */
  readonly bytes: number
  /** The allocations in the networks that it reshapes, which it reads even if they do not change. */
  readonly claims: number
}

/** Each of these limits corresponds to at most about 100 ms of work. */
export const TRIAL_LIMITS: TrialLimits = {
  changes: COMMAND_ROWS_MAX,
  bytes: BATCH_BYTES,
  claims: 1000,
}

type Admit = (context: CommandContext, command: Command, trial: Trial) => void

export class Trial {
  readonly #left: { -readonly [Name in keyof TrialLimits]: number }
  readonly #admit: Admit

  constructor(limits: TrialLimits, admit: Admit) {
    this.#left = { ...limits }
    this.#admit = admit
  }

  /** @returns null if the work needs a copy; the caller must roll it back in either case */
  run<Result>(work: (trial: Trial) => Result): Result | null {
    try {
      return work(this)
    } catch (error) {
      if (error instanceof NeedsCopyError) return null
      throw error
    }
  }

  /**
   * Call it after the permission check, and before the rule of the command or of one of its steps.
   * @throws NeedsCopyError
   */
  admit(context: CommandContext, command: Command): void {
    this.#admit(context, command, this)
  }

  /**
   * Gives up early, which only saves work. Call it once the rule's checks have passed.
   * @throws NeedsCopyError
   */
  expectToChangeHosts(networks: readonly { readonly allocations: readonly unknown[] }[]): void {
    const count = networks.reduce((sum, { allocations }) => sum + allocations.length, 0)
    if (count > this.#left.changes) throw new NeedsCopyError()
  }

  /** @throws NeedsCopyError */
  addChange(before: Image | null, after: Image | null): void {
    this.spend('changes', 1)
    this.spend('bytes', jsonBytes(before) + jsonBytes(after))
  }

  /** @throws NeedsCopyError */
  spend(name: keyof TrialLimits, amount: number): void {
    this.#left[name] -= amount
    if (this.#left[name] < 0) throw new NeedsCopyError()
  }
}
