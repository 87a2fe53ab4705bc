// Expiry pauses after any period without a running quorum, and only then. In this world an election takes about half a
// minute, so the outages last minutes.
import { isDeep } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { ClockWorld, HOUR_MS, MINUTE_MS } from './clock-world.js'

/** The tolerance covers an election, which the grace period counts six times, and the polling. */
const isAbout = (actualMs: number, expectedMs: number) =>
  actualMs >= expectedMs - MINUTE_MS && actualMs <= expectedMs + 8 * MINUTE_MS

async function loseQuorum(world: ClockWorld, durationMs: number, keepsLeader: boolean) {
  const leader = await world.cluster.leader()
  const survivor = keepsLeader ? leader : world.cluster.nodes.find(node => node !== leader)
  await world.restart(
    world.cluster.nodes.filter(node => node !== survivor),
    durationMs,
  )
  await world.cluster.leader()
}

t.test('the pause grows with an outage of all nodes, up to an hour', async t => {
  for (const [offMs, graceMs] of [
    [3 * MINUTE_MS, 18 * MINUTE_MS],
    [11 * MINUTE_MS, HOUR_MS],
  ] as const) {
    const world = await ClockWorld.begin(1)
    const lease = await world.createLease(MINUTE_MS)
    await world.shutDownFor(offMs)
    t.ok(isAbout(await world.msUntilReleased(lease), graceMs), `${offMs} ms`)
  }
})

t.test('a lost quorum is an outage, and its pause outlasts the leader', async t => {
  for (const keepsLeader of [true, false]) {
    const world = await ClockWorld.begin(3)
    const lease = await world.createLease(2 * MINUTE_MS)
    // The survivor runs all the while, so a longer outage is expensive. Ten minutes reach the longest pause.
    await loseQuorum(world, isDeep ? 5 * HOUR_MS : 20 * MINUTE_MS, keepsLeader)
    await world.run(MINUTE_MS)
    await world.restart([await world.cluster.leader()], MINUTE_MS)
    t.ok(isAbout(await world.msUntilReleased(lease), 58 * MINUTE_MS))
  }
})

t.test('a suspended node is an outage only if the others have no quorum', async t => {
  for (const [nodeCount, graceMs] of [
    [1, 30 * MINUTE_MS],
    [3, 0],
  ] as const) {
    const world = await ClockWorld.begin(nodeCount)
    const ended = await world.createLease(2 * MINUTE_MS)
    const later = await world.createLease(6 * MINUTE_MS)
    const { process } = await world.cluster.leader()
    process.suspend()
    await world.run(5 * MINUTE_MS)
    process.resume()
    await world.run(30_000)
    t.equal(await world.isLive(ended), nodeCount === 1)
    t.ok(isAbout(await world.msUntilReleased(later), graceMs))
  }
})

t.test('an election in an idle cluster pauses nothing', async t => {
  const world = await ClockWorld.begin(3)
  const lease = await world.createLease(HOUR_MS)
  await world.run(58 * MINUTE_MS)
  await world.restart([await world.cluster.leader()], MINUTE_MS)
  t.ok((await world.msUntilReleased(lease, 10_000)) <= 2 * MINUTE_MS)
  t.equal((await world.cluster.leader()).store.reads.cluster()?.time, undefined)
})

t.test('repeated outages do not postpone an expiry for ever', async t => {
  const world = await ClockWorld.begin(1)
  const lease = await world.createLease(MINUTE_MS)
  let outages = 0
  for (; outages < 40 && (await world.isLive(lease)); outages++) {
    await world.shutDownFor(3 * MINUTE_MS)
    await world.run(MINUTE_MS)
  }
  t.ok(outages >= 17 && outages <= 25, `it ended after ${outages} minutes of running time`)
})
