// Tags given to many resources: at once, or as a job that the leader goes on with in slices.

import {
  count,
  maybe,
  oneOf,
  silent,
  text,
  texts,
  textsOrNulls,
  time,
  toldAs,
  toldIn,
} from '../records/field.js'
import type { NameOf } from '../records/name-codes.js'
import { commentedTypes, tagOperations } from '../records/names.js'
import { listOf, type RecordOf, record } from '../records/record.js'

export type TagOperation = NameOf<typeof tagOperations>

/** A resource as the client named it (`key`), and as the ledger knows it; 0: the name cannot be one. */
export const TagItem = record({ key: text, id: count })
export type TagItem = RecordOf<typeof TagItem>

/** null: done; else why not, as a clause. */
export const TagOutcome = record({ key: text, error: maybe(text) })
export type TagOutcome = RecordOf<typeof TagOutcome>

/** What is done, and to what. */
export const tagWork = {
  resourceType: oneOf(commentedTypes),
  operation: oneOf(tagOperations),
  /** `key` or `key=value`; of `remove` the key counts. */
  tags: texts,
}
const TagWork = record(tagWork)
export type TagWork = RecordOf<typeof TagWork>

/** Slices leave no Change: history records its beginning and its end, and how many resources, not which. */
export const TagJob = record({
  id: count,
  userId: count,
  ...tagWork,
  items: toldAs('total', listOf(TagItem), items => items.length),
  /** Of the first items, as far as it has come. */
  outcomes: toldIn(textsOrNulls, {
    successful: outcomes => outcomes.filter(error => error === null).length,
    failed: outcomes => outcomes.filter(error => error !== null).length,
  }),
  createdMs: time,
  /** When its first slice was done; null = pending. */
  startedMs: silent(maybe(time)),
  completedMs: maybe(time),
  revision: count,
})
export type TagJob = RecordOf<typeof TagJob>
