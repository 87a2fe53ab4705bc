// /api/subnets: the networks of the default VRF, which this API calls subnets.

import { Type } from '@sinclair/typebox'
import {
  type Command,
  formatCidr,
  type Network,
  type NetworkStatistics,
  parseCidr,
} from '../../../../ledger/index.js'
import { because, isFailure, omitUndefined } from '../../../../lib/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { jsonWriter } from '../../../answer/json-writer.js'
import type { Call } from '../../../call.js'
import { type CommandResult, expectNetwork, submit } from '../../../commands/submit.js'
import { readPage } from '../../../lists/numbered-pages.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { WARNINGS_HEADER } from '../../../warnings/warnings.js'
import { canonicalOrNull } from '../addresses/address-text.js'
import { listAnswer } from '../addresses/ips.js'
import { IpPage, subnetAddressListParams } from '../addresses/ips-schemas.js'
import { idOf, messageAnswer } from '../answers.js'
import { Message } from '../schemas.js'
import { findSubnet, noSuchSubnet, subnetToChange } from './subnet-lookup.js'
import { createSubnetCommand } from './subnets-command.js'
import { findSubnets } from './subnets-list.js'
import * as schemas from './subnets-schemas.js'
import { validateSubnet } from './subnets-validate.js'

const tag = 'Subnets'
const PATH = '/api/subnets'
const itemPaths: readonly [string] = [`${PATH}/:id`]

const writePage = jsonWriter(schemas.SubnetPage)

const listSubnets = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'listSubnets',
  tag,
  summary: 'List subnets',
  description: 'In address order, parents before children.',
  permission: 'read',
  reads: true,
  query: schemas.ListQuery,
  answers: { 200: { description: 'A page of results.', schema: schemas.SubnetPage } },
  handle: async (call, { query }) => {
    const { rows, ...paging } = await readPage(call, query, {
      read: await findSubnets(call, query),
      keyOf: ({ id }) => id,
    })
    const { reads } = call.view
    // Skip subnets deleted since the scan, which have no statistics.
    const data = rows.flatMap(network => {
      const statistics = reads.statistics(network.id)
      return statistics === null ? [] : [schemas.Subnet.toObject(network, statistics)]
    })
    return { status: 200, body: writePage({ data, ...paging }) }
  },
})

const createSubnet = defineRoute({
  method: 'POST',
  paths: [PATH],
  id: 'createSubnet',
  tag,
  summary: 'Create a subnet',
  description:
    'If the network exists but is not yet a subnet, it becomes one, with this description.',
  permission: 'update',
  body: schemas.NewSubnet,
  example: { network: '192.168.1.0/24', gateway: '192.168.1.1', vlan_id: 100, location: 'HQ' },
  answers: { 201: { description: 'The subnet.', schema: schemas.Subnet.schema } },
  handle: async (call, { body }) => {
    const submitted = await submit(call, createSubnetCommand(body), body)
    submitted.headers.push('Location', `${PATH}/${expectNetwork(submitted.result).id}`)
    return changedSubnetAnswer(call, submitted, 201)
  },
})

const readSubnet = defineRoute({
  method: 'GET',
  paths: itemPaths,
  id: 'readSubnet',
  tag,
  summary: 'Read a subnet',
  description: 'The ETag is for If-Match only: it does not cover usage figures.',
  permission: 'read',
  exampleId: '5',
  reads: 'in-handler',
  answers: { 200: { description: 'The subnet.', schema: schemas.Subnet.schema } },
  handle: async call => {
    const id = idOf(call, noSuchSubnet)
    await call.awaitRead()
    return subnetAnswer(call, findSubnet(call, id), 200, [])
  },
})

const updateSubnet = defineRoute({
  method: 'PUT',
  paths: itemPaths,
  id: 'updateSubnet',
  tag,
  summary: 'Change a subnet',
  description: 'Omitted fields are unchanged.',
  permission: 'update',
  conditional: true,
  body: schemas.SubnetChange,
  example: { description: 'Ground floor' },
  sends: [WARNINGS_HEADER],
  answers: { 200: { description: 'The updated subnet.', schema: schemas.Subnet.schema } },
  handle: async (call, { body }) => {
    const [id, ifRevision] = [idOf(call, noSuchSubnet), ifMatchRevision(call)]
    const set = changesOf(body)
    // null if the subnet does not exist. The command is still submitted, since it may be an idempotent retry.
    const network = await subnetToChange(call, id)
    if (body.network !== undefined && network !== null) requireSameCidr(network, body.network)
    const submitted = await submit(call, { type: 'subnet.update', id, ifRevision, set }, body)
    return changedSubnetAnswer(call, submitted, 200)
  },
})

/** @throws ApiError 422 */
function requireSameCidr(network: Network, text: string): void {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw invalidValueError('network', text, cidr.reason)
  if (formatCidr(cidr) !== formatCidr(network))
    throw invalidValueError('network', text, because('range-fixed'))
}

function changesOf(body: schemas.SubnetInput): Command<'subnet.update'>['set'] {
  const { gateway, description, vlan_id, location, tags, custom_fields } = body
  return {
    ...(gateway === undefined ? {} : { gateway: canonicalOrNull('gateway', gateway) }),
    ...omitUndefined({ description, vlanId: vlan_id }),
    ...(location === undefined ? {} : { location: location || null }),
    ...(tags === undefined ? {} : { tags: tags ?? [] }),
    ...(custom_fields === undefined ? {} : { customFields: custom_fields }),
  }
}

const deleteSubnet = defineRoute({
  method: 'DELETE',
  paths: itemPaths,
  id: 'deleteSubnet',
  tag,
  summary: 'Delete a subnet that has neither allocations nor reservations',
  description: 'Child subnets move up a level.',
  permission: 'update',
  conditional: true,
  answers: { 200: { description: 'Deleted.', schema: Message } },
  handle: async call => {
    const [id, ifRevision] = [idOf(call, noSuchSubnet), ifMatchRevision(call)]
    // Throws 404 for a network of another VRF.
    await subnetToChange(call, id)
    const { headers } = await submit(call, { type: 'network.delete', id, ifRevision }, null)
    return messageAnswer(call, { en: 'The subnet was deleted.', zh: '网段删除成功' }, headers)
  },
})

const listSubnetIps = defineRoute({
  method: 'GET',
  paths: [`${PATH}/:id/ips`],
  id: 'listSubnetIps',
  tag,
  summary: 'List the IP addresses of a subnet',
  description: 'Same as GET /api/ips with subnet_id.',
  permission: 'read',
  reads: 'in-handler',
  query: Type.Object(subnetAddressListParams),
  answers: { 200: { description: 'A page of results.', schema: IpPage } },
  handle: async (call, { query }) => {
    const id = idOf(call, noSuchSubnet)
    await call.awaitRead()
    return listAnswer(call, query, findSubnet(call, id))
  },
})

function changedSubnetAnswer(
  call: Call,
  { result, headers }: CommandResult,
  status: number,
): Answer {
  return subnetAnswer(call, expectNetwork(result), status, headers)
}

function subnetAnswer(call: Call, network: Network, status: number, headers: string[]): Answer {
  const statistics = call.view.reads.statistics(network.id) ?? zeroStatistics(network.id)
  headers.push('ETag', `"${network.revision}"`)
  return { status, body: schemas.Subnet.toJson(network, statistics), headers }
}

/** Used when replaying a response for a subnet that has since been deleted. */
function zeroStatistics(networkId: number): NetworkStatistics {
  const counts = { total: 0n, allocated: 0n, reserved: 0n, available: 0n }
  return { networkId, ...counts, firstAvailable: null, lastAllocated: null }
}

/** Fixed paths come before those with an id. */
export const subnetRoutes: readonly Route[] = [
  listSubnets,
  validateSubnet,
  createSubnet,
  readSubnet,
  updateSubnet,
  deleteSubnet,
  listSubnetIps,
]
