// Converting a reservation into a region (a 10.X.Y.0/24 network) or a host, and dismissing ended reservations.
// world.figures() returns 'total allocated reserved available', and world.reopened() is the ledger after a restart.
// toRegion, toHost, cancel and dismiss take a reservation id. The region is named 'north' by default, the host 'web'.
import { t } from '../../../support/tap.js'
import {
  asActor,
  asUser,
  cancel,
  dismiss,
  refusalOf,
  reservation,
  reserve,
  reserveCidr,
  toHost,
  toRegion,
} from '../../office.js'
import { allocate, deleteNetwork, expire, network, World } from '../../world.js'

/** A test ledger with the admin root (id 1) and the managers ann (2) and ben (3). */
function withUsers(): World {
  const world = new World()
  world.result({ type: 'user.bootstrap', username: 'root', email: 'r@x.y', passwordHash: 'h' })
  const facts = { role: 'manager', theme: 'light', passwordHash: 'h' } as const
  for (const username of ['ann', 'ben']) {
    world.result({ type: 'user.create', username, email: `${username}@x.y`, ...facts })
  }
  return world
}

function actions(world: World) {
  return world.lastChanges().map(({ action, entityId }) => [action, entityId])
}

t.test('a reserved /24 becomes a region, and reserved addresses in it move there', async t => {
  const world = withUsers()
  t.ok(asUser(world, 2, reserveCidr('10.5.23.0/24', { reason: 'Lagos' })).ok)
  t.ok(asUser(world, 2, reserveCidr('10.5.23.100/32')).ok)
  const outcome = asUser(world, 2, toRegion(1, { tags: ['a'] }))
  t.match(outcome, {
    ok: true,
    result: {
      type: 'conversion',
      allocation: null,
      reservation: { status: 'converted', madeNetworkId: 1, allocationId: null, networkId: null },
      network: {
        id: 1,
        description: 'Converted from reservation: Lagos',
        tags: ['a'],
        region: { name: 'north', owner: 'ann', status: 'Active', createdBy: 2 },
      },
    },
  })
  t.strictSame(actions(world), [
    ['network.created', 1],
    ['reservation.moved', 2],
    ['reservation.converted', 1],
  ])
  t.match(world.lastChanges()[2]?.after, { cidr: '10.5.23.0/24', made_network_id: 1 })
  t.strictSame(
    world.ledger.network(1),
    outcome.ok && 'network' in outcome.result && outcome.result.network,
  )
  t.equal(world.figures(1), '254 0 1 253')
  t.strictSame(world.reopened().statistics(1), world.ledger.statistics(1))
  t.match(asUser(world, 2, toHost(2)), { ok: true })
  t.equal(world.figures(1), '254 1 0 253')
})

t.test('inside a parent network, the whole reserved range passes to the new region', async t => {
  const world = new World()
  world.network('10.0.0.0/8')
  world.result(reserveCidr('10.5.0.0/24'))
  world.result(reserveCidr('10.5.0.7/32'))
  const region = { owner: 'ops', description: 'The north', name: 'Nord' }
  t.match(world.result(toRegion(1, region)), {
    network: { description: 'The north', region: { owner: 'ops', name: 'Nord', createdBy: null } },
  })
  t.equal(world.figures(1), '16776958 0 0 16776958')
  t.equal(world.figures(2), '254 0 1 253')
  for (const id of [1, 2]) {
    t.strictSame(world.reopened().statistics(id), world.ledger.statistics(id))
  }
  t.match(world.rows.reservation(1), { networkId: 1, madeNetworkId: 2 })
  world.result(cancel(2))
  world.result(deleteNetwork(2))
  t.equal(world.figures(1), '16777214 0 0 16777214')
})

t.test('an address becomes a host of the network that contains it', async t => {
  const world = withUsers()
  world.network('10.0.0.0/24')
  t.ok(asUser(world, 2, reserveCidr('10.0.0.7/32', { reason: 'the printer' })).ok)
  const facts = { deviceType: 'printer' }
  const outcome = asUser(world, 2, toHost(1, 'Print-1', { facts, tags: ['b'] }))
  t.match(outcome, {
    ok: true,
    result: {
      type: 'conversion',
      network: null,
      reservation: { status: 'converted', allocationId: 1, madeNetworkId: null },
      allocation: {
        hostname: 'print-1',
        description: 'Converted from reservation: the printer',
        owner: 'ann',
        tags: ['b'],
        details: { deviceType: 'printer', allocatedBy: 2 },
        expiresMs: null,
      },
    },
  })
  t.strictSame(actions(world), [
    ['allocation.created', 1],
    ['reservation.converted', 1],
  ])
  t.equal(world.figures(1), '254 1 0 253')
  const ended = { code: 'reservation-ended', id: 1, status: 'converted' }
  t.strictSame(refusalOf(asUser(world, 2, toHost(1))), ended, 'it cannot be converted twice')
})

t.test('a refused conversion to a host says what must be done first', async t => {
  const world = new World()
  world.result(reserveCidr('10.5.23.100/32'))
  t.strictSame(world.refusal(toHost(1)), { code: 'address-in-no-network', ip: '10.5.23.100' })
  world.result(reserveCidr('10.5.23.0/24'))
  const covered = { code: 'reservation-covered', id: 1, coveringId: 2, cidr: '10.5.23.0/24' }
  t.strictSame(world.refusal(toHost(1)), covered)
  world.network('10.0.0.0/8')
  t.strictSame(world.refusal(toHost(1)), covered)
  world.result(toRegion(2))
  world.result(reserveCidr('10.5.23.101/32'))
  world.result(reserveCidr('10.5.23.102/32'))
  world.result(toHost(1))
  const taken = { code: 'hostname-taken', hostname: 'web', regionId: 2, allocationId: 1 }
  t.strictSame(world.refusal(toHost(3, 'WEB')), taken)
  t.match(world.refusal(toHost(3, 'a b')), { code: 'invalid', field: 'hostname' })
  t.match(world.refusal(toHost(3, 'x', { tags: [''] })), { code: 'invalid', field: 'tags' })
  const mac = { facts: { mac: 'x' } }
  t.match(world.refusal(toHost(3, 'x', mac)), { code: 'invalid', field: 'mac_address' })
  const update = { type: 'region.update', id: 2, ifRevision: null } as const
  world.result({ ...update, set: { status: 'Reserved' } })
  const reserved = { code: 'region-reserved', id: 2, name: 'north' }
  t.strictSame(world.refusal(toHost(3, 'mail')), reserved)
  t.match(
    reservation(world, reserveCidr('10.5.23.9/32')),
    { networkId: 2 },
    'reserving is still allowed in a Reserved region',
  )
  world.result({ ...update, set: { status: 'Active' } })
  world.result(toHost(3, 'mail'))
  t.equal(world.figures(2), '254 2 2 250')
})

t.test('conversion validates like region creation; on refusal the reservation stays', async t => {
  const world = new World()
  world.result(reserveCidr('10.5.1.0/24'))
  world.result(reserveCidr('10.5.2.0/24'))
  world.result(reserveCidr('10.5.2.0/32'))
  world.result(toRegion(1))
  const taken = { code: 'region-name-taken', name: 'north', country: 'US', id: 1 }
  t.match(world.refusal(toRegion(2)), taken)
  t.match(world.refusal(toRegion(2, { name: '' })), { code: 'invalid', field: 'region_name' })
  t.match(world.refusal(toRegion(2, { tags: [''] })), { code: 'invalid', field: 'tags' })
  const inTheWay = { code: 'reservation-in-the-way', reservationId: 3, ip: '10.5.2.0' }
  t.match(
    world.refusal(toRegion(2, { name: 'south' })),
    inTheWay,
    'same holder, but 10.5.2.0 would be the network address',
  )
  t.match(world.rows.reservation(2), { status: 'active' })
  world.result(cancel(3))
  world.result(toRegion(2, { name: 'south' }))
})

t.test('converting to the wrong kind is refused with the field name', async t => {
  const world = new World()
  world.result({ type: 'vrf.create', name: 'lab', description: null })
  world.result(reserveCidr('10.5.1.0/24'))
  world.result(reserveCidr('10.5.2.9/32'))
  world.result(reserveCidr('10.5.4.0/23'))
  world.result(reserveCidr('192.168.1.0/24'))
  world.result(reserveCidr('10.5.1.0/24', { vrf: 'lab' }))
  const region = { code: 'invalid', field: 'region_name' }
  const host = { code: 'invalid', field: 'hostname' }
  t.match(world.refusal(toHost(1)), { ...region, value: '' })
  t.match(world.refusal(toRegion(2)), { ...host, value: '' })
  t.match(world.refusal(toRegion(3)), { ...region, value: 'north' })
  t.match(world.refusal(toHost(3)), { ...host, value: 'web' })
  t.match(world.refusal(toRegion(4)), region)
  t.match(world.refusal(toRegion(5)), region)
  t.strictSame(world.lastChanges(), [])
})

t.test('only its holder can convert a reservation, and only while it is active', async t => {
  const world = withUsers()
  world.network('10.0.0.0/24')
  t.ok(asUser(world, 2, reserveCidr('10.0.0.7/32')).ok)
  const notFound = { code: 'reservation-not-found', id: 1 }
  t.strictSame(refusalOf(asUser(world, 1, toHost(1))), notFound, 'not even an admin')
  t.strictSame(refusalOf(asUser(world, 3, toHost(1))), notFound)
  t.strictSame(refusalOf(asActor(world, 'ann', toHost(1))), notFound)
  t.strictSame(refusalOf(asUser(world, 2, toHost(9))), { ...notFound, id: 9 })
  const stale = { ...toHost(1), ifRevision: 1 }
  t.match(refusalOf(asUser(world, 2, stale)), { code: 'revision-mismatch', expected: 1 })
  t.ok(asUser(world, 2, cancel(1)).ok)
  const ended = { code: 'reservation-ended', id: 1, status: 'cancelled' }
  t.strictSame(refusalOf(asUser(world, 2, toHost(1))), ended)
})

t.test('dismissing hides an ended reservation and keeps what it was converted to', async t => {
  const world = withUsers()
  world.network('10.0.0.0/24')
  for (const last of [1, 2, 3, 4]) {
    t.ok(asUser(world, 2, reserveCidr(`10.0.0.${last}/32`, { ttlMs: last === 2 ? 5 : null })).ok)
  }
  t.ok(asUser(world, 2, toHost(1)).ok)
  world.timeMs += 5
  world.result(expire())
  t.ok(asUser(world, 2, cancel(3)).ok)
  t.strictSame(refusalOf(asUser(world, 2, dismiss(4))), { code: 'reservation-active', id: 4 })
  t.strictSame(refusalOf(asUser(world, 2, dismiss(9))), { code: 'reservation-not-found', id: 9 })
  const notYours = { code: 'reservation-not-yours', id: 1, holder: 'ann' }
  t.strictSame(refusalOf(asUser(world, 3, dismiss(1))), notYours)
  t.match(refusalOf(asUser(world, 2, dismiss(1, 1))), { code: 'revision-mismatch' })
  t.match(asUser(world, 2, dismiss(1)), { result: { reservation: { isHidden: true } } })
  t.strictSame(actions(world), [['reservation.dismissed', 1]])
  t.match(world.lastChanges()[0]?.after, { hidden: true, status: 'converted' })
  t.match(world.rows.allocation(1), { status: 'allocated' })
  t.match(asUser(world, 1, dismiss(2)), { ok: true }, 'an admin may dismiss it too')
  for (const id of [1, 3]) {
    const before = world.rows.reservation(id)
    t.match(asUser(world, 2, dismiss(id)), { ok: true })
    t.strictSame(
      world.lastChanges(),
      [],
      'dismissing a dismissed or cancelled reservation changes nothing',
    )
    t.strictSame(world.rows.reservation(id), before)
  }
})

t.test('retiring a region with cascade cancels the reservations in it', async t => {
  const world = new World()
  world.network('10.0.0.0/8')
  world.result(reserveCidr('10.5.1.0/24'))
  world.result(toRegion(1))
  world.result(reserveCidr('10.5.1.0/25'))
  world.result(reserveCidr('10.5.1.5/32'))
  world.result(reserve('10.5.1.200'))
  const retire = { type: 'region.retire', id: 2, ifRevision: null, reason: 'gone' } as const
  t.match(world.refusal({ ...retire, cascade: false }), {
    code: 'network-in-use',
    reservations: 3,
  })
  world.result({ ...retire, cascade: true })
  t.equal(world.figures(1), '16777214 0 0 16777214')
  t.strictSame(world.reopened().statistics(1), world.ledger.statistics(1))
  t.match(world.rows.reservation(2), { status: 'cancelled', cancelReason: 'gone' })
})

t.test('allocating a reserved address converts it, unless a reserved CIDR covers it', async t => {
  const world = new World()
  world.network(network('10.5.1.0/24'))
  world.result(reserveCidr('10.5.1.5/32'))
  world.result(reserveCidr('10.5.1.0/25'))
  const allocateReserved = allocate(1, { ip: '10.5.1.5' })
  t.match(world.refusal(allocateReserved), { code: 'reservation-covered', id: 1, coveringId: 2 })
  world.result(cancel(2))
  t.match(world.allocation(allocateReserved), { id: 1 })
  t.match(world.rows.reservation(1), { status: 'converted', allocationId: 1 })
})
