// Draws from a seed, so that a failure can be replayed.
import { seededRandom } from '../../support/seeded-random.js'

export class Chance {
  readonly #random: () => number

  constructor(seed: number) {
    this.#random = seededRandom(seed)
  }

  is(probability: number): boolean {
    return this.#random() < probability
  }

  /** Both ends included. */
  integer(low: number, high: number): number {
    return low + Math.floor(this.#random() * (high - low + 1))
  }

  /** @param values at least one */
  among<Value>(values: readonly Value[]): Value {
    return values[this.integer(0, values.length - 1)] as Value
  }

  oneOf<const Values extends readonly unknown[]>(...values: Values): Values[number] {
    return this.among(values)
  }

  list<Value>(low: number, high: number, draw: (at: number) => Value): Value[] {
    return Array.from({ length: this.integer(low, high) }, (_, at) => draw(at))
  }
}
