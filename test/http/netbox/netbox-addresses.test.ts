// Prefixes and addresses as NetBox's clients use them, over the real store.
import { t } from '../../support/tap.js'
import { type NetBoxHarness, startNetBox } from './netbox.js'

const IPS = 'ipam/ip-addresses/'
const PREFIXES = 'ipam/prefixes/'

/** Starts a server with the prefix 10.20.0.0/24. `free` is the path of its available-ips endpoint. */
async function start(t: Parameters<typeof startNetBox>[0], body: object = {}) {
  const netbox = await startNetBox(t)
  const prefix = await netbox.create(PREFIXES, { prefix: '10.20.0.0/24', ...body })
  const ask: NetBoxHarness['callNetBoxApi'] = (...args) => netbox.callNetBoxApi(...args)
  const create: NetBoxHarness['create'] = (...args) => netbox.create(...args)
  return { prefix, ask, create, free: `${PREFIXES}${prefix.id}/available-ips/`, netbox }
}

type Row = { readonly address: string; readonly prefix: string }
const addressesOf = (json: { readonly results: readonly Row[] }) =>
  json.results.map(({ address }) => address)
const prefixesOf = (json: { readonly results: readonly Row[] }) =>
  json.results.map(({ prefix }) => prefix)

t.test(
  'a prefix hands out its lowest free addresses: one for an object, several for an array',
  async t => {
    const { ask, free } = await start(t)
    t.match((await ask('GET', `${free}?limit=2`)).json, [
      { family: 4, address: '10.20.0.1/24', vrf: null },
      { family: 4, address: '10.20.0.2/24' },
    ])
    const one = await ask('POST', free, { dns_name: 'WEB-1', description: ' x ' })
    t.match(one, {
      status: 201,
      json: { address: '10.20.0.1/24', dns_name: 'web-1', description: 'x' },
    })
    const two = await ask('POST', free, [{}, { vrf: { name: null } }])
    t.match(two, { status: 201, json: [{ address: '10.20.0.2/24' }, { address: '10.20.0.3/24' }] })
    t.match(await ask('POST', free, { prefix_length: 32 }), { json: { address: '10.20.0.4/32' } })
    t.match(await ask('POST', free), { status: 201, json: { address: '10.20.0.5/24' } })
    t.match(await ask('POST', free, { prefix_length: 8 }), {
      status: 400,
      json: { prefix_length: [String] },
    })
    const key = { 'idempotency-key': 'once' }
    const first = await ask('POST', free, {}, key)
    t.same((await ask('POST', free, {}, key)).json, first.json)
    t.match(await ask('POST', `${PREFIXES}99/available-ips/`, {}), { status: 404 })
    t.match(await ask('GET', `${PREFIXES}99/available-ips/`), { status: 404 })
  },
)

t.test('a full prefix is a 409, and a batch that does not fit allocates nothing', async t => {
  const { ask, create } = await start(t)
  const { id } = await create(PREFIXES, { prefix: '10.9.0.0/30' })
  const free = `${PREFIXES}${id}/available-ips/`
  t.match(await ask('POST', free, [{}, {}, {}]), { status: 409, json: { detail: /^Insufficient/ } })
  t.equal((await ask('GET', free)).json.length, 2)
  t.equal((await ask('POST', free, [{}, {}])).status, 201)
  t.equal((await ask('POST', free, {})).status, 409)
  const deletion = await ask('DELETE', `${PREFIXES}${id}/`)
  t.match(deletion, { status: 409, json: { detail: /^Unable to delete object/ } })
})

t.test('free child prefixes are listed and allocated', async t => {
  const { ask, create } = await start(t)
  const { id } = await create(PREFIXES, { prefix: '10.30.0.0/16' })
  const free = `${PREFIXES}${id}/available-prefixes/`
  t.match((await ask('GET', free)).json, [{ family: 4, prefix: '10.30.0.0/16', vrf: null }])
  const created = await ask('POST', free, {
    prefix_length: 24,
    description: 'lab',
    parent: '10.30.0.0/16',
  })
  t.match(created, { status: 201, json: { prefix: '10.30.0.0/24', description: 'lab', _depth: 1 } })
  t.same((await ask('GET', free)).json.map(({ prefix }: Row) => prefix).slice(0, 3), [
    '10.30.1.0/24',
    '10.30.2.0/23',
    '10.30.4.0/22',
  ])
  t.match(await ask('POST', free, [{ prefix_length: 28 }, { prefix_length: 24 }]), {
    json: [{ prefix: '10.30.1.0/28' }, { prefix: '10.30.2.0/24' }],
  })
  t.match(await ask('POST', free, {}), { status: 400, json: { prefix_length: [String] } })
  t.equal((await ask('POST', free, [{ prefix_length: 17 }, { prefix_length: 17 }])).status, 409)
  t.match((await ask('GET', `${PREFIXES}${id}/`)).json, { children: 3, _depth: 0 })
})

t.test('a prefix stores the NetBox fields, which can be updated', async t => {
  const { ask, create, prefix } = await start(t, {
    ...{ status: 'reserved', is_pool: true, comments: 'Ask Ada', scope: 5, vlan: null },
    custom_fields: { rack: 4, gateway: '10.20.0.1' },
  })
  t.match(prefix, {
    ...{ status: { value: 'reserved', label: 'Reserved' }, is_pool: true, mark_utilized: false },
    ...{ comments: 'Ask Ada', custom_fields: { rack: 4, gateway: '10.20.0.1' }, tags: [] },
  })
  const path = `${PREFIXES}${prefix.id}/`
  t.match(await ask('PATCH', path, { custom_fields: { rack: null, row: 2 }, status: 'active' }), {
    json: {
      custom_fields: { row: 2, gateway: '10.20.0.1' },
      status: { value: 'active' },
      is_pool: true,
    },
  })
  t.same((await ask('GET', path)).json.custom_fields, { gateway: '10.20.0.1', row: 2 })
  const vrf = await create('ipam/vrfs/', { name: 'Mgmt' })
  const moved = await ask('PUT', path, { prefix: '10.20.0.0/25', vrf: vrf.id, status: 'active' })
  t.match(moved, {
    status: 200,
    json: { prefix: '10.20.0.0/25', vrf: { id: vrf.id, display: 'Mgmt' } },
  })
  const twice = await ask('POST', PREFIXES, { prefix: '10.20.0.0/25', vrf: { name: 'Mgmt' } })
  t.match(twice, { status: 400, json: { prefix: ['Duplicate prefix found: 10.20.0.0/25'] } })
  t.match(await ask('POST', PREFIXES, { prefix: '10.0.0.0/33', status: 'new', vrf: 77 }), {
    status: 400,
    json: { prefix: [/not a valid network/], status: [/not a valid choice/], vrf: [/not found/] },
  })
})

t.test('prefixes are filtered by containment, length, status and VRF', async t => {
  const { ask, create } = await start(t, { status: 'container' })
  const { id: vrf } = await create('ipam/vrfs/', { name: 'Mgmt' })
  await create(PREFIXES, { prefix: '10.0.0.0/8' })
  await create(PREFIXES, { prefix: '2001:db8::/64' })
  await create(PREFIXES, { prefix: '10.20.0.0/24', vrf })
  const found = async (query: string) => prefixesOf((await ask('GET', `${PREFIXES}?${query}`)).json)
  const [narrow, wide] = ['10.20.0.0/24', '10.0.0.0/8']
  t.same(await found(''), [wide, narrow, '2001:db8::/64', narrow])
  t.same(await found('prefix=10.20.0.0%2F24'), [narrow, narrow])
  t.same(await found('prefix=10.20.0.0%2F24&vrf_id=null'), [narrow])
  t.same(await found('prefix=10.20.0.5%2F24'), [])
  t.same(await found(`vrf_id=${vrf}`), [narrow])
  t.same(await found('within=10.0.0.0/8&vrf_id=null'), [narrow])
  t.same(await found('within_include=10.0.0.0/8&vrf_id=null'), [wide, narrow])
  t.same(await found('contains=10.20.0.77&vrf_id=null'), [wide, narrow])
  t.same(await found('family=6'), ['2001:db8::/64'])
  t.same(await found('mask_length__lte=8'), [wide])
  t.same(await found('status=container'), [narrow])
  t.same(await found('status=active&vrf_id=null&family=4'), [wide])
  t.match(await ask('GET', `${PREFIXES}?within=10.0.0.0`), {
    status: 400,
    json: { within: [String] },
  })
})

t.test('an address stores its mask and the other fields of the request', async t => {
  const { ask, create } = await start(t)
  const created = await create(IPS, {
    ...{ address: '10.20.0.7', status: 'dhcp', role: 'vip', dns_name: 'DB.example.com' },
    ...{ assigned_object_type: '', custom_fields: { owner: 'Ada', rack: 4 } },
  })
  t.match(created, {
    ...{
      address: '10.20.0.7/32',
      status: { value: 'dhcp', label: 'DHCP' },
      role: { value: 'vip' },
    },
    ...{ dns_name: 'db.example.com', custom_fields: { owner: 'Ada', rack: 4 }, vrf: null },
    ...{ family: { value: 4, label: 'IPv4' }, display: '10.20.0.7/32' },
  })
  const path = `${IPS}${created.id}/`
  const changed = await ask('PATCH', path, { address: '10.20.0.7/24', role: '', status: 'active' })
  t.match(changed, {
    status: 200,
    json: { address: '10.20.0.7/24', role: null, dns_name: 'db.example.com' },
  })
  t.match(await ask('PATCH', path, { address: '10.20.0.8/24' }), {
    status: 400,
    json: { address: [String] },
  })
  const duplicate = 'Duplicate IP address found in global table: 10.20.0.7/24'
  t.match(await ask('POST', IPS, { address: '10.20.0.7/24' }), {
    status: 400,
    json: { address: [duplicate] },
  })
  t.match(await ask('POST', IPS, { address: '10.20.0.0/24' }), {
    status: 400,
    json: { address: [String] },
  })
  t.equal((await ask('DELETE', path)).status, 204)
  t.equal((await ask('GET', path)).status, 404)
})

t.test('addresses are listed in order across networks, and filtered by their fields', async t => {
  const { ask, create } = await start(t)
  await create(PREFIXES, { prefix: '10.20.0.0/16' })
  const { id: vrf } = await create('ipam/vrfs/', { name: 'Mgmt' })
  await create(PREFIXES, { prefix: '10.20.0.0/24', vrf })
  const inOrder = ['10.20.0.5/24', '10.20.0.9/24', '10.20.1.1/16']
  await create(
    IPS,
    [...inOrder].reverse().map((address, n) => ({ address, dns_name: `h${n}` })),
  )
  await create(IPS, { address: '10.20.0.5/32', vrf, description: 'In Mgmt' })
  const found = async (query: string) => addressesOf((await ask('GET', `${IPS}?${query}`)).json)
  t.same(await found(''), [...inOrder, '10.20.0.5/32'])
  t.same(await found('address=10.20.0.5'), ['10.20.0.5/24', '10.20.0.5/32'])
  t.same(await found('address=10.20.0.5%2F32'), ['10.20.0.5/32'])
  t.same(await found('parent=10.20.0.0/24&vrf_id=null'), inOrder.slice(0, 2))
  t.same(await found('parent=10.20.0.8/29'), ['10.20.0.9/24'])
  t.same(await found('parent=10.20.0.0/15&vrf_id=null'), inOrder)
  t.same(await found('dns_name=h0'), ['10.20.1.1/16'])
  t.same(await found('dns_name__isw=H&ordering=-address'), [...inOrder].reverse())
  t.same(await found('description__ic=mgmt'), ['10.20.0.5/32'])
  t.same(await found('description__empty=false'), ['10.20.0.5/32'])
  t.same(await found('mask_length=16'), ['10.20.1.1/16'])
  t.same(await found('interface_id=4'), [])
  t.match((await ask('GET', `${IPS}?limit=1&brief=1`)).json, { count: 4 })
})

t.test('the filter vrf_id accepts the id of the default VRF, as a write does', async t => {
  const { ask, create } = await start(t)
  const blue = await create('ipam/vrfs/', { name: 'blue' })
  await create(PREFIXES, { prefix: '10.30.0.0/24', vrf: blue.id })
  await create(IPS, { address: '10.20.0.1/24', vrf: 1, dns_name: 'web' })
  await create(IPS, { address: '10.30.0.1/24', vrf: blue.id, dns_name: 'web' })
  for (const [query, address] of Object.entries({
    'vrf_id=1': '10.20.0.1/24',
    'vrf_id=null': '10.20.0.1/24',
    'vrf_id=1&dns_name=web': '10.20.0.1/24',
    'vrf_id__n=1': '10.30.0.1/24',
    'vrf_id__gte=1': '10.30.0.1/24',
  })) {
    const { json } = await ask('GET', `${IPS}?${query}`)
    t.same([json.count, addressesOf(json)], [1, [address]], query)
  }
  t.same(prefixesOf((await ask('GET', `${PREFIXES}?vrf_id=1`)).json), ['10.20.0.0/24'])
})
