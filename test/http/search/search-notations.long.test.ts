// Every notation of an address or MAC finds the same on every surface. So do custom fields and VLANs.

import { t } from '../../support/tap.js'
import { startIpam } from '../region/ipam.js'

const ipam = await startIpam(t)
const token = await ipam.office.token('admin')
async function send(method: string, path: string, body?: object) {
  const reply = await ipam.office.callWithToken(token, method, path, body)
  if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.text}`)
  return reply
}
const create = async (path: string, body: object) => (await send('POST', path, body)).json

const [NET4, NET6, LAB] = ['10.5.23.0/24', '2001:db8:1:a0::/64', '2001:db8:2:b0::/64']
const [HOST4, HOST6, LAB_HOST] = ['10.5.23.7', '2001:db8:1:a0::dde', '2001:db8:2:b0::e']
const region = `net-${ipam.addRegion(5, 23, 'Production')}`
await create('/api/v1/vrfs', { name: 'lab' })
const custom_fields = { circuit: 'CX-4711', made_as: 'hidden-marker' }
const v6 = await create('/api/v1/networks', { cidr: NET6 })
const lab = await create('/api/v1/networks', { cidr: LAB, vrf: 'lab' })
await send('PUT', `/api/subnets/${v6.id.replace('net-', '')}`, { vlan_id: 10, custom_fields })
for (const [cidr, vlan_id] of [['10.0.0.0/24', 100] as const, ['110.5.23.0/24', 210] as const]) {
  const { id } = await create('/api/v1/networks', { cidr })
  await send('PATCH', `/api/v1/networks/${id}`, { vlan_id })
  const ip = cidr.replace('0/24', '7')
  await create('/api/v1/allocations', { network_id: id, ip, hostname: `vlan${vlan_id}-gw` })
}
for (const body of [
  { network_id: region, ip: HOST4, hostname: 'web', mac_address: '02:00:5e:0a:00:2b' },
  { network_id: v6.id, ip: HOST6, hostname: 'vlan10-gw', custom_fields: { asset: 'INV-0042' } },
  {
    network_id: lab.id,
    ip: LAB_HOST,
    custom_fields: { asset: 'LAB-77', made_as: 'hidden-marker' },
  },
])
  await create('/api/v1/allocations', body)

type Row = { [field: string]: string }
type Surface = {
  readonly path: string
  readonly rows: (reply: Awaited<ReturnType<typeof send>>) => Row[]
  /** What the surface can show at all. */
  readonly shows: readonly string[]
}
const [addresses, networks] = [
  [HOST4, HOST6, LAB_HOST],
  [NET4, NET6, LAB],
]
const results: Surface['rows'] = ({ json }) => json.results
function csvRows(text: string): Row[] {
  const [names = [], ...lines] = text
    .trim()
    .split(/\r?\n/)
    .map(line => line.split(','))
  const cell = (cells: string[], name: string) => cells[names.indexOf(name)] ?? ''
  return lines.map(cells => ({ ip: cell(cells, 'address') || cell(cells, 'network') }))
}
const surfaces: readonly Surface[] = [
  { path: '/api/v1/search?q=', rows: ({ json }) => json, shows: [...addresses, ...networks] },
  {
    path: '/api/v1/export?format=csv&entries=address,network&q=',
    rows: ({ text }) => csvRows(text),
    shows: [...addresses, ...networks],
  },
  { path: '/api/ips/search?q=', rows: ({ json }) => json.data, shows: [HOST4, HOST6] },
  { path: '/api/ips?search=', rows: ({ json }) => json.data, shows: [HOST4, HOST6] },
  { path: '/api/subnets?search=', rows: ({ json }) => json.data, shows: [NET4, NET6] },
  { path: '/api/ipam/ip-addresses/?q=', rows: results, shows: addresses },
  { path: '/api/ipam/prefixes/?q=', rows: results, shows: networks },
]

async function found({ path, rows }: Omit<Surface, 'shows'>, q: string): Promise<string[]> {
  const reply = await send('GET', path + encodeURIComponent(q))
  const nameOf = (row: Row) =>
    row.ip ?? row.ip_address ?? row.address?.split('/')[0] ?? row.prefix ?? row.cidr ?? row.network
  return rows(reply).map(nameOf).map(String).sort()
}

const ipv4Notations = [
  HOST4,
  ' 10.5.23.7 ',
  '010.005.023.007',
  '10.5.23.7/24',
  '10.5.23.7/32',
  '10.5.23.7/255.255.255.0',
  '10.5.23.7 255.255.255.0',
  'https://10.5.23.7:8443/login',
]
const ipv6Notations = (short: string, long: string) => [
  short,
  long,
  ` ${long.toUpperCase()} `,
  long.replaceAll(':0000', ':0'),
  `[${long}]`,
  `[${short}]:443`,
  `${short}%eth0`,
  `[${short}%25eth0]:22`,
  `${long}/64`,
  `${short}/128`,
]
const searches: readonly [texts: readonly string[], finds: readonly string[]][] = [
  [ipv4Notations, [HOST4, NET4]],
  [ipv6Notations(HOST6, '2001:0db8:0001:00a0:0000:0000:0000:0dde'), [HOST6, NET6]],
  [ipv6Notations(LAB_HOST, '2001:0db8:0002:00b0:0000:0000:0000:000e'), [LAB_HOST, LAB]],
  [
    ['2001:db8:1:a0', '2001:0DB8:0001:00A0'],
    [HOST6, NET6],
  ],
  [
    [
      '02:00:5E:0A:00:2B',
      '02-00-5e-0a-00-2b',
      '0200.5e0a.002b',
      '0200-5e0a-002b',
      '02005e0a002b',
      '2:0:5e:a:0:2b',
    ],
    [HOST4],
  ],
  [['inv-0042', 'INV-00'], [HOST6]],
  [['lab-77'], [LAB_HOST]],
  [['cx-4711'], [NET6]],
  [['hidden-marker', 'circuit', '10.5.23.7/33', '10.5.23.7/255.0.255.0'], []],
  [
    ['vlan 10', 'vlan10', ' VLAN  10 '],
    [HOST6, NET6],
  ],
  [['vlan 1'], []],
]

for (const surface of surfaces)
  t.test(surface.path, async t => {
    for (const [texts, finds] of searches) {
      const wanted = finds.filter(name => surface.shows.includes(name)).sort()
      for (const text of texts) t.same(await found(surface, text), wanted, text)
    }
  })

t.test('every beginning of an address is found, in every notation', async t => {
  const table = {
    path: '/api/v1/addresses?q=',
    rows: ({ json }) => json.addresses,
    shows: addresses,
  } satisfies Surface
  const spellings = [
    [HOST4, '010.005.023.007'],
    [HOST4, 'https://10.5.23.7'],
    [HOST6, '2001:0DB8:0001:00A0:0000:0000:0000:0DDE'],
    [HOST6, '[2001:db8:1:a0::dde'],
    [LAB_HOST, '2001:0db8:0002:00b0:0000:0000:0000:000e'],
    [LAB_HOST, '2001:db8:2:b0:0:0:0:e'],
  ] as const
  const ipamHosts = { path: '/ipam/search?ip_address=', rows: results, shows: [HOST4] }
  for (const surface of [...surfaces, table, ipamHosts])
    for (const [host, spelling] of spellings) {
      if (!surface.shows.includes(host) || (surface === ipamHosts && spelling.includes('/')))
        continue
      const missed: string[] = []
      for (let end = spelling.search(/\d[.:]/) + 2; end <= spelling.length; end++)
        if (!(await found(surface, spelling.slice(0, end))).includes(host))
          missed.push(spelling.slice(0, end))
      // Until an octet or a group shows padding, a lone 0 is whole.
      t.same(
        missed.filter(text => text !== '2001:0'),
        [],
        surface.path + spelling,
      )
    }
  for (const surface of surfaces) {
    const shown = (...names: string[]) => names.filter(name => surface.shows.includes(name)).sort()
    t.same(await found(surface, '010.005.'), shown(HOST4, NET4), surface.path)
    t.same(await found(surface, '2001:db8:2:b0:0:0'), shown(LAB_HOST, LAB), surface.path)
    t.same(await found(surface, '010.006.'), [], surface.path)
  }
})

t.test("a VLAN's number alone finds its networks in the search and the export", async t => {
  for (const surface of surfaces.slice(0, 2))
    t.same(await found(surface, '210'), ['110.5.23.0/24', '110.5.23.7'], surface.path)
})

t.test('/ipam finds a host and its region', async t => {
  for (const path of ['/ipam/search?q=', '/ipam/search?ip_address='])
    for (const text of [...ipv4Notations, NET4])
      t.same(await found({ path, rows: results }, text), [NET4, HOST4], path + text)
})

t.test('a network is found by its CIDR in any notation', async t => {
  const cidrs = { '2001:0DB8:0001:00a0:0:0:0:0/64': NET6, '10.5.23.0 255.255.255.0': NET4 }
  for (const surface of surfaces.filter(({ shows }) => shows.includes(NET6)))
    for (const [text, cidr] of Object.entries(cidrs))
      t.same(await found(surface, text), [cidr], surface.path + text)
})

t.test("NetBox's ranges and aggregates are found by an address inside", async t => {
  const rir = await create('/api/ipam/rirs/', { name: 'RIPE', slug: 'ripe' })
  await create('/api/ipam/aggregates/', { prefix: '2001:db8::/32', rir: rir.id })
  const ends = { start_address: '2001:db8:1:a0::10/64', end_address: '2001:db8:1:a0::1f/64' }
  await create('/api/ipam/ip-ranges/', ends)
  const count = async (path: string, q: string) =>
    (await send('GET', `/api/ipam/${path}/?q=${encodeURIComponent(q)}`)).json.count
  for (const path of ['ip-ranges', 'aggregates']) {
    for (const text of ipv6Notations('2001:db8:1:a0::15', '2001:0db8:0001:00a0:0:0:0:0015'))
      t.equal(await count(path, text), 1, `${path} ${text}`)
    t.equal(await count(path, '2001:db9::15'), 0, path)
  }
  t.equal(await count('prefixes', '10.5.23.64/26'), 1, 'the prefix around a CIDR')
})
