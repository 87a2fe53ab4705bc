// Bulk tagging, either immediate or as a job that the leader runs in batches.

import {
  count,
  historyAs,
  historyFields,
  maybe,
  notInHistory,
  oneOf,
  text,
  texts,
  textsOrNulls,
  time,
} from '../../declarations/field.js'
import type { NameOf } from '../../declarations/name-codes.js'
import { commentedTypes, tagOperations } from '../../declarations/names.js'
import { listOf, type RecordOf, record } from '../../declarations/record.js'

export type TagOperation = NameOf<typeof tagOperations>

/** A resource to tag. `key` is the identifier that the client sent; `id` is its ledger id, or 0 if `key` is invalid. */
export const TagItem = record({ key: text, id: count })
export type TagItem = RecordOf<typeof TagItem>

/** `error` is null on success, otherwise a clause giving the reason. */
export const TagOutcome = record({ key: text, error: maybe(text) })
export type TagOutcome = RecordOf<typeof TagOutcome>

/** The tag operation and the resource type it applies to. */
export const tagOperationFields = {
  /** Region or host: the same types that can have comments. */
  resourceType: oneOf(commentedTypes),
  operation: oneOf(tagOperations),
  /** `key` or `key=value`; `remove` matches on the key only. */
  tags: texts,
}
const TagWork = record(tagOperationFields)
export type TagWork = RecordOf<typeof TagWork>

/** History records only the job's creation and completion, with resource counts but not ids. */
export const TagJob = record({
  id: count,
  userId: count,
  ...tagOperationFields,
  /** History shows only their number, as `total`. */
  items: historyAs('total', listOf(TagItem), items => items.length),
  /** For each item processed so far, its error message, or null on success. */
  outcomes: historyFields(textsOrNulls, {
    successful: outcomes => outcomes.filter(error => error === null).length,
    failed: outcomes => outcomes.filter(error => error !== null).length,
  }),
  createdMs: time,
  /** When its first batch was done; null = pending. */
  startedMs: notInHistory(maybe(time)),
  completedMs: maybe(time),
  revision: count,
})
export type TagJob = RecordOf<typeof TagJob>
