// The import reservations as a preview shows them, with one entry for each mentioned range.
import type { KeptAddress } from './mentions.js'

/** The entry of a range is that of its first reserved address. `count` says how many of its addresses are reserved. */
export type KeptGroup = KeptAddress & { count?: number }

/** Appends the entries to `groups`, and pauses after each address. */
export function* groupKept(kept: readonly KeptAddress[], groups: KeptGroup[]): Generator<void> {
  const ranges = new Map<string, { count: number }>()
  for (const one of kept) {
    const key = `${one.vrf} ${one.range}`
    const earlier = ranges.get(key)
    if (one.range === undefined) groups.push(one)
    else if (earlier !== undefined) earlier.count++
    else {
      const group = { ...one, count: 1 }
      ranges.set(key, group)
      groups.push(group)
    }
    yield
  }
}
