// Bulk tagging commands.
import { type AnyCommandOf, command } from '../../declarations/command.js'
import { count, number } from '../../declarations/field.js'
import { listOf } from '../../declarations/record.js'
import { TagItem, tagOperationFields } from './entities.js'

/** The most items that are tagged immediately. More need a background job. */
export const TAGGED_AT_ONCE_MAX = 100
export const TAGGED_BY_JOB_MAX = 500
/** The most unfinished jobs per user. */
export const JOBS_MAX = 20

export const jobCommands = {
  /** Tags up to TAGGED_AT_ONCE_MAX items. A failure on one does not affect the others. */
  'tags.apply': command(130, 6, 'update', { ...tagOperationFields, items: listOf(TagItem) }),
  'job.create': command(131, 6, 'update', { ...tagOperationFields, items: listOf(TagItem) }),
  /** Proposed by the leader to process the next `count` items. Does nothing unless exactly `from` items are done. */
  'job.advance': command(132, 6, 'cluster', { id: count, from: number, count: number }),
}

export type JobCommand = AnyCommandOf<typeof jobCommands>
