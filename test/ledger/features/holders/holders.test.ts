// Holders: asking again, sharing, letting go, lists and clean-ups, and what grants allow of them.

import {
  type Command,
  commandVersionOf,
  HOLDER_VERSION,
  HOLDERS_MAX,
  type HolderFilter,
  holderCursor,
  isShared,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MAX, MIA, worldOfMembers } from '../../granted.js'
import { keep, letGo, take, takeNetwork } from '../../holder-commands.js'
import { range } from '../../range-commands.js'
import {
  allocate,
  block,
  deletePool,
  expire,
  HOUR_MS,
  number,
  numberPool,
  pool,
  release,
  restore,
  sweep,
  type World,
} from '../../world.js'

const SHARED = { facts: { shared: true } }
const VIP = { ip: '10.1.0.50' }
const printers = range(2, '10.1.0.100', '10.1.0.109')

/** Networks: 1 is 10.0.0.0/8, 2 is 10.1.0.0/24, 3 is 10.2.0.0/24 and 4 the pool `links`. */
function planned(...commands: Command[]): World {
  const world = worldOfMembers()
  for (const cidr of ['10.0.0.0/8', '10.1.0.0/24', '10.2.0.0/24']) world.network(cidr)
  for (const command of [pool('links', '172.16.0.0/16'), numberPool('rts'), ...commands])
    world.result(command)
  return world
}

function listed(world: World, filter: HolderFilter = {}): string[] {
  const entries = world.ledger.holderPage(filter, { after: null, limit: 5000 })
  return entries.map(({ name, kind, placeId }) => `${name} ${kind} ${placeId}`)
}

function released(count: number) {
  return { type: 'holders', released: count, next: null }
}

t.test('asking again gives the same and writes no history; asking for more is refused', async t => {
  const inVrf = (address: string) => ({ vrf: 'default', address, outside: false })
  const rt = (value: string | null) => ({ ...number('rts', value), holder: 'a' })
  const link = (length: number) => block('links', length, { holder: 'a' })
  const run = (last: string) => take('a', 2, { first: '10.1.0.5', last })
  const cases: [first: Command, other: Command, value: string][] = [
    [take('a', 2), take('a', 2, { count: 2 }), '10.1.0.1'],
    [take('a', 2), take('a', 0, { rangeId: 1 }), '10.1.0.1'],
    [take('a', 2), take('a', 2, { prefixLength: 32 }), '10.1.0.1'],
    [take('a', 2, VIP), take('a', 2, { ip: '10.1.0.51' }), '10.1.0.50'],
    [take('a', 0, inVrf('10.1.0.7')), take('a', 0, inVrf('10.1.0.8')), '10.1.0.7'],
    [take('a', 0, { rangeId: 1 }), take('a', 2, VIP), '10.1.0.100'],
    [take('a', 2, { count: 2 }), take('a', 2, { ip: '10.1.0.1' }), '10.1.0.1-10.1.0.2'],
    [run('10.1.0.6'), run('10.1.0.7'), '10.1.0.5-10.1.0.6'],
    [take('a', 2, { prefixLength: 30 }), take('a', 2, { count: 4 }), '10.1.0.4/30'],
    [link(30), link(29), '172.16.0.0/30'],
    [takeNetwork('a', 1, 24), takeNetwork('a', 1, 25), '10.0.0.0/24'],
    [rt(null), rt('65000:5'), '65000:0'],
  ]
  for (const [command, other, value] of cases) {
    const world = planned(printers)
    const first = world.result(command)
    t.equal(commandVersionOf(command), HOLDER_VERSION)
    t.notOk(first.repeated, value)
    t.match(world.lastChanges(), [{ after: { holders: ['a'] } }])
    world.ledger = world.reopened()
    t.strictSame(world.result(command), { ...first, repeated: true }, value)
    t.strictSame(world.lastChanges(), [])
    t.strictSame(world.refusal(other), { code: 'holder-differs', name: 'a', value })
    t.strictSame(world.result(letGo('a')), released(1))
    t.strictSame(listed(world), [])
    t.notOk(world.result(other).repeated, 'the name is free again')
  }
})

t.test('a TTL renews; expiry and release end the holder, and a restore brings it back', async t => {
  const world = planned()
  const lease = take('a', 2, { count: 1 }, { ttlMs: HOUR_MS })
  const { id } = world.allocation(lease)
  world.timeMs += 1000
  t.equal(world.allocation(lease).expiresMs, world.timeMs + HOUR_MS)
  t.match(world.lastChanges(), [{ action: 'allocation.renewed' }])
  t.equal(world.allocation(take('a', 2)).expiresMs, world.timeMs + HOUR_MS)
  world.timeMs += HOUR_MS
  world.result(expire())
  t.strictSame(listed(world), [])
  world.result(restore(id, { ttlMs: null }))
  t.strictSame(listed(world), ['a allocation 2'])
  world.result(release(id))
  t.strictSame(listed(world), [])
})

t.test('a name is unique in each network, and follows its address inwards', async t => {
  const world = planned(take('a', 2), take('a', 3))
  const taken = world.revision - 1
  const inner = world.network('10.1.0.0/25')
  t.match(world.ledger.holderPage({ networkId: 2 }, { after: null, limit: 9 }), [
    { networkId: inner.id, revision: taken },
  ])
  t.match(world.result(take('a', 2)), { repeated: true, allocation: { networkId: inner.id } })
  t.strictSame(world.result(letGo('a', { networkId: 2 })), released(1))
  t.strictSame(listed(world), ['a allocation 3'])

  const child = world.network(takeNetwork('p', 1, 24))
  const grandchild = world.network(takeNetwork('p', child.id, 26))
  t.equal(world.network(takeNetwork('p', 1, 24)).id, child.id)
  t.equal(world.network(takeNetwork('p', child.id, 26)).id, grandchild.id)
  world.network('10.0.0.0/16')
  t.equal(world.network(takeNetwork('p', 1, 24)).id, child.id)
})

t.test('a shared address takes 64 holders, and goes with the last', async t => {
  const world = planned(take('plain', 3), take('h0', 2, VIP, { ...SHARED, ttlMs: 2 * HOUR_MS }))
  const set = (id: number, shared: boolean) =>
    ({ type: 'allocation.update', id, ifRevision: null, set: { shared } }) as const
  t.equal(world.refusal(take('b', 3, { ip: '10.2.0.1' })).code, 'address-taken')
  t.equal(world.refusal(allocate(2, VIP)).code, 'address-taken')
  t.match(world.refusal(take('b', 3, { count: 2 }, SHARED)), { code: 'invalid', field: 'shared' })
  t.ok(isShared(world.allocation(set(1, true))))
  t.match(world.lastChanges(), [{ after: { shared: true } }])
  t.notOk('shared' in (world.allocation(set(1, false)).details ?? {}))

  const joining = take('h1', 2, VIP, { ttlMs: HOUR_MS })
  t.notOk(world.result(joining).repeated)
  t.match(world.result(joining), {
    repeated: true,
    allocation: { holders: ['h0', 'h1'], expiresMs: world.timeMs + 2 * HOUR_MS },
  })
  t.match(world.refusal(set(2, false)), { code: 'invalid', field: 'shared' })
  for (let n = 2; n < HOLDERS_MAX; n++) world.result(take(`h${n}`, 2, VIP))
  t.strictSame(world.refusal(take('x', 2, VIP)), { code: 'too-many-holders', ...VIP, max: 64 })
  t.strictSame(world.result(letGo('h0', { ip: '10.1.0.51' })), released(0))
  t.strictSame(world.result(letGo('h0', VIP)), released(1))
  t.strictSame(world.result(keep('h', world.revision, { keep: ['h7'] })), released(62))
  t.strictSame(world.rows.allocation(2)?.holders, ['h7'])
  t.equal(world.figures(2), '254 1 0 253')
  world.result(letGo('h7'))
  t.equal(world.figures(2), '254 0 0 254')
})

t.test('bad names are refused for every kind', async t => {
  const world = planned()
  for (const holder of ['', 'a\nb', '\ud800', 'é'.repeat(257), 'dhcp/aa'])
    for (const command of [
      take(holder, 2),
      takeNetwork(holder, 1, 24),
      block('links', 30, { holder }),
      { ...number('rts'), holder },
    ])
      t.match(world.refusal(command), { code: 'invalid', field: 'holder' }, JSON.stringify(command))
  t.ok(world.run(take('é'.repeat(256), 2)).ok)
  const named = { ...takeNetwork('a', 1, 24), place: { cidr: '10.9.0.0/24' } }
  t.match(world.refusal(named), { code: 'invalid', field: 'holder' })
  t.match(world.refusal(keep('', 1)), { field: 'prefix' })
  t.match(world.refusal(keep('a', world.revision + 1)), { field: 'revision' })
  t.match(world.refusal(keep('a', 1, { after: 'nonsense' })), { field: 'after' })
  t.equal(world.refusal(letGo('a', { networkId: 99 })).code, 'network-not-found')
  t.equal(world.refusal(letGo('a', { pool: 'none' })).code, 'pool-not-found')
})

t.test('letting go takes the inner things first, and all or nothing', async t => {
  const world = planned(takeNetwork('p', 1, 24), take('p', 5), allocate(5))
  for (const command of [{ ...number('rts'), holder: 'p' }, block('links', 30, { holder: 'p' })])
    world.result(command)
  const all = ['p allocation 4', 'p allocation 5', 'p network 5', 'p number 1']
  t.equal(world.refusal(letGo('p')).code, 'network-in-use')
  t.strictSame(listed(world), all)
  const steps = [letGo('p', { pool: 'rts' }), take('q', 2), take('q', 2, VIP)]
  t.match(world.refusal({ type: 'transaction', steps }), { step: 2 })
  t.strictSame(listed(world), all)
  t.strictSame(world.result(letGo('p', { pool: 'links' })), released(1))
  world.result(release(2))
  t.strictSame(world.result(letGo('p')), released(3))
  t.equal(world.ledger.network(5), null)
  t.strictSame(world.result(letGo('p')), released(0))
})

t.test('a clean-up spares what is kept, newer, elsewhere or in use', async t => {
  const world = planned(take('h/1', 2), take('h/2', 2), take('h/3', 3), take('i/1', 2))
  world.result(takeNetwork('h/0', 2, 28))
  world.result(allocate(5))
  const read = world.revision
  world.result(take('h/4', 2))
  t.strictSame(world.result(keep('h/', read, { keep: ['h/2'], networkIds: [2] })), released(1))
  t.strictSame(listed(world, { prefix: 'h/' }), [
    'h/0 network 5',
    'h/2 allocation 2',
    'h/3 allocation 3',
    'h/4 allocation 2',
  ])
})

t.test('lists and clean-ups go in pages, and a deleted pool has no holders', async t => {
  const world = planned()
  for (let n = 0; n < 1100; n++) {
    world.result(take(`a/${n}`, 1))
    world.result(block('links', 32, { holder: `b/${n}` }))
  }
  const [, second] = world.ledger.holderPage({ prefix: 'a/' }, { after: null, limit: 2 })
  const after = second === undefined ? null : holderCursor(second)
  t.match(world.ledger.holderPage({ prefix: 'a/' }, { after, limit: 1 }), [{ name: 'a/10' }])
  t.strictSame(listed(world, { name: 'a/10' }), ['a/10 allocation 1'])
  const read = world.revision
  const first = world.result(keep('a/', read))
  t.match(first, { released: 1000 })
  const next = first.type === 'holders' ? first.next : null
  t.strictSame(world.result(keep('a/', read, { after: next })), released(100))
  world.result(deletePool('links'))
  t.strictSame(listed(world), [])
  t.strictSame(world.result(keep('b/', read)), released(0))
  world.result(sweep())
  t.strictSame(world.rows.holders.named('b/1099', 'allocation', null), [])
})

t.test('own_only keeps users apart, and a repeat counts towards no limit', async t => {
  const world = planned(
    grant(MIA, 'allocate', '10.1.0.0/16', { ownOnly: true, addressesMax: 1 }),
    grant(MAX, 'allocate', '10.1.0.0/16'),
    take('hidden', 3),
    takeNetwork('net', 2, 28),
  )
  const [mia, max] = [new Caller(world, MIA), new Caller(world, MAX)]
  t.equal(max.tries(take('max', 2, VIP, SHARED)), 'ok')
  for (const _time of [1, 2]) t.equal(mia.tries(take('mia', 2)), 'ok')
  t.match(mia.tries(take('more', 2)), /^grant-limit addresses_max/)
  t.equal(mia.tries(take('max', 2)), 'holder-taken max 10.1.0.50')
  t.equal(mia.tries(take('join', 2, VIP)), 'holder-taken join 10.1.0.50')
  t.equal(mia.tries(letGo('max')), 'holder-taken max 10.1.0.50')
  t.equal(max.tries(letGo('net')), 'not-granted manage 10.1.0.0/28')
  t.equal(max.tries(letGo('hidden', { networkId: 3 })), 'network-not-found 3')
  t.equal(max.tries(letGo('hidden')), 'ok')
  t.equal(mia.tries(keep('m', world.revision)), 'ok')
  t.strictSame(listed(world), ['hidden allocation 3', 'max allocation 2', 'net network 5'])
})

t.test("own_only refuses another user's network and number", async t => {
  const rt = { ...number('rts'), holder: 'a' }
  const world = planned(
    grant(MIA, 'manage', '10.1.0.0/16', { ownOnly: true }),
    grant(MIA, 'allocate', { kind: 'number-pool', id: 1, cidr: null }, { ownOnly: true }),
    takeNetwork('a', 2, 28),
    rt,
  )
  const mia = new Caller(world, MIA)
  t.equal(mia.tries(takeNetwork('a', 2, 28)), 'holder-taken a 10.1.0.0/28')
  t.equal(mia.tries(rt), 'holder-taken a 65000:0')
})

t.test('a holder that has a number cannot ask for another of the pool', async t => {
  const rt = { ...number('rts'), holder: 'a' }
  const world = planned(rt)
  const refusal = { code: 'holder-differs', name: 'a', value: '65000:0' }
  t.strictSame(world.refusal({ ...rt, value: '65000:1' }), refusal)
})
