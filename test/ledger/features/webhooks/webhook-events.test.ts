// Which history records (Changes) become webhook events, and with what data. A region is a 10.X.Y.0/24 network; X
// identifies its country.

import {
  type Change,
  type Command,
  subscribedEvent,
  webhookEventsOf,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { worldOfUsers } from '../../users.js'
import { allocate, expire, network, release, renew, type World } from '../../world.js'

const REGION = { kind: 'region', id: 1, name: 'Production', cidr: '10.5.23.0/24', x: 5 }
const createRegion: Command = {
  type: 'region.create',
  place: { cidr: '10.5.23.0/24' },
  region: { name: 'Production', owner: null, description: null, tags: [] },
}

function worldWithRegion(): World {
  const world = worldOfUsers()
  world.result(createRegion)
  return world
}

/** The webhook events of the last log entry. */
const lastEvents = (world: World) => world.lastChanges().flatMap(webhookEventsOf)
const eventsAfter = (world: World, command: Command) => {
  world.result(command)
  return lastEvents(world)
}
const updateRegion = (set: Extract<Command, { type: 'region.update' }>['set']): Command => ({
  ...{ type: 'region.update', id: 1, ifRevision: null, set },
})
const retire = (cascade: boolean): Command => ({
  ...{ type: 'region.retire', id: 1, ifRevision: null, cascade, reason: null },
})
/** Raises or resolves the utilization alerts of networks 1 to 3. */
const review: Command = {
  ...{ type: 'alerts.review', networkIds: [1, 2, 3], allocationIds: [], forgetBeforeMs: 0 },
}

t.test('a region is made, edited and retired', async t => {
  const world = worldOfUsers()
  const active = { ...REGION, status: 'Active' }
  t.strictSame(eventsAfter(world, createRegion), [{ event: 'region.created', data: active }])
  const reserved = { ...REGION, status: 'Reserved' }
  t.strictSame(eventsAfter(world, updateRegion({ status: 'Reserved' })), [
    { event: 'region.updated', data: reserved },
  ])
  const tags: Command = { type: 'network.update', id: 1, ifRevision: null, set: { tags: ['a'] } }
  t.match(
    eventsAfter(world, tags),
    [{ event: 'region.updated' }],
    'also when edited as a plain network',
  )
  t.strictSame(eventsAfter(world, updateRegion({ name: 'Lab' })), [
    { event: 'region.updated', data: { ...reserved, name: 'Lab' } },
  ])
  t.strictSame(eventsAfter(world, retire(false)), [
    { event: 'region.retired', data: { ...reserved, name: 'Lab' } },
  ])
})

t.test('a network becomes a region, and is deleted as one', async t => {
  const world = worldOfUsers()
  t.strictSame(eventsAfter(world, network('10.5.23.0/24')), [], 'not a region yet')
  t.match(eventsAfter(world, createRegion), [{ event: 'region.created', data: REGION }])
  t.match(eventsAfter(world, { type: 'network.delete', id: 1, ifRevision: null }), [
    { event: 'region.retired', data: REGION },
  ])
  t.strictSame(eventsAfter(world, network('10.6.0.0/16')), [])
  t.strictSame(eventsAfter(world, { type: 'network.delete', id: 2, ifRevision: null }), [])
})

t.test('hosts are allocated, updated and released', async t => {
  const world = worldWithRegion()
  const host = { kind: 'host', id: 1, regionId: 1, hostname: 'web', ipAddress: '10.5.23.1' }
  const make = allocate(1, { count: 1 }, { hostname: 'web' })
  t.strictSame(eventsAfter(world, make), [{ event: 'host.allocated', data: host }])
  const rename: Command = {
    ...{ type: 'allocation.update', id: 1, ifRevision: null, set: { hostname: 'db' } },
  }
  const renamed = { ...host, hostname: 'db' }
  t.strictSame(eventsAfter(world, rename), [{ event: 'host.updated', data: renamed }])
  t.strictSame(eventsAfter(world, renew(1, 5)), [{ event: 'host.updated', data: renamed }])
  world.timeMs += 5
  t.strictSame(eventsAfter(world, expire()), [{ event: 'host.released', data: renamed }])
  const second = { ...host, id: 2, hostname: null }
  t.strictSame(eventsAfter(world, allocate(1)), [{ event: 'host.allocated', data: second }])
  t.strictSame(eventsAfter(world, release(2)), [{ event: 'host.released', data: second }])
})

t.test('hosts are released before their region is retired', async t => {
  const world = worldWithRegion()
  world.result(allocate(1, { count: 2 }))
  world.result(allocate(1))
  t.match(eventsAfter(world, retire(true)), [
    { event: 'host.released', data: { id: 1, ipAddress: '10.5.23.1' } },
    { event: 'host.released', data: { id: 2, ipAddress: '10.5.23.3' } },
    { event: 'region.retired', data: REGION },
  ])
})

t.test('blocks, holds and addresses outside regions produce no events', async t => {
  const world = worldWithRegion()
  t.strictSame(eventsAfter(world, allocate(1, { prefixLength: 28 })), [])
  world.network('10.6.0.0/24')
  t.strictSame(eventsAfter(world, allocate(2)), [])
  t.strictSame(eventsAfter(world, release(2)), [])
  world.result({ type: 'network.update', id: 1, ifRevision: null, set: { holdHours: 1 } })
  world.result(allocate(1))
  t.match(eventsAfter(world, release(3)), [{ event: 'host.released' }])
  world.timeMs += 3_600_000
  t.strictSame(eventsAfter(world, expire()), [], 'its hold ends')
  t.strictSame(
    world.lastChanges().map(({ action }) => action),
    ['allocation.hold-ended'],
  )
})

t.test('hosts in a child network belong to the region', async t => {
  const world = worldWithRegion()
  world.network('10.5.23.64/26')
  t.match(eventsAfter(world, allocate(2)), [{ event: 'host.allocated', data: { regionId: 1 } }])
})

t.test('a filling region produces one event per severity level', async t => {
  const world = worldWithRegion()
  const fill = (count: number) => {
    world.result(allocate(1, { count }))
    return eventsAfter(world, review)
  }
  t.strictSame(fill(203), [], '79.9 percent')
  const capacity = { kind: 'capacity', regionId: 1, cidr: '10.5.23.0/24', x: 5 }
  t.strictSame(fill(1), [
    {
      event: 'capacity.warning',
      data: {
        ...capacity,
        utilization: 80.3,
        severity: 'medium',
        message: 'Region 10.5.23.0/24 is at 80.3% capacity',
      },
    },
  ])
  t.strictSame(fill(10), [], 'the severity is unchanged')
  t.match(fill(15), [{ event: 'capacity.warning', data: { severity: 'high', utilization: 90.2 } }])
  t.match(fill(25), [
    {
      event: 'capacity.critical',
      data: { utilization: 100, message: 'Region 10.5.23.0/24 is at 100% capacity' },
    },
  ])
  world.result(release(1))
  t.strictSame(eventsAfter(world, review), [], 'resolving the alert produces no event')
  t.match(world.lastChanges(), [{ action: 'alert.resolved' }])
  const both = fill(203)
  t.match(
    both,
    [{ event: 'capacity.warning' }, { event: 'capacity.critical' }],
    'refilling passes both levels at once',
  )
  t.match(subscribedEvent(both, ['capacity.warning']), { event: 'capacity.warning' })
  t.match(subscribedEvent(both, ['capacity.critical']), { event: 'capacity.critical' })
  t.match(
    subscribedEvent(both, ['capacity.critical', 'capacity.warning']),
    both[1],
    'only one event if both are subscribed',
  )
  t.equal(subscribedEvent(both, ['region.created']), null)
})

t.test('mailing an alert, or an alert outside regions, produces no event', async t => {
  const world = worldWithRegion()
  const mail = { smtpHost: 'mail.example.com', alertEmail: 'noc@example.com' }
  world.result({ type: 'settings.update', ifRevision: null, set: mail })
  world.network('10.6.0.0/26')
  world.result(allocate(2, { count: 60 }))
  t.strictSame(eventsAfter(world, review), [])
  t.match(world.lastChanges(), [{ action: 'alert.raised', after: { severity: 'critical' } }])
  world.result(allocate(1, { count: 210 }))
  t.match(eventsAfter(world, review), [{ event: 'capacity.warning' }])
  t.strictSame(eventsAfter(world, { type: 'alert.mailed', id: 2, number: 1 }), [])
  t.match(world.lastChanges(), [{ action: 'alert.changed', regionId: 1 }])
})

t.test('percentages are rounded half up to one decimal', async t => {
  // An alert's `figure` is the utilization in hundredths of a percent.
  for (const [figure, utilization] of [
    [8004, 80],
    [8005, 80.1],
    [8500, 85],
    [9995, 100],
  ] as const) {
    const image = { kind: 'utilization', severity: 'medium', subject: '10.5.23.0/24', figure }
    const change: Change = {
      ...{ revision: 1, n: 0, timeMs: 0, action: 'alert.raised', entity: 'alert', entityId: 1 },
      origin: { actor: 'system', clientAddress: null, userAgent: null },
      ...{ regionId: 1, before: null, after: image },
    }
    t.match(webhookEventsOf(change), [{ data: { utilization } }])
  }
})
