// Scans candidates in order, fills the page with matches, then keeps counting briefly for the total.
import type { Statement } from '../../open.js'

/** Counting stops here, as nobody pages this far. */
export const TOTAL_MAX = 10_000
/** Counting also stops this long after the page is full. */
const COUNT_MS = 10
const ROWS_PER_TICK = 256

export type FoundIds = {
  readonly ids: readonly number[]
  readonly total: number
  readonly totalIsExact: boolean
}

export type PageOptions = {
  readonly skip: number
  readonly limit: number
  /** The total number of matches if it is already known; null if it has to be counted. */
  readonly total: number | null
  /** Maximum rows to scan before the page is full; null for no limit. */
  readonly rowsMax: number | null
  /** Replaces `COUNT_MS`. */
  readonly countMs?: number | undefined
}

/** Called periodically. @throws if the query was cancelled or timed out */
export type CancellationCheck = () => void

/** A query that yields candidates. Each row's first column is the id if the candidate matches, or else 0. */
export type CandidateQuery = { readonly statement: Statement; readonly values: readonly unknown[] }
/** Like `CandidateQuery`, but yields the numbers directly. */
export type Ids = Iterable<number>
/** `Ids` may yield this instead of an id to force a call of `tick`, for example after skipping many rows. */
export const CHECK_DEADLINE = -1

/** @returns null when `rowsMax` rows did not fill the page */
export function findIds(
  streams: readonly (CandidateQuery | Ids)[],
  { skip, limit, total, rowsMax, countMs = COUNT_MS }: PageOptions,
  tick: CancellationCheck,
): FoundIds | null {
  const ids: number[] = []
  let [scanned, hits, pageFullAtMs] = [0, 0, 0]
  for (const stream of streams) {
    for (const id of iterateIds(stream)) {
      if (id > 0 && ++hits > skip && ids.length < limit) ids.push(id)
      const isFull = ids.length === limit
      if (isFull && total !== null) return { ids, total, totalIsExact: true }
      if (isFull && hits > TOTAL_MAX) return withLowerBoundTotal(ids, skip, TOTAL_MAX)
      if (++scanned % ROWS_PER_TICK !== 0 && id !== CHECK_DEADLINE) continue
      tick()
      if (!isFull && rowsMax !== null && scanned > rowsMax) return null
      if (isFull && pageFullAtMs === 0) pageFullAtMs = performance.now()
      else if (isFull && performance.now() - pageFullAtMs > countMs)
        return withLowerBoundTotal(ids, skip, hits)
    }
  }
  return { ids, total: total ?? hits, totalIsExact: true }
}

function* iterateIds(stream: CandidateQuery | Ids): Ids {
  if (!('statement' in stream)) {
    yield* stream
    return
  }
  for (const row of stream.statement.iterate(...stream.values)) yield (row as [number])[0]
}

function withLowerBoundTotal(ids: readonly number[], skip: number, counted: number): FoundIds {
  return { ids, total: Math.max(counted, skip + ids.length), totalIsExact: false }
}
