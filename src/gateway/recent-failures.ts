// When a ledger rule throws because of a bug, every node reloads the ledger from SQLite, which takes seconds for a
// large address plan. To keep a caller from triggering that repeatedly, this node refuses the same type of command from
// the same caller for a while.
import type { Command } from '../ledger/index.js'
import { GatewayError, type SubmitContext } from './types.js'

const FAILURE_PAUSE_MS = 60_000

export class RecentFailures {
  readonly #failures = new Map<string, { readonly count: number; readonly untilMs: number }>()

  /** @throws GatewayError recently-failed */
  assertNone(type: Command['type'], context: SubmitContext, nowMs: number): void {
    if (this.#failures.size === 0) return
    const count = this.#countOf(keyOf(type, context), nowMs)
    if (count < (context.failuresMax ?? 1)) return
    const message =
      'your last request of this kind met a bug in the server, so this node refuses such requests from you for a minute'
    throw new GatewayError('recently-failed', 'known', message)
  }

  add(type: Command['type'], context: SubmitContext, nowMs: number): void {
    const key = keyOf(type, context)
    const count = this.#countOf(key, nowMs) + 1
    this.#failures.set(key, { count, untilMs: nowMs + FAILURE_PAUSE_MS })
  }

  #countOf(key: string, nowMs: number): number {
    for (const [other, { untilMs }] of this.#failures)
      if (untilMs <= nowMs) this.#failures.delete(other)
    return this.#failures.get(key)?.count ?? 0
  }
}

/** Callers who are not signed in are told apart by their address. */
function keyOf(type: Command['type'], { principal, origin }: SubmitContext): string {
  return `${type} ${principal ? `user ${principal.userId}` : origin.clientAddress}`
}
