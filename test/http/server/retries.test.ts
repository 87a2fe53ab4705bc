// A retry with an Idempotency-Key is compared as a whole, and is replayed even if the same request would now be refused.
import { t } from '../../support/tap.js'
import { startScoped } from '../access/scoped.js'

const MINUTE_MS = 60_000
const key = (name: string) => ({ 'idempotency-key': name })

t.test('the query is part of the request', async t => {
  const { admin, make } = await startScoped(t)
  await make('allocations', { network_id: 'net-3' })
  const remove = async (query: string, name: string) =>
    (await admin(`DELETE networks/net-3${query}`, undefined, key(name))).status

  t.equal(await remove('', 'refused'), 409)
  t.equal(await remove('?to_parent=true', 'refused'), 422, 'the refusal is not replayed')
  const first = await remove('?to_parent=true&dry_run=false', 'deleted')
  t.ok(first < 300)
  t.equal(await remove('?dry_run=false&to_parent=true', 'deleted'), first, 'in any order')
  t.equal(await remove('?with_contents=true', 'deleted'), 422)
})

t.test('a retry is replayed after its expiry time has passed', async t => {
  const { admin, make, gateway } = await startScoped(t)
  const until = new Date(gateway.timeMs + MINUTE_MS).toISOString()
  const reserve = (ip: string) => ({ reserve: { network_id: 'net-4', ip, until } })
  await make('allocations/bulk', { steps: [reserve('10.2.0.5')] })
  const [{ id }] = (await admin('GET reservations')).json
  const writes: readonly (readonly [string, object])[] = [
    [`PATCH reservations/${id}`, { until }],
    ['POST allocations/bulk', { steps: [reserve('10.2.0.6')] }],
    ['POST transactions', { steps: [reserve('10.2.0.7')] }],
    ['PUT /api/ips/10.2.0.8/reserve', { reserved_until: until }],
    ['POST /api/ipam/ip-addresses/', { address: '10.2.0.9/24', custom_fields: { expires: until } }],
  ]
  const sendAll = async (prefix: string) => {
    const statuses: number[] = []
    for (const [request, body] of writes)
      statuses.push((await admin(request, body, key(prefix))).status)
    return statuses
  }
  const first = await sendAll('first')
  t.same(first, [200, 201, 201, 200, 201])

  gateway.timeMs += 2 * MINUTE_MS
  t.same(await sendAll('first'), first)
  t.same(await sendAll('new'), [400, 400, 400, 422, 400], 'a new request is still refused')
})

t.test('a retry of an update that sent back the whole object is replayed', async t => {
  const { admin, make } = await startScoped(t)
  const host = await make('allocations', { network_id: 'net-4', tags: ['site=ulm'] })
  const body = { ...host, tags: ['site=bonn'] }
  const update = (name: string) => admin(`PATCH allocations/${host.id}`, body, key(name))
  const first = await update('first')
  t.equal(first.status, 200)
  t.match(await update('first'), { status: 200, text: first.text })
  t.equal((await update('new')).status, 400, 'a new request with the old revision is refused')
})
