// /ipam/bulk: tags many regions (10.X.Y.0/24 networks) or hosts, synchronously or as a background job.

import { type Static, Type } from '@sinclair/typebox'
import { TAGGED_AT_ONCE_MAX, type TagItem, type TagWork } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { invalidValueError } from '../../answer/api-error.js'
import type { Call } from '../../call.js'
import { submit } from '../../commands/submit.js'
import { internalIdOf, uuidOf } from '../../request/uuids.js'
import { compileCheck } from '../../request/validation.js'
import { type Answer, defineRoute, type Route } from '../../route.js'
import * as schemas from './bulk-schemas.js'
import { requireOwn, requirePathId } from './ownership.js'
import { IPAM_PATH, ipamPaths } from './paths.js'
import { tagListOf, tagMap, tagMapOf } from './tag-map.js'

/** The OpenAPI tag of these routes. */
const tag = 'Bulk operations'

const bulkTags = defineRoute({
  method: 'POST',
  paths: ipamPaths('/bulk/tags'),
  id: 'bulkTags',
  tag,
  summary: 'Add, remove or replace tags of many regions or hosts',
  description: 'Each is handled separately: a failure does not stop the others.',
  permission: 'update',
  body: schemas.NewBulkTags,
  example: uuid => ({
    resource_type: 'region' as const,
    resource_ids: [uuid('region', 6)],
    operation: 'add' as const,
    tags: { environment: 'production' },
  }),
  sends: ['Location'],
  answers: {
    200: { description: 'It is done.', schema: schemas.BulkTagged },
    202: { description: 'Running as a background job.', schema: schemas.BulkQueued },
  },
  handle: (call, { body }) => {
    const operation = tagOperationOf(body)
    const items = itemsOf(call, body)
    if (body.operation !== 'remove') checkNewTags(call, body, items)
    return items.length > TAGGED_AT_ONCE_MAX
      ? queueJob(call, operation, items, body)
      : tagNow(call, operation, items, body)
  },
})

const readJob = defineRoute({
  method: 'GET',
  paths: ipamPaths('/bulk/jobs/:id'),
  id: 'readBulkJob',
  tag,
  summary: "Read a job's progress",
  description: "Your own; admins can read anyone's. Kept for 7 days after it ends.",
  permission: 'read',
  // Accepts the read consistency parameters.
  reads: 'in-handler',
  // The response has no ETag.
  tagged: false,
  answers: { 200: { description: "The job's current state.", schema: schemas.BulkJob.schema } },
  handle: async call => {
    const id = requirePathId(call, 'Job')
    await call.awaitRead()
    const job = requireOwn(call, 'Job', call.view.reads.jobs.job(id))
    return { status: 200, body: schemas.BulkJob.toJson(job, call) }
  },
})

type Body = Static<typeof schemas.NewBulkTags>

const checkTags = compileCheck(Type.Object({ tags: tagMap }), 'body')

/**
 * Validates the tags, except those that one of the items already has: they may come from endpoints that allow more
 * characters.
 * @throws ApiError 400
 */
function checkNewTags(call: Call, body: Body, items: readonly TagItem[]): void {
  try {
    checkTags({ tags: body.tags })
  } catch (error) {
    const { reads } = call.view
    const isRegion = body.resource_type === 'region'
    const existing = new Set(
      items.flatMap(({ id }) => (isRegion ? reads.network(id) : reads.allocation(id))?.tags ?? []),
    )
    const tags = tagMapOf(tagListOf(body.tags).filter(tag => !existing.has(tag)))
    if (Object.keys(tags).length === Object.keys(body.tags).length) throw error
    checkTags({ tags })
  }
}

function tagOperationOf({ resource_type: resourceType, operation, tags }: Body): TagWork {
  return { resourceType, operation, tags: tagListOf(tags) }
}

/** Rejects two spellings of the same id, which would count the resource twice. @throws ApiError 400 */
function itemsOf(call: Call, body: Body): TagItem[] {
  const seen = new Set<number>()
  return body.resource_ids.map(key => {
    // No resource has id 0, so an invalid id fails as a single item rather than failing the request.
    const id = internalIdOf(call, body.resource_type, key) ?? 0
    if (id > 0 && seen.has(id)) throw invalidValueError('resource_ids', key, 'it is listed twice')
    seen.add(id)
    return { key, id }
  })
}

async function tagNow(
  call: Call,
  operation: TagWork,
  items: readonly TagItem[],
  body: Body,
): Promise<Answer> {
  const { result, headers } = await submit(call, { type: 'tags.apply', ...operation, items }, body)
  const { outcomes } = expectResult(result, 'tagged')
  const results = outcomes.map(({ key, error }) =>
    error === null
      ? { resource_id: key, success: true, message: 'Tags updated successfully' }
      : { resource_id: key, success: false, error },
  )
  const successful = results.filter(({ success }) => success).length
  const response = {
    job_id: null,
    total_requested: items.length,
    successful,
    failed: results.length - successful,
    results,
  }
  return { status: 200, body: JSON.stringify(response), headers }
}

async function queueJob(
  call: Call,
  operation: TagWork,
  items: readonly TagItem[],
  body: Body,
): Promise<Answer> {
  const { result, headers } = await submit(call, { type: 'job.create', ...operation, items }, body)
  const job_id = uuidOf(call, 'job', expectResult(result, 'job').job.id)
  const path = `${IPAM_PATH}/bulk/jobs/${job_id}`
  const response = {
    job_id,
    status: 'pending',
    total_requested: items.length,
    message: 'Bulk operation queued for processing',
    status_url: `${call.app.publicPath}${path}`,
  }
  headers.push('Location', path)
  return { status: 202, body: JSON.stringify(response), headers }
}

export const bulkRoutes: readonly Route[] = [bulkTags, readJob]
