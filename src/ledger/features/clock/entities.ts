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
  /** From command version 21, oldest first. A pause that is over stays until the next one begins. */
  readonly pauses?: readonly ExpiryPause[]
}

/** After an outage, whatever was not yet due when it began does not expire. All three fields are entry timestamps. */
export type ExpiryPause = {
  readonly sinceMs: number
  /** When the outage ended. */
  readonly resumedMs: number
  readonly untilMs: number
}

/** The longest grace period after an outage. It also covers clocks that are wrong right after startup. */
export const DOWNTIME_GRACE_MS = 3_600_000
/** An outage of ten minutes earns the longest grace period. */
const GRACE_PER_OUTAGE_MS = 6

/** For how long expiry pauses after an outage of this length. */
export function graceAfter(outageMs: number): number {
  return Math.min(DOWNTIME_GRACE_MS, GRACE_PER_OUTAGE_MS * outageMs)
}

/** The cluster time at which `waitingMs` stops counting; null if it is 0. */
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
