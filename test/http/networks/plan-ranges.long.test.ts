// Ranges, addresses outside every network and reservations' details under /api/v1.
import { t } from '../../support/tap.js'
import { printers, startPlan } from './plan.js'

t.test('a range hands out its addresses, and keeps them when it goes', async t => {
  const { api, json } = await startPlan(t)
  const created = await api('POST /ranges', { ...printers, tags: ['a'], custom_fields: { b: 1 } })
  const figures = { size: 30, used: 0, free: 30, next_ip: '10.0.0.20' }
  t.match(created, { status: 201, json: { id: 'range-1', ...printers, ...figures, tags: ['a'] } })
  const printer = await json('POST /allocations', { range_id: 'range-1', hostname: 'printer-3' })
  t.match(printer, { ip: '10.0.0.20', network_id: 'net-1', range_id: 'range-1' })
  t.match(await json('POST /allocations', { ip: '10.0.0.30' }), { range_id: 'range-1' })
  const run = await json('POST /allocations', { network_id: 'net-1', count: 20 })
  t.same([run.ip, run.range_id], ['10.0.0.50', undefined])
  t.match(await json('GET /ranges/range-1'), { used: 2, free: 28, next_ip: '10.0.0.21' })
  t.match(await json('GET /networks/net-1'), { range_count: 1 })

  const page = await api('GET /ranges/range-1/free-addresses?limit=1')
  t.same(page.json, [{ first: '10.0.0.21', last: '10.0.0.29', size: 9 }])
  const next = /<\/api\/v1(.*)>/.exec(page.headers.get('link') ?? '')?.[1]
  t.same(await json(`GET ${next}`), [{ first: '10.0.0.31', last: '10.0.0.49', size: 19 }])

  const sentBack = await json('PATCH /ranges/range-1', { ...created.json, last: '10.0.0.20' })
  t.match(sentBack, { size: 1, free: 0, next_ip: null }, 'outdated figures may be sent back')
  t.match(await json('POST /allocations', { range_id: 'range-1' }), {
    reason: 'range-full',
    error: /printers/,
  })
  const etag = String((await api(`GET /allocations/${printer.id}`)).headers.get('etag'))
  t.equal((await api('DELETE /ranges/range-1', undefined, { 'if-match': '"1"' })).status, 412)
  t.equal((await api('DELETE /ranges/range-1')).status, 204)
  t.equal((await api('GET /ranges/range-1')).status, 404)
  const after = await api(`GET /allocations/${printer.id}`, undefined, { 'if-none-match': etag })
  t.same([after.status, after.json.status, after.json.range_id], [200, 'allocated', undefined])
  const edit = await api(`PATCH /allocations/${printer.id}`, printer, { 'if-match': etag })
  t.equal(edit.status, 200, 'the allocation itself has not changed')
})

t.test('ranges are listed by network, VRF and address, and paged', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /vrfs', { name: 'guest' })
  await api('POST /networks', { cidr: '10.0.0.0/24', vrf: 'guest' })
  await api('POST /ranges', { vrf: 'guest', first: '10.0.0.1', last: '10.0.0.25' })
  await api('POST /ranges', printers)
  await api('POST /ranges', { first: '10.0.0.2', last: '10.0.0.2' })
  for (const [query, ids] of [
    ['', [1, 2, 3]],
    ['vrf=guest', [1]],
    ['network_id=net-1', [2, 3]],
    ['network_id=net-1&vrf=guest', []],
    ['network_id=net-999', []],
    ['ip=10.0.0.22', [1, 2]],
    ['ip=10.0.0.22&network_id=net-2', [1]],
    ['limit=2', [1, 2]],
  ] as const)
    t.same(
      (await json(`GET /ranges?${query}`)).map(({ id }: { id: string }) => id),
      ids.map(id => `range-${id}`),
      query,
    )
})

t.test('requests that contradict themselves or the plan are refused', async t => {
  const { api } = await startPlan(t)
  await api('POST /ranges', printers)
  for (const [path, body, status, error] of [
    ['/ranges', { ...printers, vrf: 'default' }, 400, /vrf/],
    ['/ranges', { ...printers, first: '10.0.0.40' }, 409, /10.0.0.20-10.0.0.49 \(printers\)/],
    ['/ranges', { ...printers, last: '10.0.1.1' }, 400, /10.0.0.0\/24/],
    ['/ranges', { first: '10.9.0.1', last: '10.9.0.2' }, 404, /10.9.0.1 is not in any network/],
    ['/allocations', { ip: '10.9.0.1' }, 404, /10.9.0.1 is not in any network/],
    ['/allocations', { ip: '10.0.0.1', vrf: 'none' }, 404, /VRF none/],
    ['/allocations', { ip: '10.0.0.1', end_ip: '10.0.0.2' }, 400, /needs network_id/],
    ['/allocations', { range_id: 'range-1', count: 2 }, 400, /count/],
    ['/allocations', { range_id: 'range-1', network_id: 'net-1' }, 400, /range_id/],
    ['/allocations', { range_id: '1' }, 404, /looks like range-1/],
    ['/allocations', {}, 400, /network_id is required/],
  ] as const)
    t.match(await api(`POST ${path}`, body), { status, json: { error } }, JSON.stringify(body))
})

t.test('a run is opened as a range; transactions and bulk requests take ranges', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /allocations', { network_id: 'net-1', count: 4, hostname: 'dhcp' })
  await api('POST /allocations', { network_id: 'net-1', count: 4 })
  t.match(await json('POST /allocations/alloc-1/open'), { id: 'range-1', name: 'dhcp', free: 4 })
  const steps = [
    { open: { id: 'alloc-2' } },
    { allocate: { range_id: 'range-2' } },
    { create_range: printers },
    { update_range: { id: 'range-2', name: 'phones' } },
    { delete_range: { id: 'range-1' } },
  ]
  t.match((await json('POST /transactions', { steps })).results, [
    { id: 'range-2' },
    { ip: '10.0.0.5' },
    { name: 'printers' },
    { name: 'phones' },
    {},
  ])
  const site = [
    { create_network: { cidr: '10.1.0.0/24' } },
    { create_range: { network_id: { step: 0 }, first: '10.1.0.7', last: '10.1.0.9' } },
    { allocate: { range_id: { step: 1 } } },
  ]
  t.match((await json('POST /transactions', { steps: site })).results[2], { ip: '10.1.0.7' })
  const wrong = [{ allocate: { ip: '10.0.0.2' } }, { allocate: { range_id: { step: 0 } } }]
  t.match(await json('POST /transactions', { steps: wrong }), { error: /does not give a range/ })
  const bulk = { steps: [{ allocate: { range_id: 'range-2' } }, { allocate: { ip: '10.0.0.1' } }] }
  t.match((await json('POST /allocations/bulk', bulk)).allocations, [
    { ip: '10.0.0.6' },
    { network_id: 'net-1' },
  ])
})

t.test('an address outside every network is handled like others, and says so', async t => {
  const { api, json, harness } = await startPlan(t)
  await harness.call('POST', '/api/ipam/ip-addresses/', { address: '192.0.2.7/24' })
  t.match(await json('GET /networks/outside'), [{ id: 'net-2', outside: true, vrf: 'default' }])
  t.match(await json('GET /networks/net-2'), { outside: true })
  for (const list of ['/networks', '/networks/tree']) t.equal((await json(`GET ${list}`)).length, 1)
  const outside = { ip: '192.0.2.7', outside: true }
  for (const query of ['', 'network_id=net-2', 'ip=192.0.2.7'])
    t.match(await json(`GET /allocations?${query}`), [outside], query)
  t.match(await json('PATCH /allocations/alloc-1', { hostname: 'far' }), outside)
  for (const [line, body] of [
    ['DELETE /networks/net-2'],
    ['PATCH /networks/net-2', { description: 'x' }],
    ['POST /networks/net-2/split', { prefix_length: 1 }],
    ['GET /networks/net-2/stats'],
    ['GET /networks/net-2/free-blocks'],
  ] as const)
    t.match(await json(line, body), { code: 404, outside: true, error: /of VRF default/ }, line)
  t.equal((await api('POST /allocations/alloc-1/release')).status, 204)
  t.same(await json('GET /networks/outside'), [])
  t.match(await json('GET /allocations/alloc-1'), { ...outside, status: 'released' })
  t.match(await json('POST /allocations/alloc-1/restore'), { ...outside, status: 'allocated' })
  t.match(await json('POST /networks', { cidr: '192.0.2.0/24' }), { adopted_allocations: 1 })
  t.equal((await json('GET /allocations/alloc-1')).outside, undefined)
})

t.test('active addresses of one network with the same MAC are flagged', async t => {
  const { api, json } = await startPlan(t)
  await api('POST /networks', { cidr: '10.1.0.0/24' })
  const allocate = (ip: string, mac: string) => api('POST /allocations', { ip, mac_address: mac })
  const alone = await allocate('10.0.0.1', '00:11:22:33:44:AA')
  await allocate('10.1.0.1', '00:11:22:33:44:aa')
  t.same((await allocate('10.0.0.2', '0011.2233.44aa')).json.duplicate_mac, ['10.0.0.1'])
  const flags = async () =>
    (await json('GET /allocations')).map((row: { duplicate_mac?: string[] }) => row.duplicate_mac)
  t.same(await flags(), [['10.0.0.2'], undefined, ['10.0.0.1']])
  const cached = { 'if-none-match': String(alone.headers.get('etag')) }
  t.equal((await api('GET /allocations/alloc-1', undefined, cached)).status, 200)
  await api('POST /allocations/alloc-3/release')
  t.same(await flags(), [undefined, undefined])
})

t.test('a reservation keeps its details, is edited, and passes them on', async t => {
  const { api, json } = await startPlan(t)
  const details = {
    hostname: 'db-1',
    mac_address: '00:11:22:33:44:55',
    assigned_to: 'Ada',
    description: 'Database',
    tags: ['a'],
    custom_fields: { rack: 4 },
  }
  const reserved = await json('POST /reservations', { cidr: '10.0.0.9', ...details })
  t.match(reserved, details)
  const edit = { ...reserved, reason: 'Soon', hostname: 'db-2', until: '2090-01-01T00:00:00Z' }
  t.equal((await api('PATCH /reservations/reservation-1', edit)).status, 200)
  const edited = { ...details, hostname: 'db-2' }
  const read = await json('GET /reservations/reservation-1')
  t.match(read, { ...edited, reason: 'Soon', expires_at: edit.until })
  t.match(await json('POST /allocations', { ip: '10.0.0.9' }), edited)
  t.match(await json('PATCH /reservations/reservation-1', { reason: null }), {
    reason: 'reservation-ended',
    error: /10.0.0.9/,
  })
  const steps = [
    { reserve: { network_id: 'net-1', ip: '10.0.0.8', ...details } },
    { update_reservation: { id: 'reservation-2', hostname: 'db-2' } },
  ]
  t.match((await json('POST /transactions', { steps })).results, [details, edited])
})
