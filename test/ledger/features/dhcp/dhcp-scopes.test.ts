// DHCP scopes: their settings, what they keep from happening to their network, and who may do what.

import {
  type Command,
  type DhcpScope,
  dhcpOf,
  dhcpOfImage,
  NO_BOOT,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { client, giveUp, lease, serve, stopServing, withMac } from '../../dhcp-commands.js'
import { Caller, grant, MAX, MIA, ROOT, worldOfMembers } from '../../granted.js'
import { range } from '../../range-commands.js'
import {
  deleteNetwork,
  expire,
  HOUR_MS,
  network,
  pool,
  release,
  renew,
  restore,
  type World,
} from '../../world.js'

const A = '10.0.0.100'
const target = { id: 1, ifRevision: null }
const deleteRange: Command = { type: 'range.delete', ...target }
const move: Command = { type: 'network.move', ...target, vrf: 'other' }
const resize = (id: number, cidr: string): Command => ({
  type: 'network.resize',
  id,
  ifRevision: null,
  cidr,
})

/** Network 1 serves range 1 from .100 to .109. Network 2 is its neighbour. */
function served(...more: Command[]): World {
  const world = worldOfMembers()
  const plan: Command[] = [
    { type: 'vrf.create', name: 'other', description: null },
    network('10.0.0.0/24'),
    network('10.0.1.0/24'),
    range(1, A, '10.0.0.109'),
    serve(1, { rangeIds: [1] }),
  ]
  for (const command of [...plan, ...more]) world.result(command)
  return world
}

t.test('settings are stored in canonical form, and history has all of them', async t => {
  const world = served()
  const given: DhcpScope = {
    rangeIds: [1, 1],
    leaseSeconds: 120,
    dnsServers: ['10.0.0.2'],
    domain: 'Corp.Example.',
    ntpServers: ['10.0.0.3'],
    search: ['LAB.example'],
    routes: [{ cidr: '10.9.0.0/16', via: '10.0.0.4' }],
    options: [
      { code: 43, hex: '01AB' },
      { code: 80, hex: '' },
    ],
    ignoreClientId: true,
    boot: { ...NO_BOOT, server: '10.0.0.5', uefi: 'boot x64.efi' },
  }
  const options = [
    { code: 43, hex: '01ab' },
    { code: 80, hex: '' },
  ]
  const stored = {
    ...given,
    rangeIds: [1],
    domain: 'corp.example',
    search: ['lab.example'],
    options,
    pingCheck: true,
  }
  t.strictSame(dhcpOf(world.network(serve(1, given))), stored)
  t.strictSame(dhcpOfImage(world.lastChanges()[0]?.after ?? {}), stored)
  world.result(serve(1, stored))
  t.strictSame(world.lastChanges(), [])
  t.equal(world.refusal({ ...stopServing(1), ifRevision: 1 }).code, 'revision-mismatch')
  t.equal(dhcpOf(world.network(stopServing(1))), null)
  t.equal(dhcpOfImage(world.lastChanges()[0]?.after ?? {}), null)
})

t.test('bad settings and unfit networks are refused by name', async t => {
  const others = [
    network('fd00::/64'),
    network('10.0.0.0/24', { vrf: 'other' }),
    pool('p', '10.5.0.0/16'),
  ]
  const world = served(...others, range(2, '10.0.1.1', '10.0.1.9'))
  const option = (code: number, hex = '00') => ({ code, hex })
  const cases: [Partial<DhcpScope>, string][] = [
    [{ leaseSeconds: 119 }, 'lease_time'],
    [{ leaseSeconds: 365 * 86_400 + 1 }, 'lease_time'],
    [{ rangeIds: [2] }, 'ranges'],
    [{ dnsServers: ['fd00::1'] }, 'dns_servers'],
    [{ ntpServers: Array(33).fill('10.0.0.1') }, 'ntp_servers'],
    [{ domain: 'a\0b' }, 'domain'],
    [{ search: [''] }, 'search'],
    [{ routes: [{ cidr: 'fd00::/8', via: '10.0.0.1' }] }, 'routes'],
    [{ routes: [{ cidr: '10.9.0.0/16', via: 'gateway' }] }, 'routes'],
    ...[
      [option(0)],
      [option(255)],
      [option(51)],
      [option(43, 'abc')],
      [option(43), option(43)],
    ].map((options): [Partial<DhcpScope>, string] => [{ options }, 'options']),
    [{ boot: { ...NO_BOOT, bios: 'x'.repeat(128) } }, 'boot.bios'],
    [{ boot: { ...NO_BOOT, server: 'tftp' } }, 'boot.server'],
  ]
  for (const [scope, field] of cases)
    t.has(world.refusal(serve(1, scope)), { field }, JSON.stringify(scope))
  for (const id of [3, 4, 5]) t.has(world.refusal(serve(id)), { field: 'network' })
  t.equal(world.refusal(serve(1, { rangeIds: [9] })).code, 'range-not-found')
})

t.test('a refused transaction leaves the scope as it was', async t => {
  const world = served()
  world.refusal({ type: 'transaction', steps: [stopServing(1), serve(2), serve(9)] })
  t.ok(world.run(lease(1, A)).ok)
  t.equal(world.ledger.network(2)?.dhcp, undefined)
})

t.test('a served network does not shrink or move, and keeps its ranges', async t => {
  const world = served(network('10.0.0.64/28'))
  const cases: [Command, string][] = [
    [resize(1, '10.0.0.0/25'), 'dhcp-is-on'],
    [{ type: 'network.split', ...target, prefixLength: 25 }, 'dhcp-is-on'],
    [move, 'dhcp-is-on'],
    [deleteNetwork(1), 'dhcp-is-on'],
    [pool('p', '10.0.0.0/24'), 'dhcp-is-on'],
    [deleteRange, 'range-is-served'],
    [network('10.0.0.96/27'), 'range-is-served'],
    [resize(3, '10.0.0.64/26'), 'range-is-served'],
  ]
  for (const [command, code] of cases) t.equal(world.refusal(command).code, code, command.type)
  world.result(network('10.0.0.0/16'))
  t.equal(world.refusal({ ...move, id: 4 }).code, 'dhcp-is-on', 'nor does it move with its parent')
  world.result(serve(2))
  const merge: Command = { type: 'network.merge', id: 2, ifRevision: null, others: [1] }
  t.equal(world.refusal(merge).code, 'dhcp-is-on', 'two scopes do not merge')
})

t.test('leases survive a resize between off and on, and an inner network', async t => {
  const world = served(
    lease(1, A),
    stopServing(1),
    resize(1, '10.0.0.0/25'),
    serve(1, { rangeIds: [1] }),
  )
  t.equal(world.allocation(lease(1, A)).id, 2)
  for (const command of [serve(1), network('10.0.0.96/27'), serve(3, { rangeIds: [1] })])
    world.result(command)
  t.equal(world.refusal(lease(2, A, { networkId: 3 })).code, 'address-taken')
  t.equal(world.allocation(lease(1, A, { networkId: 3 })).id, 2)
})

t.test('a network stays until its last client has run out of time', async t => {
  const world = served(lease(1, A), stopServing(1), deleteRange)
  const refusal = {
    code: 'lease-in-the-way',
    cidr: '10.0.0.0/24',
    ip: A,
    until: '2024-01-15T22:44:34.000Z',
  }
  t.strictSame(world.refusal(move), refusal)
  world.result(release(2))
  t.strictSame(world.refusal(deleteNetwork(1)), refusal)
  world.result(pool('p', '10.0.0.0/24'))
  t.strictSame(world.refusal({ type: 'pool.delete', name: 'p', ifRevision: null }), refusal)
  world.timeMs += 13 * HOUR_MS
  world.result(expire())
  t.ok(world.run(deleteNetwork(1)).ok)
})

t.test('settings need manage, and only nodes give and end leases', async t => {
  const world = served(grant(MIA, 'manage', '10.0.0.0/24'), grant(MAX, 'allocate', '10.0.0.0/24'))
  const [mia, max, root] = [new Caller(world, MIA), new Caller(world, MAX), new Caller(world, ROOT)]
  t.equal(mia.tries(serve(1, { rangeIds: [1] }, true)), 'ok')
  t.match(mia.tries(serve(2)), /^network-not-found/)
  for (const command of [serve(1), stopServing(1)])
    t.match(max.tries(command), /^not-granted manage/)
  const given = world.allocation(lease(1, A))
  for (const command of [lease(1, A), giveUp(given)]) t.match(root.tries(command), /^not-permitted/)
  t.equal(max.tries(release(given.id)), 'ok')
})

t.test('own_only touches no lease, and takes the MAC of nobody else', async t => {
  const world = served(grant(MIA, 'allocate', '10.0.0.0/24', { ownOnly: true }), lease(1, A))
  const mia = new Caller(world, MIA)
  const run = (command: Command) => {
    const origin = { actor: 'mia', userId: MIA, clientAddress: null, userAgent: null }
    t.ok(world.apply(world.request(command, { origin })).ok)
  }
  run(withMac(2, '10.0.0.5'))
  run(withMac(3, '10.0.0.6'))
  t.equal(mia.tries(release(4)), 'ok')
  world.result(lease(3, '10.0.0.101'))
  const setMac = (n: number): Command => ({
    type: 'allocation.update',
    id: 3,
    ifRevision: null,
    set: { mac: client(n).mac },
  })
  for (const command of [release(2), renew(2, null), withMac(1, '10.0.0.7'), setMac(1), restore(4)])
    t.match(mia.tries(command), /^grant-limit own_only/, command.type)
  t.equal(mia.tries(setMac(9)), 'ok')
})

t.test('a network does not grow while option 28 names its old broadcast address', async t => {
  const grow = resize(1, '10.0.0.0/23')
  const withOption = (hex: string) =>
    served(deleteNetwork(2), serve(1, { rangeIds: [1], options: [{ code: 28, hex }] }))
  t.match(withOption('0a0000ff').refusal(grow), { code: 'invalid', reason: /option 28/ })
  for (const hex of ['0a0001ff', 'ffffffff'])
    t.match(withOption(hex).run(grow), { ok: true, warnings: { length: 1 } })
})
