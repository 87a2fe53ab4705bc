// Lists of expiry times that a clock correction may shift. They are empty except for a while after a `clock.set`.
import type { End } from './nouns.js'

/** `recent`: set since the last downtime. `moving`: still to be shifted. */
export type EndList = 'recent' | 'moving'

export interface EndRows {
  /** Idempotent. */
  add(list: EndList, end: End): void
  remove(list: EndList, end: End): void
  /** Up to `limit` entries in (kind, id) order. */
  list(list: EndList, limit: number): End[]
  clear(list: EndList): void
  /** Adds expiring claims and reservations to `moving`: all, only the `recent` ones, or only the others. */
  moveClaims(which: 'all' | 'recent' | 'others'): void
  /** Adds shares created before `beforeMs` or after `afterMs` to `moving`. */
  moveShares(created: { readonly beforeMs: number; readonly afterMs: number }): void
}
