// Decides when the search index lets a burst of writes pass, whose processor time it would otherwise share. Queries
// catch the index up all the same.

/** From so many entries between two looks, a second apart, writes are a burst. */
const BURST_ENTRIES = 500
/** The first query after a pause waits until this much is indexed. */
const BEHIND_MAX = 50_000

export type WriteProgress = {
  readonly appliedIndex: number
  /** How many changes history holds. */
  readonly changeCount: number
}

export class BurstPause {
  #lookedAtIndex = 0
  #indexed: WriteProgress | null = null

  noteIndexed(progress: WriteProgress): void {
    this.#indexed = progress
  }

  /** Call once a second. */
  shouldWait({ appliedIndex, changeCount }: WriteProgress): boolean {
    const isBurst = appliedIndex - this.#lookedAtIndex >= BURST_ENTRIES
    this.#lookedAtIndex = appliedIndex
    const indexed = this.#indexed
    // The count falls when history is pruned, and then no longer tells how many changes were added.
    if (!isBurst || indexed === null || changeCount < indexed.changeCount) return false
    const behind = Math.max(appliedIndex - indexed.appliedIndex, changeCount - indexed.changeCount)
    // An index whose last change is pruned must be built again, so it stays in the newer half of history.
    return behind < Math.min(BEHIND_MAX, changeCount / 2)
  }
}
