// An object's counts equal the totals of the lists that are filtered by it, for the same caller.
import { basename } from 'node:path/posix'
import { t } from '../../support/tap.js'
import { AccessWorld, type Request } from '../access/access-world.js'
import { startNetBox } from './netbox.js'

/** For each list, the filter that selects by one of its objects, and the counts that such an object has. */
const counted = {
  'tenancy/tenants': ['tenant_id', 'ipaddress prefix site vlan vrf'],
  'dcim/sites': ['site_id', 'prefix vlan'],
  'ipam/roles': ['role_id', 'asn prefix vlan'],
  'ipam/rirs': ['rir_id', 'aggregate'],
  'ipam/vrfs': ['vrf_id', 'ipaddress prefix'],
  'ipam/vlans': ['vlan_id', 'prefix'],
  'ipam/vlan-groups': ['group_id', 'vlan'],
} as const
const listsByCount: { readonly [count: string]: string } = {
  aggregate: 'ipam/aggregates',
  asn: 'ipam/asns',
  ipaddress: 'ipam/ip-addresses',
  prefix: 'ipam/prefixes',
  site: 'dcim/sites',
  vlan: 'ipam/vlans',
  vrf: 'ipam/vrfs',
}

const tenant = { slug: 'acme' }
const links = { tenant, role: { slug: 'lab' }, rir: { slug: 'ripe' } }
const vrf = { name: 'shared' }
const tags = ['tenant=acme']
/** Beside what is counted, it has objects with the same tags that belong in other lists. */
const plan: readonly Request[] = [
  ['POST /api/tenancy/tenants/', { name: 'Acme', slug: 'acme' }],
  ['POST /api/ipam/roles/', { name: 'Lab', slug: 'lab' }],
  ['POST /api/ipam/rirs/', { name: 'RIPE', slug: 'ripe' }],
  ['POST /api/dcim/sites/', { name: 'HQ', slug: 'hq', tenant }],
  ['POST /api/ipam/vrfs/', { ...vrf, tenant }],
  ['POST /api/ipam/aggregates/', { prefix: '100.64.0.0/10', ...links }],
  ['POST /api/v1/networks', { cidr: '10.8.0.0/16', vrf: 'shared', tags: ['rir=ripe'] }],
  ...[1, 2].flatMap((n): Request[] => [
    ['POST /api/ipam/prefixes/', { prefix: `10.9.${n}.0/24`, vrf, site: { slug: 'hq' }, ...links }],
    ['POST /api/ipam/ip-addresses/', { address: `10.9.${n}.5/24`, vrf, tenant }],
    ['POST /api/ipam/ip-addresses/', { address: `172.30.${n}.5/32`, vrf, tenant }],
    [
      'POST /api/v1/allocations',
      { network_id: 'net-{prefixes}', ip: `10.9.${n}.10`, end_ip: `10.9.${n}.19`, tags },
    ],
    [
      'POST /api/ipam/ip-ranges/',
      { start_address: `172.30.${n}.10/24`, end_address: `172.30.${n}.19/24`, vrf, tenant },
    ],
    [
      'POST /api/ipam/vlans/',
      {
        vid: 9,
        name: 'lab',
        group: { slug: n === 1 ? 'blue-vlans' : 'red-vlans' },
        site: { slug: 'hq' },
        ...links,
      },
    ],
    ['POST /api/ipam/asns/', { asn: n * 1000 + 9, ...links }],
    ['POST /api/ipam/route-targets/', { name: `6500${n}:9`, tenant }],
  ]),
]

t.test('counts agree with the lists, for an admin and for a member', async t => {
  const world = await AccessWorld.open(t, ['blue', 'red'])
  // The id of the latest object is kept under the name of its list, such as `{prefixes}`.
  for (const request of plan) await world.make(basename(request[0]), request)
  await world.office.addUser('anna', 'member')
  for (const scope of [
    { vrf: 'shared', cidr: '10.9.1.0/24' },
    { vrf: 'shared', cidr: '172.30.1.0/24' },
    { pool: 'blue-vlans' },
    { pool: 'blue-asns' },
  ])
    await world.make('grant', ['POST /api/v1/grants', { user: 'anna', scope, level: 'view' }])
  const expected = {
    admin: { ipaddress_count: 4, prefix_count: 3, site_count: 1, vlan_count: 2, vrf_count: 1 },
    anna: { ipaddress_count: 2, prefix_count: 1, vlan_count: 1 },
  }
  for (const [user, ofAcme] of Object.entries(expected)) {
    const token = await world.office.token(user)
    const get = async (path: string) => (await world.send(token, [`GET /api/${path}`])).json
    t.has((await get('tenancy/tenants/?slug=acme')).results[0], ofAcme, user)
    for (const [list, [filter, counts]] of Object.entries(counted)) {
      // Members may not read RIRs.
      if (user === 'anna' && list === 'ipam/rirs') continue
      for (const object of (await get(`${list}/`)).results)
        for (const name of counts.split(' ')) {
          const { count } = await get(`${listsByCount[name]}/?${filter}=${object.id}`)
          t.equal(object[`${name}_count`], count, `${user}: ${name} of ${object.display}`)
        }
    }
  }
})

t.test('a count that changes gives a new ETag, but does not fail an If-Match', async t => {
  const netbox = await startNetBox(t)
  const { id } = await netbox.create('ipam/vrfs/', { name: 'lab' })
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24', vrf: id })
  const path = `ipam/vrfs/${id}/`
  const etag = (await netbox.callNetBoxApi('GET', path)).headers.get('etag')
  const read = () => netbox.callNetBoxApi('GET', path, undefined, { 'if-none-match': etag })
  t.equal((await read()).status, 304)
  const address = await netbox.create('ipam/ip-addresses/', { address: '10.0.0.5/24', vrf: id })
  t.has(await read(), { status: 200, json: { ipaddress_count: 1, prefix_count: 1 } })
  await netbox.callNetBoxApi('DELETE', `ipam/ip-addresses/${address.id}/`)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.1.0/24', vrf: id })
  const changed = await netbox.callNetBoxApi('PATCH', path, { rd: '1:1' }, { 'if-match': etag })
  t.has(changed, { status: 200, json: { ipaddress_count: 0, prefix_count: 2 } })
})
