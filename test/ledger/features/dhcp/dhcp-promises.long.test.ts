// What the client of a static address was told keeps the address taken, however its allocation ends.
import type { Test } from 'tap'
import { COMMAND_VERSION, type Command, type Warning } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { client, lease, promise, serve, stopServing, withMac } from '../../dhcp-commands.js'
import { letGo } from '../../holder-commands.js'
import { mirrorToSqlite } from '../../mirror-to-sqlite.js'
import { range } from '../../range-commands.js'
import { move, vrf } from '../../reshaping.js'
import {
  allocate,
  deleteNetwork,
  expire,
  GENESIS,
  HOUR_MS,
  network,
  release,
  renew,
  restore,
  START_MS,
  World,
} from '../../world.js'

const IP = '10.0.0.1'
const DAY = 86_400
/** A day, 2 % and 10 s. */
const DAY_ENDS_MS = START_MS + 88_138_000

/** Network 1 serves range 1, from .100 to .109, for a day. Allocation 2 is the static address of client 1. */
function served(
  t: Test,
  { version = COMMAND_VERSION, ip = IP, holdHours = 0, holder = 'job/1' } = {},
): World {
  const world = mirrorToSqlite(t, new World(false))
  world.apply(world.request(GENESIS, { version }))
  world.result(network('10.0.0.0/24', { holdHours }))
  world.result(range(1, '10.0.0.100', '10.0.0.109'))
  world.result(serve(1, { rangeIds: [1], leaseSeconds: DAY }))
  world.result(withMac(1, ip, { holder }))
  return world
}

const setMac = (n: number | null): Command => ({
  type: 'allocation.update',
  ...(n !== null && { force: true }),
  id: 2,
  ifRevision: null,
  set: { mac: n === null ? null : client(n).mac },
})
const heldUntilMs = (world: World) => world.rows.allocation(2)?.heldUntilMs

function warningsOf(world: World, command: Command): readonly Warning[] {
  const outcome = world.run(command)
  if (!outcome.ok) throw new Error(`refused: ${JSON.stringify(outcome.refusal)}`)
  return outcome.warnings ?? []
}

function giveUp(world: World, n: number): Command {
  const claim = world.rows.allocation(2)
  const { mac } = client(n)
  const own =
    claim && world.ledger.plan.promisesOf(claim, world.timeMs).find(one => one.mac === mac)
  return { type: 'dhcp.give-up', id: 2, mac, untilMs: own?.untilMs ?? 0 }
}

t.test('a promise is quiet, and only ever grows', async t => {
  const world = served(t)
  const { revision } = world.allocation(promise(2, 1, DAY))
  t.strictSame(world.lastChanges(), [])
  t.equal(world.allocation(promise(2, 1, 120)).revision, revision)
  t.equal(world.allocation(release(2)).heldUntilMs, DAY_ENDS_MS + 1)
})

t.test('only a static address with that MAC in a served network is promised', async t => {
  const world = served(t)
  const { id } = world.allocation(lease(3, '10.0.0.100'))
  for (const command of [
    promise(2, 2, DAY),
    promise(id, 3, DAY),
    promise(2, 1, 0),
    promise(2, 1, 1e9),
  ])
    t.equal(world.refusal(command).code, 'invalid', JSON.stringify(command))
  world.result(stopServing(1))
  t.equal(world.refusal(promise(2, 1, DAY)).code, 'invalid')
})

t.test('no way of ending it, and no change before, shortens the hold', async t => {
  const ways: Record<string, readonly Command[]> = {
    release: [release(2)],
    'the MAC is removed': [setMac(null), release(2)],
    'another MAC': [setMac(2), release(2)],
    'a shorter lease time': [serve(1, { leaseSeconds: 120 }), release(2)],
    'DHCP is off': [stopServing(1), release(2)],
    "a holder's clean-up": [letGo('job/1')],
    'released, restored and released': [release(2), restore(2), release(2)],
    'an earlier expiry': [renew(2, 1000), expire()],
  }
  for (const [way, commands] of Object.entries(ways)) {
    const world = served(t)
    world.result(promise(2, 1, DAY))
    for (const command of commands) {
      world.timeMs += 2000
      world.result(command)
    }
    t.equal(heldUntilMs(world), DAY_ENDS_MS, way)
    t.not(world.allocation(allocate(1)).first, 0x0a000001n, way)
    world.timeMs = DAY_ENDS_MS
    world.result(expire())
    t.equal(world.allocation(allocate(1)).first, 0x0a000001n, `${way}: free afterwards`)
  }
})

t.test('an address that no client was told of is free at once', async t => {
  const world = served(t)
  t.strictSame(warningsOf(world, release(2)), [])
  t.equal(heldUntilMs(world), null)
})

t.test('a held address goes back to its client at once, and to others by force', async t => {
  const world = served(t)
  world.result(promise(2, 1, DAY))
  const [mac, until] = [client(1).mac, new Date(DAY_ENDS_MS).toISOString()]
  t.strictSame(warningsOf(world, release(2)), [{ code: 'held-for-client', ip: IP, mac, until }])
  t.has(world.refusal(withMac(2, IP)), {
    code: 'address-taken',
    holder: { kind: 'hold', mac, until },
  })
  const again = world.allocation(withMac(1, IP))
  t.equal(world.allocation(release(again.id)).heldUntilMs, DAY_ENDS_MS, 'the promise went along')
  const forced = world.allocation({ ...withMac(2, IP), force: true })
  t.equal(world.allocation(release(forced.id)).heldUntilMs, null, 'force ended it')
})

t.test("force ends the promise, and neither the network's own hold nor an allocation", async t => {
  const world = served(t, { holdHours: 2 })
  world.result(promise(2, 1, DAY))
  const forced = { ...withMac(2, IP), force: true } as const
  t.equal(world.refusal(forced).code, 'address-taken')
  world.result(release(2))
  t.equal(world.refusal(forced).code, 'address-taken')
  world.timeMs += 2 * HOUR_MS
  const { id } = world.allocation(forced)
  world.result(promise(id, 2, DAY))
  t.equal(world.allocation({ ...release(id), force: true }).heldUntilMs, world.timeMs + 2 * HOUR_MS)
})

t.test('in a range, its client can lease it, and no other', async t => {
  const world = served(t, { ip: '10.0.0.100' })
  world.result(promise(2, 1, DAY))
  world.result(release(2))
  world.result(serve(1, { rangeIds: [1], leaseSeconds: 120 }))
  t.equal(world.refusal(lease(2, '10.0.0.100')).code, 'address-taken')
  t.equal(world.allocation(lease(1, '10.0.0.100')).expiresMs, DAY_ENDS_MS)
})

t.test(
  'a forced MAC hands it over with a warning, and each client gives up its own promise',
  async t => {
    const world = served(t)
    world.result(promise(2, 1, DAY))
    t.has(warningsOf(world, setMac(2)), [{ code: 'address-handed-over', mac: client(1).mac }])
    world.result(promise(2, 2, 3600))
    world.result(release(2))
    t.equal(world.refusal(withMac(2, IP)).code, 'address-taken', 'the first may still use it')
    world.result(giveUp(world, 1))
    t.equal(heldUntilMs(world), START_MS + 3_682_000)
    world.result(giveUp(world, 2))
    t.equal(heldUntilMs(world), null)
  },
)

t.test('a release that was overtaken by an ACK ends nothing', async t => {
  const world = served(t)
  world.result(promise(2, 1, DAY))
  const late = giveUp(world, 1)
  world.result(promise(2, 1, DAY))
  t.equal(world.refusal(late).code, 'invalid')
  world.result(giveUp(world, 1))
  t.equal(world.allocation(release(2)).heldUntilMs, null)
})

t.test(
  'a lease that is made static keeps its promise; a client that moves loses its lease',
  async t => {
    const world = served(t)
    const { id } = world.allocation(lease(3, '10.0.0.100'))
    world.result(renew(id, null))
    t.equal(world.allocation(release(id)).heldUntilMs, DAY_ENDS_MS)
    const former = world.allocation(lease(1, '10.0.0.101'))
    world.result(promise(2, 1, DAY))
    t.has(world.rows.allocation(former.id), { status: 'released', heldUntilMs: DAY_ENDS_MS })
  },
)

t.test(
  'a network cannot leave while a client may use an address of it, also an inner one',
  async t => {
    const world = served(t)
    const inner = world.network('10.0.0.0/29').id
    world.result(promise(2, 1, DAY))
    world.result(release(2))
    t.has(world.refusal(deleteNetwork(inner)), { code: 'lease-in-the-way', ip: IP })
    world.timeMs = DAY_ENDS_MS
    world.result(deleteNetwork(inner))
  },
)

t.test('a correction of the clock moves promises as it moves leases', async t => {
  for (const byMs of [30 * HOUR_MS, -30 * HOUR_MS]) {
    const world = served(t)
    world.result(promise(2, 1, DAY))
    world.result({ type: 'clock.set', how: 'clocks', byMs, corrections: 0 })
    t.equal(world.allocation(release(2)).heldUntilMs, DAY_ENDS_MS + byMs)
  }
})

t.test('after the upgrade, a static address counts as promised for one lease time', async t => {
  const upgraded = (holder?: string) => {
    const world = served(t, { version: 12, ...(holder && { holder }) })
    world.apply(world.request({ ...GENESIS, members: [] } as Command, { version: 13 }))
    world.timeMs += 1000
    return world
  }
  for (const before of [[], [setMac(null)], [stopServing(1)], [promise(2, 1, 120)]]) {
    const world = upgraded()
    for (const command of before) world.result(command)
    t.ok(Number(world.allocation(release(2)).heldUntilMs) >= DAY_ENDS_MS, JSON.stringify(before))
  }
  t.equal(upgraded('docker/host-1/a').allocation(release(2)).heldUntilMs, null, 'a container')
  const world = upgraded()
  const { id } = world.allocation(withMac(2, '10.0.0.2'))
  t.equal(world.allocation(release(id)).heldUntilMs, null, 'one that is newer')
  world.timeMs = DAY_ENDS_MS
  world.result(lease(3, '10.0.0.100'))
  t.equal(world.ledger.cluster()?.unrecordedAcks, undefined)
  t.equal(world.allocation(release(2)).heldUntilMs, null, 'a lease time later')
})

t.test('an assumed promise outlasts an expiry, and is extended by downtime', async t => {
  const downtimeMs = 2 * HOUR_MS
  const expired = (version: number): World => {
    const world = served(t, { version: 12 })
    const run = (command: Command) => t.ok(world.apply(world.request(command, { version })).ok)
    world.apply(world.request(renew(2, HOUR_MS), { version: 12 }))
    run(GENESIS)
    // The clocks jump ahead, so for the client no time has passed.
    world.timeMs += downtimeMs
    run({ type: 'clock.set', how: 'standstill', byMs: downtimeMs, isBrief: true, corrections: 0 })
    run(expire())
    t.equal(world.rows.allocation(2)?.status, 'expired')
    return world
  }
  const world = expired(COMMAND_VERSION)
  t.equal(heldUntilMs(world), DAY_ENDS_MS + downtimeMs)
  t.notOk(world.run(allocate(1, { ip: IP })).ok, 'nobody else gets the address')
  world.timeMs = DAY_ENDS_MS + downtimeMs
  world.result(expire())
  t.ok(world.run(allocate(1, { ip: IP })).ok, 'the address is free after the hold')
  t.equal(heldUntilMs(expired(19)), null, 'an older log replays as it ran')
})

t.test('a promise is assumed even if the upgrading command lowers the lease time', async t => {
  const world = served(t, { version: 12 })
  world.refusal(serve(1, { leaseSeconds: 1, pingCheck: true }))
  t.has(world.ledger.cluster(), { commandVersion: 12, unrecordedAcks: undefined })
  world.result(serve(1, { leaseSeconds: 120, pingCheck: true }))
  t.equal(world.allocation(release(2)).heldUntilMs, DAY_ENDS_MS)
})

const rearrangements: Record<string, Command[]> = {
  'DHCP moves outward': [stopServing(1), network('10.0.0.0/16'), serve(2)],
  'DHCP moves inward': [network('10.0.0.192/28'), serve(2)],
  'DHCP ends around an inner network': [network('10.0.0.192/28'), stopServing(1)],
  'the network is split': [
    stopServing(1),
    { type: 'network.split', id: 1, ifRevision: null, prefixLength: 25 },
  ],
}
for (const [what, commands] of Object.entries(rearrangements))
  t.test(`an assumed promise stays when ${what}`, async t => {
    const rearranged = (version: number): World => {
      const world = served(t, { version: 12, ip: '10.0.0.200' })
      world.apply(world.request(GENESIS, { version }))
      for (const command of commands) world.result(command)
      return world
    }
    t.equal(rearranged(COMMAND_VERSION).allocation(release(2)).heldUntilMs, DAY_ENDS_MS)
    t.equal(
      rearranged(15).allocation(release(2)).heldUntilMs,
      null,
      'an older log replays as it ran',
    )
  })

t.test('an assumed promise outlasts a merge, and bars a move until it is over', async t => {
  const world = served(t, { version: 12 })
  world.apply(world.request(GENESIS, { version: COMMAND_VERSION }))
  for (const command of [stopServing(1), vrf('lab'), network('10.0.1.0/24')]) world.result(command)
  world.result({ type: 'network.merge', id: 2, ifRevision: null, others: [1] })
  const moving = move(Number(world.rows.allocation(2)?.networkId), 'lab')
  t.equal(world.refusal(moving).code, 'lease-in-the-way')
  t.equal(world.allocation(release(2)).heldUntilMs, DAY_ENDS_MS)
  world.timeMs = DAY_ENDS_MS
  world.result(expire())
  t.equal(heldUntilMs(world), null)
  t.ok(world.run(moving).ok)
})

t.test('a reservation with a MAC warns where DHCP serves', async t => {
  const world = served(t)
  const reserve = (ip: string): Command => ({
    type: 'reservation.add',
    networkId: 1,
    ip,
    uid: ip,
    reason: 'printer',
    expiresMs: null,
    details: { mac: client(5).mac },
  })
  t.has(warningsOf(world, reserve('10.0.0.50')), [
    { code: 'reservation-not-served', ip: '10.0.0.50' },
  ])
  world.result(stopServing(1))
  t.strictSame(warningsOf(world, reserve('10.0.0.51')), [])
})
