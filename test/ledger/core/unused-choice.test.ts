// Automatic choice skips what the same command has freed, what a scan has just seen, and networks that only group others.
import {
  ANY_NETWORK,
  type Command,
  formatAddress,
  type NetworkFilter,
} from '../../../src/ledger/index.js'
import { aggregateMarker } from '../../../src/lib/index.js'
import { t } from '../../support/tap.js'
import {
  allocate,
  childNetwork,
  HOUR_MS,
  moveHost,
  network,
  pool,
  release,
  World,
} from '../world.js'

function worldWith(...commands: Command[]): World {
  const world = new World()
  for (const command of commands) world.result(command)
  return world
}

function ipOf(world: World, command: Command): string {
  const { family, first } = world.allocation(command)
  return formatAddress(family, first)
}

function bySite(filter: Partial<NetworkFilter> = {}): Command {
  return { ...allocate(0), among: { ids: [], filter: { ...ANY_NETWORK, site: 'a', ...filter } } }
}

function scan(ips: readonly string[], source: 'ping' | 'dhcp' = 'ping'): Command {
  const sightings = ips.map(ip => ({ ip, mac: null, source }))
  return { type: 'sightings.record', vrf: 'default', sightings, scanned: ['10.0.0.0/24'] }
}

t.test("hosts that move together do not get each other's addresses", async t => {
  const world = worldWith(network('10.0.0.0/24'), allocate(1), allocate(1), allocate(1))
  const steps = [1, 2, 3].map(id => moveHost(id, { networkId: 1 }))
  const results = [4n, 5n, 6n].map(host => ({ allocation: { first: 0x0a000000n + host } }))
  t.has(world.result({ type: 'transaction', steps }), { results })
  t.equal(ipOf(world, allocate(1)), '10.0.0.1', 'the next command may have them')
})

t.test('a refusal counts what the same command has freed', async t => {
  const world = worldWith(network('10.0.0.0/30'), allocate(1, { count: 2 }))
  t.has(world.refusal({ type: 'bulk', steps: [release(1), allocate(1)] }), {
    refusal: { code: 'no-space', free: '0', skipped: { freed: '2' } },
  })
})

t.test('a run that the same command opens as a range supplies addresses', async t => {
  const world = worldWith(network('10.0.0.0/24'), allocate(1, { count: 5 }))
  const open = { type: 'range.open', id: 1, ifRevision: null } as const
  t.has(world.result({ type: 'transaction', steps: [open, allocate(0, { rangeId: 1 })] }), {
    results: [{}, { allocation: { first: 0x0a000001n } }],
  })
})

t.test('a sighting counts for a day, or until a later scan misses the device', async t => {
  const seenAndReleased = (source?: 'dhcp') =>
    worldWith(network('10.0.0.0/24'), allocate(1), scan(['10.0.0.1'], source), release(1))
  const world = seenAndReleased()
  world.timeMs += 23 * HOUR_MS
  t.equal(ipOf(world, allocate(1)), '10.0.0.2')
  t.equal(world.network(childNetwork(1, 31)).first, 0x0a000004n)
  world.timeMs += 2 * HOUR_MS
  t.equal(ipOf(world, allocate(1)), '10.0.0.1', 'after a day')

  const rescanned = seenAndReleased()
  rescanned.timeMs += 2 * HOUR_MS
  rescanned.result(scan([]))
  t.equal(ipOf(rescanned, allocate(1)), '10.0.0.1', 'after another scan')
  t.equal(ipOf(seenAndReleased('dhcp'), allocate(1)), '10.0.0.1', 'an ended lease does not count')
})

t.test('reads predict that a sighting stops counting after a day', async t => {
  const world = worldWith(network('10.0.0.0/24'), allocate(1), scan(['10.0.0.1']), release(1))
  const firstAvailableAfter = (passedMs: number): bigint | null | undefined => {
    world.timeMs += passedMs
    // Reads have the time of the last entry, so the time passes for them only with a command.
    world.result({ type: 'expire', rowsMax: 1 })
    return world.ledger.statistics(1)?.firstAvailable
  }
  t.equal(firstAvailableAfter(24 * HOUR_MS), 0x0a000002n)
  t.equal(firstAvailableAfter(1), 0x0a000001n)
  t.equal(ipOf(world, allocate(1)), '10.0.0.1')
})

t.test('a filter skips pools and aggregates, unless it names them', async t => {
  const subnet = { gateway: null, vlanId: null, location: null, customFields: aggregateMarker }
  const aggregate = { vrf: 'default', cidr: '9.0.0.0/8', description: null, tags: ['site=a'] }
  const world = worldWith(
    { type: 'subnet.create', ...aggregate, subnet },
    network('10.0.0.0/16', { tags: ['site=a', 'status=container'] }),
    pool('links', '10.0.0.0/24'),
  )
  t.strictSame(world.refusal(bySite()), { code: 'no-network-matches', passedOver: 3 })
  t.equal(ipOf(world, bySite({ cidr: '9.0.0.0/8' })), '9.0.0.1')
  world.result(network('10.0.1.0/24'))
  t.equal(ipOf(world, bySite()), '10.0.1.1')
})

t.test('a site with IPv4 supplies IPv4 or refuses', async t => {
  const world = worldWith(
    network('fd00::/64', { tags: ['site=a'] }),
    network('10.0.0.0/16', { tags: ['site=a', 'status=container'] }),
  )
  t.equal(ipOf(world, bySite()), 'fd00::1')
  world.result(network('10.0.0.0/32'))
  t.equal(ipOf(world, bySite()), '10.0.0.0', 'although that network only inherits the site')
  t.has(world.refusal(bySite()), { code: 'networks-full', networks: 1 })
  t.equal(ipOf(world, bySite({ family: 6 })), 'fd00::2')
})
