// A hash table of fixed size from fingerprints to times, in two typed arrays, which the garbage collector need not walk.
import { randomInt } from 'node:crypto'

const SLOTS_MIN = 1024
const FILLED_AT_FIRST = 0.5
const FILLED_MAX = 0.8

export class KeyTable {
  /** How many entries it takes. */
  readonly capacity: number
  /** Random and odd, so that clients cannot choose keys for neighbouring slots. */
  readonly #multiplier = randomInt(2 ** 32) | 1
  /** Open addressing. 0 is an empty slot. */
  readonly #fingerprints: Int32Array
  readonly #times: Float64Array

  constructor(expectedCount: number) {
    const slots = Math.max(SLOTS_MIN, Math.ceil(expectedCount / FILLED_AT_FIRST))
    this.capacity = Math.floor(slots * FILLED_MAX)
    this.#fingerprints = new Int32Array(slots)
    this.#times = new Float64Array(slots)
  }

  add(fingerprint: number, timeMs: number): void {
    const slots = this.#fingerprints
    let at = this.#slotOf(fingerprint)
    while (slots[at] !== 0) at = (at + 1) % slots.length
    slots[at] = fingerprint
    this.#times[at] = timeMs
  }

  timesOf(fingerprint: number): number[] {
    const slots = this.#fingerprints
    const times: number[] = []
    for (let at = this.#slotOf(fingerprint); slots[at] !== 0; at = (at + 1) % slots.length)
      if (slots[at] === fingerprint) times.push(this.#times[at] as number)
    return times
  }

  #slotOf(fingerprint: number): number {
    const share = (Math.imul(fingerprint, this.#multiplier) >>> 0) / 2 ** 32
    return Math.floor(share * this.#fingerprints.length)
  }
}
