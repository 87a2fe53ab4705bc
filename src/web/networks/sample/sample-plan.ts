// Describes the sample data. Adding and removing it both follow this description.
import type { Body } from '../../api/request'
import { contains, parseBlock } from '../cidr'

/** The sample is in the default VRF, because DHCP scopes and pools exist only there. */
export const VRF = 'default'
/** Ranges that are reserved for tests (RFC 2544) and for documentation (RFC 3849). */
export const BLOCKS = ['198.18.0.0/16', '2001:db8:5a00::/40'] as const
/** Marks the sample's networks, since a user may have networks with the same prefixes. */
export const TAG = 'sample-data'
/** The description of the pools and of what is taken from them. */
export const MARK = 'Sample data'
export const VLAN_POOL = 'sample-vlans'
export const LINK_POOL = { name: 'sample-links', cidr: '198.18.0.0/24' }
export const RESERVATION_REASON = 'New load balancer'
export const RANGE_NAME = 'DHCP'
/** A zone has no description, so its contact marks it as the sample's. */
export const ZONE = { name: 'sample.example', contact: 'sample-data.sample.example' }
export const RECORDS = [
  { name: 'www', type: 'CNAME', data: `ham-web-1.${ZONE.name}` },
  { name: 'intranet', type: 'CNAME', data: `sha-web-5.${ZONE.name}` },
  { name: '@', type: 'MX', data: `10 ham-web-5.${ZONE.name}` },
  { name: '@', type: 'TXT', data: 'v=spf1 mx -all' },
  { name: '_ldap._tcp', type: 'SRV', data: `0 0 389 ham-web-3.${ZONE.name}` },
] as const

const DAY_HOURS = 24

/** The names begin with "Demo", so that they do not join a real site of the same name. */
const sites = [
  { code: 'ham', name: 'Demo Hamburg', number: 1 },
  { code: 'sha', name: 'Demo Shanghai', number: 2 },
]
/** The subnets of each site. `host` is part of the host names, and `used` is the number of IPv4 hosts. */
const subnets = [
  { name: 'Servers', host: 'web', used: 70 },
  { name: 'Office', host: 'desk', used: 232 },
  { name: 'Phones', host: 'phone', used: 24 },
]

type Site = (typeof sites)[number]
type Subnet = (typeof subnets)[number]
type Host = { readonly ip: string; readonly hostname: string; readonly ttl_hours?: number }
export type SampleNetwork = {
  readonly fields: Body<'POST', '/api/v1/networks'>
  readonly vlan?: { readonly value: string; readonly name: string }
  readonly hosts?: readonly Host[]
  readonly reserved?: readonly string[]
  readonly range?: { readonly first: string; readonly last: string }
  /** The name server of its DHCP scope, if it has a scope. */
  readonly scopeDnsServer?: string
}

/** Parents come before their children. */
export const sampleNetworks: readonly SampleNetwork[] = [
  ...BLOCKS.map(cidr => container(cidr, 'Demo Ltd., all sites')),
  ...sites.flatMap(siteNetworks),
]

type Known = {
  readonly vrf: string
  readonly cidr: string
  readonly tags: readonly string[]
  /** Its description. */
  readonly name: string | null
}

/**
 * Whether the network is one of the sample's, or was made from one by a resize, split or merge. A copy keeps the tag
 * too, but it overlaps no sample subnet, and no container of the same name.
 */
export function isSample({ vrf, cidr, tags, name }: Known): boolean {
  const block = vrf === VRF && tags.includes(TAG) && parseBlock(cidr)
  if (!block) return false
  return sampleNetworks.some(({ fields }) => {
    const original = parseBlock(fields.cidr ?? '')
    if (!original || !(contains(original, block) || contains(block, original))) return false
    return fields.status !== 'container' || fields.cidr === cidr || fields.description === name
  })
}

function container(cidr: string, description: string, site?: string): SampleNetwork {
  return { fields: { cidr, description, site, status: 'container' } }
}

function siteNetworks(site: Site): SampleNetwork[] {
  return [
    container(`198.18.${16 * site.number}.0/20`, site.name, site.name),
    container(`2001:db8:5a0${site.number}::/48`, site.name, site.name),
    ...subnets.flatMap((subnet, index) => dualStackSubnet(site, subnet, index)),
  ]
}

/** An IPv4 and an IPv6 network on one VLAN. */
function dualStackSubnet(site: Site, subnet: Subnet, index: number): SampleNetwork[] {
  const { code, number } = site
  const ipv4 = `198.18.${16 * number + index}`
  const ipv6 = `2001:db8:5a0${number}:${index + 1}::`
  const shared = { description: subnet.name, site: site.name, role: subnet.name }
  const vlan = {
    value: String(100 * number + 10 * index),
    name: `${subnet.name} ${code.toUpperCase()}`,
  }
  const contents = ipv4Contents(ipv4, subnet, code)
  const hasScope = contents.range !== undefined && site === sites[0]
  return [
    {
      fields: { ...shared, cidr: `${ipv4}.0/24`, gateway: `${ipv4}.1`, hold_hours: DAY_HOURS },
      vlan,
      ...contents,
      ...(hasScope && { scopeDnsServer: `198.18.${16 * number}.10` }),
    },
    {
      fields: { ...shared, cidr: `${ipv6}/64`, gateway: `${ipv6}1` },
      vlan,
      hosts: ipv6Hosts(ipv6, n => `${code}-${subnet.host}-${n}`),
    },
  ]
}

/** @param prefix the first three octets of a /24 */
function ipv4Contents(
  prefix: string,
  { host, used }: Subnet,
  siteCode: string,
): Pick<SampleNetwork, 'hosts' | 'reserved' | 'range'> {
  const at = (octet: number): string => `${prefix}.${octet}`
  return {
    hosts: Array.from({ length: used }, (_, n) => ({
      // Where there is room, leave every ninth address free, to mimic a network where hosts come and go.
      ip: at(used > 200 ? n + 10 : n + 10 + Math.floor(n / 8)),
      hostname: `${siteCode}-${host}-${n + 1}`,
      // Every 25th host is a lease.
      ...(n % 25 === 3 && { ttl_hours: DAY_HOURS }),
    })),
    reserved: [245, 246, 247].map(at),
    ...(host === 'phone' && { range: { first: at(100), last: at(199) } }),
  }
}

function ipv6Hosts(prefix: string, nameOf: (n: number) => string): Host[] {
  return [1, 2, 3].map(n => ({ ip: `${prefix}1${n}`, hostname: nameOf(n) }))
}
