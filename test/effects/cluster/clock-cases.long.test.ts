// What happens to leases and timestamps when wall clocks are wrong, or after a "standstill" (all nodes were off).
// `world.clusterTimeErrorMs()` is cluster time minus true time. `world.msUntilReleased(lease)` runs the cluster until the lease is
// released, and returns how long that took. `world.standstill(offMs, errorMs)` restarts with clocks wrong by `errorMs`.
import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { ClockWorld, DAY_MS, HOUR_MS, MINUTE_MS, YEAR_MS } from './clock-world.js'

/** The tolerance: cluster time slews towards the voters' clocks by at most 1 %, and leases are polled once a minute. */
const isAbout = (actualMs: number, expectedMs: number) =>
  Math.abs(actualMs - expectedMs) <= expectedMs / 100 + 2 * MINUTE_MS

for (const nodeCount of [1, 3])
  t.test(`clocks that are wrong for 40 seconds are ignored, ${nodeCount} nodes`, async t => {
    for (const errorMs of [10 * YEAR_MS, -3 * DAY_MS]) {
      if (!isDeep && nodeCount === 3 && errorMs < 0) continue
      const world = await ClockWorld.begin(nodeCount)
      const lease = await world.createLease(HOUR_MS)
      world.setClockError(errorMs, nodeCount === 3 ? [1, 2] : [])
      await world.run(40_000)
      t.ok(await world.isLive(lease), 'the lease is still live')
      t.ok(Math.abs(await world.clusterTimeErrorMs()) < 2_000, 'cluster time is still right')
      const meanwhile = await world.createLease(30 * MINUTE_MS)
      world.setClockError(0)
      t.ok(
        isAbout(await world.msUntilReleased(meanwhile), 30 * MINUTE_MS),
        'a lease granted meanwhile lasts as long as it should',
      )
      t.ok(
        isAbout(await world.msUntilReleased(lease), 29 * MINUTE_MS),
        'and so does the one from before',
      )
      t.equal(
        (await world.cluster.leader()).store.reads.cluster()?.time,
        undefined,
        'cluster time was never reset',
      )
    }
  })

t.test('a majority of clocks is wrong for twenty minutes while the cluster runs', async t => {
  for (const errorMs of [10 * YEAR_MS, -3 * DAY_MS]) {
    const world = await ClockWorld.begin(3)
    const lease = await world.createLease(HOUR_MS)
    const permanent = await world.createLease(null)
    world.setClockError(errorMs, [2, 3])
    await world.run(20 * MINUTE_MS)
    t.ok(
      Math.abs((await world.clusterTimeErrorMs()) - errorMs) < MINUTE_MS,
      'dates follow the clocks',
    )
    const moved = await world.reload(lease)
    t.ok(Math.abs((moved.expiresMs ?? 0) - (lease.expiresMs ?? 0) - errorMs) < MINUTE_MS)
    const meanwhile = await world.createLease(30 * MINUTE_MS)
    world.setClockError(0)
    await world.run(2 * MINUTE_MS)
    t.ok(
      Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS,
      'and are right soon after the clocks are fixed',
    )
    t.equal((await world.reload(permanent)).expiresMs, null)
    t.ok(isAbout(await world.msUntilReleased(meanwhile), 28 * MINUTE_MS))
    t.ok(isAbout(await world.msUntilReleased(lease), 10 * MINUTE_MS))
    t.ok(world.warnings.some(message => message.startsWith('time was set back by')))
  }
})

t.test('a first start with the clock in 1970, or a year ahead', async t => {
  for (const errorMs of [-56 * YEAR_MS, YEAR_MS]) {
    const world = await ClockWorld.begin(1, errorMs)
    t.ok(Math.abs((await world.clusterTimeErrorMs()) - errorMs) < MINUTE_MS)
    const lease = await world.createLease(2 * HOUR_MS)
    world.setClockError(0)
    await world.run(2 * MINUTE_MS)
    t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS, 'time follows the clocks')
    t.ok(isAbout(await world.msUntilReleased(lease), 2 * HOUR_MS))
  }
})

t.test('all nodes are off for a night or a month', async t => {
  for (const [offMs, nodeCount] of [
    [10 * HOUR_MS, 1],
    [30 * DAY_MS, 3],
  ] as const) {
    const world = await ClockWorld.begin(nodeCount)
    const ended = await world.createLease(2 * HOUR_MS)
    const lasting = await world.createLease(offMs + 3 * HOUR_MS)
    await world.shutDownFor(offMs)
    t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS, 'dates are right at once')
    t.equal(
      (await world.reload(lasting)).expiresMs,
      lasting.expiresMs,
      'the expiry date is unchanged',
    )
    t.ok(
      isAbout(await world.msUntilReleased(ended), HOUR_MS),
      'a lease that expired meanwhile is released an hour later',
    )
    t.ok(
      isAbout(await world.msUntilReleased(lasting), 2 * HOUR_MS),
      'any other lease expires on time',
    )
    t.ok(world.warnings.some(message => /^all nodes were off for .*\. 1 lease /.test(message)))
  }
})

t.test('a start with clocks ahead, corrected within the hour', async t => {
  const world = await ClockWorld.begin()
  const old = await world.createLease(12 * HOUR_MS)
  await world.shutDownFor(HOUR_MS, 200 * DAY_MS)
  t.ok(await world.isLive(old))
  const granted = await world.createLease(5 * HOUR_MS)
  const renewed = await world.createLease(30 * MINUTE_MS)
  await world.submitToLeader({
    type: 'allocation.renew',
    id: renewed.id,
    ttlMs: 5 * HOUR_MS,
    ifRevision: null,
  })
  const set = { hostname: 'edited' }
  await world.submitToLeader({ type: 'allocation.update', id: old.id, ifRevision: null, set })
  await world.run(30 * MINUTE_MS)
  world.setClockError(0)
  await world.run(2 * MINUTE_MS)
  t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS)
  t.equal((await world.reload(old)).expiresMs, old.expiresMs, 'editing left its expiry unchanged')
  t.ok(isAbout(await world.msUntilReleased(granted), 4.5 * HOUR_MS))
  t.ok(isAbout(await world.msUntilReleased(renewed), MINUTE_MS))
  t.ok(isAbout(await world.msUntilReleased(old), 6 * HOUR_MS))
})

t.test('a start with clocks ahead, not corrected within the hour: leases end early', async t => {
  const world = await ClockWorld.begin()
  const lease = await world.createLease(10 * DAY_MS)
  await world.shutDownFor(HOUR_MS, 200 * DAY_MS)
  t.ok(isAbout(await world.msUntilReleased(lease), HOUR_MS))
  const yearsAhead = await ClockWorld.begin()
  const kept = await yearsAhead.createLease(3 * HOUR_MS)
  await yearsAhead.shutDownFor(HOUR_MS, 3 * YEAR_MS)
  t.ok(
    isAbout(await yearsAhead.msUntilReleased(kept), 3 * HOUR_MS),
    'but not when they are ahead by more than a year',
  )
})

t.test(
  'clocks behind for over an hour, then correct after a restart: leases end early',
  async t => {
    const world = await ClockWorld.begin()
    const lease = await world.createLease(10 * DAY_MS)
    world.setClockError(-20 * DAY_MS)
    await world.run(2 * HOUR_MS)
    await world.shutDownFor(MINUTE_MS)
    t.ok(isAbout(await world.msUntilReleased(lease), HOUR_MS))
    const brieflyBehind = await ClockWorld.begin()
    const kept = await brieflyBehind.createLease(3 * HOUR_MS)
    brieflyBehind.setClockError(-20 * DAY_MS)
    await brieflyBehind.run(30 * MINUTE_MS)
    await brieflyBehind.shutDownFor(MINUTE_MS)
    t.ok(
      isAbout(await brieflyBehind.msUntilReleased(kept), 2.5 * HOUR_MS),
      'but not if they were behind for less than an hour',
    )
  },
)

t.test('a short lease granted in the hour after a standstill', async t => {
  const world = await ClockWorld.begin()
  await world.shutDownFor(10 * HOUR_MS)
  const lease = await world.createLease(5 * MINUTE_MS)
  t.equal(lease.expiresMs, lease.allocatedMs + 5 * MINUTE_MS)
  t.ok(isAbout(await world.msUntilReleased(lease), HOUR_MS), 'it is released when the hour is over')
})

t.test(
  'a start after a night off, with the clock in 1970 until the time server answers',
  async t => {
    const world = await ClockWorld.begin()
    const lease = await world.createLease(3 * HOUR_MS)
    await world.shutDownFor(10 * HOUR_MS, -56 * YEAR_MS)
    t.ok(
      Math.abs((await world.clusterTimeErrorMs()) + 10 * HOUR_MS) < MINUTE_MS,
      'time resumes where it stopped',
    )
    world.setClockError(0)
    await world.run(2 * MINUTE_MS)
    t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS, 'and is right after a minute')
    t.ok(
      isAbout(await world.msUntilReleased(lease), 3 * HOUR_MS),
      'the lease is extended by the night',
    )
  },
)

t.test('virtual machines were paused together, and did not notice', async t => {
  const world = await ClockWorld.begin()
  const lease = await world.createLease(4 * HOUR_MS)
  world.setClockError(5 * HOUR_MS)
  await world.run(2 * MINUTE_MS)
  t.ok(
    Math.abs((await world.clusterTimeErrorMs()) - 5 * HOUR_MS) < MINUTE_MS,
    'time is right after a minute',
  )
  t.ok(
    isAbout(await world.msUntilReleased(lease), 4 * HOUR_MS),
    'the lease is extended by the pause',
  )
})

t.test('stale messages in the sockets of paused processes do not set time back', async t => {
  const world = await ClockWorld.begin(3)
  const { cluster } = world
  const leader = await cluster.leader()
  const followers = cluster.nodes.filter(node => node !== leader)
  for (const { process } of followers) process.pause()
  // The leader's log entry reaches the paused followers and stays unread.
  void world.createLease(HOUR_MS).catch(() => {})
  await world.run(9 * MINUTE_MS)
  await leader.crash()
  for (const { process } of followers) process.resume()
  await world.run(MINUTE_MS)
  t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS, 'time went on meanwhile')
})

t.test('stored state with timestamps in the future is corrected at the start', async t => {
  const world = await ClockWorld.begin(1, 10 * YEAR_MS)
  const lease = await world.createLease(4 * HOUR_MS)
  await world.shutDownFor(MINUTE_MS)
  t.ok(Math.abs(await world.clusterTimeErrorMs()) < MINUTE_MS, 'dates are right at once')
  t.ok(isAbout(await world.msUntilReleased(lease), 4 * HOUR_MS), 'leases keep their remaining time')
})

t.test(
  'after a standstill, `ipam clock count` counts the downtime and `ipam clock keep` does not',
  async t => {
    for (const keep of [false, true]) {
      const world = await ClockWorld.begin()
      const ended = await world.createLease(2 * HOUR_MS)
      await world.shutDownFor(10 * HOUR_MS)
      const granted = await world.createLease(5 * HOUR_MS)
      // The command behind both `ipam clock count` and `ipam clock keep`.
      await world.submitToLeader({ type: 'clock.settle', keep, isConfirmed: !keep })
      await world.run(30_000)
      t.equal(await world.isLive(ended), keep)
      if (keep)
        t.ok(
          isAbout(await world.msUntilReleased(ended), 2 * HOUR_MS),
          'the lease is extended by the downtime',
        )
      t.equal(
        (await world.reload(granted)).expiresMs,
        granted.expiresMs,
        'a lease granted since is unchanged',
      )
    }
  },
)

t.test(
  'while background jobs are off, a lease that expired in a standstill is not released',
  async t => {
    const world = await ClockWorld.begin()
    const ended = await world.createLease(5 * HOUR_MS)
    await world.submitToLeader({ type: 'effects.switch', on: false })
    await world.shutDownFor(21 * DAY_MS)
    await world.run(3 * HOUR_MS)
    t.ok(await world.isLive(ended))
    await world.submitToLeader({ type: 'clock.settle', keep: true })
    await world.submitToLeader({ type: 'effects.switch', on: true })
    t.ok(isAbout(await world.msUntilReleased(ended), 2 * HOUR_MS), 'it keeps its remaining time')
  },
)

t.test('a lease until 31 January, granted while clocks were 3 days ahead', async t => {
  const world = await ClockWorld.begin()
  world.setClockError(3 * DAY_MS)
  await world.run(5 * MINUTE_MS)
  const untilMs = world.trueMs + 30 * DAY_MS
  const lease = await world.createLease(
    untilMs - (world.trueMs + (await world.clusterTimeErrorMs())),
  )
  t.ok(Math.abs((lease.expiresMs ?? 0) - untilMs) < MINUTE_MS)
  world.setClockError(0)
  await world.run(2 * MINUTE_MS)
  const { expiresMs } = await world.reload(lease)
  t.ok(
    Math.abs((expiresMs ?? 0) - untilMs + 3 * DAY_MS) < MINUTE_MS,
    'its expiry date moves back to 28 January',
  )
})
