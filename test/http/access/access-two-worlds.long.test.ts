// A confined caller sends the same requests to two clusters, which differ only outside the scope. Any difference
// between the answers tells the caller something about what is hidden.
import type { Test } from 'tap'
import { atFullDepth } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import type { Reply } from '../contract/recorded-answers-world.js'
import { lease } from '../dhcp/dhcp-leases.js'
import { ask } from './access-class.js'
import { accessClasses } from './access-classes.js'
import { AccessWorld, type Case, LAST_WORD, type Request, type Side } from './access-world.js'

const secret = {
  description: 'web secret',
  tags: ['web', 'only-blue', 'secret', 'tenant=blue-corp'],
}
const secretHost = {
  ...secret,
  hostname: 'web-secret',
  assigned_to: 'blue-team',
  ttl_hours: 2,
  holder: 'web/0',
}
const secretPlace = { ...secret, site: 'secret-site', role: 'blue-role', location: 'blue-town' }

/**
 * The site and tenant that the blue networks inherit are all that may be known of their parents. The bare world passes
 * them on from one plain network, and the crowded world from two others that differ in everything else.
 */
const bareParent = ask('POST networks', {
  cidr: '10.0.0.0/12',
  site: 'outer-site',
  tenant: 'outer-corp',
})

/**
 * An address list is refused if a hidden parent has hosts in the scope, so that much is known about them. The bare
 * world therefore has such a host too, but with another address, name and tenant.
 */
const bareHost = ask('POST allocations', {
  network_id: 'net-{it}',
  ip: '10.1.98.7',
  tags: ['tenant=plain-corp'],
})

/**
 * A referenced address is chosen last for every caller, so that much is known about a hidden reference. The bare world
 * therefore refers to the same address, but from another network and in another role.
 */
const bareReference: readonly Request[] = [
  ask('POST networks', { cidr: '10.5.0.0/24' }),
  ask('PUT networks/net-{it}/dhcp', { ranges: [], ntp_servers: ['10.1.1.6'] }),
]

/** What only the crowded world has, besides the red side. It touches the blue side wherever it can. */
const hidden: readonly Request[] = [
  ask('POST networks', {
    cidr: '10.0.0.0/8',
    ...secretPlace,
    tags: ['web', 'secret', 'tenant=outer-corp'],
  }),
  ask('POST allocations', { network_id: 'net-{it}', ip: '10.9.9.9', ...secretHost }),
  ask('POST networks', {
    cidr: '10.0.0.0/14',
    ...secretPlace,
    tags: ['web', 'only-blue', 'secret'],
    site: 'outer-site',
  }),
  // A parent's own addresses are hidden even where they lie in the scope's CIDR.
  ask('POST allocations', { network_id: 'net-{it}', ip: '10.1.99.5', ...secretHost }),
  ask('POST ranges', { first: '10.1.99.10', last: '10.1.99.19', name: 'web-secret' }),
  ask('POST reservations', { cidr: '10.1.99.32/30', reason: 'web secret', ttl_hours: 2 }),
  ask('POST networks', { cidr: '2001:db8::/32', ...secretPlace }),
  ask('POST networks', { cidr: '10.0.255.0/24', vlan: 'num-{vlan}', ...secretPlace }),
  ask('POST networks', { cidr: '10.4.0.0/24', ...secretPlace }),
  ask('PUT networks/net-{it}/dhcp', { ranges: [], dns_servers: ['10.1.1.6'] }),
  ask('POST allocations', { ip: '10.4.0.9', mac_address: '02:00:00:00:04:09' }),
  ask('PUT allocations/alloc-{it}/dhcp', { ntp_servers: ['10.1.1.6'] }),
  ask('POST networks', { cidr: '10.1.1.0/24', vrf: 'red', ...secretPlace }),
  ask('POST allocations', { network_id: 'net-{it}', ip: '10.1.1.6', ...secretHost }),
  ask('POST allocations/alloc-{it}/release', {}),
  ask('PATCH /api/ipam/ip-addresses/{red.address}/', { nat_inside: '{#address}' }),
  ask('POST /api/ipam/vlans/', { vid: 1, name: 'web-secret' }),
  ask('POST zones', { name: 'secret.example', networks: ['10.0.0.0/8'], reverse: true }),
  ask('POST webhooks', { url: 'https://example.com/secret' }),
  ask('POST imports', 'IP address,Hostname\n10.2.1.77,web-secret\n'),
  ask('POST imports/{it}/apply'),
  // Full, so that it raises an alert.
  ask('POST networks', { cidr: '10.3.0.0/30', ...secretPlace }),
  ask('POST allocations', { network_id: 'net-{it}', count: 2, ...secretHost }),
]

const words = [
  'web',
  'secret',
  'red',
  'blue-team',
  'tenant%3Dblue-corp',
  'vlan%201',
  '10.',
  '10.1.1.6',
]
const places = ['10.0.0.0/8', '10.0.0.0/14', '10.1.0.0/16', '10.2.1.0/24', '172.16.0.0/12', '::/0']
const addresses = [
  '10.1.1.6',
  '10.1.99.5',
  '10.1.99.12',
  '10.1.99.33',
  '10.2.1.5',
  '172.16.2.5',
  '192.168.0.1',
]
const formats =
  `csv json netbox-vrfs netbox-vlan-groups netbox-vlans netbox-prefixes netbox-ip-addresses
  netbox-ip-ranges hosts zone&domain=example.com reverse-zone&domain=example.com dhcpd kea kea6
  dnsmasq list list&entries=network list&site=secret-site list&tenant=blue-corp list&tags=web`.split(
    /\s+/,
  )
const netboxLists = ['prefixes', 'ip-addresses', 'ip-ranges', 'vlans', 'vrfs']
const netboxFilters = [
  'limit=1',
  'limit=2&offset=2',
  'start=1&limit=2',
  'ordering=-id',
  'q=web',
  'tag=web',
  'tag=secret',
  'tenant=blue-corp',
  'tenant=red-corp',
  'description__ic=web',
]
const pagedLists = [
  'networks',
  'allocations',
  'addresses',
  'ranges',
  'reservations',
  'vrfs',
  'number-pools',
  'ip-pools',
  'rtrd-pools',
  'holders',
]
const vrfLists = [
  'networks',
  'networks/tree',
  'networks/outside',
  'addresses',
  'ranges',
  'changes',
  'alerts',
  'export',
]
const each = (values: readonly string[], ...paths: string[]) =>
  paths.flatMap(path => values.map(value => path.replace('$', value)))

const reads: readonly string[] = [
  ...each(
    words,
    'search?q=$&kinds=address,range,vlan,network,zone,record,former',
    'host-history?q=$',
    'search?q=$&limit=1',
    'addresses?q=$',
    'export?format=csv&q=$',
  ),
  ...each(
    places,
    'search?q=$',
    'networks?cidr=$',
    'alerts?status=all&cidr=$',
    'access?vrf=default&cidr=$',
    '/api/ipam/prefixes/?within=$',
    '/api/ipam/prefixes/?contains=$',
    '/api/ipam/prefixes/?prefix=$',
    '/api/ipam/ip-addresses/?parent=$',
    '/api/ipam/ip-ranges/?parent=$',
  ),
  ...each(
    addresses,
    'search?q=$',
    'allocations?all=true&ip=$',
    'ranges?ip=$',
    'addresses/$/related',
    'addresses/$/related?vrf=red',
    'addresses/$/history',
    'addresses/$/history?vrf=red',
    'addresses/$/history?at=2025-11-12T10:00:00Z',
    '/api/ipam/ip-addresses/?address=$',
    '/api/ipam/prefixes/?q=$',
  ),
  ...each(formats, 'export?format=$', 'export/warnings?format=$'),
  ...each(pagedLists, '$?limit=1'),
  ...each(vrfLists, '$?vrf=default', '$?vrf=blue', '$?vrf=red'),
  ...each(
    ['net-{network}', 'net-{red.network}'],
    'allocations?network_id=$',
    'ranges?network_id=$',
    'holders?network_id=$',
    'addresses?network=$',
    'search?q=web&network=$',
    'changes?network=$',
    'export?network=$',
    'networks/forecast?ids=$',
    'sightings/summary?network_id=$',
  ),
  ...each(
    [
      'sort=hostname',
      'sort=-ip',
      'sort=expires_at',
      'sort=owner',
      'tags=web',
      'tags=secret',
      'owner=blue-team',
    ],
    'addresses?$',
    'addresses/export?$',
  ),
  ...each(
    ['allocations', 'reservations'],
    '$?sort=expires_at',
    '$?expires_before=2026-01-01T00:00:00Z',
  ),
  ...each(['tenant=blue-corp', 'site=secret-site', 'role=blue-role'], 'networks?$'),
  ...each(
    ['site=outer-site', 'tenant=outer-corp', 'site=secret-site', 'role=blue-role'],
    'networks?$',
    'networks?inherited=true&$',
    'addresses?$',
    'export?format=list&entries=address,network&$',
    'export?format=list&entries=address,network&vrf=default&network=10.1.0.0/21&$',
    '/api/ipam/prefixes/?$',
    '/api/virtualization/virtual-machines/?$',
  ),
  ...each(addresses, 'export?format=list&network=$/32'),
  ...each(
    ['size=3', 'size=3&page=2', 'user_id=1', 'entity_type=user', 'entity_type=network'],
    'changes?$',
  ),
  ...netboxLists.flatMap(name => each(netboxFilters, `/api/ipam/${name}/?$`)),
  ...each(
    [
      'depth=0',
      'children=0',
      'vrf_id={red.vrf}',
      'present_in_vrf_id={red.vrf}',
      'vlan_id={red.vlan}',
    ],
    '/api/ipam/prefixes/?$',
  ),
  ...each(
    ['nat_inside_id={address}', 'dns_name__ic=web', 'vrf_id=null'],
    '/api/ipam/ip-addresses/?$',
  ),
  ...each(['secret', 'only-red', 'web'], '/api/extras/tags/?name=$'),
  ...each(['prefix=web', 'name=web/1', 'pool=blue-vlans', 'pool=red-vlans'], 'holders?$'),
  'allocations?all=true',
  'allocations?conflict=true',
  'allocations?sort=expires_at&dhcp=true',
  'allocations?sort=expires_at&limit=2',
  '/api/ipam/ip-addresses/?status=dhcp',
  'audit?limit=3',
  ...each(['audit', 'changes'], '$?group_by=revision'),
  'actions?limit=3',
  'actions?entity_type=subnet',
  'export?pool=red-links',
  'networks/net-{parent}',
  'number-pools/blue-vlans/allocations',
  'access?pool=red-vlans',
  'access?vrf=red',
  'access?zone=red.example',
  'zones/blue.example/names?limit=1',
  'access',
  'session',
]

/** Writes that start in the scope and reach out of it, or are refused for what lies in it. */
const writes: readonly Request[] = [
  ...['?dry_run=true', ''].flatMap(query => [
    ...['10.0.0.0/8', '10.0.0.0/15', '10.2.1.0/24', '10.1.1.0/24'].map(cidr =>
      ask(`POST networks${query}`, { cidr }),
    ),
    ask(`POST networks${query}`, { cidr: '10.1.1.0/24', vrf: 'red' }),
    ask(`POST networks${query}`, { parent: 'net-{red.parent}', prefix_length: 24 }),
    ask(`POST networks${query}`, { cidr: '10.1.20.0/24', vlan: 'num-{red.vlan}' }),
    ask(`POST networks${query}`, { cidr: '10.1.21.0/24' }),
    ask(`POST networks/net-{parent}/resize${query}`, { cidr: '10.0.0.0/14' }),
    ask(`POST networks/net-{network}/move${query}`, { vrf: 'red' }),
    ask(`POST networks/net-{network}/merge${query}`, { with: ['net-{red.network}'] }),
    ask(`DELETE networks/net-{network}${query}`),
    ask(`DELETE networks/net-{red.network}${query}`),
  ]),
  ask('POST networks/net-{parent}/split?dry_run=true', { prefix_length: 22 }),
  ask('DELETE networks/net-{parent}?dry_run=true'),
  ask('PATCH networks/net-{network}', { vlan: 'num-{red.vlan}' }),
  ...['10.1.1.5', '10.1.1.1', '10.2.1.5', '10.9.9.9', '172.16.2.5', '172.16.1.5'].flatMap(ip => [
    ask('POST allocations', { vrf: 'default', ip }),
    ask('POST allocations', { network_id: 'net-{network}', ip }),
    ask('POST reservations', { cidr: `${ip}/32`, reason: 'Mine' }),
    ask('POST ranges', { first: ip, last: ip }),
    ask('POST /api/ipam/ip-addresses/', { address: `${ip}/24` }),
    ask('POST /api/ipam/ip-ranges/', { start_address: `${ip}/24`, end_address: `${ip}/24` }),
  ]),
  ...['outer-site', 'secret-site'].map(site =>
    ask('POST allocations', { network_filter: { site } }),
  ),
  ask('POST allocations', { range_id: 'range-{red.range}' }),
  ask('POST allocations', { network_id: 'net-{parent}', holder: 'web/1' }),
  ask('POST allocations', { network_id: 'net-{red.six}', holder: 'web/1' }),
  ...[{ ip: '10.1.99.5' }, { ip: '10.9.9.9' }, { pool: 'red-vlans' }].map(place =>
    ask('POST holders/release', { name: 'web/0', ...place }),
  ),
  ask('POST allocations', { network_id: 'net-{network}', holder: 'web/0' }),
  ask('POST transactions', {
    steps: [
      { allocate: { network_id: 'net-{network}' } },
      { release: { id: 'alloc-{red.address}' } },
    ],
  }),
  ask('POST /api/ipam/ip-ranges/', {
    start_address: '192.168.0.50/24',
    end_address: '192.168.0.59/24',
    vrf: {},
  }),
  ask('PATCH /api/ipam/ip-addresses/{address}/', { nat_inside: '{#red.address}' }),
  ask('PATCH /api/ipam/ip-addresses/{address}/', { tenant: { slug: 'red-corp' } }),
  ask('PATCH /api/ipam/ip-addresses/{address}/', { tags: [{ name: 'secret' }] }),
  ask('PATCH /api/ipam/prefixes/{network}/', { vlan: { vid: 1 } }),
  ask('PATCH /api/ipam/prefixes/{network}/', { vrf: { name: 'red' } }),
  ask('POST /api/ipam/vlans/', { vid: 1, name: 'mine' }),
  ask('POST /api/ipam/asns/', { asn: 2000 }),
  ask('DELETE /api/ipam/vlans/{vlan}/'),
  ask('POST webhooks', { url: 'https://example.com/red', vrf: 'red' }),
]

const previews = [
  'IP address,Hostname\n10.1.1.5,other\n10.2.1.5,other\n10.9.9.9,other\n172.16.2.5,other\n10.1.1.77,new\n',
  'Network,VRF,VLAN,Description\n10.2.1.0/24,,1,x\n10.0.0.0/8,,,x\n10.1.1.0/24,red,,x\n10.1.30.0/24,,1,x\n',
].flatMap(file => [
  { request: ask('POST imports', file), keeps: 'preview' },
  { request: ask('GET imports/{preview}/rows') },
])

const scoped = Object.values(accessClasses).flatMap(accessClass =>
  accessClass.kind === 'open' || accessClass.kind === 'own' ? [] : (accessClass.one ?? []),
)
const isRead = ({ request: [line] }: Case) => line.startsWith('GET')
const on = (side: Side, cases: readonly Case[]) => cases.map(one => ({ side, one }))
const allReads = reads.map(path => ({ request: ask(`GET ${path}`) }))
const script = [
  ...on('blue', [...scoped.filter(isRead), ...allReads]),
  // Only the crowded world gets what the admin prepares there, and the catalogue is not hidden.
  ...on(
    'red',
    scoped.filter(one => !(isRead(one) && one.given?.length)),
  ),
  ...on('blue', [...previews, ...writes.map(request => ({ request })), ...scoped]),
  ...on('blue', allReads),
  ...on('blue', [
    { request: ask('POST holders/release', { name: 'web/1' }) },
    {
      given: [ask('POST allocations', { network_id: 'net-{network}', holder: 'web/3' })],
      request: ask('POST holders/keep', { prefix: 'web/', keep: [], revision: '{#revision}' }),
    },
    {
      given: [ask('PATCH networks/net-{network}', { description: LAST_WORD })],
      request: ask('GET watch?after=0.0'),
    },
  ]),
]

/** What is random, and ids and revisions, which count hidden things too. Whether there is one is still compared. */
const counters: readonly (readonly [RegExp, string])[] = [
  [/\b[\da-f]{8}-[\da-f-]{27}\b|(?<=[/"])[\da-f]{12}(?=")|whsec_[\w-]+|(?<="secret":")[^"]+/g, '#'],
  [
    /\b(net|alloc|range|reservation|num|pool|vrf|webhook|grant|team|zone|zone-key|record)-\d+/g,
    '$1-#',
  ],
  [/("(?:\w+_)?(?:id|revision|serial)(?<!vlan_id)":)"?\d[\d.:-]*"?/g, '$1#'],
  [/(\/api\/[a-z/-]+\/)\d+/g, '$1#'],
  [/\b(id:?|revision|found at|hostmaster\.localhost\.) \d[\d.:-]*/gi, '$1 #'],
  // The id in an export's stamp.
  [/\b(\w{5})-\d+-((?:\w{6})+)\b/g, '$1-#-$2'],
  // Only if it repeats the cursor in `Link`.
  [/(cursor=([\w.-]+)[&>].*?"ipam-next-cursor",")\2"/g, '$1#"'],
  [/\b(cursor|after|start|\w+_id|revision)=[\w%.-]+/g, '$1=#'],
  [/(?<="next":")[\w-]+/g, '#'],
  [/(?<="dhcp_ranges":\[[^\]]*)\d+/g, '#'],
  // Refusals that repeat the id which was sent.
  [/(?<=\bimport |"uid":")(?:[\da-f]{12}|999999)\b/g, '#'],
  [/\d+(?= not found| for vlan|","field":"vlan")/g, '#'],
]

function comparable({ status, headers, text }: Reply): string {
  const shown = Object.entries(headers).filter(([name]) =>
    /^(link|location|x-total|ipam-(?!(action-)?revision))/.test(name),
  )
  const answer = `${status} ${JSON.stringify(shown)} ${text}`
  return counters.reduce((masked, [pattern, mask]) => masked.replaceAll(pattern, mask), answer)
}

function difference(bare: string, crowded: string): string {
  let index = 0
  while (bare[index] === crowded[index]) index += 1
  const around = (text: string) => text.slice(Math.max(0, index - 70), index + 130)
  return `bare: ${around(bare)} | crowded: ${around(crowded)}`
}

async function compare(t: Test, signIn: (world: AccessWorld) => Promise<string>): Promise<void> {
  const bare = await AccessWorld.open(t, ['blue'])
  const crowded = await AccessWorld.open(t, ['blue', 'red'])
  for (const request of [bareParent, bareHost, ...bareReference]) await bare.make('it', request)
  for (const request of hidden) await crowded.make('it', request)
  const leaseIn = (world: AccessWorld, side: 'blue' | 'red', ip: string) =>
    lease(world.office.harness.gateway, Number(world.lookUp('network', side)), ip, 'web-pc')
  for (const world of [bare, crowded]) leaseIn(world, 'blue', '10.1.1.240')
  leaseIn(crowded, 'red', '10.2.1.240')
  const [bareToken, crowdedToken] = [await signIn(bare), await signIn(crowded)]
  const leaks: string[] = []
  let successes = 0
  for (const { side, one } of script) {
    const reply = await bare.run(bareToken, one, side)
    const [left, right] = [
      comparable(reply),
      comparable(await crowded.run(crowdedToken, one, side)),
    ]
    const name = `${side}: ${one.request[0]} ${JSON.stringify(one.request[1]) ?? ''}`
    if (left !== right) leaks.push(`${name} ${difference(left, right)}`)
    else if (reply.status >= 500) leaks.push(`${name} ${left}`)
    else if (name.includes('/watch?') && !left.includes(LAST_WORD)) leaks.push(`${name} no events`)
    if (reply.status < 300) successes += 1
  }
  t.same(leaks, [])
  t.comment(`${script.length} requests to each world, of which ${successes} succeed`)
  t.ok(successes > script.length / 2, 'the worlds are not alike because everything is refused')
}

t.setTimeout(0)

t.test('a member cannot tell the worlds apart', t =>
  compare(t, async world => {
    await world.office.addUser('anna', 'member')
    await world.grant('anna', 'blue', 'manage')
    return world.office.token('anna')
  }),
)

atFullDepth(t)?.test("an admin's narrowed token cannot tell the worlds apart", t =>
  compare(t, world => world.narrowedToken('blue', 'manage')),
)
