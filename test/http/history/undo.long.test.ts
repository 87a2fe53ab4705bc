// Reversing recent actions: restoring a released allocation, and releasing without the hold period. Also bulk renewals,
// reservations and edits.
import { t } from '../../support/tap.js'
import { type Harness, harnessStarter } from '../harness.js'

const start = harnessStarter()
const PATH = '/api/v1/allocations'

async function createNetwork(harness: Harness, hold_hours = 24): Promise<void> {
  t.equal(
    (await harness.call('POST', '/api/v1/networks', { cidr: '10.0.0.0/24', hold_hours })).status,
    201,
  )
}

t.test('a released allocation is restored with all its fields', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  const fields = { hostname: 'web-1', tags: ['a'], ttl_hours: 5, mac_address: '02:00:00:00:00:01' }
  const created = await harness.call('POST', PATH, { network_id: 'net-1', count: 2, ...fields })
  await harness.call('POST', `${PATH}/alloc-1/release`)
  const restored = await harness.call('POST', `${PATH}/alloc-1/restore`, {})
  t.equal(restored.status, 200, restored.text)
  const { revision } = restored.json
  t.equal(restored.headers.get('etag'), `"${revision}"`)
  t.strictSame(restored.json, { ...created.json, revision })
  t.strictSame(
    (await harness.call('POST', `${PATH}/alloc-1/restore`)).json,
    restored.json,
    'restoring again changes nothing',
  )
  const audit = await harness.call('GET', '/api/v1/audit?limit=1')
  t.match(audit.text, /"ip_restored".*Gave 10\.0\.0\.1-10\.0\.0\.2 back to web-1/)
})

t.test('a restore is refused if the address is taken again, and names the holder', async t => {
  const harness = await start(t)
  await createNetwork(harness, 0)
  await harness.call('POST', PATH, { network_id: 'net-1' })
  await harness.call('POST', `${PATH}/alloc-1/release`)
  await harness.call('POST', PATH, { network_id: 'net-1', hostname: 'db-1' })
  const refused = await harness.call('POST', `${PATH}/alloc-1/restore`, {})
  t.match(refused, {
    status: 409,
    json: { reason: 'address-taken', holder: { id: 'alloc-2', hostname: 'db-1' } },
  })
  t.equal((await harness.call('POST', `${PATH}/alloc-9/restore`, {})).status, 404)
})

t.test('restoring an expired lease needs a new ttl_hours', async t => {
  const harness = await start(t)
  await createNetwork(harness, 0)
  await harness.call('POST', PATH, { network_id: 'net-1', ttl_hours: 1 })
  harness.gateway.timeMs += 3_600_000
  harness.gateway.apply({ type: 'expire', rowsMax: 9 })
  t.match(await harness.call('POST', `${PATH}/alloc-1/restore`, {}), {
    status: 409,
    json: { reason: 'lease-over', expired_at: /Z$/, error: /ttl_hours/ },
  })
  const again = await harness.call('POST', `${PATH}/alloc-1/restore`, { ttl_hours: null })
  t.match(again, { status: 200, json: { status: 'allocated', expires_at: null } })
})

t.test('hold: false frees the address at once, only for a new, unedited allocation', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  await harness.call('POST', PATH, { network_id: 'net-1' })
  t.equal((await harness.call('POST', `${PATH}/alloc-1/release`, { hold: false })).status, 204)
  t.match((await harness.call('POST', PATH, { network_id: 'net-1' })).json, { ip: '10.0.0.1' })
  await harness.call('PATCH', `${PATH}/alloc-2`, { hostname: 'web' })
  t.match(await harness.call('POST', `${PATH}/alloc-2/release`, { hold: false }), {
    status: 409,
    json: { reason: 'hold-due', error: /24 hours/ },
  })
  t.equal((await harness.call('POST', `${PATH}/alloc-2/release`, { hold: true })).status, 400)
})

t.test('several allocations are restored, or released without hold, in one request', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  const bulk = (steps: object[]) => harness.call('POST', `${PATH}/bulk`, { steps })
  const ids = ['alloc-1', 'alloc-2', 'alloc-3']
  await bulk(ids.map(() => ({ allocate: { network_id: 'net-1' } })))
  await bulk(ids.map(id => ({ release: { id } })))
  const restored = await bulk(ids.map(id => ({ restore: { id } })))
  t.match(restored, { status: 201, json: { allocations: ids.map(id => ({ id })) } })
  await bulk(ids.map(id => ({ release: { id } })))
  const steps = ids.map(id => ({ restore: { id } }))
  t.equal((await harness.call('POST', '/api/v1/transactions', { steps })).status, 201)
  await bulk([{ allocate: { network_id: 'net-1' } }, { allocate: { network_id: 'net-1' } }])
  const released = await bulk(['alloc-4', 'alloc-5'].map(id => ({ release: { id, hold: false } })))
  t.match(released.json.allocations, [{ held_until: null }, { held_until: null }])
})

t.test('several leases are renewed in one request; with an unknown id, none is', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  const bulk = (steps: object[]) => harness.call('POST', `${PATH}/bulk`, { steps })
  const ids = ['alloc-1', 'alloc-2']
  await bulk(ids.map(() => ({ allocate: { network_id: 'net-1', ttl_hours: 1 } })))
  const renewed = await bulk(ids.map(id => ({ renew: { id, ttl_hours: null } })))
  t.match(renewed, {
    status: 201,
    json: { allocations: ids.map(id => ({ id, expires_at: null })) },
  })
  const steps = ['alloc-1', 'alloc-9'].map(id => ({ renew: { id, ttl_hours: 48 } }))
  t.equal((await harness.call('POST', '/api/v1/transactions', { steps })).status, 404)
  t.match((await harness.call('GET', `${PATH}/alloc-1`)).json, { expires_at: null })
})

t.test('many addresses are reserved in one request, and freed in one', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  const bulk = (steps: object[]) => harness.call('POST', `${PATH}/bulk`, { steps })
  const addresses = Array.from({ length: 40 }, (_, at) => `10.0.0.${at + 10}`)
  const fields = { network_id: 'net-1', reason: 'New rack', until: '2030-01-31T12:00:00Z' }
  const reserved = await bulk(addresses.map(ip => ({ reserve: { ...fields, ip } })))
  t.equal(reserved.status, 201, reserved.text)
  t.equal(reserved.json.reservations.length, 40)
  t.match(reserved.json.reservations[0], {
    id: 'reservation-1',
    network_id: 'net-1',
    ip: '10.0.0.10',
    reason: 'New rack',
    status: 'active',
    expires_at: '2030-01-31T12:00:00Z',
  })
  const reservedNow = async () =>
    (await harness.call('GET', '/api/v1/networks/net-1/stats')).json.reserved_ips
  t.equal(await reservedNow(), 40)
  const clash = await bulk([
    { unreserve: { ip: '10.0.0.10' } },
    { reserve: { network_id: 'net-1', ip: '10.0.0.11' } },
  ])
  t.match(clash, { status: 409, json: { step: 1, step_reason: 'address-taken' } })
  t.equal(await reservedNow(), 40, 'nothing was done')
  const freed = await bulk(addresses.map(ip => ({ unreserve: { network_id: 'net-1', ip } })))
  t.match(freed.json, { allocations: [], reservations: addresses.map(ip => ({ ip })) })
  t.equal(await reservedNow(), 0)
  const endsInThePast = { network_id: 'net-1', ip: '10.0.0.9', until: '2020-01-01T00:00:00Z' }
  t.match(await bulk([{ reserve: endsInThePast }]), {
    status: 400,
    json: { field: 'steps[0].reserve.until' },
  })
  const transaction = await harness.call('POST', '/api/v1/transactions', {
    steps: [
      { create_network: { cidr: '10.1.0.0/24' } },
      { reserve: { network_id: { step: 0 }, ip: '10.1.0.9' } },
      { unreserve: { ip: '10.1.0.9' } },
    ],
  })
  t.match(transaction, {
    status: 201,
    json: { results: [{}, { status: 'active' }, { status: 'cancelled' }] },
  })
})

t.test('many addresses and networks are edited together, or none', async t => {
  const harness = await start(t)
  await createNetwork(harness)
  const bulk = (steps: object[]) => harness.call('POST', `${PATH}/bulk`, { steps })
  const ids = ['alloc-1', 'alloc-2']
  await bulk(ids.map(() => ({ allocate: { network_id: 'net-1', hostname: 'web' } })))
  const update = { tags: ['rack=7'], assigned_to: 'mona' }
  const edited = await bulk(ids.map(id => ({ update: { id, ...update } })))
  t.match(edited, {
    status: 201,
    json: { allocations: ids.map(id => ({ id, hostname: 'web', ...update })) },
  })
  const stale = await bulk([
    { update: { id: 'alloc-1', tags: [] } },
    { update: { id: 'alloc-2', revision: 1 } },
  ])
  t.match(stale, { status: 412, json: { step: 1 } })
  t.match((await harness.call('GET', `${PATH}/alloc-1`)).json, update, 'nothing was done')
  const steps = [
    { update_network: { id: 'net-1', description: 'Web' } },
    { update_network: { id: 'net-1', vlan_id: 7 } },
    { update: { id: 'alloc-1', hostname: null } },
  ]
  t.match(await harness.call('POST', '/api/v1/transactions', { steps }), {
    status: 201,
    json: { results: [{ description: 'Web' }, { vlan_id: 7 }, { hostname: null }] },
  })
})
