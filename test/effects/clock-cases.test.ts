// Clocks that are wrong and clusters that were off: what becomes of leases and of dates.
import t from 'tap'
import { ClockWorld, DAY_MS, HOUR_MS, MINUTE_MS, YEAR_MS } from './clock-world.js'

/** Leases end by a clock that is drawn to the voters' by 1 % at most, and are looked at once a minute. */
const isAbout = (foundMs: number, wantedMs: number) =>
  Math.abs(foundMs - wantedMs) <= wantedMs / 100 + 2 * MINUTE_MS

for (const nodeCount of [1, 3])
  t.test(`clocks wrong for seconds, ${nodeCount} nodes`, async t => {
    for (const errorMs of [10 * YEAR_MS, -3 * DAY_MS]) {
      const world = await ClockWorld.begin(nodeCount)
      const lease = await world.lease(HOUR_MS)
      world.setClocks(errorMs, nodeCount === 3 ? [1, 2] : [])
      await world.run(40_000)
      t.ok(await world.isLive(lease), 'the lease goes on')
      t.ok(Math.abs(await world.errorMs()) < 2_000, 'and so does time')
      const meanwhile = await world.lease(30 * MINUTE_MS)
      world.setClocks(0)
      t.ok(
        isAbout(await world.lastsMs(meanwhile), 30 * MINUTE_MS),
        'one of then is as long as it should be',
      )
      t.ok(isAbout(await world.lastsMs(lease), 29 * MINUTE_MS), 'and so is the one from before')
      t.equal(
        (await world.cluster.leader()).store.reads.cluster()?.time,
        undefined,
        'nothing moved',
      )
    }
  })

t.test('most clocks wrong for longer while it runs', async t => {
  for (const errorMs of [10 * YEAR_MS, -3 * DAY_MS]) {
    const world = await ClockWorld.begin(3)
    const lease = await world.lease(HOUR_MS)
    const forGood = await world.lease(null)
    world.setClocks(errorMs, [2, 3])
    await world.run(20 * MINUTE_MS)
    t.ok(Math.abs((await world.errorMs()) - errorMs) < MINUTE_MS, 'dates follow the clocks')
    const moved = await world.now(lease)
    t.ok(Math.abs((moved.expiresMs ?? 0) - (lease.expiresMs ?? 0) - errorMs) < MINUTE_MS)
    const meanwhile = await world.lease(30 * MINUTE_MS)
    world.setClocks(0)
    await world.run(2 * MINUTE_MS)
    t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'and are right a minute after the clocks are')
    t.equal((await world.now(forGood)).expiresMs, null)
    t.ok(isAbout(await world.lastsMs(meanwhile), 28 * MINUTE_MS))
    t.ok(isAbout(await world.lastsMs(lease), 10 * MINUTE_MS))
    t.ok(world.warnings.some(message => message.startsWith('time was set back by')))
  }
})

t.test('a first start in 1970, or a year ahead', async t => {
  for (const errorMs of [-56 * YEAR_MS, YEAR_MS]) {
    const world = await ClockWorld.begin(1, errorMs)
    t.ok(Math.abs((await world.errorMs()) - errorMs) < MINUTE_MS)
    const lease = await world.lease(2 * HOUR_MS)
    world.setClocks(0)
    await world.run(2 * MINUTE_MS)
    t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'time follows the clocks')
    t.ok(isAbout(await world.lastsMs(lease), 2 * HOUR_MS))
  }
})

t.test('all off for a night or a month', async t => {
  for (const [offMs, nodeCount] of [
    [10 * HOUR_MS, 1],
    [30 * DAY_MS, 3],
  ] as const) {
    const world = await ClockWorld.begin(nodeCount)
    const ended = await world.lease(2 * HOUR_MS)
    const lasting = await world.lease(offMs + 3 * HOUR_MS)
    await world.standstill(offMs)
    t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'dates are right at once')
    t.equal((await world.now(lasting)).expiresMs, lasting.expiresMs, 'no end has moved')
    t.ok(
      isAbout(await world.lastsMs(ended), HOUR_MS),
      'what ended meanwhile is released an hour later',
    )
    t.ok(isAbout(await world.lastsMs(lasting), 2 * HOUR_MS), 'what did not ends when it was to')
    t.ok(world.warnings.some(message => /^all nodes were off for .*\. 1 lease /.test(message)))
  }
})

t.test('a start with clocks ahead, right within the hour', async t => {
  const world = await ClockWorld.begin()
  const old = await world.lease(12 * HOUR_MS)
  await world.standstill(HOUR_MS, 200 * DAY_MS)
  t.ok(await world.isLive(old))
  const given = await world.lease(5 * HOUR_MS)
  const renewed = await world.lease(30 * MINUTE_MS)
  await world.ask({
    type: 'allocation.renew',
    id: renewed.id,
    ttlMs: 5 * HOUR_MS,
    ifRevision: null,
  })
  const set = { hostname: 'edited' }
  await world.ask({ type: 'allocation.update', id: old.id, ifRevision: null, set })
  await world.run(30 * MINUTE_MS)
  world.setClocks(0)
  await world.run(2 * MINUTE_MS)
  t.ok(Math.abs(await world.errorMs()) < MINUTE_MS)
  t.equal((await world.now(old)).expiresMs, old.expiresMs, 'edited, and its end is as it was')
  t.ok(isAbout(await world.lastsMs(given), 4.5 * HOUR_MS))
  t.ok(isAbout(await world.lastsMs(renewed), MINUTE_MS))
  t.ok(isAbout(await world.lastsMs(old), 6 * HOUR_MS))
})

t.test('a start with clocks ahead, wrong for longer: leases end early by the error', async t => {
  const world = await ClockWorld.begin()
  const lease = await world.lease(10 * DAY_MS)
  await world.standstill(HOUR_MS, 200 * DAY_MS)
  t.ok(isAbout(await world.lastsMs(lease), HOUR_MS))
  const far = await ClockWorld.begin()
  const kept = await far.lease(DAY_MS)
  await far.standstill(HOUR_MS, 3 * YEAR_MS)
  t.ok(isAbout(await far.lastsMs(kept), DAY_MS), 'but not when they are ahead by more than a year')
})

t.test(
  'clocks behind for over an hour, then right at a start: leases end early by the error',
  async t => {
    const world = await ClockWorld.begin()
    const lease = await world.lease(10 * DAY_MS)
    world.setClocks(-20 * DAY_MS)
    await world.run(2 * HOUR_MS)
    await world.standstill(MINUTE_MS)
    t.ok(isAbout(await world.lastsMs(lease), HOUR_MS))
    const soon = await ClockWorld.begin()
    const kept = await soon.lease(DAY_MS)
    soon.setClocks(-20 * DAY_MS)
    await soon.run(30 * MINUTE_MS)
    await soon.standstill(MINUTE_MS)
    t.ok(isAbout(await soon.lastsMs(kept), DAY_MS - 30 * MINUTE_MS), 'not within the hour')
  },
)

t.test('given in the hour after a start, for minutes', async t => {
  const world = await ClockWorld.begin()
  await world.standstill(10 * HOUR_MS)
  const lease = await world.lease(5 * MINUTE_MS)
  t.equal(lease.expiresMs, lease.allocatedMs + 5 * MINUTE_MS)
  t.ok(isAbout(await world.lastsMs(lease), HOUR_MS), 'it ends when the hour is over')
})

t.test('a start before the time server answered, after a night off', async t => {
  const world = await ClockWorld.begin()
  const lease = await world.lease(12 * HOUR_MS)
  await world.standstill(10 * HOUR_MS, -56 * YEAR_MS)
  t.ok(Math.abs((await world.errorMs()) + 10 * HOUR_MS) < MINUTE_MS, 'time goes on where it was')
  world.setClocks(0)
  await world.run(2 * MINUTE_MS)
  t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'and is right after a minute')
  t.ok(isAbout(await world.lastsMs(lease), 12 * HOUR_MS), 'late by the night')
})

t.test('virtual machines were paused together, and did not notice', async t => {
  const world = await ClockWorld.begin()
  const lease = await world.lease(4 * HOUR_MS)
  world.setClocks(5 * HOUR_MS)
  await world.run(2 * MINUTE_MS)
  t.ok(Math.abs((await world.errorMs()) - 5 * HOUR_MS) < MINUTE_MS, 'time is right after a minute')
  t.ok(isAbout(await world.lastsMs(lease), 4 * HOUR_MS), 'late by the pause')
})

t.test('what waited in the sockets of processes that stood still is no news', async t => {
  const world = await ClockWorld.begin(3)
  const { cluster } = world
  const leader = await cluster.leader()
  const followers = cluster.nodes.filter(node => node !== leader)
  for (const { process } of followers) process.pause()
  // Its entry reaches them and is not read.
  void world.lease(HOUR_MS).catch(() => {})
  await world.run(9 * MINUTE_MS)
  await leader.crash()
  for (const { process } of followers) process.resume()
  await world.run(MINUTE_MS)
  t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'time went on meanwhile')
})

t.test('a state from the future is put right at the start', async t => {
  const world = await ClockWorld.begin(1, 10 * YEAR_MS)
  const lease = await world.lease(4 * HOUR_MS)
  await world.standstill(MINUTE_MS)
  t.ok(Math.abs(await world.errorMs()) < MINUTE_MS, 'dates are right at once')
  t.ok(isAbout(await world.lastsMs(lease), 4 * HOUR_MS), 'leases go on with what they had left')
})

t.test('ipam clock count, and keep', async t => {
  for (const keep of [false, true]) {
    const world = await ClockWorld.begin()
    const ended = await world.lease(2 * HOUR_MS)
    await world.standstill(10 * HOUR_MS)
    const given = await world.lease(5 * HOUR_MS)
    await world.ask({ type: 'clock.settle', keep })
    await world.run(30_000)
    t.equal(await world.isLive(ended), keep)
    if (keep) t.ok(isAbout(await world.lastsMs(ended), 2 * HOUR_MS), 'it has the night back')
    t.equal((await world.now(given)).expiresMs, given.expiresMs, 'what was given since stays')
  }
})

t.test('while effects are off what ended in a standstill waits', async t => {
  const world = await ClockWorld.begin()
  const ended = await world.lease(5 * HOUR_MS)
  await world.ask({ type: 'effects.switch', on: false })
  await world.standstill(21 * DAY_MS)
  await world.run(3 * HOUR_MS)
  t.ok(await world.isLive(ended))
  await world.ask({ type: 'clock.settle', keep: true })
  await world.ask({ type: 'effects.switch', on: true })
  t.ok(isAbout(await world.lastsMs(ended), 2 * HOUR_MS), 'it goes on with what it had left')
})

t.test('until 31 January, said while clocks were 3 days ahead', async t => {
  const world = await ClockWorld.begin()
  world.setClocks(3 * DAY_MS)
  await world.run(5 * MINUTE_MS)
  const untilMs = world.trueMs + 30 * DAY_MS
  const lease = await world.lease(untilMs - (world.trueMs + (await world.errorMs())))
  t.ok(Math.abs((lease.expiresMs ?? 0) - untilMs) < MINUTE_MS)
  world.setClocks(0)
  await world.run(2 * MINUTE_MS)
  const { expiresMs } = await world.now(lease)
  t.ok(
    Math.abs((expiresMs ?? 0) - untilMs + 3 * DAY_MS) < MINUTE_MS,
    'it ends on the 28th, and shows it',
  )
})
