// Caches expensive responses by query, user and applied index, so that writes are visible immediately.
import type { App } from '../../app.js'
import type { Call } from '../../call.js'

const ENTRIES_MAX = 256

type CacheEntry<Value> = { readonly value: Value; readonly createdMs: number }

export class AnswerCache<Value = string> {
  readonly #maxAgeMs: number
  /** One cache per app, each in LRU order with the most recently used entry last. */
  readonly #caches = new WeakMap<App, Map<string, CacheEntry<Value>>>()

  constructor(maxAgeMs: number) {
    this.#maxAgeMs = maxAgeMs
  }

  /**
   * Await `call.awaitRead()` first, so that the applied index in the key is as fresh as the request asks.
   * @param compute called on a cache miss; errors are not cached
   */
  async answer(call: Call, query: unknown, compute: () => Promise<Value>): Promise<Value> {
    const { app, caller, view } = call
    const cache = this.#cacheOf(app)
    const key = JSON.stringify([view.appliedIndex(), caller?.user.id ?? null, query])
    const cached = cache.get(key)
    cache.delete(key)
    if (cached !== undefined && app.clock.monotonicMs() - cached.createdMs < this.#maxAgeMs) {
      cache.set(key, cached)
      return cached.value
    }
    const createdMs = app.clock.monotonicMs()
    const value = await compute()
    cache.set(key, { value, createdMs })
    for (const oldest of cache.keys()) {
      if (cache.size <= ENTRIES_MAX) break
      cache.delete(oldest)
    }
    return value
  }

  #cacheOf(app: App): Map<string, CacheEntry<Value>> {
    const cached = this.#caches.get(app)
    if (cached !== undefined) return cached
    const created = new Map<string, CacheEntry<Value>>()
    this.#caches.set(app, created)
    return created
  }
}
