// The NetBox-compatible API, for pynetbox, Ansible's netbox.netbox and the Terraform provider.
// It has its own OpenAPI document.
import { lazy } from '../../../lib/index.js'
import { plainIdFormat } from '../../request/ids.js'
import type { Route } from '../../route.js'
import type { Surface } from '../../surface.js'
import { addressRoutes } from './addresses/ip-addresses.js'
import { rangeRoutes } from './addresses/ip-ranges.js'
import { availableRoutes } from './available.js'
import { catalogueRoutes, rirRoutes } from './catalogue.js'
import { changeLogRoutes } from './change-log/routes.js'
import { customFieldRoutes } from './custom-fields.js'
import { API_VERSION, discoveryRoutes } from './discovery.js'
import { ErrorBody, envelope } from './errors.js'
import { withHostInterfaces } from './inventory/host-interfaces.js'
import { inventoryRoutes } from './inventory/inventory.js'
import { prometheusRoutes } from './inventory/prometheus.js'
import { aggregateRoutes } from './networks/aggregates.js'
import { prefixRoutes } from './networks/prefixes.js'
import { vrfRoutes } from './networks/vrfs.js'
import { asnRoutes } from './pools/asns.js'
import { availableNumberRoutes } from './pools/available-numbers.js'
import { vlanRoutes } from './pools/vlans.js'
import { tokenRoutes } from './tokens.js'

/** Opens the routes to confined callers, whose view of the state shows only their scope. */
const scoped = (routes: readonly Route[]) =>
  routes.map((route): Route => ({ ...route, scoped: true }))
/** For what no grant can change. */
const scopedReads = (routes: readonly Route[]) =>
  routes.map((route): Route => (route.permission === 'read' ? { ...route, scoped: true } : route))

/** Their schemas take a tenth of a node's start, and most nodes never need them. */
const allRoutes = lazy((): readonly Route[] => [
  ...scoped(availableRoutes),
  ...scoped(addressRoutes()).map(withHostInterfaces),
  ...scoped(prefixRoutes()),
  ...scoped(rangeRoutes()),
  ...scopedReads(vrfRoutes()),
  ...scopedReads(catalogueRoutes()),
  ...rirRoutes(),
  ...scoped(availableNumberRoutes),
  ...scoped(vlanRoutes()),
  ...scoped(asnRoutes()),
  ...aggregateRoutes(),
  ...scopedReads(customFieldRoutes()),
  ...scoped(changeLogRoutes()),
  ...scoped(tokenRoutes),
  ...prometheusRoutes,
  ...inventoryRoutes().map(withHostInterfaces),
  ...discoveryRoutes(() => netboxSurface),
])

export const netboxSurface: Surface = {
  name: 'netbox',
  // Other paths under /api belong to the server's other APIs.
  prefixes: [
    '/api/',
    '/api/status',
    '/api/schema',
    '/api/core',
    '/api/ipam',
    '/api/tenancy',
    '/api/dcim',
    '/api/extras',
    '/api/virtualization',
    '/api/plugins',
    '/api/users/tokens',
  ],
  tags: [],
  get routes() {
    return allRoutes()
  },
  // Error messages use plain numeric ids, without prefixes such as `net-`.
  idFormat: plainIdFormat,
  signIn: 'as-configured',
  headers: ['API-Version', API_VERSION],
  // NetBox clients send `Authorization: Token …`.
  takesTokenScheme: true,
  // Messages are always in English.
  localizesMessages: false,
  // No overrides of the default HTTP statuses for refusals.
  statusOverrides: {},
  errorSchema: ErrorBody,
  envelope,
}
