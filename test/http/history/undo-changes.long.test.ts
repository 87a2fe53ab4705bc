// POST /api/v1/changes/{revision}/undo: everything that one request changed is undone together.
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter()
const PATH = '/api/v1/allocations'

const undo = (harness: Harness, revision: number) =>
  harness.call('POST', `/api/v1/changes/${revision}/undo`, {})
const lastRevision = async (harness: Harness): Promise<number> =>
  (await harness.call('GET', '/api/v1/audit?limit=1')).json[0].revision

t.test('a bulk request is undone as a whole, and the undo can be undone too', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24', hold_hours: 24 })
  const reserve = (ip: string) => ({ reserve: { network_id: 'net-1', ip, reason: 'later' } })
  const allocate = { allocate: { network_id: 'net-1', hostname: 'web' } }
  const steps = [allocate, allocate, reserve('10.0.0.9'), reserve('10.0.0.8')]
  t.equal((await harness.call('POST', `${PATH}/bulk`, { steps })).status, 201)
  const allocatedAndReserved = async () => {
    const { json } = await harness.call('GET', '/api/v1/networks/net-1/stats')
    return [json.allocated_ips, json.reserved_ips]
  }
  const undone = await undo(harness, await lastRevision(harness))
  t.match(undone, { status: 200, json: { results: { length: 4 } } }, undone.text)
  t.strictSame(await allocatedAndReserved(), [0, 0], 'no address is left on hold')
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.strictSame(await allocatedAndReserved(), [2, 2])
  t.match((await harness.call('GET', `${PATH}/alloc-2`)).json, {
    status: 'allocated',
    hostname: 'web',
  })
})

t.test('undoing an edit restores the previous values', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24', description: 'Web' })
  const fields = { hostname: 'web', mac_address: '02:00:00:00:00:01', custom_fields: { rack: 7 } }
  const created = await harness.call('POST', PATH, { network_id: 'net-1', ttl_hours: 5, ...fields })
  const change = { mac_address: '02:00:00:00:00:02', custom_fields: { rack: 8, unit: 1 } }
  await harness.call('PATCH', `${PATH}/alloc-1`, { ...change, hostname: null, tags: ['x'] })
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  const restored = (await harness.call('GET', `${PATH}/alloc-1`)).json
  t.strictSame(restored, { ...created.json, revision: restored.revision })
  await harness.call('POST', `${PATH}/alloc-1/renew`, { ttl_hours: null })
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.equal((await harness.call('GET', `${PATH}/alloc-1`)).json.expires_at, created.json.expires_at)
  const edit = { description: 'DB', gateway: '10.0.0.254', vlan_id: 7 }
  t.equal((await harness.call('PATCH', '/api/v1/networks/net-1', edit)).status, 200)
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.match((await harness.call('GET', '/api/v1/networks/net-1')).json, {
    description: 'Web',
    gateway: null,
    vlan_id: null,
  })
})

t.test('a number allocation is undone and redone', async t => {
  const harness = await start(t)
  const vlans = { name: 'vlans', kind: 'vlan', range_start: 100, range_end: 101 }
  await harness.call('POST', '/api/v1/number-pools', vlans)
  const nextFree = async () =>
    (await harness.call('GET', '/api/v1/number-pools/vlans')).json.next_free
  await harness.call('POST', '/api/v1/number-pools/vlans/allocate', { allocated_to: 'r1' })
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.equal(await nextFree(), '100')
  t.match((await undo(harness, await lastRevision(harness))).json.results, [
    { value: '100', allocated_to: 'r1' },
  ])
})

t.test('an undo never overwrites a later change, and a refusal says why', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  const networkCreated = await lastRevision(harness)
  await harness.call('POST', PATH, { network_id: 'net-1' })
  const allocated = await lastRevision(harness)
  t.match(await undo(harness, networkCreated), {
    status: 409,
    json: { error: /10.0.0.0\/24 now contains 10.0.0.1,/ },
  })
  await harness.call('PATCH', `${PATH}/alloc-1`, { hostname: 'web' })
  t.match(await undo(harness, allocated), { status: 409, json: { reason: 'changed-since' } })
  t.equal((await undo(harness, 999)).status, 404)
  t.equal((await undo(harness, 0)).status, 400)
})

t.test('redoing a VLAN allocation restores its name', async t => {
  const harness = await start(t)
  const pool = { name: 'lab', kind: 'vlan', range_start: 10, range_end: 20 }
  await harness.call('POST', '/api/v1/number-pools', pool)
  await harness.call('POST', '/api/v1/number-pools/lab/allocate', { name: 'cameras' })
  await undo(harness, await lastRevision(harness))
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.match((await harness.call('GET', '/api/v1/number-pools/lab/allocations')).json, [
    { name: 'cameras' },
  ])
})

t.test('undoing an old reservation leaves a newer one of the same address', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  const reserve = () => harness.call('POST', '/api/v1/reservations', { cidr: '10.0.0.9' })
  const { id, revision } = (await reserve()).json
  await harness.call('DELETE', `/api/v1/reservations/${id}`)
  await reserve()
  t.match(await undo(harness, revision), { status: 409, text: /changed-since/ })
})

t.test('a VLAN rename is undone, and the VLAN stays allocated', async t => {
  const harness = await start(t)
  const { id } = (await harness.call('POST', '/api/ipam/vlans/', { vid: 10, name: 'cameras' })).json
  t.equal((await harness.call('PATCH', `/api/ipam/vlans/${id}/`, { name: 'doors' })).status, 200)
  t.equal((await undo(harness, await lastRevision(harness))).status, 200)
  t.match((await harness.call('GET', `/api/ipam/vlans/${id}/`)).json, { vid: 10, name: 'cameras' })
})

t.test('a revision of which retention has deleted a part is not undone', async t => {
  const harness = await start(t)
  await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24' })
  const steps = Array.from({ length: 64 }, () => ({ allocate: { network_id: 'net-1' } }))
  await harness.call('POST', `${PATH}/bulk`, { steps })
  const cut = await lastRevision(harness)
  await harness.call('POST', `${PATH}/bulk`, { steps })
  const whole = await lastRevision(harness)
  const keep = { changesBeforeMs: 0, idempotencyBeforeMs: 0, idempotencyMax: null }
  harness.gateway.apply({ type: 'prune', ...keep, changesMax: 127, rowsMax: 1000 })
  const allocated = async () =>
    (await harness.call('GET', '/api/v1/networks/net-1/stats')).json.allocated_ips
  t.match(await undo(harness, cut), { status: 410, json: { reason: 'history-pruned' } })
  t.equal(await allocated(), 128)
  t.equal((await undo(harness, whole)).status, 200)
  t.equal(await allocated(), 64)
})

t.test(
  'releases and reservations are undone in the network that has their address now',
  async t => {
    const harness = await start(t)
    const post = async (path: string, body: object) => {
      const reply = await harness.call('POST', `/api/v1/${path}`, body)
      t.ok(reply.status < 300, reply.text)
      return lastRevision(harness)
    }
    await post('vrfs', { name: 'red' })
    await post('networks', { cidr: '10.0.0.0/25' })
    await post('networks', { cidr: '10.0.0.128/25' })
    const at = (ip: string) => ({ network_id: 'net-2', ip })
    const allocated = await post('allocations/bulk', {
      steps: [{ allocate: at('10.0.0.200') }, { reserve: at('10.0.0.201') }],
    })
    const reserved = await post('allocations/bulk', { steps: [{ reserve: at('10.0.0.202') }] })
    const ended = await post(`changes/${allocated}/undo`, {})
    await post('networks/net-1/merge', { with: ['net-2'] })
    await post('networks/net-1/move', { vrf: 'red' })
    await post('networks', { cidr: '10.0.0.128/25' })
    const allocatedAndReserved = async (id: string) => {
      const { json } = await harness.call('GET', `/api/v1/networks/${id}/stats`)
      return [json.allocated_ips, json.reserved_ips]
    }
    await post(`changes/${reserved}/undo`, {})
    t.strictSame(await allocatedAndReserved('net-1'), [0, 0])
    await post(`changes/${ended}/undo`, {})
    t.strictSame(await allocatedAndReserved('net-1'), [1, 1])
    t.strictSame(await allocatedAndReserved('net-3'), [0, 0])
    const inDefault = { network_id: 'net-3', ip: '10.0.0.230' }
    const again = await post('allocations/bulk', { steps: [{ reserve: inDefault }] })
    const cancelled = await post(`changes/${again}/undo`, {})
    await post('networks/net-3/split', { prefix_length: 26 })
    await post(`changes/${cancelled}/undo`, {})
    t.strictSame(await allocatedAndReserved('net-4'), [0, 1])
  },
)
