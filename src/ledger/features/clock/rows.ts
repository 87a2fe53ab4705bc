// Lists of entities whose expiry time may be shifted when the cluster's clock is corrected (the command `clock.set`).
// They are empty except for a while after a correction.
import type { Expiry } from './entities.js'

/**
 * `recent`: the expiry time was set since the whole cluster was last down. `moving`: it has yet to be shifted.
 * `kept`: a DHCP lease that was extended by the last downtime, and whose client has not been heard since.
 */
export type ExpiryList = 'recent' | 'moving' | 'kept'

export type TimeSpan = { readonly afterMs: number; readonly untilMs: number }

export interface ExpiryRows {
  /** Idempotent. */
  add(list: ExpiryList, expiry: Expiry): void
  remove(list: ExpiryList, expiry: Expiry): void
  has(list: ExpiryList, expiry: Expiry): boolean
  /** Up to `limit` entries in (kind, id) order. */
  list(list: ExpiryList, limit: number): Expiry[]
  clear(list: ExpiryList): void
  /**
   * Adds expiring allocations ("claims") and reservations to `moving`: all, only the `recent` ones, or only the others.
   * `kept` adds the DHCP leases on that list.
   */
  queueClaimsAndReservations(which: 'all' | 'recent' | 'others' | 'kept'): void
  /** Adds the live and held DHCP leases, except those that were not imported and end in the span. */
  addLeases(list: ExpiryList, except?: TimeSpan): void
  /** Takes all DHCP leases off `moving`. */
  unqueueLeases(): void
  /** Adds share links created before `beforeMs` or after `afterMs` to `moving`. */
  queueShares(created: { readonly beforeMs: number; readonly afterMs: number }): void
}
