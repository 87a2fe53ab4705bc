// Tells a long-running load when to yield to the event loop.

/** Networks, allocations or numbers loaded between two yields. */
const SLICE_ITEMS = 1000

export class LoadBatchCounter {
  private items = 0

  /** Counts items. @returns true when it is time to yield. */
  isFull(count = 1): boolean {
    this.items += count
    if (this.items < SLICE_ITEMS) return false
    this.items = 0
    return true
  }
}
