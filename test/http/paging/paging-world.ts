// A small company in which every list has several rows.

import { CompanyServer } from '../../costs/reads/company-server.js'
import { host } from '../../ledger/import-samples.js'
import { subnet } from '../../ledger/office.js'
import { applyRun, reserveStep } from '../../support/source-runs.js'
import type { StoreGateway } from '../../support/store-gateway.js'
import { lease } from '../dhcp/dhcp-leases.js'

type World = {
  readonly server: CompanyServer
  /** The requests for a list, by its path in the OpenAPI document; the default is that path. */
  readonly requests: { readonly [path: string]: readonly string[] }
}

const MAC = '02:00:00:00:77:01'
const WHOLE_POOL = { pool_type: 'rt', format_type: 0, range_start: 1, range_end: 9 }

export async function openPagingWorld(): Promise<World> {
  const server = await CompanyServer.open(3)
  const post = (path: string, body: object | string) => server.ask('POST', `/api/v1${path}`, body)
  const { gateway } = server.harness
  const { name, zone, four, six } = server.site
  const network = await post('/networks', { cidr: `${four(50)}.0/24` })
  const at = (host: number): string => `${four(50)}.${host}`
  const range = await post('/ranges', { first: at(100), last: at(120), name: 'clients' })
  const scope = await post('/networks', { cidr: `${four(51)}.0/24` })
  const leased = await post('/ranges', { first: `${four(51)}.100`, last: `${four(51)}.120` })
  await server.ask('PUT', `/api/v1/networks/${scope.id}/dhcp`, { ranges: [leased.id] })
  const parent = await post('/networks', { cidr: `${four(52)}.0/24` })
  await post('/networks', { cidr: `${four(52)}.0/29` })
  const onVlan = await post('/networks', { cidr: `${four(53)}.0/24`, vlan_id: 900 })
  for (const n of [1, 2, 3]) {
    const pool = await post('/ip-pools', {
      name: `links${n}`,
      pool_type: 'ipv4',
      cidr: `${four(40 + n)}.0/24`,
    })
    await post('/ip-pools/links1/allocate', { prefix_length: 30, allocated_to: pool.name })
    await post('/rtrd-pools', { name: `targets${n}`, admin_value: `6500${n}`, ...WHOLE_POOL })
    await post('/rtrd-pools/targets1/allocate', { allocated_to: `customer${n}` })
    await post('/webhooks', { url: `https://receiver${n}.invalid/` })
    await post('/networks', { cidr: `${four(56)}.${n}/32` })
    recordDelivery(gateway)
    await post('/networks', { cidr: `${six}:f${n}::/64`, vlan_id: 900 })
    await post('/reservations', { cidr: `${at(200 + 4 * n)}/30`, ttl_hours: n })
    await post('/allocations', { ip: at(100 + 2 * n), holder: `ci/job-${n}` })
    await post('/allocations', { ip: at(n), hostname: 'roamer', ttl_hours: n })
    const former = await post('/allocations', { ip: at(9), hostname: 'roamer', mac_address: MAC })
    await post(`/allocations/${former.id}/release`, {})
    await post('/vrfs', { name: `extra${n}` })
    const vrf = (await server.ask('GET', `/api/ipam/vrfs/?name=extra${n}`)).results[0].id
    await server.ask('POST', '/api/ipam/ip-addresses/', { address: '198.51.100.1/32', vrf })
    const full = await post('/networks', { cidr: `${four(54)}.${8 * n}/29` })
    await post('/allocations', { network_id: full.id, count: 6 })
    const networkIds = [numberOf(full.id)]
    gateway.apply({ type: 'alerts.review', networkIds, allocationIds: [], forgetBeforeMs: 0 })
    const host = await post('/allocations', {
      ip: `${four(51)}.${n}`,
      mac_address: `02:00:00:00:78:0${n}`,
    })
    await server.ask('PUT', `/api/v1/allocations/${host.id}/dhcp`, { lease_time: 600 })
    lease(gateway, numberOf(scope.id), `${four(51)}.${100 + n}`, `laptop${n}`)
    const sightings = [{ ip: at(50 + n), source: 'neighbor', mac_address: `02:00:00:00:7a:0${n}` }]
    await post('/sightings', { sightings, scanned: [`${four(49 + n)}.0/24`] })
  }
  const rows = [1, 2, 3].map(n => `${at(20 + n)},next to ${at(30 + n)}\n`)
  const imported = await post('/imports', `IP,Notes\n${rows.join('')}`)
  const hosts = [1, 2, 3].map(
    n =>
      `host h${n} { hardware ethernet 02:00:00:00:7b:0${n}; fixed-address 172.20.0.${n}; server-name "boot${n}"; }`,
  )
  const dhcpd = await post(
    '/imports?name=dhcpd.conf',
    ['subnet 172.20.0.0 netmask 255.255.255.0 { }', ...hosts].join('\n'),
  )
  for (const n of [1, 2, 3])
    applyRun(server.harness.gateway, `listing-${n}`, [
      subnet(`172.21.${n}.0/24`),
      host(`172.21.${n}.5`),
      host(`172.21.${n}.6`),
      reserveStep(`172.21.${n}.7`),
    ])
  const under = (path: string, ...lists: string[]) => lists.map(list => `${path}${list}`)
  return {
    server,
    requests: {
      '/actions': under('/actions', '', '?entity_type=ip'),
      '/addresses': under('/addresses', '', '?sort=-hostname'),
      '/addresses/{ip}/history': under(`/addresses/${at(9)}/history`, '', '?at=now'),
      '/allocations': under('/allocations', '', '?sort=expires_at'),
      '/audit': under('/audit', '', '?group_by=revision'),
      '/changes': under('/changes', '', '?group_by=revision', '?action=release'),
      '/host-history': ['/host-history?q=roamer'],
      '/imports/{id}/rows': [`/imports/${imported.id}/rows`],
      '/imports/{id}/kept-addresses': [`/imports/${imported.id}/kept-addresses`],
      '/imports/{id}/left-behind': [`/imports/${dhcpd.id}/left-behind`],
      '/ip-pools/{name}/allocations': ['/ip-pools/links1/allocations'],
      '/networks/tree': under('/networks/tree', '', `?q=${name}`, '?family=6'),
      '/networks/{id}/address-list': [`/networks/${network.id}/address-list`],
      '/networks/{id}/dhcp/hosts': [`/networks/${scope.id}/dhcp/hosts`],
      '/networks/{id}/dhcp/leases': [`/networks/${scope.id}/dhcp/leases`],
      '/networks/{id}/free-blocks': [`/networks/${parent.id}/free-blocks`],
      '/networks/{id}/other-family': [`/networks/${onVlan.id}/other-family`],
      '/networks/{id}/sightings': [`/networks/${network.id}/sightings`],
      '/number-pools/{name}/allocations': [`/number-pools/${name}/allocations`],
      '/ranges/{id}/free-addresses': [`/ranges/${range.id}/free-addresses`],
      '/rtrd-pools/{name}/allocations': ['/rtrd-pools/targets1/allocations'],
      '/search': [`/search?q=${name}-web`],
      '/sources/{name}/entries': ['/sources/listing-1/entries'],
      '/webhooks/{id}/deliveries': ['/webhooks/webhook-1/deliveries'],
      '/zones': under('/zones', '', '?sort=name'),
      '/zones/{name}/names': [`/zones/${zone}/names`],
      '/zones/{name}/records': [`/zones/${zone}/records`],
    },
  }
}

function numberOf(id: string): number {
  return Number(id.replace(/\D/g, ''))
}

/** Records that the first webhook received the latest change. */
function recordDelivery(gateway: StoreGateway): void {
  const position = { revision: gateway.store.appliedIndex(), n: 0 }
  const outcome = { statusCode: 200, error: null, responseMs: 1, retryMs: 0, attempt: 1 }
  const attempts = [{ event: 'change', position, ...outcome } as const]
  gateway.apply({
    type: 'deliveries.record',
    reports: [{ webhookId: 1, seen: position, attempts }],
  })
}
