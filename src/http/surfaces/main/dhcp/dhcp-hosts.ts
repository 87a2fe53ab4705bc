// /api/v1/allocations/{id}/dhcp: a static address's own DHCP settings, and its device's further MACs.
import { type Static, Type } from '@sinclair/typebox'
import {
  type Allocation,
  formatAddress,
  formatCidr,
  hasHostTerms,
  hostSettingsOf,
  isDhcpLease,
  OTHER_MACS_MAX,
} from '../../../../ledger/index.js'
import type { HostSettings } from '../../../../lib/index.js'
import { planAndRetry, type Reads } from '../../../../service/index.js'
import {
  idSchema,
  listOf,
  noExtraFields,
  singleLineOptions,
  stringOrNull,
} from '../../../answer/schema-parts.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import {
  type CommandResult,
  expectAllocation,
  replay,
  storedOutcome,
  submit,
} from '../../../commands/submit.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { ifMatchRevision } from '../../../request/request-headers.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { findRealNetwork } from '../addresses/lookups.js'
import { AddressPageQuery, answerAddressPage } from './dhcp-pages.js'
import { givenHostSettings, hostSettingFields, hostSettingSchemas } from './dhcp-settings.js'

const tag = 'DHCP'
const PATH = '/api/v1/allocations/:id/dhcp'
/** Each follows a change of the allocation by somebody else. */
const RETRIES_MAX = 5

const otherMacs = Type.Array(Type.String(singleLineOptions(1, 64)), {
  maxItems: OTHER_MACS_MAX,
  description: 'Further MACs of the same device, which get the same address.',
})

const DhcpHostSettings = Type.Object(
  { ...hostSettingSchemas, other_macs: Type.Optional(otherMacs) },
  { title: 'DhcpHostSettings', ...noExtraFields },
)
type Body = Static<typeof DhcpHostSettings>

const DhcpHost = view<HostSettings, { readonly host: Allocation; readonly reads: Reads }>(
  'DhcpHost',
  {
    allocation_id: [idSchema('alloc-789'), (_, { host }) => formatId.allocation(host.id)],
    ip: [Type.String(), (_, { host }) => formatAddress(host.family, host.first)],
    hostname: [stringOrNull, (_, { host }) => host.hostname],
    mac_address: [stringOrNull, (_, { host }) => host.details?.mac ?? null],
    other_macs: [otherMacs, (_, { host }) => host.details?.otherMacs ?? []],
    dhcp: [
      Type.Boolean({ description: 'Whether it is a lease, which must be made static first.' }),
      (_, { host }) => isDhcpLease(host),
    ],
    scope_cidr: [
      {
        ...stringOrNull,
        description: 'The network whose DHCP scope it is under; null if the caller sees none.',
      },
      (_, { host, reads }) => {
        const network = reads.plan.servingNetwork(host.networkId)
        return network && formatCidr(network)
      },
    ],
    revision: [
      Type.Integer({ description: "The allocation's; its ETag." }),
      (_, { host }) => host.revision,
    ],
    ...hostSettingFields,
  },
)

const answers = {
  200: { description: "Its own settings; null is the scope's.", schema: DhcpHost.schema },
}
const write = { paths: [PATH], tag, permission: 'update', scoped: true, conditional: true } as const

const setDhcpHost = defineRoute({
  ...write,
  method: 'PUT',
  id: 'setDhcpHost',
  summary: "Replace a static address's own DHCP settings and further MACs",
  description: "A setting that is omitted or null is the scope's. Needs the level manage.",
  body: DhcpHostSettings,
  example: { dns_servers: ['10.0.0.54'], send_hostname: true } as Body,
  answers,
  handle: async (call, { body }) =>
    written(call, await submit(call, commandOf(call, { other_macs: [], ...body }), body)),
})

const updateDhcpHost = defineRoute({
  ...write,
  method: 'PATCH',
  id: 'updateDhcpHost',
  summary: "Change some of a static address's own DHCP settings",
  description:
    "Omitted fields keep their values, and null returns a setting to the scope's. A list, and boot, is replaced as a whole.",
  body: DhcpHostSettings,
  example: { lease_time: 86_400, dns_servers: null } as Body,
  answers,
  handle: async (call, { body }) => {
    const ifRevision = ifMatchRevision(call)
    const outcome = await planAndRetry({
      retriesMax: ifRevision === null ? RETRIES_MAX : 0,
      plan: part => call.awaitLinearizableRead().then(() => part),
      submit: async part => {
        const stored = storedOutcome(call, body, part)
        if (stored !== null) return replay(call, stored)
        const host = findHost(call)
        const command = commandOf(call, body, hostSettingsOf(host) ?? {})
        return submit(call, { ...command, ifRevision: ifRevision ?? host.revision }, body, part)
      },
    })
    return written(call, outcome)
  },
})

const readDhcpHost = defineRoute({
  method: 'GET',
  paths: [PATH],
  id: 'readDhcpHost',
  tag,
  summary: "Read a static address's own DHCP settings and further MACs",
  permission: 'read',
  scoped: true,
  reads: true,
  answers,
  handle: call => {
    return hostAnswer(call, findHost(call), [])
  },
})

const deleteDhcpHost = defineRoute({
  ...write,
  method: 'DELETE',
  id: 'deleteDhcpHost',
  summary: "Remove a static address's own DHCP settings and further MACs",
  answers: {
    204: { description: "The address stays, with its first MAC and its scope's settings." },
  },
  handle: async call => {
    const { headers } = await submit(call, commandOf(call, { other_macs: [] }), null)
    return { status: 204, body: null, headers }
  },
})

const listDhcpHosts = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks/:id/dhcp/hosts'],
  id: 'listDhcpHosts',
  tag,
  summary: "List a network's addresses that have DHCP settings or further MACs",
  description: 'Excludes those in child networks.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: AddressPageQuery,
  answers: { 200: { description: 'A page, by address.', schema: listOf(DhcpHost.schema) } },
  handle: (call, { query }) => {
    return answerAddressPage(call, query, {
      network: findRealNetwork(call),
      isWanted: hasHostTerms,
      render: host => hostJson(call, host),
    })
  },
})

function commandOf(call: Call, body: Body, before: HostSettings = {}) {
  const set = {
    dhcpSettings: JSON.stringify(givenHostSettings(body, before)),
    ...(body.other_macs && { otherMacs: body.other_macs }),
  }
  const id = requireId('Allocation', call.param('id'))
  return { type: 'allocation.update', id, ifRevision: ifMatchRevision(call), set } as const
}

/** @throws ApiError 404 */
function findHost(call: Call): Allocation {
  const text = call.param('id')
  return call.view.reads.allocation(requireId('Allocation', text)) ?? notFound('Allocation', text)
}

function written(call: Call, { result, headers }: CommandResult): Answer {
  return hostAnswer(call, expectAllocation(result), headers)
}

function hostAnswer(call: Call, host: Allocation, headers: string[]): Answer {
  headers.push('ETag', `"${host.revision}"`)
  return { status: 200, body: hostJson(call, host), headers }
}

function hostJson({ view: { reads } }: Call, host: Allocation): string {
  return DhcpHost.toJson(hostSettingsOf(host) ?? {}, { host, reads })
}

export const dhcpHostRoutes: readonly Route[] = [
  setDhcpHost,
  updateDhcpHost,
  readDhcpHost,
  deleteDhcpHost,
  listDhcpHosts,
]
