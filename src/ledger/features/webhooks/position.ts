// The position of a record (`Change`) in the change history.
import { count } from '../../declarations/field.js'
import { type RecordOf, record } from '../../declarations/record.js'

/** `revision` is the log index of the entry that made the Change, and `n` the Change's index within that entry. */
export const HistoryPosition = record({ revision: count, n: count })
export type HistoryPosition = RecordOf<typeof HistoryPosition>

/** An upper bound on `n`; no entry writes this many Changes. */
export const CHANGE_INDEX_MAX = 4095

/** Below 0 when `a` is earlier, 0 when they are the same. */
export function comparePositions(a: HistoryPosition, b: HistoryPosition): number {
  return a.revision === b.revision ? a.n - b.n : a.revision - b.revision
}

/** The position after all of the entry's Changes. */
export function endOfEntry(revision: number): HistoryPosition {
  return { revision, n: CHANGE_INDEX_MAX }
}

export function laterPosition(a: HistoryPosition, b: HistoryPosition): HistoryPosition {
  return comparePositions(a, b) < 0 ? b : a
}

export function earlierPosition(a: HistoryPosition, b: HistoryPosition): HistoryPosition {
  return comparePositions(a, b) < 0 ? a : b
}

export function positionBefore({ revision, n }: HistoryPosition): HistoryPosition {
  return n > 0 ? { revision, n: n - 1 } : endOfEntry(Math.max(0, revision - 1))
}
