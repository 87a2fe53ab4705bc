// What a member reads: the scope and nothing else, with pages and counts to match.
import { once } from 'node:events'
import { WebSocket } from 'ws'
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from './scoped.js'

t.test('a route that does not say it is scoped is closed, and the refusal is logged', async t => {
  const { anna, office } = await startScoped(t)
  const closed = ['backup', 'cluster/status', 'effects', '/metrics', '/api/subnets', '/api/users']
  for (const path of closed) t.equal((await anna(`GET ${path}`)).status, 403, path)
  t.match((await anna('GET effects')).json.error, /ipam:read on everything.*your grants/)
  t.match(
    office.harness.logged.findLast(({ message }) => message === 'access refused'),
    { fields: { user: 'anna', url: '/api/v1/effects' } },
  )
  t.equal((await anna('GET cluster/servers')).status, 200)
  t.equal((await anna('GET /api/auth/profile')).status, 200)
  const { paths } = (await anna('GET /openapi.json')).json
  t.equal(paths['/api/v1/networks'].get['x-scoped'], true)
  t.equal(paths['/api/v1/backup'].get['x-scoped'], undefined)
})

t.test('asking for a WebSocket does not open a closed route', async t => {
  const { office } = await startScoped(t)
  const headers = { authorization: `Bearer ${await office.token('anna')}` }
  const socket = new WebSocket(`${office.harness.url}/metrics`, { headers })
  const [error] = await once(socket, 'error')
  t.match(error.message, /403/)
})

t.test('networks above and beside the scope are missing from lists', async t => {
  const { anna, make } = await startScoped(t)
  await make('vrfs', { name: 'blue' })
  await make('networks', { cidr: '10.1.0.0/16', vrf: 'blue' })
  for (const path of ['networks', 'networks/tree'])
    t.same(await listed(anna, path, 'cidr'), ['10.1.0.0/16', '10.1.2.0/24'], path)
  t.same(await listed(anna, 'networks?cidr=10.1.0.0/16', 'vrf'), ['default'])
  t.same(await listed(anna, 'networks?cidr=10.0.0.0/8', 'vrf'), [])
  t.same(await listed(anna, 'vrfs', 'name'), ['default'])
  t.equal((await anna('GET networks?vrf=blue')).status, 404)
})

t.test('what is hidden gets the answer of what does not exist', async t => {
  const { anna, make } = await startScoped(t)
  const reads = ['', '/stats', '/free-blocks', '/addresses', '/address-list', '/address-counts']
  const paths = [
    ...reads.map(end => `networks/net-5${end}`),
    ...['networks/forecast?ids=net-5', 'allocations?network_id=net-5', 'ranges?network_id=net-5'],
    ...['allocations/alloc-1', 'allocations?ip=10.1.9.9', 'ranges/range-2', 'ranges?ip=10.3.0.20'],
    ...['ranges/range-2/free-addresses', 'reservations/reservation-1', 'vrfs/vrf-2'],
    ...['ip-pools/p', 'ip-pools/p/allocations', 'ip-pools/p/next?prefix_length=28', 'ip-pools'],
    ...['number-pools/n', 'number-pools/n/allocations', 'number-pools', 'vlans', 'networks/labels'],
    ...['allocations', 'allocations?all=true', 'allocations?sort=expires_at', 'reservations'],
    ...['reservations?sort=expires_at', 'ranges', 'networks/outside', 'networks/tree'],
  ]
  const answers = async () => {
    const found: string[] = []
    for (const path of paths) {
      const { status, text } = await anna(`GET ${path}`)
      found.push(`${path} ${status} ${text}`)
    }
    return found
  }
  const before = await answers()
  t.notMatch(before.join('\n'), / (403|5\d\d) /)
  await make('networks', { cidr: '10.3.0.0/24', tenant: 'secret', vlan_id: 7 })
  await make('allocations', { network_id: 'net-5', ttl_hours: 1 })
  await make('ranges', { network_id: 'net-5', first: '10.3.0.20', last: '10.3.0.29' })
  await make('reservations', { cidr: '10.3.0.99', ttl_hours: 1 })
  await make('reservations', { cidr: '172.16.0.0/24', ttl_hours: 1 })
  await make('vrfs', { name: 'blue' })
  await make('ip-pools', { name: 'p', pool_type: 'ipv4', cidr: '10.4.0.0/24' })
  await make('number-pools', { name: 'n', kind: 'vlan', range_start: 1, range_end: 9 })
  await make('number-pools/n/allocate', {})
  t.same(await answers(), before)
})

t.test("a scope does not cover a parent's own addresses", async t => {
  const { anna, make, grant } = await startScoped(t)
  grant(inDefault('10.9.0.0/24'))
  await make('allocations', { network_id: 'net-1', ip: '10.9.0.5' })
  await make('reservations', { cidr: '10.9.0.6' })
  for (const path of ['allocations', 'allocations?ip=10.9.0.5', 'reservations'])
    t.same(await listed(anna, path, 'ip'), [], path)
})

t.test('pages are full, and long lists whole, among hidden rows', async t => {
  const { anna, admin, make } = await startScoped(t)
  const steps = Array.from({ length: 75 }, (_, index) => ({
    allocate: { network_id: `net-${2 + (index % 3)}`, ttl_hours: 1 + (index % 7) },
  }))
  for (let round = 0; round < 10; round++) await make('allocations/bulk', { steps })
  await make('allocations/alloc-1/release', {})
  for (const query of ['', 'all=true', 'sort=expires_at&limit=1000']) {
    const all: { id: string; network_id: string }[] = (await admin(`GET allocations?${query}`)).json
    const expected = all.filter(row => row.network_id !== 'net-4').map(({ id }) => id)
    t.same(await listed(anna, `allocations?${query}`, 'id'), expected, query)
    const pages: string[][] = []
    let next: string | undefined = `allocations?${query.split('&')[0]}&limit=200`
    while (next !== undefined) {
      const { json, headers } = await anna(`GET ${next}`)
      pages.push(json.map(({ id }: { id: string }) => id))
      next = /<(.*)>/.exec(String(headers.get('link')))?.[1]
    }
    t.same(pages.flat(), expected, query)
    t.equal(pages.length, 3)
  }
})

t.test('of what lies outside every network, only the part in the scope shows', async t => {
  const { anna, gateway, make, grant } = await startScoped(t)
  grant(inDefault('172.16.1.0/24'))
  const place = (address: string, tags: string[]) =>
    gateway.apply({
      type: 'allocation.create',
      networkId: 0,
      place: { vrf: 'default', address, outside: true },
      ...{ hostname: null, description: null, tags, ttlMs: null },
    })
  place('172.16.0.1', ['site=secret'])
  t.equal((await anna('GET networks/net-5')).status, 404)
  place('172.16.1.1', ['site=ours'])
  place('172.16.2.1', [])
  for (const cidr of ['172.16.1.128/25', '172.16.2.128/25']) await make('reservations', { cidr })
  t.same(await listed(anna, 'networks/outside', 'id'), ['net-5'])
  for (const path of ['allocations', 'allocations?network_id=net-5'])
    t.same(await listed(anna, path, 'ip'), ['172.16.1.1'], path)
  t.same(await listed(anna, 'reservations', 'ip'), ['172.16.1.128'])
  t.equal((await anna('GET networks/net-5/address-counts')).json.counts.used, 1)
  t.equal((await anna('GET networks/net-5/addresses')).json.next, '172.16.1.1')
  t.same((await anna('GET networks/labels')).json.site, [{ slug: 'ours', name: 'ours' }])
})

t.test('a VLAN of a hidden pool is a bare number, and a VLAN lists visible networks', async t => {
  const { anna, admin, make, grant } = await startScoped(t)
  await make('number-pools', { name: 'n', kind: 'vlan', range_start: 7, range_end: 9 })
  const { id: vlan } = await make('number-pools/n/allocate', { name: 'secret' })
  for (const id of ['net-3', 'net-4']) await admin(`PATCH networks/${id}`, { vlan })
  await make('allocations', { network_id: 'net-3', tags: ['tenant=ours'] })
  const hidden = await anna('GET networks/net-3')
  t.same([hidden.json.vlan_id, hidden.json.vlan], [7, undefined])
  t.notMatch((await anna('GET vlans')).text, /secret|10\.2\./)
  t.same((await anna('GET networks/labels')).json.tenant, [{ slug: 'ours', name: 'ours' }])
  grant({ kind: 'number-pool', id: 1, cidr: null })
  const shown = await anna('GET networks/net-3', undefined, {
    'if-none-match': hidden.headers.get('etag'),
  })
  t.equal(shown.json.vlan.name, 'secret')
  t.match((await anna('GET vlans')).json.vlans[0].networks, { length: 1, 0: { id: 'net-3' } })
})

t.test('a revoked grant shows nothing from the next request on', async t => {
  const { anna, gateway } = await startScoped(t)
  gateway.apply({ type: 'grant.delete', id: 1 })
  for (const path of ['networks', 'networks/tree', 'vrfs', 'allocations', 'ranges', 'ip-pools'])
    t.same(await listed(anna, path, 'id'), [], path)
  const { status, json } = await anna('POST allocations', { network_id: 'net-3' })
  t.equal(status, 403)
  t.match(json.error, /level allocate/)
})
