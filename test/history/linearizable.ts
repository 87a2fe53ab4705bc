// Checks whether a history is linearizable: whether some order of its operations, consistent with real time, gives the
// same answers on a single machine. Uses Wing and Gong's search with Lowe's memoization ("Testing for linearizability",
// 2017), one network at a time.
import { AddressModel, type Undo } from './address-model.js'
import {
  describeOperation,
  type History,
  type NetworkRange,
  type Operation,
  type Verdict,
} from './operation.js'

/** The search gives up after this many steps. A correct history of n operations needs little more than n. */
const STEPS_MAX = 2_000_000
const SHOWN_MAX = 8

/** Networks share nothing, so each is searched alone (locality: Herlihy and Wing, 1990). */
export function checkLinearizable(history: History, stepsMax = STEPS_MAX): Verdict {
  const faults: string[] = []
  let undecided = false
  for (const range of history.networks) {
    const operations = history.operations.filter(({ network }) => network === range.network)
    const result = new Search(range, operations).run(stepsMax)
    if (result === 'undecided') undecided = true
    else if (result !== null) faults.push(`${range.network}: ${result}`)
  }
  const known = new Set(history.networks.map(({ network }) => network))
  for (const { network } of history.operations) {
    if (!known.has(network)) faults.push(`${network} is not described`)
  }
  return { faults: [...new Set(faults)], undecided }
}

/** One level of the depth-first search: the operations that may come next, and the one being tried. */
type Frame = {
  readonly candidates: readonly number[]
  next: number
  applied: { readonly position: number; readonly undo: Undo } | null
  /** All operations before this position are already placed in the order. */
  readonly first: number
}

class Search {
  readonly #model: AddressModel
  /** Answered operations first, then those with an unknown outcome; each group sorted by start time. */
  readonly #operations: readonly Operation[]
  readonly #answeredCount: number
  readonly #placed: boolean[]
  #placedAnswered = 0
  /** The effects assumed so far for unknown operations. With the set of placed ones, this determines the state. */
  readonly #guesses: string[] = []
  readonly #seen = new Set<string>()
  /** The furthest that the search got: the answered operations placed, and the candidates there. For `#explain`. */
  #deepest: { readonly count: number; readonly candidates: readonly number[] } = {
    count: -1,
    candidates: [],
  }

  constructor(range: NetworkRange, operations: readonly Operation[]) {
    const inOrder = [...operations].sort((a, b) => a.from - b.from)
    const answered = inOrder.filter(({ outcome }) => outcome !== 'unknown')
    // An unanswered read has no effect and constrains nothing.
    const unknown = inOrder.filter(
      ({ outcome, op }) => outcome === 'unknown' && (op === 'allocate' || op === 'release'),
    )
    this.#model = new AddressModel(range)
    this.#operations = [...answered, ...unknown]
    this.#answeredCount = answered.length
    this.#placed = this.#operations.map(() => false)
  }

  /** @returns null if a valid order exists, 'undecided' after `stepsMax` steps, and otherwise why there is none */
  run(stepsMax: number): string | 'undecided' | null {
    const frames: Frame[] = [this.#frame(0)]
    for (let step = 0; step < stepsMax; step++) {
      if (this.#placedAnswered === this.#answeredCount) return null
      const frame = frames.at(-1)
      if (frame === undefined) return this.#explain()
      this.#unplace(frame)
      const position = frame.candidates[frame.next++]
      if (position === undefined) frames.pop()
      else if (this.#place(frame, position)) frames.push(this.#frame(frame.first))
    }
    return 'undecided'
  }

  /** Puts the operation next in the order. @returns false if the model disagrees, or the state was already seen */
  #place(frame: Frame, position: number): boolean {
    const operation = this.#at(position)
    const nextAddress = this.#model.lowestFree()
    const undo = this.#model.apply(operation)
    if (undo === null) return false
    this.#placed[position] = true
    if (position < this.#answeredCount) this.#placedAnswered++
    else
      this.#guesses.push(operation.op === 'allocate' ? `${position}=${nextAddress}` : `${position}`)
    frame.applied = { position, undo }
    const key = this.#key(frame.first)
    if (this.#seen.has(key)) return false
    this.#seen.add(key)
    return true
  }

  #unplace(frame: Frame): void {
    if (frame.applied === null) return
    const { position, undo } = frame.applied
    undo()
    this.#placed[position] = false
    if (position < this.#answeredCount) this.#placedAnswered--
    else this.#guesses.pop()
    frame.applied = null
  }

  /**
   * An operation may come next unless an unplaced one ended before it began. Those with an unknown outcome are tried
   * last, since most never happened. The others are tried in revision order, which is right for a correct server.
   */
  #frame(from: number): Frame {
    let first = from
    while (first < this.#answeredCount && this.#placed[first]) first++
    const candidates: number[] = []
    let earliestEnd = Number.POSITIVE_INFINITY
    for (let position = first; position < this.#answeredCount; position++) {
      const operation = this.#at(position)
      if (operation.from > earliestEnd) break
      if (this.#placed[position]) continue
      candidates.push(position)
      earliestEnd = Math.min(earliestEnd, operation.to ?? Number.POSITIVE_INFINITY)
    }
    const possible = candidates
      .filter(position => this.#at(position).from <= earliestEnd)
      .sort((a, b) => this.#revision(a) - this.#revision(b))
    for (let position = this.#answeredCount; position < this.#operations.length; position++) {
      if (this.#at(position).from > earliestEnd) break
      if (!this.#placed[position]) possible.push(position)
    }
    if (this.#placedAnswered > this.#deepest.count) {
      this.#deepest = { count: this.#placedAnswered, candidates: possible }
    }
    return { candidates: possible, next: 0, applied: null, first }
  }

  /** The memoization key: the first unplaced position, the placed ones after it, and the assumed effects. */
  #key(from: number): string {
    let first = from
    while (first < this.#answeredCount && this.#placed[first]) first++
    const placedOffsets: number[] = []
    for (let position = first + 1; position < this.#answeredCount; position++) {
      if (placedOffsets.length + first === this.#placedAnswered) break
      if (this.#placed[position]) placedOffsets.push(position - first)
    }
    return `${first}:${placedOffsets}:${[...this.#guesses].sort()}`
  }

  #revision(position: number): number {
    return this.#at(position).revision ?? 0
  }

  #at(position: number): Operation {
    return this.#operations[position] as Operation
  }

  #explain(): string {
    const { count, candidates } = this.#deepest
    const shown = candidates
      .slice(0, SHOWN_MAX)
      .map(position => describeOperation(this.#at(position)))
    return [
      `no order explains more than ${count} of ${this.#answeredCount} answers; then none of these fits:`,
      ...shown,
    ].join('\n    ')
  }
}
