// /api/v1/ip-pools/{name}/allocate, release, allocations: the blocks of a pool.

import { Type } from '@sinclair/typebox'
import { formatCidr } from '../../../ledger/index.js'
import { expectResult } from '../../../service/index.js'
import { createdOrRepeatedStatus } from '../../commands/holder-fields.js'
import { allocateBlockCommand } from '../../commands/pool-commands.js'
import { submit } from '../../commands/submit.js'
import { answerInnerList, pageParameters } from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { poolNameOf } from '../../request/pool-names.js'
import { ifMatchRevision } from '../../request/request-headers.js'
import * as schemas from '../../resources/ip-pools.js'
import { defineRoute, type Route } from '../../route.js'
import { blockListSource, findIpPool, IP_POOLS_DOCS_TAG, IP_POOLS_PATH } from './ip-pool-lookup.js'
import { allocationsHead, BlockList, presentReleased, Released } from './schemas.js'

const allocate = defineRoute({
  method: 'POST',
  paths: [`${IP_POOLS_PATH}/:name/allocate`],
  id: 'allocateBlock',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Allocate a block',
  description: "An aligned free block of that prefix length, chosen by the pool's strategy.",
  permission: 'allocate',
  scoped: true,
  body: schemas.NewBlock,
  example: { prefix_length: 30, allocated_to: 'router-1' },
  sends: ['ETag'],
  answers: {
    200: {
      description: 'The block. With a holder: the one that it already has.',
      schema: schemas.Block.schema,
    },
    201: { description: 'The new block of a holder.', schema: schemas.Block.schema },
  },
  handle: async (call, { body }) => {
    const command = allocateBlockCommand(poolNameOf(call, 'ip'), body)
    const { result, headers } = await submit(call, command, body)
    const { allocation, network } = expectResult(result, 'block')
    headers.push('ETag', `"${allocation.revision}"`)
    const status = body.holder === undefined ? 200 : createdOrRepeatedStatus(result)
    return { status, body: schemas.Block.toJson(allocation, network), headers }
  },
})

const next = defineRoute({
  method: 'GET',
  paths: [`${IP_POOLS_PATH}/:name/next`],
  id: 'nextBlock',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Which block would be allocated next',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({ prefix_length: schemas.NewBlock.properties.prefix_length }),
  answers: { 200: { description: 'The block. It is not reserved.', schema: schemas.NextBlock } },
  handle: (call, { query }) => {
    const cidr = call.view.reads.nextBlock(findIpPool(call).id, query.prefix_length)
    return { status: 200, body: JSON.stringify({ cidr: cidr && formatCidr(cidr) }) }
  },
})

const release = defineRoute({
  method: 'POST',
  paths: [`${IP_POOLS_PATH}/:name/release`],
  id: 'releaseBlock',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'Release a block',
  description: 'Exactly that block; 409 while it contains networks.',
  permission: 'release',
  previewable: true,
  scoped: true,
  conditional: true,
  body: schemas.BlockRelease,
  example: { allocated_cidr: '10.100.0.0/30' },
  answers: { 200: { description: 'Its addresses are free again.', schema: Released } },
  handle: async (call, { body }) => {
    const { result, headers } = await submit(
      call,
      {
        type: 'block.release',
        pool: poolNameOf(call, 'ip'),
        cidr: body.allocated_cidr,
        ifRevision: ifMatchRevision(call),
      },
      body,
    )
    const cidr = schemas.blockCidr(expectResult(result, 'block').allocation)
    return { status: 200, body: presentReleased('Block', formatCidr(cidr)), headers }
  },
})

const list = defineRoute({
  method: 'GET',
  paths: [`${IP_POOLS_PATH}/:name/allocations`],
  id: 'listBlocks',
  tag: IP_POOLS_DOCS_TAG,
  summary: 'List the allocations of an IP pool',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'Current allocations.', schema: BlockList } },
  handle: (call, { query }) => {
    const network = findIpPool(call)
    const { name } = schemas.facetOf(network)
    // The response's JSON up to the opening bracket of its list of blocks.
    const head = (total: number) => allocationsHead(name, total)
    return answerInnerList(call, query, { ...blockListSource(call, network), head }, [])
  },
})

export const blockRoutes: readonly Route[] = [allocate, next, release, list]
