// How /api/v1 renders sites.
import { Type } from '@sinclair/typebox'
import { formatCidr, isDhcpOn, type WantedLabel } from '../../../../ledger/index.js'
import {
  type Reads,
  type SiteNetwork,
  type SiteOverview,
  type SiteTotals,
  type SiteVlan,
  servingOf,
} from '../../../../service/index.js'
import { percentTenths } from '../../../answer/percent.js'
import { idSchema, listOf, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { type ViewFields, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId, formatNumberId } from '../../../request/ids.js'
import { levelSchema } from '../access/access-scopes.js'
import { labelOf } from '../networks/network-labels.js'
import * as views from '../views.js'

const LISTED_MAX = 1000

export type NamedSite = {
  readonly slug: string
  readonly name: string
  readonly description: string | null
  readonly label: WantedLabel
}

const total = (description: string, field: Exclude<keyof SiteTotals, 'add'>) =>
  [
    Type.Integer({ description }),
    (_: NamedSite, { totals }: Pick<SiteOverview, 'totals'>) => Number(totals[field]),
  ] as const

const summaryFields: ViewFields<NamedSite, Pick<SiteOverview, 'totals'>> = {
  slug: [Type.String(), ({ slug }) => slug],
  name: [Type.String(), ({ name }) => name],
  description: [stringOrNull, ({ description }) => description],
  network_count: total('Networks that have or inherit the site.', 'networks'),
  allocation_count: total('Active allocations in those networks.', 'allocations'),
  ipv4_size: total(
    'Usable addresses, not counting parent networks without allocations.',
    'ipv4Size',
  ),
  ipv4_used: total('How many of those addresses are not available.', 'ipv4Used'),
  ipv4_percent: [Type.Number(), (_, { totals }) => percentTenths(totals.ipv4Used, totals.ipv4Size)],
  dhcp_scopes: total('Networks with a DHCP scope.', 'dhcpScopes'),
  dhcp_enabled: total('How many of those scopes are enabled.', 'dhcpEnabled'),
}

export const SiteSummary = view('SiteSummary', summaryFields)

type NetworkContext = {
  readonly reads: Reads
  readonly notServed: ReturnType<typeof servingOf>['notServed']
}

const NetworkView = view<SiteNetwork, NetworkContext>('SiteNetwork', {
  id: [views.networkId, ({ network }) => formatId.network(network.id)],
  cidr: [views.networkCidr, ({ network }) => formatCidr(network)],
  vrf: [views.networkVrf, ({ network }, { reads }) => views.vrfNameOf(network, reads)],
  description: [stringOrNull, ({ network }) => network.description],
  role: [stringOrNull, ({ network }, { reads }) => labelOf(network.tags, 'role', reads) ?? null],
  gateway: [stringOrNull, ({ network }) => views.gatewayOf(network) ?? null],
  vlan_id: [Type.Integer({ nullable: true }), ({ network }) => network.subnet?.vlanId ?? null],
  depth: [
    Type.Integer({ description: 'How many networks of the site contain it.' }),
    ({ depth }) => depth,
  ],
  fullness: [views.fullness, ({ network }, { reads }) => views.fullnessOf(network, reads)],
  dhcp: [
    { ...stringOrNull, description: '`on`, `off` or `not-served`; null without a DHCP scope.' },
    dhcpStateOf,
  ],
  dhcp_not_served_code: [stringOrNull, (_, { notServed }) => notServed?.code ?? null],
  dhcp_not_served_reason: [stringOrNull, (_, { notServed }) => notServed?.sentence ?? null],
})

function dhcpStateOf({ network }: SiteNetwork, { notServed }: NetworkContext): string | null {
  if (network.dhcp === undefined) return null
  if (!isDhcpOn(network)) return 'off'
  return notServed === null ? 'on' : 'not-served'
}

function presentNetwork({ access, view: { reads } }: Call, row: SiteNetwork): object[] {
  // The network may have been deleted while the rest of the site was read.
  if (reads.network(row.network.id) === null) return []
  const notServed = isDhcpOn(row.network) ? servingOf(access, row.network).notServed : null
  return [NetworkView.toObject(row, { reads, notServed })]
}

const VlanView = view<SiteVlan>('SiteVlan', {
  id: [idSchema('num-1'), ({ claim }) => formatNumberId(claim.id)],
  pool: [Type.String(), ({ pool }) => pool.name],
  value: [Type.Integer(), ({ claim }) => claim.value],
  name: [stringOrNull, ({ claim }) => claim.name],
})

export const Site = view<NamedSite, SiteOverview & { readonly call: Call }>('Site', {
  ...summaryFields,
  networks: [
    { ...listOf(NetworkView.schema), description: `The first ${LISTED_MAX}, in tree order.` },
    (_, { call, networks }) =>
      networks.slice(0, LISTED_MAX).flatMap(row => presentNetwork(call, row)),
  ],
  vlans: [
    { ...listOf(VlanView.schema), description: `The first ${LISTED_MAX}, by number.` },
    (_, { vlans }) => vlans.slice(0, LISTED_MAX).map(vlan => VlanView.toObject(vlan)),
  ],
  vlan_count: [Type.Integer(), (_, { vlans }) => vlans.length],
  teams: [
    Type.Array(Type.Object({ name: Type.String(), level: levelSchema }, noExtraFields), {
      description:
        'Teams with a grant on one of the networks. Admins see all teams, and other users their own.',
    }),
    (_, { teams }) => teams,
  ],
})
