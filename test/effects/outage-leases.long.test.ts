// All nodes restart with clocks that are ahead. A DHCP client counts true time, and nobody else gets its address.

import { COMMAND_VERSION, type Command } from '../../src/ledger/index.js'
import { lease, promise, serve, withMac } from '../ledger/dhcp-commands.js'
import { range } from '../ledger/range-commands.js'
import { allocate, release } from '../ledger/world.js'
import { t } from '../support/tap.js'
import { ClockWorld, DAY_MS, HOUR_MS, MINUTE_MS } from './cluster/clock-world.js'

const [LEASED, STATIC, HELD] = ['10.0.0.100', '10.0.0.5', '10.0.0.6']

/** Clients 1 to 3 are told that they may use these addresses for that long. The last is released at once. */
async function told(seconds: number) {
  const world = await ClockWorld.begin()
  const isAccepted = async (command: Command) =>
    (await world.submitToLeader(command, { version: COMMAND_VERSION })).ok
  for (const command of [
    range(1, LEASED, '10.0.0.101'),
    serve(1, { rangeIds: [1], leaseSeconds: seconds }),
    withMac(2, STATIC, { ttlMs: 2 * seconds * 1000 }),
    withMac(3, HELD),
    promise(2, 2, seconds),
    promise(3, 3, seconds),
    release(3),
    lease(1, LEASED),
  ])
    if (!(await isAccepted(command))) throw new Error(`${command.type} was refused`)
  const endMs = world.trueMs + seconds * 1000
  return {
    world,
    isAccepted,
    runToEnd: (offsetMs: number) => world.run(endMs + offsetMs - world.trueMs),
    /** Which of the addresses somebody else gets. */
    taken: async () => [
      await isAccepted(lease(9, LEASED)),
      await isAccepted(allocate(1, { ip: STATIC })),
      await isAccepted(allocate(1, { ip: HELD })),
    ],
  }
}

t.test('an address is kept for the time that its client was told, and not much longer', async t => {
  // Each lease outlasts the pause of expiry, which is an hour at most.
  for (const [seconds, errorMs, isCorrected] of [
    [7200, 30 * DAY_MS, false],
    [7200, 30 * DAY_MS, true],
    [3600, 9 * MINUTE_MS, false],
  ] as const) {
    const { world, isAccepted, runToEnd, taken } = await told(seconds)
    await world.shutDownFor(10_000, errorMs)
    await world.run(MINUTE_MS)
    await isAccepted(release(2))
    if (isCorrected) world.setClockError(0)
    await runToEnd(-10_000)
    t.same(await taken(), [false, false, false], `${errorMs} ms ahead`)
    await runToEnd(5 * MINUTE_MS)
    t.same(await taken(), [true, true, true])
  }
})

t.test('after a real outage, count frees the leases that were not renewed', async t => {
  for (const waitMs of [MINUTE_MS, HOUR_MS + MINUTE_MS]) {
    const { world, isAccepted } = await told(7200)
    await isAccepted(lease(4, '10.0.0.101'))
    await world.shutDownFor(MINUTE_MS, DAY_MS)
    await world.run(waitMs)
    t.match(world.warnings.join(), /DHCP leases keep .* ipam clock count/)
    await isAccepted(lease(4, '10.0.0.101'))
    t.notOk(await isAccepted(lease(8, LEASED)))
    await isAccepted({ type: 'clock.settle', keep: false, isConfirmed: true })
    await world.run(MINUTE_MS)
    t.ok(await isAccepted(lease(8, LEASED)))
    t.notOk(await isAccepted(lease(9, '10.0.0.101')), 'the client that came back keeps its address')
  }
})

t.test('keep does not extend a lease twice', async t => {
  const { world, isAccepted, runToEnd } = await told(7200)
  await world.shutDownFor(10_000, DAY_MS)
  await world.run(MINUTE_MS)
  t.ok(await isAccepted({ type: 'clock.settle', keep: true }))
  await runToEnd(-10_000)
  t.notOk(await isAccepted(lease(9, LEASED)))
  await runToEnd(5 * MINUTE_MS)
  t.ok(await isAccepted(lease(9, LEASED)))
})
