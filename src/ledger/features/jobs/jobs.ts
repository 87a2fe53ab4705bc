// Bulk tagging, either immediate or as a job that the leader runs in batches.

import { because, isFailure } from '../../../lib/index.js'
import { mayActFor } from '../../core/access/lost-access.js'
import type { CommandContext } from '../../core/command-context.js'
import type { Command } from '../../core/commands.js'
import { answer, type Decision, invalid, refuse } from '../../core/decision.js'
import { notSignedIn } from '../../core/ownership.js'
import { untilBatchIsFull } from '../../core/size-limit.js'
import { imageOf } from '../../declarations/record.js'
import { readTagWork, tagResource } from './bulk-tagging.js'
import { JOBS_MAX, TAGGED_AT_ONCE_MAX, TAGGED_BY_JOB_MAX } from './commands.js'
import { TagJob } from './entities.js'

/** The error when the job's creator has lost permission to tag. */
const NOT_PERMITTED = 'Not permitted'

export function applyTags(context: CommandContext, command: Command<'tags.apply'>): Decision {
  if (context.origin.userId === undefined) return notSignedIn()
  const parsed = readTagWork(command, TAGGED_AT_ONCE_MAX)
  if (isFailure(parsed)) return parsed
  const outcomes = command.items.map(({ key, id }) => {
    return { key, error: tagResource(context, parsed.work, id) }
  })
  return answer({ type: 'tagged', outcomes })
}

export function createTagJob(context: CommandContext, command: Command<'job.create'>): Decision {
  const { rows, origin, timeMs, revision } = context
  const { userId } = origin
  if (userId === undefined) return notSignedIn()
  const parsed = readTagWork(command, TAGGED_BY_JOB_MAX)
  if (isFailure(parsed)) return parsed
  if (rows.jobs.openCount(userId) >= JOBS_MAX)
    return refuse({ code: 'too-many-personal', noun: 'jobs', max: JOBS_MAX })
  const job: TagJob = {
    id: rows.nextId('job'),
    userId,
    ...parsed.work,
    items: command.items,
    outcomes: [],
    createdMs: timeMs,
    startedMs: null,
    completedMs: null,
    revision,
  }
  rows.jobs.save(job)
  context.record('job.created', 'job', job.id, null, imageOf(TagJob, job))
  return answer({ type: 'job', job })
}

/** Tags the job's next batch. In the result, `rows` counts the resources processed; `more` means work remains. */
export function advanceJob(context: CommandContext, command: Command<'job.advance'>): Decision {
  const { id, from, count } = command
  const isValidCount = Number.isInteger(count) && count >= 1 && count <= TAGGED_AT_ONCE_MAX
  if (!isValidCount)
    return invalid(
      'count',
      count,
      because('whole-number-between', { min: 1, max: TAGGED_AT_ONCE_MAX }),
    )
  const job = context.rows.jobs.byKey(id)
  if (job === null || job.completedMs !== null)
    return answer({ type: 'slice', rows: 0, more: false })
  // The command does not start where the job stands, for example because it is a duplicate.
  if (from !== job.outcomes.length) return answer({ type: 'slice', rows: 0, more: true })
  const batchOutcomes = tagBatch(context, job, count)
  const outcomes = [...job.outcomes, ...batchOutcomes]
  const more = outcomes.length < job.items.length
  saveProgress(context, job, { ...job, outcomes, startedMs: job.startedMs ?? context.timeMs }, more)
  return answer({ type: 'slice', rows: batchOutcomes.length, more })
}

/** Completes the job without tagging any more. */
export function failRestOfJob(context: CommandContext, job: TagJob, error: string): void {
  const rest = job.items.slice(job.outcomes.length).map(() => error)
  const startedMs = job.startedMs ?? context.timeMs
  saveProgress(context, job, { ...job, outcomes: [...job.outcomes, ...rest], startedMs }, false)
}

/** Tags on behalf of the job's creator, if they still have permission. Returns an error or null for each item. */
function tagBatch(context: CommandContext, job: TagJob, count: number): (string | null)[] {
  const from = job.outcomes.length
  const items = job.items.slice(from, from + count)
  const { identities, standingMs: timeMs } = context
  const user = identities.user(job.userId)
  if (user === null || !mayActFor(identities, user.id, { right: 'update', timeMs }))
    return items.map(() => NOT_PERMITTED)
  const { username: actor, id: userId } = user
  context.actFor({ actor, userId, clientAddress: null, userAgent: null })
  // A client's action id cannot be the same, because it has no spaces.
  context.backgroundAction = { kind: 'requests', uid: `job ${job.id}`, userId }
  return untilBatchIsFull(context, items, ({ id }) => tagResource(context, job, id))
}

function saveProgress(context: CommandContext, before: TagJob, after: TagJob, more: boolean): void {
  const { rows, timeMs: completedMs, revision } = context
  if (more) {
    rows.jobs.save(after)
    return
  }
  const completed = { ...after, completedMs, revision }
  rows.jobs.save(completed)
  // Progress is not recorded in history, so the "before" snapshot must match the one from `job.created`.
  const images = [imageOf(TagJob, { ...before, outcomes: [] }), imageOf(TagJob, completed)] as const
  context.record('job.completed', 'job', completed.id, ...images)
}
