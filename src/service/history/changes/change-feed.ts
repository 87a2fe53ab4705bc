// Feeds the change stream. Caches the newest changes (the "tail"), read once for all watchers; older ones are read
// from the store, a page at a time. A position is a revision plus `n`, the change's index within that revision.
import type { ChangePosition, ChangeRow, StoreView } from '../../../store/index.js'
import { isAfter, requireHistoryRetained, WHOLE_REVISION } from './position.js'

/** Cache size. Watchers that are further behind read from the store. */
const TAIL_ROWS_MAX = 4096
const PAGE_ROWS = 256

export type FeedPage = {
  readonly changes: readonly ChangeRow[]
  /** Every change up to here has been returned. */
  readonly position: ChangePosition
  /** Whether more changes may follow right away. */
  readonly more: boolean
}

export class ChangeFeed {
  /** Every change after `#tailStart`, without gaps. Stale while nobody watches; the first watcher resets it. */
  #tail: ChangeRow[] = []
  #tailStart: ChangePosition = { revision: 0, n: 0 }
  #isPullScheduled = false
  readonly #watchers = new Set<() => void>()
  readonly #unsubscribe: () => void

  constructor(readonly store: StoreView) {
    this.#unsubscribe = store.onApplied(() => this.#pullSoon())
  }

  get watcherCount(): number {
    return this.#watchers.size
  }

  close(): void {
    this.#unsubscribe()
    this.#watchers.clear()
  }

  /** @param wake called whenever there may be new changes @returns a function that unsubscribes */
  subscribe(wake: () => void): () => void {
    if (this.#watchers.size === 0) this.#resetTail()
    this.#watchers.add(wake)
    return () => this.#watchers.delete(wake)
  }

  /** The next page of changes after a position. @throws ServiceRefused if that history was pruned; DamagedHistoryError */
  pageAfter(position: ChangePosition): FeedPage {
    if (isAfter(this.#tailStart, position)) return this.#fromStore(position)
    const first = this.#firstAfter(position)
    return pageOf(this.#tail.slice(first, first + PAGE_ROWS), position)
  }

  #resetTail(): void {
    this.#tail = []
    // The position after the last change of the newest revision.
    this.#tailStart = { revision: this.store.appliedIndex(), n: WHOLE_REVISION }
  }

  #fromStore(position: ChangePosition): FeedPage {
    requireHistoryRetained(this.store, position)
    return pageOf(this.store.reads.changesAfter(position, PAGE_ROWS), position)
  }

  /** Index in the tail of the first row after the position (binary search). */
  #firstAfter(position: ChangePosition): number {
    let low = 0
    let high = this.#tail.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const row = this.#tail[middle]
      if (row !== undefined && isAfter(row, position)) high = middle
      else low = middle + 1
    }
    return low
  }

  /** Many transactions may be applied in one event-loop iteration; they are read together in the next. */
  #pullSoon(): void {
    if (this.#isPullScheduled || this.#watchers.size === 0) return
    this.#isPullScheduled = true
    setImmediate(() => {
      this.#isPullScheduled = false
      try {
        this.#pull()
      } catch {
        // Each watcher now reads these changes from the store, meets the error itself, and reports it.
        this.#resetTail()
        for (const wake of this.#watchers) wake()
      }
    })
  }

  #pull(): void {
    if (this.#watchers.size === 0) return
    const end = this.#tail.at(-1) ?? this.#tailStart
    const rows = this.store.reads.changesAfter(end, PAGE_ROWS)
    this.#tail.push(...rows)
    const surplus = this.#tail.length - TAIL_ROWS_MAX
    if (surplus > 0) {
      this.#tailStart = this.#tail[surplus - 1] ?? this.#tailStart
      this.#tail.splice(0, surplus)
    }
    if (rows.length === PAGE_ROWS) this.#pullSoon()
    if (rows.length > 0) for (const wake of this.#watchers) wake()
  }
}

function pageOf(changes: readonly ChangeRow[], from: ChangePosition): FeedPage {
  const { revision, n } = changes.at(-1) ?? from
  return { changes, position: { revision, n }, more: changes.length === PAGE_ROWS }
}
