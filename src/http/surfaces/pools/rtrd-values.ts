// /api/v1/rtrd-pools/{name}/allocate, release, allocations: the route targets or route distinguishers of a pool.
// `rtrdPoolNameForWrite` reads the pool's name from the path, and refuses a pool of another kind.

import { Type } from '@sinclair/typebox'
import { formatNumber } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { createdOrRepeatedStatus } from '../../commands/holder-fields.js'
import { allocateNumberCommand, plainValue } from '../../commands/number-commands.js'
import { submit } from '../../commands/submit.js'
import { answerInnerList, pageParameters } from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import { defineRoute, type Route } from '../../route.js'
import {
  findRtrdPool,
  RTRD_POOLS_DOCS_TAG,
  RTRD_POOLS_PATH,
  rtrdPoolNameForWrite,
  valueListSource,
} from './rtrd-pool-lookup.js'
import * as schemas from './rtrd-schemas.js'
import { allocationsHead, presentReleased, Released } from './schemas.js'

const allocate = defineRoute({
  method: 'POST',
  paths: [`${RTRD_POOLS_PATH}/:name/allocate`],
  id: 'allocateValue',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Allocate a value',
  description: 'The lowest free one. The body may be left out.',
  permission: 'allocate',
  scoped: true,
  body: schemas.NewRtrdValue,
  bodyOptional: true,
  example: { allocated_to: 'Customer A' },
  sends: ['ETag'],
  answers: {
    200: {
      description: 'The value. With a holder: the one that it already has.',
      schema: schemas.RtrdValue.schema,
    },
    201: { description: 'The new value of a holder.', schema: schemas.RtrdValue.schema },
  },
  handle: async (call, { body }) => {
    const command = allocateNumberCommand(await rtrdPoolNameForWrite(call), body)
    const { result, headers } = await submit(call, command, body)
    const { number, pool } = expectResult(result, 'number')
    headers.push('ETag', `"${number.revision}"`)
    const status = body.holder === undefined ? 200 : createdOrRepeatedStatus(result)
    return {
      status,
      body: schemas.RtrdValue.toJson(number, { ...pool, reads: call.view.reads }),
      headers,
    }
  },
})

const release = defineRoute({
  method: 'POST',
  paths: [`${RTRD_POOLS_PATH}/:name/release`],
  id: 'releaseValue',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'Release a value',
  permission: 'release',
  scoped: true,
  conditional: true,
  body: schemas.ValueRelease,
  example: { value: '65000:1000' },
  answers: { 200: { description: 'It is free again.', schema: Released } },
  handle: async (call, { body }) => {
    const value = plainValue(body.value)
    const pool = await rtrdPoolNameForWrite(call)
    const ifRevision = ifMatchRevision(call)
    const command = { type: 'number.release' as const, pool, value, ifRevision }
    const { result, headers } = await submit(call, command, body)
    const released = expectResult(result, 'number')
    const text = formatNumber(released.pool, released.number.value)
    return { status: 200, body: presentReleased('Value', text), headers }
  },
})

const list = defineRoute({
  method: 'GET',
  paths: [`${RTRD_POOLS_PATH}/:name/allocations`],
  id: 'listValues',
  tag: RTRD_POOLS_DOCS_TAG,
  summary: 'List the allocations of an RT/RD pool',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Current allocations.', schema: schemas.RtrdValueList } },
  handle: (call, { query }) => {
    const pool = findRtrdPool(call)
    // The response is an object with the list inside it. `head` is its JSON text up to the start of that list.
    const head = (total: number) => allocationsHead(pool.name, total)
    return answerInnerList(call, query, { ...valueListSource(call, pool), head }, [])
  },
})

export const rtrdValueRoutes: readonly Route[] = [allocate, release, list]
