// Numbers with the same text (65000:100 in the two-octet and four-octet AS formats) count as one number. Reserved AS
// numbers are never handed out. Both rules apply from command version 7 on.
// world.poolFigures() returns 'total allocated available'.
// `number(pool)` is the command that allocates one. 'rd' is a route distinguisher, and 'rt' a route target.
import { t } from '../../../support/tap.js'
import { number, numberPool, releaseNumber, World } from '../../world.js'

const twoOctets = { kind: 'rd', format: 0, administrator: '65000' } as const
const fourOctets = { kind: 'rd', format: 2, administrator: '65000' } as const
const asns = { kind: 'asn', format: null, administrator: null } as const
const OLD_COMMAND_VERSION = 6

t.test('the same text is handed out only once across formats', async t => {
  for (const kind of ['rd', 'rt'] as const) {
    const world = new World()
    const range = { kind, rangeStart: 100, rangeEnd: 103 }
    world.result(numberPool('two', { ...twoOctets, ...range }))
    world.result(numberPool('four', { ...fourOctets, ...range }))
    t.equal(world.number(number('two')).value, 100)
    t.equal(world.number(number('four')).value, 101)
    t.equal(world.number(number('two')).value, 102)
    t.match(world.refusal(number('four', '65000:100')), {
      code: 'number-taken',
      holder: '65000:100 of pool two',
    })
    t.equal(world.poolFigures('four'), '4 1 1')
    t.equal(world.poolFigures('two'), '4 2 1')
    t.equal(world.number(number('four')).value, 103)
    t.match(world.refusal(number('two')), { code: 'pool-exhausted' })
    world.result(releaseNumber('two', '65000:100'))
    t.equal(world.number(number('four')).value, 100)
  }
})

t.test('numbers conflict only if their kind and text are the same', async t => {
  const world = new World()
  world.result(numberPool('two', { ...twoOctets, rangeStart: 65_535, rangeEnd: 70_000 }))
  world.result(numberPool('four', { ...fourOctets, rangeStart: 65_535, rangeEnd: 65_535 }))
  world.result(
    numberPool('rt', { ...fourOctets, kind: 'rt', rangeStart: 65_535, rangeEnd: 65_535 }),
  )
  world.result(numberPool('large', { ...fourOctets, administrator: '65536' }))
  world.result(numberPool('address', { kind: 'rd', format: 1, administrator: '10.0.0.1' }))
  t.equal(world.number(number('four')).value, 65_535)
  t.equal(world.number(number('two')).value, 65_536, '65536 does not exist in format 2')
  t.equal(world.poolFigures('two'), '4466 1 4464')
  for (const [pool, value] of [
    ['rt', 65_535],
    ['large', 0],
    ['address', 0],
  ] as const)
    t.equal(world.number(number(pool)).value, value, pool)
})

t.test(
  'a number that an older release allocated twice stays taken until both pools release it',
  async t => {
    // A cluster at command version 1.
    const world = new World(true, 1)
    world.result(numberPool('two', twoOctets))
    world.result(numberPool('four', fourOctets))
    world.result(numberPool('third', { ...twoOctets, rangeStart: 0, rangeEnd: 0 }))
    for (const pool of ['two', 'four']) t.equal(world.number(number(pool)).value, 0)
    t.equal(world.poolFigures('two'), '10 1 9')
    // Any command of version 7 raises the cluster to that version.
    world.apply(world.request({ type: 'sweep', rowsMax: 1 }, { version: 7 }))
    const reopened = world.reopened()
    for (const ledger of [world.ledger, reopened]) {
      for (const id of [1, 2])
        t.strictSame(ledger.numberFigures(id), { total: 10, allocated: 1, available: 9 })
    }
    world.ledger = reopened
    world.result(releaseNumber('two', '65000:0'))
    t.match(world.refusal(number('two', '65000:0')), { holder: 'number 2 of pool four' })
    t.match(world.refusal(number('third')), { code: 'pool-exhausted' })
    world.result(releaseNumber('four', '65000:0'))
    t.equal(world.number(number('third')).value, 0)
  },
)

t.test('a pool of AS numbers skips reserved ones', async t => {
  const world = new World()
  const pools = [
    // Each range contains one reserved number; 23456 is AS_TRANS.
    ['trans', 23_455, 23_457],
    ['small', 65_534, 65_536],
    ['large', 4_294_967_294, 4_294_967_295],
  ] as const
  for (const [name, rangeStart, rangeEnd] of pools) {
    world.result(numberPool(name, { ...asns, rangeStart, rangeEnd }))
    const free = rangeEnd - rangeStart
    t.equal(world.poolFigures(name), `${free} 0 ${free}`)
    const allocated = Array.from({ length: free }, () => world.number(number(name)).value)
    t.notOk(
      allocated.some(value => [23_456, 65_535, 4_294_967_295].includes(value)),
      `${allocated}`,
    )
    t.match(world.refusal(number(name)), { code: 'pool-exhausted' })
    t.equal(world.poolFigures(name), `${free} ${free} 0`)
  }
  t.match(world.refusal(number('small', '65535')), { code: 'invalid', reason: /reserved/ })
})

t.test('a reserved AS number from an older release can be released, but not reused', async t => {
  const world = new World(true, OLD_COMMAND_VERSION)
  world.result(numberPool('all', { ...asns, rangeStart: 65_535, rangeEnd: 65_536 }))
  t.equal(world.number(number('all')).value, 65_535)
  // Any command of version 7 raises the cluster to that version.
  world.apply(world.request({ type: 'sweep', rowsMax: 1 }, { version: 7 }))
  t.equal(world.poolFigures('all'), '2 1 1')
  world.result(releaseNumber('all', '65535'))
  t.equal(world.poolFigures('all'), '1 0 1')
  t.equal(world.number(number('all')).value, 65_536)
})
