// Hashes the state at a future log index. The batch is split there, so hashing starts before the next entry is applied.
import { type Deferred, deferred } from '../lib/index.js'
import type { Index } from '../raft/index.js'
import type { StateHash } from './scan/state-hash.js'

/** Hashes the current state; null if that cannot start immediately. */
export type HashNow = () => Promise<StateHash> | null

export class WantedHash {
  #wanted: { readonly index: Index; readonly answer: Deferred<string | null> } | null = null

  /** Replaces any earlier request. @returns null if the state could not be hashed at exactly that index */
  at(index: Index, appliedIndex: Index, hashNow: HashNow): Promise<string | null> {
    this.giveUp()
    if (appliedIndex > index) return Promise.resolve(null)
    const answer = deferred<string | null>()
    this.#wanted = { index, answer }
    this.reached(appliedIndex, hashNow)
    return answer.promise
  }

  /** How many of the next entries to apply at once: up to the wanted index. */
  cut(entries: readonly { readonly index: Index }[]): number {
    const index = this.#wanted?.index
    const at = index === undefined ? -1 : entries.findIndex(entry => entry.index === index)
    return at === -1 ? entries.length : at + 1
  }

  /** Call after applying the entries up to `cut`, before applying any more. */
  reached(appliedIndex: Index, hashNow: HashNow): void {
    const wanted = this.#wanted
    if (wanted === null || appliedIndex < wanted.index) return
    this.#wanted = null
    const hashing = appliedIndex === wanted.index ? hashNow() : null
    if (hashing === null) wanted.answer.resolve(null)
    else
      hashing.then(
        found => wanted.answer.resolve(found.appliedIndex === wanted.index ? found.hash : null),
        error => wanted.answer.reject(error),
      )
  }

  giveUp(): void {
    this.#wanted?.answer.resolve(null)
    this.#wanted = null
  }
}
