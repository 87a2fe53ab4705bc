// GET /api/v1/networks: all networks of a VRF, or those that match the filters.

import { Type } from '@sinclair/typebox'
import {
  DEFAULT_VRF_NAME,
  formatCidr,
  type Network,
  type NetworkFilter,
  type Vrf,
} from '../../../../ledger/index.js'
import { DEFAULT_STATUS, statusOf } from '../../../../lib/index.js'
import {
  networksWithWords,
  type PageRequest,
  type Reads,
  visitInSlices,
} from '../../../../service/index.js'
import { listOf } from '../../../answer/schema-parts.js'
import type { Call } from '../../../call.js'
import { answerList, inMemoryList, pageParameters, pageRequestOf } from '../../../lists/lists.js'
import { searchWords } from '../../../lists/text-search.js'
import { PAGE_LIMIT_MAX } from '../../../options.js'
import { notFound } from '../../../request/ids.js'
import { defineRoute } from '../../../route.js'
import { networksWithCidr, vrfsNamed } from '../addresses/lookups.js'
import * as schemas from '../schemas.js'
import * as views from '../views.js'
import { type NetworkFilterBody, networkConditions, networkFilterOf } from './network-filter.js'
import { storedValue } from './network-labels.js'
import { directLookupOf, hasWords, NetworkSelection } from './network-selection.js'

const PROBES_MAX = 4
/** Lets a small page get past a run of networks that do not match. */
const PROBE_EXTRA_ROWS = 16
const WHOLE_LIST: PageRequest = { afterId: 0, limit: Number.POSITIVE_INFINITY }

export const listNetworks = defineRoute({
  method: 'GET',
  paths: ['/api/v1/networks'],
  id: 'listNetworks',
  tag: 'Networks',
  summary: 'List networks',
  permission: 'read',
  scoped: true,
  reads: true,
  query: Type.Object({
    vrf: Type.Optional({
      ...schemas.vrfName,
      description: 'Default: `default`, or all VRFs if a tenant, site or role is given.',
    }),
    cidr: Type.Optional(
      Type.String({
        maxLength: 64,
        description: 'Only networks with this CIDR, in all VRFs or the one named.',
      }),
    ),
    ...networkConditions,
    inherited: Type.Optional(
      Type.Boolean({
        description: 'false: leaves out the networks that only inherit the tenant or site.',
      }),
    ),
    ...NetworkSelection.properties,
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Networks.', schema: listOf(views.Network.schema) } },
  handle: async (call, { query }) => {
    const { reads, scans } = call.view
    const render = (network: Network) =>
      views.Network.toJson(network, { reads: call.view.reads, isListed: true })
    const filter = filterOf(call, query)
    const options = { inherited: query.inherited !== false }
    const isPaged = (query.limit ?? query.cursor) !== undefined
    const isBroadPage = isPaged && hasAny(query, networkConditions) && isBroad(filter)
    if (isBroadPage || hasLabel(filter) || hasAny(query, NetworkSelection.properties)) {
      const page = isPaged ? pageRequestOf(call, query) : WHOLE_LIST
      return answerList(
        call,
        query,
        inMemoryList(await selectNetworks(call, query, filter, page), render),
      )
    }
    if (query.cidr !== undefined) {
      const inAnyVrf = await networksWithCidr(call, query.cidr, query.vrf)
      const matches = inAnyVrf.flatMap(({ vrfId }) => {
        const { reads } = call.view
        const vrf = reads.vrf(vrfId)?.name ?? ''
        return reads.plan.networksMatching({ ...filter, vrf }, options)
      })
      return { status: 200, body: `[${matches.map(render).join(',')}]` }
    }
    const vrf = reads.vrfNamed(query.vrf ?? DEFAULT_VRF_NAME)
    if (vrf === null && query.vrf !== undefined) return notFound('VRF', query.vrf)
    if (hasAny(query, networkConditions)) {
      const matches = reads.plan.networksMatching(filter, options)
      return answerList(call, query, inMemoryList(inIdOrder(matches), render))
    }
    // A caller from whom the default VRF is hidden did not ask for it by name.
    if (vrf === null) return { status: 200, body: '[]' }
    return answerList(call, query, {
      idOf: network => network.id,
      render,
      page: page => reads.networkPage(vrf.id, page),
      // Batches that have already arrived would otherwise be rendered without a pause.
      async *scan(signal) {
        for await (const batch of scans.networks(vrf.id, signal))
          yield* inMemoryList(batch, render).scan(signal)
      },
    })
  },
})

/** @throws ApiError 400, 404 */
function filterOf({ view: { reads } }: Call, query: NetworkFilterBody): NetworkFilter {
  const filter = networkFilterOf(query)
  if (filter.parentId !== null && reads.network(filter.parentId) === null)
    notFound('Network', query.parent ?? '')
  const label = (key: 'tenant' | 'site' | 'role') =>
    filter[key] && storedValue(key, filter[key], reads)
  return { ...filter, tenant: label('tenant'), site: label('site'), role: label('role') }
}

/** @returns in id order, up to a page of each VRF @throws ApiError 400, 404 */
async function selectNetworks(
  call: Call,
  query: NetworkSelection & NetworkFilterBody & { readonly inherited?: boolean },
  filter: NetworkFilter,
  { afterId, limit }: PageRequest,
): Promise<Network[]> {
  const { reads } = call.view
  const options = { inherited: query.inherited !== false }
  const lookUp = directLookupOf(query, reads)
  const words = searchWords(query.q)
  const withWords =
    lookUp === null && isBroad(filter) ? await networksWithWords(call.access, words) : null
  const candidatesIn = ({ id, name: vrf }: Vrf): Iterable<Network> => {
    const matching = (cidr: string | null) =>
      reads.plan.networksMatching({ ...filter, vrf, cidr }, options)
    const meetsFilter = (network: Network): boolean =>
      matching(filter.cidr ?? formatCidr(network))[0]?.id === network.id
    if (lookUp !== null) return inIdOrder(lookUp(id).filter(meetsFilter))
    if (!isBroad(filter)) return inIdOrder(matching(filter.cidr))
    if (withWords !== null)
      return inIdOrder(withWords.get(id) ?? []).filter(network => matchesBroadly(network, filter))
    return broadMatches(reads, id, filter, { afterId, limit })
  }
  const leavesDefaultVrf =
    (query.all_vrfs ?? hasLabel(filter)) ||
    (query.vrf ?? query.ids ?? query.cidr ?? filter.parentId) !== null
  const vrfs = vrfsNamed(call, query.vrf).filter(
    ({ name }) => leavesDefaultVrf || name === DEFAULT_VRF_NAME,
  )
  const found: Network[] = []
  function* candidates(): Generator<Network | null> {
    for (const vrf of vrfs) {
      const enough = found.length + limit
      for (const network of candidatesIn(vrf)) {
        if (found.length >= enough) break
        yield network
      }
      // Many VRFs without a candidate need pauses too.
      yield null
    }
  }
  await visitInSlices(call.access, candidates(), network => {
    if (network !== null && network.id > afterId && hasWords(network, words, reads))
      found.push(network)
  })
  return inIdOrder(found)
}

/** A tenant, site or role means its networks in every VRF. */
function hasLabel({ tenant, site, role }: NetworkFilter): boolean {
  return (tenant ?? site ?? role) !== null
}

/** Whether it asks for no more than a family and the default status, which have no index. */
function isBroad({ vrf: _vrf, family: _family, status, tags, ...others }: NetworkFilter): boolean {
  const hasIndexed = tags.length > 0 || Object.values(others).some(value => value !== null)
  return !hasIndexed && (status ?? DEFAULT_STATUS) === DEFAULT_STATUS
}

function matchesBroadly({ family, tags }: Network, filter: NetworkFilter): boolean {
  return (
    family === (filter.family ?? family) &&
    (filter.status === null || statusOf(tags) === filter.status)
  )
}

/** In id order. The next few rows usually fill the page; if not, going through all is faster in memory. */
function* broadMatches(
  reads: Reads,
  vrfId: number,
  filter: NetworkFilter,
  page: PageRequest,
): Generator<Network> {
  const matches = (network: Network): boolean => matchesBroadly(network, filter)
  const limit = Math.min(page.limit + PROBE_EXTRA_ROWS, PAGE_LIMIT_MAX)
  let { afterId } = page
  for (let probe = 0; probe < PROBES_MAX; probe++) {
    const rows = reads.networkPage(vrfId, { afterId, limit })
    yield* rows.filter(matches)
    if (rows.length < limit) return
    afterId = rows.at(-1)?.id ?? afterId
  }
  for (const network of inIdOrder(reads.networksInTreeOrder(vrfId)))
    if (network.id > afterId && matches(network)) yield network
}

function hasAny(query: object, parameters: object): boolean {
  return Object.keys(parameters).some(name => Reflect.get(query, name) !== undefined)
}

function inIdOrder(networks: Iterable<Network>): Network[] {
  return [...networks].sort((a, b) => a.id - b.id)
}
