// Tells a long-running load when to yield to the event loop.

/** Networks, allocations or numbers loaded between two yields. */
const SLICE_ITEMS = 1000

export class LoadBatchCounter {
  private items = 0

  /** Counts one item. @returns true when it is time to yield. */
  isFull(): boolean {
    this.items = (this.items + 1) % SLICE_ITEMS
    return this.items === 0
  }
}
