// What Ansible's inventory reads: the hosts, their roles, and the lists of what is not kept here.
import type { Route } from '../../route.js'
import { roleKind } from './catalogue.js'
import { hostListRoute } from './host-list.js'
import { inventoryStubRoutes } from './inventory-stubs.js'
import { objectRoutes } from './object-routes.js'

export function inventoryRoutes(): readonly Route[] {
  const hosts = hostListRoute()
  // It looks a host's role up among the roles of devices.
  const roles = objectRoutes({ ...roleKind, path: 'dcim/device-roles' }, {}).filter(({ id }) =>
    /_(list|retrieve)$/.test(id),
  )
  const served = [hosts, ...roles]
  const stubs = inventoryStubRoutes
    .filter(stub => !served.some(({ id }) => id === stub.id))
    // It warns of each filter that the list of devices does not declare.
    .map(stub => (stub.id === 'dcim_devices_list' ? { ...stub, query: hosts.query } : stub))
  return [...served, ...stubs].map(route =>
    route.method === 'GET' ? { ...route, scoped: true } : route,
  )
}
