// Cluster time is the replicated clock by which leases expire: a log entry's timestamp plus the corrections kept here.

export type ClusterTime = {
  /**
   * The number of `clock.set` commands applied. Each must carry the current number, so two leaders cannot correct the
   * same error.
   */
  readonly corrections: number
  /** Cluster time is an entry's timestamp plus this offset. */
  readonly addedMs: number
  /** How long the whole cluster was down. Leases get this much extra time until `graceEndMs`. */
  readonly waitingMs: number
  /**
   * The part of `waitingMs` that comes from the latest downtime. If that downtime turns out to be a clock error, the
   * expiry times set since then are moved back by up to this much.
   */
  readonly standstillMs: number
  /** Entry timestamp of the last `clock.set`. */
  readonly setMs: number
  /** Entry timestamp at which pending expiry times were last shifted; null if never. */
  readonly movedMs: number | null
  /** Entry timestamp at which cluster time and expiry times were last set back; null if never. */
  readonly setBackMs: number | null
  /** Expiry times are shifted in batches. This is what to add to those still queued; 0 if none are queued. */
  readonly movingMs: number
  /** The sum of the shifts that moved all expiry times, from command version 13. Promises to DHCP clients follow it. */
  readonly shiftedMs?: number
  /**
   * The downtime by which the DHCP leases on the `kept` list were extended; 0 if it was empty. Absent once the list is
   * empty and nothing waits, and while downtime from before command version 14 waits.
   */
  readonly keptMs?: number
}

/** Minimum grace period for leases that ran out during downtime, as clocks may be wrong right after startup. */
export const DOWNTIME_GRACE_MS = 3_600_000

/** The cluster time at which the grace period after downtime ends; null if there is none. */
export function graceEndMs({ waitingMs, setMs, addedMs }: ClusterTime): number | null {
  return waitingMs === 0 ? null : setMs + addedMs + DOWNTIME_GRACE_MS
}

/** Identifies an entity that has an expiry time. A `claim` is an allocation, live or on hold; for a `user`, it is the end of their tokens. */
export type Expiry = {
  readonly kind: 'claim' | 'reservation' | 'api-token' | 'share' | 'user'
  readonly id: number
}

export const UNCORRECTED_TIME: ClusterTime = {
  corrections: 0,
  addedMs: 0,
  waitingMs: 0,
  standstillMs: 0,
  setMs: 0,
  movedMs: null,
  setBackMs: null,
  movingMs: 0,
}
