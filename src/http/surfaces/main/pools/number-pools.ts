// /api/v1/number-pools: pools of route targets, route distinguishers, VLAN ids, VNIs and AS numbers.

import { setImmediate as nextTurn } from 'node:timers/promises'
import { type Static, Type } from '@sinclair/typebox'
import { type NumberPool, numberKinds } from '../../../../ledger/index.js'
import {
  expectResult,
  poolsOfSite,
  type ResultOf,
  visitInSlices,
} from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { createNumberPoolCommand, updatePoolCommand } from '../../../commands/number-commands.js'
import { submit } from '../../../commands/submit.js'
import { answerList, inMemoryList, pageParameters } from '../../../lists/lists.js'
import { searchableText, searchParameter, searchWords } from '../../../lists/text-search.js'
import { countParameter, withTotal } from '../../../lists/total-count.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId } from '../../../request/ids.js'
import { poolNameOf, poolNotFound, poolPath } from '../../../request/pool-names.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { labelParameters, wantedLabelsOf } from '../sites/inherited-labels.js'
import * as schemas from './number-schemas.js'

export const NUMBER_POOLS_DOCS_TAG = 'Number pools'
export const NUMBER_POOLS_PATH = '/api/v1/number-pools'

const NEARLY_FULL_RATIO = 0.85

const PoolSearch = Type.Object({
  q: searchParameter('Every word must occur in the name or description.'),
  nearly_full: Type.Optional(
    Type.Boolean({ description: 'true: only pools that are at least 85 % full.' }),
  ),
  may_allocate: Type.Optional(
    Type.Boolean({ description: 'true: only pools in which you may allocate.' }),
  ),
  ids: Type.Optional(
    Type.String({
      maxLength: 4096,
      description: 'Only the pools with these ids, comma-separated.',
    }),
  ),
  count: countParameter,
})

async function searchPools(
  call: Call,
  pools: Iterable<NumberPool>,
  query: Static<typeof PoolSearch>,
): Promise<NumberPool[]> {
  const words = searchWords(query.q)
  const ids = query.ids?.split(',')
  const found: NumberPool[] = []
  const countBare = call.view.reads.plan.bareVlanCounter()
  await visitInSlices(call.access, pools, pool => {
    if (ids && !ids.includes(String(formatId.pool('number', pool.id)))) return
    if (!words.every(word => searchableText([pool.name, pool.description]).includes(word))) return
    if (query.may_allocate && call.access.rights?.allows('allocate', { poolId: pool.id }) === false)
      return
    const figures = query.nearly_full ? call.view.reads.numberFigures(pool.id) : null
    if (
      figures === null ||
      figures.available - countBare(pool) <= figures.total * (1 - NEARLY_FULL_RATIO)
    )
      found.push(pool)
  })
  return found.sort((a, b) => a.id - b.id)
}

const listPools = defineRoute({
  method: 'GET',
  paths: [NUMBER_POOLS_PATH],
  id: 'listNumberPools',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'List number pools',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    kind: Type.Optional(schemas.numberKind),
    site: {
      ...labelParameters.site,
      description:
        "Only the site's pools: those with its tag, name or layer-2 domain, or else those whose VLANs its networks use.",
    },
    ...pageParameters(PAGE_LIMIT_MAX),
    ...PoolSearch.properties,
  }),
  sends: ['X-Total-Count'],
  answers: { 200: { description: 'Pools.', schema: listOf(schemas.NumberPool.schema) } },
  handle: async (call, { query }) => {
    const { reads, scans } = call.view
    const kinds = query.kind === undefined ? numberKinds.names : [query.kind]
    const countBare = reads.plan.bareVlanCounter()
    const render = (pool: NumberPool) => {
      const figures = reads.numberFigures(pool.id)
      if (figures === null) return null
      const next = reads.nextNumber(pool.id)
      const bare = figures.available === 0 ? 0 : countBare(pool)
      return schemas.NumberPool.toJson(pool, { ...figures, next, bare })
    }
    const [site] = wantedLabelsOf(query, reads)
    if (Object.keys(PoolSearch.properties).some(name => name in query)) {
      const pools =
        site === undefined ? reads.plan.numberPools(kinds) : poolsOfSite(site, kinds, reads)
      const found = await searchPools(call, pools, query)
      return withTotal(await answerList(call, query, inMemoryList(found, render)), found.length)
    }
    if (site !== undefined)
      return answerList(call, query, inMemoryList(poolsOfSite(site, kinds, reads), render))
    return answerList(call, query, {
      page: page => reads.numberPoolPage(kinds, page),
      scan: signal => inSmallSlices(scans.numberPools(kinds, signal)),
      idOf: pool => pool.id,
      render,
    })
  },
})

/** Each pool's usage takes several reads, so a whole slice of the scan would keep other requests waiting. */
async function* inSmallSlices(
  slices: AsyncIterable<readonly NumberPool[]>,
): AsyncGenerator<NumberPool[]> {
  const poolsPerTurn = 200
  for await (const pools of slices)
    for (let start = 0; start < pools.length; start += poolsPerTurn) {
      if (start > 0) await nextTurn()
      yield pools.slice(start, start + poolsPerTurn)
    }
}

const createPool = defineRoute({
  method: 'POST',
  paths: [NUMBER_POOLS_PATH],
  id: 'createNumberPool',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Create a number pool',
  permission: 'update',
  body: schemas.NewNumberPool,
  example: { name: 'vlans', kind: 'vlan', range_start: 100, range_end: 199 },
  answers: { 201: { description: 'The new pool.', schema: schemas.NumberPool.schema } },
  handle: async (call, { body }) => {
    const { result, headers } = await submit(call, createNumberPoolCommand(body.kind, body), body)
    const created = expectResult(result, 'number-pool')
    headers.push('Location', poolPath(NUMBER_POOLS_PATH, created.pool.name))
    return poolAnswer(created, 201, headers)
  },
})

const readPool = defineRoute({
  method: 'GET',
  paths: [`${NUMBER_POOLS_PATH}/:name`],
  id: 'readNumberPool',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Read a number pool',
  permission: 'read',
  scoped: true,
  exampleId: 'vlans',
  reads: true,
  answers: { 200: { description: 'The pool.', schema: schemas.NumberPool.schema } },
  handle: call => {
    const pool = findNumberPool(call)
    const { reads } = call.view
    const figures = reads.numberFigures(pool.id)
    if (figures === null) throw poolNotFound('number', pool.name)
    const next = reads.nextNumber(pool.id)
    const bare = reads.plan.bareVlanCounter()(pool)
    return poolAnswer({ pool, figures, next, bare }, 200, [])
  },
})

const updatePool = defineRoute({
  method: 'PATCH',
  paths: [`${NUMBER_POOLS_PATH}/:name`],
  id: 'updateNumberPool',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Change the range, description or layer-2 domain of a number pool',
  description: 'The range must include all allocated numbers, and cannot grow into another pool.',
  permission: 'update',
  conditional: true,
  body: schemas.NumberPoolPatch,
  example: { description: 'Offices' },
  answers: { 200: { description: 'The updated pool.', schema: schemas.NumberPool.schema } },
  handle: async (call, { body }) => {
    const command = await updatePoolCommand(call, poolNameOf(call, 'number'), body)
    const { result, headers } = await submit(call, command, body)
    return poolAnswer(expectResult(result, 'number-pool'), 200, headers)
  },
})

const deletePool = defineRoute({
  method: 'DELETE',
  paths: [`${NUMBER_POOLS_PATH}/:name`],
  id: 'deleteNumberPool',
  tag: NUMBER_POOLS_DOCS_TAG,
  summary: 'Delete a number pool',
  description:
    'A pool of VLAN ids, VNIs or AS numbers must be empty, unless `with_contents` is set. A pool of route targets or route distinguishers is always deleted with its allocations.',
  query: Type.Object({
    with_contents: Type.Optional(Type.Boolean({ description: 'Also release all its numbers.' })),
  }),
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async (call, { query }) => {
    const name = poolNameOf(call, 'number')
    const ifRevision = ifMatchRevision(call)
    const contents = query.with_contents ? ({ withContents: true } as const) : {}
    const command = { type: 'number-pool.delete' as const, name, ifRevision, ...contents }
    const { headers } = await submit(call, command, null)
    return { status: 204, body: null, headers }
  },
})

/** @throws Refused */
export function findNumberPool(call: Call): NumberPool {
  const name = poolNameOf(call, 'number')
  const pool = call.view.reads.numberPool(name)
  if (pool === null) throw poolNotFound('number', name)
  return pool
}

/** `figures` holds the pool's usage counts; `next` is its next free number. */
type PoolWithUsage = Pick<ResultOf<'number-pool'>, 'pool' | 'figures'> & {
  readonly next?: number | null
  readonly bare?: number
}

function poolAnswer(
  { pool, figures, next, bare = 0 }: PoolWithUsage,
  status: number,
  headers: string[],
): Answer {
  headers.push('ETag', `"${pool.revision}"`)
  return {
    status,
    body: schemas.NumberPool.toJson(
      pool,
      next === undefined ? figures : { ...figures, next, bare },
    ),
    headers,
  }
}

export const numberPoolRoutes: readonly Route[] = [
  readPool,
  listPools,
  createPool,
  updatePool,
  deletePool,
]
