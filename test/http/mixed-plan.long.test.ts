import { DEFAULT_VRF_ID, parseAddress } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { startMixedPlan } from './mixed-plan.js'

type Entry = Record<string, unknown>

t.test('the ledger says what is at an address', async t => {
  const { ipam, office, nat } = await startMixedPlan(t)
  for (const [ip, ...expected] of [
    ['192.168.1.0', 'unusable', office, null],
    ['192.168.1.1', 'allocation', office, null],
    ['192.168.1.20', 'allocation', office, 'printers'],
    ['192.168.1.21', 'free', office, 'printers'],
    ['192.168.1.60', 'reservation', office, null],
    ['198.51.100.3', 'free', nat, null],
    ['203.0.113.5', 'allocation', null, null],
    ['203.0.113.6', 'reservation', null, null],
    ['203.0.113.100', 'free', null, 'far pool'],
  ] as const) {
    const address = parseAddress(ip)
    const use = address && ipam.gateway.store.reads.plan.useOf(DEFAULT_VRF_ID, address)
    t.strictSame([use?.kind, use?.network?.id ?? null, use?.range?.name ?? null], expected, ip)
  }
})

t.test('/api shows an address outside every network without a subnet', async t => {
  const { call, get, hidden } = await startMixedPlan(t)
  const far = { ip_address: '203.0.113.5', hostname: 'far', subnet_id: null }
  t.hasStrict(await get('/api/ips/203.0.113.5'), far)
  t.hasStrict((await get('/api/ips/search?q=203.0.113.5')).data, [far])
  const ip_addresses = ['203.0.113.5', '203.0.113.6', '203.0.113.7']
  t.hasStrict((await call('POST', '/api/ips/conflict-check', { ip_addresses })).json.data, [
    { ...far, status: 'outside', network: null },
    { status: 'outside', hostname: 'far-planned' },
    { status: 'outside', allocation_id: null, reservation_id: null },
  ])
  for (const path of ['/api/ips/203.0.113.7', '/api/ips/203.0.113.7/history'])
    t.equal((await call('GET', path)).status, 404, path)
  for (const [method, body] of [['GET'], ['PUT', { description: 'x' }], ['DELETE']] as const)
    t.equal((await call(method, `/api/subnets/${hidden[0]}`, body)).status, 404, method)
  const released = await call('PUT', '/api/ips/2001:db8::5/release')
  t.hasStrict(released.json, { status: 'available', subnet_id: null })
})

t.test('the history of an address outside every network is whole, also once adopted', async t => {
  const { call, get, addSubnet } = await startMixedPlan(t)
  const actions = async (ip: string) => {
    const { data } = await get(`/api/ips/${ip}/history`)
    t.equal((await get(`/api/v1/addresses/${ip}/history`)).length, data.length, ip)
    return data.map(({ action }: Entry) => action)
  }
  await call('PUT', '/api/ips/2001:db8::5/release')
  t.strictSame(await actions('2001:db8::5'), ['release', 'allocate'])
  const id = addSubnet('203.0.113.0/24')
  t.strictSame(await actions('203.0.113.5'), ['move', 'allocate'])
  t.strictSame(await actions('203.0.113.6'), ['move', 'reserve'])
  const { data } = await get('/api/ips/203.0.113.5/history')
  t.strictSame([data[0].old_values, data[0].new_values], [{}, { subnet_id: id }])
  t.notOk('subnet_id' in data[1].new_values)
  const audit = await get('/api/audit-logs?entity_type=range&action=MOVE')
  t.hasStrict(audit.data, [{ old_values: { subnet_id: null }, new_values: { subnet_id: id } }])
})

t.test('totals count an allocated gateway once, usable ends, and nothing outside', async t => {
  const { call, get, office } = await startMixedPlan(t)
  const summary = { total_subnets: 4, total_ips: 254 + 4 + 256 + 254, allocated_ips: 4 }
  t.hasStrict((await get('/api/reports/dashboard')).summary, summary)
  const report = await get('/api/reports/utilization')
  t.hasStrict(report.summary, { ...summary, allocated_in_period: 4 })
  const { data } = await get(`/api/ips?subnet_id=${office}&status=allocated`)
  t.hasStrict(data, [{ hostname: 'router', is_gateway: true }, { hostname: 'printer' }])
  t.equal(data.length, 2)
  const ip_addresses = ['192.168.1.1', '198.51.100.3', '192.168.1.255']
  t.hasStrict((await call('POST', '/api/ips/conflict-check', { ip_addresses })).json.data, [
    { status: 'allocated', hostname: 'router', is_gateway: true },
    { status: 'free' },
    { status: 'unusable' },
  ])
})

t.test('/api shows what a reservation keeps', async t => {
  const { get, office } = await startMixedPlan(t)
  const kept = { hostname: 'planned', mac_address: '00:11:22:33:44:55', assigned_to: 'ann' }
  t.hasStrict(await get('/api/ips/192.168.1.60'), { ...kept, tags: ['soon'] })
  t.hasStrict((await get('/api/ips/192.168.1.60/history')).data, [{ new_values: kept }])
  const inventory = await get(`/api/reports/inventory?subnet_id=${office}&status=reserved`)
  t.hasStrict(inventory.ip_addresses, [kept])
})

t.test('previews skip ranges as allocations do', async t => {
  const { ipam, call, get, office, region } = await startMixedPlan(t)
  const region_id = ipam.uuid('region', region)
  t.equal((await get(`/ipam/hosts/preview-next?region_id=${region_id}`)).ip_address, '10.5.23.10')
  const host = await call('POST', '/ipam/hosts', { region_id, hostname: 'next' })
  t.equal(host.json.ip_address, '10.5.23.10')
  const usage = { capacity: 256, allocated: 2, available: 253 }
  t.hasStrict(await get(`/ipam/regions/${region_id}/utilization`), usage)
  t.match(JSON.stringify(await get(`/api/v1/networks/net-${office}/stats`)), '"192.168.1.50"')
  const next = await call('POST', '/api/ips/allocate', { subnet_id: office })
  t.equal(next.json.ip_address, '192.168.1.50')
})

t.test('/ipam leaves out an address outside every network until a region adopts it', async t => {
  const { ipam, call, get } = await startMixedPlan(t)
  const hostnames = async () =>
    (await get('/ipam/hosts')).results.map((host: Entry) => host.hostname)
  t.strictSame(await hostnames(), ['top'])
  t.equal((await call('GET', '/ipam/hosts/by-ip/10.5.99.1')).status, 404)
  t.equal((await get('/ipam/statistics/trends?resource_type=host')).summary.total_allocations, 1)
  ipam.addRegion(5, 99)
  t.strictSame((await hostnames()).sort(), ['far-ten', 'top'])
  t.equal((await get('/ipam/hosts/by-ip/10.5.99.1')).hostname, 'far-ten')
})

t.test('the grid names the ranges that its addresses lie in', async t => {
  const { get, office, hidden, ranges } = await startMixedPlan(t)
  const grid = (id: unknown, query: string) => get(`/api/v1/networks/net-${id}/addresses?${query}`)
  t.strictSame((await grid(office, 'from=192.168.1.49&count=1')).ranges, [
    { id: `range-${ranges[0]}`, name: 'printers', first: '192.168.1.2', last: '192.168.1.49' },
  ])
  t.strictSame((await grid(office, 'from=192.168.1.50')).ranges, [])
  t.hasStrict(await grid(hidden[0], 'from=203.0.113.0'), {
    taken: [{ state: 'used' }, { state: 'reserved' }],
    ranges: [{ name: 'far pool' }],
  })
})
