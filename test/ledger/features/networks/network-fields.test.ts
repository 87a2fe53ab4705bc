import { type Command, formatAddress, formatCidr } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import {
  allocate,
  network,
  number,
  numberPool,
  release,
  releaseNumber,
  World,
} from '../../world.js'

const NO_FACTS = { gateway: null, vlanId: null, location: null, customFields: {} }

function create(cidr: string, fields: Partial<Command<'network.create'>>): Command {
  return { ...(network(cidr) as Command<'network.create'>), ...fields }
}

function update(id: number, set: Command<'subnet.update'>['set']): Command {
  return { type: 'subnet.update', id, ifRevision: null, set }
}

/** Two sites, each with a VLAN pool of its own. */
function worldWithVlans(version?: number): World {
  const world = new World(true, version)
  for (const site of ['north', 'south'])
    world.result(
      numberPool(site, {
        kind: 'vlan',
        format: null,
        administrator: site,
        rangeStart: 10,
        rangeEnd: 12,
      }),
    )
  return world
}

function poolOfVlan({ ledger }: World, networkId: number): string | null {
  return ledger.plan.vlanOf(ledger.network(networkId) ?? { subnet: null })?.pool.name ?? null
}

t.test(
  'all_usable hands out the first and last address, and stays on while they are in use',
  async t => {
    const world = new World()
    const { id } = world.network(create('10.0.0.0/29', { allUsable: true }))
    t.equal(world.figures(id), '8 0 0 8')
    const host = world.allocation(allocate(id))
    t.equal(formatAddress(4, host.first), '10.0.0.0')
    t.match(world.refusal(update(id, { allUsable: false })), {
      field: 'all_usable',
      reason: /10\.0\.0\.0 of/,
    })
    world.result(release(host.id))
    world.result(update(id, { allUsable: false }))
    t.equal(world.figures(id), '6 0 0 6')
    t.equal(world.refusal(allocate(id, { ip: '10.0.0.7' })).code, 'address-not-usable')
  },
)

t.test(
  'the gateway can be allocated by its address, counts once, and stays taken afterwards',
  async t => {
    const world = new World()
    const { id } = world.network(
      create('10.0.0.0/24', { subnet: { ...NO_FACTS, gateway: '10.0.0.1' } }),
    )
    t.same(
      world.lastChanges().map(({ action }) => action),
      ['network.created'],
    )
    const router = world.allocation(allocate(id, { ip: '10.0.0.1' }, { hostname: 'gw' }))
    t.equal(world.figures(id), '254 1 0 253')
    world.result(release(router.id))
    t.equal(formatAddress(4, world.allocation(allocate(id)).first), '10.0.0.2')
  },
)

t.test('fullness counts inner networks, and free blocks leave out the hosts', async t => {
  const world = new World()
  const { id } = world.network('10.0.0.0/24')
  world.allocation(allocate(id, { count: 127 }))
  world.network('10.0.0.128/26')
  t.same(world.ledger.plan.fullness(id), { size: 254n, used: 191n, free: 63n, offered: 63n })
  t.same(world.ledger.plan.freeBlocks(id, 9).map(formatCidr), ['10.0.0.0/32', '10.0.0.192/26'])
})

t.test('a preview names what a merge would delete and adopt, and writes nothing', async t => {
  const world = new World()
  const outer = world.network('10.0.0.0/16')
  world.allocation(allocate(outer.id, { ip: '10.0.2.9' }))
  const [kept, other] = [world.network('10.0.0.0/24'), world.network('10.0.3.0/24')]
  world.network('10.0.1.0/24')
  const merge = {
    type: 'network.merge',
    id: kept.id,
    ifRevision: null,
    others: [other.id],
  } as const
  t.match(world.ledger.plan.preview(merge), {
    changed: [{ id: kept.id, prefixLength: 22 }],
    deleted: [{ id: other.id }],
    adopted: { allocations: 1, networks: 1 },
  })
  t.same(world.ledger.network(kept.id), kept)
})

t.test('a network has only the VLAN that it was given', async t => {
  const world = worldWithVlans()
  world.number(number('north', '10'))
  const vlan = world.number(number('south', '10'))
  const { id } = world.network(create('10.0.0.0/24', { vlanClaimId: vlan.id }))
  t.equal(poolOfVlan(world, id), 'south')
  t.equal(world.refusal(update(id, { vlanId: 11, vlanClaimId: vlan.id })).code, 'invalid')
  t.match(world.refusal({ ...releaseNumber('south', '10'), unlessUsed: true }), {
    code: 'vlan-in-use',
    cidr: '10.0.0.0/24',
  })
  t.equal(
    world.refusal({ type: 'number-pool.delete', name: 'south', ifRevision: null, unlessUsed: true })
      .code,
    'vlan-in-use',
  )
  world.result({
    type: 'number.update',
    pool: 'south',
    value: '10',
    ifRevision: null,
    set: { value: '12' },
  })
  t.equal(world.ledger.network(id)?.subnet?.vlanId, 12, 'it follows a new number')
  world.result(releaseNumber('south', '12'))
  world.number(number('south', '12'))
  t.same([world.ledger.network(id)?.subnet?.vlanId, poolOfVlan(world, id)], [12, null])
})

t.test('the custom field vlan names a VLAN only where an earlier version stored it', async t => {
  const world = worldWithVlans(9)
  const vlan = world.number(number('south', '10'))
  const fields = { vlanId: 10, customFields: { vlan: vlan.id } }
  const [old, fresh] = [world.network('10.0.0.0/24'), world.network('10.0.1.0/24')]
  world.result(update(old.id, fields))
  world.result(update(old.id, { allUsable: true, location: 'cellar' }))
  world.result(update(fresh.id, fields))
  t.same([poolOfVlan(world, old.id), poolOfVlan(world, fresh.id)], ['south', null])
  for (const vlanId of [11, 10]) world.result(update(old.id, { vlanId }))
  t.equal(poolOfVlan(world, old.id), null, 'another number ends the link')
})

t.test('the next free VLAN skips numbers that networks use without naming a VLAN', async t => {
  const world = worldWithVlans()
  world.network(create('10.0.0.0/24', { subnet: { ...NO_FACTS, vlanId: 10 } }))
  const south = world.number(number('south'))
  t.equal(south.value, 11)
  world.network(create('10.0.1.0/24', { vlanClaimId: south.id }))
  t.same(world.reopened().freeNumbers(1, 9), [11, 12], "south's VLAN 11 is not in north's way")
  t.equal(world.number(number('north', '10')).value, 10, 'it can be asked for')
})

t.test('a reservation keeps details, can be edited, and hands them to its allocation', async t => {
  const world = new World()
  const { id: networkId } = world.network('10.0.0.0/24')
  const details = {
    hostname: 'nas',
    mac: 'AA-BB-CC-DD-EE-FF',
    owner: 'bob',
    tags: ['red'],
    customFields: { rack: 'a' },
  }
  world.result({
    type: 'reservation.add',
    uid: 'r',
    networkId,
    ip: '10.0.0.9',
    reason: null,
    expiresMs: null,
    details,
  })
  const edit = { type: 'reservation.update', id: 1, ifRevision: null } as const
  t.equal(world.refusal({ ...edit, set: { mac: 'nonsense' } }).code, 'invalid')
  world.result({ ...edit, set: { description: 'cellar', customFields: { slot: 3 } } })
  t.match(world.allocation(allocate(networkId, { ip: '10.0.0.9' }, { hostname: 'nas-2' })), {
    hostname: 'nas-2',
    description: 'cellar',
    owner: 'bob',
    tags: ['red'],
    details: { mac: 'aa:bb:cc:dd:ee:ff', customFields: { rack: 'a', slot: 3 } },
  })
  t.equal(world.refusal({ ...edit, set: {} }).code, 'reservation-ended')
})
