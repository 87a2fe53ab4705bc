// The requests that are measured. A path without a leading slash is under /api/v1.
// In a generated company, net-1 is 10.0.0.0/8, net-22 is the first site, and net-46 is one of its server subnets.
import type { User } from './company-node.js'

export type Operation = {
  readonly name: string
  readonly user: User
  readonly path: string
  /** The body of a POST request. */
  readonly body?: object
  /** Release 1.4.0 lacks the route or one of its parameters. */
  readonly isNew?: boolean
}

const SHARED_PAGES = [
  'networks?limit=100',
  'networks?site=site000&inherited=true',
  'networks?role=servers&limit=100',
  'networks?cidr=10.0.6.0/24',
  'networks/net-46/addresses',
  'networks/net-46/address-list',
  'networks/net-46/other-family',
  'networks/forecast?ids=net-46,net-22',
  'number-pools?site=site000',
  'ranges?limit=100',
  'zones/site000.corp.example/names?limit=100',
  'zones/site000.corp.example/names?limit=100&sort=name',
  'allocations?limit=100',
  'allocations?network_id=net-46',
  'allocations?site=site000',
  'allocations?site=site045&limit=100',
  'allocations?hostname=site000-phone-6',
  'allocations?mac_address=02:00:00:00:00:06',
  'addresses',
  'addresses?sort=hostname',
  'addresses?site=site000',
  'addresses?role=servers',
  'addresses?tags=prod',
  'addresses?q=web',
  'addresses?owner=department-7',
  'addresses?field=asset&value=A6',
  'search?q=site000-phone-6',
  'search?q=we',
  'search?q=10.0.6.2',
  'search?q=web+prod',
  'search?q=nothing&kinds=address,range,vlan,network,zone,record,former',
  'changes',
  'changes?network=10.0.0.0/18',
  'audit?limit=100',
  'addresses/10.0.6.20/history',
  'addresses/10.0.6.2/related',
  'host-history?q=site000-vm-7',
  'export?format=list&site=site000&vrf=default',
  'export?format=csv&site=site000',
  'export?format=csv&network=10.0.0.0/18',
  'export?format=zone&domain=site000.corp.example',
  '/api/ipam/prefixes/',
  '/api/ipam/prefixes/?limit=1000',
  '/api/ipam/prefixes/?prefix=10.0.6.0/24',
  '/api/ipam/prefixes/?site=site000',
  '/api/ipam/prefixes/?contains=10.0.6.2',
  '/api/ipam/ip-addresses/',
  '/api/ipam/ip-addresses/?address=10.0.6.2',
  '/api/ipam/ip-addresses/?dns_name=site000-phone-6',
  '/api/ipam/ip-addresses/?q=site000-phone-6',
  '/api/ipam/ip-addresses/?status=active',
  '/api/ipam/ip-addresses/?tag=web',
  '/api/ipam/ip-addresses/?cf_asset=A6',
  '/api/ipam/vlans/',
  '/api/ipam/vlans/?vid=106&group=site000',
  '/api/ipam/vlan-groups/',
  '/api/ipam/ip-ranges/',
  '/api/ipam/vrfs/',
  '/api/ipam/roles/',
  '/api/dcim/sites/',
  '/api/tenancy/tenants/',
  '/api/extras/tags/',
  '/api/virtualization/virtual-machines/?site=site000',
  'allocations?tenant=region0&limit=100',
  'allocations?role=servers&limit=100',
  'allocations?all=true&limit=100',
  'changes?entity_type=subnet',
]
const ADMIN_PAGES = [
  'networks/net-1/stats',
  'networks/net-1/free-blocks',
  'zones/corp.example/names?limit=100',
  'zones/10.in-addr.arpa/names?limit=100&sort=name',
  'cluster/status',
  '/api/reports/dashboard',
  '/api/subnets',
  '/api/ips',
  '/api/tags',
  '/ipam/statistics/dashboard',
]
const NEW_PAGES = [
  'sites/site000',
  'vlans?limit=100',
  'vlans?site=site000',
  'networks?q=site000&limit=20',
  'networks?contains=10.0.6.2',
  'zones?limit=50',
  'networks/tree?children_of=net-22&outline=true',
  'networks/tree?beside=net-46',
  'networks/tree?q=site000',
  'dhcp/scopes?covering=net-46',
  'dhcp/scopes?per_state=40',
  'allocations?hostname_contains=site000-phone-6',
]
/** These grow with the company for an admin, but not for a member with one site. */
const SHARED_LISTS = [
  'networks',
  'networks/tree',
  'networks/labels',
  'vlans',
  'number-pools',
  'dhcp/scopes',
  'dhcp/take-over',
  'zones',
  'export?format=list&tags=jump',
  'export?format=list&tags=web',
  'export?format=list&entries=network&role=voice&vrf=default',
  'allocations?role=servers',
]
const NEW_LISTS = ['sites']
const ADMIN_LISTS = [
  'grants',
  'teams',
  '/metrics',
  '/api/reports/utilization',
  '/api/plugins/prometheus-sd/ip-addresses/?tag=jump',
]
const NETWORK_FILTERS = [
  { site: 'site001', role: 'servers' },
  { tenant: 'region1', role: 'servers' },
  { role: 'servers' },
]

function reads(user: User, paths: readonly string[]): Operation[] {
  return paths.map(path => ({
    name: `${user === 'admin' ? 'admin' : 'member'} ${path}`,
    user,
    path: path.startsWith('/') ? path : `/api/v1/${path}`,
  }))
}

function asNew(operation: Operation): Operation {
  return { ...operation, isNew: true }
}

function allocation(filter: object): Operation {
  const name = `admin allocates in ${JSON.stringify(filter)}`
  return { name, user: 'admin', path: '/api/v1/allocations', body: { network_filter: filter } }
}

export const FIRST_SEARCH: Operation = {
  name: 'admin first search after a start',
  user: 'admin',
  path: '/api/v1/search?q=site001+voice',
}
export const PAGES: readonly Operation[] = [
  ...reads('admin', [...SHARED_PAGES, ...ADMIN_PAGES]),
  ...reads('local', [...SHARED_PAGES, ...SHARED_LISTS]),
  ...[...reads('admin', NEW_PAGES), ...reads('local', [...NEW_PAGES, ...NEW_LISTS])].map(asNew),
  ...NETWORK_FILTERS.map(allocation),
]
export const LISTS: readonly Operation[] = [
  ...reads('admin', [...SHARED_LISTS, ...ADMIN_LISTS]),
  ...reads('admin', NEW_LISTS).map(asNew),
]
