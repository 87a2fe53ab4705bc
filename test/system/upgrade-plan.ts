// Fills a cluster of an older release with some of everything that it stores, through the requests that it has.
import { call } from './http.js'
import { callAs } from './signed-in.js'
import { until } from './until.js'

export type Site = { readonly url: string; readonly token: string }
export type Import = { readonly id: string; readonly state: string; readonly done: number }
type Created = { readonly id: string }

/** Enough lines for several packed blocks of history. */
const BULK_REQUESTS = 3
const STEPS_PER_REQUEST = 400
export const IMPORT_ROWS = 250
/** The writers have a VRF of their own, which the totals of `/api` and `/ipam` do not count. */
export const WRITERS_PREFIX = '172.'

const details = {
  description: 'Büro 北京, "3rd" floor',
  tags: ['production'],
  mac_address: '52:54:00:12:34:56',
  assigned_to: 'anna',
  custom_fields: { rack: 'r1' },
}

/** @throws unless the request succeeds */
export async function write<T = Created>(
  { url, token }: Site,
  path: string,
  body: object,
  method = 'POST',
): Promise<T> {
  const answer = await callAs(token, url, path, { method, body })
  if (answer.status < 300) return answer.body as T
  throw new Error(`${url}${path} answered ${answer.status}: ${JSON.stringify(answer.body)}`)
}

export async function fillPlan(site: Site): Promise<void> {
  await addUsersAndSettings(site)
  await addAddresses(site)
  await addPools(site)
  await addRegion(site)
  await raiseAlert(site)
}

async function addUsersAndSettings(site: Site): Promise<void> {
  const user = { username: 'anna', email: 'anna@example.com', password: 'a long password' }
  await write(site, '/api/users', { ...user, role: 'manager' })
  await write(site, '/api/tags', { name: 'production', color: '#08694b' })
  const field = { entity_type: 'ip', field_name: 'rack', field_type: 'text' }
  await write(site, '/api/custom-fields', field)
  await write(site, '/api/system/config', { backup_retention_days: 7 }, 'PUT')
}

async function addAddresses(site: Site): Promise<void> {
  const subnet = { network: '192.168.1.0/24', gateway: '192.168.1.1', vlan_id: 20, location: 'HQ' }
  await write(site, '/api/subnets', subnet)
  await write(site, '/api/ips/192.168.1.9/reserve', { reason: 'printer' }, 'PUT')
  await write(site, '/api/v1/vrfs', { name: 'lab' })
  const networks = [
    { cidr: '192.168.2.0/24', hold_hours: 48 },
    { cidr: '2001:db8::/112', tags: ['v6'] },
    { cidr: '192.168.3.0/24', vrf: 'lab' },
  ]
  for (const network of networks) {
    const { id } = await write(site, '/api/v1/networks', network)
    const allocate = (fields: object): Promise<Created> =>
      write(site, '/api/v1/allocations', { network_id: id, ...fields })
    await allocate({ hostname: 'web-1', ...details })
    await allocate({ count: 3 })
    await allocate({ prefix_length: network.cidr.includes(':') ? 120 : 28 })
    const lease = await allocate({ hostname: 'lease', ttl_hours: 48 })
    await write(site, `/api/v1/allocations/${lease.id}/renew`, { ttl_hours: 72 })
    const retired = await allocate({ hostname: 'retired' })
    await write(site, `/api/v1/allocations/${retired.id}/release`, {})
  }
  const { id } = await write(site, '/api/v1/networks', { cidr: '192.168.16.0/20' })
  for (let request = 0; request < BULK_REQUESTS; request++) {
    const steps = Array.from({ length: STEPS_PER_REQUEST }, (_, step) => ({
      allocate: { network_id: id, hostname: `desk-${request}-${step}` },
    }))
    await write(site, '/api/v1/allocations/bulk', { steps })
  }
}

async function addPools(site: Site): Promise<void> {
  const links = { name: 'links', pool_type: 'ipv4', cidr: '198.18.0.0/24' }
  await write(site, '/api/v1/ip-pools', links)
  await write(site, '/api/v1/ip-pools/links/allocate', { prefix_length: 30, allocated_to: 'wan' })
  const range = { range_start: 100, range_end: 199 }
  await write(site, '/api/v1/number-pools', { name: 'vlans', kind: 'vlan', ...range })
  await write(site, '/api/v1/number-pools/vlans/allocate', { value: '150' })
  const targets = { name: 'targets', pool_type: 'rt', format_type: 0, admin_value: '65000' }
  await write(site, '/api/v1/rtrd-pools', { ...targets, ...range })
  await write(site, '/api/v1/rtrd-pools/targets/allocate', { description: 'customer' })
}

async function addRegion(site: Site): Promise<void> {
  const region = { x_octet: 5, y_octet: 23, region_name: 'Production' }
  const { region_id } = await write<{ region_id: string }>(site, '/ipam/regions', region)
  await write(site, '/ipam/hosts', { region_id, hostname: 'db-1', tags: { tier: 'data' } })
  await write(site, '/ipam/reservations', { resource_type: 'region', x_octet: 5, y_octet: 24 })
  await write(site, '/ipam/shares', { resource_type: 'region', resource_id: region_id })
  await write(site, '/ipam/preferences/filters', { name: 'mine', criteria: { owner: 'anna' } })
}

async function raiseAlert(site: Site): Promise<void> {
  const { id } = await write(site, '/api/v1/networks', { cidr: '192.168.4.0/28' })
  await write(site, '/api/v1/allocations', { network_id: id, count: 14 })
  await until('the full network has an alert', async () => {
    const { body } = await callAs(site.token, site.url, '/api/reports/alerts')
    return (body as { data: unknown[] }).data.length > 0
  })
}

/** Uploads plain and rich rows for the /23 that begins with `octets`. @returns the import's id */
export async function previewImport(url: string, octets: string, vrf = 'default'): Promise<string> {
  const rows = Array.from({ length: IMPORT_ROWS }, (_, n) => {
    const more = n % 3 === 0 ? `52:54:00:00:00:${n.toString(16).padStart(2, '0')},Jürgen` : ','
    return `${octets}.${n + 1}/23,imported-${n},${more}`
  })
  const body = ['IP,Hostname,MAC,Owner', ...rows].join('\n')
  const answer = await fetch(`${url}/api/v1/imports?name=${octets}.csv&vrf=${vrf}`, {
    method: 'POST',
    body,
  })
  if (answer.status !== 201) throw new Error(`the upload failed: ${await answer.text()}`)
  return ((await answer.json()) as Import).id
}

/** @returns the import, once that job is over */
export async function runImport(site: Site, id: string, job: 'apply' | 'undo'): Promise<Import> {
  await write(site, `/api/v1/imports/${id}/${job}`, {})
  return until(`the import's ${job} is over`, async () => {
    const { status, body } = await call(site.url, `/api/v1/imports/${id}`)
    const current = body as Import
    return status === 200 && !['applying', 'undoing'].includes(current.state) && current
  })
}
