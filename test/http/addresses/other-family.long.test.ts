// Which two addresses are one host, which networks belong together, and the warning when a write takes one address.
import type { Test } from 'tap'
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from '../access/scoped.js'

const MAC = '02:00:00:00:00:01'

async function start(t: Test) {
  const world = await startScoped(t)
  const six = await world.make('networks', { cidr: '2001:db8::/64' })
  await world.make('zones', { name: 'corp.example', networks: ['10.1.0.0/16', '2001:db8::/64'] })
  await world.make('zones', { name: 'lab.example', networks: ['10.2.0.0/24'] })
  const add = async (network_id: string, fields: object): Promise<string> =>
    (await world.make('allocations', { network_id, ...fields })).id
  const otherOf = (id: string, ask = world.admin) =>
    listed(ask, `allocations/${id}/other-family`, 'id')
  return { ...world, six: six.id as string, add, otherOf }
}

t.test('one address of each family under one full name is one host', async t => {
  const { six, add, otherOf } = await start(t)
  const cases: readonly (readonly [string, boolean, object, object, string?])[] = [
    ['the same name in any case', true, { hostname: 'a' }, { hostname: 'A' }],
    ['a short and a full name', true, { hostname: 'b' }, { hostname: 'b.corp.example' }],
    ['one MAC and one owner', true, { mac_address: MAC }, { assigned_to: 'ann' }],
    ['two MACs', false, { mac_address: MAC }, { mac_address: '02:00:00:00:00:02' }],
    ['two owners', false, { assigned_to: 'bob' }, { assigned_to: 'ann' }],
    ['two zones', false, {}, {}, 'net-4'],
    ['a run', false, { count: 2 }, {}],
    ['no name', false, { hostname: null }, { hostname: null }],
  ]
  for (const [index, [what, isOne, first, second, network = 'net-3']] of cases.entries()) {
    const four = await add(network, { hostname: `host-${index}`, ...first })
    const other = await add(six, { hostname: `host-${index}`, ...second })
    t.same([await otherOf(four), await otherOf(other)], isOne ? [[other], [four]] : [[], []], what)
  }
  await add('net-4', { hostname: 'a' })
  t.same(await otherOf('alloc-2'), ['alloc-1'], 'a namesake in another zone is no obstacle')
  await add('net-3', { hostname: 'a' })
  t.same([await otherOf('alloc-1'), await otherOf('alloc-2')], [[], []], 'a third address is')
})

t.test("a DHCP client's name, an unpublished one and a hidden one are no part of it", async t => {
  const { six, add, otherOf, make, admin, anna, grant, gateway } = await start(t)
  const range = await make('ranges', {
    network_id: 'net-3',
    first: '10.1.2.100',
    last: '10.1.2.110',
  })
  await admin('PUT networks/net-3/dhcp', { ranges: [range.id] })
  const client = { key: `01${MAC.replaceAll(':', '')}`, mac: MAC, hostname: 'laptop' }
  const laptop = await add(six, { hostname: 'laptop', mac_address: MAC })
  gateway.apply({ type: 'dhcp.lease', networkId: 3, ip: '10.1.2.100', ...client })
  t.same(await listed(admin, 'allocations?hostname=laptop', 'dhcp'), [false, true])
  t.same(await otherOf(laptop), [])

  const four = await add('net-3', { hostname: 'web' })
  const hidden = await add(six, { hostname: 'web' })
  t.same([await otherOf(four), await otherOf(four, anna)], [[hidden], []])
  t.notOk((await anna(`PATCH allocations/${four}`, { description: 'x' })).json.warnings)

  grant(inDefault('2001:db8::/64'))
  const { json: trusted } = await anna('POST allocations', { network_id: six, hostname: 'wpad' })
  t.ok(trusted.unpublished)
  t.same(await otherOf(await add('net-3', { hostname: 'wpad' })), [])
})

t.test('a write that takes one address warns of the other', async t => {
  const { six, add, admin } = await start(t)
  const four = await add('net-3', { hostname: 'web' })
  const other = await add(six, { hostname: 'web' })
  const stays = [{ code: 'other-family-stays', details: { name: 'web', ip: '2001:db8::1' } }]
  const steps = [four, other].map(id => ({ update: { id, description: 'both' } }))
  t.notOk((await admin('POST allocations/bulk', { steps })).json.warnings)
  t.match((await admin('POST transactions', { steps: steps.slice(0, 1) })).json.warnings, stays)
  t.match((await admin(`PATCH allocations/${four}`, { hostname: 'www' })).json.warnings, stays)
  await admin(`PATCH allocations/${four}`, { hostname: 'web' })
  const { json: moved } = await admin(`POST allocations/${four}/move`, { ip: '10.1.2.9' })
  t.match(moved.warnings, stays)
  const { headers } = await admin(`POST allocations/${moved.id}/release`)
  t.match(JSON.parse(headers.get('ipam-warnings') ?? ''), stays)
})

t.test('a move also warns of a visible namesake that is not the same host', async t => {
  const { six, add, admin, anna } = await start(t)
  const warningsOf = async (id: string, network_id: string, ask = admin) =>
    (await ask(`POST allocations/${id}/move`, { network_id })).json.warnings
  for (const hostname of ['a', 'b', 'c', 'd']) await add(six, { hostname, assigned_to: 'ann' })
  const stays = [{ code: 'other-family-stays' }]
  t.match(
    await warningsOf(await add('net-3', { hostname: 'a', assigned_to: 'bob' }), 'net-3'),
    stays,
  )
  t.match(await warningsOf(await add('net-1', { hostname: 'b' }), 'net-1'), stays, 'in no zone')
  t.notOk(await warningsOf(await add('net-4', { hostname: 'c' }), 'net-4'), 'in another zone')
  t.notOk(await warningsOf(await add('net-3', { hostname: 'd' }), 'net-3', anna), 'hidden')
})

t.test("a network's counterparts are on its VLAN, or outermost in its site", async t => {
  const { admin, make } = await startScoped(t)
  const add = async (cidr: string, fields = {}) => (await make('networks', { cidr, ...fields })).id
  const counterparts = (id: string) => listed(admin, `networks/${id}/other-family`, 'cidr')
  await admin('PATCH networks/net-2', { site: 'rome' })
  await admin('PATCH networks/net-3', { vlan_id: 20 })
  await add('2001:db8:1::/48', { site: 'Rome' })
  await add('2001:db8:1:100::/56', { site: 'rome' })
  const inRome = await add('2001:db8:1:20::/64', { vlan_id: 20 })
  await add('2001:db8:2:20::/64', { vlan_id: 20, site: 'oslo' })
  t.same(await counterparts('net-3'), ['2001:db8:1:20::/64'])
  t.same(await counterparts(inRome), ['10.1.2.0/24'])
  t.same(await counterparts('net-2'), ['2001:db8:1::/48'])
  t.same(await counterparts(await add('10.1.9.0/24', { site: 'rome' })), [], 'only a part of it')
  t.same(await counterparts('net-1'), [])
})
