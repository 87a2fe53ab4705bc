// The choice of a network under grants, and the bounds of its work.

import {
  ANY_NETWORK,
  NETWORKS_EXAMINED_MAX,
  type NetworkFilter,
  WIDE_FILTER_VERSION,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, grant, MAX, MIA, worldOfMembers } from '../granted.js'
import { allocate, network, World } from '../world.js'

const TOO_MANY = { code: 'too-many-networks', max: NETWORKS_EXAMINED_MAX }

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
  t.same(world.refusal(listed(...ids, both)), TOO_MANY)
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
  t.same(
    world.refusal({ ...matching({ family: 4 }), holder: 'gateway' }),
    TOO_MANY,
    'gets no second address',
  )
})

t.test('inheriting networks are found by the indexes too', async t => {
  const world = worldOfMembers()
  const tags = ['site=a', 'status=container']
  world.network(network('10.1.0.0/16', { tags }))
  const [first] = addMany(world, 1, [])
  addMany(world, 2, ['role=b'])
  const guests = world.network(network('10.1.200.0/24', { tags: ['role=guests'] })).id
  t.equal(world.allocation(matching({ site: 'a' })).networkId, first)
  t.equal(world.allocation(matching({ site: 'a', role: 'guests' })).networkId, guests)

  world.network(network('10.3.0.0/16', { tags: ['site=c'] }))
  const servers = world.network(network('10.3.0.0/24', { tags: ['role=b'] })).id
  t.equal(world.allocation(matching({ site: 'c', role: 'b' })).networkId, servers)
  world.result(grant(MIA, 'allocate', '10.3.0.0/24'))
  const tries = (site: string) => new Caller(world, MIA).tries(matching({ site }))
  t.equal(tries('c'), 'ok', 'a hidden parent passes on its site')
  t.match(tries('a'), 'no-network-matches', 'hidden networks do not match')
  world.network(network('10.4.0.0/16', { tags }))
  world.network(network('10.4.0.0/24'))
  world.result(grant(MIA, 'allocate', '10.4.0.0/16'))
  t.equal(tries('a'), 'ok', "others' networks do not count")
})

const wideFilters: Partial<NetworkFilter>[] = [
  { role: 'b' },
  { family: 4 },
  { role: 'b', tenant: 'a' },
  { role: 'b', parentCidr: '10.0.0.0/8' },
]

/** Adds 1,026 networks with one role. The lowest is created last, and two containers pass on the same tenant. */
function addWidePlan(world: World) {
  for (const cidr of ['10.1.0.0/16', '10.0.0.0/8'])
    world.network(network(cidr, { tags: ['tenant=a', 'status=container'] }))
  const ids = addMany(world, 1, ['role=b'])
  const highest = world.network(network('10.2.0.0/27', { tags: ['role=b'] })).id
  const lowest = world.network(network('10.0.0.0/28', { tags: ['role=b'] })).id
  return { ids: [lowest, ...ids], highest }
}

t.test('a wide filter takes the first network with room, in address order', async t => {
  const world = worldOfMembers()
  const { ids, highest } = addWidePlan(world)
  const run = (filter: Partial<NetworkFilter>, count: number) => ({
    ...matching(filter),
    place: { count },
  })
  t.same(world.refusal(run({ role: 'b' }, 20)), TOO_MANY, 'searches for space are limited')
  for (const filter of wideFilters)
    t.equal(world.allocation(run(filter, 14)).networkId, ids.shift())
  const held = world.allocation({ ...allocate(highest), holder: 'vm' })
  t.equal(world.allocation({ ...matching({ role: 'b' }), holder: 'vm' }).id, held.id)

  for (const id of ids) world.result(allocate(id, { count: 14 }))
  for (const filter of wideFilters) {
    t.equal(world.allocation(matching(filter)).networkId, highest, 'full networks are skipped')
    t.match(world.refusal(run(filter, 30)), { code: 'networks-full', networks: 1026 })
  }
  for (const cidr of ['10.1.0.0/16', '10.2.0.0/16']) world.result(grant(MIA, 'allocate', cidr))
  t.equal(new Caller(world, MIA).tries(run({ role: 'b' }, 30)), 'networks-full 1025 30')

  world.network(network('10.3.0.0/24', { tags: ['role=b'] }))
  const steps = Array.from({ length: 40 }, () => matching({ role: 'b' }))
  t.match(
    world.refusal({ type: 'transaction', steps }),
    { refusal: { code: 'too-many-networks', max: 65_536 } },
    'the scans of a transaction share a budget',
  )
})

t.test('earlier command versions refuse a wide filter', async t => {
  const world = new World(true, WIDE_FILTER_VERSION - 1)
  addWidePlan(world)
  for (const filter of wideFilters) t.same(world.refusal(matching(filter)), TOO_MANY)
})
