// Expires waiting callers. It caches the earliest deadline, so that most checks need no scan.

export type Waiter = { readonly deadlineMs: number; readonly reject: (error: Error) => void }

export class Deadlines {
  #earliestMs = Number.POSITIVE_INFINITY

  add(deadlineMs: number): void {
    this.#earliestMs = Math.min(this.#earliestMs, deadlineMs)
  }

  /** Whether a deadline may have passed. If so, call `reset`, then `expire` for each list of waiting callers. */
  isDue(nowMs: number): boolean {
    return nowMs >= this.#earliestMs
  }

  reset(): void {
    this.#earliestMs = Number.POSITIVE_INFINITY
  }

  /** Rejects expired callers, and adds the deadlines of the others again. @returns the others, in the same order */
  expire<T extends Waiter>(waiters: readonly T[], nowMs: number, createError: () => Error): T[] {
    return waiters.filter(waiter => {
      const isExpired = nowMs >= waiter.deadlineMs
      if (isExpired) waiter.reject(createError())
      else this.add(waiter.deadlineMs)
      return !isExpired
    })
  }
}
