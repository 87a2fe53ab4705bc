// Alerts outside the default VRF, and the alert for a network whose last addresses are reserved or on hold.

import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { allocate, expire, HOUR_MS, network, release, World } from '../../world.js'

const reserve = (cidr: string): Command => ({
  ...{ type: 'reservation.place', uid: cidr, vrf: 'default', cidr, reason: null, ttlMs: null },
})

/** Reviews network 1 and allocation 1. @returns the open alerts, as 'kind severity figure vrfId' */
function review(world: World): string[] {
  world.result({ type: 'alerts.review', networkIds: [1], allocationIds: [1], forgetBeforeMs: 0 })
  return world.rows.alerts
    .all()
    .filter(({ resolvedMs }) => resolvedMs === null)
    .map(({ kind, severity, figure, vrfId }) => `${kind} ${severity} ${figure} ${vrfId}`)
}

t.test('a network whose rest is reserved is full from version 10', async t => {
  for (const [version, expected] of [
    [9, []],
    [10, ['full critical 5000 1']],
  ] as const) {
    const world = new World(true, version)
    world.network('10.80.0.0/24')
    world.result(reserve('10.80.0.128/25'))
    world.result(allocate(1, { count: 126 }))
    t.strictSame(review(world), [], 'one address is left')
    world.result(allocate(1))
    t.strictSame(review(world), expected, `version ${version}`)
  }
})

t.test('a network whose rest is on hold is full until 5 % is free again', async t => {
  const world = new World()
  world.network(network('10.0.0.0/24', { holdHours: 2 }))
  for (const count of [12, 1, 141, 100]) world.result(allocate(1, { count }))
  for (const id of [1, 2, 3]) {
    world.result(release(id))
    world.timeMs += HOUR_MS / 2
  }
  t.strictSame(review(world), ['full critical 3937 1'])
  world.timeMs += HOUR_MS / 2
  world.result(expire())
  t.strictSame(review(world), ['full critical 3937 1'], '12 of 254 are free')
  world.timeMs += HOUR_MS / 2
  world.result(expire())
  t.strictSame(review(world), [], '13 are')
})

t.test('a network that is critical by its allocations gets no second alert', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.result(reserve('10.0.0.254/32'))
  world.result(allocate(1, { count: 253 }))
  t.strictSame(review(world), ['utilization critical 9961 1'])
})

t.test('every VRF has alerts, and history names the VRF unless it is the default', async t => {
  for (const [vrf, vrfId] of [
    ['default', 1],
    ['lab', 2],
  ] as const) {
    const world = new World()
    world.result({ type: 'vrf.create', name: 'lab', description: null })
    world.network(network('10.0.0.0/29', { vrf }))
    world.result({ ...allocate(1), facts: { mac: '00:11:22:33:44:55' } })
    const set = { mac: '00:11:22:33:44:66' }
    world.result({ type: 'allocation.update', id: 1, ifRevision: null, set })
    world.result(allocate(1, { count: 5 }))
    t.strictSame(review(world), [`utilization critical 10000 ${vrfId}`, `conflict high 2 ${vrfId}`])
    t.equal(world.rows.changes().at(-1)?.after?.vrf_id, vrfId === 1 ? undefined : vrfId)
  }
})

t.test('an address outside every network has alerts, but its hidden network has none', async t => {
  const world = new World()
  const place = { vrf: 'default', address: '192.0.2.1', outside: true }
  world.result({ ...allocate(0, place), facts: { mac: '00:11:22:33:44:55' } })
  const set = { mac: '00:11:22:33:44:66' }
  world.result({ type: 'allocation.update', id: 1, ifRevision: null, set })
  t.strictSame(review(world), ['conflict high 2 1'])
})

t.test('a network is not full while a range has free addresses, before version 20', async t => {
  const world = new World(true, 19)
  world.network('10.0.0.0/24')
  world.result(reserve('10.0.0.128/25'))
  const ends = { first: '10.0.0.1', last: '10.0.0.1', details: {} }
  world.result({ type: 'range.create', networkId: 1, vrf: 'default', outside: false, ...ends })
  world.result(allocate(1, { count: 126 }))
  t.strictSame(review(world), [])
  world.result(allocate(1, { rangeId: 1 }))
  t.strictSame(review(world), ['full critical 5000 1'])
})

/** A /24 with the gateway .1 and a range from .`first` to .`last`. */
function withRange(first: number, last: number, world = new World(), holdHours = 0): World {
  world.network(network('10.0.0.0/24', { holdHours }))
  world.result({ type: 'subnet.update', id: 1, ifRevision: null, set: { gateway: '10.0.0.1' } })
  const ends = { first: `10.0.0.${first}`, last: `10.0.0.${last}`, details: {} }
  world.result({ type: 'range.create', networkId: 1, vrf: 'default', outside: false, ...ends })
  return world
}

function allocateHosts(world: World, count: number): void {
  for (let n = 0; n < count; n++) world.result(allocate(1))
}

t.test('a network whose only free addresses are in ranges is full from version 20', async t => {
  for (const [version, expected] of [
    [19, []],
    [20, ['full high 512 1']],
  ] as const) {
    const world = withRange(10, 250, new World(true, version))
    allocateHosts(world, 11)
    t.strictSame(review(world), [], 'one address is left')
    allocateHosts(world, 1)
    t.strictSame(review(world), expected, `version ${version}`)
    t.same(world.ledger.plan.shortageOutsideRanges(1), { size: 13n, free: 0n }, 'in any version')
  }
})

t.test('that alert lasts while the space outside ranges is nearly full', async t => {
  const world = withRange(10, 250)
  allocateHosts(world, 12)
  review(world)
  world.result(release(2))
  t.strictSame(review(world), ['full high 512 1'])
  world.result(release(3))
  t.strictSame(review(world), [])
})

t.test('it becomes critical only when the ranges run out too', async t => {
  const world = withRange(254, 254)
  world.result(reserve('10.0.0.64/26'))
  world.result(allocate(1, { count: 62 }))
  world.result(allocate(1, { count: 126 }))
  t.strictSame(review(world), ['full high 7441 1'])
  t.strictSame(review(world), ['full high 7441 1'])
  world.result(allocate(1, { rangeId: 1 }))
  t.strictSame(review(world), ['full critical 7480 1'])
})

t.test('addresses on hold outside ranges count as hosts', async t => {
  const world = withRange(10, 250, new World(), 2)
  allocateHosts(world, 12)
  for (let id = 2; id <= 13; id++) world.result(release(id))
  t.strictSame(review(world), ['full high 39 1'])
})

t.test('the alert agrees with counting the hosts and free addresses outside the range', async t => {
  for (let outside = 0; outside <= 8; outside++)
    for (let hosts = 0; hosts <= outside; hosts++)
      for (const isRestReserved of [false, true]) {
        const world = withRange(2 + outside, 254)
        allocateHosts(world, hosts)
        for (let n = 0; n < 6; n++) world.result(allocate(1, { rangeId: 1 }))
        for (let n = hosts; isRestReserved && n < outside; n++)
          world.result(reserve(`10.0.0.${2 + n}/32`))
        const isFull = hosts > 4 && (isRestReserved || hosts === outside)
        const label = `${hosts} hosts in ${outside} addresses, rest reserved: ${isRestReserved}`
        t.equal(review(world).length, isFull ? 1 : 0, label)
      }
})
