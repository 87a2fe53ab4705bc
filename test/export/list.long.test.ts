// Address lists for firewalls: exact, whole, and never empty by mistake.
import * as fc from 'fast-check'
import type { Test } from 'tap'
import { type Cidr, networkRange, parseCidr } from '../../src/ledger/index.js'
import { type Ask, inDefault, listed, startScoped } from '../http/access/scoped.js'
import { PASSWORD } from '../http/subnet/office.js'
import { cases } from '../support/depth.js'
import { t } from '../support/tap.js'

const LIST = 'export?format=list'

async function linesOf(ask: Ask, query: string): Promise<string[]> {
  const { status, text } = await ask(`GET ${LIST}&${query}`)
  if (status !== 200) throw new Error(text)
  return text.split('\n').slice(0, -1)
}

async function start(t: Test) {
  const world = await startScoped(t)
  await world.admin('PATCH networks/net-2', { site: 'berlin' })
  await world.make('networks', { cidr: '2001:db8::/64' })
  for (const ip of ['2001:db8::2', '10.2.0.1', '10.1.2.2', '10.1.2.3'])
    await world.make('allocations', { ip, tags: ['web'] })
  await world.make('reservations', { cidr: '10.1.2.4' })
  return world
}

t.test('a list has addresses, joined, and networks only when asked', async t => {
  const { admin, anna } = await start(t)
  t.same(await linesOf(admin, 'tags=web'), ['10.1.2.2/31', '10.2.0.1/32', '2001:db8::2/128'])
  t.same(await linesOf(admin, 'family=6'), ['2001:db8::2/128'])
  t.same(await linesOf(admin, 'site=berlin'), ['10.1.2.2/31'])
  t.same(await linesOf(admin, 'site=berlin&entries=network'), ['10.1.0.0/16'])
  t.same(await linesOf(admin, 'network=10.1.2.3/32'), ['10.1.2.3/32'])
  t.same(await linesOf(anna, 'tags=web'), ['10.1.2.2/31'])
  const { headers } = await admin(`GET ${LIST}&family=6`)
  t.equal(headers.get('content-length'), '16')
  const known = { 'if-none-match': headers.get('etag') }
  t.equal((await admin(`GET ${LIST}&family=6`, undefined, known)).status, 304)
})

t.test('what never existed is 404, and what has become empty is sent empty', async t => {
  const { admin, anna, make } = await start(t)
  for (const query of ['tags=wbe', 'tags=web,wbe', 'site=berlni', 'role=voice', 'vrf=lab'])
    t.equal((await admin(`GET ${LIST}&${query}`)).status, 404, query)
  for (const query of ['tags=', 'tags=,', 'site=', 'network=%20'])
    t.equal((await admin(`GET ${LIST}&${query}`)).status, 400, `${query} opens nothing`)
  t.match(await admin(`GET ${LIST}&state=reserved`), { status: 400, json: { field: 'state' } })
  t.equal((await linesOf(admin, 'state=used')).length, 3)
  const released = await make('allocations', { ip: '10.2.0.9', tags: ['mail'] })
  const edited = await make('allocations', { ip: '10.1.2.9', tags: ['voice'] })
  await admin(`DELETE allocations/${released.id}`)
  await admin(`PATCH allocations/${edited.id}`, { tags: [] })
  await admin('PATCH networks/net-2', { site: null })
  for (const query of ['tags=mail', 'tags=voice', 'site=berlin'])
    t.same(await linesOf(admin, query), [], query)
  t.same(await linesOf(anna, 'tags=voice'), [])
  t.equal((await anna(`GET ${LIST}&tags=mail`)).status, 404, 'a hidden tag stays hidden')
})

t.test('a filter that cannot be exact is refused', async t => {
  const { admin, make } = await start(t)
  const queries = ['q=web', 'field=ssh', 'entries=network&owner=ops', 'state=block', 'site=berlin+']
  for (const query of queries) t.equal((await admin(`GET ${LIST}&${query}`)).status, 400, query)
  const { id } = await make('allocations', {
    ip: '10.2.0.9',
    assigned_to: 'devops',
    tags: ['env=prod'],
  })
  for (const query of ['owner=ops', 'tags=env'])
    t.equal((await admin(`GET ${LIST}&${query}`)).status, 404, query)
  await admin(`DELETE allocations/${id}`)
  for (const query of ['owner=DevOps', 'tags=env=*']) t.same(await linesOf(admin, query), [], query)
})

t.test('a mistyped field or value is 404, and one that was in use gives an empty list', async t => {
  const { admin, anna, make } = await start(t)
  const released = await make('allocations', { ip: '10.2.0.9', custom_fields: { zone: 'DMZ' } })
  const edited = await make('allocations', { ip: '10.1.2.9', custom_fields: { rack: 7 } })
  t.same(await linesOf(admin, 'field=zone&value=dmz&family=6'), [])
  await admin(`DELETE allocations/${released.id}`)
  await admin(`PATCH allocations/${edited.id}`, { custom_fields: { rack: 8 } })
  await admin('POST /api/extras/custom-fields/', {
    name: 'ssh',
    type: 'boolean',
    object_types: ['ipam.ipaddress'],
  })
  for (const query of ['field=zone&value=dmz', 'field=rack&value=7', 'field=ssh&value=true'])
    t.same(await linesOf(admin, query), [], query)
  for (const query of ['field=zoen&value=dmz', 'field=zone&value=dzm'])
    t.equal((await admin(`GET ${LIST}&${query}`)).status, 404, query)
  t.equal((await anna(`GET ${LIST}&field=zone&value=dmz`)).status, 404, 'it stays hidden')
})

t.test('a list is not empty merely because its hosts are in another VRF', async t => {
  const { admin, make } = await start(t)
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.50.0.0/24', vrf: 'lab', site: 'munich' })
  await make('allocations', { ip: '10.50.0.5', vrf: 'lab', tags: ['web', 'mail'] })
  const needsVrf = { status: 400, json: { field: 'vrf' } }
  for (const query of ['site=munich', 'tags=mail', 'network=10.50.0.0/24'])
    t.match(await admin(`GET ${LIST}&${query}`), needsVrf, query)
  t.match(await admin('GET export?format=hosts&site=munich'), needsVrf)
  t.same(await linesOf(admin, 'site=munich&vrf=lab'), ['10.50.0.5/32'])
  t.same(await linesOf(admin, 'site=berlin'), ['10.1.2.2/31'])
  const { id } = await make('allocations', { ip: '10.2.0.9', tags: ['mail'] })
  t.same(await linesOf(admin, 'tags=mail'), ['10.2.0.9/32'])
  await admin(`DELETE allocations/${id}`)
  t.same(await linesOf(admin, 'tags=mail'), [], 'the firewall drops the released address')
})

t.test('tenants that differ in a symbol share neither a list nor a slug', async t => {
  const { admin, make } = await start(t)
  await make('networks', { cidr: '10.7.0.0/24', tenant: 'C#' })
  t.same(await linesOf(admin, 'tenant=c&entries=network'), ['10.7.0.0/24'], 'a short slug')
  t.match(await make('networks', { cidr: '10.6.0.0/24', tenant: 'C++' }), { tenant: 'c-plus-plus' })
  t.same(await linesOf(admin, 'tenant=c-sharp&entries=network'), ['10.7.0.0/24'])
  t.match(await admin(`GET ${LIST}&tenant=c`), { status: 400, json: { field: 'tenant' } })
  const { json } = await admin('GET /api/ipam/prefixes/?tenant=c-sharp')
  t.match(json, { count: 1, results: [{ prefix: '10.7.0.0/24' }] })
  for (const tenant of ['C#', 'c-sharp'])
    t.match(await make('allocations', { network_filter: { tenant } }), { ip: /^10\.7\./ }, tenant)
})

t.test('a filter chooses networks by whole tags and symbols only from version 21', async t => {
  for (const [version, ip] of [
    [20, /^10\.6\./],
    [21, /^10\.7\./],
  ] as const) {
    const { admin, make } = await startScoped(t, 'allocate', version)
    await make('networks', { cidr: '10.6.0.0/24', tags: ['tenant=C++', 'dmz=no'] })
    await make('networks', { cidr: '10.7.0.0/24', tags: ['tenant=C#', 'dmz'] })
    for (const network_filter of [{ tenant: 'C#' }, { tags: 'dmz' }])
      t.match(await make('allocations', { network_filter }), { ip }, `version ${version}`)
    for (const query of ['tenant=C%23', 'tags=dmz'])
      t.same(
        await listed(admin, `networks?${query}`, 'cidr'),
        ['10.7.0.0/24'],
        'a list is always exact',
      )
  }
})

t.test('empty=comment changes only an empty list', async t => {
  const { admin } = await start(t)
  t.same(await linesOf(admin, 'network=10.9.0.0/24&empty=comment'), ['# empty list'])
  t.same(await linesOf(admin, 'family=6&empty=comment'), ['2001:db8::2/128'])
  t.equal((await admin(`GET ${LIST}&empty=yes`)).status, 400)
})

t.test(
  'a list fails once its network outgrows the scope, and other lists keep working',
  async t => {
    const { admin, anna, make, grant } = await start(t)
    const fails = async (query: string) =>
      t.match(
        await anna(`GET ${LIST}&${query}`),
        { status: 403, json: { reason: 'list-incomplete' } },
        query,
      )
    await admin('PATCH networks/net-1', { site: 'rome' })
    await make('allocations', { ip: '10.2.0.7', tags: ['mail'] })
    await fails('network=10.2.0.0/24')
    grant(inDefault('10.2.0.0/24'))
    t.same(await linesOf(anna, 'site=rome&tags=web'), ['10.2.0.1/32'])
    await make('networks/net-4/resize', { cidr: '10.2.0.0/23' })
    for (const query of [
      'tags=web',
      'tags=mail',
      'site=rome',
      'entries=network',
      'network=10.2.0.9/32',
    ])
      await fails(query)
    t.notMatch((await anna(`GET ${LIST}`)).text, '/23', 'the hidden network is not named')
    for (const query of ['site=berlin', 'network=10.1.0.0/16'])
      t.same(await linesOf(anna, query), ['10.1.2.2/31'], query)
    t.same(await linesOf(anna, 'family=6'), [])
    await make('networks', { cidr: '10.2.0.128/28' })
    await fails('tags=web')
    // The grant has ended with the resize. A new one covers the subnet, but not the hosts of its parent.
    await fails('network=10.2.0.128/28')
    grant(inDefault('10.2.0.0/24'))
    await fails('tags=web')
    t.same(await linesOf(anna, 'network=10.2.0.128/28'), [])
    grant(inDefault('10.2.0.0/23'))
    t.same(await linesOf(anna, 'tags=web'), ['10.1.2.2/31', '10.2.0.1/32'])

    grant(inDefault('10.5.0.0/16'))
    t.same(await linesOf(anna, 'network=10.5.0.0/16'), [], 'a scope that is not in use yet')
    const closed = await make('networks', { cidr: '10.5.1.0/24' })
    await admin(`DELETE networks/${closed.id}`)
    t.same(await linesOf(anna, 'network=10.5.1.0/24&entries=network'), [], 'a deleted network')
    grant(inDefault('10.5.0.0/16'))
    await make('networks', { cidr: '10.5.2.0/24' })
    for (const ip of ['10.5.2.1', '10.5.9.1']) await make('allocations', { ip })
    await fails('network=10.5.0.0/16')
    t.same(await linesOf(anna, 'network=10.5.2.0/24'), ['10.5.2.1/32'], 'the parent has none here')
    await fails('network=10.0.0.0/15')

    grant(inDefault('10.6.1.0/24'))
    const left = await make('networks', { cidr: '10.6.0.0/24' })
    const right = await make('networks', { cidr: '10.6.1.0/24' })
    await make(`networks/${left.id}/merge`, { with: [right.id] })
    await fails('entries=network')
    t.same(await linesOf(anna, 'network=10.6.1.0/24'), [], 'it has no host to miss')
  },
)

t.test('a token is a Basic password for this format only', async t => {
  const { office, make } = await start(t)
  const { token } = await make('tokens', {})
  const statusOf = async (path: string, password: string, method = 'GET') => {
    const authorization = `Basic ${Buffer.from(`admin:${password}`).toString('base64')}`
    return (
      await fetch(`${office.harness.url}/api/v1/${path}`, { method, headers: { authorization } })
    ).status
  }
  t.equal(await statusOf(LIST, token), 200)
  t.equal(await statusOf(LIST, PASSWORD), 401)
  for (const path of ['export', 'export?format=csv', 'networks?format=list', `${LIST}&format=csv`])
    t.equal(await statusOf(path, token), 401, path)
  t.equal(await statusOf('allocations/alloc-1', token, 'DELETE'), 401)
  const challengeOf = async (path: string) =>
    (await fetch(`${office.harness.url}/api/v1/${path}`)).headers.get('www-authenticate')
  t.match(await challengeOf(LIST), /^Basic /)
  t.notMatch(await challengeOf('export'), 'Basic')
})

t.test('a list covers exactly the selected addresses', async t => {
  const { admin, make } = await startScoped(t)
  const entry = fc.record({
    gap: fc.nat(2),
    count: fc.integer({ min: 1, max: 9 }),
    isTagged: fc.boolean(),
    isReleased: fc.boolean(),
  })
  let round = 0
  const property = fc.property(fc.array(entry, { maxLength: 12 }), async entries => {
    const network = `10.3.${++round}.0/24`
    await make('networks', { cidr: network, tags: ['web'] })
    const expected: number[] = []
    let host = 1
    for (const { gap, count, isTagged, isReleased } of entries) {
      host += gap
      const tags = isTagged ? ['web'] : ['other']
      const ip = `10.3.${round}.${host}`
      const end_ip = count > 1 ? `10.3.${round}.${host + count - 1}` : undefined
      const { id } = await make('allocations', { network_id: network, ip, end_ip, tags })
      if (isReleased) await admin(`DELETE allocations/${id}`)
      for (const end = host + count; host < end; host++)
        if (isTagged && !isReleased) expected.push(host)
    }
    const listed = (await linesOf(admin, `tags=web&network=${network}`)).flatMap(line => {
      const { first, last } = networkRange(parseCidr(line) as Cidr)
      return Array.from({ length: Number(last - first) + 1 }, (_, n) => Number(first % 256n) + n)
    })
    return listed.join() === expected.join()
  })
  const plugins = [fc.defaultReporter({ includeErrorInReport: true })]
  await t.resolves(
    fc.assert(property, { numRuns: cases(25), seed: 1, noDefaultPlugins: true, plugins }),
  )
})
