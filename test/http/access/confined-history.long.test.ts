// What a confined caller finds in searches, the address table, history and exports, and what it may undo.
import { t } from '../../support/tap.js'
import { OWN, startPlan, startWorld } from './confined-history-world.js'

type Row = Record<string, string>
const column = (rows: Row[], name: string) => rows.map(row => row[name])

t.test('the address table has only the scope, with right pages and totals', async t => {
  const { anna, admin, grant, allocate, network, parent, own } = await startPlan(t)
  for (const sort of ['ip', '-ip', 'hostname', 'allocated_at']) {
    const first = await anna('GET', `/addresses?limit=2&sort=${sort}`)
    const next = /\/api\/v1([^>]*)>/.exec(first.headers.get('link') ?? '')?.[1] ?? ''
    const rows = [...first.json.addresses, ...(await anna('GET', next)).json.addresses]
    t.strictSame(column(rows, 'hostname').sort(), ['host-1', 'host-2', 'host-3'], sort)
    t.equal(first.json.total, 3)
  }
  const total = async (filter = '') => (await anna('GET', `/addresses?limit=1${filter}`)).json.total
  t.equal(await total('&q=secret'), 0)
  t.equal(await total('&network=10.0.0.0/8'), 3)
  await grant('10.1.9.0/24')
  t.equal(await total(), 3, "never a parent's own addresses")
  await grant(undefined, 'view', 'lab')
  t.equal(await total(), 6)
  await allocate(await network('2001:db8::/64', 'six'), '2001:db8::5', 'six')
  await grant('2001:db8::/48')
  t.equal(await total(), 7)
  await allocate(await network('10.1.4.0/26', 'small'), '10.1.4.1', 'small')
  await allocate(await network('10.1.4.64/26', 'secret'), '10.1.4.65', 'secret')
  await allocate(parent, '10.1.4.200', 'secret')
  const revoke = await grant('10.1.4.0/26')
  t.equal(await total(), 8, 'a part of a /24')
  await revoke()
  const { id } = await allocate(own, '10.1.2.9', 'brief')
  await admin('PATCH', `/allocations/${id}`, { hostname: 'edited' })
  t.equal(await total(), 8, 'an edited row counts once')
})

t.test('a scope of thousands of addresses is paged and counted', async t => {
  const { anna, admin, network, grant } = await startWorld(t)
  for (const cidr of ['10.0.0.0/20', '10.1.0.0/20', '10.2.0.0/20']) {
    const network_id = await network(cidr, cidr)
    const steps = Array.from({ length: 100 }, () => ({ allocate: { network_id } }))
    for (let n = 0; n < 11; n++) await admin('POST', '/transactions', { steps })
  }
  await grant('10.0.0.0/16')
  await grant('10.2.0.0/16')
  const { json, headers } = await anna('GET', '/addresses?limit=1000&sort=-ip')
  t.equal(json.total, 2200)
  const next = /\/api\/v1([^>]*)>/.exec(headers.get('link') ?? '')?.[1] ?? ''
  const networks = new Set(column((await anna('GET', next)).json.addresses, 'network'))
  t.strictSame([...networks], ['10.2.0.0/20', '10.0.0.0/20'])
  t.equal((await anna('GET', '/addresses?state=used')).json.total, 2200)
})

t.test('nothing hidden is found, listed or exported', async t => {
  const { anna, grant } = await startPlan(t)
  await grant('10.1.9.0/24')
  await grant('10.7.0.0/16', 'view', 'lab')
  const found = await anna('GET', '/search?q=host&limit=2')
  t.equal(found.headers.get('x-total-count'), '3')
  for (const path of [
    '/search?q=host',
    '/search?q=10.1&kinds=address,range,network,vlan',
    '/search?q=10.1.2.1',
    '/addresses/export',
    '/changes',
    '/audit',
    '/export?format=csv',
    '/export?format=json',
    '/export?format=hosts',
    '/addresses/10.1.2.1/history?at=now',
  ]) {
    const { status, text } = await anna('GET', path)
    t.match([status, text], [200, /host-1/], path)
    t.notMatch(text, /secret|10\.1\.0\.0|10\.1\.[39]\./, path)
  }
  t.notMatch((await anna('GET', '/export/warnings?format=kea')).text, /10\.1\.[039]\./)
  t.strictSame((await anna('GET', '/search?q=10.1.9.1')).json, [])
  for (const place of ['10.1.9.1/history?', '10.1.3.1/history?', '10.1.2.1/history?vrf=lab&']) {
    const { json } = await anna('GET', `/addresses/${place}at=now`)
    t.has(json, { state: 'nobody', holder: null }, place)
    t.strictSame(json.changes, [])
  }
  t.equal(
    (await anna('GET', '/changes')).json.pagination.total,
    4,
    'the network and its three hosts',
  )
})

t.test('a member without a grant gets empty lists', async t => {
  const { anna, revoke } = await startPlan(t)
  await revoke()
  for (const path of ['/search?q=host', '/audit', '/alerts', '/imports', '/webhooks'])
    t.strictSame((await anna('GET', path)).json, [], path)
  t.strictSame((await anna('GET', '/addresses')).json, { total: 0, addresses: [] })
  t.equal((await anna('GET', '/changes')).json.pagination.total, 0)
})

t.test('a scope cut by a split shows what happened inside it, and only that', async t => {
  const { anna, admin, network, allocate, grant, revision } = await startWorld(t)
  const whole = await network('10.1.2.0/23', 'whole')
  await grant(OWN)
  const { id } = await allocate(whole, '10.1.2.5', 'secret')
  await admin('PATCH', `/allocations/${id}`, { hostname: 'web' })
  const history = async () => (await anna('GET', '/addresses/10.1.2.5/history')).json
  t.strictSame(await history(), [])
  const [low, high] = await admin('POST', `/networks/${whole}/split`, { prefix_length: 24 })
  const split = revision()
  await admin('PATCH', `/allocations/${id}`, { hostname: 'web-2' })
  t.equal((await anna('GET', '/addresses')).json.total, 1)
  const { text } = await anna('GET', '/changes')
  t.notMatch(text, /secret|\/23|10\.1\.3\./)
  t.match((await history())[0], { before: { hostname: 'web' }, after: { hostname: 'web-2' } })
  t.equal((await anna('POST', `/changes/${split}/undo`)).status, 404)
  const shown = await history()
  await admin('POST', `/networks/${low.id}/merge`, { with: [high.id] })
  await grant(OWN)
  await admin('PATCH', `/allocations/${id}`, { hostname: 'secret-again' })
  t.strictSame((await history()).slice(-shown.length), shown, 'a merge hides nothing of before')
  t.notMatch((await anna('GET', '/changes')).text, /secret|\/23/)
  t.equal((await anna('GET', '/addresses')).json.total, 0)
})

t.test('a network that grows out of the scope keeps its past, and shows no present', async t => {
  const { anna, admin, network, allocate, grant } = await startWorld(t)
  const id = await network(OWN, 'own')
  await grant(OWN)
  const web = await allocate(id, '10.1.2.5', 'web')
  await admin('POST', `/networks/${id}/resize`, { cidr: '10.1.2.0/23' })
  await grant(OWN)
  const later = await allocate(id, '10.1.2.6', 'secret')
  t.equal((await anna('GET', '/addresses/10.1.2.5/history?at=now')).json.state, 'nobody')
  for (const each of [web, later]) await admin('POST', `/allocations/${each.id}/release`)
  await admin('DELETE', `/networks/${id}`)
  await allocate(await network(OWN, 'own again'), '10.1.2.7', 'db')
  const { text } = await anna('GET', '/changes')
  t.match(text, /"db".*"web"/)
  t.notMatch(text, /secret|\/23/)
})

t.test('what moves to another VRF keeps its past here, and shows nothing of there', async t => {
  const { anna, admin, own, allocate, grant } = await startPlan(t)
  await admin('POST', '/vrfs', { name: 'far' })
  await admin('POST', `/networks/${own}/move`, { vrf: 'far' })
  await grant(OWN)
  await allocate(own, '10.1.2.9', 'secret')
  const { json, text } = await anna('GET', '/changes')
  t.equal(json.pagination.total, 8, 'four were made, and four left')
  t.notMatch(text, /secret/)
})

t.test('outside every network, and in pools, the thing itself counts', async t => {
  const { gateway, anna, admin, grant } = await startWorld(t)
  await grant(OWN)
  for (const [octet, name] of [
    [2, 'mine'],
    [3, 'secret'],
  ] as const) {
    const place = { vrf: 'default', address: `10.1.${octet}.1`, outside: true }
    const facts = { hostname: name, description: null, tags: [], ttlMs: null }
    gateway.apply({ type: 'allocation.create', networkId: 0, place, ...facts })
    await admin('POST', '/reservations', { cidr: `10.1.${octet}.64/26`, reason: name })
    await admin('POST', '/number-pools', { name, kind: 'vlan', range_start: 1, range_end: 9 })
    await admin('POST', `/number-pools/${name}/allocate`, {})
  }
  await admin('POST', '/grants', { user: 'anna', scope: { pool: 'mine' }, level: 'view' })
  t.equal((await anna('GET', '/addresses')).json.total, 2)
  const { json, text } = await anna('GET', '/audit')
  t.strictSame(column(json, 'subject'), ['1', 'mine', '10.1.2.64/26', '10.1.2.1'])
  t.notMatch(text, /secret/)
})

t.test('alerts are those of the networks that are shown', async t => {
  const { gateway, anna, admin, network, grant } = await startWorld(t)
  await grant(OWN)
  for (const cidr of ['10.1.2.0/29', '10.1.3.0/29'])
    await admin('POST', '/allocations', { network_id: await network(cidr, cidr), count: 6 })
  gateway.apply({ type: 'alerts.review', networkIds: [1, 2], allocationIds: [], forgetBeforeMs: 0 })
  t.equal((await admin('GET', '/alerts')).length, 2)
  t.strictSame(column((await anna('GET', '/alerts')).json, 'subject'), ['10.1.2.0/29'])
})

t.test('only what is wholly shown can be undone', async t => {
  const { anna, admin, allocate, own, other, revision } = await startPlan(t)
  const undo = async () => (await anna('POST', `/changes/${revision()}/undo`)).status
  const { id } = await allocate(other, '10.1.3.9', 'secret')
  t.equal(await undo(), 404)
  await admin('POST', `/allocations/${id}/release`)
  t.equal((await anna('POST', `/allocations/${id}/restore`)).status, 404)
  const steps = [own, other].map(network_id => ({ allocate: { network_id } }))
  await admin('POST', '/transactions', { steps })
  t.equal(await undo(), 404)
  await allocate(own, '10.1.2.99', 'mistake')
  t.equal(await undo(), 200)
})

t.test('a member deletes a network with its contents, and undoes that', async t => {
  const { anna, own, revision } = await startPlan(t)
  const inner = (await anna('POST', '/networks', { cidr: '10.1.2.128/25' })).json.id
  t.equal((await anna('DELETE', `/networks/${own}?with_contents=true`)).status, 200)
  t.equal((await anna('POST', `/changes/${revision()}/undo`)).status, 200)
  t.equal((await anna('GET', `/networks/${inner}`)).status, 200)
  t.equal((await anna('GET', '/addresses')).json.total, 3)
})
