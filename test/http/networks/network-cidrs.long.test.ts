// What generic REST tools expect of /api/v1: DELETE releases, and a CIDR stands wherever a network's id does.
import { t } from '../../support/tap.js'
import { listed, startScoped } from '../access/scoped.js'

t.test('DELETE releases, and a tool can tell that an allocation is gone', async t => {
  const { admin, make } = await startScoped(t)
  await make('allocations', { ip: '10.1.2.1' })
  const stale = await admin('DELETE allocations/alloc-1', undefined, { 'if-match': '"1"' })
  t.equal(stale.status, 412)
  const key = { 'idempotency-key': 'once' }
  t.equal((await admin('DELETE allocations/alloc-1', undefined, key)).status, 204)
  t.equal((await admin('DELETE allocations/alloc-1', undefined, key)).status, 204, 'a retry')
  t.equal((await admin('DELETE allocations/alloc-1')).status, 404)
  t.match(await admin('GET allocations/alloc-1'), { json: { status: 'released' } })
})

t.test('a CIDR is taken in a path, a query and a body', async t => {
  const { admin, make } = await startScoped(t)
  for (const cidr of ['10.1.2.0/24', '10.1.2.0%2F24'])
    t.match(await admin(`GET networks/${cidr}`), { json: { id: 'net-3' } })
  t.equal((await admin('GET networks/10.1.2.0/24/stats')).status, 200)
  t.match(await make('allocations', { network_id: '10.1.2.0/24' }), { network_id: 'net-3' })
  t.match(await make('allocations', { network_ids: ['10.2.0.0/24', 'net-3'] }), { ip: '10.2.0.1' })
  t.same(await listed(admin, 'allocations?network_id=10.2.0.0/24', 'ip'), ['10.2.0.1'])
  const moved = await make('allocations/alloc-1/move', { network_id: '10.2.0.0/24' })
  t.match(moved, { ip: '10.2.0.2' })
  await make('networks', { cidr: '2001:db8::/64' })
  t.match(await admin('PATCH networks/2001:DB8::/64', { description: 'x' }), { status: 200 })
  t.equal((await admin('GET networks/10.9.0.0/24')).status, 404)
  t.equal((await admin('POST allocations', { network_id: '10.9.0.0/24' })).status, 404)
})

t.test('a CIDR of several VRFs needs `vrf`, unless the caller sees only one', async t => {
  const { admin, anna, make } = await startScoped(t)
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr: '10.1.2.0/24', vrf: 'lab' })
  const body = { network_id: '10.1.2.0/24' }
  const ambiguous = { status: 409, json: { reason: 'network-ambiguous', vrfs: ['default', 'lab'] } }
  t.match(await admin('GET networks/10.1.2.0/24'), ambiguous)
  t.match(await admin('POST allocations', body), ambiguous)
  t.match(await admin('GET networks/10.1.2.0/24?vrf=lab'), { json: { id: 'net-5' } })
  t.match(await make('allocations?vrf=lab', body), { network_id: 'net-5' })
  t.match(await make('allocations', { ...body, vrf: 'lab' }), { network_id: 'net-5' })
  t.equal((await admin('POST allocations?vrf=lab', { network_id: 'net-3' })).status, 400)
  t.match(await anna('POST allocations', body), { json: { network_id: 'net-3' } })
  t.equal((await anna('GET networks/10.2.0.0/24')).status, 404)
})

t.test('a PATCH may repeat the body that created the resource, but cannot move it', async t => {
  const { admin, make } = await startScoped(t)
  const cidr = '10.1.2.0/24'
  await make('vrfs', { name: 'lab' })
  await make('networks', { cidr, vrf: 'lab' })
  const other = '10.2.0.0/24'
  const cases: [path: string, body: object, move: object][] = [
    ['allocations', { network_id: cidr }, { network_id: other }],
    ['allocations', { network_id: cidr, vrf: 'lab' }, { vrf: 'default' }],
    ['allocations', { network_ids: [cidr, 'net-3'] }, { network_ids: [other, 'net-3'] }],
    ['allocations', { network_id: cidr, prefix_length: 30 }, { prefix_length: 29 }],
    ['ranges', { network_id: cidr, first: '10.1.2.20', last: '10.1.2.29' }, { network_id: other }],
    ['reservations', { vrf: 'lab', cidr: '10.1.2.30' }, { cidr: '10.1.2.31' }],
    ['reservations', { vrf: 'lab', cidr: '172.20.0.0/22' }, { vrf: 'default' }],
    ['networks', { parent: cidr, prefix_length: 28 }, { parent: other }],
    ['networks', { parent: cidr, prefix_length: 28 }, { prefix_length: 27 }],
    ['networks', { parents: [cidr], prefix_length: 28 }, { parents: ['net-3', null] }],
    ['networks', { parent: 'net-5', prefix_length: 28 }, { parent: 'net-3' }],
    ['networks', { cidr: '2001:DB8:0::/64' }, { cidr: '2001:db8::/63' }],
  ]
  for (const [path, body, move] of cases) {
    const label = JSON.stringify(body)
    const { id } = await make(label.includes(cidr) ? `${path}?vrf=lab` : path, body)
    const edited = await admin(`PATCH ${path}/${id}`, { ...body, description: 'new' })
    t.match(edited, { status: 200, json: { description: 'new' } }, label)
    const moved = await admin(`PATCH ${path}/${id}`, { ...body, ...move })
    t.match(moved, { status: 400, text: new RegExp(`${Object.keys(move)}.*cannot be changed`) })
  }
})

t.test('a retry is replayed, though the CIDR names no network or another by then', async t => {
  const { admin, make } = await startScoped(t)
  const remove = () => admin('DELETE networks/10.2.0.0/24', undefined, { 'idempotency-key': 'k' })
  t.equal((await remove()).status, 204)
  t.equal((await remove()).status, 204)
  const { id } = await make('networks', { cidr: '10.2.0.0/24' })
  t.equal((await remove()).status, 204)
  t.equal((await admin(`GET networks/${id}`)).status, 200, 'the new network stays')
})

t.test('a mistyped CIDR in every step is looked up once, and so is the key', async t => {
  const { admin, gateway } = await startScoped(t)
  const { reads } = gateway.store
  const searches = t.capture(reads, 'surroundings', reads.surroundings)
  const keyLookups = t.capture(reads.plan, 'storedOutcome', reads.plan.storedOutcome)
  const steps = Array(50).fill({ allocate: { network_id: '10.9.0.0/24' } })
  t.equal((await admin('POST transactions', { steps }, { 'idempotency-key': 'k' })).status, 404)
  t.equal(searches().length, 1)
  t.equal(keyLookups().length, 1)
})

t.test('many CIDRs are found without searching every VRF for each', async t => {
  const { admin, make, gateway } = await startScoped(t)
  for (let n = 0; n < 50; n++) await make('vrfs', { name: `vrf-${n}` })
  const cidrs = Array.from({ length: 400 }, (_, n) => `2001:DB8:${n}::/64`)
  await make('transactions', { steps: cidrs.map(cidr => ({ create_network: { cidr } })) })
  const { reads } = gateway.store
  const searches = t.capture(reads, 'surroundings', reads.surroundings)
  const steps = cidrs.map(network_id => ({ allocate: { network_id } }))
  await make('transactions', { steps })
  t.equal(searches().length, 0)
  t.equal(new Set(await listed(admin, 'allocations', 'network_id')).size, cidrs.length)
  await make('networks', { cidr: cidrs[7], vrf: 'vrf-3' })
  t.match(await admin('POST transactions', { steps }), {
    status: 409,
    json: { vrfs: ['default', 'vrf-3'] },
  })
})
