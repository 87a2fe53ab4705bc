// The endpoints behind the web console's network views: the tree with usage figures, the addresses in a range, and
// forecasts.
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter()

async function create(harness: Harness, path: string, body: object) {
  const { status, json, text } = await harness.call('POST', path, body)
  if (status !== 201) throw new Error(text)
  return json
}

t.test('the tree has every network of every VRF, with what is taken in it', async t => {
  const harness = await start(t)
  await create(harness, '/api/v1/networks', { cidr: '10.0.0.0/16', description: 'Office' })
  await create(harness, '/api/v1/networks', { cidr: '10.0.1.0/24' })
  await create(harness, '/api/v1/vrfs', { name: 'lab' })
  await create(harness, '/api/v1/networks', { cidr: '10.0.0.0/24', vrf: 'lab', hold_hours: 6 })
  for (let n = 0; n < 8; n++) await create(harness, '/api/v1/allocations', { network_id: 'net-2' })
  await create(harness, '/api/v1/allocations', { network_id: 'net-2', ip: '10.0.1.200' })

  const { json } = await harness.call('GET', '/api/v1/networks/tree')
  t.same(
    json.map((row: { cidr: string; vrf: string }) => `${row.vrf} ${row.cidr}`),
    ['default 10.0.0.0/16', 'default 10.0.1.0/24', 'lab 10.0.0.0/24'],
  )
  t.match(json[0], { description: 'Office', used: 0, strip: '', hold_hours: undefined })
  t.equal(json[2].hold_hours, 6)
  t.match(json[1], { used: 9, reserved: 0, free: 245 })
  // One hex digit for each 32nd of the network, saying how full that part is.
  t.equal(json[1].strip, 'f2000000000000000000000002000000')
  t.same((await harness.call('GET', '/api/v1/networks/tree?vrf=lab')).json, [json[2]])
  t.equal((await harness.call('GET', '/api/v1/networks/tree?vrf=none')).status, 404)
})

t.test('a large tree is compressed for clients that accept it', async t => {
  const harness = await start(t)
  for (let x = 0; x < 100; x++)
    await create(harness, '/api/v1/networks', {
      cidr: `10.${x}.0.0/16`,
      description: 'One of many',
    })
  const [compressed, plain] = await Promise.all(
    ['br, gzip', 'identity'].map(coding =>
      harness.call('GET', '/api/v1/networks/tree', undefined, { 'accept-encoding': coding }),
    ),
  )
  t.equal(compressed?.headers.get('content-encoding'), 'br')
  t.equal(plain?.headers.get('content-encoding'), null)
  t.ok(Number(compressed?.headers.get('content-length')) < 4000)
  t.same(compressed?.json, plain?.json)
})

t.test(
  'a range of a network lists its taken addresses, and the next taken one after it',
  async t => {
    const harness = await start(t)
    await create(harness, '/api/v1/networks', { cidr: '10.0.0.0/22' })
    await create(harness, '/api/v1/allocations', {
      network_id: 'net-1',
      ip: '10.0.0.7',
      hostname: 'web-1',
    })
    await create(harness, '/api/v1/allocations', {
      network_id: 'net-1',
      ip: '10.0.2.9',
      hostname: 'web-2',
    })
    const path = '/api/v1/networks/net-1/addresses'

    const { json } = await harness.call('GET', path)
    // `pages` is the number of free addresses in each /24.
    t.match(json, { from: '10.0.0.0', count: 256, next: '10.0.2.9', pages: [254, 256, 255, 255] })
    t.match(json.taken, [{ ip: '10.0.0.7', end_ip: null, state: 'used', hostname: 'web-1' }])
    const last = await harness.call('GET', `${path}?from=10.0.2.0&count=4096`)
    t.match(last.json, {
      count: 512,
      next: null,
      taken: [{ ip: '10.0.2.9', allocation: 'alloc-2' }],
    })
    t.match((await harness.call('GET', `${path}?from=10.0.1.0`)).json, {
      taken: [],
      next: '10.0.2.9',
    })
    t.match((await harness.call('GET', `${path}?from=10.9.0.0`)).json, {
      error: /address of this network/,
    })
  },
)

t.test('in a /64, an empty range names the next taken address', async t => {
  const harness = await start(t)
  await create(harness, '/api/v1/networks', { cidr: '2001:db8::/64' })
  await create(harness, '/api/v1/allocations', { network_id: 'net-1', ip: '2001:db8::ffff:1' })
  t.match((await harness.call('GET', '/api/v1/networks/net-1/addresses')).json, {
    taken: [],
    next: '2001:db8::ffff:1',
    pages: null,
  })
  const [row] = (await harness.call('GET', '/api/v1/networks/tree')).json
  t.match(row, { cidr: '2001:db8::/64', used: 1, free: Number })
})

t.test('the forecast gives the days until a network is full at its current rate', async t => {
  const harness = await start(t)
  for (const cidr of ['10.0.0.0/24', '10.0.1.0/24'])
    await create(harness, '/api/v1/networks', { cidr })
  for (let day = 0; day < 10; day++) {
    for (let n = 0; n < 2; n++)
      await create(harness, '/api/v1/allocations', { network_id: 'net-1' })
    harness.gateway.timeMs += 86_400_000
  }
  const { json } = await harness.call('GET', '/api/v1/networks/forecast?ids=net-1,net-2')
  t.match(json, [
    { network_id: 'net-1', days_left: 122 },
    { network_id: 'net-2', per_day: null, days_left: null },
  ])
  t.equal((await harness.call('GET', '/api/v1/networks/forecast?ids=net-9')).status, 404)
})

t.test('the forecast counts every address of a range', async t => {
  const harness = await start(t)
  await create(harness, '/api/v1/networks', { cidr: '10.0.0.0/24' })
  for (let day = 0; day < 10; day++) {
    await create(harness, '/api/v1/allocations', { network_id: 'net-1', count: 2 })
    harness.gateway.timeMs += 86_400_000
  }
  t.match((await harness.call('GET', '/api/v1/networks/forecast?ids=net-1')).json, [
    { days_left: 122 },
  ])
})

t.test('gateway, VLAN and location can be set on any network', async t => {
  const harness = await start(t)
  await create(harness, '/api/v1/networks', {
    cidr: '10.0.0.0/24',
    description: 'Web',
    hold_hours: 2,
  })
  const path = '/api/v1/networks/net-1'
  const facts = { gateway: '10.0.0.1', vlan_id: 20, location: 'HAM' }
  t.match((await harness.call('PATCH', path, facts)).json, {
    description: 'Web',
    hold_hours: 2,
    ...facts,
  })
  t.match((await harness.call('PATCH', path, { gateway: null, tags: ['a'] })).json, {
    gateway: null,
    vlan_id: 20,
    tags: ['a'],
  })
  t.match((await harness.call('PATCH', path, { gateway: '10.9.0.1' })).json, {
    error: /10\.9\.0\.1/,
  })
  const both = { vlan_id: 3, hold_hours: 1 }
  t.match((await harness.call('PATCH', path, both)).json, both)
})
