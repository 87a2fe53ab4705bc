// The answers of /api/v1/networks/{id}/dhcp: a scope's settings, and how it is doing.
import { Type } from '@sinclair/typebox'
import {
  fillOfScope,
  formatCidr,
  type Network,
  PROMISE_VERSION,
  type DhcpScope as Scope,
  type ScopeUse,
  tightestUse,
  useOfScope,
} from '../../../../ledger/index.js'
import { notServedCodes, type Serving, servingOf } from '../../../../service/index.js'
import { listOf, nullableTimestampSchema, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampOrNull } from '../../../answer/timestamps.js'
import { view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId } from '../../../request/ids.js'
import { networkCidr, networkId } from '../views.js'
import { settingFields } from './dhcp-settings.js'

const figure = (description: string) => Type.Integer({ readOnly: true, description })

type Context = {
  readonly call: Call
  readonly network: Network
  readonly serving: Serving
  readonly use: ScopeUse
  readonly tightest: ReturnType<typeof tightestUse>
  readonly omitted?: number
  readonly staticClients?: number | undefined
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
  ...settingFields(0),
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
  ...settingFields(PROMISE_VERSION),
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
  fill: [
    oneOf(['ok', 'nearly-full', 'full'], 'Of its ranges, for the clients that run out first.'),
    (_, { tightest }) => fillOfScope(tightest),
  ],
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
  // Last, so that no released column of a CSV moves.
  ...settingFields(PROMISE_VERSION + 1, Infinity),
  wire: [
    {
      ...listOf(Type.String()),
      readOnly: true,
      description: 'The CIDRs of the other scopes on its wire, whichever names the other.',
    },
    (_, { call, network }) =>
      (call.view.reads.plan.wireOf(network.id)?.networks ?? [])
        .filter(({ id }) => id !== network.id)
        .map(formatCidr),
  ],
  fill_rule: [
    {
      ...stringOrNull,
      readOnly: true,
      description: 'The rule whose ranges fill is about, if any.',
    },
    (_, { tightest }) => tightest.rule,
  ],
  fill_free: [
    figure('The addresses that are left for those clients.'),
    (_, { tightest }) => tightest.free,
  ],
  omitted: [
    Type.Optional(
      figure('In a list with per_state: how many further scopes in this state are left out.'),
    ),
    (_, { omitted }) => omitted || undefined,
  ],
  static_client_count: [
    Type.Optional(
      figure('With count_static: the static addresses that its clients may still use.'),
    ),
    (_, { staticClients }) => staticClients,
  ],
})

/** What `DhcpScope` needs beside the scope. */
export function scopeContext(call: Call, network: Network): Context {
  const { reads } = call.view
  const use = useOfScope(reads.plan, network, reads.cluster())
  const tightest = tightestUse(reads.plan, network, reads.cluster())
  return { call, network, serving: servingOf(call.access, network), use, tightest }
}
