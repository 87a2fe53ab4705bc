// Tracks how old this node's state may be, from the leader's answers to ReadIndex requests that a quorum has confirmed.
// Such an answer covers everything that was committed when the question was asked.
//
// Nothing else proves that. A leader that answers without a quorum may have been replaced long ago. The commit index of
// a heartbeat ends at this node's own log, and on a congested link it arrives long after it was sent.
import type { Index } from './core/index.js'
import type { Clock } from './ports.js'

/** Under load there are thousands of answers per second, and a few of them are precise enough. */
const ANSWER_SPACING_MS = 100
/** A node that applies nothing for hours keeps its oldest answers and the newest one. */
const ANSWERS_MAX = 1_000

/** When a question was asked, by both of this node's clocks. */
export type Question = { readonly askedMs: number; readonly askedWallMs: number }

type Answer = Question & { readonly index: Index }

export class StateAge {
  readonly #clock: Clock
  /** Answers whose index has not been applied yet, oldest first. */
  readonly #unapplied: Answer[] = []
  #applied: Index
  #newest: Answer | null = null
  #newestApplied: Answer | null = null

  constructor(applied: Index, clock: Clock) {
    this.#applied = applied
    this.#clock = clock
  }

  /** The time since this node was last known to have applied everything committed; null if it never was. */
  ageMs(nowMs: number): number | null {
    return this.#ageOf(this.#newestApplied, nowMs)
  }

  /** The age of the newest commit index that a quorum has confirmed, applied or not; null if there is none. */
  confirmationAgeMs(nowMs: number): number | null {
    return this.#ageOf(this.#newest, nowMs)
  }

  /** How long the oldest entry that is known to be committed has waited to be applied here; 0 if none is waiting. */
  applyWaitMs(nowMs: number): number {
    return nowMs - (this.#unapplied[0]?.askedMs ?? nowMs)
  }

  /** Answers must be passed in the order of their questions. */
  onAnswer({ askedMs, askedWallMs }: Question, index: Index): void {
    const answer = { askedMs, askedWallMs, index }
    this.#newest = answer
    if (index <= this.#applied) {
      this.#newestApplied = answer
      return
    }
    const previous = this.#unapplied.at(-1)
    if (previous !== undefined && askedMs - previous.askedMs < ANSWER_SPACING_MS) return
    if (this.#unapplied.length >= ANSWERS_MAX) this.#unapplied.pop()
    this.#unapplied.push(answer)
  }

  onApplied(index: Index): void {
    this.#applied = index
    while (this.#unapplied[0] !== undefined && this.#unapplied[0].index <= index) {
      this.#newestApplied = this.#unapplied[0]
      this.#unapplied.shift()
    }
  }

  /**
   * The monotonic clock stands still while a machine is suspended, and the wall clock can be set back, so the longer of
   * their two measurements counts. A wall clock that is set forward overstates the age only until the next answer.
   */
  #ageOf(answer: Answer | null, nowMs: number): number | null {
    if (answer === null) return null
    return Math.max(nowMs - answer.askedMs, this.#clock.wallMs() - answer.askedWallMs)
  }
}
