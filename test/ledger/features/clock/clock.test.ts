// Correcting the cluster's time. `clock.set` corrects it, `clock.move` then shifts expiry times in batches (slices),
// and `clock.settle` decides whether leases get back the time the cluster was down (a standstill).
import type { Test } from 'tap'
import type { ClusterTime, Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { mirrorToSqlite } from '../../mirror-to-sqlite.js'
import { region, SHARE_TOKEN, share, worldOfUsers } from '../../user-data-commands.js'
import { allocate, expire, HOUR_MS, network, release, renew, START_MS, World } from '../../world.js'

const DAY_MS = 24 * HOUR_MS
/** The result of one batch: how many rows it handled, and whether another batch must follow. */
const slice = (rows: number, more: boolean) => ({ type: 'slice', rows, more })
const move = (rowsMax = 1000): Command => ({ type: 'clock.move', rowsMax })
const settle = (keep: boolean): Command => ({ type: 'clock.settle', keep })

/** `clocks` shifts the cluster's time by `byMs`; `standstill` records that the cluster was down for that long. */
function setClock(world: World, how: 'clocks' | 'standstill', byMs: number): Command {
  return { type: 'clock.set', how, byMs, corrections: clusterTime(world)?.corrections ?? 0 }
}

/**
 * `addedMs` is the sum of all corrections, `movingMs` the shift that expiry times have yet to get, and `waitingMs` the
 * downtime that is not yet settled.
 */
function clusterTime(world: World): ClusterTime | undefined {
  return world.ledger.cluster()?.time
}

const expiry = (world: World, id: number) => world.rows.allocation(id)?.expiresMs

function worldWithNetwork(t: Test, holdHours = 0): World {
  // `false` skips the genesis command, which has to be applied after the mirror is in place.
  const world = new World(false)
  mirrorToSqlite(t, world)
  const members = [{ nodeId: 1, raftAddress: 'n1:5001', apiAddress: '', dataUuid: 'd-1' }]
  world.result({ type: 'genesis', clusterId: 100, clusterUuid: 'c-1', members })
  world.network(network('10.0.0.0/24', { holdHours }))
  return world
}

const lease = (world: World, ttlMs: number | null) =>
  world.allocation(allocate(1, { count: 1 }, { ttlMs }))

t.test('every pending expiry shifts with the time, each with a history record', async t => {
  const world = worldWithNetwork(t, 2)
  for (const ttlMs of [HOUR_MS, 5 * HOUR_MS, null]) lease(world, ttlMs)
  world.result(release(3))
  world.result(setClock(world, 'clocks', 10 * DAY_MS))
  t.match(world.lastChanges().at(-1), {
    action: 'clock.set',
    before: { time: '2024-01-15T10:30:00.000Z' },
    after: { time: '2024-01-25T10:30:00.000Z' },
  })
  t.equal(clusterTime(world)?.movingMs, 10 * DAY_MS)
  t.strictSame(
    world.result(expire()),
    slice(0, false),
    'nothing expires until all expiry times are shifted',
  )
  t.strictSame(world.result(move(2)), slice(2, true))
  t.strictSame(
    world.lastChanges().map(({ action, timeMs }) => [action, timeMs]),
    Array(2).fill(['allocation.renewed', START_MS + 10 * DAY_MS]),
  )
  t.strictSame(world.result(move(2)), slice(1, false), 'the address on hold')
  t.strictSame(world.result(move()), slice(0, false))
  t.strictSame(
    [1, 2, 3].map(id => expiry(world, id)),
    [START_MS + 10 * DAY_MS + HOUR_MS, START_MS + 10 * DAY_MS + 5 * HOUR_MS, null],
  )
  world.timeMs += 2 * HOUR_MS
  t.strictSame(world.result(expire()), slice(2, false), 'one lease, and the hold')
})

t.test('a lease renewed, edited or released during the shift expires correctly', async t => {
  const world = worldWithNetwork(t, 1)
  for (let at = 0; at < 5; at += 1) lease(world, 3 * HOUR_MS)
  world.result(setClock(world, 'clocks', -5 * DAY_MS))
  const nowMs = START_MS - 5 * DAY_MS
  world.result(renew(2, 7 * HOUR_MS))
  world.result(renew(3, null))
  world.result(release(4))
  const edit = { hostname: 'edited' }
  world.result({ type: 'allocation.update', id: 5, ifRevision: null, set: edit })
  world.result(move())
  t.equal(clusterTime(world)?.movingMs, 0)
  const expiries = [nowMs + 3 * HOUR_MS, nowMs + 7 * HOUR_MS, null]
  t.strictSame(
    [1, 2, 3].map(id => expiry(world, id)),
    expiries,
  )
  t.equal(world.rows.allocation(4)?.heldUntilMs, nowMs + HOUR_MS)
  t.match(world.rows.allocation(5), { hostname: 'edited', expiresMs: nowMs + 3 * HOUR_MS })
})

t.test('if two leaders make the same correction, the second is refused', async t => {
  const world = worldWithNetwork(t)
  const command = setClock(world, 'clocks', DAY_MS)
  world.result(command)
  t.match(world.refusal(command), { code: 'invalid', field: 'corrections' })
  t.equal(clusterTime(world)?.addedMs, DAY_MS)
  lease(world, HOUR_MS)
  world.result(setClock(world, 'clocks', DAY_MS))
  t.match(world.refusal(setClock(world, 'clocks', DAY_MS)), { reason: 'ends are still moving' })
  for (const byMs of [1.5, -60 * 365 * DAY_MS, 8000 * 366 * DAY_MS]) {
    world.result(move())
    t.match(world.refusal(setClock(world, 'clocks', byMs)), { code: 'invalid', field: 'byMs' })
  }
})

t.test('leases that ran out during downtime wait, then expire or get the time back', async t => {
  for (const keep of [false, true]) {
    const world = worldWithNetwork(t)
    lease(world, HOUR_MS)
    world.timeMs += 10 * HOUR_MS
    world.result(setClock(world, 'standstill', 10 * HOUR_MS))
    t.match(world.lastChanges(), [{ action: 'clock.stood-still', after: { seconds: 36_000 } }])
    t.strictSame(world.result(expire()), slice(0, false))
    lease(world, HOUR_MS)
    world.result(settle(keep))
    world.result(move())
    t.strictSame(world.result(expire()), slice(keep ? 0 : 1, false))
    t.equal(expiry(world, 1), START_MS + (keep ? 11 : 1) * HOUR_MS)
    t.equal(expiry(world, 2), START_MS + 11 * HOUR_MS, 'granted after the downtime, so unchanged')
    t.strictSame(world.result(settle(keep)), { type: 'none' })
  }
})

t.test('downtime cannot be settled while expiry times are being shifted', async t => {
  const world = worldWithNetwork(t)
  world.timeMs += 10 * HOUR_MS
  world.result(setClock(world, 'standstill', 10 * HOUR_MS))
  lease(world, HOUR_MS)
  world.result(setClock(world, 'clocks', -4 * HOUR_MS))
  t.match(world.refusal(settle(true)), {
    field: 'standstill',
    value: 'keep',
    reason: /still moving/,
  })
  world.result(move())
  world.result(settle(true))
  t.equal(clusterTime(world)?.waitingMs, 0)
})

t.test('if clocks were ahead at startup, only expiries set after it are moved back', async t => {
  const world = worldWithNetwork(t)
  lease(world, 5 * HOUR_MS)
  lease(world, 5 * HOUR_MS)
  world.timeMs += 100 * DAY_MS
  world.result(setClock(world, 'standstill', 100 * DAY_MS))
  lease(world, 5 * HOUR_MS)
  world.result(renew(2, 7 * HOUR_MS))
  const edit = { hostname: 'edited' }
  world.result({ type: 'allocation.update', id: 1, ifRevision: null, set: edit })
  world.result(setClock(world, 'clocks', -100 * DAY_MS))
  t.match(clusterTime(world), { waitingMs: 0, addedMs: -100 * DAY_MS })
  t.strictSame(world.result(move()), slice(2, false))
  const hours = [1, 2, 3].map(id => ((expiry(world, id) ?? 0) - START_MS) / HOUR_MS)
  t.strictSame(hours, [5, 7, 5])
})

t.test('tokens and shares keep their dates, unless a wrong clock set them', async t => {
  const world = worldOfUsers()
  const { id: resourceId } = region(world, '10.5.23.0/24')
  const facts = { description: null, hint: 'ipam_', addresses: [], ttlMs: 30 * DAY_MS }
  const createToken = (hash: string) =>
    world.result({ type: 'api-token.create', userId: 1, hash, ...facts })
  const createShare = (n: number) => {
    const request = world.request(share({ resourceId, token: `${SHARE_TOKEN}${n}` }))
    // User 1, signed in with an access token. `epoch` counts how often all of the user's sessions were ended.
    const principal = { kind: 'access', userId: 1, permission: 'read', tokenId: 'j', epoch: 0 }
    world.apply({ ...request, principal: principal as never })
  }
  createToken('before')
  createShare(1)
  world.result(setClock(world, 'clocks', 3650 * DAY_MS))
  world.result(move())
  createToken('ahead')
  createShare(2)
  world.result(setClock(world, 'clocks', -3650 * DAY_MS))
  world.result(move())
  const identities = world.ledger.identities()
  for (const hash of ['before', 'ahead'])
    t.match(identities.apiTokenByHash(hash), {
      createdMs: START_MS,
      expiresMs: START_MS + 30 * DAY_MS,
    })
  const [first, second] = [1, 2].map(n => world.rows.personal.shares.byToken(`${SHARE_TOKEN}${n}`))
  t.equal(second?.expiresMs, first?.expiresMs)
})

t.test('signing keys, account locks and revocations survive a clock correction', async t => {
  const world = worldOfUsers()
  const key = {
    type: 'signing-key.rotate',
    secret: 's',
    keepMs: HOUR_MS,
    onlyFirst: false,
  } as const
  world.result({ ...key, id: 'old' })
  world.result({ ...key, id: 'new' })
  const failure = { lockAfter: 1, lockMs: HOUR_MS, windowMs: HOUR_MS, failuresKey: 'k' }
  world.result({ type: 'login.fail', userId: 2, ...failure })
  world.result({ type: 'access-token.revoke', tokenId: 'j', expiresMs: START_MS + HOUR_MS })
  for (const byMs of [DAY_MS, -DAY_MS]) world.result(setClock(world, 'clocks', byMs))
  const identities = world.ledger.identities()
  t.match(identities.signingKeys(), [{ retiresMs: START_MS + HOUR_MS }, { retiresMs: null }])
  t.equal(identities.user(2)?.lockedUntilMs, START_MS + HOUR_MS)
  t.equal(identities.loginFailures('k'), null)
  t.ok(identities.isRevoked('j'))
})

t.test('idempotency keys are not kept longer because a clock was ahead', async t => {
  const world = worldWithNetwork(t)
  world.result(setClock(world, 'clocks', 3650 * DAY_MS))
  world.run(allocate(1), { scopeHash: 'key', requestHash: 'r' })
  world.result(setClock(world, 'clocks', -3650 * DAY_MS))
  t.equal(world.rows.idempotencyRecord('key')?.timeMs, START_MS)
})

t.test('each outage pauses expiry until the cluster has run for six times its length', async t => {
  const world = worldWithNetwork(t)
  const outage = (durationMs: number): void => {
    const sinceMs = world.timeMs
    world.timeMs += durationMs
    world.result({ type: 'clock.pause', sinceMs, untilMs: world.timeMs })
  }
  const endedAfter = (durationMs: number) => {
    world.timeMs += durationMs
    return world.result(expire())
  }
  const renewed = lease(world, 5_000)
  for (const ttlMs of [5_000, 70_000]) lease(world, ttlMs)
  outage(10_000)
  t.strictSame(endedAfter(50_000), slice(0, false))
  world.result(renew(renewed.id, HOUR_MS))
  outage(20_000)
  t.strictSame(endedAfter(9_000), slice(0, false), 'the second outage does not count as time')
  t.strictSame(endedAfter(2_000), slice(1, false), 'nor does it restart the first pause')
  t.strictSame(endedAfter(108_000), slice(0, false))
  t.strictSame(endedAfter(2_000), slice(1, false))
})
