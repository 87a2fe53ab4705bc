// What a confined caller sees of NetBox's API. That it is no more than that, access-two-worlds.long.test.ts checks.
import { t } from '../../support/tap.js'
import { AccessWorld } from '../access/access-world.js'

const world = await AccessWorld.open(t, ['blue', 'red'])
await world.make('top', ['POST /api/v1/networks', { cidr: '10.0.0.0/8' }])
await world.make('tenant', ['POST /api/tenancy/tenants/', { name: 'Listed', slug: 'listed' }])
const [blue, red] = [
  await world.narrowedToken('blue', 'allocate'),
  await world.narrowedToken('red', 'view'),
]

async function listed(token: string, path: string, field = 'display'): Promise<unknown[]> {
  const { json } = await world.send(token, [`GET /api/${path}`])
  return [json.count, ...json.results.map((item: Record<string, unknown>) => item[field])]
}

t.test('lists and their counts cover the scope', async t => {
  const lists = {
    'ipam/prefixes/': [
      '10.1.0.0/21',
      '10.1.1.0/24',
      '10.1.8.0/24',
      '10.1.17.0/24',
      '2001:db8:1::/64',
      '192.168.0.0/24',
    ],
    'ipam/ip-addresses/': [
      '10.1.1.5/24',
      '10.1.17.5/24',
      '172.16.1.5/32',
      '2001:db8:1::1/64',
      '192.168.0.1/24',
    ],
    'ipam/ip-addresses/?parent=10.0.0.0/8': ['10.1.1.5/24', '10.1.17.5/24'],
    'ipam/ip-addresses/?parent=172.16.0.0/12': ['172.16.1.5/32'],
    'ipam/ip-addresses/?dns_name=web-blue': ['10.1.1.5/24', '2001:db8:1::1/64', '192.168.0.1/24'],
    'ipam/ip-ranges/': ['10.1.1.160-169/24', '10.1.1.200-249/24'],
    'ipam/vrfs/': ['blue'],
    'ipam/vlans/': ['web-blue (1)'],
    'tenancy/tenants/': ['Listed', 'blue-corp'],
    'dcim/sites/': ['blue-site'],
    'ipam/roles/': ['blue-role'],
    'extras/tags/': ['only-blue', 'web'],
  }
  for (const [path, items] of Object.entries(lists))
    t.same(await listed(blue, path), [items.length, ...items], path)
  t.same(await listed(blue, 'ipam/prefixes/?within=10.0.0.0/8', '_depth'), [4, 0, 1, 0, 0])
  t.same(await listed(blue, 'extras/tags/?name=web', 'tagged_items'), [1, 8])
})

t.test("a page does not start where that of the user's other token ended", async t => {
  await listed(red, 'ipam/prefixes/?limit=1')
  t.same(await listed(blue, 'ipam/prefixes/?limit=1&offset=1'), [6, '10.1.1.0/24'])
})

t.test("a range without a VRF goes into the only one that is seen, as Terraform's do", async t => {
  await world.office.addUser('anna', 'member')
  const grant = { user: 'anna', scope: { vrf: 'blue' }, level: 'manage' }
  await world.make('grant', ['POST /api/v1/grants', grant])
  const range = { start_address: '192.168.0.50/24', end_address: '192.168.0.59/24', vrf: {} }
  const token = await world.office.token('anna')
  const { json } = await world.send(token, ['POST /api/ipam/ip-ranges/', range])
  t.equal(json.vrf?.name, 'blue')
})
