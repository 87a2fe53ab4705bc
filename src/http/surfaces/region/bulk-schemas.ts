// Request and response schemas for tagging many regions (10.X.Y.0/24 networks) or hosts at once.
import { Type } from '@sinclair/typebox'
import {
  TAGGED_AT_ONCE_MAX,
  TAGGED_BY_JOB_MAX,
  type TagItem,
  type TagJob,
  type TagWork,
  tagOperations,
} from '../../../ledger/index.js'
import { enumSchemaOf, noExtraFields } from '../../answer/schema-parts.js'
import { nullableTimestampField, timestampField, view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { uuidOf } from '../../request/uuids.js'
import { RESOURCE_ID_CHARS_MAX } from './resource-ids.js'
import { anyTagMap } from './tag-map.js'

const count = Type.Integer()

export const NewBulkTags = Type.Object(
  {
    resource_type: Type.Unsafe<TagWork['resourceType']>(Type.String({ enum: ['region', 'host'] })),
    resource_ids: Type.Array(Type.String({ minLength: 1, maxLength: RESOURCE_ID_CHARS_MAX }), {
      minItems: 1,
      maxItems: TAGGED_BY_JOB_MAX,
      uniqueItems: true,
      description: `Up to ${TAGGED_AT_ONCE_MAX} are processed immediately; more run as a job.`,
    }),
    operation: enumSchemaOf(tagOperations, {
      description: 'remove deletes by key, whatever the value.',
    }),
    tags: anyTagMap,
  },
  { title: 'NewBulkTags', ...noExtraFields },
)

/** The response when the items were tagged immediately. */
export const BulkTagged = Type.Object(
  {
    job_id: Type.Null(),
    total_requested: count,
    successful: count,
    failed: count,
    results: Type.Array(
      Type.Object(
        {
          resource_id: Type.String(),
          success: Type.Boolean(),
          message: Type.Optional(Type.String()),
          error: Type.Optional(Type.String()),
        },
        { title: 'BulkTagResult', ...noExtraFields },
      ),
    ),
  },
  { title: 'BulkTagged', ...noExtraFields },
)

export const BulkQueued = Type.Object(
  {
    job_id: Type.String(),
    status: Type.Literal('pending'),
    total_requested: count,
    message: Type.String(),
    status_url: Type.String(),
  },
  { title: 'BulkQueued', ...noExtraFields },
)

// A view declares each response field as [schema, getter].
// `outcomes` has one entry per processed item: an error message, or null for success.
const JobProgress = view<TagJob>('BulkProgress', {
  total: [count, ({ items }) => items.length],
  processed: [count, ({ outcomes }) => outcomes.length],
  successful: [count, ({ outcomes }) => outcomes.filter(error => error === null).length],
  failed: [count, ({ outcomes }) => outcomes.filter(error => error !== null).length],
})

const JobResult = view<TagItem, string | null>('BulkJobResult', {
  resource_id: [Type.String(), ({ key }) => key],
  success: [Type.Boolean(), (_, error) => error === null],
  error: [Type.Optional(Type.String()), (_, error) => error ?? undefined],
})

export const BulkJob = view<TagJob, Call>('BulkJob', {
  job_id: [Type.String(), ({ id }, call) => uuidOf(call, 'job', id)],
  status: [Type.String({ enum: ['pending', 'processing', 'completed'] }), statusOf],
  progress: [JobProgress.schema, job => JobProgress.toObject(job)],
  results: [
    Type.Optional(Type.Array(JobResult.schema, { description: 'Present once the job completes.' })),
    ({ items, outcomes, completedMs }) =>
      completedMs === null
        ? undefined
        : items.map((item, index) => JobResult.toObject(item, outcomes[index] ?? null)),
  ],
  created_at: timestampField(({ createdMs }) => createdMs),
  completed_at: nullableTimestampField(({ completedMs }) => completedMs),
})

function statusOf({ startedMs, completedMs }: TagJob): string {
  if (completedMs !== null) return 'completed'
  return startedMs === null ? 'pending' : 'processing'
}
