// The names that a reader asks for. It cannot wait for the node, so it reads again once they have been looked up.
import { dnsNameOf } from '../ledger/index.js'
import { NAMES_MAX } from './limits.js'

export type FoundNames = readonly (readonly [name: string, addresses: readonly string[]])[]

/** A name without a dot must lie in one of the `domains`, if there are any, or in none. */
export type NameQuestion = {
  readonly names: readonly string[]
  readonly domains: readonly string[]
}

/** As dhcpd and dnsmasq write them. Comments are matched so as to skip them. */
const DOMAINS = /#.*|\bdomain-(?:name|search)[\s,]([^;#\n]*)|^[ \t]*domain[ \t]*=([^,#\n]*)/gim

export class WantedNames {
  readonly #addresses = new Map<string, readonly string[]>()
  readonly #new: string[] = []
  foundCount = 0
  #domains: readonly string[] | null = null

  /** @param text the whole file */
  readonly addressesOf = (word: string, text: string): readonly string[] => {
    this.#domains ??= domainsIn(text)
    const name = dnsNameOf(word)
    if (name === null) return []
    if (!this.#addresses.has(name) && this.#addresses.size < NAMES_MAX) {
      this.#addresses.set(name, [])
      this.#new.push(name)
    }
    return this.#addresses.get(name) ?? []
  }

  /** Those that were first asked for since the last call. */
  takeNew(): NameQuestion {
    return { names: this.#new.splice(0), domains: this.#domains ?? [] }
  }

  learn(found: FoundNames): void {
    for (const [name, addresses] of found) this.#addresses.set(name, addresses)
    this.foundCount += found.length
  }
}

function domainsIn(text: string): string[] {
  const words = [...text.matchAll(DOMAINS)].flatMap(([, list, one]) =>
    (list ?? one ?? '').split(/[\s",]+/),
  )
  return [...new Set(words.flatMap(word => dnsNameOf(word) ?? []))].slice(0, NAMES_MAX)
}
