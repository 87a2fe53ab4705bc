// Hashes the state at a future log index. The store splits its batch of log entries at that index, so that hashing
// starts before the next entry is applied.
import { type Deferred, deferred, type StateSlice } from '../lib/index.js'
import type { Index } from '../raft/index.js'
import type { StateHash } from './scan/state-hash.js'

/** Hashes the current state; null if that cannot start immediately. */
export type HashNow = (slice?: StateSlice) => Promise<StateHash> | null

export class PendingStateHash {
  #request: {
    readonly index: Index
    readonly hashNow: HashNow
    readonly result: Deferred<StateHash | null>
  } | null = null

  /**
   * Requests the hash at `index`, replacing any earlier request.
   * @returns null if the state could not be hashed at exactly that index
   */
  requestAt(index: Index, appliedIndex: Index, hashNow: HashNow): Promise<StateHash | null> {
    this.cancel()
    if (appliedIndex > index) return Promise.resolve(null)
    const result = deferred<StateHash | null>()
    this.#request = { index, hashNow, result }
    this.onIndexApplied(appliedIndex)
    return result.promise
  }

  /** How many of the next entries to apply at once: up to the wanted index. */
  splitPoint(entries: readonly { readonly index: Index }[]): number {
    const index = this.#request?.index
    const position = index === undefined ? -1 : entries.findIndex(entry => entry.index === index)
    return position === -1 ? entries.length : position + 1
  }

  /** Call after applying the entries up to `splitPoint`, before applying any more. */
  onIndexApplied(appliedIndex: Index): void {
    const request = this.#request
    if (request === null || appliedIndex < request.index) return
    this.#request = null
    const hashing = appliedIndex === request.index ? request.hashNow() : null
    if (hashing === null) request.result.resolve(null)
    else
      hashing.then(
        stateHash =>
          request.result.resolve(stateHash.appliedIndex === request.index ? stateHash : null),
        error => request.result.reject(error),
      )
  }

  cancel(): void {
    this.#request?.result.resolve(null)
    this.#request = null
  }
}
