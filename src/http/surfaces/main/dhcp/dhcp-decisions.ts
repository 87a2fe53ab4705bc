// GET /api/v1/dhcp/decisions: what the nodes did with the packets of DHCP clients, and why.
import { Type } from '@sinclair/typebox'
import { formatCidr, parseMac } from '../../../../ledger/index.js'
import {
  GatewayError,
  type GatheredDecisions,
  gatherDecisions,
  NO_MAC,
  plainHostname,
} from '../../../../service/index.js'
import { invalidValueError } from '../../../answer/api-error.js'
import { idSchema, listOf, stringOrNull } from '../../../answer/schema-parts.js'
import { timestampField, view } from '../../../answer/view.js'
import type { Call } from '../../../call.js'
import { formatId, notFound, requireId } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'

const LIMIT = 100
const LIMIT_MAX = 1000
const MAJORITY_WAIT_MS = 1000

const text = (description: string) => ({ ...stringOrNull, description })

const Decision = view<GatheredDecisions['decisions'][number], Call>('DhcpDecision', {
  time: timestampField(({ timeMs }) => timeMs),
  node_id: [Type.Integer(), ({ nodeId }) => nodeId],
  mac: [
    Type.String({ description: `${NO_MAC} if the packet has none that can be read.` }),
    ({ mac }) => mac,
  ],
  relay: [text("null on the node's own wire."), ({ relay }) => relay],
  network_id: [
    text('The network whose scope it fell to; null if there was none.'),
    ({ networkId }) => (networkId === null ? null : formatId.network(networkId)),
  ],
  cidr: [
    stringOrNull,
    ({ networkId }, call) => {
      const network = networkId === null ? null : call.view.reads.network(networkId)
      return network && formatCidr(network)
    },
  ],
  message: [
    Type.String({
      enum: ['discover', 'request', 'decline', 'release', 'inform', 'bootp', 'unknown'],
    }),
    ({ message }) => message,
  ],
  answer: [text('offer, ack or nak; null is silence.'), ({ answer }) => answer],
  ip: [text('The address that was asked for or given.'), ({ ip }) => ip],
  reason: [Type.String({ description: 'A code, such as range-full.' }), ({ reason }) => reason],
  sentence: [Type.String({ description: 'The reason in words.' }), ({ sentence }) => sentence],
  hostname: [
    text('The first label of the name that the client sent, or else of the one recorded for it.'),
    ({ hostname }) => hostname,
  ],
  node_ids: [
    { ...listOf(Type.Integer()), description: 'All nodes that heard the packet.' },
    ({ nodeIds }) => nodeIds,
  ],
  option: [
    Type.Integer({ nullable: true, description: 'The option that is malformed.' }),
    ({ option }) => option ?? null,
  ],
  rules: [
    { ...listOf(Type.String()), description: "The scope's rules that matched." },
    ({ rules }) => rules ?? [],
  ],
  rule: [text('The one of them that names ranges or denies.'), ({ rule }) => rule ?? null],
  interface: [
    text('The interface that it supposes, if the node cannot tell by which the packet came.'),
    ({ wire }) => wire ?? null,
  ],
})

const Decisions = view<GatheredDecisions, Call>('DhcpDecisions', {
  decisions: [
    listOf(Decision.schema),
    ({ decisions }, call) => decisions.map(decision => Decision.toObject(decision, call)),
  ],
  unreachable_nodes: [
    { ...listOf(Type.Integer()), description: 'Their decisions are missing.' },
    ({ unreachableNodeIds }) => unreachableNodeIds,
  ],
  only_own_networks: [
    Type.Boolean({
      description: 'The caller is a member or has a narrowed token, whether or not that hid any.',
    }),
    ({ isConfined }) => isConfined,
  ],
})

export const listDhcpDecisions = defineRoute({
  method: 'GET',
  paths: ['/api/v1/dhcp/decisions'],
  id: 'listDhcpDecisions',
  tag: 'DHCP',
  summary: 'List what DHCP clients were answered, and why',
  description:
    'Each node keeps its last 10,000 decisions in memory. Without a majority, the read falls back to level=none.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  query: Type.Object({
    mac: Type.Optional(Type.String({ maxLength: 64, description: 'In any notation.' })),
    network_id: Type.Optional(idSchema('net-7')),
    limit: Type.Optional(Type.Integer({ minimum: 1, maximum: LIMIT_MAX, default: LIMIT })),
    hostname: Type.Optional(
      Type.String({
        minLength: 1,
        maxLength: 255,
        description: 'Its first label counts, in any case.',
      }),
    ),
    failures: Type.Optional(
      Type.Boolean({
        description:
          'Only packets that got a NAK, or that wanted an answer and got none from any node.',
      }),
    ),
    per: Type.Optional(
      Type.String({
        enum: ['node', 'packet'],
        default: 'node',
        description:
          'packet gives one row for each: that of the node that answered, or else the most telling.',
      }),
    ),
  }),
  answers: { 200: { description: 'Newest first.', schema: Decisions.schema } },
  handle: async (call, { query }) => {
    const mac = query.mac === undefined ? null : parseMac(query.mac.trim())
    if (query.mac !== undefined && mac === null)
      throw invalidValueError('mac', query.mac, 'it must be a MAC address like aa:bb:cc:dd:ee:ff')
    await awaitAnyRead(call)
    const networkIds = query.network_id === undefined ? null : [networkIdOf(call, query.network_id)]
    const question = {
      mac,
      networkIds,
      limit: query.limit ?? LIMIT,
      hostname: query.hostname === undefined ? null : plainHostname(query.hostname.trim()),
      onlyFailures: query.failures ?? false,
      per: query.per === 'packet' ? 'packet' : 'node',
    } as const
    return {
      status: 200,
      body: Decisions.toJson(await gatherDecisions(call.access, question), call),
    }
  },
})

/** A lost majority is one of the reasons that the caller looks for. */
async function awaitAnyRead({ access, consistency, timeoutMs }: Call): Promise<void> {
  try {
    await access.read(consistency, Math.min(timeoutMs, MAJORITY_WAIT_MS))
  } catch (error) {
    if (!(error instanceof GatewayError)) throw error
    await access.read({ ...consistency, level: 'none' })
  }
}

/** @throws ApiError 404 */
function networkIdOf(call: Call, id: string): number {
  return (call.view.reads.network(requireId('Network', id)) ?? notFound('Network', id)).id
}
