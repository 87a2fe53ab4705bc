// /api/v1/rtrd-pools: pools of route targets and route distinguishers.

import { Type } from '@sinclair/typebox'
import { expectResult, type ResultOf } from '../../../service/index.js'
import { listOf } from '../../answer/schema-parts.js'
import { createNumberPoolCommand, updatePoolCommand } from '../../commands/number-commands.js'
import { submit } from '../../commands/submit.js'
import { answerInnerList, answerList, pageParameters } from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { poolNotFound, poolPath } from '../../request/pool-names.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../route.js'
import { poolResourceWithAllocations } from './pool-resource.js'
import {
  findRtrdPool,
  RTRD_KINDS,
  RTRD_POOLS_DOCS_TAG,
  RTRD_POOLS_PATH,
  rtrdPoolNameForWrite,
  valueListSource,
} from './rtrd-pool-lookup.js'
import * as schemas from './rtrd-schemas.js'
import { poolDetailJsonHead } from './schemas.js'

const createRtrdPool = defineRoute({
  method: 'POST',
  paths: [RTRD_POOLS_PATH],
  id: 'createRtrdPool',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Create an RT/RD pool',
  description:
    'Pools of one kind, format and admin_value may overlap: a value taken in one of them is taken in all.',
  permission: 'update',
  body: schemas.NewRtrdPool,
  example: {
    name: 'customers',
    pool_type: 'rt',
    format_type: 0,
    admin_value: '65000',
    range_start: 1000,
    range_end: 1999,
  },
  answers: { 201: { description: 'The new pool.', schema: schemas.RtrdPool.schema } },
  handle: async (call, { body }) => {
    const { result, headers } = await submit(
      call,
      createNumberPoolCommand(body.pool_type, body),
      body,
    )
    const created = expectResult(result, 'number-pool')
    headers.push('Location', poolPath(RTRD_POOLS_PATH, created.pool.name))
    return poolAnswer(created, 201, headers)
  },
})

const listRtrdPools = defineRoute({
  method: 'GET',
  paths: [RTRD_POOLS_PATH],
  id: 'listRtrdPools',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'List all RT/RD pools',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Pools.', schema: listOf(schemas.RtrdPool.schema) } },
  handle: (call, { query }) => {
    const { reads, scans } = call.view
    return answerList(call, query, {
      page: page => reads.numberPoolPage(RTRD_KINDS, page),
      scan: signal => scans.numberPools(RTRD_KINDS, signal),
      idOf: pool => pool.id,
      render: pool => {
        const usage = reads.numberFigures(pool.id)
        return usage === null ? null : schemas.RtrdPool.toJson(pool, usage)
      },
    })
  },
})

const readRtrdPool = defineRoute({
  method: 'GET',
  paths: [`${RTRD_POOLS_PATH}/:name`],
  id: 'readRtrdPool',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Read an RT/RD pool with all its allocations',
  permission: 'read',
  scoped: true,
  exampleId: 'customers',
  reads: true,
  answers: { 200: { description: 'The pool.', schema: schemas.RtrdPoolDetail } },
  handle: call => {
    const pool = findRtrdPool(call)
    const usage = call.view.reads.numberFigures(pool.id)
    if (usage === null) throw poolNotFound('number', pool.name)
    // The pool's JSON up to the opening bracket of `allocations`; the allocated values follow it.
    const head = poolDetailJsonHead(schemas.RtrdPool.toJson(pool, usage))
    const headers = ['ETag', `"${pool.revision}"`]
    return answerInnerList(call, {}, { ...valueListSource(call, pool), head: () => head }, headers)
  },
})

const updateRtrdPool = defineRoute({
  method: 'PATCH',
  paths: [`${RTRD_POOLS_PATH}/:name`],
  id: 'updateRtrdPool',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Change the range or description of an RT/RD pool',
  permission: 'update',
  conditional: true,
  body: schemas.RtrdPoolPatch,
  example: { description: 'Route targets of customers' },
  // Reads the pool as GET shows it, so that a client may send its read-only fields back unchanged.
  shown: poolResourceWithAllocations(schemas.RtrdPoolDetail, async call => {
    await call.awaitLinearizableRead()
    const pool = findRtrdPool(call)
    const usage = call.view.reads.numberFigures(pool.id)
    if (usage === null) throw poolNotFound('number', pool.name)
    return { pool: schemas.RtrdPool.toJson(pool, usage), allocations: valueListSource(call, pool) }
  }),
  answers: { 200: { description: 'The updated pool.', schema: schemas.RtrdPool.schema } },
  handle: async (call, { body }) => {
    const command = await updatePoolCommand(call, await rtrdPoolNameForWrite(call), body)
    const { result, headers } = await submit(call, command, body)
    return poolAnswer(expectResult(result, 'number-pool'), 200, headers)
  },
})

const deleteRtrdPool = defineRoute({
  method: 'DELETE',
  paths: [`${RTRD_POOLS_PATH}/:name`],
  id: 'deleteRtrdPool',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Delete an RT/RD pool and all its allocations',
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const name = await rtrdPoolNameForWrite(call)
    const ifRevision = ifMatchRevision(call)
    const { headers } = await submit(call, { type: 'number-pool.delete', name, ifRevision }, null)
    return { status: 204, body: null, headers }
  },
})

function poolAnswer(
  { pool, figures }: ResultOf<'number-pool'>,
  status: number,
  headers: string[],
): Answer {
  headers.push('ETag', `"${pool.revision}"`)
  return { status, body: schemas.RtrdPool.toJson(pool, figures), headers }
}

export const rtrdPoolRoutes: readonly Route[] = [
  readRtrdPool,
  listRtrdPools,
  createRtrdPool,
  updateRtrdPool,
  deleteRtrdPool,
]
