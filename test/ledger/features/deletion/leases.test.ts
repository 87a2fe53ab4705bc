// Deleting a site whose addresses DHCP clients may still use, and undoing that.
import { isoTime } from '../../../../src/ledger/declarations/iso-time.js'
import type { Command } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { deleteSite, deleteWithContents, forced, undoDeletion } from '../../deletion-commands.js'
import { client, lease, promise, withMac } from '../../dhcp-commands.js'
import { setScope } from '../../dhcp-scopes.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { range } from '../../range-commands.js'
import { allocate, expire, HOUR_MS, network, release, World } from '../../world.js'
import { zone } from '../../zone-commands.js'

const BONN = { tags: ['site=bonn'] }
const [STATIC, LEASED, HELD] = ['10.0.0.7', '10.0.0.100', '10.0.0.101']
const LEASE_ID = 3
const DISABLE = setScope(1, [1], { enabled: false })

/** Network 1 is Bonn's, inside network 2. It has a static client, a lease, and a released lease that is on hold. */
function bonn(world = worldOfMembers()): World {
  for (const command of [
    network('10.0.0.0/24', BONN),
    network('10.0.0.0/8'),
    range(1, '10.0.0.100', '10.0.0.119'),
    setScope(1, [1]),
    withMac(7, STATIC),
    promise(2, 7, 7200),
    lease(1, LEASED, { hostname: 'laptop' }),
    lease(2, HELD),
    release(4),
  ])
    world.result(command)
  return world
}

/** @returns the command that undoes the deletion */
function close(world: World): Command {
  world.result(DISABLE)
  world.result(forced(deleteSite('bonn')))
  return undoDeletion(world.revision)
}

function leaseCount(world: World): number {
  const refusal = world.refusal(deleteSite('bonn'))
  return refusal.code === 'lease-in-the-way' ? (refusal.leases?.count ?? 0) : 0
}

t.test('the refusal lists the leases and the scopes that are still enabled', async t => {
  const world = bonn()
  const refusal = world.refusal(deleteSite('bonn'))
  t.has(refusal, {
    code: 'lease-in-the-way',
    ip: LEASED,
    leases: {
      count: 3,
      first: [{ ip: STATIC, mac: client(7).mac }, { ip: LEASED, hostname: 'laptop' }, { ip: HELD }],
      until: isoTime(world.rows.allocation(2)?.details?.promises?.[0]?.untilMs ?? 0),
    },
    scopes: { count: 1, first: ['10.0.0.0/24'] },
  })
  t.strictSame(world.refusal(forced(deleteWithContents(1))), {
    code: 'scope-enabled',
    scopes: { count: 1, first: ['10.0.0.0/24'] },
  })
  for (let n = 10; n < 19; n++) world.result(lease(n, `10.0.0.1${n}`))
  world.result(DISABLE)
  t.match(world.refusal(deleteSite('bonn')), {
    leases: { count: 12, first: { length: 10 } },
    scopes: { count: 0 },
  })
})

t.test('under command version 19, the refusal names only one lease', async t => {
  const refusal = bonn(new World(true, 19)).refusal(deleteSite('bonn'))
  t.strictSame(Object.keys(refusal), ['code', 'cidr', 'ip', 'until'])
})

t.test('force frees the addresses, and the undo protects them again', async t => {
  const world = bonn()
  const before = world.rows.allocations()
  world.result(DISABLE)
  const outcome = world.run(forced(deleteSite('bonn')))
  t.has(outcome, {
    warnings: [{ code: 'leases-ended', addresses: `${STATIC}, ${LEASED}, ${HELD}` }],
  })
  const undo = undoDeletion(outcome.revision)
  for (const ip of [STATIC, LEASED, HELD]) {
    const { id } = world.allocation(allocate(2, { ip }))
    t.has(world.refusal(undo), { code: 'taken-since-deletion', taken: ip })
    world.result(release(id))
  }
  world.timeMs += HOUR_MS / 2
  world.result(undo)
  for (const old of before)
    t.strictSame({ ...world.rows.allocation(old.id), revision: old.revision }, old)
  t.equal(leaseCount(world), 3)
  world.result(setScope(1, [1], { enabled: true }))
  for (const ip of [LEASED, HELD]) t.equal(world.refusal(lease(9, ip)).code, 'address-taken')
  t.equal(world.allocation(lease(1, LEASED)).id, LEASE_ID, 'the client renews the same lease')
})

t.test('a lease that ran out while it was deleted expires after the undo', async t => {
  const world = bonn()
  const undo = close(world)
  world.timeMs += 1.5 * HOUR_MS
  for (const command of [expire(), undo, expire()]) world.result(command)
  t.equal(world.rows.allocation(LEASE_ID)?.status, 'expired')
  t.equal(leaseCount(world), 1, 'the static client has two hours')
})

t.test('a deleted lease follows a clock correction or an outage', async t => {
  for (const how of ['clocks', 'standstill'] as const) {
    const world = bonn()
    const endMs = Number(world.rows.allocation(LEASE_ID)?.expiresMs)
    const undo = close(world)
    const byMs = 5 * HOUR_MS
    if (how === 'standstill') world.timeMs += byMs
    world.result({ type: 'clock.set', how, byMs, corrections: 0 })
    world.result(undo)
    t.equal(world.rows.allocation(LEASE_ID)?.expiresMs, endMs + byMs, how)
  }
})

t.test('a lease returns without its name if another host has taken that', async t => {
  const world = bonn()
  world.result(zone('corp.example', { networks: ['10.0.0.0/8'] }))
  const undo = close(world)
  world.result({ ...allocate(2, { ip: '10.9.0.1' }), hostname: 'laptop' })
  world.result(undo)
  t.has(world.rows.allocation(LEASE_ID), { status: 'allocated', hostname: null })
})

t.test(
  'a static address keeps its name, so the undo waits until no other host has that',
  async t => {
    const world = bonn()
    world.result(zone('corp.example', { networks: ['10.0.0.0/8'] }))
    const { id } = world.allocation(withMac(9, HELD, { hostname: 'pc9', force: true }))
    world.result(setScope(1, [1], { enabled: false, dnsServers: [HELD] }))
    world.result(forced(deleteWithContents(1)))
    const undo = undoDeletion(world.revision)
    const other = world.allocation(allocate(2, { ip: '10.9.0.1' }, { hostname: 'pc9' }))
    t.has(world.refusal(undo), { code: 'value-reassigned', owner: 'pc9 (10.9.0.1)' })
    world.result({
      type: 'allocation.update',
      id: other.id,
      ifRevision: null,
      set: { hostname: 'b' },
    })
    world.result(undo)
    t.has(world.rows.allocation(id), { status: 'allocated', hostname: 'pc9' })
  },
)

t.test('the undo restores a static address whose MAC has several leases', async t => {
  const world = bonn()
  for (const n of [5, 6]) world.result(lease(7, `10.0.0.10${n}`, { key: `ff0${n}` }))
  world.result(close(world))
  t.equal(leaseCount(world), 5)
})

t.test('a member sees the leases and may force only if she manages all networks', async t => {
  const world = bonn()
  const mia = new Caller(world, MIA)
  world.result(DISABLE)
  world.result(network('10.5.0.0/24', BONN))
  world.result(grant(MIA, 'manage', '10.5.0.0/24'))
  for (const command of [deleteSite('bonn'), forced(deleteSite('bonn'))])
    t.equal(mia.tries(command), 'not-granted manage every network of the site bonn')
  world.result(grant(MIA, 'manage', '10.0.0.0/24'))
  t.equal(mia.tries(undoDeletion(mia.run(forced(deleteSite('bonn'))).revision)), 'ok')
  t.equal(leaseCount(world), 3)
})
