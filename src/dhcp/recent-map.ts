// A bounded map for state about clients. Any host can forge clients, so such state must not grow without limit.
import { sha256 } from '../service/index.js'

export const REMEMBERED_MAX = 65_536
/** Entries are evicted in batches, because finding a Map's oldest entry scans past all slots deleted before it. */
const DROPPED_AT_ONCE = 1024
/** Longer than any key that is made from a usual client identifier, so that those are never hashed. */
const KEY_LENGTH_MAX = 128

/** A client identifier can fill a whole packet, so a long key is remembered by its hash. */
export function shortKeyOf<Key>(key: Key): Key | string {
  return typeof key === 'string' && key.length > KEY_LENGTH_MAX ? sha256(key) : key
}

export class RecentMap<Key, Value> {
  readonly #entries = new Map<Key | string, Value>()

  get(key: Key): Value | undefined {
    return this.#entries.get(shortKeyOf(key))
  }

  /** When the map is full, the least recently written entries are evicted. */
  set(key: Key, value: Value): void {
    const shortKey = shortKeyOf(key)
    this.#entries.delete(shortKey)
    this.#entries.set(shortKey, value)
    if (this.#entries.size <= REMEMBERED_MAX) return
    for (const oldest of this.#entries.keys()) {
      this.#entries.delete(oldest)
      if (this.#entries.size <= REMEMBERED_MAX - DROPPED_AT_ONCE) return
    }
  }
}
