// Fills a cluster of release 1.1 or later with what 1.0 lacks: zones, DHCP, teams, holders and the like.
import { createScope, type Lease, leasesOf } from '../dhcp/scopes.js'
import { commandVersionOf } from './cluster-queries.js'
import { call } from './http.js'
import { until } from './until.js'
import { differences, type Lists, readLists, withoutRows } from './upgrade-lists.js'
import { type Import, runImport, type Site, write } from './upgrade-plan.js'

export const SCOPE_CIDR = '192.168.5.0/24'
export const ZONE = '/api/v1/zones/lab.example'
const REVERSE_ZONE = '/api/v1/zones/5.168.192.in-addr.arpa'
const LEASES = 20
const TEST_MS_MAX = 1_200_000

/** @returns the paths that show what was added */
export async function fillFeatures(site: Site): Promise<string[]> {
  const id = await createScope(
    site.url,
    { cidr: SCOPE_CIDR, gateway: '192.168.5.1', first: '192.168.5.100', last: '192.168.5.199' },
    { lease_time: 7200, dns_servers: ['192.168.5.53'], domain: 'lab.example' },
  )
  await addZone(site)
  await addHolders(site, id)
  await addLeases(site, id)
  await addAccess(site)
  await addNetBoxObjects(site)
  const sighting = { ip: '192.168.5.240', mac_address: '52:54:00:05:00:02', source: 'neighbor' }
  await write(site, '/api/v1/sightings', { sightings: [sighting], scanned: [SCOPE_CIDR] })
  await addSubscriptions(site)
  await addLaterFeatures(site, id)
  const ofNetwork = [
    'dhcp',
    'dhcp/leases',
    'sightings',
    'address-list',
    'address-counts',
    'free-blocks',
  ]
  return [
    ...ofNetwork.map(list => `/api/v1/networks/${id}/${list}`),
    `${ZONE}/records`,
    `${ZONE}/names`,
    `${REVERSE_ZONE}/names`,
    ...netBoxLists.map(list => `/api/${list}/`),
    `/api/ipam/ip-addresses/?parent=${SCOPE_CIDR}`,
  ]
}

const CHANGED_BY_RESTORE =
  /zones \d+ serial:|ranges \d+ next_ip:|dhcp.* unsure\w*:|dhcp.* effects_off: false became true|alerts pagination total:/
/** The restored node has no DHCP interface. */
const OF_THE_MACHINE = /dhcp.* (served_on|not_served_code|not_served_reason):/

/**
 * Leaves out what a restore must change: serials rise, effects are off, and the DHCP scope is unsure, with an alert and
 * a closed range.
 */
export function differencesAfterRestore(before: Lists, after: Lists): string[] {
  const lists = Object.entries(withoutExtension(before, after)).map(([path, list]) => [
    path,
    path.endsWith('/alerts') ? withoutRows(list, SCOPE_CIDR) : list,
  ])
  return differences(before, Object.fromEntries(lists)).filter(
    each => !CHANGED_BY_RESTORE.test(each) && !OF_THE_MACHINE.test(each),
  )
}

/**
 * A restored node extends the DHCP leases shortly after it is ready. If that happens while the lists are being read,
 * some would show the old end and some the new one, so they are read again.
 */
export function readListsAfterRestore(site: Site, paths: readonly string[]): Promise<Lists> {
  const leasePaths = paths.filter(isLeaseList)
  const readLeaseEnd = async (): Promise<string> => leaseEndIn(await readLists(site, leasePaths))
  return until('the leases keep their end while the lists are read', async () => {
    const end = await readLeaseEnd()
    const lists = await readLists(site, paths)
    return end === (await readLeaseEnd()) && lists
  })
}

/** A restore is an outage, by which DHCP leases are extended. */
function withoutExtension(before: Lists, after: Lists): Lists {
  const extensionMs = Date.parse(leaseEndIn(after)) - Date.parse(leaseEndIn(before))
  if (!(extensionMs >= 0 && extensionMs < TEST_MS_MAX)) return after
  return JSON.parse(JSON.stringify(after).replaceAll(leaseEndIn(after), leaseEndIn(before)))
}

/** Our leases all end at one time. The result is empty if there are no leases. */
function leaseEndIn(lists: Lists): string {
  const path = Object.keys(lists).find(isLeaseList)
  return path === undefined ? '' : ((lists[path] as Lease[])[0]?.expires_at ?? '')
}

function isLeaseList(path: string): boolean {
  return path.endsWith('/dhcp/leases')
}

async function addZone(site: Site): Promise<void> {
  await write(site, '/api/v1/zones', { name: 'lab.example', networks: [SCOPE_CIDR] })
  await write(site, '/api/v1/zones', { name: '5.168.192.in-addr.arpa' })
  const records = [
    ['www', 'CNAME', 'printer'],
    ['note', 'TXT', 'third floor'],
    ['long', 'TXT', 'a "quoted" \\ text; '.repeat(20).trim()],
    ['@', 'MX', '10 printer'],
    ['_ipp._tcp', 'SRV', '0 0 631 printer'],
    ['*.apps', 'A', '192.168.5.80'],
    ['six', 'AAAA', '2001:db8:5::1'],
  ]
  for (const [name, type, data] of records)
    await write(site, `${ZONE}/records`, { name, type, data })
}

/** From a lease file, as real clients would need a network of their own. They outlast the test. */
async function addLeases(site: Site, networkId: string): Promise<void> {
  const end = Math.floor(Date.now() / 1000) + 7 * 86_400
  const body = Array.from(
    { length: LEASES },
    (_, n) => `${end} 52:54:00:05:01:${10 + n} 192.168.5.${100 + n} laptop-${n} *\n`,
  ).join('')
  const answer = await fetch(`${site.url}/api/v1/imports?leases=true`, { method: 'POST', body })
  await runImport(site, ((await answer.json()) as Import).id, 'apply')
  await write(site, `/api/v1/networks/${networkId}/dhcp`, { take_over: true }, 'PUT')
  const { length } = await leasesOf(site.url, networkId)
  if (length !== LEASES) throw new Error(`${length} of ${LEASES} leases were taken over`)
}

/** Of a static address, a shared one, a number and a network. */
async function addHolders(site: Site, network_id: string): Promise<void> {
  const printer = { hostname: 'printer', mac_address: '52:54:00:05:00:01', holder: 'lab/printer' }
  await write(site, '/api/v1/allocations', { network_id, ...printer })
  const shared = { network_id, ip: '192.168.5.10', shared: true }
  for (const holder of ['lab/a', 'lab/b'])
    await write(site, '/api/v1/allocations', { ...shared, holder })
  await write(site, '/api/v1/number-pools/vlans/allocate', { name: 'lab', holder: 'lab/vlan' })
  const { id: parent } = await write(site, '/api/v1/networks', { cidr: '192.168.6.0/24' })
  await write(site, '/api/v1/networks', { parent, prefix_length: 26, holder: 'lab/network' })
}

async function addAccess(site: Site): Promise<void> {
  const scope = { vrf: 'default', cidr: SCOPE_CIDR }
  await write(site, '/api/v1/service-accounts', { name: 'pipeline' })
  await write(site, '/api/v1/teams', { name: 'lab', users: ['anna'], groups: ['lab-admins'] })
  await write(site, '/api/v1/grants', { team: 'lab', scope, level: 'allocate', addresses_max: 20 })
  const zone = { zone: 'lab.example' }
  await write(site, '/api/v1/grants', { user: 'pipeline', scope: zone, level: 'manage' })
}

/** Nothing in the test matches them, so nothing is sent. */
async function addSubscriptions(site: Site): Promise<void> {
  // By name, as a node's own URL is cut out of its lists before they are compared.
  const url = `http://localhost:${new URL(site.url).port}/hook`
  await write(site, '/api/v1/webhooks', { url, cidr: '198.51.100.0/24' })
  await write(site, '/ipam/webhooks', { webhook_url: url, events: ['region.created'] })
  const conditions = { utilization_threshold: 90, resource_type: 'region' }
  await write(site, '/ipam/notifications/rules', { rule_name: 'Nearly full', conditions })
}

const netBoxCatalogues = ['tenancy/tenants', 'dcim/sites', 'ipam/roles', 'ipam/rirs']
const netBoxLists = [...netBoxCatalogues, 'ipam/ip-ranges', 'ipam/vlans', 'ipam/route-targets']

async function addNetBoxObjects(site: Site): Promise<void> {
  for (const list of netBoxCatalogues)
    await write(site, `/api/${list}/`, { name: 'Lab', slug: 'lab' })
  // Outside every network.
  await write(site, '/api/ipam/ip-addresses/', { address: '192.0.2.7/24' })
}

/** Stores what the releases after 1.2.0 added, as far as this one has it. */
async function addLaterFeatures(site: Site, networkId: string): Promise<void> {
  const version = await commandVersionOf(site.url)
  if (version >= 17) await addRecordTypesAndDhcpSettings(site, networkId)
  if (version >= 18)
    await write(site, `${ZONE}/keys`, { name: 'challenges', names: ['*'], types: ['TXT'] })
  if (version >= 19) {
    await write(site, '/api/v1/networks', { cidr: '192.168.8.0/24', tags: ['site=bonn-old'] })
    await write(site, '/api/v1/sites/bonn-old/rename', { name: 'bonn-new' })
  }
  const webhook = { url: 'http://127.0.0.1:9/hook', actions: ['zone_deleted'] }
  if (version >= 20)
    await write(site, '/api/v1/webhooks', { ...webhook, authorization: 'Bearer abc' })
}

async function addRecordTypesAndDhcpSettings(site: Site, networkId: string): Promise<void> {
  const records = [
    { name: 'lab.example', type: 'CAA', data: '0 issue "ca.example"' },
    { name: 'annex.lab.example', type: 'NS', data: 'ns.annex.example' },
    { name: 'odd.lab.example', type: 'TYPE65280', data: '\\# 1 07' },
    { name: 'brief.lab.example', type: 'A', data: '192.168.5.9', ttl: 30 },
    { name: 'labels.lab.example', type: 'TXT', strings: ['txtvers=1', 'rp=labels'] },
  ]
  for (const record of records) await write(site, `${ZONE}/records`, record)
  await write(site, ZONE, { ns_ttl: 86_400 }, 'PATCH')
  const rules = [{ name: 'phones', match: { mac: ['00:04:f2:*'] }, deny: true }]
  await write(site, `/api/v1/networks/${networkId}/dhcp`, { rules }, 'PATCH')
  const { body } = await call(site.url, '/api/v1/allocations')
  const hosts = body as { id: string; hostname: string }[]
  const printer = hosts.find(({ hostname }) => hostname === 'printer')
  const settings = { lease_time: 600, other_macs: ['52:54:00:05:00:03'] }
  await write(site, `/api/v1/allocations/${printer?.id}/dhcp`, settings, 'PATCH')
}
