// Which role may do what, and the names of permissions under `/api`.
import { type Permission, type Role, rolePermissions } from '../ledger/index.js'

export function permits(role: Role, permission: Permission): boolean {
  return rolePermissions[role].has(permission)
}

/** The rows of the permission matrix of the `/api` endpoints (the Subnet API), in order. */
export type OfficeFunction =
  | 'view IPs'
  | 'allocate IPs'
  | 'release IPs'
  | 'manage subnets'
  | 'user management'
  | 'system configuration'
  | 'view reports'
  | 'export data'

/** Exporting changes nothing, but requires `update` because read-only users may not export. */
export const officePermissions: { readonly [F in OfficeFunction]: Permission } = {
  'view IPs': 'read',
  'allocate IPs': 'allocate',
  'release IPs': 'release',
  'manage subnets': 'update',
  'user management': 'admin',
  'system configuration': 'admin',
  'view reports': 'read',
  'export data': 'update',
}
