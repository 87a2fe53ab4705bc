// Tracks how old this node's state may be, from the leader's answers to ReadIndex requests.
//
// Heartbeats cannot tell that. Their commit index ends at this node's own log, and on a congested link they arrive long
// after they were sent. An answer, however, covers everything that was committed when the question was asked.
import type { Index } from './core/index.js'

/** Under load there are thousands of answers per second, and a few of them are precise enough. */
const ANSWER_SPACING_MS = 100
/** A node that applies nothing for hours keeps its oldest answers and the newest one. */
const ANSWERS_MAX = 1_000

type Answer = { readonly askedMs: number; readonly index: Index }

export class StateAge {
  /** Answers whose index has not been applied yet, oldest first. */
  readonly #unapplied: Answer[] = []
  #applied: Index
  #upToDateAtMs: number | null = null

  constructor(applied: Index) {
    this.#applied = applied
  }

  /** The time since this node was last known to have applied everything committed; null if it never was. */
  ageMs(nowMs: number): number | null {
    return this.#upToDateAtMs === null ? null : nowMs - this.#upToDateAtMs
  }

  /** How long the oldest entry that is known to be committed has waited to be applied here; 0 if none is waiting. */
  applyWaitMs(nowMs: number): number {
    return nowMs - (this.#unapplied[0]?.askedMs ?? nowMs)
  }

  onAnswer(askedMs: number, index: Index): void {
    if (index <= this.#applied) {
      this.#markUpToDate(askedMs)
      return
    }
    const newest = this.#unapplied.at(-1)
    if (newest !== undefined && askedMs - newest.askedMs < ANSWER_SPACING_MS) return
    if (this.#unapplied.length >= ANSWERS_MAX) this.#unapplied.pop()
    this.#unapplied.push({ askedMs, index })
  }

  onApplied(index: Index): void {
    this.#applied = index
    while (this.#unapplied[0] !== undefined && this.#unapplied[0].index <= index) {
      this.#markUpToDate(this.#unapplied[0].askedMs)
      this.#unapplied.shift()
    }
  }

  #markUpToDate(atMs: number): void {
    this.#upToDateAtMs = Math.max(this.#upToDateAtMs ?? atMs, atMs)
  }
}
