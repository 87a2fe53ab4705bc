// Log store errors: corruption, which is never repaired here, and I/O failure, which is never retried.
import type { Index } from '../core/index.js'
import { rejoinRemedy } from '../data-directory/remedy.js'

/** A group is a run of entries stored as one value. The head is the record that holds the log's metadata. */
export type LogDamageCode =
  | 'database-corrupt'
  | 'format-unknown'
  | 'foreign-log'
  | 'head-missing'
  | 'head-damaged'
  | 'group-damaged'
  | 'group-out-of-place'
  | 'entries-missing'
  | 'terms-decrease'
  | 'chain-broken'

/** The log on disk is corrupt, so the node must not vote. */
export class LogDamagedError extends Error {
  override readonly name = 'LogDamagedError'

  /** @param index the entry at or before which the damage lies; null when it is not in the entries. */
  constructor(
    readonly code: LogDamageCode,
    readonly directory: string,
    readonly index: Index | null,
    readonly detail: string,
    options: { readonly cause?: unknown } = {},
  ) {
    super(`The Raft log in ${directory} is damaged: ${detail} ${rejoinRemedy}`, options)
  }
}

/** A write, read or fsync failed, or the store was closed: every call from then on rejects. */
export class LogStoreFailedError extends Error {
  override readonly name = 'LogStoreFailedError'
}
