// Transactions: steps of different kinds applied atomically. A step can refer to the result of an earlier one.
// allocate(), block(), network(), number(), pool() and the like only build commands, which `world` then runs.
// A network id of 0 or an empty string is a placeholder, which the test replaces with a reference to a step.
// world.figures() returns 'total allocated reserved available'.
// world.poolFigures() returns 'total allocated available'.

import type { Command, Refusal, Result, TransactionStep } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import {
  allocate,
  block,
  childNetwork,
  network,
  number,
  numberPool,
  pool,
  release,
  releaseBlock,
  releaseNumber,
  World,
} from '../../world.js'

type Creation = Extract<TransactionStep, { type: 'network.create' }>

const transaction = (...steps: readonly object[]): Command => {
  return { type: 'transaction', steps: steps as TransactionStep[] }
}
const resultOfStep = (step: number) => ({ step })
/** A template: each use replaces its `place`. */
const createNetwork = network('0.0.0.0/0') as Creation
const plainNetwork = network('10.0.0.0/8')

function results(world: World, command: Command): readonly Result[] {
  const result = world.result(command)
  if (result.type !== 'transaction') throw new Error(`a ${result.type} is no transaction`)
  return result.results
}

/** A snapshot of the ledger's observable state. */
function observe(world: World) {
  const { ledger, rows } = world
  const { networks, numberPools } = rows.image()
  const networkState = (id: number) => [
    ledger.statistics(id),
    ledger.poolFigures(id),
    ledger.blockCount(id),
    ledger.childNetworks(id),
    ledger.parentNetwork(id),
    ledger.freeRanges(id, 0n, 100),
  ]
  return {
    rows: [rows.allocations(), networks, numberPools, rows.numbers(), [...rows.changes()]],
    networks: [1, 2, 3, 4, 5, 6].map(networkState),
    pools: [ledger.poolNetworks(), ledger.numberPools()],
    numbers: [1, 2, 3].map(id => ledger.numberFigures(id)),
  }
}

function worldWithPools(world = new World()): World {
  world.network('192.168.0.0/24')
  world.pool(pool('a', '10.0.0.0/16'))
  world.result(numberPool('rt'))
  world.result(numberPool('rd', { kind: 'rd' }))
  return world
}

t.test('an address, a block, an RT and an RD are allocated together', async t => {
  const world = worldWithPools()
  const made = results(
    world,
    transaction(allocate(1), block('a', 30), number('rt'), number('rd', '65000:7', 'site')),
  )
  t.match(made, [
    { type: 'allocation', allocation: { id: 1, first: 0xc0a80001n } },
    { type: 'block', allocation: { id: 2, blockId: 1 } },
    { type: 'number', number: { id: 1, value: 0 }, pool: { name: 'rt' } },
    { type: 'number', number: { id: 2, value: 7 }, pool: { name: 'rd' } },
  ])
  t.strictSame(
    world.lastChanges().map(({ n, action }) => `${n} ${action}`),
    ['0 allocation.created', '1 allocation.created', '2 number.allocated', '3 number.allocated'],
  )
})

t.test('a later step refers to what an earlier one made', async t => {
  const world = worldWithPools()
  const made = results(
    world,
    transaction(
      block('a', 24),
      { ...createNetwork, place: { cidr: resultOfStep(0) } },
      { ...allocate(0), networkId: resultOfStep(1) },
      { ...createNetwork, place: { parentId: resultOfStep(1), prefixLength: 26 } },
      { ...pool('inner', ''), cidr: resultOfStep(3) },
      { ...block('', 30), pool: resultOfStep(4) },
      { type: 'allocation.release', id: resultOfStep(5), ifRevision: null },
      numberPool('new', { administrator: '1' }),
      { ...number(''), pool: resultOfStep(7) },
      { type: 'allocation.release', id: resultOfStep(2), ifRevision: null },
      { ...allocate(0), networkId: resultOfStep(4) },
      { ...pool('outer', ''), cidr: resultOfStep(1) },
    ),
  )
  t.strictSame(
    made.map(result => result.type),
    [
      'block',
      'network',
      'allocation',
      'network',
      'pool',
      'block',
      'allocation',
      'number-pool',
      'number',
      'allocation',
      'allocation',
      'pool',
    ],
  )
  t.match(made[3], { network: { first: 0x0a000000n + 64n, prefixLength: 26 } })
  t.equal(world.parent(4), 3)
  t.equal(world.poolFigures('inner'), '64 1 63')
  t.match(made[8], { number: { value: 0 }, pool: { name: 'new' } })
  t.equal(world.poolFigures('outer'), '256 64 192')
  const reopened = world.reopened()
  for (const id of [1, 2, 3, 4]) t.strictSame(reopened.statistics(id), world.ledger.statistics(id))
})

t.test('each step sees the steps before it', async t => {
  const world = worldWithPools()
  world.block(block('a', 17))
  const made = results(
    world,
    transaction(
      releaseBlock('a', '10.0.0.0/17'),
      block('a', 17),
      number('rt', '65000:5'),
      releaseNumber('rt', '65000:5'),
      number('rt', '65000:5'),
      allocate(1, { ip: '192.168.0.9' }),
      release(3),
      allocate(1, { ip: '192.168.0.9' }),
    ),
  )
  t.equal(made.length, 8)
  t.has(made[1], { allocation: { first: 0x0a008000n } }, 'not the block that was just freed')
  t.equal(world.poolFigures('a'), '65536 32768 32768')
})

t.test('a refused step rolls back all earlier steps, of every kind', async t => {
  const world = worldWithPools()
  world.result(transaction(allocate(1), block('a', 24), number('rt'), block('a', 25)))
  world.result(network('10.0.0.0/24'))
  const before = observe(world)
  const steps = [
    allocate(1),
    release(1),
    block('a', 28),
    releaseBlock('a', '10.0.1.0/25'),
    { ...createNetwork, place: { cidr: '10.0.64.0/24' } },
    { ...childNetwork(0, 25), place: { parentId: resultOfStep(4), prefixLength: 25 } },
    { ...pool('inner', ''), cidr: resultOfStep(4) },
    { ...block('', 30), pool: resultOfStep(6) },
    pool('office', '192.168.0.0/24'),
    block('office', 32),
    network('10.0.0.64/26'),
    network('192.0.0.0/8'),
    numberPool('new', { rangeStart: 0, rangeEnd: 4 }),
    number('new'),
    number('rd'),
    releaseNumber('rt', '65000:0'),
  ]
  for (let length = 0; length <= steps.length; length += 1) {
    const refusal = world.refusal(transaction(...steps.slice(0, length), block('missing', 24)))
    const missing = { code: 'pool-not-found', kind: 'ip', pool: 'missing' } as const
    t.strictSame(refusal, { code: 'step-refused', step: length, refusal: missing })
    t.strictSame(observe(world), before, `after ${length} steps`)
  }
  t.equal(results(world, transaction(...steps)).length, steps.length)
  const made = observe(world)
  world.ledger = world.reopened()
  t.strictSame(observe(world), made)
})

t.test('an invalid reference to another step is refused', async t => {
  const world = worldWithPools()
  const invalidReference = (step: number, field: string, reason: string): Partial<Refusal> => {
    const refusal = { code: 'invalid', field, value: `step ${step}`, reason } as const
    return { code: 'step-refused', step: 1, refusal }
  }
  const wrongKind = (step: number, field: string, what: string) =>
    invalidReference(step, field, `that step does not give ${what}`)
  const onlyEarlier = 'only an earlier step may be referred to'
  const cases: [object, object, Partial<Refusal>][] = [
    [
      allocate(1),
      { ...allocate(0), networkId: resultOfStep(1) },
      invalidReference(1, 'network_id', onlyEarlier),
    ],
    [
      allocate(1),
      { ...allocate(0), networkId: resultOfStep(2) },
      invalidReference(2, 'network_id', onlyEarlier),
    ],
    [
      allocate(1),
      { ...allocate(0), networkId: resultOfStep(-1) },
      invalidReference(-1, 'network_id', onlyEarlier),
    ],
    [
      allocate(1),
      { ...allocate(0), networkId: resultOfStep(0.5) },
      invalidReference(0.5, 'network_id', onlyEarlier),
    ],
    [
      allocate(1),
      { ...allocate(0), networkId: resultOfStep(0) },
      wrongKind(0, 'network_id', 'a network or pool'),
    ],
    [
      allocate(1),
      { ...createNetwork, place: { parentId: resultOfStep(0), prefixLength: 25 } },
      wrongKind(0, 'parent', 'a network or pool'),
    ],
    [
      allocate(1),
      { ...createNetwork, place: { cidr: resultOfStep(0) } },
      wrongKind(0, 'cidr', 'a block or network'),
    ],
    [
      number('rt'),
      { ...pool('x', ''), cidr: resultOfStep(0) },
      wrongKind(0, 'cidr', 'a block or network'),
    ],
    [plainNetwork, { ...block('', 24), pool: resultOfStep(0) }, wrongKind(0, 'pool', 'a pool')],
    [numberPool('y'), { ...block('', 24), pool: resultOfStep(0) }, wrongKind(0, 'pool', 'a pool')],
    [
      pool('z', '10.9.0.0/24'),
      { ...number(''), pool: resultOfStep(0) },
      wrongKind(0, 'pool', 'a number pool'),
    ],
    [
      number('rt'),
      { type: 'allocation.release', id: resultOfStep(0), ifRevision: null },
      wrongKind(0, 'id', 'an allocation or block'),
    ],
  ]
  const before = observe(world)
  for (const [first, second, wanted] of cases) {
    t.match(world.refusal(transaction(first, second)), wanted, JSON.stringify(second))
  }
  t.strictSame(observe(world), before)
})

t.test('a transaction has at most 1,600 steps', async t => {
  const steps = Array.from({ length: 1601 }, () => number('rd'))
  const tooMany = { code: 'too-many-rows', rows: 1601, rowsMax: 1600 } as const
  t.strictSame(worldWithPools().refusal(transaction(...steps)), tooMany)
})

t.test('up to version 8, a transaction has 1 to 400 steps and 1,000 history records', async t => {
  const world = worldWithPools(new World(true, 8))
  t.match(world.refusal(transaction()), { code: 'invalid', field: 'steps' })
  const many = (count: number) => transaction(...Array.from({ length: count }, () => number('rd')))
  const tooMany = { code: 'too-many-rows', rows: 401, rowsMax: 400 } as const
  t.strictSame(world.refusal(many(401)), tooMany)
  const fill = (id: number, count: number) => {
    world.result({ type: 'bulk', steps: Array.from({ length: count }, () => allocate(id)) })
  }
  world.pool(pool('big', '172.16.0.0/16'))
  fill(2, 300)
  fill(3, 400)
  fill(3, 350)
  const before = observe(world)
  const first = network('172.16.0.0/20')
  const second = network('10.0.0.0/19')
  // One history record for each new network, and one for each of the 1,050 allocations that move into them.
  const refusal = world.refusal(transaction(first, second))
  t.strictSame(refusal, { code: 'too-many-rows', rows: 1052, rowsMax: 1000 })
  t.strictSame(observe(world), before)
  t.equal(results(world, transaction(second, block('a', 24))).length, 2)
})

t.test('a new pool sees releases made earlier in the same transaction', async t => {
  const steps = [release(1), pool('a', '10.0.0.0/28', { strategy: 'least_recently_released' })]
  const blocks = (reopen: boolean) => {
    const world = new World()
    world.network('10.0.0.0/28')
    for (let at = 0; at < 2; at += 1) world.allocation(allocate(1, { prefixLength: 30 }))
    world.result(transaction(...steps))
    if (reopen) world.ledger = world.reopened()
    return Array.from({ length: 6 }, () => world.block(block('a', 31)))
  }
  t.strictSame(blocks(true), blocks(false))
})

t.test('reservations are added and dropped atomically with other steps', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  const add = (ip: string, networkId: number | { step: number } = 1) => {
    const fields = { uid: `u-${ip}`, reason: 'later', expiresMs: null }
    return { type: 'reservation.add', networkId, ip, ...fields } as const
  }
  const drop = (ip: string, networkId: number | null = 1) =>
    ({ type: 'reservation.drop', networkId, ip }) as const
  world.result(transaction(add('10.0.0.5'), add('10.0.0.6'), allocate(1)))
  t.equal(world.figures(1), '254 1 2 251')
  const refused = (...steps: object[]) => world.refusal(transaction(...steps))
  t.match(refused(drop('10.0.0.5'), add('10.0.0.1')), {
    step: 1,
    refusal: { code: 'address-taken', holder: { kind: 'allocation' } },
  })
  t.match(refused(drop('10.0.0.7')), { refusal: { code: 'address-not-reserved' } })
  t.match(refused(add('10.0.1.5')), { refusal: { code: 'address-outside-network' } })
  t.match(refused(drop('10.0.1.5', null)), { refusal: { code: 'address-in-no-network' } })
  t.match(refused(drop('10.0.0.5', 9)), { refusal: { code: 'network-not-found' } })
  t.equal(world.figures(1), '254 1 2 251')
  world.result(
    transaction(
      drop('10.0.0.5'),
      drop('10.0.0.6', null),
      network('10.1.0.0/24'),
      add('10.1.0.9', { step: 2 }),
    ),
  )
  t.equal(world.figures(1), '254 1 0 253')
  t.equal(world.figures(2), '254 0 1 253')
})
