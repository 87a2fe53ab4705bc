// A MAC with several leases gets no static address, whoever asks and by whatever command.

import type { LedgerState } from '../../../../src/ledger/core/command-context.js'
import { COMMAND_VERSION } from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { client, lease, serve, stopServing, withMac } from '../../dhcp-commands.js'
import { Caller, grant, MAX, MIA, worldOfMembers } from '../../granted.js'
import { range } from '../../range-commands.js'
import { hosts, region } from '../../regions-world.js'
import { GENESIS, network, renew, type World } from '../../world.js'

/** Two devices in network 1 have the MAC of client 1. Mia may allocate in all of it, Max only in the inner network 2. */
function shared(): World {
  const world = worldOfMembers()
  world.apply(world.request(GENESIS, { version: COMMAND_VERSION }))
  for (const command of [
    region('10.0.0.0/24'),
    network('10.0.0.0/28'),
    range(1, '10.0.0.100', '10.0.0.109'),
    serve(1, { rangeIds: [1] }),
    lease(1, '10.0.0.100', { key: 'ff01' }),
    lease(1, '10.0.0.101', { key: 'ff02' }),
    grant(MIA, 'allocate', '10.0.0.0/24'),
    grant(MAX, 'allocate', '10.0.0.0/28'),
  ])
    world.result(command)
  return world
}

t.test(
  'members are refused in an inner network, and learn only of leases that they may see',
  async t => {
    const world = shared()
    world.result(range(2, '10.0.0.10', '10.0.0.11'))
    world.result(serve(2, { rangeIds: [4] }))
    const { id } = world.allocation(lease(1, '10.0.0.10', { networkId: 2 }))
    world.result(stopServing(2))
    const [mia, max] = [new Caller(world, MIA), new Caller(world, MAX)]
    for (const command of [withMac(1, '10.0.0.5', { networkId: 2 }), renew(id, null)]) {
      const answer = max.tries(command)
      t.match(answer, /^not-granted/, command.type)
      t.notMatch(answer, /10\.0\.0\.100/)
      t.match(mia.tries(command), /^mac-has-leases .*10\.0\.0\.100/, command.type)
    }
    t.equal(max.tries(withMac(2, '10.0.0.6', { networkId: 2 })), 'ok', 'another MAC')
  },
)

t.test('so are a new host and the conversion of a reservation', async t => {
  const world = shared()
  const facts = { mac: client(1).mac }
  t.equal(world.refusal(hosts(1, ['a'], { facts })).code, 'mac-has-leases')
  world.result({
    type: 'reservation.add',
    networkId: 1,
    ip: '10.0.0.50',
    uid: 'r',
    reason: 'printer',
    expiresMs: null,
  })
  const host = { hostname: 'b', description: null, tags: [], facts }
  const { code } = world.refusal({
    type: 'reservation.convert',
    id: 1,
    ifRevision: null,
    to: { host },
  })
  t.equal(code, 'mac-has-leases')
})

t.test('it is the same in another network of the wire', async t => {
  const world = shared()
  const networkId = 3
  world.result(network('10.0.1.0/24'))
  world.result(range(networkId, '10.0.1.100', '10.0.1.109'))
  world.result(serve(networkId, { rangeIds: [4] }))
  world.result(grant(MAX, 'allocate', '10.0.1.0/24'))
  world.allocation(lease(2, '10.0.0.102'))
  const { id } = world.allocation(lease(2, '10.0.1.102', { networkId }))
  world.result(serve(networkId, { rangeIds: [4], sharesWireWith: ['10.0.0.0/24'] }))
  t.has(world.refusal(withMac(1, '10.0.1.5', { networkId })), { code: 'mac-has-leases' })
  const drawn = new Caller(world, MAX).tries(withMac(2, '10.0.1.6', { networkId }))
  t.match(drawn, /^not-granted/, "a member cannot draw the other network's client")
  t.has(world.allocation(renew(id, null)), { expiresMs: null }, 'two leases of one client are one')
})

t.test('the shared wires are built only from the scopes that name a place', async t => {
  const world = shared()
  const { space } = Reflect.get(world.ledger, 'state') as LedgerState
  world.result(network('10.0.1.0/24'))
  for (const sharesWireWith of [['10.0.0.0/24'], [], ['10.0.0.0/24']]) {
    world.result(serve(3, { sharesWireWith }))
    t.equal(space.scoped.sharing.size, sharesWireWith.length)
  }
  world.result(stopServing(3))
  t.equal(space.scoped.sharing.size, 0)
})
