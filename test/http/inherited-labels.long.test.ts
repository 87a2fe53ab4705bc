// Tenant, site and role that networks and addresses inherit: shown, filtered by, and allocated from.
import type { Test } from 'tap'
import { t } from '../support/tap.js'
import { type Ask, inDefault, listed, startScoped } from './access/scoped.js'

/** net-2 is Munich, with the guests' net-3 in it. net-4 is Berlin. */
async function start(t: Test) {
  const world = await startScoped(t)
  const { admin, make } = world
  await admin('PATCH networks/net-1', { tenant: 'Acme', status: 'container' })
  await admin('PATCH networks/net-2', { site: 'München', role: 'site', status: 'container' })
  await admin('PATCH networks/net-3', { role: 'guests' })
  await admin('PATCH networks/net-4', { site: 'berlin' })
  await make('allocations', { ip: '10.1.2.1' })
  await make('allocations', { ip: '10.1.2.2', tags: ['site=berlin'] })
  await make('allocations', { ip: '10.2.0.1' })
  await make('reservations', { cidr: '10.1.2.3' })
  return world
}

async function ipsOf(ask: Ask, query: string): Promise<string[]> {
  const { json } = await ask(`GET addresses?${encodeURI(query)}`)
  if (json.total !== json.addresses.length) throw new Error(`the total is ${json.total}`)
  return json.addresses.map(({ ip }: { ip: string }) => ip)
}

t.test('own fields stay, and `inherited` has the rest', async t => {
  const { admin } = await start(t)
  const { json: network, headers } = await admin('GET networks/net-3')
  t.match(network, { site: undefined, tenant: undefined, role: 'guests', tags: ['role=guests'] })
  t.strictSame(network.inherited, { tenant: 'acme', site: 'münchen' })
  t.strictSame((await admin('GET networks/net-1')).json.inherited, undefined)
  const { json: host } = await admin('GET allocations/alloc-2')
  t.equal(host.site, 'berlin')
  t.strictSame(host.inherited, { tenant: 'acme', role: 'guests' })

  t.same((await admin('PATCH networks/net-3', network)).json.tags, ['role=guests'], 'sent back')
  t.match(await admin('PATCH allocations/alloc-1', { site: 'rome' }), { status: 400 })
  await admin('PATCH networks/net-2', { site: 'rome' })
  const again = await admin('GET networks/net-3', undefined, {
    'if-none-match': headers.get('etag'),
  })
  t.match(again, { status: 200, json: { inherited: { site: 'rome' } } }, 'no cache keeps the old')
})

t.test('a list of networks has those that inherit, unless told otherwise', async t => {
  const { admin } = await start(t)
  const ids = (query: string) => listed(admin, `networks?${encodeURI(query)}`, 'id')
  t.same(await ids('site=München&inherited=false'), ['net-2'])
  t.same(await ids('site=München'), ['net-2', 'net-3'])
  t.same(await ids('tenant=acme&site=berlin&inherited=true'), ['net-4'])
  t.same(await ids('tenant=acme&role=guests&inherited=true'), ['net-3'])
  t.same(await ids('role=site&inherited=true'), ['net-2'], 'a role passes to no network')
})

t.test('addresses are filtered by what they show', async t => {
  const { admin, make } = await start(t)
  t.same(await ipsOf(admin, 'site=München'), ['10.1.2.1', '10.1.2.3'])
  t.same(await ipsOf(admin, 'site=berlin&sort=-ip'), ['10.2.0.1', '10.1.2.2'])
  t.same(await ipsOf(admin, 'site=berlin&role=guests&tenant=ACME'), ['10.1.2.2'])
  t.same(await ipsOf(admin, 'site=nowhere'), [])
  t.same(await listed(admin, 'allocations?site=berlin', 'ip'), ['10.1.2.2', '10.2.0.1'])
  t.match(await admin('GET allocations?site=berlin&all=true'), { status: 400 })
  const csv = await admin('GET addresses/export?role=guests&columns=ip,site')
  t.match(csv.text, /10.1.2.1,münchen\s+10.1.2.2,berlin\s+10.1.2.3,münchen\s*$/)

  await make('ranges', { network_id: 'net-3', first: '10.1.2.20', last: '10.1.2.29' })
  const exported = await admin(`GET export?format=json&site=${encodeURI('münchen')}`)
  t.same(
    exported.json.entries.map((entry: Record<string, string>) => entry.address ?? entry.network),
    ['10.1.0.0/16', '10.1.2.0/24', '10.1.2.20', '10.1.2.1', '10.1.2.3'],
  )
  const searched = async (query: string) =>
    (await admin(`GET export?format=json&entries=network&q=acme${query}`)).json.entries.length
  t.same([await searched(''), await searched('&inherited=true')], [1, 4])
})

t.test('two named sites with alike slugs stay two', async t => {
  const { admin, make } = await start(t)
  for (const [name, slug] of [
    ['Lower', 'lab'],
    ['Upper', 'LAB'],
  ])
    t.match(await admin('POST /api/dcim/sites/', { name, slug }), { status: 201 })
  await make('allocations', { ip: '10.2.0.2', tags: ['site=lab'] })
  await make('allocations', { ip: '10.2.0.3', tags: ['site=LAB'] })
  t.same(await ipsOf(admin, 'site=Lower'), ['10.2.0.2'])
  t.same(await ipsOf(admin, 'site=LAB'), ['10.2.0.3'])
})

t.test('a member finds by the labels of what they see, and nothing else', async t => {
  const { admin, anna, grant } = await start(t)
  t.strictSame((await anna('GET networks/net-3')).json.inherited, {
    tenant: 'acme',
    site: 'münchen',
  })
  t.same(await ipsOf(anna, 'site=München'), ['10.1.2.1', '10.1.2.3'])
  t.same(await ipsOf(anna, 'tenant=acme'), ['10.1.2.1', '10.1.2.2', '10.1.2.3'])
  t.same((await anna('GET networks/labels')).json.tenant, [{ slug: 'acme', name: 'Acme' }])
  t.match((await anna('GET /api/tenancy/tenants/')).json.results, [
    { slug: 'acme', prefix_count: 0 },
  ])
  await admin('PATCH allocations/alloc-1', { hostname: 'guest' })
  const inventory = await anna('GET /api/virtualization/virtual-machines/?tenant=acme')
  t.match(inventory.json.results, [{ name: 'guest', tenant: { slug: 'acme' } }])
  t.same(await listed(anna, 'networks?tenant=acme&inherited=true', 'id'), ['net-2', 'net-3'])
  const ask = (network_filter: object) => anna('POST allocations', { network_filter })
  t.match(await ask({ tenant: 'acme' }), { json: { ip: '10.1.2.4' } })
  t.match(await ask({ site: 'München' }), { json: { ip: '10.1.2.5' } })
  t.same(await ipsOf(anna, 'site=berlin'), ['10.1.2.2'])
  const missing = await Promise.all(['net-4', 'net-9'].map(id => anna(`GET networks/${id}`)))
  for (const { json } of missing) t.match(json, { code: 404, hint: /your grants/ })
  grant(inDefault('10.2.0.0/24'))
  t.same(await ipsOf(anna, 'site=berlin'), ['10.1.2.2', '10.2.0.1'])
})

t.test('an address comes from an inheriting network only if no other has room', async t => {
  const { admin, make } = await start(t)
  const ask = async (fields = {}) =>
    (await admin('POST allocations', { network_filter: { site: 'München' }, ...fields })).json
  await make('networks', { cidr: '10.9.0.0/32', site: 'München' })
  const own = await ask()
  t.equal(own.ip, '10.9.0.0')
  t.match(await ask({ holder: 'vm' }), { ip: '10.1.2.4' })
  await admin(`POST allocations/${own.id}/release`)
  t.match(await ask({ holder: 'vm' }), { ip: '10.1.2.4' }, 'a holder keeps its address')
  t.match(await ask({ count: 300 }), { reason: 'networks-full', error: /2 / })

  const filter = { site: 'München', role: 'guests' }
  const child = await admin('POST networks', { network_filter: filter, prefix_length: 28 })
  t.match(child.json, { reason: 'no-network-matches' }, 'a parent needs the label itself')
})
