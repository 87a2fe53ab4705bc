// GET /api/v1/search: finds addresses, ranges, VLANs, networks, sites, VRFs, numbers and DNS data by address, part of a name, MAC or CIDR.

import { Type } from '@sinclair/typebox'
import type { Network, Range as RangeRow, Vrf } from '../../../../ledger/index.js'
import {
  allPages,
  labelTextsOf,
  matchesTerms,
  type NetworkCandidates,
  networksForTerms,
  networksIn,
  networksOf,
  onlyWord,
  type Reads,
  type SearchIndexResult,
  type SearchTerms,
  searchableRange,
  searchTerms,
  visitInSlices,
} from '../../../../service/index.js'
import { addExactTexts } from '../../../answer/large-counts.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { nextPageHeaders } from '../../../lists/lists.js'
import { formatNumberId, requireId } from '../../../request/ids.js'
import { ERROR_CLAUSE } from '../../../request/validation.js'
import { type Answer, defineRoute, type Route } from '../../../route.js'
import { Range } from '../addresses/range-view.js'
import { isForHosts } from '../networks/network-tree-search.js'
import { findAddresses } from './search-addresses.js'
import { findFormer, findRecords, findZones, type SomeResults } from './search-names.js'
import { findPrefix } from './search-prefix.js'
import {
  networkFields,
  type Result,
  resultKinds,
  SearchResult,
  siteField,
  writeResult,
} from './search-results.js'
import { findNumbers, findVrfs } from './search-routing.js'
import { findSites } from './search-sites.js'
import { networkMatcher, searchText } from './search-text.js'

const LIMIT_MAX = 100
const LIMIT_DEFAULT = 20
/** The others are found only on request: programs expect a VRF in each result, and these kinds. */
const KINDS_DEFAULT = 'address,range,network'
/** Further sites and VRFs come last, so that a word which many of them share does not crowd out the networks. */
const LEADING_MAX = 3
const NOTHING: SearchIndexResult<Result> = { rows: [], total: 0, totalIsExact: true }
const NONE: SomeResults = { rows: [], isCut: false }

const search = defineRoute({
  method: 'GET',
  paths: ['/api/v1/search'],
  id: 'search',
  tag: 'Search',
  summary: 'Find addresses, ranges and networks',
  description:
    'Every word must match, in any order, part of an address, name, MAC, description, custom field, CIDR, VRF or tag. Addresses and MACs may be pasted in any notation; `vlan 10` finds what is in that VLAN. A full DNS name finds its addresses. The kind `former` is an address that the whole name or MAC once had. The kind `prefix` says whether a CIDR that is not a network is free, and names the network around it. The kind `vrf` is found by its name, description, route distinguisher or route targets, and `number` is an allocated AS number, VNI, route target or route distinguisher. An exact address match comes first, even if free; then other addresses, including those that start with the text; then the other kinds. If there are too many, addresses get half the limit. The header `X-Total-Count` counts all results, `X-Total-Is-Minimum: true` says that there may be more, and `Link` leads to the next page.',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    q: searchText,
    limit: Type.Optional(
      Type.Integer({ minimum: 1, maximum: LIMIT_MAX, description: `Default ${LIMIT_DEFAULT}.` }),
    ),
    network: Type.Optional(
      Type.String({
        maxLength: 64,
        examples: ['net-1'],
        description: 'Only addresses of this network.',
      }),
    ),
    kinds: Type.Optional(
      Type.String({
        pattern: `^(${resultKinds.join('|')})(,(${resultKinds.join('|')}))*$`,
        description: `Comma-separated: ${resultKinds.join(', ')}. Default ${KINDS_DEFAULT}.`,
        examples: ['vlan,network'],
        [ERROR_CLAUSE]: `it must be a comma-separated list of ${resultKinds.join(', ')}`,
      }),
    ),
    cursor: Type.Optional(
      Type.String({
        pattern: '^\\d{1,9}-\\d{1,9}$',
        description: 'Where the page starts, from the Link header of the page before.',
        [ERROR_CLAUSE]: 'it must come from a Link header sent by this server',
      }),
    ),
  }),
  sends: ['X-Total-Count', 'X-Total-Is-Minimum'],
  answers: { 200: { description: 'Best match first.', schema: listOf(SearchResult) } },
  handle: async (call, { query }) => {
    const { q, limit = LIMIT_DEFAULT } = query
    const [addressesSent = 0, othersSent = 0] = query.cursor?.split('-').map(Number) ?? []
    const networkId = query.network === undefined ? null : requireId('Network', query.network)
    const kinds = new Set((query.kinds ?? KINDS_DEFAULT).split(','))
    const terms = searchTerms(q)
    const wants = (kind: string) => networkId === null && kinds.has(kind)
    const needsNetworks = wants('range') || wants('network')
    const candidates = needsNetworks ? await networksForTerms(call.access, terms) : null
    const ranges = wants('range') ? await findRanges(call, terms, candidates) : []
    const vlans = wants('vlan') ? await findVlans(call, terms) : []
    const networks = wants('network') ? await findNetworks(call, terms, candidates) : []
    const zones = wants('zone') ? findZones(call, terms) : []
    const records = wants('record') ? await findRecords(call, terms) : NONE
    const former = wants('former') ? await findFormer(call, q) : NONE
    const sites = wants('site') ? await findSites(call, terms) : []
    const prefixes = wants('prefix') ? await findPrefix(call, q) : []
    const vrfs = wants('vrf') ? await findVrfs(call, q) : []
    const numbers = wants('number') ? await findNumbers(call, q) : []
    const isNetwork = onlyWord(terms)?.type === 'cidr' && networks.length > 0
    // One more than the page holds shows whether another page follows.
    const count = addressesSent + limit + 1
    const addresses =
      kinds.has('address') && !isNetwork
        ? await findAddresses(call, { q, networkId, count })
        : NOTHING
    const page = { addressesSent, othersSent, limit }
    const others = [
      ...sites.slice(0, LEADING_MAX),
      ...vrfs.slice(0, LEADING_MAX),
      ...numbers,
      ...ranges,
      ...vlans,
      ...networks,
      ...prefixes,
      ...zones,
      ...records.rows,
      ...former.rows,
      ...sites.slice(LEADING_MAX),
      ...vrfs.slice(LEADING_MAX),
    ]
    const isCut = !addresses.totalIsExact || records.isCut || former.isCut
    return answerPage(call, { addresses, others, isCut }, page)
  },
})

type Found = {
  readonly addresses: SearchIndexResult<Result>
  readonly others: readonly Result[]
  readonly isCut: boolean
}
type Page = { readonly addressesSent: number; readonly othersSent: number; readonly limit: number }

/** Shares the limit between addresses and the other kinds, so that neither crowds out the other. */
function answerPage(call: Call, found: Found, { addressesSent, othersSent, limit }: Page): Answer {
  const addressesLeft = found.addresses.rows.slice(addressesSent)
  const othersLeft = found.others.slice(othersSent)
  const addresses = addressesLeft.slice(
    0,
    Math.max(Math.ceil(limit / 2), limit - othersLeft.length),
  )
  const others = othersLeft.slice(0, limit - addresses.length)
  const headers = ['X-Total-Count', String(found.addresses.total + found.others.length)]
  if (found.isCut) headers.push('X-Total-Is-Minimum', 'true')
  if (addressesLeft.length + othersLeft.length > limit) {
    const cursor = `${addressesSent + addresses.length}-${othersSent + others.length}`
    headers.push(...nextPageHeaders(call, cursor, limit))
  }
  const rows = [...addresses, ...others].map(write => write())
  return { status: 200, body: `[${rows.join(',')}]`, headers }
}

async function findNetworks(
  call: Call,
  terms: SearchTerms,
  candidates: NetworkCandidates,
): Promise<Result[]> {
  const { reads } = call.view
  const matches = networkMatcher(terms)
  const found: Result[] = []
  await visitInSlices(
    call.access,
    networksOf(reads, reads.vrfs(), candidates),
    ([vrf, network]) => {
      if (!matches(network, vrf, labelTextsOf(network, reads))) return
      found.push(() => {
        const free = reads.figures(network.id)?.available ?? 0n
        return writeResult({
          kind: 'network',
          ...networkFields(network, vrf),
          ...siteField(reads, network),
          ...addExactTexts({ free }),
          for_hosts: isForHosts(call, network),
        })
      })
    },
  )
  return found
}

/** Includes the ranges outside every network. */
async function findRanges(
  call: Call,
  terms: SearchTerms,
  candidates: NetworkCandidates,
): Promise<Result[]> {
  const { reads } = call.view
  const found: Result[] = []
  await visitInSlices(call.access, rangesIn(reads, candidates), ([vrf, network, range]) => {
    if (range === null || !matchesTerms(searchableRange(range), terms)) return
    found.push(() =>
      writeResult({
        kind: 'range',
        ...networkFields(network, vrf),
        ...siteField(reads, network, range.tags),
        range: Range.toObject(range, reads),
      }),
    )
  })
  return found
}

/** Yields null for each network too, so that a long row of networks without ranges can be interrupted. */
function* rangesIn(
  reads: Reads,
  candidates: NetworkCandidates,
): Generator<readonly [Vrf, Network, RangeRow | null]> {
  for (const vrf of reads.vrfs())
    for (const networks of [
      networksIn(reads, vrf.id, candidates),
      reads.plan.outsideNetworks(vrf.id),
    ])
      for (const network of networks)
        for (const range of [null, ...reads.plan.rangesOf(network.id)]) yield [vrf, network, range]
}

/** The VLAN that the search names, from each pool that has it. */
async function findVlans(call: Call, { words, vlanId }: SearchTerms): Promise<Result[]> {
  if (vlanId === null || words.length > 0) return []
  const { reads } = call.view
  const found: Result[] = []
  const pools = allPages(page => reads.numberPoolPage(['vlan'], page))
  await visitInSlices(call.access, pools, pool => {
    const claim = reads.numberAt(pool.id, vlanId)
    if (claim === null) return
    const { id, name, description } = claim
    const vlan = { id: formatNumberId(id), pool: pool.name, number: vlanId, name }
    const site = () =>
      siteField(
        reads,
        null,
        [claim, pool].flatMap(({ details }) => details?.tags ?? []),
      )
    found.push(() =>
      writeResult({ kind: 'vlan', ...networkFields(null, null), ...site(), description, vlan }),
    )
  })
  return found
}

export const searchRoutes: readonly Route[] = [search]
