// The leader's alert job, on virtual time. It proposes an `alerts.review` command only for networks and leases whose
// alerts are out of date. An alert's `figure` is the utilization in hundredths of a percent, or the number of MACs.
// `world.createFilledNetwork(cidr, n)` creates a network and allocates n addresses in it; `world.allocateAddresses(id, n)` allocates n more.
// The job runs every ALERT_JOB_INTERVAL_MS.

import { GatewayError } from '../../../src/gateway/index.js'
import { type Command, REVIEW_SUBJECTS_MAX } from '../../../src/ledger/index.js'
import { allocate, deleteNetwork, network, release, renew } from '../../ledger/world.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import {
  ALERT_JOB_INTERVAL_MS,
  AlertingWorld,
  DAY_MS,
  HOUR_MS,
  SECOND_MS,
} from './alerting-world.js'

/** A review without subjects, which only deletes old resolved alerts. */
const CLEANUP = { type: 'alerts.review', networkIds: [], allocationIds: [] } as const

/** The proposed reviews that name at least one network or allocation. */
function reviews(world: AlertingWorld): readonly Command<'alerts.review'>[] {
  return world.proposedCommands
    .filter(command => command.type === 'alerts.review')
    .filter(({ networkIds, allocationIds }) => networkIds.length + allocationIds.length > 0)
}

t.test('a cluster in which nothing is wrong writes nothing to its log', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const id = world.createFilledNetwork('10.0.0.0/24', 100)
  world.apply(allocate(id, { count: 1 }, { ttlMs: 3 * DAY_MS }))
  world.apply(allocate(id, { count: 1 }, { ttlMs: 30 * DAY_MS }))
  await world.run(20 * ALERT_JOB_INTERVAL_MS)
  t.strictSame(world.proposedCommands, [])
})

t.test('a network that is full outside its ranges is reviewed once', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const createBesideRange = (prefix: string, hosts: number): number => {
    const networkId = world.createFilledNetwork(`${prefix}.0/24`, hosts)
    const ends = { first: `${prefix}.${hosts + 1}`, last: `${prefix}.254`, details: {} }
    world.apply({ type: 'range.create', networkId, vrf: 'default', outside: false, ...ends })
    return networkId
  }
  const full = createBesideRange('10.0.0', 5)
  createBesideRange('10.0.1', 4)
  await world.run(3 * ALERT_JOB_INTERVAL_MS)
  t.strictSame(
    reviews(world).map(({ networkIds }) => networkIds),
    [[full]],
  )
  t.match(world.alerts(), [{ kind: 'full', severity: 'high', networkId: full }])
})

t.test('only the leader notices a network that fills up, soon after it is elected', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.isLeader = false
  world.startAlertJob(t)
  const id = world.createFilledNetwork('10.0.0.0/24', 230)
  world.createFilledNetwork('10.0.1.0/24', 200)
  await world.run(3 * ALERT_JOB_INTERVAL_MS)
  t.strictSame(world.proposedCommands, [])
  world.isLeader = true
  await world.run(2 * SECOND_MS)
  const [review] = reviews(world)
  t.match(review, { networkIds: [id], allocationIds: [] })
  const keptMs = world.timeMs() - (review?.forgetBeforeMs ?? 0)
  t.ok(Math.abs(keptMs - 90 * DAY_MS) <= 2 * SECOND_MS, 'resolved alerts are kept for 90 days')
  t.match(world.alerts(), [{ kind: 'utilization', severity: 'high', subject: '10.0.0.0/24' }])
  await world.run(10 * ALERT_JOB_INTERVAL_MS)
  t.equal(reviews(world).length, 1, 'a network that already has an alert is not proposed again')
})

t.test('an alert is updated when its severity changes, until it is resolved', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const id = world.createFilledNetwork('10.0.0.0/24', 210)
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ severity: 'medium', figure: 8268 }])
  const singleAddressId = world.allocateAddresses(id, 1)
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ severity: 'medium', figure: 8268 }])
  world.allocateAddresses(id, 40)
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ severity: 'critical', figure: 9882, resolvedMs: null }])
  world.apply(release(singleAddressId))
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ severity: 'critical', figure: 9882 }])
  // Allocation 1 holds the first 210 addresses.
  world.apply(release(1))
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ resolvedMs: Number }])
  const reviewCount = reviews(world).length
  await world.run(5 * ALERT_JOB_INTERVAL_MS)
  t.equal(reviews(world).length, reviewCount, 'and then there is nothing more to propose')
})

t.test(
  'a full point-to-point link raises no alert, and alerts raised by older rules are resolved',
  async t => {
    // Version 6 of the ledger's rules still raised alerts for these links.
    const world = new AlertingWorld(await openGateway(t, 6))
    world.startAlertJob(t)
    world.createFilledNetwork('10.0.0.0/30', 2)
    world.createFilledNetwork('2001:db8::/127', 2)
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.match(world.alerts({ open: true }), [{ networkId: 1 }, { networkId: 2 }])
    // Any command of a newer version switches the ledger to the newer rules.
    world.apply({ type: 'clock.move', rowsMax: 1 })
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.strictSame(world.alerts({ open: true }), [])
    const reviewCount = reviews(world).length
    world.createFilledNetwork('10.0.0.4/31', 2)
    await world.run(2 * ALERT_JOB_INTERVAL_MS)
    t.equal(reviews(world).length, reviewCount)
  },
)

t.test('the alert of a network that was deleted is resolved', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const id = world.createFilledNetwork('10.0.0.0/24', 240)
  await world.run(ALERT_JOB_INTERVAL_MS)
  for (const row of world.gateway.allocations()) world.apply(release(row.id))
  world.apply(deleteNetwork(id))
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ resolvedMs: Number }])
})

t.test(
  'an expiring long lease alerts at two severities, and renewing resolves the alert',
  async t => {
    const world = new AlertingWorld(await openGateway(t))
    world.startAlertJob(t)
    const networkId = world.apply(network('10.0.0.0/24'))
    const id = world.apply(allocate(networkId, { count: 1 }, { ttlMs: 10 * DAY_MS }))
    world.apply(allocate(networkId, { count: 1 }, { ttlMs: 7 * DAY_MS }))
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.strictSame(reviews(world), [], 'more than seven days are left')
    world.skipTime(3 * DAY_MS)
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.match(world.alerts(), [{ kind: 'expiry', severity: 'medium', allocationId: id }])
    t.match(reviews(world), [{ networkIds: [], allocationIds: [id] }])
    world.skipTime(6 * DAY_MS)
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.match(world.alerts(), [{ severity: 'high', resolvedMs: null }])
    world.apply(renew(id, 20 * DAY_MS))
    await world.run(ALERT_JOB_INTERVAL_MS)
    t.match(world.alerts(), [{ resolvedMs: Number }])
  },
)

t.test('an address with two MACs is a conflict until one of them is confirmed', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const networkId = world.apply(network('10.0.0.0/24'))
  const id = world.apply({ ...allocate(networkId), facts: { mac: '02:00:00:00:00:01' } })
  const setMac = (mac: string) =>
    world.apply({ type: 'allocation.update', id, ifRevision: null, set: { mac } })
  setMac('02:00:00:00:00:02')
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ kind: 'conflict', severity: 'high', allocationId: id, figure: 2 }])
  await world.run(5 * ALERT_JOB_INTERVAL_MS)
  t.equal(reviews(world).length, 1)
  setMac('02:00:00:00:00:02')
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.alerts(), [{ resolvedMs: Number }])
})

t.test(
  'expiring leases are not reread in every review, but one that changes later is found',
  async t => {
    const world = new AlertingWorld(await openGateway(t))
    world.startAlertJob(t)
    const networkId = world.apply(network('10.0.0.0/22'))
    for (let at = 0; at < 500; at++)
      world.apply(allocate(networkId, { count: 1 }, { ttlMs: 5 * DAY_MS + at }))
    const longLeaseId = world.apply(allocate(networkId, { count: 1 }, { ttlMs: 100 * DAY_MS }))
    await world.run(2 * ALERT_JOB_INTERVAL_MS)
    t.equal(world.leaseRowsRead, 500, 'in pages, each row once')
    await world.run(10 * ALERT_JOB_INTERVAL_MS)
    t.equal(world.leaseRowsRead, 500)
    world.skipTime(50 * DAY_MS)
    world.apply(renew(longLeaseId, 8 * DAY_MS))
    world.skipTime(2 * DAY_MS)
    await world.run(HOUR_MS + ALERT_JOB_INTERVAL_MS)
    t.match(world.alerts(), [{ kind: 'expiry', allocationId: longLeaseId }])
  },
)

t.test('no review has more subjects than the ledger accepts', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const networkId = world.apply(network('10.0.0.0/16'))
  const count = REVIEW_SUBJECTS_MAX + 50
  for (let at = 0; at < count; at++)
    world.apply(allocate(networkId, { count: 1 }, { ttlMs: 8 * DAY_MS }))
  world.skipTime(2 * DAY_MS)
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.strictSame(
    reviews(world).map(({ allocationIds }) => allocationIds.length),
    [REVIEW_SUBJECTS_MAX, 50],
  )
  t.equal(world.alerts({ open: true }).length, count)
  await world.run(5 * ALERT_JOB_INTERVAL_MS)
  t.equal(reviews(world).length, 2)
})

t.test('a deposed leader stops proposing reviews, and the next leader does the rest', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const networkId = world.apply(network('10.0.0.0/16'))
  for (let at = 0; at < 2 * REVIEW_SUBJECTS_MAX; at++)
    world.apply(allocate(networkId, { count: 1 }, { ttlMs: 8 * DAY_MS }))
  world.skipTime(2 * DAY_MS)
  const submit = world.gateway.submit.bind(world.gateway)
  world.gateway.submit = async (command, context) => {
    world.isLeader = false
    return submit(command, context)
  }
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.equal(reviews(world).length, 1)
  world.gateway.submit = submit
  world.isLeader = true
  await world.run(2 * SECOND_MS)
  t.equal(reviews(world).length, 2)
  t.equal(world.alerts({ open: true }).length, 2 * REVIEW_SUBJECTS_MAX)
})

t.test('with effects switched off nothing is reviewed', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.effectsOff = true
  world.startAlertJob(t)
  world.createFilledNetwork('10.0.0.0/24', 250)
  await world.run(3 * ALERT_JOB_INTERVAL_MS)
  t.strictSame(world.proposedCommands, [])
  world.effectsOff = false
  await world.run(2 * SECOND_MS)
  t.equal(world.alerts().length, 1)
})

t.test('a missing leader is not logged; any other failure is', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  world.createFilledNetwork('10.0.0.0/24', 250)
  world.gateway.failure = new GatewayError('no-leader', 'known', 'no leader')
  await world.run(3 * ALERT_JOB_INTERVAL_MS)
  t.strictSame(world.logged, [])
  world.gateway.failure = new Error('broken')
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.match(world.logged, [{ level: 'warn', message: /checking for alerts failed; will retry/ }])
  world.gateway.failure = null
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.equal(world.alerts().length, 1)
})

t.test('alerts resolved long ago are deleted, within a day', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const networkId = world.apply(network('10.0.0.0/16'))
  for (let at = 0; at < 250; at++)
    world.apply(allocate(networkId, { count: 1 }, { ttlMs: 8 * DAY_MS }))
  world.skipTime(2 * DAY_MS)
  await world.run(ALERT_JOB_INTERVAL_MS)
  for (const { id } of world.gateway.allocations()) world.apply(release(id))
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.equal(world.alerts({ open: true }).length, 0)
  t.equal(world.alerts().length, 250)
  world.skipTime(91 * DAY_MS)
  const before = world.proposedCommands.length
  world.isLeader = false
  await world.run(ALERT_JOB_INTERVAL_MS)
  world.isLeader = true
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.equal(world.alerts().length, 0)
  // Each command deletes up to 100 alerts.
  t.match(world.proposedCommands.slice(before), [CLEANUP, CLEANUP, CLEANUP])
  await world.run(ALERT_JOB_INTERVAL_MS)
  t.equal(world.proposedCommands.length, before + 3)
})

t.test('a short lease that is renewed again and again never raises an alert', async t => {
  const world = new AlertingWorld(await openGateway(t))
  world.startAlertJob(t)
  const networkId = world.apply(network('10.0.0.0/24'))
  const id = world.apply(allocate(networkId, { count: 1 }, { ttlMs: DAY_MS }))
  for (let day = 0; day < 10; day++) {
    await world.run(DAY_MS / 2)
    world.apply({ type: 'allocation.renew', id, ifRevision: null, ttlMs: DAY_MS })
    await world.run(ALERT_JOB_INTERVAL_MS)
  }
  t.same(world.alerts(), [])
})
