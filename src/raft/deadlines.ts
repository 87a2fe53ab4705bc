// Expires waiting callers. It caches the earliest deadline, so that most checks need no scan.

export type Waiting = { readonly deadlineMs: number; readonly reject: (error: Error) => void }

export class Deadlines {
  #earliestMs = Number.POSITIVE_INFINITY

  note(deadlineMs: number): void {
    this.#earliestMs = Math.min(this.#earliestMs, deadlineMs)
  }

  /** Whether a deadline may have passed. If so, remove expired callers and note the others again. */
  due(nowMs: number): boolean {
    return nowMs >= this.#earliestMs
  }

  restart(): void {
    this.#earliestMs = Number.POSITIVE_INFINITY
  }

  /** Rejects and removes expired callers. @returns the others, in the same order */
  expire<T extends Waiting>(waiting: readonly T[], nowMs: number, error: () => Error): T[] {
    return waiting.filter(waiter => {
      const late = nowMs >= waiter.deadlineMs
      if (late) waiter.reject(error())
      else this.note(waiter.deadlineMs)
      return !late
    })
  }
}
