// Clients that are the scope's servers, that share a MAC, or that boot from the network.
import type { Test } from 'tap'
import { type Command, NO_BOOT } from '../../../src/ledger/index.js'
import { client, setHost, withMac } from '../../ledger/dhcp-commands.js'
import { allocate, expire, network, release, renew, restore } from '../../ledger/world.js'
import { t } from '../../support/tap.js'
import { ip, LEASE_MS, Site } from '../restore/site.js'

const A = ip(100)

async function open(t: Test): Promise<Site> {
  const site = await Site.open({ size: 10 })
  t.teardown(() => site.close())
  return site
}

for (const setting of [
  { dnsServers: [A] },
  { ntpServers: [A] },
  { boot: { ...NO_BOOT, server: A } },
])
  t.test(
    `the holder of ${Object.keys(setting)} keeps its address, and nobody else gets it`,
    async t => {
      const site = await open(t)
      const [server, other] = [site.addDevice(), site.addDevice()]
      await server.join(A)
      t.ok(site.setScope(setting).ok)
      t.equal(await server.renew(), 'ack')
      site.gateway.timeMs += 2 * LEASE_MS
      site.apply(expire())
      other.remembered = A
      t.same([await other.renew(), site.reason], ['nak', 'equipment'])
      t.not(await other.join(A), A)
      t.equal(await server.join(), A, 'after its lease has run out')
    },
  )

t.test('in an unsure scope, whoever renews a server keeps it', async t => {
  const site = await open(t)
  const [server, backup] = [site.addDevice(), site.backUp()]
  await server.join(A)
  await site.restore(backup)
  site.setScope({ dnsServers: [A] })
  t.equal(await server.renew(), 'ack')
})

t.test(
  'next free passes over nodes and servers, and a named address of a node warns anywhere',
  async t => {
    const site = await open(t)
    const wires = { wires: [], relays: [], canProbe: true, allAnswer: [] }
    site.apply({
      type: 'dhcp.wires',
      nodeId: 1,
      addresses: [ip(2), ip(5), ip(9), '10.2.0.1'],
      ...wires,
    })
    site.setScope({ dnsServers: [ip(3), A] })
    const places = [{ count: 2 }, { count: 1 }, { prefixLength: 30 }, { rangeId: 1 }]
    for (const place of places) site.apply(allocate(1, place))
    t.same(
      site.gateway.allocations().map(({ first }) => Number(first % 256n)),
      [6, 4, 12, 101],
    )
    site.apply(network('10.2.0.0/24'))
    t.has(site.apply(allocate(2)), { result: { allocation: { first: 0x0a020002n } } })
    for (const command of [allocate(1, { ip: ip(2) }), allocate(2, { ip: '10.2.0.1' })])
      t.match(site.apply(command), { warnings: [{ code: 'address-of-node', node: 1 }] })
  },
)

t.test("next free passes over a host's router and servers, while it names them", async t => {
  const site = await open(t)
  const next = (place: Parameters<typeof allocate>[1], networkId = 1): number => {
    t.ok(site.apply(allocate(networkId, place)).ok)
    return Number((site.gateway.allocations().at(-1)?.first ?? 0n) % 256n)
  }
  site.apply(network('10.2.0.0/24'))
  const settings = { router: A, dnsServers: [ip(2), '10.2.0.1'], ntpServers: [ip(101), ip(4)] }
  for (const command of [
    withMac(1, ip(50)),
    setHost(2, { dhcpSettings: JSON.stringify(settings) }),
  ])
    t.ok(site.apply(command).ok)
  t.same([next({ rangeId: 1 }), next({ count: 2 }), next({ count: 1 })], [102, 5, 3])
  t.equal(next({ count: 1 }, 2), 2, 'in a network of no scope, they are chosen last')
  t.equal(next({ ip: ip(101) }), 101, 'nor when it is asked for')
  site.apply(setHost(2, { dhcpSettings: null }))
  t.equal(next({ rangeId: 1 }), 100)
})

t.test('devices behind a repeater do not get one static address', async t => {
  const site = await open(t)
  for (const n of [0, 1, 2]) await site.addDevice(1, [255, n]).join(ip(100 + n))
  t.match(site.apply(renew(2, null)), {
    refusal: { code: 'mac-has-leases', leases: `${ip(101)}, ${ip(102)}` },
  })
})

t.test('a shared MAC gets a static address only once a single lease is left', async t => {
  const site = await open(t)
  const { mac } = client(1)
  const [former, plain, firstLease] = [2, 3, 4]
  for (const command of [withMac(1, ip(20)), release(former), allocate(1, { ip: ip(21) })])
    t.ok(site.apply(command).ok)
  for (const n of [0, 1]) await site.addDevice(1, [255, n]).join(ip(100 + n))
  const ways: Command[] = [
    withMac(1, ip(22)),
    { type: 'allocation.update', id: plain, ifRevision: null, set: { mac } },
    restore(former),
  ]
  for (const way of ways)
    t.match(site.apply(way), { refusal: { code: 'mac-has-leases' } }, way.type)
  site.apply(release(firstLease))
  // The restore comes first, because it is refused once another host has the MAC address.
  for (const way of ways.toReversed()) t.ok(site.apply(way).ok, way.type)
})

t.test('the lease of a network boot goes on to the first identifier only', async t => {
  const site = await open(t)
  const machine = site.addDevice(1, [255, 1])
  machine.isBooting = true
  await machine.join(A)
  machine.isBooting = false
  t.equal(await machine.join(), A)
  t.not(await site.addDevice(1, [255, 2]).join(A), A)
  await site.addDevice(2).join(ip(109))
  t.not(await site.addDevice(2, [255, 3]).join(ip(109)), ip(109), 'no other lease does')
})

t.test('a lease that firmware has left over does not stop the renewal of its system', async t => {
  const site = await open(t)
  const machine = site.addDevice(1, [255, 1])
  for (const isBooting of [false, true, false]) {
    machine.isBooting = isBooting
    await machine.join(A)
  }
  t.ok(site.apply(release(2)).ok)
  t.same([await machine.renew(), machine.address], ['ack', A])
})

t.test('the lease of an HTTP boot goes on to the system that it starts', async t => {
  const machine = (await open(t)).addDevice(1, [255, 1])
  machine.firmware = 'HTTPClient:Arch:00016'
  for (const isBooting of [true, false]) {
    machine.isBooting = isBooting
    await machine.join(A)
    t.equal(machine.address, A)
  }
})
