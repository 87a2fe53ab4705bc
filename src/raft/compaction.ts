// Decides how far the log can be compacted, and whether that is worth a write.
import type { Index } from './core/index.js'

export type CompactionFacts = {
  readonly firstIndex: Index
  readonly applied: Index
  /** Highest applied index that survives a power cut here. */
  readonly durable: Index
  /** Memory used by the log. */
  readonly bytes: number
  /** A follower that is catching up needs the entries after this index; null if there is no such follower. */
  readonly held: Index | null
}

export type CompactionOptions = {
  /** Minimum number of entries worth compacting. */
  readonly compactEntries: number
  /** Entries retained even though they could be compacted. */
  readonly tailEntries: number
}

/** Above this size the log is compacted early, since entries from imports and bulk operations are large. */
const HEAVY_BYTES = 32 << 20

/** Returns the index to compact up to, or null if it is not worthwhile yet. */
export function compactionCut(facts: CompactionFacts, options: CompactionOptions): Index | null {
  const { firstIndex, applied, durable, held, bytes } = facts
  const entriesMax = bytes > HEAVY_BYTES ? Math.ceil((applied - firstIndex + 1) / 3) : Infinity
  const cut =
    Math.min(applied, durable, held ?? applied) - Math.min(options.tailEntries, entriesMax)
  return cut - firstIndex + 1 >= Math.max(1, Math.min(options.compactEntries, entriesMax))
    ? cut
    : null
}
