// Requests and answers of /api/v1/networks/{id}/dhcp. The ledger judges addresses, names, times and the lengths of lists.
import { type Static, type TSchema, Type } from '@sinclair/typebox'
import {
  fillOfScope,
  formatCidr,
  type Network,
  NO_BOOT,
  type DhcpScope as Scope,
  type ScopeUse,
  useOfScope,
} from '../../../ledger/index.js'
import { omitUndefined } from '../../../lib/index.js'
import { notServedCodes, type Serving, servingOf } from '../../../service/index.js'
import {
  idSchema,
  listOf,
  noExtraFields,
  nullableTimestampSchema,
  singleLineOptions,
  stringOrNull,
} from '../../answer/schema-parts.js'
import { timestampOrNull } from '../../answer/timestamps.js'
import { view } from '../../answer/view.js'
import type { Call } from '../../call.js'
import { formatId, requireId } from '../../request/ids.js'
import { networkCidr, networkId } from './views.js'

const word = Type.String(singleLineOptions(1, 256))
const wordOrNull = Type.Optional(Type.String({ ...word, nullable: true }))
const list = <Item extends TSchema>(item: Item, description: string) =>
  Type.Array(item, { maxItems: 1000, description })
const figure = (description: string) => Type.Integer({ readOnly: true, description })

const settings = {
  ranges: list(idSchema('range-7'), 'Leases come from these; with none, only static addresses.'),
  lease_time: Type.Integer({ description: 'Seconds, from 2 minutes to 7 days; default 12 hours.' }),
  dns_servers: list(word, 'Option 6.'),
  domain: Type.String({ ...word, nullable: true, description: 'Option 15.' }),
  ntp_servers: list(word, 'Option 42.'),
  search: list(word, 'Option 119.'),
  routes: list(Type.Object({ cidr: word, via: word }, noExtraFields), 'Option 121.'),
  options: list(
    Type.Object({ code: Type.Integer(), hex: Type.String({ maxLength: 4096 }) }, noExtraFields),
    'Any other option.',
  ),
  ignore_client_id: Type.Boolean({ description: 'Tell clients apart by their MAC alone.' }),
  ping_check: Type.Boolean({
    description:
      'Probe an address before it is first offered. On for a new scope; keeps its value when omitted.',
  }),
  boot: Type.Object(
    { server: wordOrNull, ipxe: wordOrNull, bios: wordOrNull, uefi: wordOrNull, arm64: wordOrNull },
    {
      nullable: true,
      description: "The TFTP server's address, and the file for each kind of client.",
      ...noExtraFields,
    },
  ),
}

export const DhcpSettings = Type.Partial(
  Type.Object({
    ...settings,
    take_over: Type.Boolean({
      description: 'Open imported scopes as ranges, and turn imported leases into leases.',
    }),
  }),
  { title: 'DhcpSettings', ...noExtraFields },
)

/** Only the settings that the body has. @throws ApiError 404 */
export function givenSettings(body: Static<typeof DhcpSettings>): Partial<Scope> {
  return omitUndefined({
    rangeIds: body.ranges?.map(id => requireId('Range', id)),
    leaseSeconds: body.lease_time,
    dnsServers: body.dns_servers,
    domain: body.domain,
    ntpServers: body.ntp_servers,
    search: body.search,
    routes: body.routes,
    options: body.options,
    ignoreClientId: body.ignore_client_id,
    pingCheck: body.ping_check,
    boot: body.boot && { ...NO_BOOT, ...body.boot },
  })
}

type Context = {
  readonly call: Call
  readonly network: Network
  readonly serving: Serving
  readonly use: ScopeUse
}

const oneOf = (words: readonly string[], description: string) =>
  Type.String({ enum: [...words], readOnly: true, description })

const ScopeServer = view<Serving['servers'][number]>(null, {
  node_id: [Type.Integer(), ({ nodeId }) => nodeId],
  address: [
    { ...stringOrNull, description: "The node's; null if the caller may not see it." },
    ({ address }) => address,
  ],
  via: [Type.String({ enum: ['wire', 'relay'] }), ({ via }) => via],
  can_probe: [Type.Boolean(), ({ canProbe }) => canProbe],
})

export const DhcpScope = view<Scope, Context>('DhcpScope', {
  network_id: [networkId, (_, { network }) => formatId.network(network.id)],
  cidr: [networkCidr, (_, { network }) => formatCidr(network)],
  ranges: [settings.ranges, ({ rangeIds }) => rangeIds.map(id => formatId.other('range', id))],
  lease_time: [settings.lease_time, ({ leaseSeconds }) => leaseSeconds],
  dns_servers: [settings.dns_servers, ({ dnsServers }) => dnsServers],
  domain: [stringOrNull, ({ domain }) => domain],
  ntp_servers: [settings.ntp_servers, ({ ntpServers }) => ntpServers],
  search: [settings.search, ({ search }) => search],
  routes: [settings.routes, ({ routes }) => routes],
  options: [settings.options, ({ options }) => options],
  ignore_client_id: [settings.ignore_client_id, ({ ignoreClientId }) => ignoreClientId],
  boot: [settings.boot, ({ boot }) => boot],
  lease_count: [
    figure("The network's leases."),
    (_, { call, network }) => call.view.reads.plan.dhcpLeaseCount(network.id),
  ],
  size: [figure('The addresses of its ranges.'), (_, { use }) => use.size],
  free: [figure('Those that can be leased.'), (_, { use }) => use.free],
  served_on: [
    { ...listOf(Type.String()), readOnly: true, description: "This node's dhcp.interfaces." },
    (_, { call }) => call.app.options.dhcpInterfaces,
  ],
  revision: [
    Type.Integer({ description: "The network's; its ETag." }),
    (_, { network }) => network.revision,
  ],
  ping_check: [settings.ping_check, ({ pingCheck }) => pingCheck ?? false],
  served: [
    Type.Boolean({ readOnly: true, description: 'Whether a client could get an answer.' }),
    (_, { serving }) => serving.servers.length > 0,
  ],
  not_served_reason: [
    { ...stringOrNull, readOnly: true, description: 'A sentence; null if it is served.' },
    (_, { serving }) => serving.notServed?.sentence ?? null,
  ],
  not_served_code: [
    { ...stringOrNull, readOnly: true, description: `One of ${notServedCodes.join(', ')}.` },
    (_, { serving }) => serving.notServed?.code ?? null,
  ],
  served_by: [
    { ...listOf(ScopeServer.schema), readOnly: true, description: 'The nodes that answer.' },
    (_, { serving }) => serving.servers.map(server => ScopeServer.toObject(server)),
  ],
  probing: [
    oneOf(
      ['on', 'off', 'impossible', 'all-answer'],
      'impossible: none of its nodes can probe. all-answer: every address answers, so probing tells nothing.',
    ),
    (_, { serving }) => serving.probing,
  ],
  unprobed_offers: [
    figure('Offers that this node should have probed and could not, since it started.'),
    (_, { serving }) => serving.unprobedOffers,
  ],
  unsure_until: [
    {
      ...nullableTimestampSchema,
      readOnly: true,
      description: 'After a restore or recovery, new clients get only probed addresses until then.',
    },
    (_, { serving }) => timestampOrNull(serving.unsureUntilMs),
  ],
  fill: [oneOf(['ok', 'nearly-full', 'full'], 'Of its ranges.'), (_, { use }) => fillOfScope(use)],
  leases_outside_ranges: [
    figure('Those of lease_count that lie in none of its ranges, and are not renewed.'),
    (_, { call, network }) => call.view.reads.plan.leasesOutsideRanges(network.id),
  ],
  effects_off: [
    Type.Boolean({
      readOnly: true,
      description: 'While effects are off, as after a restore, no lease ends.',
    }),
    (_, { call }) => call.view.reads.cluster()?.effects === 'off',
  ],
})

/** What `DhcpScope` needs beside the scope. */
export function scopeContext(call: Call, network: Network): Context {
  const { reads } = call.view
  const use = useOfScope(reads.plan, network, reads.cluster())
  return { call, network, serving: servingOf(call.access, network), use }
}
