// A holder's request finds the same resource after the plan has changed, and protects the holder from a clean-up.

import { type Command, HOLDER_REQUEST_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { Caller, grant, MIA, worldOfMembers } from '../../granted.js'
import { keep, letGo, take, takeNetwork } from '../../holder-commands.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import { block, HOUR_MS, network, number, numberPool, pool, World } from '../../world.js'

const UPPER = { ip: '10.0.0.200' }
const BEFORE = HOLDER_REQUEST_VERSION - 1

function worldOf(...commands: Command[]): World {
  const world = new World()
  for (const command of commands) world.result(command)
  return world
}

function upgrade(world: World): void {
  world.apply(world.request(vrf('upgraded'), { version: HOLDER_REQUEST_VERSION }))
}

function moveHost(id: number, networkId: number): Command {
  const others = { ifRevision: null, ip: null, vrf: null, rangeId: null }
  return { type: 'allocation.move', id, networkId, ...others }
}

function among(holder: string, ...ids: number[]): Command {
  return take(holder, 0, { count: 1 }, { among: { ids, filter: null } })
}

t.test('a clean-up keeps a holder that repeated its request after the revision', async t => {
  const requests = [
    take('h/a', 1),
    among('h/a', 1),
    takeNetwork('h/a', 1, 28),
    block('links', 30, { holder: 'h/a' }),
    { ...number('rts'), holder: 'h/a' },
  ]
  const inTransaction = { type: 'transaction', steps: requests } as Command
  for (const command of [...requests, inTransaction])
    for (const idempotency of [null, { scopeHash: 's', requestHash: 'r' }]) {
      const world = worldOf(network('10.0.0.0/24'), pool('links', '10.1.0.0/24'), numberPool('rts'))
      const send = () => t.ok(world.run(command, idempotency).ok)
      send()
      const read = world.revision
      send()
      world.ledger = world.reopened()
      t.match(world.result(keep('h/', read)), { released: 0 }, command.type)
      t.notMatch(world.result(keep('h/', world.revision)), { released: 0 })
    }
})

t.test('a request finds its address wherever that has gone', async t => {
  const cases: Record<string, readonly Command[]> = {
    split: [split(1, 25)],
    'two splits': [split(1, 25), split(3, 26)],
    adoption: [network('10.0.0.192/26')],
    'adoption and another VRF': [network('10.0.0.192/26'), vrf('red'), move(3, 'red')],
    merge: [merge(2, 1)],
    'a moved host': [moveHost(1, 2)],
  }
  for (const [name, changes] of Object.entries(cases))
    for (const first of [HOLDER_REQUEST_VERSION, BEFORE]) {
      const world = new World(true, first)
      for (const command of [network('10.0.0.0/24'), network('10.0.1.0/24'), take('a', 1, UPPER)])
        world.result(command)
      upgrade(world)
      for (const change of changes) world.result(change)
      world.ledger = world.reopened()
      t.ok(world.result(take('a', 1)).repeated, name)
      if (name !== 'merge') t.ok(world.result(among('a', 1)).repeated, name)
    }
})

t.test('a holder has one resource in each of two nested networks, in either order', async t => {
  const requests = [take, among, (name: string, id: number) => takeNetwork(name, id, 28)]
  for (const request of requests)
    for (const ids of [
      [1, 2],
      [2, 1],
    ]) {
      const world = worldOf(network('10.0.0.0/16'), network('10.0.5.0/24'))
      const first = ids.map(id => world.result(request('a', id)))
      for (const [index, id] of ids.entries()) {
        t.notOk(first[index]?.repeated)
        t.same(world.result(request('a', id)), { ...first[index], repeated: true })
      }
    }
})

t.test('an address that was adopted before the upgrade is found through both networks', async t => {
  const world = new World(true, BEFORE)
  for (const command of [network('10.0.0.0/24'), take('a', 1, UPPER), network('10.0.0.192/26')])
    world.result(command)
  upgrade(world)
  for (const id of [2, 1]) t.ok(world.result(take('a', id)).repeated)
})

t.test('a request finds its subnet after that or its parent was reshaped', async t => {
  const request = takeNetwork('a', 1, 25)
  const cases: Record<string, readonly [change: Command, id: number]> = {
    resize: [resize(3, '10.0.1.0/24'), 3],
    split: [split(3, 26), 3],
    'split of the parent': [split(1, 24), 3],
    merge: [merge(4, 3), 4],
    move: [move(3, 'red'), 3],
  }
  for (const [name, [change, id]] of Object.entries(cases))
    for (const first of [HOLDER_REQUEST_VERSION, BEFORE]) {
      const world = new World(true, first)
      const others = [network('10.0.0.0/22'), network('10.0.0.0/24')]
      for (const command of [...others, request, vrf('red')]) world.result(command)
      upgrade(world)
      if (name === 'merge') world.result(network('10.0.1.128/25'))
      if (name === 'split of the parent') world.result(resize(2, '10.0.0.0/25'))
      world.result(change)
      t.match(world.result(request), { repeated: true, network: { id } }, name)
    }
})

t.test('a merge keeps one holder, and never gives a parent the holder of its child', async t => {
  const world = worldOf(network('10.0.0.0/16'), takeNetwork('a', 1, 24), takeNetwork('b', 1, 24))
  t.match(world.refusal(merge(2, 3)), { code: 'invalid', field: 'with' })
  t.equal(world.network(merge(1, 2)).holders, undefined)
})

t.test('a grant for the requested network does not reach what has left it', async t => {
  const world = worldOfMembers()
  const plan = [network('10.0.0.0/24'), network('10.0.1.0/24'), vrf('red')]
  for (const command of [...plan, grant(MIA, 'manage', '10.0.0.0/24')]) world.result(command)
  const mia = new Caller(world, MIA)
  const requests = [take('a', 1, UPPER), takeNetwork('a', 1, 28)]
  for (const request of requests) t.equal(mia.tries(request), 'ok')
  for (const change of [moveHost(1, 2), move(3, 'red')]) world.result(change)
  for (const request of requests) {
    t.not(mia.tries(request), 'ok')
    t.notMatch(mia.tries(request), /10\.0\.1\.|\/28/)
  }
})

t.test('a repeat removes the expiry only if it says so', async t => {
  const world = worldOf(network('10.0.0.0/24'), pool('links', '10.1.0.0/24'))
  for (const request of [take('a', 1), block('links', 30, { holder: 'a' })]) {
    world.result({ ...request, ttlMs: HOUR_MS } as Command)
    t.match(world.result(request), { allocation: { expiresMs: world.timeMs + HOUR_MS } })
    t.has(world.result({ ...request, permanent: true } as Command), {
      allocation: { expiresMs: null },
    })
  }
})

t.test('a shared lease starts again when its last permanent holder leaves', async t => {
  const join = (name: string, ttlMs: number | null) =>
    take(name, 1, UPPER, { ttlMs, facts: { shared: true } })
  const forGood: Command = { type: 'allocation.renew', id: 1, ifRevision: null, ttlMs: null }
  const cases: readonly (readonly [meanwhile: readonly Command[], leftMs: number | null])[] = [
    [[], HOUR_MS],
    [[join('lease', 2 * HOUR_MS)], 2 * HOUR_MS],
    [[join('other', 3 * HOUR_MS)], 3 * HOUR_MS],
    [[join('fixed', 5 * HOUR_MS)], HOUR_MS],
    [[join('other', null)], null],
    [[{ ...join('lease', null), permanent: true }], null],
    [[forGood], null],
  ]
  for (const [meanwhile, leftMs] of cases) {
    const world = worldOf(network('10.0.0.0/24'), join('lease', HOUR_MS), join('fixed', null))
    world.timeMs += 24 * HOUR_MS
    for (const command of meanwhile) world.result(command)
    world.result(letGo('fixed'))
    t.equal(world.rows.allocation(1)?.expiresMs, leftMs && world.timeMs + leftMs)
  }
})
