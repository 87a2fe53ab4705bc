// Resizing, splitting, merging and moving networks in use. Their allocations and reservations are preserved: a change
// that would leave one of them or a gateway outside its network is refused with `left-outside`.
import type { Test } from 'tap'
import { type Command, formatCidr } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { cancel, subnet } from '../../office.js'
import { allocate, network, pool, World } from '../../world.js'

const anyRevision = { ifRevision: null }
const resize = (id: number, cidr: string): Command => ({
  type: 'network.resize',
  id,
  ...anyRevision,
  cidr,
})
const split = (id: number, prefixLength: number): Command => ({
  ...{ type: 'network.split', id, ...anyRevision, prefixLength },
})
const merge = (id: number, ...others: number[]): Command => ({
  ...{ type: 'network.merge', id, ...anyRevision, others },
})
const move = (id: number, vrf: string): Command => ({
  type: 'network.move',
  id,
  ...anyRevision,
  vrf,
})
const reserve = (networkId: number, ip: string): Command => ({
  ...{ type: 'reservation.add', networkId, uid: ip, ip, reason: null, expiresMs: null },
})

const networkSummaries = ({ ledger, rows }: World) =>
  rows.image().networks.map(({ id, vrfId, ...cidr }) => ({
    ...{ id, vrfId, cidr: formatCidr(cidr), ...ledger.statistics(id) },
  }))

/** Checks that a ledger reloaded from the rows reports the same networks and statistics. */
function checkAfterRestart(t: Test, world: World, message: string): void {
  const before = networkSummaries(world)
  world.ledger = world.reopened()
  t.same(networkSummaries(world), before, message)
}

const networkAndVrf = ({ rows }: World, id: number) => {
  const { networkId, vrfId } = rows.allocation(id) ?? {}
  return { networkId, vrfId }
}

t.test('a network takes over allocations as it grows, and cannot shrink past them', t => {
  const world = new World()
  world.result(network('10.0.0.0/16'))
  world.result(subnet('10.0.0.0/24', { gateway: '10.0.0.1' }))
  world.result(allocate(2, { ip: '10.0.0.200' }))
  world.result(allocate(1, { ip: '10.0.1.7' }))
  world.result(network('10.0.1.64/26'))
  world.result(resize(2, '10.0.0.0/23'))
  t.match(world.ledger.network(2), { prefixLength: 23, subnet: { vlanId: null } })
  t.same(networkAndVrf(world, 2), { networkId: 2, vrfId: 1 }, 'taken over from the parent network')
  t.equal(world.ledger.parentNetwork(3)?.id, 2)
  t.match(world.ledger.statistics(2), { allocated: 3n })
  checkAfterRestart(t, world, 'grown')

  t.match(world.refusal(resize(2, '10.0.0.0/24')), { code: 'left-outside', what: '10.0.1.7' })
  world.result({ type: 'allocation.release', id: 2, ifRevision: null })
  t.match(world.refusal(resize(2, '10.0.0.0/25')), { code: 'left-outside', what: '10.0.0.200' })
  t.match(world.refusal(resize(2, '10.0.0.128/25')), { code: 'left-outside', what: '10.0.0.1' })
  world.result(resize(2, '10.0.0.0/24'))
  t.equal(world.ledger.parentNetwork(3)?.id, 1, 'network 3 is a sibling again')
  checkAfterRestart(t, world, 'shrunk')
  t.match(world.refusal(resize(2, '10.0.0.0/16')), { code: 'network-exists' })
  t.match(world.refusal(resize(2, '10.9.0.0/24')), { code: 'invalid', field: 'cidr' })
  t.end()
})

t.test('a network is split, and merged again', t => {
  const world = new World()
  world.result(subnet('10.0.0.0/24', { gateway: '10.0.0.1', vlanId: 30, description: 'web' }))
  for (const ip of ['10.0.0.5', '10.0.0.70', '10.0.0.200']) world.result(allocate(1, { ip }))
  world.result(reserve(1, '10.0.0.201'))
  t.match(world.refusal(split(1, 24)), { code: 'invalid', field: 'prefix_length' })
  const { results } = world.result(split(1, 26)) as { results: readonly object[] }
  t.match(results, [
    { network: { id: 1, prefixLength: 26, description: 'web', subnet: { vlanId: 30 } } },
    { network: { id: 2, subnet: { gateway: null, vlanId: 30 } } },
    { network: { id: 3 } },
    { network: { id: 4 } },
  ])
  t.same(
    [1, 2, 3].map(id => networkAndVrf(world, id).networkId),
    [1, 2, 4],
  )
  t.equal(world.rows.reservation(1)?.networkId, 4)
  checkAfterRestart(t, world, 'split')

  world.result(merge(1, 2, 3, 4))
  t.match(world.ledger.network(1), { prefixLength: 24 })
  t.same(
    [2, 3, 4].map(id => world.ledger.network(id)),
    [null, null, null],
  )
  t.match(world.ledger.statistics(1), { allocated: 4n, reserved: 1n })
  checkAfterRestart(t, world, 'merged')
  // The reservation can still be cancelled.
  world.result(cancel(1))
  t.end()
})

t.test('a split or resize that would strand a range or a gateway is refused', t => {
  const world = new World()
  world.result(subnet('10.0.0.0/24', { gateway: '10.0.0.1' }))
  world.result(subnet('10.0.1.0/24', { gateway: '10.0.1.1' }))
  world.result(allocate(1, { first: '10.0.0.120', last: '10.0.0.130' }))
  t.match(world.refusal(split(1, 25)), { code: 'left-outside', what: '10.0.0.120-10.0.0.130' })
  t.match(world.refusal(resize(2, '10.0.1.128/25')), { code: 'left-outside', what: '10.0.1.1' })
  // A pool cannot be split.
  world.result(pool('blocks', '10.5.0.0/16'))
  t.match(world.refusal(split(3, 17)), { code: 'network-fixed', facet: 'pool' })
  checkAfterRestart(t, world, 'nothing was done')
  t.end()
})

t.test('a network moves to another VRF with all its contents', t => {
  const world = new World()
  world.result({ type: 'vrf.create', name: 'red', description: null })
  world.result(network('10.0.0.0/8'))
  world.result(network('10.1.0.0/16'))
  world.result(allocate(2, { prefixLength: 24 }))
  world.result(network('10.1.0.0/25'))
  world.result(allocate(3, { ip: '10.1.0.9' }))
  world.result(allocate(2, { ip: '10.1.9.9' }))
  world.result(reserve(2, '10.1.9.10'))
  world.result(move(2, 'red'))
  t.equal(world.ledger.parentNetwork(2), null)
  t.equal(world.ledger.parentNetwork(3)?.id, 2)
  t.same(networkAndVrf(world, 2), { networkId: 3, vrfId: 2 })
  t.match(world.rows.reservation(1), { networkId: 2, vrfId: 2 })
  t.match(world.ledger.statistics(1), { allocated: 0n, reserved: 0n })
  checkAfterRestart(t, world, 'moved')
  world.result(network('10.1.9.0/24'))
  t.match(world.refusal(move(2, 'default')), { code: 'network-in-the-way', network: '10.1.9.0/24' })
  t.match(world.refusal(move(2, 'blue')), { code: 'vrf-not-found' })
  t.end()
})

t.test('a move with more changes than history has room for is refused', async t => {
  const world = new World()
  world.result({ type: 'vrf.create', name: 'other', description: null })
  const { id } = world.network('10.0.0.0/8')
  for (let at = 0; at < 4094; at++) world.network(`10.${at >> 8}.${at & 255}.0/24`)
  const addresses = [1, 2].map(() => world.allocation(allocate(id + 1)))
  const refusal = { code: 'too-many-rows', rows: 4097, rowsMax: 4096 }
  t.match(world.run(move(id, 'other')), { ok: false, refusal })
  world.result({ type: 'allocation.release', id: addresses[0]?.id ?? 0, ...anyRevision })
  t.match(world.run(move(id, 'other')), { ok: true })
})
