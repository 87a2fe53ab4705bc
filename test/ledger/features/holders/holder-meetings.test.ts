// Holders when networks change and allocations return.

import { type Command, holdersOf, type NetworkCommand } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { merge, move, resize, split, vrf } from '../../reshaping.js'
import {
  allocate,
  childNetwork,
  deleteNetwork,
  network,
  release,
  restore,
  World,
} from '../../world.js'

const held = (command: Command) => ({ ...command, holder: 'a' }) as Command
const child = (parentId: number) => held(childNetwork(parentId, 28))
const halves = [network('10.0.0.0/25'), network('10.0.0.128/25')]
const nested = [network('10.0.0.0/24'), network('10.0.0.0/25')]
const roots = [...halves, child(1), child(2), deleteNetwork(1), deleteNetwork(2)]
const clashes: readonly (readonly [before: readonly Command[], change: Command])[] = [
  [[...halves, held(allocate(1)), held(allocate(2))], merge(1, 2)],
  [[...halves, child(1), child(2)], merge(1, 2)],
  [
    [network('10.0.0.0/23'), network('10.0.0.0/25'), held(allocate(1)), held(allocate(2))],
    resize(2, '10.0.0.0/24'),
  ],
  [[...nested, child(1), child(2)], deleteNetwork(2)],
  [[...nested, child(1), child(2)], resize(2, '10.0.0.64/26')],
  [roots, network('10.0.0.0/24')],
  [[...roots, vrf('red'), network('10.0.0.0/24', { vrf: 'red' }), move(3, 'red')], move(4, 'red')],
  [[...halves, held(allocate(1)), release(1), held(allocate(1, { ip: '10.0.0.9' }))], restore(1)],
]

t.test(
  'a change that would bring two of one name together is refused, also in a dry run',
  async t => {
    for (const [before, change] of clashes) {
      const world = new World()
      for (const command of before) world.result(command)
      const refusal = world.refusal(change)
      t.match(refusal, { code: 'holder-taken', name: 'a' }, change.type)
      if (change.type !== 'allocation.restore')
        t.same(world.ledger.plan.preview(change as NetworkCommand), { refusal })
    }
  },
)

t.test('a split leaves the holder to the first part', async t => {
  const world = new World()
  for (const command of [network('10.0.0.0/24'), child(1), split(2, 29)]) world.result(command)
  t.same(world.ledger.childNetworks(1).map(holdersOf), [['a'], []])
})

t.test('the first to join a shared address does not shorten its lease by asking again', async t => {
  const world = new World()
  world.network('10.0.0.0/24')
  world.result({ ...allocate(1), facts: { shared: true } })
  const join = held(allocate(1, { ip: '10.0.0.1' }, { ttlMs: 1000 }))
  const joined = world.allocation(join)
  t.same(world.allocation(join), joined)
})
