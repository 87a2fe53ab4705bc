// /api/v1/networks/{id}/dhcp: a network's DHCP scope and its leases.
import { Type } from '@sinclair/typebox'
import {
  DEFAULT_DHCP_SCOPE,
  dhcpOf,
  formatCidr,
  isDhcpLease,
  type Network,
  type DhcpScope as Scope,
  scopeToTakeOver,
  wirePlacesIn,
} from '../../../../ledger/index.js'
import { bootAfter, isFailure, NO_BOOT, scopeFrom } from '../../../../lib/index.js'
import {
  planAndRetry,
  Refused,
  type TakenWire,
  wiresToTakeOver,
} from '../../../../service/index.js'
import { ApiError } from '../../../answer/api-error.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { expectNetwork, replay, storedOutcome, submit } from '../../../commands/submit.js'
import { requireId } from '../../../request/ids.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { findRealNetwork } from '../addresses/lookups.js'
import { ifMatchNetwork } from '../networks/networks.js'
import * as views from '../views.js'
import { listDhcpDecisions } from './dhcp-decisions.js'
import { explainDhcpClient } from './dhcp-explain.js'
import { AddressPageQuery, answerAddressPage } from './dhcp-pages.js'
import { listDhcpScopes } from './dhcp-scope-list.js'
import { DhcpChanges, DhcpSettings, givenSettings } from './dhcp-settings.js'
import {
  previewNetworkTakeOver,
  previewSiteTakeOver,
  requireOldRanges,
  warnOfLosses,
  warnOfWire,
} from './dhcp-take-over.js'
import { DhcpScope, scopeContext } from './dhcp-views.js'

const tag = 'DHCP'
const PATH = '/api/v1/networks/:id/dhcp'
/** Each follows a change of the network by somebody else. */
const RETRIES_MAX = 5
const theScope = { description: 'The scope.', schema: DhcpScope.schema }

const setDhcpScope = defineRoute({
  method: 'PUT',
  paths: [PATH],
  id: 'setDhcpScope',
  tag,
  summary: 'Switch DHCP on for a network, or replace its settings',
  description:
    "Omitted fields get their defaults, unless they say otherwise; with take_over, the scope's values, or else the imported ones.",
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  query: Type.Object({
    listed: Type.Optional(
      Type.Boolean({
        description: 'You have read what take_over leaves behind, and need no warning of it.',
      }),
    ),
  }),
  body: DhcpSettings,
  example: { lease_time: 3600, dns_servers: ['10.0.0.53'], domain: 'lab.example' } as DhcpSettings,
  answers: { 200: theScope },
  handle: async (call, { body, query }) => {
    const { networkId, ifRevision } = await target(call)
    const kept: Partial<Scope> = body.take_over ? await settingsToTakeOver(call, body) : {}
    const given = { ...givenSettings(body) }
    const narrowed = await narrowedWire(call, body)
    if (narrowed !== null) given.sharesWireWith = narrowed.places
    if (given.boot) given.boot = bootAfter(kept.boot ?? null, given.boot)
    // Unlike null, an empty `boot` keeps the parts that older programs do not know.
    const scope = scopeToSend({ ...DEFAULT_DHCP_SCOPE, boot: NO_BOOT, ...kept, ...given })
    const namesRanges =
      scope.rangeIds.length > 0 || scope.rules?.some(rule => (rule.ranges?.length ?? 0) > 0)
    if (body.take_over && !namesRanges) await requireOldRanges(call, findRealNetwork(call))
    if (narrowed !== null) warnOfWire(call, narrowed)
    if (body.take_over && !query.listed) await warnOfLosses(call, findRealNetwork(call))
    const command = {
      type: 'dhcp.set',
      networkId,
      scope,
      takeOver: body.take_over ?? false,
    } as const
    let { result, headers } = await submit(call, { ...command, ifRevision }, body)
    // Each slice takes over some more of the imported leases.
    for (let part = 1; result.type === 'slice'; part++)
      ({ result, headers } = await submit(call, command, body, part))
    return scopeAnswer(call, expectNetwork(result), headers)
  },
})

const updateDhcpScope = defineRoute({
  method: 'PATCH',
  paths: [PATH],
  id: 'updateDhcpScope',
  tag,
  summary: 'Change some settings of a DHCP scope, or switch it off or on',
  description:
    'Omitted fields keep their values. A list is replaced as a whole, and so is boot, but for its file and http.',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  body: DhcpChanges,
  example: { enabled: false },
  answers: { 200: theScope },
  handle: async (call, { body }) => {
    const { networkId, ifRevision } = await target(call)
    const { result, headers } = await planAndRetry({
      retriesMax: ifRevision === null ? RETRIES_MAX : 0,
      plan: part => call.awaitLinearizableRead().then(() => part),
      submit: async part => {
        // A repeated request gets its answer even if the scope is gone by now.
        const stored = storedOutcome(call, body, part)
        if (stored !== null) return replay(call, stored)
        const network = findRealNetwork(call)
        const scope = scopeToSend({ ...requireScope(network), ...givenSettings(body) })
        const command = { type: 'dhcp.set', networkId, scope, takeOver: false } as const
        return submit(call, { ...command, ifRevision: ifRevision ?? network.revision }, body, part)
      },
    })
    return scopeAnswer(call, expectNetwork(result), headers)
  },
})

const readDhcpScope = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'readDhcpScope',
  tag,
  summary: "Read a network's DHCP scope",
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    count_static: Type.Optional(
      Type.Boolean({
        description: 'Adds `static_client_count`, which is slow to compute for a large network.',
      }),
    ),
  }),
  answers: { 200: theScope },
  handle: (call, { query }) => {
    const network = findRealNetwork(call)
    const staticClients = query.count_static
      ? call.view.reads.plan.staticClientCount(network.id, call.access.service.nowMs())
      : undefined
    return scopeAnswer(call, network, [], staticClients)
  },
})

const deleteDhcpScope = defineRoute({
  method: 'DELETE',
  paths: [PATH],
  id: 'deleteDhcpScope',
  tag,
  summary: 'Switch DHCP off for a network, and delete its settings',
  permission: 'update',
  previewable: true,
  scoped: true,
  conditional: true,
  answers: { 204: { description: 'The settings are deleted; leases stay until they expire.' } },
  handle: async call => {
    const { headers } = await submit(call, { type: 'dhcp.off', ...(await target(call)) }, null)
    return { status: 204, body: null, headers }
  },
})

const listDhcpLeases = defineRoute({
  method: 'GET',
  paths: [`${PATH}/leases`],
  id: 'listDhcpLeases',
  tag,
  summary: "List a network's DHCP leases",
  permission: 'read',
  scoped: true,
  reads: true,
  query: AddressPageQuery,
  answers: { 200: { description: 'A page, by address.', schema: listOf(views.Allocation.schema) } },
  handle: (call, { query }) => {
    const network = findRealNetwork(call)
    return answerAddressPage(call, query, {
      network: call.view.reads.plan.dhcpLeaseCount(network.id) === 0 ? null : network,
      isWanted: isDhcpLease,
      render: lease => views.Allocation.toJson(lease, call.view.reads),
    })
  },
})

async function target(call: Call) {
  return {
    networkId: requireId('Network', call.param('id')),
    ifRevision: await ifMatchNetwork(call),
  }
}

/** Copies only the settings, in the order of their table. */
function scopeToSend(scope: Scope): Scope {
  return scopeFrom(setting => scope[setting.key])
}

async function settingsToTakeOver(call: Call, { rules }: DhcpSettings): Promise<Scope> {
  await call.awaitLinearizableRead()
  const imports = rules === undefined ? call.view.reads.plan : null
  const scope = scopeToTakeOver(findRealNetwork(call), imports)
  if (isFailure(scope)) throw new Refused(scope.refusal)
  return scope
}

/** null unless a take-over leaves out some of the imported places. */
async function narrowedWire(call: Call, body: DhcpSettings): Promise<TakenWire | null> {
  if (!body.take_over || body.shares_wire_with !== undefined) return null
  const network = findRealNetwork(call)
  if (wirePlacesIn(network.subnet?.customFields).length === 0) return null
  const [wire] = await wiresToTakeOver(call.access, [network])
  return wire !== undefined && wire.leftOut.length > 0 ? wire : null
}

/** @throws ApiError 404 */
function requireScope(network: Network): Scope {
  const scope = dhcpOf(network)
  if (scope === null)
    throw new ApiError(404, 'dhcp-is-off', `DHCP is off for ${formatCidr(network)}.`)
  return scope
}

/** @throws ApiError 404 */
function scopeAnswer(
  call: Call,
  network: Network,
  headers: string[],
  staticClients?: number,
): Answer {
  const scope = requireScope(network)
  headers.push('ETag', `"${network.revision}"`)
  const context = { ...scopeContext(call, network), staticClients }
  return { status: 200, body: DhcpScope.toJson(scope, context), headers }
}

export const dhcpRoutes: readonly Route[] = [
  setDhcpScope,
  updateDhcpScope,
  readDhcpScope,
  deleteDhcpScope,
  listDhcpLeases,
  listDhcpScopes,
  listDhcpDecisions,
  previewSiteTakeOver,
  previewNetworkTakeOver,
  explainDhcpClient,
]
