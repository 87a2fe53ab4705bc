import { type Command, formatAddress, parseAddress } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { anywhere, inRange, range } from '../../range-commands.js'
import { allocate, deleteNetwork, network, release, restore, World } from '../../world.js'

function place(cidr: string): Command {
  return { type: 'reservation.place', uid: cidr, vrf: 'default', cidr, reason: null, ttlMs: null }
}

t.test(
  'an address without a network goes into a hidden one, which exists while it holds something',
  async t => {
    const world = new World()
    const strict = allocate(0, { vrf: 'default', address: '10.0.0.0', outside: false })
    t.equal(world.refusal(strict).code, 'address-in-no-network')
    const { id, networkId } = world.allocation(anywhere('10.0.0.0'))
    t.equal(world.refusal(anywhere('10.0.0.0')).code, 'address-taken')
    for (const ledger of [world.ledger, world.reopened()]) {
      t.equal(ledger.network(networkId)?.isOutside, true)
      t.equal(ledger.networkAt(1, parseAddress('10.0.0.0') ?? { family: 4, value: 0n }), null)
      t.same([...ledger.networksInTreeOrder(1)], [])
    }
    t.equal(world.refusal(allocate(networkId)).code, 'invalid', 'it has no next free address')
    t.equal(world.refusal(deleteNetwork(networkId)).code, 'network-not-found')
    world.result(release(id))
    t.equal(world.ledger.network(networkId), null)
    t.equal(world.allocation(restore(id)).networkId, networkId)
  },
)

t.test(
  'a network created around outside addresses and ranges adopts them, 0.0.0.0/0 too',
  async t => {
    for (const cidr of ['10.0.0.0/24', '0.0.0.0/0']) {
      const world = new World()
      const { id, networkId: hiddenId } = world.allocation(anywhere('10.0.0.7'))
      world.result(range(null, '10.0.0.20', '10.0.0.29'))
      const command = network(cidr) as Command<'network.create'>
      t.match(world.ledger.plan.preview(command), { adopted: { allocations: 1, ranges: 1 } })
      const made = world.network(command)
      t.equal(world.rows.allocation(id)?.networkId, made.id, cidr)
      t.equal(world.ledger.plan.rangesOf(made.id).length, 1)
      t.equal(world.ledger.network(hiddenId), null)
      t.equal(world.refusal(allocate(hiddenId, { ip: '10.0.0.8' })).code, 'address-in-child')
      t.equal(world.allocation(anywhere('10.0.0.8')).networkId, made.id)
    }
  },
)

t.test('reservations and allocations outside networks keep each other out', async t => {
  const world = new World()
  world.allocation(anywhere('10.0.1.1'))
  t.equal(world.refusal(place('10.0.1.1/32')).code, 'address-taken')
  t.equal(world.refusal(place('10.0.1.0/24')).code, 'range-taken')
  world.result(place('10.0.0.0/30'))
  t.equal(world.refusal(anywhere('10.0.0.2')).code, 'address-taken')
  const made = world.result(range(null, '10.0.0.2', '10.0.0.9'))
  const { first } = world.allocation(inRange(made.type === 'range' ? made.range.id : 0))
  t.equal(formatAddress(4, first), '10.0.0.4')
})

t.test(
  'outside addresses keep their VRF from being deleted, and a network from moving onto them',
  async t => {
    const world = new World()
    world.result({ type: 'vrf.create', name: 'red', description: null })
    const { id } = world.allocation(anywhere('10.0.0.7', 'red'))
    const move = {
      type: 'network.move',
      id: world.network('10.0.0.0/24').id,
      ifRevision: null,
      vrf: 'red',
    } as const
    t.equal(world.refusal(move).code, 'place-taken')
    const deletion = { type: 'vrf.delete', id: 2, ifRevision: null } as const
    t.match(world.refusal(deletion), { code: 'vrf-in-use', outside: 1 })
    world.result(release(id))
    world.result(deletion)
    t.same(world.rows.outsideNetworks.all(), [])
    t.equal(world.refusal(restore(id)).code, 'address-in-no-network')
  },
)
