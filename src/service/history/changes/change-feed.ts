// Feeds the change stream. Caches the newest changes (the "tail"), read once for all watchers; older ones are read
// from the store, a page at a time. A position is a revision plus `n`, the change's index within that revision.
import type { ChangePosition, ChangeRow, StoreView } from '../../../store/index.js'
import { approximateBytes } from '../../approximate-bytes.js'
import { isAfter, requireHistoryRetained, WHOLE_REVISION } from './position.js'

/** Cache size. Watchers that are further behind read from the store. */
const TAIL_ROWS_MAX = 4096
const TAIL_BYTES_MAX = 8 << 20
/** A page ends with the change that reaches one of these limits. */
const PAGE_ROWS = 256
const PAGE_BYTES = 96 << 10
/** The store is read in small steps, because the size of a change is known only afterwards. */
const FIRST_READ_ROWS = 8
const READ_ROWS_MAX = 64

type SizedChange = { readonly change: ChangeRow; readonly bytes: number }

export type FeedPage = {
  readonly changes: readonly ChangeRow[]
  /** The approximate size of the changes. */
  readonly bytes: number
  /** Every change up to here has been returned. */
  readonly position: ChangePosition
  /** Whether more changes may follow right away. */
  readonly more: boolean
}

export class ChangeFeed {
  /** Every change after `#tailStart`, without gaps. Stale while nobody watches; the first watcher resets it. */
  #tail: SizedChange[] = []
  #tailBytes = 0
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
    if (isAfter(this.#tailStart, position)) {
      requireHistoryRetained(this.store, position)
      return pageOf(this.#readPage(position), position)
    }
    const first = this.#firstAfter(position)
    return pageOf(this.#tail.slice(first, first + PAGE_ROWS), position)
  }

  #resetTail(): void {
    this.#tail = []
    this.#tailBytes = 0
    // The position after the last change of the newest revision.
    this.#tailStart = { revision: this.store.appliedIndex(), n: WHOLE_REVISION }
  }

  /** Reads until a page is full, or the history ends. */
  #readPage(position: ChangePosition): SizedChange[] {
    const rows: SizedChange[] = []
    let bytes = 0
    for (let limit = FIRST_READ_ROWS; ;) {
      const changes = this.store.reads.changesAfter(rows.at(-1)?.change ?? position, limit)
      for (const change of changes) {
        const row = { change, bytes: approximateBytes(change) }
        bytes += row.bytes
        if (isFull(rows.push(row), bytes)) return rows
      }
      if (changes.length < limit) return rows
      limit = Math.min(READ_ROWS_MAX, Math.ceil(((PAGE_BYTES - bytes) * rows.length) / bytes))
    }
  }

  /** Index in the tail of the first row after the position (binary search). */
  #firstAfter(position: ChangePosition): number {
    let low = 0
    let high = this.#tail.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const row = this.#tail[middle]
      if (row !== undefined && isAfter(row.change, position)) high = middle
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
    const end = this.#tail.at(-1)?.change ?? this.#tailStart
    const rows = this.#readPage(end)
    const { bytes, more } = pageOf(rows, end)
    this.#tail.push(...rows)
    this.#tailBytes += bytes
    this.#trimTail()
    if (more) this.#pullSoon()
    if (rows.length > 0) for (const wake of this.#watchers) wake()
  }

  #trimTail(): void {
    let surplus = 0
    for (const { change, bytes } of this.#tail) {
      if (this.#tail.length - surplus <= TAIL_ROWS_MAX && this.#tailBytes <= TAIL_BYTES_MAX) break
      this.#tailStart = change
      this.#tailBytes -= bytes
      surplus++
    }
    this.#tail.splice(0, surplus)
  }
}

function isFull(rowCount: number, bytes: number): boolean {
  return rowCount >= PAGE_ROWS || bytes >= PAGE_BYTES
}

/** Takes as many of the rows as fit on a page. */
function pageOf(rows: readonly SizedChange[], from: ChangePosition): FeedPage {
  const changes: ChangeRow[] = []
  let bytes = 0
  for (const row of rows) {
    bytes += row.bytes
    if (isFull(changes.push(row.change), bytes)) break
  }
  const { revision, n } = changes.at(-1) ?? from
  return { changes, bytes, position: { revision, n }, more: isFull(changes.length, bytes) }
}
