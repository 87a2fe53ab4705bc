// Limits and timeouts for sending and receiving snapshots.

const KIB = 1024

export const CHUNK_BYTES = 256 * KIB
/** Maximum unacknowledged chunks. Bounds memory on both sides when the receiver is slow. */
export const WINDOW_CHUNKS = 4
/** Maximum concurrent sends; other followers wait. Non-voters are counted separately, so no voter waits for one. */
export const SENDS_MAX = 2
/** The share of `logBytesMax` up to which the log is kept for non-voters. The rest is reserved for voters. */
export const NON_VOTER_LOG_SHARE = 0.5
/**
 * The log is kept this long for a non-voter that falls silent while it catches up. On a branch's link, one lost packet
 * or a reconnect would otherwise cost it the entries after its snapshot, and it would start over again and again.
 */
export const NON_VOTER_SILENCE_MS = 30_000
/** How long the sender keeps the snapshot of an interrupted transfer. */
export const RESUME_WITHIN_MS = 3_600_000
/** Maximum snapshots kept for interrupted transfers. Each can be a separate copy of the whole state on disk. */
export const INTERRUPTED_MAX = 2
/** The retry delay starts here and doubles up to RETRY_MAX_MS. */
export const RETRY_MIN_MS = 250
export const RETRY_MAX_MS = 10_000
/**
 * A transfer fails if no frame arrives for this long. The limit applies to each chunk and not to the whole transfer,
 * so that a state of any size can cross a slow link: a chunk takes 1 s at 2 Mbit/s, and 30 s only at 70 kbit/s.
 */
export const RECEIVE_TIMEOUT_MS = 30_000
/** Keepalive interval while the receiver is verifying or installing. */
export const KEEPALIVE_MS = 5_000
