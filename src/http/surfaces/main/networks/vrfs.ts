// /api/v1/vrfs: address spaces; ranges in different ones may overlap.
import { Type } from '@sinclair/typebox'
import { VRFS_MAX, type Vrf } from '../../../../ledger/index.js'
import { omitUndefined } from '../../../../lib/index.js'
import { notModified } from '../../../answer/etag-answers.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { submit } from '../../../commands/submit.js'
import { answerList, inMemoryList, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { ifMatchRevision, isNotModified } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import * as schemas from './vrf-schemas.js'
import { writeVrf, writtenVrf } from './vrf-writes.js'

const tag = 'VRFs'

const listVrfs = defineRoute({
  method: 'GET',
  paths: ['/api/v1/vrfs'],
  id: 'listVrfs',
  tag,
  summary: 'List VRFs',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object(pageParameters(PAGE_LIMIT_MAX)),
  answers: { 200: { description: 'VRFs.', schema: listOf(schemas.Vrf.schema) } },
  handle: (call, { query }) => {
    const { reads } = call.view
    const render = (vrf: Vrf): string => schemas.Vrf.toJson(vrf, reads)
    return answerList(call, query, inMemoryList(reads.vrfs(), render))
  },
})

const createVrf = defineRoute({
  method: 'POST',
  paths: ['/api/v1/vrfs'],
  id: 'createVrf',
  tag,
  summary: 'Create a VRF',
  description: `The limit is ${VRFS_MAX} VRFs.`,
  permission: 'update',
  body: schemas.NewVrf,
  example: { name: 'customer-a', description: 'Its ranges may overlap with others' },
  answers: { 201: { description: 'The new VRF.', schema: schemas.Vrf.schema } },
  handle: async (call, { body }) => {
    const { vrf, headers } = await writeVrf(
      call,
      { type: 'vrf.create', name: body.name, description: body.description ?? null },
      body,
    )
    headers.push('Location', `/api/v1/vrfs/${formatId.vrf(vrf.id)}`)
    return vrfAnswer(call, vrf, 201, headers)
  },
})

const readVrf = defineRoute({
  method: 'GET',
  paths: ['/api/v1/vrfs/:id'],
  id: 'readVrf',
  tag,
  summary: 'Read a VRF',
  permission: 'read',
  scoped: true,
  exampleId: 'vrf-2',
  reads: true,
  answers: { 200: { description: 'The VRF.', schema: schemas.Vrf.schema } },
  handle: call => {
    const text = call.param('id')
    const id = requireId('VRF', text)
    const vrf = call.view.reads.vrf(id)
    if (vrf === null) return notFound('VRF', text)
    if (isNotModified(call, vrf.revision)) return notModified(vrf.revision)
    return vrfAnswer(call, vrf, 200, [])
  },
})

const updateVrf = defineRoute({
  method: 'PATCH',
  paths: ['/api/v1/vrfs/:id'],
  id: 'updateVrf',
  tag,
  summary: 'Change a VRF',
  permission: 'update',
  previewable: true,
  conditional: true,
  previewFields: ({ view }, result) => ({
    vrf: JSON.parse(schemas.Vrf.toJson(writtenVrf(result), view.reads)),
  }),
  body: schemas.VrfPatch,
  example: { description: 'Customer A' },
  answers: { 200: { description: 'The updated VRF.', schema: schemas.Vrf.schema } },
  handle: async (call, { body }) => {
    const { vrf, headers } = await writeVrf(
      call,
      {
        type: 'vrf.update',
        id: requireId('VRF', call.param('id')),
        ifRevision: ifMatchRevision(call),
        set: omitUndefined({ name: body.name, description: body.description }),
      },
      body,
    )
    return vrfAnswer(call, vrf, 200, headers)
  },
})

const deleteVrf = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/vrfs/:id'],
  id: 'deleteVrf',
  tag,
  summary: 'Delete a VRF that has no networks',
  permission: 'update',
  previewable: true,
  conditional: true,
  answers: { 204: { description: 'Deleted.' } },
  handle: async call => {
    const id = requireId('VRF', call.param('id'))
    const ifRevision = ifMatchRevision(call)
    const { headers } = await submit(call, { type: 'vrf.delete', id, ifRevision }, null)
    return { status: 204, body: null, headers }
  },
})

function vrfAnswer({ view }: Call, vrf: Vrf, status: number, headers: string[]): Answer {
  headers.push('ETag', `"${vrf.revision}"`)
  return { status, body: schemas.Vrf.toJson(vrf, view.reads), headers }
}

export const vrfRoutes: readonly Route[] = [listVrfs, createVrf, readVrf, updateVrf, deleteVrf]
