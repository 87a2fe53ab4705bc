// /api/v1/networks: create, read, update, delete and statistics.

import { Type } from '@sinclair/typebox'
import { COMMAND_ROWS_MAX, type Network } from '../../../../ledger/index.js'
import { gatewayHostOf, Refused } from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { etagWith, notModified } from '../../../answer/etag-answers.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { REPEATED } from '../../../commands/holder-fields.js'
import { submit } from '../../../commands/submit.js'
import { KeyCursors, keyPageParameters } from '../../../lists/key-cursors.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import {
  ifMatchRevision,
  ifMatchTags,
  isNotModified,
  revisionsOf,
} from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { listFreeBlocks } from '../addresses/free-space.js'
import { findNetwork, findRealNetwork, networkJson, vrfsNamed } from '../addresses/lookups.js'
import * as schemas from '../schemas.js'
import { inheritedOf } from '../sites/inherited-labels.js'
import * as views from '../views.js'
import { answerDeletion, contentsParameters, deletionOrDryRun } from './deletion.js'
import { networkAddresses } from './network-addresses.js'
import { networkCommand } from './network-command.js'
import { answerDryRun, dryRunAnswerNote, dryRunQuery } from './network-dry-run.js'
import { networkForecast } from './network-forecast.js'
import { listLabels, tagsWithLabels } from './network-labels.js'
import { listNetworks } from './network-list.js'
import { networkTree } from './network-tree.js'
import { submitNetworkPatch, submitNewNetwork } from './network-writes.js'

const tag = 'Networks'

const outsideCursors = new KeyCursors<[vrfId: number, family: number]>('outside', [0, 0])

const listOutside = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/outside'],
  id: 'listOutsideNetworks',
  tag,
  summary: 'List the hidden networks, which hold what lies outside every network',
  description:
    'One for each VRF and family that has such addresses or ranges. List those by its id. Covers all VRFs unless one is given.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({ vrf: Type.Optional(schemas.vrfName), ...keyPageParameters }),
  answers: { 200: { description: 'Hidden networks.', schema: listOf(views.Network.schema) } },
  handle: (call, { query }) => {
    const { plan } = call.view.reads
    const hidden = vrfsNamed(call, query.vrf).flatMap(({ id }) => plan.outsideNetworks(id))
    const { rows, headers } = outsideCursors.page(call, query, hidden, ({ vrfId, family }) => [
      vrfId,
      family,
    ])
    return {
      status: 200,
      body: `[${rows.map(network => networkJson(call, network)).join(',')}]`,
      headers,
    }
  },
})

const createNetwork = defineRoute({
  method: 'POST',
  paths: ['/api/v1/networks'],
  id: 'createNetwork',
  tag,
  summary: 'Create a network',
  description:
    'From a CIDR, or as the lowest free child of a given prefix length in a parent network.',
  permission: 'update',
  scoped: true,
  body: schemas.NewNetwork,
  example: { cidr: '10.0.0.0/24', description: 'Servers' },
  query: dryRunQuery,
  answers: {
    200: {
      description: `${REPEATED} With dry_run, what would happen.`,
      schema: Type.Union([views.Network.schema, dryRunAnswerNote.schema]),
    },
    201: { description: 'The new network.', schema: views.Network.schema },
  },
  handle: async (call, { query, body }) => {
    // `never` and '': this is not a step of a transaction, so it has no step references and no field name prefix.
    const tags = tagsWithLabels([], body, call.view.reads) ?? []
    const command = networkCommand<never>({ ...body, tags }, '')
    if (query.dry_run || body.dry_run)
      return answerDryRun(call, command, () => submitNewNetwork(call, command, body))
    const { network, headers, allocatedId, repeated } = await submitNewNetwork(call, command, body)
    headers.push('Location', `/api/v1/networks/${formatId.network(network.id)}`)
    if (repeated) return networkAnswer(call, network, 200, headers)
    headers.push('ETag', `"${etagOf(call, network)}"`)
    const context = { reads: call.view.reads, adopted: countAdopted(call, network, allocatedId) }
    return { status: 201, body: views.Network.toJson(network, context), headers }
  },
})

/** Adopted allocations are the network's oldest, and have the revision that created it. */
function countAdopted(
  { view }: Call,
  { id, revision }: Network,
  allocatedId: number | null,
): number {
  return view.reads
    .allocationPage({ networkId: id, ended: false }, { afterId: 0, limit: COMMAND_ROWS_MAX })
    .filter(allocation => allocation.revision === revision && allocation.id !== allocatedId).length
}

const readNetwork = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id'],
  id: 'readNetwork',
  tag,
  summary: 'Read a network',
  permission: 'read',
  scoped: true,
  exampleId: 'net-1',
  reads: true,
  answers: { 200: { description: 'The network.', schema: views.Network.schema } },
  handle: call => {
    const network = findNetwork(call)
    const etag = etagOf(call, network)
    if (isNotModified(call, etag)) return notModified(etag)
    return networkAnswer(call, network, 200, [])
  },
})

const updateNetwork = defineRoute({
  method: 'PATCH',
  paths: ['/api/v1/networks/:id'],
  id: 'updateNetwork',
  tag,
  summary: 'Change a network',
  permission: 'update',
  scoped: true,
  conditional: true,
  body: schemas.NetworkPatch,
  example: { gateway: '10.0.0.1', vlan_id: 10, location: 'Berlin', site: 'berlin' },
  answers: { 200: { description: 'The updated network.', schema: views.Network.schema } },
  handle: async (call, { body }) => {
    const id = requireId('Network', call.param('id'))
    const target = { id, ifRevision: await ifMatchNetwork(call) }
    const { network, headers } = await submitNetworkPatch(call, target, body)
    return networkAnswer(call, network, 200, headers)
  },
})

const deleteNetwork = defineRoute({
  method: 'DELETE',
  paths: ['/api/v1/networks/:id'],
  id: 'deleteNetwork',
  tag,
  summary: 'Delete a network',
  description:
    'It must be empty, unless `to_parent` transfers its contents or `with_contents` deletes them.',
  permission: 'update',
  scoped: true,
  conditional: true,
  query: Type.Object({
    ...dryRunQuery.properties,
    to_parent: Type.Optional(
      Type.Boolean({
        description: 'Its addresses, reservations, ranges and gateway go to the network around it.',
      }),
    ),
    ...contentsParameters,
  }),
  answers: {
    200: {
      description: 'It is deleted with its contents. With dry_run, what would happen.',
      schema: deletionOrDryRun,
    },
    204: { description: 'It is deleted; networks inside it stay.' },
  },
  handle: async (call, { query }) => {
    const id = requireId('Network', call.param('id'))
    const target = { id, ifRevision: await ifMatchNetwork(call) }
    const { if_contents: ifContents = null } = query
    if (query.with_contents) {
      if (query.to_parent)
        throw invalidValueError('to_parent', 'true', 'cannot be combined with with_contents')
      return answerDeletion(call, query, () => ({
        type: 'network.delete-with-contents',
        ...target,
        ifContents,
        ...(query.force && { force: true }),
      }))
    }
    if (query.force) throw invalidValueError('force', 'true', 'needs with_contents')
    if (ifContents !== null)
      throw invalidValueError('if_contents', ifContents, 'needs with_contents')
    const handOver = query.to_parent && { toParent: true }
    const command = { type: 'network.delete', ...target, ...handOver } as const
    const write = () => submit(call, command, null)
    if (query.dry_run) return answerDryRun(call, command, write)
    const { headers } = await write()
    return { status: 204, body: null, headers }
  },
})

const readStatistics = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/stats'],
  id: 'readNetworkStatistics',
  tag,
  summary: 'How full a network is',
  permission: 'read',
  scoped: true,
  reads: true,
  answers: { 200: { description: 'Exact figures.', schema: views.NetworkStats.schema } },
  handle: call => {
    const network = findRealNetwork(call)
    const { reads } = call.view
    const statistics = reads.statistics(network.id)
    if (statistics === null) return notFound('Network', call.param('id'))
    return { status: 200, body: views.NetworkStats.toJson(network, { ...statistics, reads }) }
  },
})

function networkAnswer(call: Call, network: Network, status: number, headers: string[]): Answer {
  headers.push('ETag', `"${etagOf(call, network)}"`)
  return { status, body: networkJson(call, network), headers }
}

/** The network's revision. The response includes the VRF's name, so the VRF's revision is appended if it is newer. */
function etagOf({ view: { reads } }: Call, network: Network): string {
  const { revision } = network
  const vrfRevision = reads.vrf(network.vrfId)?.revision ?? 0
  const related: unknown[] = [views.namedVlanOf(network, reads), views.rangeCountOf(network, reads)]
  const gatewayName = gatewayHostOf(network, reads)?.hostname
  if (gatewayName) related.push(gatewayName)
  const inherited = inheritedOf({ networkId: network.id, tags: network.tags }, reads)
  if (inherited) related.push(inherited)
  if (vrfRevision <= revision) return etagWith(revision, related)
  return related.some(Boolean)
    ? etagWith(revision, [...related, vrfRevision])
    : `${revision}-${vrfRevision}`
}

/**
 * The network revision that If-Match requires, or null. If the ETag includes a VRF revision, that is checked here.
 * @throws ApiError 400, 412
 */
export async function ifMatchNetwork(call: Call): Promise<number | null> {
  const revision = ifMatchRevision(call)
  const etags = ifMatchTags(call) ?? []
  if (!etags.some(etag => etag.includes('-'))) return revision
  await call.awaitLinearizableRead()
  const network = call.view.reads.network(requireId('Network', call.param('id')))
  // The network is gone or has another revision, perhaps because this is a retry. Submit the command anyway: the state
  // machine replays the result for a known idempotency key, and refuses otherwise.
  if (network === null || !revisionsOf(etags).includes(network.revision)) return revision
  const [etag, revisionOnly] = [etagOf(call, network), String(network.revision)]
  if (etags.includes(`"${etag}"`) || etags.includes(`"${revisionOnly}"`)) return network.revision
  throw new Refused({
    code: 'revision-mismatch',
    expected: revision ?? 0,
    actual: network.revision,
  })
}

export const networkRoutes: readonly Route[] = [
  networkTree,
  listOutside,
  listLabels,
  listFreeBlocks,
  networkForecast,
  networkAddresses,
  readNetwork,
  readStatistics,
  createNetwork,
  listNetworks,
  updateNetwork,
  deleteNetwork,
]
