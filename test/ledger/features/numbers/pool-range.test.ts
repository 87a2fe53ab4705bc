// The range of a number pool can change, and a pool can hold VXLAN network identifiers (VNIs).
import { type Command, commandVersionOf } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { number, numberPool, World } from '../../world.js'

const VNI_MAX = 16_777_215
const vnis = (name: string, rangeStart: number, rangeEnd: number) =>
  numberPool(name, { kind: 'vni', format: null, administrator: null, rangeStart, rangeEnd })
const edit = (name: string, set: Command<'number-pool.update'>['set']): Command => {
  return { type: 'number-pool.update', name, ifRevision: null, set }
}

t.test('VNIs are 1 to 16,777,215, unique among VNIs and independent of other numbers', async t => {
  const world = new World()
  t.has(world.refusal(vnis('none', 0, 9)), { code: 'invalid', field: 'range_start' })
  t.has(world.refusal(vnis('none', 1, VNI_MAX + 1)), { code: 'invalid', field: 'range_end' })
  t.has(world.refusal({ ...vnis('none', 1, 9), administrator: 'a' }), { field: 'admin_value' })
  world.result(vnis('all', 1, VNI_MAX))
  world.result(vnis('few', 1, 2))
  world.result({ ...vnis('asns', 1, 2), kind: 'asn' })
  const values = ['all', 'few', 'asns'].map(pool => world.number(number(pool)).value)
  t.strictSame(values, [1, 2, 1])
  world.result(number('all', String(VNI_MAX)))
  world.ledger = world.reopened()
  t.equal(world.poolFigures('all'), `${VNI_MAX} 2 ${VNI_MAX - 3}`)
})

t.test('only VNIs and a new range need command version 21', async t => {
  const asns = { ...vnis('a', 1, 2), kind: 'asn' } as const
  const commands = [
    vnis('a', 1, 2),
    edit('a', { rangeEnd: 3 }),
    asns,
    edit('a', { description: '' }),
  ]
  t.strictSame(
    commands.map(command => commandVersionOf(command)),
    [21, 21, 3, 3],
  )
})

t.test('a full pool grows at either end, and shrinks only to its allocated numbers', async t => {
  const world = new World()
  world.result(vnis('fabric', 10, 10))
  world.result(number('fabric'))
  t.equal(world.refusal(number('fabric')).code, 'pool-exhausted')
  world.result(edit('fabric', { rangeStart: 9, rangeEnd: 20 }))
  t.strictSame(
    [world.number(number('fabric')).value, world.number(number('fabric')).value],
    [9, 11],
  )
  const outside = { code: 'number-outside-pool', pool: 'fabric' } as const
  t.strictSame(world.refusal(edit('fabric', { rangeStart: 10 })), { ...outside, value: '9' })
  t.strictSame(world.refusal(edit('fabric', { rangeEnd: 10 })), { ...outside, value: '11' })
  t.has(world.refusal(edit('fabric', { rangeEnd: VNI_MAX + 1 })), { field: 'range_end' })
  world.result(edit('fabric', { rangeEnd: 11 }))
  world.ledger = world.reopened()
  t.equal(world.poolFigures('fabric'), '3 3 0')
})

t.test('a pool grows into another only if they already share numbers', async t => {
  const world = new World()
  world.result(vnis('all', 1, VNI_MAX))
  world.result(vnis('east', 10, 10))
  world.result(vnis('west', 20, 29))
  world.result(number('all', '11'))
  t.strictSame(world.refusal(edit('east', { rangeEnd: 20 })), {
    code: 'number-pools-overlap',
    pool: 'east',
    other: 'west',
    first: '20',
    last: '29',
  })
  world.result(edit('east', { rangeEnd: 19 }))
  t.strictSame([world.number(number('east')).value, world.number(number('east')).value], [10, 12])
})

t.test(
  'neighbours are the pools of the new VLAN domain, and those of the other format',
  async t => {
    const world = new World()
    const vlans = (name: string, first: number) =>
      ({ ...vnis(name, first, first + 9), kind: 'vlan', administrator: name }) as const
    world.result(vlans('bonn', 10))
    world.result(vlans('kiel', 20))
    t.has(world.refusal(edit('bonn', { administrator: 'kiel', rangeEnd: 25 })), { other: 'kiel' })
    world.result(edit('bonn', { rangeEnd: 25 }))
    world.result(numberPool('short', { format: 0, rangeStart: 1, rangeEnd: 9 }))
    world.result(numberPool('long', { format: 2, rangeStart: 10, rangeEnd: 19 }))
    t.has(world.refusal(edit('short', { rangeEnd: 10 })), { other: 'long', first: '65000:10' })
  },
)
