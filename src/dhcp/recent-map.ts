// What the server remembers of clients. Anybody can invent clients, so it is bounded.

export const REMEMBERED_MAX = 65_536
/** Finding the oldest entry of a Map passes all that were deleted before it, so several go at once. */
const DROPPED_AT_ONCE = 1024

export class RecentMap<Key, Value> {
  readonly #entries = new Map<Key, Value>()

  get(key: Key): Value | undefined {
    return this.#entries.get(key)
  }

  /** When it is full, those that were set longest ago are dropped. */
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
