// Fills an empty node with a company of many small networks, through the HTTP API. The same options give the same plan.
//
// By default, each site has 60 networks in four VRFs and both families (company, region, site, building, subnet),
// 24 VLANs in its own pool, 12 DHCP scopes, a zone with 5 records, and a team with its grants.
// The member `local` manages the first site, and the member `regional` manages every fifth site.

/** Sends a request as an admin and returns the parsed body. It must throw unless the request succeeds. */
export type CompanyApi = (method: 'POST' | 'PUT', path: string, body: object) => Promise<unknown>

export type SiteSize = {
  /** VLANs, from 2 to 24, each with an IPv4 subnet. Half of them have a DHCP scope, the others an IPv6 subnet. */
  readonly vlans: number
  /** Point-to-point networks, at most 128. */
  readonly links: number
  /** Named and tagged addresses, spread evenly over the subnets. */
  readonly hosts: number
  /** Allocations that are released again, which fill the history. */
  readonly churn: number
}
export type CompanyOptions = Partial<SiteSize> & {
  /** The number of sites afterwards, at most 512. */
  readonly sites: number
  /** The number of sites that exist already. */
  readonly from?: number
}

export const FULL_SITE: SiteSize = { vlans: 24, links: 8, hosts: 600, churn: 600 }
export const TINY_SITE: SiteSize = { vlans: 2, links: 1, hosts: 12, churn: 2 }
export const COMPANY_PASSWORD = 'Correct-horse-7'

const REGIONS = 8
/** Release 1.4.0 allows only 500 zones, so further sites publish their names in the company's zone. */
const SITE_ZONES = 480
const STEPS_PER_TRANSACTION = 400
const DHCP_ROLES = ['clients', 'clients', 'wifi', 'voice', 'printers', 'cameras']
const ROLES = [...DHCP_ROLES, 'servers', 'servers', 'storage', 'dmz', 'management', 'plant']
const KINDS = 'web db app switch printer camera phone desk backup sensor'.split(' ')
const VRFS = ['guest', 'oob', 'lab']
const ALIASES = ['www', 'print', 'files', 'time', 'proxy']

type Subnet = {
  /** From 0 to 23; the VLAN id is 100 more. */
  readonly n: number
  /** The first three octets. */
  readonly base: string
  readonly cidr6: string
  readonly role: string
  readonly hasDhcp: boolean
}
export type SitePlan = {
  readonly index: number
  readonly name: string
  readonly zone: string
  readonly cidr: string
  readonly cidr6: string
  /** The first three octets of one of the site's 64 /24 blocks. */
  readonly four: (block: number) => string
  /** The first three groups of the site's /48. */
  readonly six: string
  readonly subnets: readonly Subnet[]
}
/** `ids` lists the IPv4 subnets in the order of `subnets`, then the IPv6 subnets, then six subnets of other VRFs. */
export type Site = SitePlan & { readonly ids: readonly string[] }

const upTo = (count: number): number[] => Array.from({ length: count }, (_, index) => index)

export function siteOf(index: number, vlans = FULL_SITE.vlans): SitePlan {
  const region = index % REGIONS
  const place = Math.floor(index / REGIONS)
  const four = (block: number) => `10.${region * 16 + (place >> 2)}.${(place % 4) * 64 + block}`
  const six = `2001:db8:${((region + 1) * 0x1000 + place).toString(16)}`
  const name = `site${String(index).padStart(3, '0')}`
  // A small site takes subnets with and without DHCP in turn, so that it has both kinds.
  const rank = (n: number) => (n % 6) * 4 + Math.floor(n / 6)
  const subnets = upTo(FULL_SITE.vlans)
    .filter(n => rank(n) < vlans)
    .map(n => {
      const building = Math.floor(n / ROLES.length)
      const slot = n % ROLES.length
      return {
        n,
        base: four(building * 16 + slot),
        cidr6: `${six}:${(building + 1) * 100 + slot}::/64`,
        role: ROLES[slot] as string,
        hasDhcp: slot < DHCP_ROLES.length,
      }
    })
  const zone = `${name}.corp.example`
  return { index, name, zone, cidr: `${four(0)}.0/18`, cidr6: `${six}::/48`, four, six, subnets }
}

/** @returns the sites that were added */
export async function generateCompany(api: CompanyApi, options: CompanyOptions): Promise<Site[]> {
  const { sites, from = 0, ...size } = { ...FULL_SITE, ...options }
  if (from === 0) await addTopLevel(api)
  const added: Site[] = []
  for (let index = from; index < sites; index++) {
    const site = await addNetworks(api, siteOf(index, size.vlans), size.links)
    if (index < SITE_ZONES) await addZone(api, site)
    await addTeam(api, site)
    await addScopes(api, site)
    await addHosts(api, site, size.hosts)
    await addChurn(api, site, size.churn)
    added.push(site)
  }
  return added
}

/** @returns the id of each step's result */
async function transact(api: CompanyApi, all: readonly object[]): Promise<string[]> {
  const ids: string[] = []
  for (let at = 0; at < all.length; at += STEPS_PER_TRANSACTION) {
    const steps = all.slice(at, at + STEPS_PER_TRANSACTION)
    const body = await api('POST', '/api/v1/transactions', { steps })
    ids.push(...(body as { results: { id: string }[] }).results.map(result => result?.id))
  }
  return ids
}

function network(cidr: string, description: string, tags: string[], more: object = {}): object {
  return { create_network: { cidr, description, tags, ...more } }
}

function container(
  cidr: string,
  description: string,
  tags: string[] = [],
  vrf = 'default',
): object {
  return network(cidr, description, ['status=container', ...tags], { vrf })
}

function macOf(kind: number, serial: number): string {
  return `02:0${kind}${serial.toString(16).padStart(8, '0').replace(/../g, ':$&')}`
}

async function addTopLevel(api: CompanyApi): Promise<void> {
  for (const name of VRFS) await api('POST', '/api/v1/vrfs', { name })
  await transact(api, [
    ...['default', ...VRFS].map(vrf => container('10.0.0.0/8', 'Company', [], vrf)),
    container('2001:db8::/32', 'Company'),
    ...upTo(REGIONS).flatMap(n =>
      [`10.${n * 16}.0.0/12`, `2001:db8:${n + 1}000::/36`].map(cidr =>
        container(cidr, `Region ${n}`, [`tenant=region${n}`]),
      ),
    ),
  ])
  await api('POST', '/api/v1/zones', {
    name: 'corp.example',
    networks: ['10.0.0.0/8', '2001:db8::/32'],
    ns: ['ns1.example'],
    reverse: true,
  })
  for (const username of ['local', 'regional']) {
    const email = `${username}@example.com`
    await api('POST', '/api/users', { username, email, password: COMPANY_PASSWORD, role: 'member' })
  }
}

async function addNetworks(api: CompanyApi, site: SitePlan, links: number): Promise<Site> {
  const { name, four, six, subnets } = site
  const pool = { name, kind: 'vlan', admin_value: name, range_start: 100, range_end: 999 }
  const [, ...vlans] = await transact(api, [
    { create_number_pool: pool },
    ...subnets.map(({ n, role }) => ({
      allocate_number: { pool: { step: 0 }, value: 100 + n, name: `${role}-${n}` },
    })),
  ])
  const onVlan = (cidr: string, subnet: Subnet, more: object = {}) => {
    const vlan = vlans[subnets.indexOf(subnet)]
    const { role, n } = subnet
    return network(cidr, `${name} ${role} ${n}`, [`role=${role}`], { vlan, ...more })
  }
  const withoutHosts = [
    ...[site.cidr, site.cidr6].map(cidr => container(cidr, name, [`site=${name}`])),
    ...VRFS.map(vrf => container(`${four(60)}.0/22`, `${name} ${vrf}`, [`site=${name}`], vrf)),
    ...[0, 1].flatMap(n =>
      [`${four(n * 16)}.0/20`, `${six}:${n + 1}00::/56`].map(cidr =>
        container(cidr, `${name} building ${n + 1}`),
      ),
    ),
    container(`${four(32)}.0/24`, `${name} links`),
    ...upTo(links).map(n =>
      network(`${four(32)}.${n * 2}/31`, `${name} link ${n}`, ['role=links']),
    ),
  ]
  const ids = await transact(api, [
    ...withoutHosts,
    ...subnets.map(subnet =>
      onVlan(`${subnet.base}.0/24`, subnet, { gateway: `${subnet.base}.1` }),
    ),
    ...subnets.filter(subnet => !subnet.hasDhcp).map(subnet => onVlan(subnet.cidr6, subnet)),
    ...VRFS.flatMap(vrf =>
      [60, 61].map(n =>
        network(`${four(n)}.0/24`, `${name} ${vrf} ${n}`, [`role=${vrf}`], { vrf }),
      ),
    ),
  ])
  return { ...site, ids: ids.slice(withoutHosts.length) }
}

async function addZone(api: CompanyApi, { name, zone, cidr, cidr6 }: Site): Promise<void> {
  await api('POST', '/api/v1/zones', { name: zone, networks: [cidr, cidr6], ns: ['ns1.example'] })
  const record = { type: 'CNAME', data: `${name}-web-0.${zone}` }
  for (const alias of ALIASES)
    await api('POST', `/api/v1/zones/${zone}/records`, { name: alias, ...record })
}

async function addTeam(api: CompanyApi, site: Site): Promise<void> {
  const { index, name } = site
  const users = [...(index === 0 ? ['local'] : []), ...(index % 5 === 0 ? ['regional'] : [])]
  await api('POST', '/api/v1/teams', { name, groups: [`${name}-staff`], users })
  const scopes = [
    { cidr: site.cidr },
    { cidr: site.cidr6 },
    { vrf: 'oob', cidr: `${site.four(60)}.0/22` },
    { pool: name },
    ...(index < SITE_ZONES ? [{ zone: site.zone }] : []),
  ]
  for (const scope of scopes)
    await api('POST', '/api/v1/grants', { team: name, scope, level: 'manage' })
}

async function addScopes(api: CompanyApi, { subnets, ids, zone }: Site): Promise<void> {
  const ranges = subnets.flatMap(({ base, hasDhcp }, at) =>
    hasDhcp
      ? [{ network_id: ids[at], first: `${base}.128`, last: `${base}.250`, name: 'dhcp' }]
      : [],
  )
  const rangeIds = await transact(
    api,
    ranges.map(range => ({ create_range: range })),
  )
  for (const [at, range] of ranges.entries())
    await api('PUT', `/api/v1/networks/${range.network_id}/dhcp`, {
      ranges: [rangeIds[at]],
      lease_time: 28_800,
      dns_servers: ['192.0.2.53', '192.0.2.54'],
      domain: zone,
      ping_check: false,
    })
}

async function addHosts(api: CompanyApi, site: Site, hosts: number): Promise<void> {
  const { index, name, subnets, ids } = site
  const dualStack = subnets.filter(subnet => !subnet.hasDhcp)
  const steps = upTo(hosts).map(count => {
    const at = count % ids.length
    // An IPv6 address belongs to the host that got an IPv4 address on the same VLAN in this round.
    const twin = dualStack[at - subnets.length]
    const n = twin === undefined ? count : count - at + subnets.indexOf(twin)
    const kind = KINDS[(n + Math.floor(n / ids.length)) % KINDS.length]
    const serial = index * 4096 + n
    const allocate = {
      network_id: ids[at],
      hostname: `${name}-${kind}-${n}`,
      mac_address: macOf(0, serial),
      assigned_to: `department-${n % 40}`,
      description: `A ${kind} in room ${n % 97}`,
      tags: [kind, n % 4 === 0 ? 'test' : 'prod', ...(n === 6 ? ['jump'] : [])],
      custom_fields: { asset: `A${serial}` },
    }
    return { allocate }
  })
  await transact(api, steps)
}

/** Virtual machines come and go in the site's server networks. */
async function addChurn(api: CompanyApi, site: Site, count: number): Promise<void> {
  const servers = site.ids.filter((_, at) => site.subnets[at]?.role === 'servers')
  const batch = STEPS_PER_TRANSACTION / 2
  for (let done = 0; done < count; done += batch) {
    const numbers = upTo(Math.min(batch, count - done))
    const machine = (n: number) => ({
      network_id: servers[n % servers.length],
      hostname: `${site.name}-vm-${n}`,
      mac_address: macOf(1, site.index * 2 ** 20 + n),
      tags: ['vm'],
    })
    await transact(api, [
      ...numbers.map(n => ({ allocate: machine(done + n) })),
      ...numbers.map(step => ({ release: { id: { step } } })),
    ])
  }
}
