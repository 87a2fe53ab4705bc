// Lists that use an index or counters must equal those that a scan gives, and must work without the search index.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'
import { lease } from '../dhcp/dhcp-leases.js'
import { makeSearchIndexBusy } from '../store-faults.js'

const ADDRESSES = '/api/ipam/ip-addresses/'
const HOSTS = '/api/virtualization/virtual-machines/'

/** A small plan with one of everything that an index might overlook. */
async function startPlan(t: Test) {
  const started = await startScoped(t)
  const { admin, make, gateway } = started
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '2001:db8::/64', tags: ['site=Berlin'] })
  await make('networks', { cidr: '10.1.2.0/24', vrf: 'lab', tags: ['site=Berlin', 'role=test'] })
  await make('networks', { cidr: '10.1.3.0/24', hold_hours: 5, tags: ['site=Paris'] })
  await admin('PATCH networks/net-1', { tags: ['tenant=acme'] })
  await admin('PATCH networks/net-2', { tags: ['site=Berlin'] })
  await make('/api/extras/custom-fields/', { name: 'rack', filter_logic: 'loose' })
  const details = [
    { hostname: 'Web-1', tags: ['web', 'Größe'], custom_fields: { asset: 'A6', on: true } },
    { hostname: 'db-1.corp.example', tags: ['Web', 'x'], description: 'Two\nlines "on" vlan 7' },
    { tags: ['status=reserved', 'web=2', 'tenant=other'], assigned_to: 'Ölga', location: 'Hall' },
    {
      hostname: 'db-1',
      mac_address: '02:00:5e:0a:00:2b',
      custom_fields: { rack: 'Row 4', asset: 7 },
    },
    { hostname: 'visitor', tags: ['site=Paris', 'ip-role=vip'], description: '東京 near 10.2.0.1' },
    { hostname: 'nul', tags: ['web'], custom_fields: { a: 'x\0y', asset: 'A6' } },
  ]
  for (const network of [3, 4, 5, 6, 7, 2, 1])
    for (const each of details) await make('allocations', { network_id: `net-${network}`, ...each })
  await make('allocations', { network_id: 'net-4', count: 4, tags: ['web', 'status=reserved'] })
  await make('allocations', { network_id: 'net-5', prefix_length: 128, tags: ['web'] })
  await make(ADDRESSES, { address: '192.0.2.1/28', dns_name: 'web-outside' })
  const held = await make('allocations', { network_id: 'net-7', hostname: 'former', tags: ['web'] })
  await admin(`DELETE allocations/${held.id}`)
  const { id } = await make('networks', { cidr: '10.1.4.0/24' })
  const range = await make('ranges', { network_id: id, first: '10.1.4.10', last: '10.1.4.20' })
  await admin(`PUT networks/${id}/dhcp`, { ranges: [range.id] })
  const leaseOf = (ip: string) =>
    lease(gateway, Number(id.slice('net-'.length)), ip, 'web-client').id
  leaseOf('10.1.4.10')
  await admin(`POST allocations/alloc-${leaseOf('10.1.4.11')}/make-static`)
  await admin(`DELETE allocations/alloc-${leaseOf('10.1.4.12')}`)
  await make('zones', { name: 'corp.example', networks: ['10.1.0.0/16'], ns: ['ns1.example'] })
  return started
}

const pathsOf = (base: string, queries: string) =>
  queries
    .trim()
    .split(/\s+/)
    .map(query => base + query)

const EXPORT_FILTERS = `tags=web tags=Größe tags=web=* site=berlin&vrf=default site=paris&vrf=default owner=ÖLGA
  site=berlin&tags=web&vrf=default field=asset&value=a6 field=on&value=true tags=web&vrf=lab tags=web&network=10.2.0.8/31`
const SEARCHES =
  'q=größ q=web+a6 q=10.1.2.1/32 q=10.1.2. q=002b q=former tags=x,Größe&q=web site=berlin'
const INDEXED_PATHS = [
  ...pathsOf(
    `${ADDRESSES}?`,
    `q=WEB q=db q=db-1 q=東京 q=two%0Alines q=%22on%22 q=row+4 q=vlan+7 q=10.2.0.1 q=10.2.0.1/24 q=.2.1 q=/28 q=28
    q=010.001. q=2001:0db8: q=5e-0a q=0200.5e0a.002b q=visitor&q=outside dns_name=web-1 dns_name__iew=1 dns_name__n=db-1
    description__ic=LINES cf_asset=A6 cf_asset=7 cf_asset=null cf_on=true cf_on__ic=tru cf_rack=row cf_owner=Ölga
    cf_location__isw=ha cf_mac=02:00:5e:0a:00:2b cf_mask_length=28 tag=web tag=web&tag=x tag=größe tenant=other role=vip
    status=reserved tag=web&vrf_id=2 tag=web&limit=3&offset=4 tag=web&start=7&limit=3 q=web&ordering=-dns_name`,
  ),
  ...pathsOf(
    `${HOSTS}?`,
    'site=berlin site=paris&site=berlin tenant=acme role=test tag=web cf_asset=A6 name=web-1@lab name=db-1.corp.example',
  ),
  ...pathsOf('/api/plugins/prometheus-sd/ip-addresses/?', 'tag=web q=db-1'),
  ...pathsOf(
    'allocations?',
    'hostname_contains=EB- tag=web vrf=lab site=paris site=berlin&limit=2',
  ),
  ...pathsOf('export?format=list&', EXPORT_FILTERS),
  ...pathsOf('export?format=csv&', `${EXPORT_FILTERS} ${SEARCHES}`),
]

t.test('a list is the same with the search index and while that is being built', async t => {
  const { admin, anna, office } = await startPlan(t)
  const answersOf = async (path: string) => [
    (await admin(`GET ${path}`)).text,
    (await anna(`GET ${path}`)).text,
  ]
  const indexed = new Map<string, string[]>()
  for (const path of INDEXED_PATHS) indexed.set(path, await answersOf(path))
  makeSearchIndexBusy(office.harness)
  for (const [path, answers] of indexed) {
    t.match(answers[0], /\d\.\d+\.\d+\.\d|2001:/, `${path} finds an address`)
    t.strictSame(answers, await answersOf(path), path)
  }
})

t.test('a selective filter reads no network, and sees the latest write', async t => {
  const { admin, make, gateway } = await startPlan(t)
  await admin('GET addresses')
  await make('allocations', {
    ip: '10.2.0.77',
    hostname: 'latest',
    tags: ['new'],
    custom_fields: { asset: 'B' },
  })
  const refuse = () => {
    throw new Error('The list was scanned.')
  }
  Object.assign(gateway.store.reads, { occupants: refuse, allocationPage: refuse })
  Object.assign(gateway.store.scans, { allocations: refuse })
  const paths = `${ADDRESSES}?q=latest ${ADDRESSES}?cf_asset=B ${HOSTS}?tag=new export?format=list&tags=new
    allocations?hostname_contains=ates addresses?q=NEW addresses?field=asset&value=b`
  for (const path of pathsOf('', paths))
    t.match((await admin(`GET ${path}`)).text, '10.2.0.77', path)
})

t.test('a firewall list includes what changes after the index has answered', async t => {
  const { admin, make, gateway } = await startScoped(t)
  const old = await make('allocations', { ip: '10.2.0.1', tags: ['web'] })
  const { searchIndex } = gateway.store
  const candidates = searchIndex.candidates.bind(searchIndex)
  searchIndex.candidates = async (query, signal) => {
    const found = await candidates(query, signal)
    await make(`allocations/${old.id}/move`, { ip: '10.1.2.9' })
    return found
  }
  t.equal((await admin('GET export?format=list&tags=web')).text, '10.1.2.9/32\n')
})

/** The count and the ids of each page. */
async function pagesOf(ask: Ask, first: string): Promise<number[][]> {
  const pages: number[][] = []
  for (let path: string | undefined = first; path !== undefined;) {
    const { json, text } = await ask(`GET ${path}`)
    if (json.results === undefined) throw new Error(text)
    pages.push([json.count, ...json.results.map(({ id }: { id: number }) => id)])
    path = json.next?.slice(json.next.indexOf('/api/'))
  }
  return pages
}

t.test('pages from counters equal those of a scan', async t => {
  const { admin, anna, make, office } = await startPlan(t)
  // Only a common tag is counted.
  for (const third of [16, 17, 18, 19, 20]) {
    const { id } = await make('networks', { cidr: `10.1.${third}.0/24` })
    const steps = Array.from({ length: 230 }, (_, n) => ({
      allocate: { network_id: id, tags: n % 10 ? ['web'] : ['status=deprecated'] },
    }))
    await make('allocations/bulk', { steps })
  }
  makeSearchIndexBusy(office.harness)
  const queries = `status=active status=dhcp status=dhcp&status=reserved tag=web tag=web&status=active tag=web&offset=450
    status=active&parent=10.1.0.0/16&offset=700`
  for (const path of pathsOf(`${ADDRESSES}?fields=id&limit=600&`, queries))
    for (const ask of [admin, anna])
      t.strictSame(await pagesOf(ask, path), await pagesOf(ask, `${path}&id__gt=0`), path)
})

t.test('prefixes, hosts and exports of a site or CIDR equal those of a scan', async t => {
  const { admin, anna, make } = await startPlan(t)
  const prefixes = '/api/ipam/prefixes/?limit=2&'
  // The second of each pair means the same, but no index serves it.
  const pairs = [
    [`${prefixes}site=berlin`, `${prefixes}site__ie=berlin`],
    [`${prefixes}contains=10.1.2.1`, `${prefixes}contains=10.1.2.1&contains=9.0.0.1`],
    [
      `${prefixes}within_include=10.1.0.0/16`,
      `${prefixes}within_include=10.1.0.0/16&within_include=9.0.0.0/8`,
    ],
    [`${HOSTS}?site=berlin`, `${HOSTS}?site__ie=berlin`],
  ] as const
  for (const [path, scanned] of pairs)
    for (const ask of [admin, anna])
      t.strictSame(await pagesOf(ask, path), await pagesOf(ask, scanned), path)

  const linesOf = async () => (await admin('GET export?site=berlin')).text.split('\n')
  const narrowed = await linesOf()
  await make('allocations', { ip: '10.2.0.99', tags: ['site=Berlin'] })
  const scanned = await linesOf()
  t.equal(scanned.length, narrowed.length + 1, 'an address elsewhere can have the site itself')
  t.strictSame(
    scanned.filter(line => !line.includes('10.2.0.99')),
    narrowed,
  )
})

t.test('a zone file has each host of its CIDRs once, also from a network around them', async t => {
  const { admin, make } = await startScoped(t)
  const networks = ['10.9.0.0/24', '10.1.2.0/25', '10.8.0.0/24']
  await make('zones', { name: 'corp.example', networks, ns: ['ns1.example'] })
  for (const [n, ip] of ['10.9.0.1', '10.8.0.1', '10.1.2.1', '10.2.0.1'].entries())
    await make('allocations', { ip, hostname: `host-${n}` })
  const { text } = await admin('GET export?format=zone&domain=corp.example')
  t.strictSame(text.match(/host-\d/g), ['host-1', 'host-0', 'host-2'])
})
