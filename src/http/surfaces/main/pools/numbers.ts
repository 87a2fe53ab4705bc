// /api/v1/number-pools/{name}/allocate, update, release, allocations: the numbers of a pool.

import { Type } from '@sinclair/typebox'
import { omitUndefined } from '../../../../lib/index.js'
import { expectResult, type ResultOf } from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { createdOrRepeatedStatus, REPEATED } from '../../../commands/holder-fields.js'
import { allocateNumberCommand, plainValue } from '../../../commands/number-commands.js'
import { submit } from '../../../commands/submit.js'
import { answerList, pageParameters, rowsOf } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { poolNameOf } from '../../../request/pool-names.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { releaseRevision } from '../addresses/release-revision.js'
import { findNumberPool, NUMBER_POOLS_DOCS_TAG, NUMBER_POOLS_PATH } from './number-pools.js'
import * as schemas from './number-schemas.js'
import { listVlans } from './vlans.js'

const allocate = defineRoute({
  method: 'POST',
  paths: [`${NUMBER_POOLS_PATH}/:name/allocate`],
  id: 'allocateNumber',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Allocate a number',
  description: 'The given `value`, or the lowest free one. The body is optional.',
  permission: 'allocate',
  scoped: true,
  body: schemas.NewNumber,
  bodyOptional: true,
  example: { allocated_to: 'Guests' },
  answers: {
    200: { description: REPEATED, schema: schemas.NumberClaim.schema },
    201: { description: 'The number.', schema: schemas.NumberClaim.schema },
  },
  handle: async (call, { body }) => {
    const command = allocateNumberCommand(poolNameOf(call, 'number'), body)
    const { result, headers } = await submit(call, command, body)
    return numberAnswer(
      call,
      expectResult(result, 'number'),
      createdOrRepeatedStatus(result),
      headers,
    )
  },
})

const update = defineRoute({
  method: 'POST',
  paths: [`${NUMBER_POOLS_PATH}/:name/update`],
  id: 'updateNumber',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Change the name, description or owner of a number',
  permission: 'update',
  scoped: true,
  conditional: true,
  body: schemas.NumberUpdate,
  example: { value: '100', name: 'guests' },
  answers: { 200: { description: 'The number.', schema: schemas.NumberClaim.schema } },
  handle: async (call, { body }) => {
    const { name, description, allocated_to: owner } = body
    const command = {
      type: 'number.update' as const,
      pool: poolNameOf(call, 'number'),
      value: plainValue(body.value),
      ifRevision: releaseRevision(call, body.revision),
      set: omitUndefined({ name, description, owner: owner === '' ? null : owner }),
    }
    const { result, headers } = await submit(call, command, body)
    return numberAnswer(call, expectResult(result, 'number'), 200, headers)
  },
})

const release = defineRoute({
  method: 'POST',
  paths: [`${NUMBER_POOLS_PATH}/:name/release`],
  id: 'releaseNumber',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Release a number',
  permission: 'release',
  previewable: true,
  scoped: true,
  conditional: true,
  body: schemas.NumberRelease,
  example: { value: '100' },
  answers: { 204: { description: 'It is free again.' } },
  handle: async (call, { body }) => {
    const value = plainValue(body.value)
    const pool = poolNameOf(call, 'number')
    const ifRevision = releaseRevision(call, body.revision)
    const command = { type: 'number.release' as const, pool, value, ifRevision }
    const { headers } = await submit(call, command, body)
    return { status: 204, body: null, headers }
  },
})

const list = defineRoute({
  method: 'GET',
  paths: [`${NUMBER_POOLS_PATH}/:name/allocations`],
  id: 'listNumbers',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'List the allocations of a number pool',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: {
    200: { description: 'Current allocations.', schema: listOf(schemas.NumberClaim.schema) },
  },
  handle: (call, { query }) => {
    const pool = findNumberPool(call)
    const { reads, scans } = call.view
    return answerList(call, query, {
      page: page => reads.numberPage(pool.id, page),
      scan: signal => rowsOf(scans.numbers(pool.id, signal)),
      idOf: number => number.id,
      render: number => schemas.NumberClaim.toJson(number, { ...pool, reads: call.view.reads }),
    })
  },
})

function numberAnswer(
  { view }: Call,
  { number, pool }: ResultOf<'number'>,
  status: number,
  headers: string[],
): Answer {
  headers.push('ETag', `"${number.revision}"`)
  const body = schemas.NumberClaim.toJson(number, { ...pool, reads: view.reads })
  return { status, body, headers }
}

export const numberRoutes: readonly Route[] = [allocate, update, release, list, listVlans]
