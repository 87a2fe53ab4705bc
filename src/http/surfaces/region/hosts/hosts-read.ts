// /ipam/hosts: list, read, bulk lookup and comments. A host is an address in use in a region (a network 10.X.Y.0/24).

import {
  type Address,
  type AddressRange,
  type Allocation,
  explainInvalidAddress,
  formatAddress,
  networkRange,
  parseAddress,
} from '../../../../ledger/index.js'
import { type HostQuery, Refused } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { withSignal } from '../../../call-signal.js'
import { internalIdOf } from '../../../request/uuids.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { etag } from '../answers.js'
import { addComment, commentsAnswer } from '../comments.js'
import { ErrorBody } from '../envelope.js'
import { findHost, findRegion, hostAt, notFound, regionOf, requireId } from '../lookup.js'
import { readPage } from '../pages.js'
import { ipamPaths } from '../paths.js'
import {
  CommentListQuery,
  CommentPage,
  Comment as CommentSchema,
  NewComment,
} from '../regions/region-schemas.js'
import { octetsOf } from '../regions/region-view.js'
import { sum } from '../statistics/dashboard.js'
import { regionTotals } from '../statistics/totals.js'
import * as schemas from './host-schemas.js'
import { hostJson, hostSchema, presentHosts } from './host-view.js'

export const HOSTS_TAG = 'Hosts'
const tag = HOSTS_TAG

const writePage = jsonWriter(schemas.HostPage)
const writeLookupResult = jsonWriter(schemas.LookupResult)
const writeNextHost = jsonWriter(schemas.NextHost)

const defaultQuery: Omit<HostQuery, 'skip' | 'limit'> = {
  ranges: [],
  // Text that the address must start with.
  beginning: null,
  hostname: null,
  deviceType: null,
  owner: null,
  tags: [],
  anyTag: false,
  fromMs: null,
  beforeMs: null,
  order: 'created_at',
  descending: true,
  total: null,
}

const listHosts = defineRoute({
  method: 'GET',
  paths: ipamPaths('/hosts'),
  id: 'ipamListHosts',
  tag,
  summary: 'List hosts',
  description: 'Newest first. All filters must match.',
  permission: 'read',
  reads: true,
  query: schemas.ListQuery,
  answers: { 200: { description: 'A page of results.', schema: schemas.HostPage } },
  handle: async (call, { query }) => {
    const { region_id: regionId, status = 'Active' } = query
    const ranges = regionId === undefined ? [] : regionRanges(call, regionId)
    const hostQuery = {
      ...defaultQuery,
      ranges,
      hostname: query.hostname || null,
      deviceType: query.device_type || null,
      owner: query.owner || null,
    }
    // Without filters, the total is known and need not be counted.
    const isUnfiltered =
      ranges.length === 0 && !hostQuery.hostname && !hostQuery.deviceType && !hostQuery.owner
    const hostCount = isUnfiltered ? sum(regionTotals(call).hosts) : null
    const matchesNothing = status !== 'Active' || (regionId !== undefined && ranges.length === 0)
    const { rows, pagination, totalIsExact } = await readPage<Allocation>(call, query, {
      read: window =>
        matchesNothing
          ? { rows: [], total: 0 }
          : withSignal(call, signal =>
              call.view.searchIndex.hosts({ ...hostQuery, ...window, total: hostCount }, signal),
            ),
      keyOf: ({ id }) => id,
    })
    const body = writePage({
      results: presentHosts(call, rows),
      pagination,
      ...(totalIsExact ? {} : { total_is_minimum: true }),
    })
    return { status: 200, body }
  },
})

/** The region's address range, as a list of one; empty for an unknown region. */
function regionRanges(call: Call, regionId: string): AddressRange[] {
  const id = internalIdOf(call, 'region', regionId)
  const network = id === null ? null : call.view.reads.network(id)
  return network === null || network.region === null ? [] : [networkRange(network)]
}

const previewNext = defineRoute({
  method: 'GET',
  paths: ipamPaths('/hosts/preview-next'),
  id: 'ipamPreviewNextHost',
  tag,
  summary: 'Preview the next host address in a region',
  permission: 'read',
  reads: true,
  query: schemas.NextHostQuery,
  answers: {
    200: { description: 'The address. It is not reserved.', schema: schemas.NextHost },
    409: { description: 'The region has no free address, or is Reserved.', schema: ErrorBody },
  },
  handle: (call, { query }) => {
    const { id, region } = findRegion(call, query.region_id)
    if (region.status === 'Reserved')
      throw new Refused({ code: 'region-reserved', id, name: region.name })
    const address = call.view.reads.regions.nextHost(id)
    if (address === null)
      throw new Refused({ code: 'no-space', networkId: id, wanted: '1', free: '0' })
    const { x, y, z } = octetsOf({ first: address.value })
    const body = writeNextHost({
      region_id: query.region_id,
      ip_address: formatAddress(address.family, address.value),
      x_octet: x,
      y_octet: y,
      z_octet: z,
    })
    return { status: 200, body }
  },
})

const readByIp = defineRoute({
  method: 'GET',
  paths: ipamPaths('/hosts/by-ip/:ip_address'),
  id: 'ipamReadHostByIp',
  tag,
  summary: 'Look up a host by address',
  permission: 'read',
  exampleId: '10.5.23.1',
  reads: 'in-handler',
  answers: { 200: { description: 'The host.', schema: hostSchema } },
  handle: async call => {
    const text = call.param('ip_address')
    const address = addressOf('ip_address', text)
    await call.awaitRead()
    const host = hostAt(call, address)
    if (host === null) throw notFound('host', text)
    return hostAnswer(call, host)
  },
})

const readHost = defineRoute({
  method: 'GET',
  paths: ipamPaths('/hosts/:id'),
  id: 'ipamReadHost',
  tag,
  summary: 'Read a host',
  description: "The ETag is for If-Match only: it does not cover the region's name and country.",
  permission: 'read',
  exampleId: uuid => uuid('host', 8),
  reads: true,
  // Leaves If-None-Match and 304 out of the documentation.
  tagged: false,
  answers: { 200: { description: 'The host.', schema: hostSchema } },
  handle: call => {
    return hostAnswer(call, findHost(call, call.param('id')))
  },
})

const lookup = defineRoute({
  method: 'POST',
  paths: ipamPaths('/hosts/bulk-lookup'),
  id: 'ipamLookUpHosts',
  tag,
  summary: 'Read many hosts, by their ids or addresses',
  permission: 'read',
  body: schemas.Lookup,
  example: { ip_addresses: ['10.5.23.1', '10.5.23.2'] },
  answers: {
    200: {
      description: 'The hosts found, in request order.',
      schema: schemas.LookupResult,
    },
  },
  handle: async (call, { body }) => {
    const { host_ids: ids, ip_addresses: ips } = body
    if ((ids === undefined) === (ips === undefined))
      throw invalidValueError(
        'host_ids',
        ids ?? null,
        'give exactly one of host_ids and ip_addresses',
      )
    const addresses = (ips ?? []).map((ip, index) => addressOf(`ip_addresses[${index}]`, ip))
    await call.awaitRead()
    const found = ids?.map(id => activeHostById(call, id)) ?? addresses.map(ip => hostAt(call, ip))
    const requested = ids ?? ips ?? []
    const hosts = found.filter(host => host !== null)
    const missing = requested.filter((_text, index) => found[index] === null)
    const response = { results: presentHosts(call, hosts), not_found: missing }
    return { status: 200, body: writeLookupResult(response) }
  },
})

/** @param text the host's UUID */
function activeHostById(call: Call, text: string): Allocation | null {
  const id = internalIdOf(call, 'host', text)
  const allocation = id === null ? null : call.view.reads.allocation(id)
  if (allocation?.status !== 'allocated') return null
  return regionOf(call, allocation) === null ? null : allocation
}

/** @throws ApiError 400 */
export function addressOf(field: string, text: string): Address {
  const address = parseAddress(text)
  if (address === null)
    throw invalidValueError(field, text, explainInvalidAddress(text) ?? 'it is not an address')
  return address
}

const listComments = defineRoute({
  method: 'GET',
  paths: ipamPaths('/hosts/:id/comments'),
  id: 'ipamListHostComments',
  tag,
  summary: 'List comments on a host',
  description: 'Newest first.',
  permission: 'read',
  reads: true,
  query: CommentListQuery,
  answers: { 200: { description: 'A page of results.', schema: CommentPage } },
  handle: (call, { query }) => {
    const { id: resourceId } = findHost(call, call.param('id'))
    return commentsAnswer(call, { resourceType: 'host', resourceId }, query)
  },
})

const createComment = defineRoute({
  method: 'POST',
  paths: ipamPaths('/hosts/:id/comments'),
  id: 'ipamCommentOnHost',
  tag,
  summary: 'Comment on a host',
  permission: 'update',
  body: NewComment,
  example: { text: 'Restarts on Sundays.' },
  answers: { 201: { description: 'The comment.', schema: CommentSchema.schema } },
  handle: (call, { body }) => {
    const resourceId = requireId(call, 'host', call.param('id'))
    return addComment(call, { resourceType: 'host', resourceId }, body)
  },
})

function hostAnswer(call: Call, host: Allocation): Answer {
  if (regionOf(call, host) === null) throw notFound('host', call.param('id'))
  return { status: 200, body: hostJson(call, host), headers: etag(host) }
}

/** Fixed paths come before those with an id. */
export const hostReadRoutes: readonly Route[] = [
  listHosts,
  previewNext,
  readByIp,
  lookup,
  readHost,
  listComments,
  createComment,
]
