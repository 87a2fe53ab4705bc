// /api/v1/ip-pools: pools, which are networks that hand out aligned blocks of addresses.

import { Type } from '@sinclair/typebox'
import { expectResult, type ResultOf } from '../../../service/index.js'
import { listOf } from '../../answer/schema-parts.js'
import { checkedCidr, createPoolCommand } from '../../commands/pool-commands.js'
import { submit } from '../../commands/submit.js'
import { answerInnerList, answerList, pageParameters } from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { poolNameOf, poolNotFound, poolPath } from '../../request/pool-names.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import * as schemas from '../../resources/ip-pools.js'
import { type Answer, defineRoute, type Route } from '../../route.js'
import { blockListSource, findIpPool, IP_POOLS_DOCS_TAG, IP_POOLS_PATH } from './ip-pool-lookup.js'
import { submitPoolPatch } from './ip-pool-update.js'
import { poolResourceWithAllocations } from './pool-resource.js'
import { poolDetailJsonHead } from './schemas.js'

const createIpPool = defineRoute({
  method: 'POST',
  paths: [IP_POOLS_PATH],
  id: 'createIpPool',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Create an IP pool',
  permission: 'update',
  scoped: true,
  body: schemas.NewIpPool,
  example: { name: 'links', pool_type: 'ipv4', cidr: '10.100.0.0/24' },
  answers: { 201: { description: 'The new pool.', schema: schemas.IpPool.schema } },
  handle: async (call, { body }) => {
    const command = createPoolCommand(body, checkedCidr(body.cidr, body.pool_type, ''))
    const { result, headers } = await submit(call, command, body)
    const pool = expectResult(result, 'pool')
    headers.push('Location', poolPath(IP_POOLS_PATH, schemas.facetOf(pool.network).name))
    return poolAnswer(pool, 201, headers)
  },
})

const listIpPools = defineRoute({
  method: 'GET',
  paths: [IP_POOLS_PATH],
  id: 'listIpPools',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'List all IP pools',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Pools.', schema: listOf(schemas.IpPool.schema) } },
  handle: (call, { query }) => {
    const { reads, scans } = call.view
    return answerList(call, query, {
      page: page => reads.poolPage(page),
      scan: signal => scans.pools(signal),
      idOf: network => schemas.facetOf(network).id,
      render: network => {
        const usage = reads.poolFigures(network.id)
        return usage === null ? null : schemas.IpPool.toJson(network, usage)
      },
    })
  },
})

const readIpPool = defineRoute({
  method: 'GET',
  paths: [`${IP_POOLS_PATH}/:name`],
  id: 'readIpPool',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Read an IP pool with all its allocations',
  permission: 'read',
  scoped: true,
  exampleId: 'links',
  reads: true,
  answers: { 200: { description: 'The pool.', schema: schemas.IpPoolDetail } },
  handle: call => {
    const network = findIpPool(call)
    const usage = call.view.reads.poolFigures(network.id)
    if (usage === null) throw poolNotFound('ip', call.param('name'))
    // The response's JSON up to the `[` of its allocations.
    const head = poolDetailJsonHead(schemas.IpPool.toJson(network, usage))
    // The ETag is for If-Match only. Allocations do not change the pool's revision, so this route never returns 304.
    const headers = ['ETag', `"${network.revision}"`]
    return answerInnerList(
      call,
      {},
      { ...blockListSource(call, network), head: () => head },
      headers,
    )
  },
})

const updateIpPool = defineRoute({
  method: 'PATCH',
  paths: [`${IP_POOLS_PATH}/:name`],
  id: 'updateIpPool',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Enlarge an IP pool, or change its description or strategy',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  body: schemas.IpPoolPatch,
  example: { strategy: 'best' },
  // The pool as GET returns it, so that a client may send its read-only fields back in the patch.
  shown: poolResourceWithAllocations(schemas.IpPoolDetail, async call => {
    await call.awaitLinearizableRead()
    const network = findIpPool(call)
    const usage = call.view.reads.poolFigures(network.id)
    if (usage === null) throw poolNotFound('ip', call.param('name'))
    return {
      pool: schemas.IpPool.toJson(network, usage),
      allocations: blockListSource(call, network),
    }
  }),
  answers: { 200: { description: 'The updated pool.', schema: schemas.IpPool.schema } },
  handle: async (call, { body }) => {
    const { pool, headers } = await submitPoolPatch(call, body)
    return poolAnswer(pool, 200, headers)
  },
})

const deleteIpPool = defineRoute({
  method: 'DELETE',
  paths: [`${IP_POOLS_PATH}/:name`],
  id: 'deleteIpPool',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Delete an IP pool and all its allocations',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  answers: { 204: { description: 'It is deleted; networks inside its blocks stay.' } },
  handle: async call => {
    const name = poolNameOf(call, 'ip')
    const ifRevision = ifMatchRevision(call)
    const { headers } = await submit(call, { type: 'pool.delete', name, ifRevision }, null)
    return { status: 204, body: null, headers }
  },
})

function poolAnswer(
  { network, figures }: ResultOf<'pool'>,
  status: number,
  headers: string[],
): Answer {
  headers.push('ETag', `"${network.revision}"`)
  return { status, body: schemas.IpPool.toJson(network, figures), headers }
}

export const ipPoolRoutes: readonly Route[] = [
  readIpPool,
  listIpPools,
  createIpPool,
  updateIpPool,
  deleteIpPool,
]
