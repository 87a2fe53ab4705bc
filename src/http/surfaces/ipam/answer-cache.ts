// Caches expensive responses by query, user and applied index, so that writes are visible immediately.
import type { App } from '../../app.js'
import type { Call } from '../../call.js'

const ENTRIES_MAX = 256

type CacheEntry = { readonly text: string; readonly madeMs: number }

export class AnswerCache {
  readonly #maxAgeMs: number
  /** In LRU order, most recently used last. */
  readonly #kept = new WeakMap<App, Map<string, CacheEntry>>()

  constructor(maxAgeMs: number) {
    this.#maxAgeMs = maxAgeMs
  }

  /** Call `awaitRead` first. @param make called on a cache miss; errors are not cached */
  async answer(call: Call, query: unknown, make: () => Promise<string>): Promise<string> {
    const { app, caller } = call
    const cache = this.#keptOf(app)
    const key = JSON.stringify([app.store.appliedIndex(), caller?.user.id ?? null, query])
    const known = cache.get(key)
    cache.delete(key)
    if (known !== undefined && app.clock.monotonicMs() - known.madeMs < this.#maxAgeMs) {
      cache.set(key, known)
      return known.text
    }
    const madeMs = app.clock.monotonicMs()
    const text = await make()
    cache.set(key, { text, madeMs })
    for (const oldest of cache.keys()) {
      if (cache.size <= ENTRIES_MAX) break
      cache.delete(oldest)
    }
    return text
  }

  #keptOf(app: App): Map<string, CacheEntry> {
    const known = this.#kept.get(app)
    if (known !== undefined) return known
    const made = new Map<string, CacheEntry>()
    this.#kept.set(app, made)
    return made
  }
}
