// GET /api/v1/search: finds addresses and networks by address, part of a name, MAC or CIDR. An address's "occupant" is
// whatever takes it up: an allocation, hold, reservation or gateway.

import { Type } from '@sinclair/typebox'
import {
  type Address,
  DEFAULT_VRF_ID,
  formatAddress,
  formatCidr,
  type Network,
  type Vrf,
} from '../../../ledger/index.js'
import {
  networksOf,
  type Occupant,
  type OtherVrfQuery,
  rangeOfOccupant,
  useOfAddress,
  type View,
  visitInSlices,
} from '../../../service/index.js'
import { jsonWriter } from '../../answer/json-writer.js'
import { listOf, noExtraFields, stringOrNull } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { withSignal } from '../../call-signal.js'
import { requestedTags } from '../../lists/tag-filter.js'
import { formatId, requireId } from '../../request/ids.js'
import { defineRoute, type Route } from '../../route.js'
import { addressIn, isCidr, networkMatcher, searchText } from './search-text.js'
import { presentTaken, TakenAddress } from './taken-address.js'
import { networkCidr, networkId, networkVrf } from './views.js'

const LIMIT_MAX = 100
const LIMIT_DEFAULT = 20

const SearchResult = Type.Object(
  {
    kind: Type.String({ enum: ['address', 'network'] }),
    network_id: networkId,
    cidr: networkCidr,
    vrf: networkVrf,
    description: stringOrNull,
    location: Type.Union([Type.String(), Type.Null()], { description: "The network's location." }),
    free: Type.Optional(Type.Integer({ description: 'Free addresses; networks only.' })),
    ip: Type.Optional(Type.String({ description: 'For addresses only, used or free.' })),
    taken: Type.Optional(
      Type.Union([TakenAddress, Type.Null()], { description: 'What uses it; null if free.' }),
    ),
  },
  { title: 'SearchResult', ...noExtraFields },
)
const write = jsonWriter(SearchResult)

const search = defineRoute({
  method: 'GET',
  paths: ['/api/v1/search'],
  id: 'search',
  tag: 'Networks',
  summary: 'Find addresses and networks',
  description:
    'Every word must match, in any order, part of an address, name, MAC (any notation), description, CIDR, VRF or tag. An address may be pasted with a scheme, port or path. An exact address match comes first, even if free; then other addresses, including those that start with the text; then networks. If there are too many, each kind gets half the limit.',
  permission: 'read',
  reads: true,
  query: Type.Object({
    q: searchText,
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: LIMIT_MAX, description: `Default ${LIMIT_DEFAULT}.` }),
    ),
    network: Type.Optional(
      Type.String({ maxLength: 30, description: 'Only addresses of the network with this id.' }),
    ),
  }),
  answers: { 200: { description: 'Best match first.', schema: listOf(SearchResult) } },
  handle: async (call, { query }) => {
    await call.awaitRead()
    const limit = query.limit ?? LIMIT_DEFAULT
    if (query.network !== undefined) {
      const networkId = requireId('Network', query.network)
      return searchAnswer(
        await matchingAddresses(call, { text: query.q, networkId, limit }),
        [],
        limit,
      )
    }
    const address = addressIn(query.q)
    const networks = await matchingNetworks(call, query.q)
    if (isCidr(query.q) && networks.length > 0) return searchAnswer([], networks, limit)
    const found = address === null ? [] : await exactMatches(call, address)
    const text = address === null ? query.q : formatAddress(address.family, address.value)
    // Also match by prefix: a user who typed .10 may be about to type .100.
    if (found.length === 0 || text === query.q.trim().toLowerCase())
      found.push(...(await matchingAddresses(call, { text, networkId: null, limit }, address)))
    return searchAnswer(found, networks, limit)
  },
})

/** Shares the limit between addresses and networks, so that neither crowds out the other. */
function searchAnswer(addresses: readonly string[], networks: readonly string[], limit: number) {
  const addressesMax = Math.max(Math.ceil(limit / 2), limit - networks.length)
  const found = [...addresses.slice(0, addressesMax), ...networks]
  return { status: 200, body: `[${found.slice(0, limit).join(',')}]` }
}

/** Looks up the address and its occupant in each VRF. */
async function exactMatches(call: Call, address: Address): Promise<string[]> {
  const { reads } = call.view
  const found: string[] = []
  await visitInSlices(call.access, reads.vrfs(), vrf => {
    const use = useOfAddress(reads, vrf.id, address)
    if (use === null) return
    const taken = use.occupant && presentTaken(use.occupant)
    const ip = formatAddress(address.family, address.value)
    found.push(write({ kind: 'address', ...networkFields(use.network, vrf), ip, taken }))
  })
  return found
}

/** @param exactMatch an address already in the results; occupants that cover it are skipped */
async function matchingAddresses(
  call: Call,
  query: OtherVrfQuery,
  exactMatch: Address | null = null,
): Promise<string[]> {
  const { reads } = call.view
  const rows = await withSignal(call, signal => matchingOccupants(call.view, query, signal))
  return rows.flatMap(row => {
    const { first, last } = rangeOfOccupant(row)
    if (exactMatch !== null && first <= exactMatch.value && exactMatch.value <= last) return []
    const network = reads.network(networkIdOf(row))
    const vrf = network === null ? null : reads.vrf(network.vrfId)
    if (network === null || vrf === null) return []
    const taken = presentTaken(row)
    return [write({ kind: 'address', ...networkFields(network, vrf), ip: taken.ip, taken })]
  })
}

/**
 * Queries the search index: `finder.addresses` covers the default VRF and comes first, `finder.searchOtherVrfs` the others.
 * `isClaimed` leaves out gateways, which would match on their network's text and so repeat that network's result.
 */
async function matchingOccupants(
  { finder, reads }: View,
  query: OtherVrfQuery,
  signal: AbortSignal,
): Promise<readonly Occupant[]> {
  const { networkId, limit, text } = query
  const vrfId = networkId === null ? null : (reads.network(networkId)?.vrfId ?? DEFAULT_VRF_ID)
  if (vrfId !== null && vrfId !== DEFAULT_VRF_ID) return finder.searchOtherVrfs(query, signal)
  const filters = { fields: [], tags: [], status: null, isClaimed: true } as const
  const order = { order: 'ip_address', descending: false, skip: 0 } as const
  const { rows: textMatches } = await finder.addresses({ ...query, ...filters, ...order }, signal)
  // If there is room for more results, also try the text as a list of tags.
  const tags = textMatches.length >= limit ? [] : requestedTags(text)
  const tagMatches =
    tags.length === 0
      ? []
      : (await finder.addresses({ ...query, ...filters, ...order, text: null, tags }, signal)).rows
  const seen = new Set(textMatches.map(row => rangeOfOccupant(row).first))
  const rows = [...textMatches, ...tagMatches.filter(row => !seen.has(rangeOfOccupant(row).first))]
  if (vrfId !== null || rows.length >= limit) return rows.slice(0, limit)
  return [
    ...rows,
    ...(await finder.searchOtherVrfs({ ...query, limit: limit - rows.length }, signal)),
  ]
}

/** Networks that contain the address or match every word. */
async function matchingNetworks(call: Call, text: string): Promise<string[]> {
  const { reads } = call.view
  const matches = networkMatcher(text)
  const found: string[] = []
  await visitInSlices(call.access, networksOf(reads, reads.vrfs()), ([vrf, network]) => {
    if (found.length >= LIMIT_MAX || !matches(network, vrf)) return
    const free = reads.figures(network.id)?.available ?? 0n
    found.push(write({ kind: 'network', ...networkFields(network, vrf), free }))
  })
  return found
}

function networkFields(network: Network, vrf: Vrf) {
  const { id, description, subnet } = network
  const details = { description, location: subnet?.location ?? null }
  return { network_id: formatId.network(id), cidr: formatCidr(network), vrf: vrf.name, ...details }
}

function networkIdOf(occupant: Occupant): number {
  switch (occupant.kind) {
    case 'gateway':
      return occupant.network.id
    case 'reservation':
      return occupant.reservation.networkId ?? 0
    default:
      return occupant.allocation.networkId
  }
}

export const searchRoutes: readonly Route[] = [search]
