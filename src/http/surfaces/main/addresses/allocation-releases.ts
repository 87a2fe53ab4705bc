// The two routes that release an allocation, or one holder's share of it.

import { Type } from '@sinclair/typebox'
import { Refused } from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { replayHeaders } from '../../../answer/send.js'
import { holderOf, releasedHolderInput } from '../../../commands/holder-fields.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { defineRoute } from '../../../route.js'
import * as schemas from '../schemas.js'
import { releaseCommand } from './allocation-command.js'
import { submitForHosts } from './other-family.js'
import { releaseRevision } from './release-revision.js'

const tag = 'Allocations'
const RELEASED =
  'The addresses are free again, temporarily on hold, or kept by their other holders.'

export const releaseAllocation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/release'],
  id: 'releaseAllocation',
  tag,
  summary: 'Release',
  permission: 'release',
  previewable: true,
  scoped: true,
  conditional: true,
  body: schemas.Release,
  bodyOptional: true,
  example: {},
  answers: { 204: { description: RELEASED } },
  handle: async (call, { body }) => {
    // The expected revision comes from the body or from If-Match.
    const ifRevision = releaseRevision(call, body.revision)
    const command = releaseCommand<never>({ ...body, id: call.param('id') })
    const { headers } = await submitForHosts(call, { ...command, ifRevision }, body)
    return { status: 204, body: null, headers }
  },
})

export const deleteAllocation = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/allocations/:id'],
  id: 'deleteAllocation',
  tag,
  summary: 'Release, for tools that expect DELETE',
  description:
    'The allocation stays readable as a past one. If it has ended already, or the given holder does not hold it, this is 404.',
  permission: 'release',
  previewable: true,
  scoped: true,
  conditional: true,
  query: Type.Object(releasedHolderInput),
  answers: { 204: { description: RELEASED } },
  handle: async (call, { query }) => {
    const id = call.param('id')
    const command = {
      ...releaseCommand<never>({ id, ...query }),
      ifRevision: ifMatchRevision(call),
    }
    // The holder is part of the request that an Idempotency-Key stands for.
    const body = query.holder === undefined ? null : holderOf(query)
    const { headers } = await submitForHosts(call, command, body).catch(error => {
      if (!(error instanceof Refused)) throw error
      const { refusal } = error
      const lacksHolder = refusal.code === 'invalid' && refusal.field === 'holder'
      if (refusal.code !== 'allocation-ended' && !lacksHolder) throw error
      const problem = lacksHolder ? `is not held by ${query.holder}` : 'has ended'
      // Tools such as Terraform recognise only a 404 as meaning that the resource has already been deleted.
      const replayed = replayHeaders(error.replayedFrom)
      throw new ApiError(404, 'allocation-not-found', `Allocation ${id} ${problem}.`, {}, replayed)
    })
    return { status: 204, body: null, headers }
  },
})
