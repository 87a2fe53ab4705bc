// Lists of expiry times that a clock correction may shift. They are empty except for a while after a `clock.set`.
import type { Expiry } from './entities.js'

/** `recent`: set since the last downtime. `moving`: still to be shifted. */
export type ExpiryList = 'recent' | 'moving'

export interface ExpiryRows {
  /** Idempotent. */
  add(list: ExpiryList, expiry: Expiry): void
  remove(list: ExpiryList, expiry: Expiry): void
  /** Up to `limit` entries in (kind, id) order. */
  list(list: ExpiryList, limit: number): Expiry[]
  clear(list: ExpiryList): void
  /**
   * Adds expiring allocations ("claims") and reservations to `moving`: all, only the `recent` ones, or only the others.
   */
  queueClaimsAndReservations(which: 'all' | 'recent' | 'others'): void
  /** Adds share links created before `beforeMs` or after `afterMs` to `moving`. */
  queueShares(created: { readonly beforeMs: number; readonly afterMs: number }): void
}
