// NetBox filters match regardless of how the client spells a value (case, Unicode form, time zone, MAC format).

import { TAGS_MAX } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { startNetBox } from './netbox.js'

t.test('filters compare normalized values', async t => {
  const netbox = await startNetBox(t)
  // Sets the time at which the objects below are created.
  netbox.office.harness.gateway.timeMs = Date.parse('2030-01-15T10:30:00.250Z')
  const { id: vlan } = await netbox.create('ipam/vlans/', { vid: 3, name: 'web' })
  const cidrs = ['9.0.0.0/24', '10.0.0.0/24', '2001:db8::/32']
  await netbox.create(
    'ipam/prefixes/',
    cidrs.map(prefix => ({ prefix })),
  )
  await netbox.callNetBoxApi('PATCH', 'ipam/prefixes/1/', {
    is_pool: true,
    vlan,
    description: 'Bu\u0308ro',
  })
  const web = { dns_name: 'web-1', description: 'Büro', custom_fields: { mac: '02005e10002a' } }
  await netbox.create('ipam/prefixes/1/available-ips/', [web, {}])
  for (const [query, count] of Object.entries({
    'prefixes/?limit=&ordering=&brief=': 3,
    'prefixes/?prefix=2001:DB8:0::/32': 1,
    'prefixes/?prefix=10.0.0.5/24': 0,
    'prefixes/?is_pool=True': 1,
    [`prefixes/?vlan_id=${vlan}`]: 1,
    'prefixes/?description=Büro&q=BÜR': 1,
    'prefixes/?created=2030-01-15T11:30:00%2B01:00': 3,
    'prefixes/?created__gte=2030-01-15T11:00:00+01:00': 3,
    'prefixes/?last_updated__gt=2030-01-15 10:31': 0,
    'ip-addresses/?description=Bu\u0308ro': 1,
    'ip-addresses/?q=WEB-1': 1,
    'ip-addresses/?q=00-2A': 1,
    'ip-addresses/?q=0200.5e10.002a': 1,
  }))
    t.equal((await netbox.callNetBoxApi('GET', `ipam/${query}`)).json.count, count, query)
  for (const query of [
    'typo=',
    'created__gt=2027-02-30',
    'description=',
    'q=',
    'status=&status=reserved',
  ])
    t.equal((await netbox.callNetBoxApi('GET', `ipam/prefixes/?${query}`)).status, 400, query)
  const { json } = await netbox.callNetBoxApi('GET', 'ipam/prefixes/?ordering=prefix&fields=prefix')
  t.same(
    json.results,
    cidrs.map(prefix => ({ prefix })),
  )
})

t.test('prefix_id selects the addresses inside a prefix, in its VRF', async t => {
  const netbox = await startNetBox(t)
  const { id: vrf } = await netbox.create('ipam/vrfs/', { name: 'red' })
  const { id } = await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  const [inside] = await netbox.create('ipam/ip-addresses/', [
    { address: '10.0.0.1/24' },
    { address: '10.0.0.1/24', vrf },
    { address: '10.0.1.1/24' },
  ])
  const list = (query: string) => netbox.callNetBoxApi('GET', `ipam/ip-addresses/?${query}`)
  for (const query of [`prefix_id=${id}`, `address=10.0.0.1&prefix_id=${id}`])
    t.has((await list(query)).json, { count: 1, results: [{ id: inside.id }] }, query)
  t.equal((await list(`prefix_id__n=${id}`)).json.count, 2)
  t.equal((await list('prefix_id=999')).status, 400)
})

t.test('values that need no definition are accepted, unless they are ambiguous', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/24' })
  await netbox.create('tenancy/tenants/', [
    { name: 'Billing', slug: 'payments' },
    { name: 'payments', slug: 'other' },
  ])
  for (const [tags, version] of [
    [['status=planned', 'C#', 'tenant=payments'], '1.10'],
    [['C++', 'tenant=other'], '1.1'],
    [[], 1.1],
  ])
    await netbox.callNativeApi('POST', 'allocations', {
      network_id: 'net-1',
      tags,
      custom_fields: { version },
    })
  const list = (query: string) => netbox.callNetBoxApi('GET', `ipam/ip-addresses/?${query}`)
  for (const [query, count] of Object.entries({
    'status=planned': 1,
    'tag__n=Not Yet Used': 3,
    'tenant=payments': 1,
    'cf_version=1.10': 2,
    'cf_version__empty=0': 3,
  }))
    t.equal((await list(query)).json.count, count, query)
  for (const query of ['status=staged', 'tag=C%23', 'tag__n=a,b', 'description__empty=maybe'])
    t.equal((await list(query)).status, 400, query)
  const negated = await netbox.callNetBoxApi('GET', 'ipam/prefixes/?prefix__n=10.0.0.5/24')
  t.equal(negated.status, 400)
})

t.test('a tag is found even if the tag list, capped at TAGS_MAX, omits it', async t => {
  const netbox = await startNetBox(t)
  await netbox.create('ipam/prefixes/', { prefix: '10.0.0.0/16' })
  for (let from = 0; from <= TAGS_MAX; from += 50) {
    const tags = Array.from({ length: 50 }, (_, n) => `tag-${from + n}`)
    await netbox.callNativeApi('POST', 'allocations', { network_id: 'net-1', tags })
  }
  const slug = `tag-${TAGS_MAX}`
  for (const path of [`ipam/ip-addresses/?tag=${slug}`, `extras/tags/?slug=${slug}`])
    t.equal((await netbox.callNetBoxApi('GET', path)).json.count, 1, path)
  t.equal(
    (await netbox.callNetBoxApi('PATCH', 'ipam/prefixes/1/', { tags: [{ slug }] })).status,
    200,
  )
})

t.test('an export by tag includes the VRFs, pools and numbers that have the tag', async t => {
  const netbox = await startNetBox(t)
  const tags = [(await netbox.create('extras/tags/', { name: 'blue' })).id]
  await netbox.create('ipam/vrfs/', [{ name: 'a', tags }, { name: 'b' }])
  await netbox.create('ipam/vlan-groups/', { name: 'Campus', tags })
  await netbox.create('ipam/vlans/', { vid: 3, name: 'web', tags })
  const headers = { authorization: `Bearer ${netbox.token}` }
  const answer = await fetch(`${netbox.url}/api/v1/export?format=json&tags=blue`, { headers })
  const { entries } = (await answer.json()) as { entries: { entry: string }[] }
  t.same(
    entries.map(({ entry }) => entry),
    ['vrf', 'pool', 'number'],
  )
})

t.test('a negated name may be unknown, but not a misspelling of a known one', async t => {
  const netbox = await startNetBox(t)
  const tags = await netbox.create(
    'extras/tags/',
    ['keep', 'rack1', 'lon'].map(name => ({ name, slug: name })),
  )
  await netbox.create('tenancy/tenants/', { name: 'Pay Roll', slug: 'hr' })
  await netbox.create('extras/custom-fields/', {
    name: 'keep',
    type: 'boolean',
    object_types: ['ipam.ipaddress'],
  })
  await netbox.create('ipam/ip-addresses/', { address: '10.0.0.1/24', tags: [tags[0].id] })
  const answerTo = (query: string) => netbox.callNetBoxApi('GET', `ipam/ip-addresses/?${query}`)
  for (const query of [
    'tag__n=kep',
    'tag__n=Kepe',
    'tenant__n=payroll',
    'cf_kep__n=true',
    'cf_Keep__empty=1',
    'cf_kep=null',
  ])
    t.match(await answerTo(query), { status: 400, text: /Did you mean (keep|hr)\?/ }, query)
  for (const query of ['tag__n=frozen', 'tag__n=rack2', 'tag__n=lyn', 'cf_frozen__empty=true'])
    t.match(await answerTo(query), { json: { count: 1 } }, query)
  for (const query of ['tag=kep', 'cf_kep=true', 'cf_kep__empty=false'])
    t.match(await answerTo(query), { json: { count: 0 } }, query)
  await netbox.create('extras/tags/', { name: 'kep', slug: 'kep' })
  t.match(await answerTo('tag__n=kep'), { json: { count: 1 } })
})
