// Deleting a site or a network with its contents, and undoing that.

import { isoTime, parseIsoTime, TIME_MS_MAX } from '../../../../src/ledger/declarations/iso-time.js'
import type { Command } from '../../../../src/ledger/index.js'
import { isFailure } from '../../../../src/lib/index.js'
import { t } from '../../../support/tap.js'
import { deleteSite, deleteWithContents, undoDeletion } from '../../deletion-commands.js'
import { lease, setScope } from '../../dhcp-scopes.js'
import { Caller, grant, MAX, MIA, worldOfMembers } from '../../granted.js'
import { reserve, updateSubnet } from '../../office.js'
import { range } from '../../range-commands.js'
import { resize } from '../../reshaping.js'
import {
  allocate,
  block,
  deleteNetwork,
  expire,
  HOUR_MS,
  network,
  number,
  numberPool,
  pool,
  release,
  type World,
} from '../../world.js'

const BONN = { tags: ['site=bonn'] }
const MAC = '02:00:00:00:00:07'

/** Network 1 is the parent of all, 2 and 3 are Bonn's, and 4 is Berlin's, nested in 2. */
function company(...commands: readonly Command[]): World {
  const world = worldOfMembers()
  world.network(network('10.0.0.0/8', { holdHours: 1 }))
  world.network(network('10.1.0.0/16', BONN))
  world.network(network('10.1.1.0/24', { holdHours: 1 }))
  world.network(network('10.1.0.0/24', { tags: ['site=berlin'] }))
  for (const command of commands) world.result(command)
  return world
}

function vlanPool(name: string, administrator: string | null): Command {
  return numberPool(name, { kind: 'vlan', format: null, administrator, rangeStart: 1, rangeEnd: 9 })
}

/** @returns the command that undoes the deletion */
function deleted(world: World, command: Command = deleteSite('bonn')): Command {
  world.result(command)
  return undoDeletion(world.revision)
}

function networkIds(world: World): number[] {
  return world.rows.image().networks.map(({ id }) => id)
}

/** All rows, without their revisions. */
function rowsOf({ rows }: World): unknown {
  const { networks, numberPools, ranges } = rows.image()
  const all = [
    networks,
    numberPools,
    ranges,
    rows.allocations(),
    rows.reservations(),
    rows.numbers(),
  ]
  const comparable = (key: string, value: unknown): unknown =>
    /revision$/i.test(key) ? undefined : typeof value === 'bigint' ? String(value) : value
  return JSON.parse(JSON.stringify(all, comparable))
}

t.test('one undo restores a whole site, and the preview says what is deleted', async t => {
  const world = company(
    range(3, '10.1.1.100', '10.1.1.109'),
    setScope(3, [1]),
    { ...allocate(3), holder: 'web', hostname: 'web' },
    { ...allocate(4), ...BONN, facts: { customFields: { nat_inside: 2 } } },
    allocate(3),
    release(4),
    reserve('10.1.1.9'),
    pool('links', '10.1.2.0/24'),
    block('links', 30),
    network('10.1.2.0/30'),
    vlanPool('bonn', 'bonn'),
    number('bonn'),
    updateSubnet(3, { vlanClaimId: 1, gateway: '10.1.1.254' }),
  )
  const before = rowsOf(world)
  const figures = [1, 2, 3, 5].map(id => world.figures(id))
  t.has(world.ledger.plan.previewDeletion(deleteSite('Bonn'), null, world.timeMs), {
    counts: {
      networks: 4,
      pools: 1,
      scopes: 1,
      allocations: 2,
      holds: 1,
      reservations: 1,
      ranges: 1,
      vlans: 1,
      vlanPools: 1,
    },
    remaining: { networks: [{ id: 4 }] },
  })
  t.has(world.refusal(deleteSite('bonn', false)), { code: 'site-in-use', allocations: 2 })
  const undo = deleted(world)
  t.strictSame(networkIds(world), [1, 4])
  t.equal(world.rows.allocation(3)?.status, 'allocated', "a host in Berlin's network stays")
  world.timeMs += 60_000
  world.result(undo)
  t.strictSame(rowsOf(world), before)
  t.strictSame(
    [1, 2, 3, 5].map(id => world.figures(id)),
    figures,
  )
  t.has(world.result({ ...allocate(3), holder: 'web' }), { repeated: true })
  t.equal(world.refusal(undo).code, 'changed-since-deletion')
})

t.test('a network takes its nested networks with it, except those of another site', async t => {
  const world = company(allocate(3), deleteWithContents(2))
  t.strictSame(networkIds(world), [1, 4])
})

t.test('a VLAN does not come back to a pool that has shrunk since', async t => {
  const world = company(
    vlanPool('all', null),
    number('all', '2'),
    updateSubnet(3, { vlanClaimId: 1 }),
  )
  const undo = deleted(world)
  const edit = { type: 'number-pool.update', name: 'all', ifRevision: null } as const
  world.result({ ...edit, set: { rangeStart: 3 } })
  t.strictSame(world.refusal(undo), { code: 'number-outside-pool', pool: 'all', value: '2' })
  world.result({ ...edit, set: { rangeStart: 2 } })
  world.result(undo)
  t.equal(world.rows.numberClaim(1, 2)?.id, 1)
})

t.test('shared VLANs stay, and so does a pool that has a grant', async t => {
  const world = company(
    vlanPool('all', null),
    ...['1', '2', '3'].map(value => number('all', value)),
    ...[2, 4].map(id => updateSubnet(id, { vlanClaimId: 1 })),
    updateSubnet(3, { vlanClaimId: 2 }),
    vlanPool('bonn', 'bonn'),
    grant(MIA, 'view', { kind: 'number-pool', id: 2, cidr: null }),
  )
  const undo = deleted(world)
  t.strictSame(
    world.rows.numberClaims(1, 9).map(({ value }) => value),
    [1, 3],
  )
  t.equal(world.ledger.numberPools().length, 2)
  world.result(number('all', '2'))
  t.equal(world.refusal(undo).code, 'number-taken')
})

t.test('DHCP leases and promises prevent the deletion until they end', async t => {
  const promise: Command = { type: 'dhcp.promise', id: 2, key: '01', mac: MAC, seconds: 600 }
  for (const command of [lease(3, '10.1.1.100', 1), promise]) {
    const host = { ...allocate(3), facts: { mac: MAC } }
    const world = company(range(3, '10.1.1.100', '10.1.1.109'), setScope(3, [1]), host, command)
    t.equal(world.refusal(deleteSite('bonn')).code, 'lease-in-the-way')
    world.timeMs += 48 * HOUR_MS
    world.result(expire())
    t.ok(world.run(deleteSite('bonn')).ok)
  }
})

t.test("another site's host, or one that the preview lacked, prevents the deletion", async t => {
  const world = company()
  const preview = world.ledger.plan.previewDeletion(deleteSite('bonn'), null, world.timeMs)
  const confirmed = { ...deleteSite('bonn'), ifContents: isFailure(preview) ? '' : preview.token }
  world.result(allocate(3))
  t.equal(world.refusal(confirmed).code, 'deletion-changed')
  world.result({ ...allocate(3), tags: ['site=berlin'] })
  t.has(world.refusal(deleteSite('bonn')), { code: 'host-of-other-site', ip: '10.1.1.2' })
  for (const id of [1, 2]) world.result(release(id))
  t.ok(world.run(confirmed).ok)
})

t.test('the undo is refused as a whole if an address was taken meanwhile', async t => {
  const cases: Readonly<Record<string, readonly Command[]>> = {
    'an unused address': [allocate(1, { ip: '10.1.9.9' })],
    "a hold on a host's address": [allocate(1, { ip: '10.1.1.1' }), release(3)],
    'a reservation': [reserve('10.1.1.9')],
    'a range': [range(1, '10.1.1.20', '10.1.1.29')],
    'a gateway': [updateSubnet(1, { gateway: '10.1.1.7' })],
    'a new network': [network('10.1.9.0/24')],
    'the same network': [network('10.1.1.0/24')],
    'a network that grew': [resize(4, '10.1.0.0/22')],
  }
  for (const [name, commands] of Object.entries(cases)) {
    const world = company(allocate(3), allocate(2, { ip: '10.1.2.2' }))
    const undo = deleted(world)
    for (const command of commands) world.result(command)
    const before = [rowsOf(world), world.figures(1)]
    t.match(world.refusal(undo).code, /^(taken-since|network-exists|gateway-in)/, name)
    t.strictSame([rowsOf(world), world.figures(1)], before)
  }
})

t.test('a hold on an unused address moves into the restored network', async t => {
  const world = company()
  const undo = deleted(world, deleteNetwork(3))
  world.result({ type: 'network.update', id: 2, ifRevision: null, set: { holdHours: 1 } })
  world.result(release(world.allocation(allocate(2, { ip: '10.1.1.1' })).id))
  world.result(undo)
  t.equal(world.figures(3), '254 0 1 253')
})

t.test('a network returns into its own block, but not into a new one', async t => {
  const world = company(pool('sites', '10.2.0.0/16'), block('sites', 24), network('10.2.0.0/24'))
  world.result(deleted(world, deleteNetwork(6)))
  const undo = deleted(world, deleteNetwork(6))
  world.result(release(1))
  world.result(block('sites', 24))
  t.has(world.refusal(undo), { code: 'taken-since-deletion', taken: '10.2.0.0/24' })
})

t.test('a member must manage every network, and learns nothing about hidden ones', async t => {
  const world = company(allocate(3), grant(MIA, 'manage', '10.1.1.0/24'))
  const mia = new Caller(world, MIA)
  const max = new Caller(world, MAX)
  t.equal(mia.tries(deleteSite('berlin')), 'site-not-found berlin')
  t.equal(mia.tries(deleteSite('bonn', false)), 'not-granted manage every network of the site bonn')
  const undo = undoDeletion(mia.run(deleteWithContents(3)).revision)
  t.match(max.tries(undo), /^invalid revision/)
  world.result(grant(MAX, 'allocate', '10.1.0.0/16'))
  t.equal(max.tries(undo), 'not-granted manage 10.1.1.0/24')
  world.result(allocate(2, { ip: '10.1.1.77' }))
  t.equal(mia.tries(undo), 'taken-since-deletion 10.1.1.0/24 10.1.1.0/24')
  world.result(release(2))
  t.equal(mia.tries(undo), 'ok')
})

t.test('own_only covers the contents, and a restored network keeps its creator', async t => {
  const world = company(grant(MIA, 'manage', '10.3.0.0/16', { ownOnly: true }))
  const mia = new Caller(world, MIA)
  mia.run(network('10.3.0.0/24'))
  world.result(deleted(world, deleteNetwork(5)))
  t.equal(world.ledger.network(5)?.creatorId, MIA, 'after a plain deletion')
  world.result(allocate(5))
  t.match(mia.tries(deleteWithContents(5)), /^grant-limit own_only/)
  world.result(deleted(world, deleteWithContents(5)))
  t.equal(world.ledger.network(5)?.creatorId, MIA)
})

t.test('the largest deletion that is accepted can be undone', async t => {
  const world = company()
  for (let count = 0; count < 3999; count++) world.result(allocate(2))
  t.has(world.refusal(deleteSite('bonn')), { code: 'deletion-too-large', max: 4000 })
  world.result(release(1))
  world.result(deleted(world))
  t.equal(world.lastChanges().length, 4000)
})

t.test('the timestamps in the history are read back exactly', async t => {
  for (const timeMs of [0, Date.UTC(2024, 1, 29, 1, 2, 3, 4), Date.UTC(2100, 2, 1), TIME_MS_MAX])
    t.equal(parseIsoTime(isoTime(timeMs)), timeMs)
})

t.test('an undo reads the changes of the deletion once', async t => {
  const world = company(allocate(3))
  const undo = deleted(world)
  const { rows } = world
  const changesOf = rows.changesOf.bind(rows)
  let readCount = 0
  rows.changesOf = revision => {
    readCount++
    return changesOf(revision)
  }
  t.match(world.result(undo), { type: 'transaction' })
  t.equal(readCount, 1)
})
