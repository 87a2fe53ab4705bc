// What the answers to a confined caller's writes give away: nothing from outside the scope.

import { makeApiToken, systemRandom } from '../../../src/auth/index.js'
import type { Level } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { PASSWORD } from '../subnet/office.js'
import { inDefault, listed, startScoped } from './scoped.js'

type World = Awaited<ReturnType<typeof startScoped>>
const key = { 'idempotency-key': 'one' }

function narrowed({ gateway, office, asking }: World, cidrs: string[], level: Level) {
  const { text, hash, hint } = makeApiToken(systemRandom)
  const narrowing = { scopes: cidrs.map(inDefault), level }
  const token = { description: null, hash, hint, addresses: [], ttlMs: null, narrowing }
  gateway.apply({ type: 'api-token.create', userId: office.user('admin').id, ...token })
  return asking(text)
}

t.test('a user with a grant reads everything and writes a part', async t => {
  const { office, asking, grant } = await startScoped(t)
  const reader = asking(await office.token('reader'))
  const allocate = async (id: string) =>
    (await reader('POST allocations', { network_id: id })).status
  t.equal(await allocate('net-3'), 403)
  grant(inDefault('10.1.2.0/24'), 'allocate', 'reader')
  t.same([await allocate('net-3'), await allocate('net-4')], [201, 403])
  t.equal((await listed(reader, 'networks', 'id')).length, 4)
  t.equal((await reader('GET /api/subnets')).status, 200)
  t.equal((await reader('POST /api/tags', { name: 'a' })).status, 403, 'not on other routes')
  t.equal((await reader('DELETE networks/net-3?dry_run=true')).status, 403)
})

t.test('a write to what is hidden gets the answer of what does not exist', async t => {
  const { anna, make } = await startScoped(t, 'manage')
  const requests: [string, object?][] = [
    ['POST allocations', { network_id: 'net-5' }],
    ['POST allocations', { range_id: 'range-2' }],
    ['POST allocations/alloc-1/release', {}],
    ['PATCH allocations/alloc-1', { hostname: 'a' }],
    ['PATCH networks/net-5', { description: 'a' }],
    ['PATCH networks/net-5', { cidr: '10.3.0.0/24', site: 'a' }],
    ['PATCH networks/net-3', { vlan: 'num-1' }],
    ['DELETE networks/net-5'],
    ['DELETE networks/net-5?dry_run=true'],
    ['POST networks', { parent: 'net-5', prefix_length: 28 }],
    ['POST networks', { parent: 'net-5', prefix_length: 28, dry_run: true }],
    ['POST networks', { cidr: '10.1.0.0/24', vrf: 'blue' }],
    ['POST networks', { cidr: '10.3.0.0/24' }],
    ['POST networks', { cidr: '10.3.0.0/24', dry_run: true }],
    ['POST networks/net-3/merge', { with: ['net-5'] }],
    ['POST networks/net-3/move', { vrf: 'blue' }],
    ['POST networks/net-5/split', { prefix_length: 25, dry_run: true }],
    ['POST reservations', { cidr: '10.3.0.1' }],
    ['DELETE reservations/reservation-1'],
    ['DELETE ranges/range-2'],
    ['DELETE vrfs/vrf-2'],
    ['POST ip-pools/p/allocate', { prefix_length: 28 }],
    ['POST number-pools/n/allocate', {}],
    ['POST transactions', { steps: [{ release: { id: 'alloc-1', revision: 1 } }] }],
  ]
  const answers = async () => {
    const found: string[] = []
    for (const [request, body] of requests)
      found.push(`${request} ${(await anna(request, body)).text}`)
    return found
  }
  const before = await answers()
  await make('networks', { cidr: '10.3.0.0/24' })
  await make('allocations', { network_id: 'net-5' })
  await make('ranges', { network_id: 'net-5', first: '10.3.0.20', last: '10.3.0.29' })
  await make('reservations', { cidr: '10.3.0.99' })
  await make('vrfs', { name: 'blue' })
  await make('ip-pools', { name: 'p', pool_type: 'ipv4', cidr: '10.4.0.0/24' })
  await make('number-pools', { name: 'n', kind: 'vlan', range_start: 1, range_end: 9 })
  await make('number-pools/n/allocate', {})
  t.same(await answers(), before)
})

t.test('a refusal names no hidden holder, pool or network', async t => {
  const { anna, admin, make, grant } = await startScoped(t, 'manage')
  for (const name of ['ours', 'secret'])
    await make('number-pools', { name, kind: 'vlan', range_start: 1, range_end: 9 })
  grant({ kind: 'number-pool', id: 1, cidr: null })
  grant(inDefault('172.16.1.0/24'))
  await make('number-pools/secret/allocate', { value: '1', allocated_to: 'secret' })
  const { id: vlan } = await make('number-pools/ours/allocate', { allocated_to: 'us' })
  await admin('PATCH networks/net-4', { vlan })
  await admin('POST reservations', { cidr: '172.16.0.0/16' })
  const refused = [
    await anna('POST number-pools/ours/allocate', { value: '1' }),
    await anna('DELETE /api/ipam/vlans/2/'),
    await anna('POST reservations', { cidr: '172.16.1.0/25' }),
  ]
  for (const { status, text } of refused) {
    t.equal(status, 409, text)
    t.match(text, /outside your scope/)
    t.notMatch(text, /secret|admin|10\.2\.|172\.16\.0\./)
  }
  const visible = await anna('POST number-pools/ours/allocate', { value: '2' })
  t.match(visible.text, /\(us\)/, 'a visible holder is named')
})

t.test('a clash of holders names the other subnet only if it is visible', async t => {
  const { anna, admin, make, grant } = await startScoped(t, 'manage')
  const held = { prefix_length: 24, holder: 'web' }
  const { cidr } = await make('networks', { parent: 'net-1', ...held })
  await make('networks', { parent: 'net-2', ...held })
  await make('vrfs', { name: 'blue' })
  grant({ kind: 'vrf', id: 2, cidr: null })
  const preview = 'DELETE networks/net-2?dry_run=true'
  for (const request of [preview, 'DELETE networks/net-2']) {
    const { text } = await anna(request)
    t.match(text, /holder web clashes with something outside your scope/)
    t.notMatch(text, cidr)
  }
  t.match((await admin(preview)).text, cidr)
  grant(inDefault(cidr), 'view')
  t.match((await anna(preview)).text, cidr)
})

t.test('an answer is replayed only while its subject is visible', async t => {
  const { anna, gateway, grant } = await startScoped(t)
  grant(inDefault('10.2.0.0/24'))
  const allocate = () => anna('POST allocations', { network_id: 'net-3' }, key)
  const first = await allocate()
  t.same([first.status, (await allocate()).text], [201, first.text])
  gateway.apply({ type: 'grant.delete', id: 1 })
  const { status, text } = await allocate()
  t.equal(status, 403)
  t.notMatch(text, /10\.1\./)
})

t.test('a narrowed token has idempotency keys of its own, and is no admin', async t => {
  const world = await startScoped(t)
  const token = narrowed(world, ['10.1.2.0/24'], 'allocate')
  const ips: string[] = []
  for (const ask of [world.admin, token, token])
    ips.push((await ask('POST allocations', { network_id: 'net-3' }, key)).json.ip)
  t.same(ips, ['10.1.2.1', '10.1.2.2', '10.1.2.2'])
  t.same(await listed(token, 'networks/tree', 'id'), ['net-3'])
  const everywhere = narrowed(world, [], 'view')
  t.equal((await listed(everywhere, 'networks', 'id')).length, 4)
  t.equal((await everywhere('POST allocations', { network_id: 'net-3' })).status, 403)
  for (const ask of [token, everywhere]) {
    for (const path of ['backup', '/api/users', '/metrics'])
      t.equal((await ask(`GET ${path}`)).status, 403, path)
    const body = { old_password: 'a wrong guess', new_password: `${PASSWORD} staple` }
    t.equal((await ask('PUT /api/auth/password', body)).status, 403)
  }
})

t.test('a member changes their own profile and password, and signs out', async t => {
  const { anna, asking } = await startScoped(t, 'view')
  t.equal((await anna('PUT /api/auth/profile', { theme: 'dark' })).status, 200)
  t.equal((await anna('POST /api/auth/refresh')).status, 200)
  const body = { old_password: PASSWORD, new_password: `${PASSWORD} staple` }
  const again = asking((await anna('PUT /api/auth/password', body)).json.access_token)
  t.equal((await again('POST /api/auth/logout')).status, 200)
  t.equal((await again('GET networks')).status, 401)
})

t.test("a member's browser session reads the scope, and ends", async t => {
  const { harness } = (await startScoped(t, 'view')).office
  const credentials = { username: 'anna', password: PASSWORD }
  const { headers } = await harness.call('POST', '/api/v1/session', credentials)
  const cookie = headers.get('set-cookie')?.split(';')[0] ?? ''
  const ask = (method: string, path: string) =>
    harness.call(method, `/api/v1/${path}`, undefined, { cookie })
  t.equal((await ask('GET', 'networks')).json.length, 2)
  t.equal((await ask('GET', 'networks/forecast?ids=net-3')).status, 200)
  t.equal((await ask('DELETE', 'session')).status, 204)
  t.equal((await ask('GET', 'networks')).status, 401)
})
