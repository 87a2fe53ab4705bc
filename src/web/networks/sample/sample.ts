// Sample data for new users. It has its own VRF and pools.

import { call } from '../../api/call'
import { queryClient } from '../../api/client'
import type { Body } from '../../api/request'
import { TAG, VRF } from './SampleData'

/** Steps per transaction. */
const STEPS_MAX = 200
const DAY_HOURS = 24

/** The description of the VRF, the pools and what is taken from them. */
export const MARK = 'Sample data'
export const VLAN_POOL = 'sample-vlans'
/** Pools are in the VRF `default`, so it has addresses that are set aside for tests (RFC 2544). */
export const LINK_POOL = { name: 'sample-links', cidr: '198.18.0.0/24' }
export const RESERVATION_REASON = 'New load balancer'
export const RANGE_NAME = 'DHCP'

/** `x` is the second octet of the site's 10.x.0.0/16. */
const sites = [
  { code: 'ham', name: 'Hamburg', x: 1 },
  { code: 'sha', name: 'Shanghai', x: 2 },
]
/** One /24 of each site. `host` is the host name prefix, and `used` the number of addresses to allocate. */
const subnets = [
  { name: 'Servers', host: 'web', used: 70 },
  { name: 'Office', host: 'desk', used: 232 },
  { name: 'Phones', host: 'phone', used: 24 },
]

export type Step = Body<'POST', '/api/v1/transactions'>['steps'][number]
type Host = { readonly ip: string; readonly hostname: string; readonly ttl_hours?: number }
type SampleNetwork = {
  readonly fields: Body<'POST', '/api/v1/networks'>
  readonly vlan?: { readonly value: string; readonly name: string }
  readonly hosts?: readonly Host[]
  readonly reserved?: readonly string[]
  readonly range?: { readonly first: string; readonly last: string }
}

/** Parents come before their children. */
export const sampleNetworks: readonly SampleNetwork[] = [
  container('10.0.0.0/8', 'Example Ltd., all sites'),
  container('2001:db8::/32', 'Example Ltd., all sites'),
  ...sites.flatMap(site => [
    container(`10.${site.x}.0.0/16`, site.name, site.name),
    ...subnets.map((subnet, thirdOctet) => ipv4Subnet(site, subnet, thirdOctet)),
    container(`2001:db8:${site.x}::/48`, site.name, site.name),
    ipv6Subnet(site),
  ]),
]

function container(cidr: string, description: string, site?: string): SampleNetwork {
  return { fields: { cidr, description, site, status: 'container' } }
}

type Site = (typeof sites)[number]

function ipv4Subnet(
  { code, name: site, x }: Site,
  { name, host, used }: (typeof subnets)[number],
  thirdOctet: number,
): SampleNetwork {
  const at = (octet: number): string => `10.${x}.${thirdOctet}.${octet}`
  const fields = { cidr: `${at(0)}/24`, description: name, gateway: at(1), site, role: name }
  return {
    fields: { ...fields, location: code.toUpperCase() },
    vlan: { value: String(100 * x + 10 * thirdOctet), name: `${name} ${code.toUpperCase()}` },
    hosts: Array.from({ length: used }, (_, n) => ({
      // Where there is room, leave every ninth address free, to mimic a network where hosts come and go.
      ip: at(used > 200 ? n + 10 : n + 10 + Math.floor(n / 8)),
      hostname: `${host}-${n + 1}.${code}`,
      // Every 25th host is a lease.
      ...(n % 25 === 3 && { ttl_hours: DAY_HOURS }),
    })),
    reserved: [245, 246, 247].map(at),
    ...(host === 'phone' && { range: { first: at(100), last: at(199) } }),
  }
}

function ipv6Subnet({ code, name: site, x }: Site): SampleNetwork {
  const prefix = `2001:db8:${x}::`
  return {
    fields: { cidr: `${prefix}/64`, description: 'Servers', gateway: `${prefix}1`, site },
    hosts: [1, 2, 3].map(n => ({ ip: `${prefix}1${n}`, hostname: `web-${n}.${code}` })),
  }
}

export async function createSample(): Promise<void> {
  const description = MARK
  await call({ method: 'POST', path: '/api/v1/vrfs', body: { name: VRF, description } })
  const vlanIds = { kind: 'vlan', range_start: 100, range_end: 299 } as const
  const link = { allocate_block: { pool: LINK_POOL.name, prefix_length: 31, description } }
  await applyInBatches([
    { create_number_pool: { name: VLAN_POOL, description, ...vlanIds } },
    { create_pool: { ...LINK_POOL, description, pool_type: 'ipv4' } },
    link,
    link,
  ])
  for (const network of sampleNetworks) await createNetwork(network)
  await queryClient.invalidateQueries()
}

async function createNetwork(sample: SampleNetwork): Promise<void> {
  const { fields, vlan, hosts = [], reserved = [], range } = sample
  const claim =
    vlan &&
    (await call({
      method: 'POST',
      path: '/api/v1/number-pools/{name}/allocate',
      params: { name: VLAN_POOL },
      body: { ...vlan, description: MARK },
    }))
  const body = { ...fields, vlan: claim?.id, vrf: VRF, tags: [TAG] }
  const { id: network_id } = await call({ method: 'POST', path: '/api/v1/networks', body })
  await applyInBatches([
    ...hosts.map(host => ({ allocate: { network_id, ...host } })),
    ...reserved.map(ip => ({ reserve: { network_id, ip, reason: RESERVATION_REASON } })),
    ...(range ? [{ create_range: { network_id, name: RANGE_NAME, ...range } }] : []),
  ])
}

export async function applyInBatches(steps: readonly Step[]): Promise<void> {
  for (let index = 0; index < steps.length; index += STEPS_MAX)
    await call({
      method: 'POST',
      path: '/api/v1/transactions',
      body: { steps: steps.slice(index, index + STEPS_MAX) },
    })
}
