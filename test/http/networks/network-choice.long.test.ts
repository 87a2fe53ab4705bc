// The filters of the list of networks, and requests that leave the choice of the network to the ledger.

import type { Test } from 'tap'
import { commandVersionOf } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { startPlan } from './plan.js'

const servers = { site: 'berlin', role: 'servers' }

/** The ids run from net-2 to net-8, and not in the order of the addresses. */
async function berlin(t: Test) {
  const plan = await startPlan(t)
  for (const network of [
    { cidr: '10.1.0.0/16', ...servers, status: 'container' },
    { cidr: '10.1.2.0/30', ...servers, vlan_id: 20, tags: ['env=prod'] },
    { cidr: '10.1.1.0/30', role: 'servers', tags: ['site=Berlin', 'bu\u0308ro'] },
    { cidr: '10.1.0.0/30', ...servers, status: 'deprecated' },
    { cidr: '10.1.0.4/30', ...servers, status: 'reserved' },
    { cidr: '2001:db8::/64', ...servers, vlan_id: 20 },
    { cidr: '10.2.0.0/24', site: 'bonn', role: 'servers', tags: ['env=test'] },
  ])
    await plan.api('POST /networks', network)
  const take = async (body: object): Promise<string> => {
    const { ip, reason } = await plan.json('POST /allocations', body)
    return reason ?? ip
  }
  return { ...plan, take }
}

t.test('the list is filtered', async t => {
  const { api, json } = await berlin(t)
  await api('POST /vrfs', { name: 'lab' })
  for (const cidr of ['10.1.0.0/16', '10.1.2.0/30'])
    await api('POST /networks', { vrf: 'lab', cidr, vlan_id: 20 })
  const found = async (query: string) =>
    (await json(`GET /networks?${query}`)).map(({ id }: { id: string }) => id.slice(4)).join()
  for (const [query, ids] of Object.entries({
    'tags=env': '',
    'tags=env=*': '3,8',
    'tags=env=prod,b%C3%BCro': '3,4',
    'vlan_id=20': '3,7',
    'vlan_id=20&family=6': '7',
    'vlan_id=20&vrf=lab': '9,10',
    'vlan_id=20&cidr=10.1.0.0/16': '9',
    'parent=net-2': '3,4,5,6',
    'parent=net-9': '10',
    'parent=10.0.0.0/15&status=active': '1,3,4',
    'site=BERLIN&role=servers&family=4&limit=3': '2,3,4',
    'site=nowhere': '',
  }))
    t.equal(await found(query), ids, query)
  await api('PATCH /networks/net-3', { vlan_id: 21, tags: [] })
  t.same(
    [await found('vlan_id=20'), await found('vlan_id=21'), await found('tags=env=*')],
    ['7', '3', '8'],
  )
  for (const query of ['family=5', 'vlan_id=0', 'parent=berlin', 'status=old'])
    t.match(await json(`GET /networks?${query}`), { code: 400, field: query.split('=')[0] }, query)
  t.equal((await api('GET /networks?parent=net-99')).status, 404)
})

t.test('a filter goes by address, and a list in its order', async t => {
  const { json, take } = await berlin(t)
  const network_filter = { ...servers, family: 4 }
  t.equal(await take({ network_ids: ['net-5', 'net-2', 'net-3', 'net-4'] }), '10.1.2.1')
  for (const ip of ['10.1.1.1', '10.1.1.2', '10.1.2.2']) t.equal(await take({ network_filter }), ip)
  t.match(await json('POST /allocations', { network_filter }), {
    code: 409,
    reason: 'networks-full',
    networks: 2,
  })
  t.match(await json('POST /allocations', { network_ids: ['net-5', 'net-6'] }), {
    reason: 'no-network-matches',
    passed_over: 2,
  })
  t.equal(await take({ network_filter: { site: 'nowhere' } }), 'no-network-matches')
  t.equal(await take({ network_ids: ['net-1', 'net-99'] }), 'network-not-found')
})

t.test('runs, blocks and inner networks go where they fit', async t => {
  const { json, take } = await berlin(t)
  const network_filter = { role: 'servers' }
  t.equal(await take({ network_filter, count: 3 }), '10.2.0.1')
  t.equal(await take({ network_filter, prefix_length: 28 }), '10.2.0.16')
  t.equal(await take({ network_filter, prefix_length: 80 }), '2001:db8:0:0:1::')
  const inner = { network_filter, prefix_length: 24, holder: 'k8s', ...servers }
  t.match(await json('POST /networks?dry_run=true', inner), { created: [{ cidr: '10.1.3.0/24' }] })
  for (const _ of [1, 2])
    t.match(await json('POST /networks', inner), { id: 'net-9', cidr: '10.1.3.0/24' })
  t.match(
    await json('POST /networks', { parents: ['net-3', 'net-8', 'net-2'], prefix_length: 25 }),
    { cidr: '10.2.0.128/25' },
  )
})

t.test('a holder gets the same again, wherever that is', async t => {
  const { api, take } = await berlin(t)
  const body = { network_filter: { ...servers, status: 'active' }, holder: 'vm-1' }
  t.equal(await take({ network_id: 'net-8', holder: 'vm-1' }), '10.2.0.1')
  t.equal(await take({ network_id: 'net-4', count: 2 }), '10.1.1.1')
  t.equal(await take(body), '10.1.2.1')
  await api('POST /allocations/alloc-2/release', {})
  await api('PATCH /networks/net-3', { status: 'deprecated' })
  t.match(await api('POST /allocations', body), { status: 200, json: { ip: '10.1.2.1' } })
  t.equal(await take({ ...body, count: 2 }), 'holder-differs')
})

t.test('a site is found by its name, and two named ones stay apart', async t => {
  const { gateway, take } = await berlin(t)
  for (const [name, title] of [
    ['site=berlin', 'Berlin Mitte'],
    ['site=Berlin', 'Berlin, NH'],
  ] as const)
    gateway.apply({ type: 'tag.create', name, color: null, description: null, details: { title } })
  t.equal(await take({ network_filter: { site: 'Berlin Mitte' } }), '10.1.2.1')
})

t.test('one transaction gives both families or neither', async t => {
  const { json } = await berlin(t)
  const steps = (site: string) =>
    [4, 6].map(family => ({ allocate: { network_filter: { site, family }, holder: 'vm-1' } }))
  t.match(await json('POST /transactions', { steps: steps('bonn') }), {
    error: /No network .* matches/,
    step: 1,
  })
  t.same(await json('GET /allocations'), [])
  // Both are on VLAN 20, although 10.1.1.0/30 comes first.
  const both = [{ ip: '10.1.2.1' }, { ip: '2001:db8::1' }]
  t.match(await json('POST /transactions', { steps: steps('berlin') }), { results: both })
  t.match(await json('POST /allocations/bulk', { steps: steps('berlin') }), { allocations: both })
})

t.test('a request that contradicts itself names the field', async t => {
  const { json } = await berlin(t)
  for (const [field, body] of Object.entries({
    network_id: { network_id: 'net-1', network_filter: servers },
    network_ids: { network_ids: ['net-1'], network_filter: servers },
    ip: { network_ids: ['net-1'], ip: '10.0.0.1' },
    network_filter: { network_filter: {} },
    'network_filter.tags': { network_filter: { tags: ' ' } },
    'network_filter.parent': { network_filter: { parent: '10.0.0/8' } },
  }))
    t.has(await json('POST /allocations', body), { code: 400, field })
  t.has(await json('POST /networks', { parents: ['net-1'], cidr: '10.0.0.0/25' }), {
    code: 400,
    field: 'cidr',
  })
  t.has(await json('POST /networks', { parents: ['net-1'] }), { code: 400, field: 'prefix_length' })
})

t.test('an address in a container needs a VRF if another VRF has a subnet for it', async t => {
  const { api, json, take } = await berlin(t)
  await api('POST /vrfs', { name: 'lab' })
  for (const cidr of ['10.1.50.0/24', '10.2.0.0/25'])
    await api('POST /networks', { vrf: 'lab', cidr })
  const ip = '10.1.50.1'
  const steps = [{ allocate: { ip } }]
  const refusal = { reason: 'network-ambiguous', vrfs: ['default', 'lab'] }
  t.has(await json('POST /allocations', { ip }), refusal)
  t.has(await json('POST /allocations/bulk', { steps }), refusal)
  t.has(await json('POST /transactions', { steps }), refusal)
  t.has(await json('POST /reservations', { cidr: ip }), refusal)
  t.equal(await take({ ip, vrf: 'default' }), ip)
  for (const other of ['10.1.60.1', '10.2.0.1']) t.equal(await take({ ip: other }), other)
})

t.test('a refusal says why free addresses were skipped', async t => {
  const { api, json } = await berlin(t)
  await api('POST /zones', { name: 'lab.example' })
  await api('POST /zones/lab.example/records', { name: 'nas', type: 'A', data: '10.1.2.1' })
  t.match(await json('POST /allocations', { network_id: 'net-3', count: 2 }), {
    error: /were skipped: 1 referenced by a DNS record or DHCP setting\. To use one anyway/,
    skipped: { referenced: '1' },
  })
})

t.test('a named network allocates whatever its status, and warns', async t => {
  const { gateway, json } = await berlin(t)
  const warningsIn = async (network_id: string, fields = {}) =>
    (await json('POST /allocations', { network_id, ...fields })).warnings?.map(
      ({ code }: { code: string }) => code,
    )
  t.same(await warningsIn('net-2'), ['network-is-container'])
  t.same(await warningsIn('net-5'), ['network-is-deprecated'])
  t.equal(await warningsIn('net-8'), undefined)
  gateway.apply({
    type: 'custom-field.create',
    entityType: 'ip',
    fieldName: 'rack',
    fieldType: 'text',
    isRequired: true,
    fieldOptions: null,
  })
  t.same(await warningsIn('net-1'), ['required-fields-missing'])
  t.equal(await warningsIn('net-1', { custom_fields: { rack: 'A' } }), undefined)
  const steps = [1, 2].map(() => ({ allocate: { network_id: 'net-2' } }))
  t.equal((await json('POST /transactions', { steps })).warnings.length, 2, 'each is given once')
})

t.test('only a choice needs every node upgraded', async t => {
  const { api, gateway } = await startPlan(t)
  await api('POST /allocations', { network_id: 'net-1' })
  await api('POST /allocations', { network_ids: ['net-1'] })
  await api('POST /allocations/bulk', { steps: [{ allocate: { network_ids: ['net-1'] } }] })
  await api('POST /networks', { parents: ['net-1'], prefix_length: 28 })
  t.same(
    gateway.submitsAsked.map(({ command }) => commandVersionOf(command)),
    [1, 1, 17, 17, 17],
  )
})
