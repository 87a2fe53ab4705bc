// The names that a reader asks for. It cannot wait for the node, so it reads again once they have been looked up.
import { dnsNameOf } from '../ledger/index.js'
import { NAMES_MAX } from './limits.js'

export type FoundNames = readonly (readonly [name: string, addresses: readonly string[]])[]

export class WantedNames {
  readonly #addresses = new Map<string, readonly string[]>()
  readonly #new: string[] = []
  foundCount = 0

  readonly addressesOf = (text: string): readonly string[] => {
    const name = dnsNameOf(text)
    if (name === null) return []
    if (!this.#addresses.has(name) && this.#addresses.size < NAMES_MAX) {
      this.#addresses.set(name, [])
      this.#new.push(name)
    }
    return this.#addresses.get(name) ?? []
  }

  /** Those that were first asked for since the last call. */
  takeNew(): string[] {
    return this.#new.splice(0)
  }

  learn(found: FoundNames): void {
    for (const [name, addresses] of found) this.#addresses.set(name, addresses)
    this.foundCount += found.length
  }
}
