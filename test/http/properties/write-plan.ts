// The plan that the write property edits. It has an object of every kind, and hosts that inherit their labels.
import type { Test } from 'tap'
import { netboxBodies } from '../netbox/netbox-bodies.js'
import { startOffice } from '../subnet/office.js'
import { lightClient } from './light-client.js'

// biome-ignore lint/suspicious/noExplicitAny: the property reads arbitrary fields of responses.
export type Json = any
export type Response = { readonly status: number; readonly json: Json }
export type Send = (method: string, path: string, body?: unknown) => Promise<Response>

/** Requests skip the harness's check against the OpenAPI document, which would take most of the property's time. */
export async function startPlan(t: Test): Promise<Send> {
  const office = await startOffice(t, { auth: 'required' })
  const sendAsAdmin = lightClient(t, office.harness.url, await office.token('admin'))
  const send: Send = async (method, path, body) => {
    const { status, text } = await sendAsAdmin(method, path, body)
    return { status, json: JSON.parse(text || 'null') }
  }
  const create = async (path: string, body: object, method = 'POST'): Promise<Json> => {
    const { status, json } = await send(method, path, body)
    if (status >= 300) throw new Error(`${path}: ${JSON.stringify(json)}`)
    return json
  }
  await createNetboxObjects(create)
  await createAddresses(create)
  await createOthers(create)
  await create('/api/v1/networks/192.168.1.0/24/dhcp', {}, 'PUT')
  await send('PATCH', '/api/v1/allocations/alloc-1', { mac_address: '02:00:00:00:00:02' })
  await create('/api/v1/allocations/alloc-1/dhcp', { domain: 'web.example' }, 'PUT')
  return send
}

type Create = (path: string, body: object, method?: string) => Promise<Json>

async function createNetboxObjects(create: Create): Promise<void> {
  const ids: Record<string, number[]> = {}
  for (const [list, bodyOf] of Object.entries(netboxBodies)) {
    const created: Json[] = await create(`/api/${list}/`, [bodyOf(1, ids), bodyOf(2, ids)])
    ids[list] = created.map(({ id }) => id)
  }
  await create('/api/ipam/prefixes/', {
    prefix: '192.168.3.0/24',
    site: ids['dcim/sites']?.[0],
    tenant: ids['tenancy/tenants']?.[0],
  })
  await create('/api/ipam/ip-addresses/', { address: '192.168.3.5/24' })
}

async function createAddresses(create: Create): Promise<void> {
  const networks = {
    '10.1.0.0/16': { tenant: 'tenant1', site: 'site1', status: 'container' },
    '10.1.1.0/24': { tenant: 'tenant2', role: 'role1', tags: ['pci'], hold_hours: 2 },
    '10.1.2.0/24': { tenant: 'tenant2', site: 'site2', vlan_id: 30, location: 'Hall 2' },
    '10.1.3.0/24': { description: 'Inherits its labels' },
    '10.1.4.0/24': { tags: ['lab'] },
    '10.1.5.0/24': { tags: ['guests'], vlan_id: 50 },
    '2001:db8::/64': { site: 'site2' },
  }
  for (const [cidr, fields] of Object.entries(networks))
    await create('/api/v1/networks', { cidr, ...fields })
  const hosts = {
    '10.1.1.5': { hostname: 'web', mac_address: '02:00:00:00:00:01', assigned_to: 'ops' },
    '10.1.1.200': { tags: ['tenant=tenant1', 'site=site2', 'prod'], ttl_hours: 500 },
    '10.1.2.5': { hostname: 'till', holder: 'tills/1', custom_fields: { field1: 'a' } },
    '10.1.3.5': {},
    '10.1.5.5': {},
    '2001:db8::5': { hostname: 'web' },
  }
  for (const [ip, fields] of Object.entries(hosts))
    await create('/api/v1/allocations', { ip, ...fields })
  const range = { first: '10.1.1.100', last: '10.1.1.120', name: 'clients', tags: ['site=site2'] }
  const { id } = await create('/api/v1/ranges', range)
  await create('/api/v1/networks/10.1.1.0/24/dhcp', { ranges: [id] }, 'PUT')
  await create('/api/v1/reservations', { cidr: '10.1.2.9/32', reason: 'Printer' })
  await create('/api/v1/zones', { name: 'lab.example', networks: ['10.1.0.0/16'] })
  await create('/api/v1/zones/lab.example/records', { name: 'note', type: 'TXT', data: 'text' })
}

async function createOthers(create: Create): Promise<void> {
  const region = await create('/ipam/regions', { cidr: '10.5.23.0/24', region_name: 'Plant' })
  const tags = { tenant: 'tenant2', rack: 'a' }
  await create('/ipam/hosts', { region_id: region.region_id, hostname: 'press', tags })
  await create('/ipam/hosts', { region_id: region.region_id, hostname: 'oven' })
  const country = { country_code: 'IS', country: 'Iceland', continent: 'Europe' }
  await create('/ipam/countries', { ...country, x_start: 228, x_end: 229 })
  // No job runs in the harness, so nothing is ever sent to these URLs.
  await create('/ipam/webhooks', { webhook_url: 'http://127.0.0.1/a', events: ['region.retired'] })
  await create('/api/v1/webhooks', { url: 'http://127.0.0.1/b' })
  const conditions = { utilization_threshold: 90, resource_type: 'region' }
  await create('/ipam/notifications/rules', { rule_name: 'Nearly full', conditions })
  await create('/api/v1/teams', { name: 'servers', users: ['reader'] })
  await create('/api/v1/ip-pools', { name: 'links', pool_type: 'ipv4', cidr: '10.100.0.0/24' })
  const values = { pool_type: 'rt', format_type: 0, admin_value: '64999' }
  await create('/api/v1/rtrd-pools', { name: 'customers', ...values, range_start: 1, range_end: 9 })
  await create('/api/v1/number-pools/group1/allocate', { allocated_to: 'Guests' })
}
