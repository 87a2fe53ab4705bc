// How far the log may be cut, and whether that is worth a write.
import type { Index } from './core/index.js'

export type CompactionFacts = {
  readonly firstIndex: Index
  readonly applied: Index
  /** Highest applied index that survives a power cut here. */
  readonly durable: Index
  /** What the log costs in memory. */
  readonly bytes: number
  /** A follower on its way back needs the log from here on; null when there is none. */
  readonly held: Index | null
}

export type CompactionOptions = {
  /** Fewer entries are not worth a write. */
  readonly compactEntries: number
  /** Entries kept although they could be cut. */
  readonly tailEntries: number
}

/** Entries of imports and bulks are large: a log of them is cut long before it has the usual number. */
const HEAVY_BYTES = 32 << 20

/** Where to cut; null when it is not worth it yet. */
export function compactionCut(facts: CompactionFacts, options: CompactionOptions): Index | null {
  const { firstIndex, applied, durable, held, bytes } = facts
  const entriesMax = bytes > HEAVY_BYTES ? Math.ceil((applied - firstIndex + 1) / 3) : Infinity
  const cut =
    Math.min(applied, durable, held ?? applied) - Math.min(options.tailEntries, entriesMax)
  return cut - firstIndex + 1 >= Math.max(1, Math.min(options.compactEntries, entriesMax))
    ? cut
    : null
}
