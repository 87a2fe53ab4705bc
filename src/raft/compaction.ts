// Decides how far the log can be compacted, and whether that is worth a write.
import type { Index } from './core/index.js'

export type CompactionInputs = {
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
const LARGE_LOG_BYTES = 32 << 20

/** Returns the index to compact up to, or null if it is not worthwhile yet. */
export function nextCompactionIndex(
  facts: CompactionInputs,
  options: CompactionOptions,
): Index | null {
  const { firstIndex, applied, durable, held } = facts
  const cut =
    Math.min(applied, durable, held ?? applied) - capForLargeLog(options.tailEntries, facts)
  const entriesMin = Math.max(1, capForLargeLog(options.compactEntries, facts))
  return cut - firstIndex + 1 >= entriesMin ? cut : null
}

/**
 * Returns `entries`, a configured entry count. If the log is larger than LARGE_LOG_BYTES, the result is capped at a
 * third of the log's applied entries, so that a log of few but large entries is still compacted.
 */
export function capForLargeLog(
  entries: number,
  { firstIndex, applied, bytes }: Pick<CompactionInputs, 'firstIndex' | 'applied' | 'bytes'>,
): number {
  if (bytes <= LARGE_LOG_BYTES) return entries
  return Math.min(entries, Math.ceil((applied - firstIndex + 1) / 3))
}
