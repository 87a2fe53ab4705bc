// A host gets another address, with all that it had.
import { t } from '../../support/tap.js'
import { inDefault, listed, startScoped } from '../access/scoped.js'
import type { Reply } from '../harness.js'

const MOVE = 'POST allocations/alloc-1/move'
const MAC = '02:00:00:00:00:01'
const host = {
  ...{ hostname: 'web-1', description: 'Shop', tags: ['prod'], mac_address: MAC },
  ...{ assigned_to: 'ben', custom_fields: { rack: 'A3' } },
}
const codes = ({ json }: Reply) => (json.warnings ?? []).map(({ code }: { code: string }) => code)

t.test('details, holder, expiry, name and NAT go along, and an undo brings them back', async t => {
  const { admin, make } = await startScoped(t)
  await admin('PATCH networks/net-3', { hold_hours: 24 })
  await make('zones', { name: 'corp.example', networks: ['10.0.0.0/8'] })
  const old = await make('allocations', { ip: '10.1.2.5', ...host, holder: 'vm/1', ttl_hours: 5 })
  await make('allocations', { ip: '10.9.0.1', custom_fields: { nat_inside: 1 } })
  const natInside = async () =>
    (await admin('GET allocations/alloc-2')).json.custom_fields.nat_inside
  const key = { 'idempotency-key': 'once' }
  const moved = await admin(MOVE, { network_id: 'net-4' }, key)
  const kept = { ...host, holders: ['vm/1'], fqdn: old.fqdn, expires_at: old.expires_at }
  t.has(moved.json, { ...kept, id: 'alloc-3', ip: '10.2.0.1', moved_from: '10.1.2.5' })
  t.same([codes(moved), await natInside()], [[], 3])
  t.same((await admin(MOVE, { network_id: 'net-4' }, key)).json, moved.json)
  t.has((await admin('GET allocations/alloc-1')).json, { status: 'released', moved_to: '10.2.0.1' })
  t.equal((await admin('POST allocations', { ip: '10.1.2.5' })).status, 409, 'the old one is held')
  t.equal((await make('allocations', { network_id: 'net-4', holder: 'vm/1' })).id, 'alloc-3')
  t.match((await admin('GET addresses/10.1.2.5/history')).text, 'as web-1 moved to 10.2.0.1')
  t.match((await admin('GET addresses/10.2.0.1/history')).text, 'Moved web-1 from 10.1.2.5')

  await make(`changes/${moved.json.revision}/undo`, {})
  const back = (await admin('GET allocations/alloc-1')).json
  t.same({ ...back, revision: 0 }, { ...old, revision: 0 })
  t.same(
    [await listed(admin, 'allocations', 'ip'), await natInside()],
    [['10.1.2.5', '10.9.0.1'], 1],
  )
})

t.test("a site that repeats the old network's follows the move, and any other warns", async t => {
  const { admin, make } = await startScoped(t)
  await admin('PATCH networks/net-2', { site: 'leeds' })
  await admin('PATCH networks/net-4', { site: 'york' })
  for (const [site, target, expected, warnings] of [
    ['Leeds', 'net-4', 'york', []],
    ['york', 'net-4', 'york', []],
    ['hull', 'net-4', 'hull', ['host-keeps-site']],
    ['hull', 'net-3', 'hull', []],
    ['leeds', 'net-1', 'leeds', ['host-keeps-site']],
  ] as const) {
    const old = await make('allocations', { network_id: 'net-3', tags: ['till', `site=${site}`] })
    const moved = await admin(`POST allocations/${old.id}/move`, { network_id: target })
    t.same([moved.json.tags, codes(moved)], [['till', `site=${expected}`], warnings])
    await make(`changes/${moved.json.revision}/undo`, {})
    t.has((await admin(`GET allocations/${old.id}`)).json, { status: 'allocated', tags: old.tags })
  }
})

t.test('a refused move changes nothing, and says why', async t => {
  const { admin, make } = await startScoped(t)
  await make('allocations', { ip: '10.1.2.5', holder: 'vm/1' })
  await make('allocations', { ip: '10.2.0.5', holder: 'vm/1' })
  await make('allocations', { network_id: 'net-3', count: 2 })
  await make('networks', { cidr: 'fd00::/64' })
  const before = (await admin('GET allocations')).json
  for (const [body, why] of [
    [{}, /ip.* required/],
    [{ ip: '10.1.2.1' }, /address-taken/],
    [{ ip: '10.1.2.255' }, /broadcast/],
    [{ ip: '192.168.0.1' }, /address-in-no-network/],
    [{ ip: '10.1.2.9', range_id: 'range-9' }, /cannot be combined/],
    [{ network_id: 'net-4' }, /holder-taken/],
    [{ network_id: 'net-5' }, /other family/],
  ] as const)
    t.match((await admin(MOVE, body)).text, why)
  t.match((await admin('POST allocations/alloc-3/move', { ip: '10.1.2.9' })).text, /single address/)
  t.equal((await admin(MOVE, { ip: '10.1.2.9' }, { 'if-match': '"1"' })).status, 412)
  t.equal((await admin(MOVE, { ip: '10.1.2.5' })).status, 200, 'it is there already')
  t.same((await admin('GET allocations')).json, before)
})

t.test('several move all or nothing, and warnings say what stays behind', async t => {
  const { admin, make } = await startScoped(t)
  await make('zones', { name: 'corp.example', networks: ['10.1.2.0/24'] })
  await admin('PATCH networks/net-3', { gateway: '10.1.2.1', gateway_name: 'gw' })
  for (const ip of ['10.1.2.2', '10.1.2.3']) await make('allocations', { ip })
  const range = await make('ranges', { first: '10.2.0.10', last: '10.2.0.11' })
  const steps = [1, 2, 3].map(n => ({ move: { id: `alloc-${n}`, range_id: range.id } }))
  t.match((await admin('POST allocations/bulk', { steps })).text, /range-full/)
  const moved = await admin('POST transactions', { steps: steps.slice(0, 2) })
  t.same(codes(moved), ['name-stays-behind', 'setting-stays-behind'])
  t.same(await listed(admin, 'allocations', 'ip'), ['10.1.2.3', '10.2.0.10', '10.2.0.11'])
})

t.test('a member needs both places, and is not told of one that is hidden', async t => {
  const { admin, anna, make, grant } = await startScoped(t)
  await make('allocations', { ip: '10.2.0.5' })
  t.equal((await anna(MOVE, { ip: '10.1.2.5' })).status, 404)
  await admin(MOVE, { ip: '10.1.2.5' })
  const edited = await anna('PATCH allocations/alloc-2', { description: 'mine' })
  t.notMatch(edited.text + (await anna('GET addresses/10.1.2.5/history')).text, '10.2.0.5')
  t.equal((await anna(`POST changes/${edited.json.revision}/undo`, {})).status, 200)
  const moveBack = () => anna('POST allocations/alloc-2/move', { network_id: 'net-4' })
  t.equal((await moveBack()).status, 404)
  grant(inDefault('10.2.0.0/24'), 'view')
  t.equal((await moveBack()).status, 403)
})

t.test('an address stays that of its creator, who can move it at her limit', async t => {
  const { admin, anna, make } = await startScoped(t, 'view')
  const terms = { level: 'allocate', own_only: true, addresses_max: 1 }
  await make('grants', { user: 'anna', scope: { cidr: '10.1.0.0/16' }, ...terms })
  await anna('POST allocations', { ip: '10.1.2.5' })
  await admin(MOVE, { ip: '10.1.2.6' })
  t.equal((await anna('POST allocations/alloc-2/move', { ip: '10.1.9.9' })).status, 200)
  await admin('PATCH networks/net-2', { hold_hours: 1 })
  const held = await anna('POST allocations/alloc-3/move', { ip: '10.1.9.10' })
  t.equal(held.json.reason, 'grant-limit', 'a hold counts')
})

t.test('a member undoes her move, also with NAT links that she may not see or edit', async t => {
  const { admin, anna, make, grant } = await startScoped(t)
  grant(inDefault('10.2.0.0/24'), 'view')
  await anna('POST allocations', { ip: '10.1.2.5' })
  for (const ip of ['10.9.0.1', '10.2.0.1', '10.1.9.1'])
    await make('allocations', { ip, custom_fields: { nat_inside: 1 } })
  const insideIds = async () =>
    (await listed(admin, 'allocations', 'custom_fields'))
      .map(fields => (fields as { nat_inside?: number } | undefined)?.nat_inside)
      .filter(id => id !== undefined)
  let { revision } = (await anna(MOVE, { ip: '10.1.2.6' })).json
  // Each undo is undone in turn.
  for (const id of [1, 5, 1]) {
    const { status, text } = await anna(`POST changes/${revision}/undo`, {})
    t.same([status, await insideIds()], [200, [id, id, id]])
    t.notMatch(text, '10.9.0.1')
    revision = (await anna(`GET allocations/alloc-${id}`)).json.revision
  }
})

t.test("her own revision says that it is partly hidden, and another's does not exist", async t => {
  const { admin, anna, make } = await startScoped(t)
  const undoOf = async (id: string) => {
    const { revision } = (await admin(`GET allocations/${id}`)).json
    return anna(`POST changes/${revision}/undo`, {})
  }
  const steps = ['net-3', 'net-4'].map(network_id => ({ allocate: { network_id } }))
  const scope = { cidr: '10.2.0.0/24' }
  const { id } = await make('grants', { user: 'anna', scope, level: 'allocate' })
  await anna('POST transactions', { steps })
  await make('transactions', { steps })
  await admin(`DELETE grants/${id}`)
  const own = await undoOf('alloc-1')
  t.match(own, { status: 409, text: /something that you may not see/ })
  t.notMatch(own.text, '10.2.0')
  t.equal((await undoOf('alloc-3')).status, 404)
})
