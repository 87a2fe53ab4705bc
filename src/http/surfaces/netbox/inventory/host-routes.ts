// The read-only endpoints under /api/virtualization/virtual-machines/.
import { DEFAULT_VRF_NAME } from '../../../../ledger/index.js'
import type { Call } from '../../../call.js'
import type { Route } from '../../../route.js'
import { contextOf } from '../context.js'
import { notFound } from '../errors.js'
import { isNegated, splitSuffix } from '../lists/filters.js'
import { presentSelectedFields } from '../lists/lists.js'
import {
  type ListQuery,
  listQuerySchema,
  rawQueryReader,
  readFieldSelection,
  readListQuery,
  searchParamsOf,
  selectionSchema,
} from '../lists/query.js'
import { pathId, schemasOf } from '../object-routes.js'
import { answerHostPage, findListedHost, HOSTS_MAX } from './host-list.js'
import { breakTemplates, hostKind } from './hosts.js'
import { declaredHostFilters, isInventoryPlugin, pluginFilters } from './inventory-plugin.js'

const base = {
  method: 'GET',
  tag: hostKind.nouns,
  reader: rawQueryReader,
  permission: 'read',
  reads: 'in-handler',
  body: null,
  bodyOptional: false,
} as const

export function hostListRoute(): Route {
  return {
    ...base,
    paths: [`/api/${hostKind.path}/`],
    id: 'virtualization_virtual_machines_list',
    summary: 'List the hosts that have a name',
    description: `Read only; at most ${HOSTS_MAX}. DHCP leases and unpublished names are left out. A negated filter excludes a host if any of its addresses matches.`,
    query: listQuerySchema(declaredHostFilters()),
    answers: { 200: { description: 'A page.', schema: schemasOf(hostKind).list } },
    handle: async (call, { query }) => {
      const listQuery = readHostQuery(call, searchParamsOf(query))
      await call.awaitRead()
      const context = contextOf(call)
      return answerHostPage(listQuery, context, host => [
        presentSelectedFields(hostKind, host, listQuery.part, context),
      ])
    },
  }
}

export function hostRoute(): Route {
  return {
    ...base,
    paths: [`/api/${hostKind.path}/:id/`],
    id: 'virtualization_virtual_machines_retrieve',
    summary: 'Read a host',
    query: selectionSchema,
    answers: { 200: { description: 'The host.', schema: schemasOf(hostKind).shown } },
    handle: async (call, { query }) => {
      await call.awaitRead()
      const context = contextOf(call)
      const host = await findListedHost(pathId(hostKind, call), context)
      if (host === null) throw notFound(hostKind.noun)
      const part = readFieldSelection(searchParamsOf(query))
      const shown = presentSelectedFields(hostKind, host, part, context)
      return { status: 200, body: breakTemplates(JSON.stringify(shown)) }
    },
  }
}

function readHostQuery(call: Call, parameters: URLSearchParams): ListQuery {
  const query = readListQuery(parameters)
  const filters = new Map(isInventoryPlugin(call) ? pluginFilters(query) : query.filters)
  const namesVrf = [...filters.keys()].some(
    parameter => splitSuffix(parameter)[0] === 'vrf' && !isNegated(parameter),
  )
  // The same CIDR in another VRF may belong to another team.
  if (filters.has('parent') && !namesVrf) filters.set('vrf', [DEFAULT_VRF_NAME])
  return { ...query, filters }
}
