import {
  type Command,
  formatAddress,
  formatCidr,
  RANGES_MAX,
  type Range,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { inRange, openRun, range } from '../../range-commands.js'
import {
  allocate,
  childNetwork,
  deleteNetwork,
  network,
  pool,
  release,
  restore,
  World,
} from '../../world.js'

function create(world: World, command: Command): Range {
  const result = world.result(command)
  if (result.type !== 'range') throw new Error(`a ${result.type} is no range`)
  return result.range
}

function ipOf(world: World, command: Command): string {
  const { family, first } = world.allocation(command)
  return formatAddress(family, first)
}

t.test('a range hands out its addresses, and "next free" never does', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  world.allocation(allocate(id, { ip: '10.0.0.2' }))
  const printers = create(world, range(id, '10.0.0.0', '10.0.0.3'))
  t.equal(ipOf(world, allocate(id)), '10.0.0.4')
  t.equal(ipOf(world, inRange(printers.id)), '10.0.0.1', 'not the network address')
  t.equal(ipOf(world, inRange(printers.id)), '10.0.0.3', 'not the one that was there before')
  t.match(world.refusal(inRange(printers.id)), { code: 'range-full', range: '10.0.0.0-10.0.0.3' })
  t.equal(world.figures(id), '254 4 0 250', 'the range itself occupies nothing')
})

t.test('runs, blocks and next free networks stay out of ranges', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  const dhcp = create(world, range(id, '10.0.0.5', '10.0.0.70'))
  t.equal(ipOf(world, allocate(id, { count: 5 })), '10.0.0.71')
  t.equal(ipOf(world, allocate(id, { prefixLength: 28 })), '10.0.0.80')
  t.equal(formatCidr(world.network(childNetwork(id, 27))), '10.0.0.96/27')
  t.equal(
    ipOf(world, allocate(id, { ip: '10.0.0.9' })),
    '10.0.0.9',
    'a named address may be inside',
  )
  for (const { plan } of [world.ledger, world.reopened()]) {
    t.same(plan.freeBlocks(id, 9).map(formatCidr), [
      '10.0.0.0/30',
      '10.0.0.4/32',
      '10.0.0.76/30',
      '10.0.0.128/25',
    ])
    t.same(plan.rangeFullness(dhcp.id), { size: 66n, used: 1n, free: 65n })
  }
})

t.test('changing or deleting a range leaves its addresses, and frees the rest', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  const target = { id: create(world, range(id, '10.0.0.1', '10.0.0.9')).id, ifRevision: null }
  world.allocation(inRange(target.id))
  world.result({ type: 'range.update', ...target, set: { first: '10.0.0.3' } })
  t.equal(ipOf(world, allocate(id)), '10.0.0.2')
  t.equal(ipOf(world, allocate(id)), '10.0.0.10')
  t.match(world.refusal(deleteNetwork(id)), { code: 'network-in-use', ranges: 1 })
  world.result({ type: 'range.delete', ...target })
  t.equal(ipOf(world, allocate(id)), '10.0.0.3')
})

t.test('what would overlap or cut a range is refused', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  world.network('10.0.0.192/28')
  create(world, range(id, '10.0.0.100', '10.0.0.150'))
  const target = { id, ifRevision: null }
  const rows: readonly [Command, string][] = [
    [range(id, '10.0.0.150', '10.0.0.160'), 'range-in-the-way'],
    [range(id, '10.0.0.180', '10.0.0.220'), 'network-in-the-way'],
    [range(id, '10.0.0.250', '10.0.1.5'), 'invalid'],
    [range(id, '10.0.0.9', '10.0.0.8'), 'invalid'],
    [network('10.0.0.0/25'), 'range-in-the-way'],
    [network('10.0.0.112/28'), 'range-in-the-way'],
    [pool('p', '10.0.0.0/24'), 'range-in-the-way'],
    [{ type: 'network.split', ...target, prefixLength: 25 }, 'range-in-the-way'],
    [{ type: 'network.resize', ...target, cidr: '10.0.0.0/25' }, 'range-in-the-way'],
  ]
  for (const [command, code] of rows)
    t.equal(world.refusal(command).code, code, JSON.stringify(command))
  t.equal(
    world.refusal(range(world.pool(pool('p', '10.1.0.0/24')).id, '10.1.0.1', '10.1.0.2')).code,
    'invalid',
  )
})

t.test('a split through a range names the part that would cut it', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  create(world, range(id, '10.0.0.40', '10.0.0.70'))
  const split = { type: 'network.split', id, ifRevision: null, prefixLength: 27 } as const
  t.has(world.refusal(split), { code: 'range-in-the-way', what: '10.0.0.32/27' })
})

t.test('a network has at most 256 ranges, also after a merge', async t => {
  const world = new World()
  const [low, high] = [world.network('10.0.0.0/24'), world.network('10.0.1.0/24')]
  for (let n = 0; n < RANGES_MAX; n++) create(world, range(low.id, `10.0.0.${n}`, `10.0.0.${n}`))
  create(world, range(high.id, '10.0.1.1', '10.0.1.1'))
  const target = { id: low.id, ifRevision: null }
  t.equal(
    world.refusal({ type: 'network.merge', ...target, others: [high.id] }).code,
    'too-many-ranges',
  )
  world.result({ type: 'network.resize', ...target, cidr: '10.0.0.0/22' })
  t.equal(world.refusal(range(low.id, '10.0.2.1', '10.0.2.1')).code, 'too-many-ranges')
})

t.test(
  'a range follows its addresses into a new network, a part, a merged one and a VRF',
  async t => {
    const world = new World()
    const outer = world.network('10.0.0.0/16')
    const { id } = create(world, range(outer.id, '10.0.0.130', '10.0.0.140'))
    const networkOf = () =>
      formatCidr(world.ledger.network(world.ledger.plan.range(id)?.networkId ?? 0) ?? outer)
    const target = { id: world.network('10.0.0.0/24').id, ifRevision: null }
    t.equal(networkOf(), '10.0.0.0/24')
    world.result({ type: 'network.split', ...target, prefixLength: 25 })
    t.equal(networkOf(), '10.0.0.128/25')
    world.result({ type: 'network.merge', ...target, others: [target.id + 1] })
    t.equal(networkOf(), '10.0.0.0/24')
    world.result({ type: 'vrf.create', name: 'red', description: null })
    world.result({ type: 'network.move', ...target, vrf: 'red' })
    t.match(world.allocation(inRange(id)), { vrfId: 2, networkId: target.id })
    t.same(world.reopened().plan.range(id), world.ledger.plan.range(id))
  },
)

t.test(
  'an opened run keeps its id and details, has no hold, and comes back only without its range',
  async t => {
    const world = new World()
    const { id: networkId } = world.network(network('10.0.0.0/24', { holdHours: 24 }))
    const run = world.allocation({
      ...allocate(networkId, { count: 10 }, { hostname: 'scope', tags: ['dhcp'] }),
      facts: { owner: 'ada' },
    })
    const opened = create(world, openRun(run.id))
    t.match(opened, {
      id: run.id,
      first: run.first,
      last: run.last,
      name: 'scope',
      tags: ['dhcp'],
      customFields: { owner: 'ada' },
    })
    t.same(create(world, openRun(run.id)), opened, 'opening it again changes nothing')
    const host = world.allocation(inRange(run.id))
    t.equal(host.first, run.first)
    t.equal(world.refusal(openRun(host.id)).code, 'invalid')
    t.equal(world.refusal(restore(run.id)).code, 'run-is-open')
    world.result({ type: 'range.delete', id: run.id, ifRevision: null })
    t.equal(world.refusal(restore(run.id)).code, 'address-taken')
    world.result({ ...release(host.id), hold: false })
    t.equal(world.allocation(restore(run.id)).status, 'allocated')
  },
)

t.test('a refused transaction leaves the ranges as they were', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  const old = create(world, range(id, '10.0.0.1', '10.0.0.9'))
  const steps = [
    { type: 'range.delete', id: old.id, ifRevision: null },
    range(id, '10.0.0.5', '10.0.0.20'),
    allocate(id),
    allocate(99),
  ] as const
  t.equal(world.refusal({ type: 'transaction', steps }).code, 'step-refused')
  t.same(world.ledger.plan.rangesOf(id), [old])
  t.equal(ipOf(world, allocate(id)), '10.0.0.10')
})
