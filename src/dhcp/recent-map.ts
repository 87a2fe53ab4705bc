// A bounded map for state about clients. Any host can forge clients, so such state must not grow without limit.

export const REMEMBERED_MAX = 65_536
/** Entries are evicted in batches, because finding a Map's oldest entry scans past all slots deleted before it. */
const DROPPED_AT_ONCE = 1024

export class RecentMap<Key, Value> {
  readonly #entries = new Map<Key, Value>()

  get(key: Key): Value | undefined {
    return this.#entries.get(key)
  }

  /** When the map is full, the least recently written entries are evicted. */
  set(key: Key, value: Value): void {
    this.#entries.delete(key)
    this.#entries.set(key, value)
    if (this.#entries.size <= REMEMBERED_MAX) return
    for (const oldest of this.#entries.keys()) {
      this.#entries.delete(oldest)
      if (this.#entries.size <= REMEMBERED_MAX - DROPPED_AT_ONCE) return
    }
  }
}
