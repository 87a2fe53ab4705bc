// /api/v1/ranges: named parts of a network that hand out single addresses.
import { Type } from '@sinclair/typebox'
import type { Range as Row, Vrf } from '../../../../ledger/index.js'
import { expectResult, networksOf, visitInSlices } from '../../../../service/index.js'
import { idSchema, listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { type CommandResult, submit } from '../../../commands/submit.js'
import { answerList, inMemoryList, pageParameters } from '../../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { formatId, networkIdFilter, notFound, requireId } from '../../../request/ids.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { addressText, vrfName } from '../schemas.js'
import { requireAddress } from './allocation-command.js'
import { listFreeAddresses } from './free-space.js'
import { vrfsNamed } from './lookups.js'
import { NewRange, Range, RangePatch, rangeCommand, rangeUpdateCommand } from './range-view.js'

const tag = 'Ranges'
const theRange = { description: 'The range.', schema: Range.schema }

const createRange = defineRoute({
  method: 'POST',
  paths: ['/api/v1/ranges'],
  id: 'createRange',
  tag,
  summary: 'Create a range',
  description:
    'Its free addresses are then handed out only to requests that name the range or the address. Allocations inside stay as they are.',
  permission: 'update',
  previewable: true,
  scoped: true,
  body: NewRange,
  example: { network_id: 'net-1', first: '10.0.0.20', last: '10.0.0.49', name: 'printers' },
  links: { updateRange: { id: '$response.body#/id' } },
  answers: { 201: theRange },
  handle: async (call, { body }) =>
    writtenAnswer(call, 201, await submit(call, rangeCommand<never>(body, ''), body)),
})

const openRun = defineRoute({
  method: 'POST',
  paths: ['/api/v1/allocations/:id/open'],
  id: 'openRun',
  tag,
  summary: 'Turn an allocation of several addresses into a range',
  description:
    'The allocation ends without a hold. A range with its ends and details takes its place: alloc-7 becomes range-7.',
  permission: 'allocate',
  previewable: true,
  scoped: true,
  conditional: true,
  sends: ['Location'],
  answers: { 200: theRange },
  handle: async call => {
    const id = requireId('Allocation', call.param('id'))
    const command = { type: 'range.open', id, ifRevision: ifMatchRevision(call) } as const
    return writtenAnswer(call, 200, await submit(call, command, null))
  },
})

const listRanges = defineRoute({
  method: 'GET',
  paths: ['/api/v1/ranges'],
  id: 'listRanges',
  tag,
  summary: 'List ranges',
  description: 'Covers all VRFs unless one is given.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    network_id: Type.Optional(idSchema('net-1')),
    vrf: Type.Optional(vrfName),
    ip: Type.Optional(Type.String({ ...addressText, description: 'Only those that contain it.' })),
    name: Type.Optional(
      Type.String({ maxLength: 1024, description: 'Only those with exactly this name.' }),
    ),
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Ranges, oldest first.', schema: listOf(Range.schema) } },
  handle: async (call, { query }) => {
    const vrfs = vrfsNamed(call, query.vrf)
    const vrfIds = new Set(vrfs.map(({ id }) => id))
    const matches = ({ vrfId, name }: Row) => vrfIds.has(vrfId) && name === (query.name ?? name)
    const isNarrowed =
      call.access.visibility !== null || query.network_id !== undefined || query.ip !== undefined
    const candidates = isNarrowed
      ? (await findRanges(call, vrfs, query)).sort((a, b) => a.id - b.id)
      : call.view.reads.plan.allRanges()
    const render = ({ id }: Row): string | null => {
      const { reads } = call.view
      const range = reads.plan.range(id)
      return range && Range.toJson(range, reads)
    }
    return answerList(call, query, {
      page: ({ afterId, limit }) => {
        const rows: Row[] = []
        for (const range of candidates) {
          if (range.id > afterId && matches(range)) rows.push(range)
          if (rows.length === limit) break
        }
        return rows
      },
      scan: signal => inMemoryList(candidates.filter(matches), render).scan(signal),
      idOf: ({ id }) => id,
      render,
    })
  },
})

/** An unknown network matches nothing. @throws ApiError 400 */
async function findRanges(
  call: Call,
  vrfs: readonly Vrf[],
  { network_id: networkText, ip }: { readonly network_id?: string; readonly ip?: string },
): Promise<Row[]> {
  const { reads } = call.view
  const { plan } = reads
  const networkId = networkIdFilter(networkText)
  if (ip !== undefined) {
    const address = requireAddress('ip', ip)
    return vrfs
      .flatMap(({ id }) => plan.rangeAt(id, address) ?? [])
      .filter(range => networkId === null || range.networkId === networkId)
  }
  if (networkId !== null)
    return plan.rangesOf(networkId).filter(({ vrfId }) => vrfs.some(({ id }) => id === vrfId))
  const hidden = vrfs.flatMap(({ id }) => plan.outsideNetworks(id))
  const ranges = hidden.flatMap(({ id }) => plan.rangesOf(id))
  await visitInSlices(call.access, networksOf(reads, vrfs), ([, { id }]) => {
    ranges.push(...plan.rangesOf(id))
  })
  return ranges
}

const readRange = defineRoute({
  method: 'GET',
  paths: ['/api/v1/ranges/:id'],
  id: 'readRange',
  tag,
  summary: 'Read a range',
  permission: 'read',
  scoped: true,
  exampleId: 'range-1',
  reads: true,
  // Its figures change without its revision.
  tagged: false,
  answers: { 200: theRange },
  handle: call => {
    const { reads } = call.view
    const text = call.param('id')
    const range = reads.plan.range(requireId('Range', text)) ?? notFound('Range', text)
    const headers = ['ETag', `"${range.revision}"`]
    return { status: 200, body: Range.toJson(range, reads), headers }
  },
})

const updateRange = defineRoute({
  method: 'PATCH',
  paths: ['/api/v1/ranges/:id'],
  id: 'updateRange',
  tag,
  summary: 'Change a range',
  description: 'Allocations stay where they are, whatever its new ends.',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  body: RangePatch,
  example: { last: '10.0.0.59' },
  links: { undoAction: { revision: '$response.header.IPAM-Action-Revision' } },
  sends: ['Location'],
  answers: { 200: theRange },
  handle: async (call, { body }) => {
    const command = rangeUpdateCommand(call.param('id'), ifMatchRevision(call), body)
    return writtenAnswer(call, 200, await submit(call, command, body))
  },
})

const deleteRange = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/ranges/:id'],
  id: 'deleteRange',
  tag,
  summary: 'Delete a range',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  answers: { 204: { description: 'It is deleted; its allocations stay.' } },
  handle: async call => {
    const id = requireId('Range', call.param('id'))
    const command = { type: 'range.delete', id, ifRevision: ifMatchRevision(call) } as const
    const { headers } = await submit(call, command, null)
    return { status: 204, body: null, headers }
  },
})

function writtenAnswer(call: Call, status: number, { result, headers }: CommandResult): Answer {
  const { range } = expectResult(result, 'range')
  headers.push('ETag', `"${range.revision}"`)
  headers.push('Location', `/api/v1/ranges/${formatId.other('range', range.id)}`)
  return { status, body: Range.toJson(range, call.view.reads), headers }
}

export const rangeRoutes: readonly Route[] = [
  createRange,
  listRanges,
  readRange,
  listFreeAddresses,
  updateRange,
  deleteRange,
  openRun,
]
