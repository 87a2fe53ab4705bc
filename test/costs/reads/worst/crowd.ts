// Gives each collection many members. All of them belong to the site `crowd`, and the member has a grant for each.
import type { CompanyServer } from '../company-server.js'
import type { Samples } from '../samples.js'

/** More than a list may have without being streamed. */
export const CROWD = 500
const STEPS_PER_TRANSACTION = 400
const NAME = 'crowd'
const TAGS: readonly string[] = [`site=${NAME}`, `tenant=${NAME}`, `role=${NAME}`]
const HOSTS_CIDR = '100.127.0.0/16'
const FIRST_HOST = '100.127.0.1'
const HOSTS_ZONE = `${NAME}.example`

const MEMBERS: readonly number[] = Array.from({ length: CROWD }, (_, n) => n)

const octetsOf = (n: number): string => `${n >> 8}.${n & 255}`
const blockOf = (n: number): string => `100.${64 + (n >> 8)}.${n & 255}`
const nameOf = (n: number): string => `${NAME}${n}`

/** @returns the samples, changed so that paths and filters name the crowded objects */
export async function addCrowd(server: CompanyServer, samples: Samples): Promise<Samples> {
  const networkIds = await addNetworks(server)
  const hostsId = await addHosts(server)
  for (const n of MEMBERS) await addNamedObjects(server, n, networkIds[n] ?? '')
  const [record] = await server.ask('GET', `/api/v1/zones/${HOSTS_ZONE}/records?limit=1`)
  const hostsNumber = hostsId.replace('net-', '')
  const paths = {
    ...samples.paths,
    '/api/v1/sites': NAME,
    '/api/v1/number-pools': NAME,
    '/api/v1/zones': HOSTS_ZONE,
    '/api/v1/zones/:name/records': record.id,
    '/api/v1/networks': hostsId,
    '/api/subnets': hostsNumber,
    '/api/ipam/prefixes': hostsNumber,
  }
  const filters = {
    ...samples.filters,
    ...Object.fromEntries('q search site tenant role pool team'.split(' ').map(key => [key, NAME])),
    ...Object.fromEntries(
      'from first last /api/v1/networks/:id/sightings?after'
        .split(' ')
        .map(key => [key, FIRST_HOST]),
    ),
    network_id: hostsId,
    domain: HOSTS_ZONE,
    zone: HOSTS_ZONE,
  }
  return { ...samples, widePaths: paths, filters }
}

/** Top-level networks, each with a VLAN of one pool, a range and a host. @returns their ids */
async function addNetworks(server: CompanyServer): Promise<string[]> {
  const pool = { name: NAME, kind: 'vlan', range_start: 1, range_end: CROWD }
  await server.ask('POST', '/api/v1/number-pools', pool)
  const vlanIds = await transact(server, () => ({ allocate_number: { pool: NAME, name: NAME } }))
  const ids = await transact(server, n => ({
    create_network: { cidr: `${blockOf(n)}.0/24`, tags: TAGS, vlan: vlanIds[n] },
  }))
  await transact(server, n => ({ allocate: { network_id: ids[n], hostname: nameOf(n) } }))
  await transact(server, n => ({
    create_range: { network_id: ids[n], first: `${blockOf(n)}.100`, last: `${blockOf(n)}.200` },
  }))
  return ids
}

/** One network with many hosts and reservations, and its zone. @returns the network's id */
async function addHosts(server: CompanyServer): Promise<string> {
  const { id } = await server.ask('POST', '/api/v1/networks', { cidr: HOSTS_CIDR, tags: TAGS })
  const zone = { name: HOSTS_ZONE, networks: [HOSTS_CIDR], ns: ['ns1.example'] }
  await server.ask('POST', '/api/v1/zones', zone)
  await transact(server, n => ({
    allocate: { network_id: id, hostname: `${nameOf(n)}-host`, tags: [NAME, nameOf(n)] },
  }))
  await server.ask('PUT', `/api/v1/networks/${id}/dhcp`, { ping_check: false })
  await server.ask('POST', '/api/v1/teams', { name: NAME, users: ['member'] })
  for (const scope of [{ cidr: HOSTS_CIDR }, { zone: HOSTS_ZONE }, { pool: NAME }])
    await server.ask('POST', '/api/v1/grants', { team: NAME, scope, level: 'view' })
  return id
}

/** The objects that no transaction can create. */
async function addNamedObjects(server: CompanyServer, n: number, networkId: string): Promise<void> {
  const post = (path: string, body: object): Promise<unknown> => server.ask('POST', path, body)
  const name = nameOf(n)
  const cidr = `${blockOf(n)}.0/24`
  const reverseName = `${blockOf(n).split('.').reverse().join('.')}.in-addr.arpa`
  const zone = n % 2 === 0 ? { name: `${name}.example`, networks: [cidr] } : { name: reverseName }
  await post('/api/v1/zones', { ...zone, ns: ['ns1.example'] })
  await post(`/api/v1/zones/${HOSTS_ZONE}/records`, { name, type: 'TXT', data: name })
  await post('/api/v1/vrfs', { name })
  await post('/api/v1/teams', { name })
  await post('/api/v1/number-pools', { name, kind: 'vlan', range_start: 1, range_end: 9 })
  await post('/api/dcim/sites/', { name, slug: name })
  await post('/api/v1/reservations', { cidr: `100.126.${octetsOf(n)}`, reason: name })
  await server.ask('PUT', `/api/v1/networks/${networkId}/dhcp`, { ping_check: false })
  const otherScope = [{ zone: zone.name }, { vrf: name }, { pool: name }][n % 3]
  for (const scope of [{ cidr }, otherScope])
    await post('/api/v1/grants', { team: NAME, scope, level: 'view' })
}

/** Takes one step for each member. @returns the id of each step's result */
async function transact(server: CompanyServer, stepOf: (n: number) => object): Promise<string[]> {
  const ids: string[] = []
  for (let at = 0; at < CROWD; at += STEPS_PER_TRANSACTION) {
    const steps = MEMBERS.slice(at, at + STEPS_PER_TRANSACTION).map(stepOf)
    const { results } = await server.ask('POST', '/api/v1/transactions', { steps })
    ids.push(...results.map(({ id }: { readonly id: string }) => id))
  }
  return ids
}
