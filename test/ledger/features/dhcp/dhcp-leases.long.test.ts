// DHCP leases: who gets which address, quiet renewals, names, and that no end frees an address that a client still uses.
import type { Test } from 'tap'
import {
  type Command,
  conditionsOfClaim,
  type DhcpClient,
  formatAddress,
  HOLDER_BYTES_MAX,
  isDhcpLease,
  leaseHolder,
  ownAddress,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { client, giveUp, lease, serve, stopServing, withMac } from '../../dhcp-commands.js'
import { keep, letGo } from '../../holder-commands.js'
import { mirrorToSqlite } from '../../mirror-to-sqlite.js'
import { range } from '../../range-commands.js'
import {
  allocate,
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
import { record, zone } from '../../zone-commands.js'

const [A, B, C] = ['10.0.0.100', '10.0.0.101', '10.0.0.102']
/** 12 hours, 2 % and 10 s. */
const LEASE_MS = 44_074_000
const IMPORTED = { tags: ['status=dhcp'] }

/** Network 1 holds addresses for 48 hours, and serves range 1 from .100 to .109. */
function served(t: Test, ...more: Command[]): World {
  const world = mirrorToSqlite(t, new World(false))
  world.apply(world.request(GENESIS, { version: 11 }))
  const plan = [network('10.0.0.0/24', { holdHours: 48 }), range(1, A, '10.0.0.109')]
  for (const command of [...plan, serve(1, { rangeIds: [1] }), ...more]) world.result(command)
  return world
}

function own({ ledger, timeMs }: World, who: DhcpClient): string | null {
  const served = ledger.network(1)
  const found = served && ownAddress(ledger, served, who, timeMs)
  return found && formatAddress(4, found.first)
}

t.test('a free address of a range goes to one client, and a client has one', async t => {
  const world = served(t, range(1, '10.0.0.200', '10.0.0.209'))
  t.match(world.allocation(lease(1, A)), {
    expiresMs: START_MS + LEASE_MS,
    holders: ['dhcp/01020000000001'],
    details: { dhcp: true, mac: '02:00:00:00:00:01' },
  })
  t.has(world.lastChanges()[0]?.after, { dhcp: true, expires_at: null })
  const cases: [Command, string][] = [
    [lease(2, A), 'address-taken'],
    [lease(1, A, { key: 'ff01' }), 'address-taken'],
    [lease(1, B), 'holder-differs'],
    [lease(2, '10.0.0.99'), 'invalid'],
    [lease(2, '10.0.0.200'), 'invalid'],
    [lease(2, '::10.0.0.101'), 'invalid'],
    [lease(2, B, { key: 'f' }), 'invalid'],
    [lease(2, B, { mac: 'none' }), 'invalid'],
    [lease(2, B, { networkId: 9 }), 'network-not-found'],
  ]
  for (const [command, code] of cases) t.equal(world.refusal(command).code, code)
  t.equal(world.ledger.plan.dhcpLeaseCount(1), 1)
  world.result(stopServing(1))
  t.equal(world.refusal(lease(1, A)).code, 'invalid')
})

t.test('a long key is hashed, and bytes mean the same as hex', async t => {
  t.equal(leaseHolder(Uint8Array.of(1, 0xab)), leaseHolder('01AB'))
  const [one, other] = [leaseHolder('ab'.repeat(255)), leaseHolder(`${'ab'.repeat(254)}ac`)]
  t.not(one, other)
  t.ok(one.length <= HOLDER_BYTES_MAX && leaseHolder('ab'.repeat(250)).length <= HOLDER_BYTES_MAX)
})

t.test('one MAC cannot have more than 256 leases', async t => {
  const world = new World()
  for (const command of [
    network('10.0.0.0/22'),
    range(1, '10.0.1.0', '10.0.2.9'),
    serve(1, { rangeIds: [1] }),
  ])
    world.result(command)
  for (let n = 0; n < 256; n++) world.result(lease(1, `10.0.1.${n}`, { key: client(n).key }))
  t.match(world.refusal(lease(1, '10.0.2.0', { key: 'ff' })), { field: 'mac' })
})

t.test(
  'own is the lowest static address that has not run out, else the lease in a range',
  async t => {
    const world = served(t, lease(1, A))
    t.strictSame([own(world, client(1)), own(world, { ...client(1), key: 'ff' })], [A, null])
    world.result(withMac(1, '10.0.0.9'))
    world.result(withMac(1, '10.0.0.5', { ttlMs: 1000 }))
    t.equal(own(world, client(1)), '10.0.0.5')
    world.timeMs += 1000
    t.equal(own(world, client(1)), '10.0.0.9')
    world.result(lease(2, B, { key: 'ff' }))
    world.result(serve(1, { rangeIds: [1], ignoreClientId: true }))
    t.equal(own(world, client(2)), B, 'a lease survives the switch to ignoring client ids')
  },
)

t.test('a renewal changes only the expiry, never backwards, and raises no alert', async t => {
  const world = served(t, zone('corp.example', { networks: ['10.0.0.0/24'] }))
  const first = world.allocation(lease(1, A, { hostname: 'pc' }))
  const zones = world.rows.zones.all()
  world.timeMs += 200 * HOUR_MS
  const renewed = world.allocation(lease(1, A, { hostname: 'PC.home' }))
  t.strictSame(renewed, { ...first, expiresMs: world.timeMs + LEASE_MS })
  t.strictSame([world.lastChanges(), world.rows.zones.all()], [[], zones])
  t.strictSame(conditionsOfClaim(renewed, { timeMs: world.timeMs, version: 11 }), [])
  world.result(serve(1, { rangeIds: [1], leaseSeconds: 120 }))
  t.equal(world.allocation(lease(1, A)).expiresMs, world.timeMs + LEASE_MS + 1)
  t.equal(world.refusal(giveUp(renewed)).code, 'invalid', 'a late release')
  const moved = world.allocation(lease(1, A, { mac: client(2).mac }))
  t.hasStrict(moved.details, { mac: client(2).mac })
  t.strictSame(moved.details?.formerMacs, [])
  t.match(world.lastChanges(), [{ action: 'allocation.updated' }])
})

t.test('a name is one valid label that nothing else has in its zone', async t => {
  const world = served(t, lease(1, A, { hostname: 'pc' }), lease(2, B, { hostname: 'pc' }))
  const named = (hostname: string | null) => world.allocation(lease(2, B, { hostname })).hostname
  t.equal(named('pc'), 'pc', 'without a zone, names may repeat')
  world.result(zone('corp.example', { networks: ['10.0.0.0/24'] }))
  world.result(record('www', 'CNAME', 'pc'))
  world.result(allocate(1, { count: 1 }, { hostname: 'DB.corp.example.' }))
  t.equal(named(null), null, 'the old name is checked at each renewal')
  for (const name of [
    'pc',
    'www',
    'db',
    'WPAD',
    'isatap.x',
    '',
    'a b',
    '-a',
    '*',
    'ü',
    'a'.repeat(64),
  ])
    t.equal(named(name), null, name)
  t.strictSame([named('Tv.other.example'), named(null)], ['tv', 'tv'])
  t.equal(world.allocation(lease(3, C, { hostname: 'tv' })).hostname, null)
})

t.test('expiry and release free the address at once, a decline after an hour', async t => {
  const world = served(t)
  const [one, two] = [world.allocation(lease(1, A)), world.allocation(lease(2, B))]
  world.result(lease(3, C))
  t.equal(world.allocation(giveUp(one)).heldUntilMs, null)
  t.equal(world.allocation(giveUp(two, true)).heldUntilMs, START_MS + HOUR_MS)
  t.equal(world.refusal(lease(5, B)).code, 'address-taken')
  for (const id of [2, 3]) t.equal(world.refusal(restore(id)).code, 'lease-over')
  world.timeMs += LEASE_MS
  world.result(expire())
  t.match(world.rows.allocation(4), { status: 'expired', heldUntilMs: null })
  for (const [n, ip] of [A, B, C].entries()) world.result(lease(5 + n, ip))
  t.equal(world.refusal(restore(4, { ttlMs: null })).code, 'address-taken')
})

t.test('any other end holds the address until the time of the client is over', async t => {
  const shrink: Command = { type: 'range.update', id: 1, ifRevision: null, set: { first: B } }
  const ends: Record<string, Command[]> = {
    release: [release(2)],
    bulk: [{ type: 'bulk', steps: [release(2)] }],
    holder: [letGo(leaseHolder(client(1).key))],
    'a new lease after the range shrank': [shrink, lease(1, B), { ...shrink, set: { first: A } }],
    'release of the static address that it became': [renew(2, null), release(2)],
  }
  for (const [name, commands] of Object.entries(ends)) {
    const noHold: Command = {
      type: 'network.update',
      id: 1,
      ifRevision: null,
      set: { holdHours: 0 },
    }
    const world = served(t, noHold, lease(1, A), ...commands)
    world.timeMs += LEASE_MS - 1
    world.result(expire())
    t.equal(world.refusal(lease(2, A)).code, 'address-taken', name)
    world.timeMs += 1
    world.result(expire())
    t.ok(world.run(lease(2, A)).ok, name)
  }
})

t.test('a clean-up of holders passes over leases', async t => {
  const world = served(t, lease(1, A))
  t.match(world.result(keep('d', world.revision)), { released: 0 })
})

t.test('a released lease is restored to its client, unless that has another', async t => {
  const world = served(t, lease(1, A), release(2), restore(2))
  t.equal(own(world, client(1)), A)
  world.result(release(2))
  world.result(lease(1, B))
  t.equal(world.refusal(restore(2)).code, 'holder-taken')
  const restored = world.allocation(restore(2, { ttlMs: 1000 }))
  t.strictSame([isDhcpLease(restored), restored.expiresMs], [false, START_MS + LEASE_MS])
})

t.test('renewed by a user, a lease is static, and lasts at least as long as before', async t => {
  const world = served(t, lease(1, A, { hostname: 'pc' }), lease(2, B))
  for (const set of [{ mac: null }, { mac: client(7).mac }, { shared: true }])
    t.match(world.refusal({ type: 'allocation.update', id: 2, ifRevision: null, set }), {
      reason: /make it static/,
    })
  const fixed = world.allocation(renew(2, null))
  t.match(fixed, { expiresMs: null, hostname: 'pc', details: { mac: client(1).mac } })
  t.strictSame([isDhcpLease(fixed), fixed.holders], [false, undefined])
  const short = world.allocation(renew(3, 1000))
  t.equal(short.expiresMs, START_MS + LEASE_MS)
  t.equal(world.allocation(renew(3, 1000)).expiresMs, short.expiresMs, 'also the second time')
  t.equal(world.refusal(giveUp(short)).code, 'invalid')
})

t.test('a clock correction shifts a lease once, whatever meets it on the way', async t => {
  for (const byMs of [1000 * HOUR_MS, -1000 * HOUR_MS]) {
    const world = served(t, lease(1, A), lease(2, B), lease(3, C))
    world.result({ type: 'clock.set', how: 'clocks', byMs, corrections: 0 })
    world.result(lease(2, B))
    world.result(release(4))
    world.result({ type: 'clock.move', rowsMax: 10 })
    t.strictSame(world.lastChanges(), [])
    const [idle, renewed, released] = [2, 3, 4].map(id => world.rows.allocation(id))
    const endMs = START_MS + byMs + LEASE_MS
    t.strictSame(
      [idle?.expiresMs, renewed?.expiresMs, released?.heldUntilMs],
      [endMs, endMs + 1, endMs],
    )
  }
})

t.test('taking over opens imported scopes, and gives imported leases to their clients', async t => {
  const world = served(
    t,
    allocate(1, { first: '10.0.0.20', last: '10.0.0.29' }, IMPORTED),
    allocate(1, { ip: '10.0.0.40' }, IMPORTED),
    withMac(1, A, { ...IMPORTED, ttlMs: HOUR_MS }),
    withMac(1, B, { ...IMPORTED, ttlMs: 2 * HOUR_MS, hostname: 'pc' }),
    withMac(1, C, { ...IMPORTED, ttlMs: HOUR_MS }),
    withMac(2, '10.0.0.5', IMPORTED),
    withMac(3, '10.0.0.6', { ttlMs: HOUR_MS }),
    allocate(1, { first: '10.0.0.50', last: '10.0.0.59' }, { tags: ['status=dhcp2'] }),
  )
  world.result(serve(1, { rangeIds: [1] }, true))
  t.strictSame(world.lastChanges().find(({ entity }) => entity === 'network')?.after?.dhcp_ranges, [
    '1',
    '2',
    '3',
  ])
  t.equal(world.ledger.plan.dhcpLeaseCount(1), 1)
  for (const id of [4, 6]) t.equal(world.rows.allocation(id)?.heldUntilMs, START_MS + HOUR_MS)
  world.result(serve(1, { rangeIds: [1, 2, 3] }, true))
  t.strictSame(world.lastChanges(), [])
  world.result(lease(4, '10.0.0.40'))

  t.equal(own(world, { ...client(1), key: 'ff01' }), B, 'whatever its client id')
  const { hostname, holders, tags } = world.allocation(lease(1, B, { key: 'ff01' }))
  t.strictSame([hostname, holders, tags], ['pc', ['dhcp/ff01'], []])
  t.equal(own(world, client(1)), null, 'but only once')
})

t.test('many imported leases are taken over in slices', async t => {
  const world = new World()
  world.network('10.0.0.0/22')
  for (let n = 1; n <= 501; n++)
    world.result(withMac(n, `10.0.${n >> 8}.${n & 255}`, { ...IMPORTED, ttlMs: HOUR_MS }))
  t.strictSame(world.result(serve(1, {}, true)), { type: 'slice', rows: 500, more: true })
  t.equal(world.result(serve(1, {}, true)).type, 'network')
  t.equal(world.ledger.plan.dhcpLeaseCount(1), 501)
})
