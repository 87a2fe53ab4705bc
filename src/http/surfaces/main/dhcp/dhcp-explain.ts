// GET /api/v1/dhcp/explain: what a DHCP client would be answered, and why.
import { type Static, Type } from '@sinclair/typebox'
import {
  type Allocation,
  DEFAULT_VRF_ID,
  formatCidr,
  type Network,
  parseAddress,
  parseMac,
  type SharedWires,
  WITH_MAC_MAX,
  wirePlaceOf,
} from '../../../../ledger/index.js'
import {
  becauseIt,
  bytesOfText,
  codeOfOption,
  commaSeparated,
  type Why,
} from '../../../../lib/index.js'
import {
  answeringAt,
  answeringNetwork,
  explainClient,
  type SupposedClient,
  supposedWires,
} from '../../../../service/index.js'
import { ApiError, invalidValueError } from '../../../answer/api-error.js'
import { idSchema } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { notFound, requireId } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'
import { named } from '../addresses/found-allocations.js'
import { Explanation } from './dhcp-explanation-view.js'

const CODE_MAX = 254
const NAMED_MAX = 5

const text = (description: string, maxLength = 255) =>
  Type.Optional(Type.String({ minLength: 1, maxLength, description }))
const short = (description: string) =>
  Type.Optional(Type.Integer({ minimum: 0, maximum: 0xffff, description }))

const Query = Type.Object({
  client: Type.String({
    minLength: 1,
    maxLength: 255,
    description: 'A MAC in any notation, or the host name of an allocation that has one.',
    examples: ['52:54:00:12:34:56'],
  }),
  network_id: Type.Optional({
    ...idSchema('net-1'),
    description:
      'Where it asks. Default: at the relay, or in the only network in which it has an address.',
  }),
  vendor_class: text('Option 60, such as PXEClient.'),
  user_class: text('Option 77, such as iPXE.'),
  arch: short('Option 93: 0 is BIOS, 7 UEFI, 11 ARM64, 16 HTTP boot.'),
  hostname: text('Option 12, as the client sends it.'),
  client_id: text(
    "Option 61 in hex, or none. Default: that of the MAC's lease, if it has just one.",
    765,
  ),
  request: text('Option 55: codes or names, with commas. Default: all.', 2000),
  max_size: short('Option 57. Default: 576 bytes.'),
  requested_ip: text('Option 50.'),
  relay: text("The relay's address in the network."),
  circuit_id: text('Of option 82: a text, or bytes such as 0x0004000a.', 256),
  remote_id: text('Likewise.', 256),
  take_over: Type.Optional(
    Type.Boolean({
      description: 'Answer as after a take-over. Default: if one waits, and DHCP is not on there.',
    }),
  ),
})
type Query = Static<typeof Query>

export const explainDhcpClient = defineRoute({
  method: 'GET',
  paths: ['/api/v1/dhcp/explain'],
  id: 'explainDhcpClient',
  tag: 'DHCP',
  summary: 'Show what a DHCP client would be answered, and why',
  description:
    'Nothing is offered, probed or recorded. It also works before a take-over, and for a scope that is switched off.',
  permission: 'read',
  scoped: true,
  reads: 'in-handler',
  tagged: false,
  query: Query,
  answers: { 200: { description: 'The offer, or why there is none.', schema: Explanation.schema } },
  handle: async (call, { query }) => {
    const sent = sentBy(query)
    await call.awaitRead()
    const wires = await supposedWires(call.access)
    const { mac, network } = await findClient(
      call,
      query,
      placeAsked(call, query, sent.relay, wires),
    )
    const { relay } = sent
    const wire = wires.of(network.id)
    const spans = [
      ...(wire?.networks ?? [network]).map(one => wirePlaceOf(formatCidr(one))),
      ...(wire?.places ?? []),
    ]
    if (relay !== undefined && !spans.some(({ first, last }) => first <= relay && relay <= last))
      throw invalidValueError('relay', query.relay, `it is not in ${formatCidr(network)}`)
    const asked = { network, wire, takeOver: query.take_over }
    const explanation = explainClient(call.access, { mac, ...sent }, asked)
    return { status: 200, body: Explanation.toJson(explanation ?? noScope(call, network)) }
  },
})

/** @throws ApiError 400 */
function sentBy(query: Query): Omit<SupposedClient, 'mac'> {
  const address = (field: 'requested_ip' | 'relay'): number | undefined => {
    if (query[field] === undefined) return undefined
    const parsed = parseAddress(query[field])
    if (parsed?.family === 4) return Number(parsed.value)
    throw invalidValueError(field, query[field], becauseIt('ipv4'))
  }
  return {
    clientId: query.client_id === undefined ? undefined : clientIdOf(query.client_id),
    hostname: query.hostname,
    vendorClass: query.vendor_class,
    userClass: query.user_class,
    architecture: query.arch,
    wanted: query.request === undefined ? undefined : commaSeparated(query.request).map(codeOf),
    sizeMax: query.max_size,
    requested: address('requested_ip'),
    relay: address('relay'),
    circuitId: relayIdOf('circuit_id', query.circuit_id),
    remoteId: relayIdOf('remote_id', query.remote_id),
  }
}

function relayIdOf(field: string, given: string | undefined): Buffer | undefined {
  if (given === undefined) return undefined
  const bytes =
    /^0x(?:[\da-f]{2}:?)+$/i.test(given) || !/^0x/i.test(given) ? bytesOfText(given) : null
  if (bytes !== null && bytes.length <= 255) return bytes
  throw invalidValueError(
    field,
    given,
    'it must be a text such as port7, or bytes such as 0x0004000a',
  )
}

function clientIdOf(given: string): string | null {
  if (given === 'none') return null
  if (/^(?:[\da-f]{2}[:-]?){2,255}$/i.test(given)) return given.replace(/[:-]/g, '').toLowerCase()
  throw invalidValueError(
    'client_id',
    given,
    becauseIt('client-id', { example: '01:52:54:00:12:34:56' }),
  )
}

function codeOf(word: string): number {
  const code = codeOfOption(word)
  if (code !== null && code >= 1 && code <= CODE_MAX) return code
  throw invalidValueError('request', word, becauseIt('option-code-or-name'))
}

type Found = { readonly mac: string; readonly network: Network }

/** Among what the caller may see. @throws ApiError 400, 404 */
async function findClient(call: Call, { client }: Query, asked: Network | null): Promise<Found> {
  const mac = parseMac(client.trim())
  if (mac !== null && asked !== null) return { mac, network: asked }
  const rows: readonly Allocation[] =
    mac === null
      ? ((await named(call, client.trim()).next()).value ?? [])
      : call.view.reads.macPage(mac, null, WITH_MAC_MAX)
  const found = new Map<string, Found>()
  for (const { details, networkId, status } of rows) {
    const [its, network] = [mac ?? details?.mac, answeringNetwork(call.view, networkId)]
    if (its && network && status === 'allocated')
      found.set(`${its} in ${formatCidr(network)}`, { mac: its, network })
  }
  // A host may be asked about in a network where it has no address.
  const there = [...found].filter(([, { network }]) => network.id === asked?.id)
  const matches = there.length > 0 ? there : [...found]
  const [first] = matches.map(([, one]) => one)
  const refuse = (why: Why) => invalidValueError('client', client, why)
  if (first === undefined)
    throw refuse(mac === null ? becauseIt('client-unknown') : becauseIt('client-unserved'))
  if (matches.length === 1 || (asked && matches.every(([, one]) => one.mac === first.mac)))
    return { mac: first.mac, network: asked ?? first.network }
  const names = matches.slice(0, NAMED_MAX).map(([name]) => name)
  throw refuse(becauseIt('client-ambiguous', { clients: names.join(', ') }))
}

/** The scope of the network, or else of the relay. @returns null if the query names neither */
function placeAsked(
  call: Call,
  { network_id: id }: Query,
  relay: number | undefined,
  wires: SharedWires,
): Network | null {
  const { view } = call
  const naming = (address: number) => wires.naming(address)?.networks[0] ?? null
  if (id === undefined)
    return relay === undefined ? null : (answeringAt(view, relay) ?? naming(relay))
  const network = view.reads.network(requireId('Network', id)) ?? notFound('Network', id)
  const isServable = network.family === 4 && network.vrfId === DEFAULT_VRF_ID
  const found =
    answeringNetwork(view, network.id) ?? (isServable ? naming(Number(network.first)) : null)
  return found ?? noScope(call, network)
}

/** A member is told the same whether or not a hidden scope lies around her network. */
function noScope({ access }: Call, network: Network): never {
  const seen = access.visibility === null ? '' : ' that you may see'
  throw new ApiError(404, 'dhcp-is-off', `No DHCP scope${seen} serves ${formatCidr(network)}.`)
}
