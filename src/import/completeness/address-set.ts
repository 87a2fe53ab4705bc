// A set of addresses in which neighbours share an entry, so that a file's addresses take about a byte each.
import { keyOf } from './address-finder.js'

/** Holds canonical addresses, and mistyped ones as they are written. */
export class AddressSet {
  /** An address without its last four bits → one bit for each value of those. */
  readonly #groups = new Map<number | string, number>()

  add(ip: string): this {
    return this.addNumber(keyOf(ip))
  }

  has(ip: string): boolean {
    return this.hasNumber(keyOf(ip))
  }

  /** Row numbers are neighbours too. */
  addNumber(key: number | string): this {
    const group = groupOf(key)
    this.#groups.set(group, (this.#groups.get(group) ?? 0) | bitOf(key))
    return this
  }

  hasNumber(key: number | string): boolean {
    return ((this.#groups.get(groupOf(key)) ?? 0) & bitOf(key)) !== 0
  }
}

const groupOf = (key: number | string) => (typeof key === 'number' ? key >> 4 : key.slice(0, -1))

/** Text that ends in no digit, such as `2001:db8::`, has the seventeenth bit. */
function bitOf(key: number | string): number {
  const digit = typeof key === 'number' ? key & 15 : Number.parseInt(key.slice(-1), 16)
  return 1 << (Number.isNaN(digit) ? 16 : digit)
}
