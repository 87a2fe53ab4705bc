// Networks under /api/v1: all fields at once, named VLANs, fullness, free blocks, dry runs, and names in refusals.
import { t } from '../../support/tap.js'
import { printers, startPlan } from './plan.js'

const lan = { gateway: '10.1.0.1', vlan_id: 10, location: 'Berlin', custom_fields: { floor: 2 } }

t.test('a network is created whole or not at all', async t => {
  const { api, json, gateway } = await startPlan(t)
  const { reads } = gateway.store
  const { revision } = reads.chainHead()
  const refused = await api('POST /networks', { cidr: '10.2.0.0/24', ...lan })
  t.match(refused, { status: 409, json: { error: /10.1.0.1/ } })
  t.equal(reads.chainHead().revision, revision, 'history has nothing of it')
  t.match(await json('POST /networks', { cidr: '10.1.0.0/24', ...lan }), { id: 'net-2', ...lan })
  const router = await json('POST /allocations', { ip: lan.gateway, hostname: 'router' })
  t.match(router, { network_id: 'net-2', ip: lan.gateway })
})

t.test('all_usable hands out the first address', async t => {
  const { json } = await startPlan(t)
  t.match(await json('POST /networks', { cidr: '10.1.0.0/30', all_usable: true }), {
    all_usable: true,
  })
  t.match(await json('PATCH /networks/net-1', { all_usable: true }), { all_usable: true })
  t.match(await json('POST /allocations', { network_id: 'net-1' }), { ip: '10.0.0.0' })
  t.match(await json('PATCH /networks/net-1', { all_usable: false }), { error: /10.0.0.0/ })
})

t.test('a network names its VLAN, and the VLAN shows its networks', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /number-pools', { name: 'site', kind: 'vlan', range_start: 10, range_end: 20 })
  await api('POST /number-pools/site/allocate', { name: 'Office' })
  const named = { vlan_id: 10, vlan: { id: 'num-1', name: 'Office', pool_name: 'site' } }
  t.match(await json('PATCH /networks/net-1', { vlan: 'num-1' }), named)
  t.match(await json('POST /networks', { cidr: '10.1.0.0/24', vlan: 'num-1' }), named)
  t.match(await json('GET /networks/tree'), [named, named])
  const [listed] = await json('GET /networks')
  t.match(await json('PATCH /networks/net-1', { ...listed, description: 'x' }), named)
  t.match(await json('PATCH /networks/net-1', { vlan: 'num-9' }), { code: 400, field: 'vlan' })
  t.same((await json('PATCH /networks/net-2', { vlan: null })).vlan, undefined)
  t.same((await json('GET /number-pools/site/allocations'))[0].networks, [
    { id: 'net-1', cidr: '10.0.0.0/24', vrf: 'default' },
  ])
  const etag = String((await api('GET /networks/net-1')).headers.get('etag'))
  await api('POST /number-pools/site/release', { value: '10' })
  const bare = await api('GET /networks/net-1', undefined, { 'if-none-match': etag })
  t.same([bare.status, bare.json.vlan_id, bare.json.vlan], [200, 10, undefined])
})

t.test('fullness and free blocks count hosts, ranges and inner networks', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /allocations', { network_id: 'net-1', count: 15 })
  await api('POST /ranges', printers)
  await api('POST /networks', { cidr: '10.0.0.128/25' })
  const fullness = { size: 254, used: 142, free: 112, free_outside_ranges: 82, percent: 55.9 }
  t.same((await json('GET /networks'))[0].fullness, fullness)
  t.same((await json('GET /networks/tree'))[0].fullness, fullness)
  t.same((await json('GET /networks/net-1/stats')).fullness, fullness)
  t.same(
    (await json('GET /networks/net-1/free-blocks')).map(({ cidr }: { cidr: string }) => cidr),
    ['10.0.0.0/32', '10.0.0.16/30', '10.0.0.50/31', '10.0.0.52/30', '10.0.0.56/29', '10.0.0.64/26'],
  )
  const page = await api('GET /networks/net-1/free-blocks?limit=5')
  const next = /<\/api\/v1(.*)>/.exec(page.headers.get('link') ?? '')?.[1]
  t.same(await json(`GET ${next}`), [{ cidr: '10.0.0.64/26', size: 64 }])
  await api('POST /networks', { cidr: '10.0.0.128/26' })
  await api('POST /networks', { cidr: '10.0.0.192/26' })
  const parent = await json('GET /networks/net-2/stats')
  t.match(parent, { total_ips: 0, fullness: { size: 126, used: 126, percent: 100 } })
})

t.test('a dry run says what would happen, or refuses alike, and writes nothing', async t => {
  const { api, json, gateway } = await startPlan(t)
  await api('POST /networks', { cidr: '10.0.1.0/24' })
  await api('POST /vrfs', { name: 'guest' })
  await api('POST /allocations', { ip: '10.0.0.200' })
  const index = gateway.store.appliedIndex()
  const key = { 'idempotency-key': 'k' }
  const wide = { changed: [{ id: 'net-1', cidr: '10.0.0.0/23' }] }
  const upper = { id: null, cidr: '10.0.0.128/25' }
  for (const [line, body, effects] of [
    ['POST /networks', { cidr: upper.cidr }, { created: [upper], adopted: { allocations: 1 } }],
    ['POST /networks/net-1/resize', { cidr: '10.0.0.0/23' }, { ...wide, adopted: { networks: 1 } }],
    ['POST /networks/net-1/split', { prefix_length: 25 }, { created: [upper] }],
    ['POST /networks/net-1/merge', { with: ['net-2'] }, { ...wide, deleted: [{ id: 'net-2' }] }],
    ['POST /networks/net-1/move', { vrf: 'guest' }, { changed: [{ vrf: 'guest' }] }],
    ['DELETE /networks/net-2', undefined, { deleted: [{ cidr: '10.0.1.0/24' }] }],
  ] as const) {
    const expected = { status: 200, json: { dry_run: true, ...effects } }
    t.match(await api(`${line}?dry_run=true`, body, key), expected, line)
    if (body) t.match(await api(line, { ...body, dry_run: true }, key), expected, line)
  }
  t.equal(gateway.store.appliedIndex(), index)
  t.match(await api('POST /networks', { cidr: upper.cidr }, key), {
    status: 201,
    json: { adopted_allocations: 1 },
  })
  t.same(await json('DELETE /networks/net-3?dry_run=true'), await json('DELETE /networks/net-3'))
  const step = { create_network: { cidr: '10.5.0.0/24', dry_run: true } }
  t.equal((await api('POST /transactions', { steps: [step] })).status, 400)
})

t.test('refusals name what the user knows, in the message and in fields', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /ranges', printers)
  await api('POST /allocations', { network_id: 'net-1' })
  t.match(await json('DELETE /networks/net-1'), {
    error: 'Network net-1 (10.0.0.0/24) has 1 active allocation and 1 range; remove them first.',
    network: '10.0.0.0/24',
    vrf: 'default',
    ranges: 1,
  })
  t.match(await json('POST /networks', { cidr: '10.0.0.0/24' }), {
    error: 'Network 10.0.0.0/24 already exists: net-1.',
    cidr: '10.0.0.0/24',
  })
  const steps = [{ allocate: { network_id: 'net-1', ip: '10.9.0.1' } }]
  t.match(await json('POST /transactions', { steps }), {
    error: /10.9.0.1 is not in network net-1 \(10.0.0.0\/24\)/,
    ip: '10.9.0.1',
  })
  await api('POST /allocations/alloc-2/release')
  t.match(await json('POST /allocations/alloc-2/release'), { error: /alloc-2 \(10.0.0.1\) has/ })
  await api('POST /vrfs', { name: 'guest' })
  await api('POST /reservations', { cidr: '10.7.0.0/24', vrf: 'guest' })
  t.match(await json('DELETE /vrfs/vrf-2'), {
    error: 'VRF vrf-2 (guest) still has 1 active reservation; cancel them first.',
  })
})

t.test('a repeated refusal does not name a later network that got the same id', async t => {
  const { api } = await startPlan(t)
  const steps = [
    { create_network: { cidr: '10.1.0.0/24' } },
    { allocate: { network_id: { step: 0 }, ip: '10.9.0.1' } },
  ]
  const ask = async () =>
    (await api('POST /transactions', { steps }, { 'idempotency-key': 'k' })).json
  const first = await ask()
  t.match(first, { step_reason: 'address-outside-network' })
  await api('POST /networks', { cidr: '10.2.0.0/24' })
  t.same(await ask(), first)
})
