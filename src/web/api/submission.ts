// Ties requests to the form that made them, so that they stop when it is cancelled or closed.

/** A form also closes because its own change is shown, a moment before the answer to it comes. */
const ANSWER_GRACE_MS = 1_000

/** What became of a write's latest attempt. */
type Outcome = 'applied' | 'not-applied' | 'unknown'

let current: Submission | undefined

/** The submission whose work is running right now, if any. */
export const currentSubmission = (): Submission | undefined => current

/** Browsers have no context that follows `await`, so it lasts until the event loop's next turn. */
function resume(submission: Submission | undefined): void {
  current = submission
  if (submission) setTimeout(() => (current = undefined))
}

/** Waits for a part of a request. What the caller sends next belongs to the same submission. */
export function keepingSubmission<T>(step: () => Promise<T>): Promise<T> {
  const submission = current
  return step().finally(() => resume(submission))
}

/** One press of a form's button, with all the requests that follow from it. */
export class Submission {
  /** The messages of the warnings that the user had before them when they pressed it. */
  readonly shownWarnings = new Set<string>()
  readonly #cancelling = new AbortController()
  readonly #stop = new Error('The form was closed.')
  readonly #onDoubt: () => void
  #isClosed = false
  #isCutShort = false
  #hasWritten = false
  #isUnanswered = false
  #hasWarned = false

  /** @param onDoubt called once if it was stopped, and yet something may have been changed */
  constructor(onDoubt: () => void) {
    this.#onDoubt = onDoubt
  }

  /** Aborted by `cancel`. */
  get signal(): AbortSignal {
    return this.#cancelling.signal
  }

  /** Whether it was stopped before its work was done. */
  get isCutShort(): boolean {
    return this.#isCutShort
  }

  /** Being stopped is no error. */
  async run(work: () => Promise<void>): Promise<void> {
    resume(this)
    try {
      await work()
    } catch (error) {
      // A body that is cut off fails with the browser's own error.
      const isCutOff = this.signal.aborted && error instanceof DOMException
      if (error !== this.#stop && !isCutOff) throw error
      this.#isCutShort = true
    } finally {
      this.#warnIfInDoubt()
    }
  }

  /** Ends the retries. The answer to an attempt that is under way is still awaited, as it tells what happened. */
  close(): void {
    this.#isClosed = true
    setTimeout(() => this.#warnIfInDoubt(), ANSWER_GRACE_MS)
  }

  /** As `close`, but also withdraws the write that is under way, and any that would follow. */
  cancel(): void {
    this.close()
    this.#cancelling.abort(this.#stop)
  }

  /** Work that has changed something may finish after `close`, so that it is not left half done. @throws if it is stopped */
  beforeAttempt(isRetry: boolean): void {
    const mayFinish = this.#hasWritten && !isRetry && !this.signal.aborted
    if (!this.#isClosed || mayFinish) return
    this.#isCutShort = true
    throw this.#stop
  }

  noteWrite(outcome: Outcome): void {
    this.#isUnanswered = outcome === 'unknown'
    if (outcome === 'applied') this.#hasWritten = true
  }

  #warnIfInDoubt(): void {
    const isInDoubt = this.#isUnanswered || (this.#isCutShort && this.#hasWritten)
    if (!this.#isClosed || !isInDoubt || this.#hasWarned) return
    this.#hasWarned = true
    this.#onDoubt()
  }
}
