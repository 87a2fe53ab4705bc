// A name follows its device, a given name wins over a client's choice, and members publish nothing that is another's.
import type { Test } from 'tap'
import {
  type Allocation,
  type Command,
  formatAddress,
  fqdnOf,
  NAMESAKES_MAX,
  PROMISE_VERSION,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { client, lease, serve, withMac } from '../dhcp-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { mirrorToSqlite } from '../mirror-to-sqlite.js'
import { range } from '../range-commands.js'
import { allocate, GENESIS, network, release, renew, restore, World } from '../world.js'
import { record, rename, zone } from '../zone-commands.js'

const CORP = 'corp.example'
const [A, B, FAR, SERVER] = ['10.0.0.100', '10.0.0.101', '10.0.1.100', '10.0.0.20']
const ZONE = zone(CORP, { networks: ['10.0.0.0/8', 'fd00::/64'], ns: [`ns1.${CORP}`] })
/** Networks 1 and 2 are served, 3 is IPv6, and 4 lies in the VRF other. The first allocation is 3. */
const PLAN: Command[] = [
  { type: 'vrf.create', name: 'other', description: null },
  ...['10.0.0.0/24', '10.0.1.0/24', 'fd00::/64'].map(cidr => network(cidr)),
  network('10.0.2.0/24', { vrf: 'other' }),
  ...[range(1, A, '10.0.0.109'), range(2, FAR, '10.0.1.109')],
  ...[serve(1, { rangeIds: [1] }), serve(2, { rangeIds: [2] })],
]
const MOVE = { type: 'network.move', id: 4, vrf: 'default', ifRevision: null } as const

const host = (hostname: string, networkId = 1) => allocate(networkId, { count: 1 }, { hostname })
const calls = (n: number, ip: string, hostname: string) =>
  lease(n, ip, { hostname, networkId: ip === FAR ? 2 : 1 })
const ipv6 = (n: number, hostname: string) => withMac(n, 'fd00::5', { networkId: 3, hostname })

function after(world: World, commands: readonly Command[]): World {
  for (const command of [...PLAN, ...commands]) world.result(command)
  return world
}

function served(t: Test, ...commands: Command[]): World {
  const world = mirrorToSqlite(t, new World(false))
  world.apply(world.request(GENESIS, { version: PROMISE_VERSION }))
  return after(world, [ZONE, ...commands])
}

/** Mia may allocate what is her own in network 1. */
function withMember(...commands: Command[]) {
  const own = grant(MIA, 'allocate', '10.0.0.0/24', { ownOnly: true })
  const world = after(worldOfMembers(), [ZONE, own, ...commands])
  return { world, mia: new Caller(world, MIA) }
}

function addressesOf({ rows, ledger }: World, label: string): string[] {
  return [label, `example.corp.${label}`]
    .flatMap(key => [...rows.names.claimsNamed(key)])
    .filter(claim => fqdnOf(claim, ledger.zones()) === `${label}.${CORP}`)
    .map(({ family, first }) => formatAddress(family, first))
}

/** Why the name is not published; null if it is. */
function obstacle(caller: Caller, command: Command): string | null {
  const outcome = caller.run(command)
  if (!outcome.ok) return outcome.refusal.code
  const [warning] = outcome.warnings ?? []
  return warning?.code === 'name-not-published' ? warning.reason : null
}

t.test('who has a name that a client has asked for', async t => {
  const db = calls(1, A, 'db')
  const server = allocate(1, { ip: SERVER }, { hostname: `DB.${CORP}.` })
  const cases: Record<string, [Command[], string[]]> = {
    'the first of two clients': [[db, calls(2, B, 'db'), db], [A]],
    'the device in its new network': [[db, calls(1, FAR, 'db')], [FAR]],
    'the device that came back': [[db, calls(1, FAR, 'db'), db], [A]],
    'the MAC with a new identifier': [[db, { ...calls(1, B, 'db'), key: 'ff01' }], [B]],
    'the identifier with a new MAC': [[db, { ...calls(2, FAR, 'db'), key: client(1).key }], [FAR]],
    'a server that came later': [[db, server], [SERVER]],
    'a server that came first': [[server, db], [SERVER]],
    'a server, after a renewal': [[db, server, db], [SERVER]],
    'a renamed server': [[host('x'), db, rename(3, 'db')], ['10.0.0.1']],
    'a restored server': [[server, release(3), db, restore(3)], [SERVER]],
    'a server beside a restored lease': [[db, release(3), server, restore(3)], [SERVER]],
    'a server that moved in': [[host('db', 4), db, MOVE], ['10.0.2.1']],
    'the client, once the server is gone': [[db, server, release(4), db], [A]],
    'a lease that was given it': [[db, calls(2, B, 'x'), rename(4, 'db'), db], [B]],
    'a named lease, whatever its client says': [[db, rename(3, 'db'), calls(1, A, 'x')], [A]],
    'a named lease, wherever its device goes': [[db, rename(3, 'db'), calls(1, FAR, 'db')], [A]],
    'a lease whose given name was removed': [[db, rename(3, 'x'), rename(3, null), db], [A]],
    'a lease that was made static': [[db, renew(3, null), calls(1, FAR, 'db')], [A]],
    'a record that came later': [[db, record('db', 'A', SERVER)], []],
    'a record that came first': [[record('db', 'MX', '1 x'), db], []],
    'the client, beside TXT': [[record('db', 'TXT', 'a'), db, record('db', 'TXT', 'b')], [A]],
    'both families of a device': [
      [db, ipv6(1, 'db'), db],
      [A, 'fd00::5'],
    ],
    'both, with IPv6 first': [
      [ipv6(1, 'db'), db],
      ['fd00::5', A],
    ],
    'the IPv6 address of another device': [[db, ipv6(2, 'db')], ['fd00::5']],
  }
  for (const [name, [commands, addresses]] of Object.entries(cases))
    t.strictSame(addressesOf(served(t, ...commands), 'db'), addresses, name)
})

t.test('renewals are quiet, whether the name is kept, denied or given', async t => {
  const renewals = [calls(1, A, 'db'), calls(2, B, 'db'), calls(3, FAR, 'esp')]
  const world = served(t, ...renewals, rename(5, 'boiler'))
  for (const renewal of renewals) {
    world.result(renewal)
    t.strictSame(world.lastChanges(), [])
  }
})

t.test('a client gets no name that other programs trust', async t => {
  for (const name of ['localhost', 'wpad', 'isatap', 'autodiscover', 'ns1'])
    t.equal(served(t).allocation(calls(1, A, name)).hostname, null, name)
})

t.test('in a zone that came later, a client loses a given name when it renews', async t => {
  const world = after(new World(), [calls(1, A, 'db'), host('db'), ZONE, calls(1, A, 'db')])
  t.strictSame(addressesOf(world, 'db'), ['10.0.0.1'])
})

t.test('command version 12 keeps its rules', async t => {
  const world = after(new World(true, 12), [ZONE, calls(1, A, 'db'), host('db')])
  t.strictSame(addressesOf(world, 'db'), [A, '10.0.0.1'])
  world.result(rename(3, 'boiler'))
  t.equal(world.allocation(calls(1, A, 'esp')).hostname, 'esp')
})

t.test('what a member may publish', async t => {
  const { world, mia } = withMember(
    ...[host('db'), calls(1, A, 'laptop'), host('far', 2), record('text', 'TXT', 'x')],
    ...[record('*', 'A', SERVER), record('*.apps', 'A', SERVER), record('*.keys', 'TXT', 'x')],
  )
  const reserved = [CORP, 'ns1', 'localhost', 'WPAD', 'isatap', `autodiscover.x.${CORP}`]
  const cases = {
    null: ['mine', 'mine', 'apps', `a.keys.${CORP}`, 'wpad.example.net'],
    taken: ['db', `db.${CORP}`, 'laptop'],
    wildcard: [`login.apps.${CORP}`, `a.b.apps.${CORP}`],
    reserved,
    'dns-name-taken': ['far', 'text'],
  }
  for (const [expected, names] of Object.entries(cases))
    for (const name of names) t.equal(String(obstacle(mia, host(name))), expected, name)
  t.strictSame([addressesOf(world, 'db'), addressesOf(world, 'laptop')], [['10.0.0.1'], [A]])

  world.result(grant(MIA, 'allocate', '10.0.0.0/24'))
  t.equal(obstacle(mia, host('db')), null, 'she may edit that address now')
  world.result(grant(MIA, 'manage', { kind: 'zone', id: 1, cidr: null }))
  for (const name of [...reserved, ...cases.wildcard])
    t.equal(obstacle(mia, host(name)), null, name)
})

t.test('a name stays unpublished until somebody with the right sets it', async t => {
  const { world, mia } = withMember()
  const serial = () => world.ledger.zones().byName(CORP)?.changed
  const first = serial()
  t.equal(obstacle(mia, host('wpad')), 'reserved')
  t.equal(obstacle(mia, rename(3, 'wpad')), 'reserved')
  const describe = { ...rename(3, null), set: { description: 'x' } }
  for (const command of [describe, renew(3, null), release(3), restore(3)]) world.result(command)
  t.strictSame([addressesOf(world, 'wpad'), serial()], [[], first])

  world.result(rename(3, 'wpad'))
  t.strictSame([addressesOf(world, 'wpad'), serial()], [['10.0.0.1'], world.revision])
  t.equal(obstacle(mia, rename(3, `wpad.${CORP}`)), null, 'what is published stays')
  t.equal(obstacle(mia, rename(3, 'isatap')), 'reserved')
  t.equal(obstacle(mia, rename(3, 'mine')), null)
  t.strictSame(addressesOf(world, 'mine'), ['10.0.0.1'])
})

t.test('the rule holds for a restore, a conversion and a move', async t => {
  const { world, mia } = withMember(host('wpad', 4), host('fine', 4))
  for (const command of [host('db'), release(5)]) t.equal(mia.tries(command), 'ok')
  const { first } = world.allocation(allocate(1, { ip: SERVER }, { hostname: 'db' }))
  t.equal(obstacle(mia, restore(5)), 'taken')
  const terms = { networkId: 1, ip: '10.0.0.50', reason: null, uid: 'r', expiresMs: null }
  t.equal(mia.tries({ type: 'reservation.add', ...terms }), 'ok')
  const to = { host: { hostname: 'db', description: null, tags: [], facts: {} } }
  t.equal(obstacle(mia, { type: 'reservation.convert', id: 1, ifRevision: null, to }), 'taken')
  t.strictSame(addressesOf(world, 'db'), [formatAddress(4, first)])

  for (const id of [1, 2]) world.result(grant(MIA, 'manage', { kind: 'vrf', id, cidr: null }))
  t.equal(obstacle(mia, MOVE), 'reserved')
  t.strictSame([addressesOf(world, 'wpad'), addressesOf(world, 'fine')], [[], ['10.0.2.2']])
})

t.test('the rule reads a bounded number of rows, and publishes nothing past them', async t => {
  const many = Array.from({ length: 3 * NAMESAKES_MAX }, () => host('iphone'))
  const { world, mia } = withMember(grant(MIA, 'allocate', '10.0.0.0/24'), ...many)
  const { names } = world.rows
  const { claimsNamed } = names
  let readCount = 0
  names.claimsNamed = function* (key): Generator<Allocation> {
    for (const claim of claimsNamed(key)) {
      readCount += 1
      yield claim
    }
  }
  t.equal(obstacle(mia, host('iphone')), 'crowded')
  t.equal(world.allocation(calls(1, A, 'iphone')).hostname, null)
  world.result(host('iphone'))
  t.equal(readCount, 2 * NAMESAKES_MAX)
})

t.test("a DHCP client's name yields to a DNS update, and its lease stays", async t => {
  const world = mirrorToSqlite(t, new World(false))
  world.apply(world.request(GENESIS))
  const terms = { names: ['*'], types: ['ANY'], mayTransfer: false, secret: 'sealed.1.a.b' }
  after(world, [
    ZONE,
    calls(1, A, 'www'),
    { type: 'zone-key.create', zone: CORP, name: 'k', ...terms },
  ])
  t.same(addressesOf(world, 'www'), [A])
  const changes = [
    { kind: 'add', name: `www.${CORP}`, recordType: 'A', data: SERVER, ttl: 60 },
  ] as const
  world.result({ type: 'record.apply', key: 'k', keyId: 1, prerequisites: [], changes })
  t.same(addressesOf(world, 'www'), [])
  t.match(world.refusal(allocate(1, { ip: A })), { code: 'address-taken' })
})
