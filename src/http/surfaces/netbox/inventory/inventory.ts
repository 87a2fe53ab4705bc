// What Ansible's inventory reads: the hosts, their roles, and the lists of what is not kept here.
import type { Route } from '../../../route.js'
import { roleKind } from '../catalogue.js'
import { countField } from '../fields.js'
import { absentFilters, byFlag, byText } from '../lists/filters.js'
import type { AnyKind } from '../object-kind.js'
import { objectRoutes } from '../object-routes.js'
import { requestFilters } from './host-filters.js'
import { hostListRoute, hostRoute } from './host-routes.js'
import { DEVICE_ROLE_VALUES } from './hosts.js'
import { inventoryStubRoutes } from './inventory-stubs.js'

/** NetBox's filters for device roles. Every role can be used for a host. */
const deviceRoleFilters = {
  vm_role: byFlag(() => true),
  color: byText(() => null),
  ...absentFilters(['config_template', 'parent', 'ancestor']),
  ...requestFilters,
  ...roleKind.filters,
}

const deviceRoleFieldNames = Object.keys(DEVICE_ROLE_VALUES)

const deviceRoleKind: AnyKind = {
  ...roleKind,
  path: 'dcim/device-roles',
  schemaName: 'Device role',
  fields: {
    ...roleKind.fields,
    ...Object.fromEntries(deviceRoleFieldNames.map(name => [name, countField])),
  },
  brief: ['name', 'slug', ...deviceRoleFieldNames],
  filters: deviceRoleFilters,
  show: (role, context) => ({ ...roleKind.show(role, context), ...DEVICE_ROLE_VALUES }),
}

export function inventoryRoutes(): readonly Route[] {
  const hosts = hostListRoute()
  // It looks a host's role up among the roles of devices.
  const roles = objectRoutes(deviceRoleKind, {}).filter(({ id }) => /_(list|retrieve)$/.test(id))
  const served = [hosts, hostRoute(), ...roles]
  const stubs = inventoryStubRoutes
    .filter(stub => !served.some(({ id }) => id === stub.id))
    // It warns of each filter that the list of devices does not declare.
    .map(stub => (stub.id === 'dcim_devices_list' ? { ...stub, query: hosts.query } : stub))
  return [...served, ...stubs].map(route =>
    route.method === 'GET' ? { ...route, scoped: true } : route,
  )
}
