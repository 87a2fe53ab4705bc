// The choice of a network under grants, and the bounds of its work.

import {
  ANY_NETWORK,
  NETWORKS_EXAMINED_MAX,
  type NetworkFilter,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, grant, MAX, MIA, worldOfMembers } from '../granted.js'
import { allocate, network, type World } from '../world.js'

const matching = (filter: Partial<NetworkFilter>) => ({
  ...allocate(0),
  among: { ids: [], filter: { ...ANY_NETWORK, ...filter } },
})
const listed = (...ids: number[]) => ({ ...allocate(0), among: { ids, filter: null } })

function addMany(world: World, octet: number, tags: string[]): number[] {
  return Array.from(
    { length: NETWORKS_EXAMINED_MAX },
    (_, at) => world.network(network(`10.${octet}.${at >> 4}.${(at & 15) * 16}/28`, { tags })).id,
  )
}

t.test("a member's answers tell nothing of other networks", async t => {
  const world = worldOfMembers()
  for (const octet of [1, 2, 3, 4])
    world.network(network(`10.${octet}.0.0/30`, { tags: ['site=a', `n=${octet}`] }))
  world.result(grant(MIA, 'view', '10.2.0.0/16'))
  world.result(grant(MIA, 'allocate', '10.3.0.0/16'))
  world.result({ ...allocate(1), holder: 'vm' })
  const mia = new Caller(world, MIA)
  t.equal(mia.tries({ ...matching({ site: 'a' }), holder: 'vm' }), 'ok')
  t.equal(mia.tries(listed(1, 2, 99, 3)), 'ok')
  t.equal(mia.tries(matching({ site: 'a' })), 'networks-full 1 1')
  for (const command of [
    listed(1),
    listed(99),
    matching({ tags: ['n=1'] }),
    matching({ tags: ['n=9'] }),
  ])
    t.equal(mia.tries(command), 'no-network-matches 0')
  t.equal(mia.tries(matching({ parentId: 1 })), 'network-not-found 1')

  const max = new Caller(world, MAX)
  for (const cidr of ['10.2.0.0/16', '10.4.0.0/16'])
    world.result(grant(MAX, 'allocate', cidr, { addressesMax: 1 }))
  const answers = [1, 2, 3].map(() => max.tries(matching({ site: 'a' })))
  t.same(
    answers,
    ['ok', 'ok', 'grant-limit addresses_max 1 10.2.0.0/30'],
    'a limit is not called full',
  )
})

t.test('only the networks that an index cannot rule out count against the limit', async t => {
  const world = worldOfMembers()
  const ids = addMany(world, 1, ['site=a'])
  addMany(world, 2, ['role=b'])
  t.equal(world.allocation(matching({ site: 'a' })).networkId, 1, 'at the limit')
  const both = world.network(network('10.3.0.0/24', { tags: ['site=a', 'role=b', 'new'] })).id
  for (const command of [
    matching({ site: 'a' }),
    matching({ family: 4 }),
    matching({ parentCidr: '10.0.0.0/8' }),
    listed(...ids, both),
  ])
    t.same(world.refusal(command), { code: 'too-many-networks', max: NETWORKS_EXAMINED_MAX })
  for (const filter of [{ role: 'b' }, { tags: ['new'] }, { parentCidr: '10.3.0.0/16' }])
    t.equal(world.allocation(matching({ site: 'a', ...filter })).networkId, both)
  world.result(grant(MIA, 'allocate', '10.3.0.0/16'))
  t.equal(
    new Caller(world, MIA).tries(matching({ site: 'a' })),
    'ok',
    "others' networks do not count",
  )
  const steps = Array.from({ length: 100 }, () => matching({ parentCidr: '10.1.0.0/16' }))
  t.match(
    world.refusal({ type: 'transaction', steps }),
    { refusal: { code: 'too-many-rows' } },
    'steps share a budget',
  )

  const older = world.network(network('10.0.0.0/24')).id
  const held = [...ids, both].map(id => world.allocation({ ...allocate(id), holder: 'gateway' }))
  t.equal(
    world.allocation({ ...listed(older, both), holder: 'gateway' }).id,
    held.at(-1)?.id,
    'a holder that is everywhere',
  )
})

t.test('inheriting networks are found by the indexes too, within the same limit', async t => {
  const world = worldOfMembers()
  const tags = ['site=a', 'status=container']
  world.network(network('10.1.0.0/16', { tags }))
  addMany(world, 1, [])
  addMany(world, 2, ['role=b'])
  const guests = world.network(network('10.1.200.0/24', { tags: ['role=guests'] })).id
  t.match(world.refusal(matching({ site: 'a' })), { code: 'too-many-networks' })
  t.equal(world.allocation(matching({ site: 'a', role: 'guests' })).networkId, guests)

  world.network(network('10.3.0.0/16', { tags: ['site=c'] }))
  const servers = world.network(network('10.3.0.0/24', { tags: ['role=b'] })).id
  t.equal(world.allocation(matching({ site: 'c', role: 'b' })).networkId, servers)
  world.result(grant(MIA, 'allocate', '10.1.0.0/28'))
  const tries = () => new Caller(world, MIA).tries(matching({ site: 'a' }))
  t.match(tries(), 'no-network-matches', 'a hidden network passes nothing on')
  world.network(network('10.4.0.0/16', { tags }))
  world.network(network('10.4.0.0/24'))
  world.result(grant(MIA, 'allocate', '10.4.0.0/16'))
  t.equal(tries(), 'ok', "others' networks do not count")
})
