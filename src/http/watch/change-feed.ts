// Feeds the change stream. Caches the newest changes (the "tail"), rendered once for all watchers; older ones are read
// from the store, a page at a time. A position is a revision plus `n`, the change's index within that revision.
import type { ChangePosition, ChangeRow, Service } from '../../service/index.js'
import { isAfter, WHOLE_REVISION } from './position.js'

/** Cache size. Watchers that are further behind read from the store. */
const TAIL_ROWS_MAX = 4096
const PAGE_ROWS = 256

export type WatchEvent = { readonly id: string; readonly action: string; readonly json: string }

/** Returns null for a change that is hidden from watchers. */
export type RenderChange = (change: ChangeRow) => { action: string; json: string } | null

type TailRow = { readonly position: ChangePosition; readonly event: WatchEvent | null }

export type FeedPage = {
  readonly events: readonly WatchEvent[]
  /** Every change up to here has been returned or is hidden from watchers. */
  readonly position: ChangePosition
  /** Whether more changes may follow right away. */
  readonly more: boolean
}

export class ChangeFeed {
  /** Every change after `#tailStart`, without gaps. Stale while nobody watches; the first watcher resets it. */
  #tail: TailRow[] = []
  #tailStart: ChangePosition = { revision: 0, n: 0 }
  #isPullScheduled = false
  readonly #watchers = new Set<() => void>()
  readonly #unsubscribe: () => void

  constructor(
    readonly service: Service,
    readonly render: RenderChange,
    /** Throws if the history after that position has been pruned. */
    readonly requireRetained: (position: ChangePosition) => void,
  ) {
    this.#unsubscribe = service.onApplied(() => this.#pullSoon())
  }

  close(): void {
    this.#unsubscribe()
    this.#watchers.clear()
  }

  /** @param wake called whenever there may be new events @returns a function that unsubscribes */
  subscribe(wake: () => void): () => void {
    if (this.#watchers.size === 0) this.#resetTail()
    this.#watchers.add(wake)
    return () => this.#watchers.delete(wake)
  }

  /** The next page of events after a position. @throws whatever `requireRetained` throws if that history was pruned; DamagedHistoryError */
  pageAfter(position: ChangePosition): FeedPage {
    if (isAfter(this.#tailStart, position)) return this.#fromStore(position)
    const first = this.#firstAfter(position)
    return pageOf(this.#tail.slice(first, first + PAGE_ROWS), position)
  }

  #resetTail(): void {
    this.#tail = []
    // The position after the last change of the newest revision.
    this.#tailStart = { revision: this.service.nodeView.appliedIndex(), n: WHOLE_REVISION }
  }

  #fromStore(position: ChangePosition): FeedPage {
    this.requireRetained(position)
    const rows = this.service.nodeView.reads.changesAfter(position, PAGE_ROWS)
    return pageOf(
      rows.map(row => this.#rendered(row)),
      position,
    )
  }

  /** Index in the tail of the first row after the position (binary search). */
  #firstAfter(position: ChangePosition): number {
    let low = 0
    let high = this.#tail.length
    while (low < high) {
      const middle = (low + high) >>> 1
      const row = this.#tail[middle]
      if (row !== undefined && isAfter(row.position, position)) high = middle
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
    const end = this.#tail.at(-1)?.position ?? this.#tailStart
    const rows = this.service.nodeView.reads.changesAfter(end, PAGE_ROWS)
    for (const row of rows) this.#tail.push(this.#rendered(row))
    const surplus = this.#tail.length - TAIL_ROWS_MAX
    if (surplus > 0) {
      this.#tailStart = this.#tail[surplus - 1]?.position ?? this.#tailStart
      this.#tail.splice(0, surplus)
    }
    if (rows.length === PAGE_ROWS) this.#pullSoon()
    if (rows.length > 0) for (const wake of this.#watchers) wake()
  }

  #rendered(row: ChangeRow): TailRow {
    const { revision, n } = row
    const rendered = this.render(row)
    const event = rendered === null ? null : { id: `${revision}.${n}`, ...rendered }
    return { position: { revision, n }, event }
  }
}

function pageOf(rows: readonly TailRow[], from: ChangePosition): FeedPage {
  const events = rows.flatMap(row => (row.event === null ? [] : [row.event]))
  return { events, position: rows.at(-1)?.position ?? from, more: rows.length === PAGE_ROWS }
}
