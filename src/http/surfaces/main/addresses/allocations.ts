// /api/v1/allocations: allocate, read, update, renew and release.

import { Type } from '@sinclair/typebox'
import { type Allocation, fqdnOf, isDhcpLease } from '../../../../ledger/index.js'
import { requireStepPermissions } from '../../../access/authorize.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { etagWith, notModified } from '../../../answer/etag-answers.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { createdOrRepeatedStatus, isRepeated, REPEATED } from '../../../commands/holder-fields.js'
import { expectAllocation, submit } from '../../../commands/submit.js'
import { expiryListParameters } from '../../../lists/expiry-lists.js'
import { answerListedIds, idsParameter } from '../../../lists/listed-ids.js'
import { answerSlowList, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, networkIdFilter, notFound, requireId } from '../../../request/ids.js'
import { ifMatchRevision, isNotModified } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { takeWarningsAsHeader } from '../../../warnings/warnings.js'
import * as schemas from '../schemas.js'
import { inheritedOf, labelParameters } from '../sites/inherited-labels.js'
import * as views from '../views.js'
import { addressListRoutes } from './address-list.js'
import { previewOfAllocation, previewOfBulk, previewOfMove } from './address-previews.js'
import {
  allocationCommand,
  moveCommand,
  renewCommand,
  restoreCommand,
  updateCommand,
} from './allocation-command.js'
import { deleteAllocation, releaseAllocation } from './allocation-releases.js'
import { listExpiringOrConflicting } from './allocation-selections.js'
import { bulkCommand, presentBulk } from './allocation-steps.js'
import { hostParameters, isSearch, listFound } from './found-allocations.js'
import { allocationsAt } from './lookups.js'
import { refuseAmbiguousAddresses, refuseAmbiguousSteps } from './omitted-vrf.js'
import { otherAddressJson, submitForHosts } from './other-family.js'

const tag = 'Allocations'

const createAllocation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations'],
  id: 'createAllocation',
  tag,
  summary: 'Allocate',
  description:
    'Allocates the lowest free address, `count` consecutive ones, the address `ip`, the range `ip` to `end_ip`, or the lowest free block of `prefix_length`. With `range_id`, the lowest free address of that range. With `ip` alone, the network is found. With `network_ids` or `network_filter`, the first network that has room is taken.',
  permission: 'allocate',
  previewable: true,
  scoped: true,
  previewFields: previewOfAllocation,
  body: schemas.NewAllocation,
  example: { network_id: 'net-1', hostname: 'web-1' },
  answers: {
    200: { description: REPEATED, schema: views.Allocation.schema },
    201: { description: 'What was allocated.', schema: views.Allocation.schema },
  },
  handle: async (call, { body }) => {
    if (body.ip !== undefined) await refuseAmbiguousAddresses(call, [body])
    // The type argument is `never` because only a transaction can refer to the result of an earlier step. The empty
    // string means that field names in error messages get no prefix.
    const { result, headers } = await submit(call, allocationCommand<never>(body, ''), body)
    const allocation = expectAllocation(result)
    headers.push('Location', `/api/v1/allocations/${formatId.allocation(allocation.id)}`)
    return allocationAnswer(call, allocation, createdOrRepeatedStatus(result), headers)
  },
})

const readAllocation = defineRoute({
  method: 'GET',
  paths: ['/api/v1/allocations/:id'],
  id: 'readAllocation',
  tag,
  summary: 'Read a current or past allocation',
  permission: 'read',
  scoped: true,
  exampleId: 'alloc-1',
  reads: true,
  answers: { 200: { description: 'The allocation.', schema: views.Allocation.schema } },
  handle: call => {
    const text = call.param('id')
    const id = requireId('Allocation', text)
    const allocation = call.view.reads.allocation(id) ?? notFound('Allocation', text)
    const etag = etagOf(call, allocation)
    if (isNotModified(call, etag)) return notModified(etag)
    return allocationAnswer(call, allocation, 200, [])
  },
})

const restoreAllocation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/restore'],
  id: 'restoreAllocation',
  tag,
  summary: 'Undo a release',
  description:
    'Restores the allocation with all its details, if its addresses are still free or on hold. An expired one needs a new ttl_hours.',
  permission: 'allocate',
  scoped: true,
  conditional: true,
  body: schemas.Restoration,
  bodyOptional: true,
  example: {},
  answers: {
    200: { description: 'The updated allocation.', schema: views.Allocation.schema },
  },
  handle: async (call, { body }) => {
    const command = restoreCommand({ id: call.param('id'), ...body }, ifMatchRevision(call))
    const { result, headers } = await submit(call, command, body)
    return allocationAnswer(call, expectAllocation(result), 200, headers)
  },
})

const renewAllocation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/renew'],
  id: 'renewAllocation',
  tag,
  summary: 'Set a new time to live, counted from now',
  description:
    'A DHCP lease becomes a static address with that expiry. The header IPAM-Warnings warns if a permanent address gets an expiry, or if the expiry becomes earlier.',
  permission: 'allocate',
  previewable: true,
  scoped: true,
  conditional: true,
  body: schemas.Renewal,
  example: { ttl_hours: 24 },
  sends: ['IPAM-Warnings'],
  answers: {
    200: { description: 'The updated allocation.', schema: views.Allocation.schema },
  },
  handle: async (call, { body }) => {
    const command = renewCommand({ id: call.param('id'), ...body }, ifMatchRevision(call))
    const { result, headers } = await submit(call, command, body)
    headers.push(...takeWarningsAsHeader(call))
    return allocationAnswer(call, expectAllocation(result), 200, headers)
  },
})

const moveAllocation = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/move'],
  id: 'moveAllocation',
  tag,
  summary: 'Give a host another address',
  description:
    'Its name, details, holders and expiry go to a new allocation, and the old one is released, all or nothing.',
  permission: 'allocate',
  previewable: true,
  scoped: true,
  conditional: true,
  previewFields: previewOfMove,
  body: schemas.HostMove,
  example: { network_id: 'net-1' },
  links: {
    setDhcpHost: { id: '$response.body#/id' },
    updateDhcpHost: { id: '$response.body#/id' },
  },
  answers: {
    200: { description: 'The new allocation, with a new id.', schema: views.Allocation.schema },
  },
  handle: async (call, { body }) => {
    const command = moveCommand({ id: call.param('id'), ...body }, ifMatchRevision(call), '')
    const { result, headers } = await submitForHosts(call, command, body)
    return allocationAnswer(call, expectAllocation(result), 200, headers)
  },
})

const makeStatic = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/make-static'],
  id: 'makeStatic',
  tag: 'DHCP',
  summary: 'Make a lease static',
  description:
    'It becomes an ordinary allocation without expiry, and keeps its MAC and name. Any other allocation only loses its expiry.',
  permission: 'allocate',
  scoped: true,
  conditional: true,
  answers: {
    200: { description: 'The updated allocation.', schema: views.Allocation.schema },
  },
  handle: async call => {
    const command = renewCommand({ id: call.param('id'), ttl_hours: null }, ifMatchRevision(call))
    const { result, headers } = await submit(call, command, null)
    return allocationAnswer(call, expectAllocation(result), 200, headers)
  },
})

const updateAllocation = defineRoute({
  method: 'PATCH',
  paths: ['/api/v1/allocations/:id'],
  id: 'updateAllocation',
  tag,
  summary: 'Change an allocation',
  description:
    'A different mac_address marks the address as in conflict until the current MAC is sent again.',
  permission: 'update',
  scoped: true,
  conditional: true,
  body: schemas.AllocationPatch,
  example: { description: 'Web server', tags: ['env=production'] },
  answers: {
    200: { description: 'The updated allocation.', schema: views.Allocation.schema },
  },
  handle: async (call, { body }) => {
    const command = updateCommand(call.param('id'), ifMatchRevision(call), body)
    const { result, headers } = await submitForHosts(call, command, body)
    return allocationAnswer(call, expectAllocation(result), 200, headers)
  },
})

const listAllocations = defineRoute({
  method: 'GET',
  paths: ['/api/v1/allocations'],
  id: 'listAllocations',
  tag,
  summary: 'List allocations, including blocks and ranges',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    network_id: Type.Optional(
      Type.String({
        maxLength: 64,
        description: 'Only in this network; an unknown one matches nothing.',
      }),
    ),
    all: Type.Optional(Type.Boolean({ description: 'Include released and expired ones.' })),
    ip: Type.Optional(
      Type.String({
        maxLength: 64,
        description:
          'Only active allocations that contain this address, in all VRFs unless one is given.',
      }),
    ),
    vrf: Type.Optional(
      Type.String({
        ...schemas.vrfName,
        description: 'Only current ones in this VRF.',
      }),
    ),
    conflict: Type.Optional(
      Type.Boolean({ description: 'true: only those that were seen with several MAC addresses.' }),
    ),
    ids: idsParameter('Only these, current or past.', 'alloc-1'),
    other_family_of: idsParameter("Only these hosts' addresses of the other family.", 'alloc-1'),
    ...hostParameters,
    ...labelParameters,
    ...expiryListParameters,
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Allocations.', schema: listOf(views.Allocation.schema) } },
  handle: async (call, { query }) => {
    const entity = 'Allocation'
    if (query.ids !== undefined)
      return answerListedIds(call, query, { name: 'ids', entity, render: id => jsonOf(call, id) })
    if (query.other_family_of !== undefined) {
      const render = (id: number): string | null => otherAddressJson(call, id)
      return answerListedIds(call, query, { name: 'other_family_of', entity, render })
    }
    const networkId = networkIdFilter(query.network_id)
    if (isSearch(query)) return listFound(call, query)
    if (query.sort !== undefined || query.expires_before !== undefined || query.conflict === true)
      return listExpiringOrConflicting(call, query)
    const render = (row: Allocation) => views.Allocation.toJson(row, call.view.reads)
    if (query.ip !== undefined) {
      if (query.all === true)
        throw invalidValueError('all', 'true', 'it cannot be combined with ip')
      const covering = await allocationsAt(call, query.ip, query.vrf)
      const matching = covering.filter(
        allocation => query.network_id === undefined || allocation.networkId === networkId,
      )
      return { status: 200, body: `[${matching.map(render).join(',')}]` }
    }
    const filter = { networkId, ended: query.all ?? false }
    const { reads, scans } = call.view
    return answerSlowList(call, query, {
      page: page => reads.allocationPage(filter, page),
      scan: signal => scans.allocations(filter, signal),
      idOf: allocation => allocation.id,
      render,
    })
  },
})

const bulk = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/bulk'],
  id: 'bulkAllocations',
  tag,
  summary: 'Allocate, renew, change, move, reserve and release in bulk, all or nothing',
  permission: 'allocate',
  previewable: true,
  scoped: true,
  previewFields: previewOfBulk,
  body: schemas.Bulk,
  example: {
    steps: [
      { allocate: { network_id: 'net-1', hostname: 'db-1' } },
      { reserve: { network_id: 'net-1', ip: '10.0.0.99', reason: 'For db-2' } },
    ],
  },
  links: { undoChanges: { revision: '$response.header.IPAM-Revision' } },
  answers: {
    200: { description: 'Every step was a repeat.', schema: schemas.BulkResult },
    201: { description: 'One allocation for each step.', schema: schemas.BulkResult },
    412: { description: 'The revision in the request is out of date.', schema: schemas.ErrorBody },
  },
  handle: async (call, { body }) => {
    const command = bulkCommand(body, call.expiryAfterMs)
    await requireStepPermissions(call, command.steps)
    await refuseAmbiguousSteps(call, body.steps)
    const { result, headers } = await submitForHosts(call, command, body)
    const onlyRepeats = result.type === 'transaction' && result.results.every(isRepeated)
    return { status: onlyRepeats ? 200 : 201, body: presentBulk(result, call.view.reads), headers }
  },
})

function jsonOf({ view: { reads } }: Call, id: number): string | null {
  const allocation = reads.allocation(id)
  return allocation && views.Allocation.toJson(allocation, reads)
}

function allocationAnswer(
  call: Call,
  allocation: Allocation,
  status: number,
  headers: string[],
): Answer {
  headers.push('ETag', `"${etagOf(call, allocation)}"`)
  return { status, body: views.Allocation.toJson(allocation, call.view.reads), headers }
}

function etagOf({ view: { reads } }: Call, allocation: Allocation): string {
  const related: unknown[] = [
    views.rangeIdOf(allocation, reads),
    views.duplicatesOf(allocation, reads),
    fqdnOf(allocation, reads.zones()),
  ]
  // A DHCP renewal changes the expiry without changing the revision, so the ETag must include the expiry.
  if (isDhcpLease(allocation)) related.push(String(allocation.expiresMs))
  const inherited = inheritedOf(allocation, reads)
  if (inherited) related.push(inherited)
  return etagWith(allocation.revision, related)
}

export const allocationRoutes: readonly Route[] = [
  ...addressListRoutes,
  createAllocation,
  readAllocation,
  releaseAllocation,
  restoreAllocation,
  renewAllocation,
  makeStatic,
  listAllocations,
  updateAllocation,
  moveAllocation,
  bulk,
  deleteAllocation,
]
