// A source is a named series of imports. It owns the networks, allocations and reservations that its imports create.

import { since } from '../../declarations/command.js'
import { FOLLOW_VERSION } from '../../declarations/command-versions.js'
import {
  addedLater,
  count,
  flag,
  historyAs,
  maybe,
  notInHistory,
  optional,
  text,
  texts,
  time,
} from '../../declarations/field.js'
import { type RecordOf, record } from '../../declarations/record.js'

export const SOURCES_MAX = 1000
/** Each source keeps this many applied imports, and as many previews. */
export const SOURCE_IMPORTS_MAX = 3

export const Source = record({
  /** Never reused, so the entries of a forgotten source need no change. */
  id: count,
  name: text,
  /** The owner; null means anonymous callers. If that user is deleted, only admins can run or forget the source. */
  userId: maybe(count),
  /** The format of its listings, and the cloud accounts that they name. The ledger only stores both. */
  format: text,
  accounts: texts,
  /** How often it should run; null if nobody said so. */
  expectedIntervalMs: historyAs('expected_interval_seconds', maybe(count), ms => ms && ms / 1000),
  createdMs: time,
  revision: count,
  lastRunMs: notInHistory(time),
  lastRunRevision: notInHistory(count),
  /** null if the last run had no changes. */
  lastImportUid: notInHistory(maybe(text)),
  /** The rows that the last run refused. */
  refusedCount: notInHistory(count),
  /** An `EntrySet` of what its last run listed and did not own. Their owners hand these entries over to it. */
  alsoListed: addedLater(notInHistory(maybe(text)), () => null),
  /** Whether a part of the last run's listing could not be read. */
  isIncomplete: addedLater(notInHistory(flag), () => false),
  /**
   * These two describe the runs before the last one, which may still fail while it is applied. They are the time of the
   * last run that succeeded, and of the first run that failed after it. Both are null before command version 21.
   */
  priorSuccessMs: addedLater(notInHistory(maybe(time)), () => null),
  priorFailureMs: addedLater(notInHistory(maybe(time)), () => null),
})
export type Source = RecordOf<typeof Source>

/** One run of a source, as it was planned. */
export const SourceRun = record({
  name: text,
  /** The source as the planner saw it; null and 0 if it did not exist. The run is refused if that is outdated. */
  id: maybe(count),
  lastRunRevision: count,
  /** These three replace the source's values. */
  format: text,
  accounts: texts,
  expectedIntervalMs: maybe(count),
  /** The rows that the plan refuses. */
  refusedCount: count,
  /** These two replace the source's values as well. They are absent if the set is empty, or the listing is complete. */
  alsoListed: since(FOLLOW_VERSION, optional(text)),
  isIncomplete: since(FOLLOW_VERSION, optional(flag)),
})
export type SourceRun = RecordOf<typeof SourceRun>
