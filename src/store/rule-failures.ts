// Every node applies the same commands, so a bug in a ledger rule would halt the whole cluster if it were fatal. This
// file distinguishes such bugs from local failures, counts how often a command has thrown, and logs the result.
import { UnknownCommandError } from '../ledger/index.js'
import type { AppliedRequest, StoreDependencies } from './types.js'

/** These SQLite errors are deterministic: the same statement on the same rows fails on every node. */
const STATEMENT_ERROR = /^SQLITE_(CONSTRAINT|MISMATCH|TOOBIG|RANGE|ERROR)/
/** V8 reports a lack of stack or memory as an ordinary RangeError. */
const EXHAUSTED = /call stack size|allocation failed|out of memory/i

/** A command whose rule threw. Its SQLite writes were rolled back, but the ledger's in-memory data may be wrong. */
type ThrownCommand = {
  readonly index: number
  readonly command: string
  readonly error: unknown
}

export type BatchResult = {
  /** The outcomes in log order. */
  readonly applied: readonly AppliedRequest[]
  /** The command at which the batch ended early, if one threw. The entries before it are applied. */
  readonly thrown: ThrownCommand | null
  /** Whether the last step of an import, or of its undoing, was among the applied entries. */
  readonly hasEndedImport: boolean
}

export class RuleFailures {
  readonly #dependencies: Pick<StoreDependencies, 'log' | 'onRuleFailure'>
  /** The most recent exception of the entry that is to be applied next; null if it has not thrown. */
  #thrown: ThrownCommand | null = null
  /** The entry that has thrown twice; 0 if there is none. */
  refusedIndex = 0
  #reportedIndex = 0

  constructor(dependencies: Pick<StoreDependencies, 'log' | 'onRuleFailure'>) {
    this.#dependencies = dependencies
  }

  /** Call after each batch. */
  note({ applied, thrown }: BatchResult): void {
    const { log, onRuleFailure } = this.#dependencies
    const earlier = this.#thrown
    this.#thrown = thrown
    if (thrown !== null && thrown.index === earlier?.index) {
      this.refusedIndex = thrown.index
      log.error(describeThrown(thrown), 'a command met a bug in a rule, and is refused')
    } else if (earlier !== null && earlier.index !== this.refusedIndex) {
      log.error(
        describeThrown(earlier),
        'a command failed, and worked once the memory was loaded again',
      )
      onRuleFailure?.()
    }
    for (const { outcome } of applied)
      if (!outcome.ok && outcome.refusal.code === 'internal-error') this.#report(outcome.revision)
  }

  #report(index: number): void {
    const { log, onRuleFailure } = this.#dependencies
    // A request that was sent twice gets its first outcome again.
    if (index <= this.#reportedIndex) return
    this.#reportedIndex = index
    onRuleFailure?.()
    if (index !== this.refusedIndex)
      log.error({ index }, 'a command met a bug in the rules of an older version, and is refused')
  }
}

/**
 * Returns false for failures that other nodes may not have: disk errors, exhausted memory or stack, and commands from a
 * newer version.
 */
export function isBugInRule(error: unknown): boolean {
  if (!(error instanceof Error)) return true
  if (error instanceof UnknownCommandError) return false
  const { code } = error as NodeJS.ErrnoException
  if (code?.startsWith('SQLITE_')) return STATEMENT_ERROR.test(code)
  if (code === 'ERR_MEMORY_ALLOCATION_FAILED') return false
  return !(error instanceof RangeError && EXHAUSTED.test(error.message))
}

/** Fields for the log. A message is cut where it begins to quote data, which could be a secret. */
function describeThrown({ index, command, error }: ThrownCommand): object {
  if (!(error instanceof Error)) return { index, command }
  const [message] = error.message.split(/["{]/, 1)
  const afterMessage = (error.stack ?? '').replace(error.message, '')
  const stack = afterMessage.split('\n').filter(line => /^\s+at /.test(line))
  return { index, command, error: `${error.name}: ${message}`, stack: stack.join('\n') }
}
