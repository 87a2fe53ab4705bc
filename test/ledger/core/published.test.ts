// What allocations publish in DNS, how that moves the serials, and who may take a name.

import { type Command, fqdnOf, recordsOf, type Scope } from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { Caller, cidrScope, grant, JOE, MIA, ROOT, worldOfMembers } from '../granted.js'
import {
  allocate,
  expire,
  HOUR_MS,
  network,
  release,
  renew,
  restore,
  type World,
} from '../world.js'
import { deleteRecord, deleteZone, editZone, record, rename, zone } from '../zone-commands.js'

const [CORP, LAB, REVERSE, OTHER] = [
  'corp.example',
  'lab.corp.example',
  '10.in-addr.arpa',
  'other.example',
]
const CORP_SCOPE: Scope = { kind: 'zone', id: 1, cidr: null }

/** Network 1 is 10.0.0.0/8, 2 is 10.0.1.0/24, 3 is fd00::/64, and 4 is 10.0.2.0/24 in the VRF other. */
function planned(...more: Command[]): World {
  const world = worldOfMembers()
  const commands: Command[] = [
    { type: 'vrf.create', name: 'other', description: null },
    ...['10.0.0.0/8', '10.0.1.0/24', 'fd00::/64'].map(cidr => network(cidr)),
    network('10.0.2.0/24', { vrf: 'other' }),
    zone(CORP, { networks: ['10.0.0.0/15', 'fd00::/8'] }),
    zone(LAB, { networks: ['10.1.0.0/16'] }),
    zone(REVERSE),
    zone(OTHER, { vrf: 'other', networks: ['10.0.0.0/8'] }),
  ]
  for (const command of [...commands, ...more]) world.result(command)
  return world
}

const host = (networkId: number, hostname: string, ip?: string) =>
  allocate(networkId, ip === undefined ? { count: 1 } : { ip }, { hostname })
const move = (id: number, vrf: string) =>
  ({ type: 'network.move', leavesZones: true, id, vrf, ifRevision: null }) as const

t.test('a host name is published by the table of cases', async t => {
  const long = `${'a'.repeat(63)}.`.repeat(4)
  const cases: [Command, string[], fqdn: string | null][] = [
    [
      host(1, 'Web.'),
      [`web.${CORP} A 10.0.0.1`, `1.0.0.${REVERSE} PTR web.${CORP}`],
      `web.${CORP}`,
    ],
    [
      host(1, 'a_b', '10.1.0.1'),
      [`a_b.${LAB} A 10.1.0.1`, `1.0.1.${REVERSE} PTR a_b.${LAB}`],
      `a_b.${LAB}`,
    ],
    [host(1, CORP, '10.1.0.1'), [`${CORP} A 10.1.0.1`, `1.0.1.${REVERSE} PTR ${CORP}`], CORP],
    [host(1, `x.${LAB}`), [`1.0.0.${REVERSE} PTR x.${LAB}`], null],
    [host(1, `x.${OTHER}`), [`1.0.0.${REVERSE} PTR x.${OTHER}`], null],
    [host(1, 'x.example.net'), [`1.0.0.${REVERSE} PTR x.example.net`], null],
    [host(1, 'www'), [`1.0.0.${REVERSE} PTR www.${CORP}`], `www.${CORP}`],
    [host(3, 'web'), [`web.${CORP} AAAA fd00::1`], `web.${CORP}`],
    [host(4, 'web'), [`web.${OTHER} A 10.0.2.1`], `web.${OTHER}`],
    [host(1, 'web', '10.9.0.1'), [], null],
    [allocate(1, { count: 2 }, { hostname: 'run' }), [], null],
    [allocate(1, { prefixLength: 32 }, { hostname: 'block' }), [], null],
    ...['lab', 'a b', 'ü', '\u212a', '*', 'a\n', 'a'.repeat(64), long].map(
      (name): [Command, [], null] => [host(1, name), [], null],
    ),
  ]
  for (const [command, lines, fqdn] of cases) {
    const world = planned(record('www', 'CNAME', 'web'))
    const allocation = world.allocation(command)
    const zones = world.ledger.zones()
    const records = recordsOf(allocation, zones, world.rows.names.hasCname)
    t.strictSame(
      records.map(({ name, type, data }) => `${name} ${type} ${data}`),
      lines,
    )
    t.equal(fqdnOf(allocation, zones), fqdn)
    t.strictSame(
      recordsOf(world.allocation(release(allocation.id)), zones, () => false),
      [],
    )
  }
})

t.test('a serial moves when its zone publishes something else', async t => {
  const world = planned()
  const steps: [Command, changed: string[], floor?: string[]][] = [
    [allocate(2), []],
    [rename(1, 'web'), [CORP, REVERSE]],
    [rename(1, `WEB.${CORP}`), []],
    [renew(1, 9 * HOUR_MS), []],
    [network('10.0.1.0/25'), []],
    [release(1), [CORP, REVERSE]],
    [restore(1), [CORP, REVERSE]],
    [rename(1, 'db'), [CORP, REVERSE]],
    [move(2, 'other'), [CORP, REVERSE, OTHER]],
    [record('www', 'CNAME', 'web'), [CORP]],
    [host(1, 'www'), [REVERSE]],
    [deleteRecord(1), [CORP]],
    [renew(2, 1), []],
    [expire(), [CORP, REVERSE]],
    [editZone(LAB, { ttl: 60 }), []],
    [editZone(LAB, { ttl: 5 }), [LAB], [LAB]],
    [zone('x'), ['x'], ['x']],
    [deleteZone('x'), []],
  ]
  for (const [command, changed, floor = []] of steps) {
    world.timeMs += 1000
    world.result(command)
    const zones = world.ledger.zones().all()
    const set = (field: 'changed' | 'floor') =>
      zones.filter(one => one[field] === world.revision).map(({ name }) => name)
    t.strictSame([set('changed'), set('floor')], [changed, floor], JSON.stringify(command))
    t.strictSame(world.rows.zones.all(), zones)
  }
})

t.test('a refused transaction leaves zones, networks and serials as they were', async t => {
  const world = planned()
  const before = world.ledger.zones().all()
  const steps = [zone('x', { networks: ['10.0.1.0/24'] }), deleteZone(LAB), host(2, 'a'), zone('x')]
  t.match(world.refusal({ type: 'transaction', steps }), { refusal: { code: 'zone-exists' } })
  t.strictSame(world.ledger.zones().all(), before)
  t.equal(fqdnOf(world.allocation(host(2, 'a')), world.ledger.zones()), `a.${CORP}`)
})

t.test('a caller with grants cannot take a name that is published outside them', async t => {
  const world = planned(
    ...[
      host(2, 'web'),
      host(2, 'old'),
      release(2),
      host(1, 'web'),
      host(1, `old.${CORP}`),
      host(4, 'old'),
    ],
    ...[host(1, 'far', '10.1.0.1'), record('www', 'CNAME', 'web'), record('*', 'TXT', 'x')],
    ...[MIA, JOE].map(id => grant(id, 'allocate', '10.0.1.0/24')),
  )
  const mia = new Caller(world, MIA)
  const narrowed = new Caller(world, ROOT, { level: 'manage', scopes: [cidrScope('10.0.1.0/24')] })
  const taken = (label: string) => `dns-name-taken ${label}.${CORP}`
  for (const caller of [mia, narrowed, new Caller(world, JOE)])
    for (const [name, label] of [
      ['WEB', 'web'],
      [`web.${CORP}.`, 'web'],
      ['old', 'old'],
      ['www', 'www'],
      [`far.${LAB}`, 'far.lab'],
    ] as const)
      t.equal(caller.tries(host(2, name)), taken(label))
  t.equal(mia.tries(rename(1, `web.${CORP}`)), 'ok', 'it keeps the name that it has')
  t.equal(mia.tries(rename(1, 'old')), taken('old'))
  t.equal(mia.tries(restore(2)), taken('old'))
  t.match(mia.tries({ type: 'bulk', steps: [host(2, 'old')] }), taken('old'))
  for (const name of ['far', 'far', 'x.example.net']) t.equal(mia.tries(host(2, name)), 'ok', name)
  t.equal(new Caller(world, ROOT).tries(host(2, 'www')), 'ok')

  const reserve = {
    type: 'reservation.add',
    networkId: 2,
    ip: '10.0.1.99',
    reason: null,
    uid: 'r-1',
    expiresMs: null,
  } as const
  t.equal(mia.tries(reserve), 'ok')
  const to = { host: { hostname: 'old', description: null, tags: [], facts: {} } }
  t.equal(mia.tries({ type: 'reservation.convert', id: 1, ifRevision: null, to }), taken('old'))

  world.result(grant(MIA, 'manage', { kind: 'vrf', id: 2, cidr: null }))
  world.result(grant(MIA, 'manage', '10.0.2.0/24'))
  t.equal(mia.tries(move(4, 'default')), taken('old'))
  world.result(grant(MIA, 'manage', CORP_SCOPE))
  t.equal(mia.tries(host(2, 'www')), 'ok')
})

t.test('zones need the role, and records a grant on their zone, which goes with it', async t => {
  const world = planned(grant(MIA, 'manage', { kind: 'vrf', id: 1, cidr: null }))
  const mia = new Caller(world, MIA)
  const txt = record('a', 'TXT', 'x')
  t.equal(mia.tries(txt), `zone-not-found ${CORP}`)
  world.result(grant(MIA, 'allocate', CORP_SCOPE))
  t.equal(mia.tries(txt), `not-granted manage the zone ${CORP}`)
  world.result(grant(MIA, 'manage', CORP_SCOPE))
  t.equal(mia.tries(txt), 'ok')
  t.equal(mia.tries(record('a', 'TXT', 'x', LAB)), `zone-not-found ${LAB}`)
  t.equal(mia.tries({ type: 'transaction', steps: [deleteRecord(1)] }), 'ok')
  for (const step of [zone('x'), editZone(CORP, { ttl: 1 }), deleteZone(CORP)])
    for (const command of [step, { type: 'transaction', steps: [step] } as const])
      t.match(mia.tries(command), /not-permitted/, step.type)
  t.match(world.refusal(grant(MIA, 'manage', CORP_SCOPE, { ownOnly: true })), { field: 'scope' })
  world.result(deleteZone(CORP))
  t.strictSame(
    world.rows.grants.all().map(({ scope }) => scope.kind),
    ['vrf'],
  )
  t.match(world.refusal(grant(MIA, 'view', CORP_SCOPE)), { code: 'zone-not-found' })
})
