// GET /api/v1/networks: all networks of a VRF, or those that match the filters.

import { Type } from '@sinclair/typebox'
import { DEFAULT_VRF_NAME, type Network, type NetworkFilter } from '../../../ledger/index.js'
import { listOf } from '../../answer/schema-parts.js'
import type { Call } from '../../call.js'
import { answerList, type ListSource, pageParameters } from '../../lists/lists.js'
import { PAGE_LIMIT_MAX } from '../../options.js'
import { notFound } from '../../request/ids.js'
import { defineRoute } from '../../route.js'
import { networksWithCidr } from './lookups.js'
import { type NetworkFilterBody, networkConditions, networkFilterOf } from './network-filter.js'
import { storedValue } from './network-labels.js'
import * as schemas from './schemas.js'
import * as views from './views.js'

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
    vrf: Type.Optional(schemas.vrfName),
    cidr: Type.Optional(
      Type.String({
        maxLength: 64,
        description: 'Only networks with this CIDR, in all VRFs or the one named.',
      }),
    ),
    ...networkConditions,
    inherited: Type.Optional(
      Type.Boolean({ description: 'true: also networks that only inherit the tenant or site.' }),
    ),
    ...pageParameters(PAGE_LIMIT_MAX),
  }),
  answers: { 200: { description: 'Networks.', schema: listOf(views.Network.schema) } },
  handle: async (call, { query }) => {
    const { reads, scans } = call.view
    const render = (network: Network) =>
      views.Network.toJson(network, { reads: call.view.reads, isListed: true })
    const filter = filterOf(call, query)
    const options = { inherited: query.inherited === true }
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
    const list = { idOf: (network: Network) => network.id, render }
    if (Object.keys(networkConditions).some(name => Reflect.get(query, name) !== undefined)) {
      const matches = reads.plan.networksMatching(filter, options)
      return answerList(call, query, { ...list, ...inIdOrder(matches) })
    }
    // A caller from whom the default VRF is hidden did not ask for it by name.
    if (vrf === null) return { status: 200, body: '[]' }
    return answerList(call, query, {
      ...list,
      page: page => reads.networkPage(vrf.id, page),
      scan: signal => scans.networks(vrf.id, signal),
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

function inIdOrder(networks: readonly Network[]): Pick<ListSource<Network>, 'page' | 'scan'> {
  const found = networks.toSorted((a, b) => a.id - b.id)
  return {
    page: ({ afterId, limit }) => found.filter(({ id }) => id > afterId).slice(0, limit),
    async *scan() {
      for (let start = 0; start < found.length; start += PAGE_LIMIT_MAX)
        yield found.slice(start, start + PAGE_LIMIT_MAX)
    },
  }
}
