// Values for the parameters of the GET routes. Where possible they select something at one site, so that the response
// has the same size in both companies.

import { uuidFromId } from '../../../src/lib/index.js'
import { routes } from '../../http/contract/recorded-answers-world.js'
import { host as hostStep } from '../../ledger/import-samples.js'
import { applyRun } from '../../support/source-runs.js'
import type { CompanyServer } from './company-server.js'

type Values = { readonly [name: string]: string | number }
export type Samples = {
  /** By the part of the path before the parameter. The default is 1. */
  readonly paths: Values
  /** A second value for some of `paths`: an object that spans the whole company. */
  readonly widePaths: Values
  /** By name, or by `path?name` where a route needs its own. */
  readonly filters: Values
}

/** Objects that the company lacks, and that the examples of these routes create. */
const FROM_EXAMPLES = [
  '/api/tags',
  '/api/custom-fields',
  '/api/ipam/rirs/',
  '/api/ipam/aggregates/',
  '/api/ipam/asn-ranges/',
  '/api/ipam/asns/',
  '/api/ipam/route-targets/',
]
const NETBOX_LISTS = [
  'extras/tags',
  'extras/custom-fields',
  'tenancy/tenants',
  'ipam/roles',
  'dcim/device-roles',
]
/** This server sends no webhooks. */
const WEBHOOK_URL = 'https://receiver.invalid/'

const numberOf = (id: string): number => Number(id.replace(/\D/g, ''))

/** Adds one object of each type that the generator leaves out. */
async function addOtherObjects(server: CompanyServer): Promise<Values> {
  const post = (path: string, body: object | string) => server.ask('POST', path, body)
  const ids: { [path: string]: string } = {}
  const add = async (path: string, body: object | string, key = 'id') => {
    ids[path.replace(/\/$/, '')] = (await post(path, body))[key]
  }
  for (const path of FROM_EXAMPLES) {
    const route = routes.find(({ method, paths }) => method === 'POST' && paths[0] === path)
    await add(path, route?.example as object)
  }
  const { four } = server.site
  const vrf = (await server.ask('GET', '/api/ipam/vrfs/?name=oob')).results[0].id
  await server.ask('PATCH', `/api/ipam/vrfs/${vrf}/`, { rd: '65002:1' })
  await post('/api/v1/tokens', {})
  await add('/api/v1/reservations', { cidr: `${four(0)}.64/30`, reason: 'Spare', ttl_hours: 5 })
  await add('/api/v1/webhooks', { url: WEBHOOK_URL })
  await add('/api/v1/imports', `Subnet,Description\n${four(41)}.0/24,Imported\n`)
  await server.applyImport(String(ids['/api/v1/imports']))
  applyRun(server.harness.gateway, 'listing', [hostStep(`${four(41)}.5`)])
  ids['/api/v1/sources'] = 'listing'
  await add(
    '/api/v1/ip-pools',
    { name: 'links', pool_type: 'ipv4', cidr: `${four(40)}.0/24` },
    'name',
  )
  const targets = {
    pool_type: 'rt',
    format_type: 0,
    admin_value: '65001',
    range_start: 1,
    range_end: 9,
  }
  await add('/api/v1/rtrd-pools', { name: 'targets', ...targets }, 'name')
  await add('/ipam/regions', { cidr: '10.5.23.0/24', region_name: 'Production' }, 'region_id')
  await add('/ipam/hosts', { region_id: ids['/ipam/regions'], hostname: 'lone' }, 'host_id')
  await add(
    '/ipam/reservations',
    { resource_type: 'region', x_octet: 5, y_octet: 24, reason: 'Spare' },
    'reservation_id',
  )
  await add('/ipam/shares', { resource_type: 'country', resource_id: 'US' }, 'share_token')
  await add(
    '/ipam/webhooks',
    { webhook_url: WEBHOOK_URL, events: ['capacity.warning'] },
    'webhook_id',
  )
  // Only a request for more than 100 hosts becomes a job.
  const hosts = Array.from({ length: 101 }, (_, n) => uuidFromId('c-1', 'host', 100_000 + n))
  const job = await post('/ipam/bulk/tags', {
    resource_type: 'host',
    resource_ids: hosts,
    operation: 'add',
    tags: { a: 'b' },
  })
  for (const list of NETBOX_LISTS)
    ids[`/api/${list}`] = (await server.ask('GET', `/api/${list}/`)).results[0].id
  return { ...ids, '/api/ipam/vrfs': vrf, '/ipam/bulk/jobs': job.job_id }
}

export async function prepareSamples(server: CompanyServer): Promise<Samples> {
  const others = await addOtherObjects(server)
  const first = async (path: string) => {
    const body = await server.ask('GET', path)
    return (body.results ?? body)[0]
  }
  const {
    name,
    zone,
    cidr,
    four,
    index,
    ids: [network = ''],
  } = server.site
  const subnet = `${four(0)}.0/24`
  const hostname = `${name}-web-0`
  const host = await first(`/api/v1/allocations?hostname=${hostname}`)
  const range = await first(`/api/v1/ranges?network_id=${network}`)
  const site = await first(`/api/dcim/sites/?slug=${name}`)
  const tenant = await first(`/api/tenancy/tenants/?slug=region${index}`)
  const group = await first(`/api/ipam/vlan-groups/?name=${name}`)
  const vlan = await first(`/api/ipam/vlans/?group_id=${group.id}`)
  const region = others['/ipam/regions'] ?? ''
  await server.ask('PATCH', `/api/v1/allocations/${host.id}`, {
    tags: ['rare'],
    assigned_to: 'auditors',
  })
  const change = await first('/api/core/object-changes/?limit=1')
  const { position } = await server.ask('GET', `/api/v1/record-set-changes?zones=${zone}`)
  const { revision } = await first(`/api/v1/addresses/${host.ip}/history`)
  const paths = {
    ...others,
    ...same(host.ip, '/api/ips /api/v1/addresses'),
    ...same(numberOf(network), '/api/subnets /api/ipam/prefixes'),
    ...same(name, '/api/v1/teams /api/v1/sites /api/v1/number-pools'),
    '/api/v1/actions': revision,
    '/api/v1/networks': network,
    '/api/v1/allocations': host.id,
    '/api/v1/ranges': range.id,
    '/api/v1/grants': 'grant-1',
    '/docs': 'initializer.js',
    '/api/v1/vrfs': 'vrf-2',
    '/api/v1/zones': zone,
    '/api/v1/zones/:name/records': (await first(`/api/v1/zones/${zone}/records`)).id,
    ...same(numberOf(host.id), '/api/ipam/ip-addresses /api/virtualization/virtual-machines'),
    '/api/ipam/ip-ranges': numberOf(range.id),
    '/api/ipam/vlan-groups': group.id,
    '/api/ipam/vlans': vlan.id,
    '/api/dcim/sites': site.id,
    '/api/core/object-changes': change.id,
    '/ipam/hosts/by-ip': '10.5.23.1',
    '/ipam/countries': 'US',
    '/ipam/statistics/forecast': 'region',
    '/ipam/statistics/forecast/:resource_type': region,
  }
  const filters = {
    ...same(
      hostname,
      'q search hostname hostname_contains dns_name dns_name__ic /api/virtualization/virtual-machines/?name',
    ),
    ...same(
      name,
      'site team pool name slug group vlan_group /api/subnets?search /api/ipam/prefixes/?q',
    ),
    ...same(
      host.ip,
      'ip ip_address primary_ip4 primary_ip6 address contains from first last requested_ip /api/v1/networks/:id/sightings?after',
    ),
    ...same(host.mac_address, 'mac mac_address client'),
    ...same(host.id, 'other_family_of /api/v1/allocations?ids'),
    '/api/v1/reservations?ids': 'reservation-1',
    ...same(subnet, 'cidr prefix network /api/v1/networks/tree?contains'),
    ...same(cidr, 'overlaps parent within within_include'),
    ...same(
      network,
      'network_id ids children_of beside site_roots_of near covering worst_in /api/v1/networks/tree?within /api/v1/search?network',
    ),
    ...same('rare', 'tag tags'),
    ...same('2025-11-01', 'start_date created_before created last_updated'),
    ...same('2025-11-13', 'end_date created_after expires_before'),
    ...same('US', 'country country_code'),
    ...same('id', 'fields omit ordering'),
    ...same(100, 'vid vlan_vid vlan_id contains_vid /api/v1/vlans?value'),
    ...same(group.id, 'group_id vlan_group_id'),
    ...same(revision, 'revision before_revision action_of'),
    vrf: 'default',
    ...same('null', '/api/ipam/ip-addresses/?vrf /api/ipam/prefixes/?vrf /api/ipam/ip-ranges/?vrf'),
    '/api/ipam/ip-addresses/?role': 'loopback',
    prefix_id: numberOf(network),
    scope_type: 'dcim.site',
    color: '2196f3',
    date_added: '2025-11-01',
    '/api/extras/custom-fields/?type': 'text',
    at: '2025-11-12T10:00:00Z',
    ...same(site.id, 'site_id scope_id available_at_site'),
    columns: 'ip,hostname',
    action: 'CREATE',
    '/api/core/object-changes/?action': 'update',
    '/api/core/object-changes/?ordering': '-time',
    '/api/core/object-changes/?id': change.id,
    request_id: change.request_id,
    changed_object_type: 'ipam.prefix',
    changed_object_id: change.changed_object_id,
    ...same(change.time, 'time_after time_before'),
    entity_type: 'ip',
    client_id: `01:${host.mac_address}`,
    present_in_vrf: '65002:1',
    '/ipam/search?tags': '{"logic":"AND","tags":{"a":"b"}}',
    tenant: tenant.slug,
    tenant_id: tenant.id,
    ...same(numberOf(network), 'subnet_id /api/ipam/prefixes/?id'),
    role: 'servers',
    '/api/v1/zones?ids': 'zone-1',
    '/api/v1/vlans?id': `num-${vlan.id}`,
    status: 'active',
    family: 4,
    owner: 'auditors',
    field: 'asset',
    ...same(`A${index * 4096}`, 'value cf_asset'),
    user: 'member',
    zone,
    zones: zone,
    '/api/v1/zones/:name/record-sets?start': 'hosts-0',
    '/api/v1/record-set-changes?since': position,
    domain: zone,
    relay: `${four(0)}.1`,
    prefix_length: 30,
    start_address: range.first,
    end_address: range.last,
    '/api/ipam/prefixes/?vlan_id': vlan.id,
    '/api/ips/search?fields': 'hostname',
    '/api/v1/search?kinds': 'address,range,vlan,network,zone,record,former',
    ...same(region, '/ipam/hosts?region_id /ipam/hosts/preview-next?region_id'),
  }
  const widePaths = {
    '/api/v1/networks': 'net-1',
    '/api/v1/zones': '10.in-addr.arpa',
    ...same(1, '/api/subnets /api/ipam/prefixes'),
  }
  return { paths, widePaths, filters }
}

/** @param names separated by spaces */
function same(value: string | number, names: string): Values {
  return Object.fromEntries(names.split(' ').map(name => [name, value]))
}
