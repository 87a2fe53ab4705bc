// Sightings: what they reserve, what they mean, and what becomes of them.
import type { Test } from 'tap'
import {
  type Address,
  type Command,
  isSweepDue,
  isWorthRecording,
  parseAddress,
  type SightingSource,
  verdictOf,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { client, lease, serve, setHost, withMac } from '../../dhcp-commands.js'
import { Caller, grant, JOE, MAX, MIA, worldOfMembers } from '../../granted.js'
import { mirrorToSqlite } from '../../mirror-to-sqlite.js'
import { range } from '../../range-commands.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import { forget, report, SWEEP, seen } from '../../sighting-commands.js'
import {
  allocate,
  deleteNetwork,
  GENESIS,
  HOUR_MS,
  network,
  pool,
  release,
  restore,
  World,
} from '../../world.js'

const CIDR = '10.0.0.0/24'
const DAY_MS = 24 * HOUR_MS
const [A, B, C] = ['10.0.0.1', '10.0.0.2', '10.0.0.3']
const [MAC, OTHER_MAC] = [client(1).mac, client(2).mac]
const at = (ip: string) => parseAddress(ip) as Address
const gateway = (ip: string): Command => ({
  type: 'subnet.update',
  id: 1,
  ifRevision: null,
  set: { gateway: ip },
})

/** Network 1 is `CIDR`. Each command runs on SQLite too. */
function worldAfter(t: Test, ...commands: Command[]): World {
  const world = mirrorToSqlite(t, new World(false))
  for (const command of [GENESIS, network(CIDR), ...commands]) world.result(command)
  return world
}

function verdict({ ledger: { plan } }: World, ip: string) {
  const { occupant, network } = plan.useOf(1, at(ip))
  const scan = plan.sightings.scan(network?.id ?? 0)
  return verdictOf({ occupant, sighting: plan.sightings.at(1, at(ip)), scan })
}

const actions = (world: World) => world.lastChanges().map(({ action }) => action)

t.test('a free address that was seen is reserved once, and not handed out', async t => {
  const world = worldAfter(t, network('2001:db8::/64'))
  const devices = [seen(A, '0200.0000.0001'), seen(A), seen('2001:DB8::5'), seen('10.9.0.1')]
  t.strictSame(world.result(report(devices)), {
    type: 'sightings',
    recorded: 3,
    reserved: [A, '2001:db8::5'],
    ignored: 1,
  })
  t.match(world.lastChanges()[0]?.after, { ip: A, discovered: true, expires_at: null })
  t.not(world.rows.reservation(1)?.uid, world.rows.reservation(2)?.uid)
  world.result(report(devices, [CIDR]))
  t.strictSame(actions(world), [])
  t.equal(world.rows.sightings.at(1, at(A))?.mac, MAC)
  t.equal(world.allocation(allocate(1)).first, at(B).value)
  t.match(world.refusal(deleteNetwork(1)), { code: 'network-in-use', discovered: 1 })
})

t.test('bad input is refused whole', async t => {
  const world = worldAfter(t)
  t.match(world.refusal(report([seen(A), seen('ten')])), { field: 'ip' })
  t.match(world.refusal(report([seen(A, 'mac')])), { field: 'mac_address' })
  t.match(world.refusal(report([seen(A)], ['10.0.0.0/33'])), { field: 'scanned' })
  t.match(world.refusal(report([], [], 'none')), { code: 'vrf-not-found' })
  t.match(world.refusal(report(Array(251).fill(seen(A)))), { code: 'too-many-rows' })
  t.equal(world.rows.sightings.at(1, at(A)), null)
})

t.test('what is not free is only recorded; in a pool, blocks avoid the device', async t => {
  const world = worldAfter(
    t,
    gateway(A),
    network('10.1.0.0/24', { holdHours: 1 }),
    pool('p', '10.2.0.0/24'),
  )
  world.result(release(world.allocation(allocate(2)).id))
  world.result(allocate(1, { count: 2 }))
  world.result(allocate(1, { prefixLength: 28 }))
  const taken = [A, C, '10.0.0.17', '10.1.0.1', '10.0.0.255', '10.2.0.0']
  t.match(world.result(report(taken.map(ip => seen(ip)))), { recorded: 6, reserved: { length: 0 } })
  t.strictSame(
    taken.map(ip => verdict(world, ip)),
    ['seen', 'seen', 'seen', 'seen', null, null],
  )
  world.result(report([seen('10.2.0.9')]))
  t.equal(world.allocation(allocate(3, { prefixLength: 25 })).first, at('10.2.0.128').value)
})

t.test('each way to name the address converts the reservation', async t => {
  const ways: Command[] = [
    allocate(1, { ip: A }),
    allocate(1, { first: A, last: A }),
    { ...allocate(1, { ip: A }), holder: 'vm-1' },
    { type: 'bulk', steps: [allocate(1, { ip: A })] },
    { type: 'transaction', steps: [allocate(1, { ip: A })] },
    restore(1),
  ]
  for (const way of ways) {
    const world = worldAfter(t, allocate(1), release(1), report([seen(A)]), way)
    t.match(world.rows.reservation(1), { status: 'converted', discovered: true }, way.type)
    t.equal(world.figures(1), '254 1 0 253')
  }
})

t.test('a discovered router can become the gateway, also of a new network', async t => {
  const subnet = { gateway: A, vlanId: null, location: null, customFields: {} }
  const inner: Command = {
    type: 'subnet.create',
    vrf: 'default',
    cidr: '10.0.0.0/25',
    description: null,
    tags: [],
    subnet,
  }
  for (const command of [gateway(A), inner]) {
    const world = worldAfter(t, report([seen(A), seen(B)]), command)
    t.equal(world.rows.reservation(1)?.status, 'cancelled')
    t.strictSame([verdict(world, A), verdict(world, B)], ['seen', 'unknown'])
  }
})

t.test(
  'in a DHCP range, a router reserves nothing, and only the device gets its lease',
  async t => {
    const world = worldAfter(t, range(1, A, C), serve(1, { rangeIds: [1] }))
    const devices = [
      seen(A, MAC),
      seen(B, null, 'snmp'),
      seen('10.0.0.8', null, 'dhcp'),
      seen('10.0.0.9', null, 'snmp'),
    ]
    t.match(world.result(report(devices)), { reserved: [A, '10.0.0.9'] })
    t.strictSame(world.rows.sightings.discoveredWithMac(1, MAC, 9), [at(A).value])
    t.equal(world.refusal(lease(2, A)).code, 'address-taken')
    world.result(lease(1, A))
    t.strictSame(actions(world), ['allocation.created', 'reservation.converted'])
  },
)

t.test('only news is worth recording', async t => {
  const world = worldAfter(t, report([seen(A, MAC), seen(B, null, 'dhcp')]))
  const isWorth = (ip: string, mac: string | null, source: SightingSource = 'ping', laterMs = 0) =>
    isWorthRecording(world.ledger, 1, { address: at(ip), mac, source }, world.timeMs + laterMs)
  const old = [
    isWorth(A, MAC, 'ping', HOUR_MS),
    isWorth(A, null),
    isWorth(B, null, 'dhcp'),
    isWorth('10.9.0.1', MAC),
  ]
  t.strictSame(old, [false, false, false, false])
  const news = [
    isWorth(A, MAC, 'ping', HOUR_MS + 1),
    isWorth(A, OTHER_MAC),
    isWorth(B, null),
    isWorth(C, null, 'dhcp'),
  ]
  t.strictSame(news, [true, true, true, true])
})

t.test('another MAC counts only if it was seen since the allocation', async t => {
  const world = worldAfter(t, report([seen(A, MAC), seen(B, MAC)]))
  world.timeMs += 1000
  for (const ip of [A, B]) world.result(withMac(2, ip))
  t.equal(verdict(world, A), 'seen')
  world.result(report([seen(A, MAC), seen(B)]))
  t.strictSame([verdict(world, A), verdict(world, B)], ['other-mac', 'seen'])
  world.result(setHost(world.rows.lastId('allocation') - 1, { otherMacs: [MAC] }))
  t.equal(verdict(world, A), 'seen', 'a further MAC is no conflict')
})

t.test('a day of scans without an answer is silence, and frees what was discovered', async t => {
  const world = worldAfter(t, allocate(1), report([seen(B), seen(C)], ['10.0.0.0/16']))
  world.timeMs += DAY_MS
  world.result(report([seen(C)], [CIDR]))
  world.timeMs += 1
  world.result(report([], ['10.0.0.0/25']))
  t.strictSame([verdict(world, A), isSweepDue(world.ledger, world.timeMs)], [null, false])
  world.result(report([], [CIDR]))
  t.strictSame([verdict(world, A), isSweepDue(world.ledger, world.timeMs)], ['silent', true])
  t.strictSame(world.result(SWEEP), { type: 'slice', rows: 1, more: false })
  t.strictSame([verdict(world, B), verdict(world, C)], [null, 'unknown'])
})

t.test('a stopped scanner silences nothing, even when its sightings go', async t => {
  const world = worldAfter(t, allocate(1), report([], [CIDR]))
  world.timeMs += 2 * DAY_MS
  world.result(report([seen(A), seen(B)], [CIDR]))
  world.timeMs += 90 * DAY_MS + 1
  t.match(world.result(SWEEP), { rows: 2 })
  t.strictSame([verdict(world, A), verdict(world, B)], [null, 'unknown'])
  t.equal(isSweepDue(world.ledger, world.timeMs), false)
})

t.test('forgetting takes slices, and spares inner networks', async t => {
  const devices = Array.from({ length: 200 }, (_, n) => seen(`10.0.0.${n + 1}`))
  const world = worldAfter(t, network('10.0.0.8/29'), report(devices, [CIDR]))
  t.strictSame(world.result(forget(1)), { type: 'slice', rows: 250, more: true })
  t.strictSame(world.result(forget(1)), { type: 'slice', rows: 2 * 192 - 250, more: false })
  t.equal(world.rows.sightings.seenBefore(world.timeMs + 1, 99).length, 8)
  t.strictSame(
    world.rows.scans.all().map(({ networkId }) => networkId),
    [2],
  )
  world.result(deleteNetwork(1))
})

t.test('a reshaped network keeps its devices, and is scanned anew', async t => {
  for (const command of [resize(1, '10.0.0.0/22'), split(1, 25), merge(1, 2), move(1, 'other')]) {
    const world = worldAfter(
      t,
      network('10.0.1.0/24'),
      vrf('other'),
      report([seen(A)], [CIDR]),
      command,
    )
    const vrfId = command.type === 'network.move' ? 2 : 1
    t.match(world.rows.reservation(1), { status: 'active', vrfId }, command.type)
    t.ok(world.rows.sightings.at(vrfId, at(A)))
    t.strictSame(world.rows.scans.all(), [])
  }
})

t.test('a scan goes with its network, and sightings with their VRF', async t => {
  const world = worldAfter(
    t,
    vrf('other'),
    network(CIDR, { vrf: 'other' }),
    report([seen(A, null, 'dhcp')], [CIDR], 'other'),
  )
  world.result(deleteNetwork(2))
  world.result({ type: 'vrf.delete', id: 2, ifRevision: null })
  t.strictSame([world.rows.scans.all(), world.rows.sightings.at(2, at(A))], [[], null])
})

t.test('a clock correction silences nothing, and leaves no sighting in the future', async t => {
  for (const byMs of [3 * DAY_MS, -3 * DAY_MS]) {
    const world = worldAfter(t, report([seen(B)], [CIDR]))
    world.result({ type: 'clock.set', how: 'clocks', byMs, corrections: 0 })
    world.result(allocate(1))
    world.result(report([], [CIDR]))
    t.match(world.result(SWEEP), { rows: 0 })
    t.equal(verdict(world, A), null)
    t.equal(world.rows.sightings.at(1, at(B))?.seenMs, world.timeMs + Math.min(0, byMs))
  }
})

t.test('recording needs `manage`, and a hidden network counts like none', async t => {
  const world = worldOfMembers()
  const plan = [network(CIDR), network('10.1.0.0/24'), network('10.2.0.0/24')]
  const grants = [
    grant(MIA, 'manage', CIDR),
    grant(MIA, 'manage', '10.2.0.0/24', { addressesMax: 5 }),
    grant(MAX, 'allocate', CIDR),
  ]
  for (const command of [...plan, ...grants]) world.result(command)
  const mia = new Caller(world, MIA)
  const command = report(
    [A, '10.1.0.1', '10.2.0.1', '10.3.0.1'].map(ip => seen(ip)),
    ['10.0.0.0/8'],
  )
  t.match(mia.run(command), { result: { recorded: 1, reserved: [A], ignored: 3 } })
  t.strictSame(
    world.rows.scans.all().map(({ networkId }) => networkId),
    [1],
  )
  t.match(mia.tries(forget(2)), /^network-not-found/)
  t.match(mia.tries(SWEEP), /^not-permitted/)
  t.match(new Caller(world, JOE).tries(command), /^not-permitted/)
  for (const refused of [command, forget(1)])
    t.match(new Caller(world, MAX).tries(refused), /^not-granted manage/)
})

t.test(
  'whoever may allocate takes or cancels a discovered address, within their limits',
  async t => {
    const world = worldOfMembers()
    const devices = [A, B, C, '10.0.0.4'].map(ip => seen(ip))
    for (const command of [
      network(CIDR),
      grant(MAX, 'allocate', CIDR, { ownOnly: true, addressesMax: 1 }),
      report(devices),
    ])
      world.result(command)
    const max = new Caller(world, MAX)
    const target = (id: number) => ({ id, ifRevision: null })
    const host = { hostname: 'b', description: null, tags: [], facts: {} }
    t.equal(max.tries(allocate(1, { ip: A })), 'ok')
    t.match(max.tries(allocate(1, { ip: B })), /^grant-limit addresses_max/)
    t.match(
      max.tries({ type: 'reservation.convert', ...target(2), to: { host } }),
      /^grant-limit addresses_max/,
    )
    t.match(
      max.tries({ type: 'reservation.update', ...target(2), set: { reason: 'mine' } }),
      /^reservation-not-yours/,
    )
    t.equal(max.tries({ type: 'reservation.cancel', ...target(3), reason: null }), 'ok')
    t.equal(max.tries({ type: 'reservation.drop', networkId: 1, ip: '10.0.0.4' }), 'ok')
    world.result({ type: 'reservation.convert', ...target(2), to: { host } })
  },
)
