// An address that a DNS record or a DHCP setting refers to is found by one lookup, and is never chosen automatically.

import type { Test } from 'tap'
import {
  type Address,
  ANY_NETWORK,
  COMMAND_VERSION,
  type Command,
  formatAddress,
  type Outcome,
  parseAddress,
  type Skipped,
} from '../../../src/ledger/index.js'
import { t } from '../../support/tap.js'
import { serve, setHost, stopServing, withMac } from '../dhcp-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { mirrorToSqlite } from '../mirror-to-sqlite.js'
import { range } from '../range-commands.js'
import { hosts, region } from '../regions-world.js'
import {
  allocate,
  block,
  childNetwork,
  GENESIS,
  moveHost,
  network,
  pool,
  release,
  releaseBlock,
  World,
} from '../world.js'
import { deleteRecord, editRecord, editZone, record, zone } from '../zone-commands.js'

/** The last command version that chose a referenced address if no other was free. */
const CHOSEN_LAST_VERSION = 20
const SERVERS = 2
const FIRST = '10.0.1.1'
const SECOND = '10.0.1.2'
const PLAN: Command[] = [
  { type: 'vrf.create', name: 'other', description: null },
  network('10.0.0.0/24'),
  network('10.0.1.0/30', { tags: ['role=servers'] }),
  zone('corp.example'),
  withMac(1, '10.0.0.9'),
]
const byRecord = record('vip', 'A', FIRST)
const byScope = serve(1, { dnsServers: [FIRST], enabled: false })
const rule = { name: 'phones', match: { vendor_class: ['phone'] }, ranges: [], deny: false }
const byRule = serve(1, { rules: [{ ...rule, settings: { ntp_servers: [FIRST] } }] })
const byHost = setHost(1, { dhcpSettings: JSON.stringify({ dnsServers: [FIRST] }) })
const toVrf = (vrf: string): Command => editZone('corp.example', { vrf })

function prepared(commands: readonly Command[], world = new World()): World {
  for (const command of [...PLAN, ...commands]) world.result(command)
  return world
}

function ipOf(world: World, command: Command): string {
  const { family, first } = world.allocation(command)
  return formatAddress(family, first)
}

function assertNext(t: Test, world: World, expected: string, name: string): void {
  const announced = [world.ledger, world.reopened()].map(ledger =>
    formatAddress(4, ledger.statistics(SERVERS)?.firstAvailable ?? 0n),
  )
  t.same([...announced, ipOf(world, allocate(SERVERS))], [expected, expected, expected], name)
}

const firstWarning = (outcome: Outcome): unknown => outcome.ok && outcome.warnings?.[0]

t.test('the choice follows every change of a reference, also after a restart', async t => {
  const cases: Record<string, [Command[], string]> = {
    'a record': [[byRecord], SECOND],
    'a TXT record': [[record('vip', 'TXT', FIRST)], FIRST],
    'an edited record': [[byRecord, editRecord(1, { data: SECOND })], FIRST],
    'a deleted record': [[byRecord, deleteRecord(1)], FIRST],
    'one of two references deleted': [[byRecord, byScope, deleteRecord(1)], SECOND],
    'a zone that left the VRF': [[byRecord, toVrf('other')], FIRST],
    'a zone that joined the VRF': [[toVrf('other'), byRecord, toVrf('default')], SECOND],
    'a disabled scope': [[byScope], SECOND],
    'a changed scope': [[byScope, serve(1)], FIRST],
    'a deleted scope': [[byScope, stopServing(1)], FIRST],
    'a rule': [[byRule], SECOND],
    'a host': [[byHost], SECOND],
    'a moved host': [[byHost, moveHost(1, { ip: '10.0.0.10' })], SECOND],
    'a released host': [[byHost, release(1)], FIRST],
  }
  for (const [name, [commands, expected]] of Object.entries(cases))
    assertNext(t, prepared(commands), expected, name)
  assertNext(t, prepared([byRecord], new World(true, 18)), FIRST, 'command version 18')
})

t.test('a refused transaction leaves the references as they were', async t => {
  const world = prepared([byHost])
  t.has(world.refusal({ type: 'bulk', steps: [release(1), release(99)] }), { step: 1 })
  assertNext(t, world, SECOND, 'the host still refers to the address')
})

t.test('every automatic choice avoids it, but an explicit request does not', async t => {
  const among = { ids: [], filter: { ...ANY_NETWORK, role: 'servers' } }
  const low = record('low', 'A', '10.0.0.2')
  const cases: [Command[], Command, string][] = [
    [[range(SERVERS, FIRST, SECOND)], allocate(0, { rangeId: 2 }), SECOND],
    [[], { ...allocate(0), among }, SECOND],
    [
      [allocate(SERVERS)],
      { ...allocate(0), among: { ids: [SERVERS, 1], filter: null } },
      '10.0.0.1',
    ],
    [[], moveHost(1, { networkId: SERVERS }), SECOND],
    [[network('fd00::/64'), record('vip', 'AAAA', 'FD00:0::1')], allocate(3), 'fd00::2'],
    [[low], allocate(1, { count: 4 }), '10.0.0.3'],
    [[low], allocate(1, { prefixLength: 31 }), '10.0.0.4'],
    [[], allocate(SERVERS, { prefixLength: 32 }), SECOND],
    [[], allocate(SERVERS, { ip: FIRST }), FIRST],
  ]
  for (const [commands, request, expected] of cases)
    t.equal(ipOf(prepared([byRecord, ...commands]), request), expected, JSON.stringify(request))
})

t.test('subnets and regions avoid it, as their previews say', async t => {
  const world = prepared([record('low', 'A', '10.0.0.2'), record('far', 'A', '10.148.0.7')])
  const [preview] = world.ledger.plan.nextFreeBlocks(1, 9).filter(one => one.prefixLength <= 30)
  t.same([preview?.first, world.network(childNetwork(1, 30)).first], [0x0a000004n, 0x0a000004n])
  t.equal(world.ledger.regions().nextRegion('India')?.first, 0x0a940100n)
})

t.test('if only referenced addresses are left, the refusal counts them', async t => {
  const among = { ids: [SERVERS], filter: null }
  const links = [pool('links', 'fd00::/112'), record('vip', 'AAAA', 'fd00::ffff')]
  const one = { referenced: '1' }
  const cases: [Command[], Command, string, Skipped][] = [
    [[allocate(SERVERS)], allocate(SERVERS), 'no-space', one],
    [[], allocate(SERVERS, { count: 2 }), 'no-space', one],
    [[], { ...allocate(0, { count: 2 }), among }, 'networks-full', one],
    [[range(SERVERS, FIRST, FIRST)], moveHost(1, { rangeId: 2 }), 'range-full', one],
    [links, block('links', 112), 'pool-exhausted', one],
    [
      [serve(SERVERS, { dnsServers: [SECOND] })],
      allocate(SERVERS),
      'no-space',
      { ...one, equipment: '1' },
    ],
  ]
  for (const [commands, request, code, skipped] of cases)
    t.has(prepared([byRecord, ...commands]).refusal(request), { code, skipped }, code)
})

t.test(
  'under command version 20, a move warns once if it takes the address that its own host names',
  async t => {
    const warning = { code: 'referenced-address-chosen', ip: FIRST, kind: 'host' }
    const warningsOf = (references: readonly Command[], version = CHOSEN_LAST_VERSION) => {
      const world = prepared(
        [range(SERVERS, FIRST, FIRST), ...references],
        new World(true, version),
      )
      const outcome = world.run(moveHost(1, { rangeId: 2 }))
      return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
    }
    t.strictSame(warningsOf([byHost]), [{ ...warning, referrer: '10.0.0.9' }])
    t.strictSame(warningsOf([byScope]), [{ ...warning, kind: 'scope', referrer: '10.0.0.0/24' }])
    t.strictSame(warningsOf([byHost], 19), [])
  },
)

t.test('the hosts of a region avoid it', async t => {
  const world = prepared([
    region('10.5.23.0/24'),
    record('a', 'A', '10.5.23.1'),
    record('b', 'A', '10.5.23.3'),
  ])
  t.equal(world.ledger.regions().nextHost(3)?.value, 0x0a051702n)
  t.has(world.result(hosts(3, ['x', 'y'])), {
    allocations: [{ first: 0x0a051702n }, { first: 0x0a051704n }],
  })
})

t.test('under command version 20, the warning names only a visible referrer', async t => {
  const warning = { code: 'referenced-address-chosen', ip: FIRST }
  const cases = [
    [byRecord, 'record', 'vip.corp.example'],
    [byScope, 'scope', '10.0.0.0/24'],
    [byHost, 'host', '10.0.0.9'],
  ] as const
  for (const [reference, kind, referrer] of cases) {
    const world = prepared([reference], new World(true, CHOSEN_LAST_VERSION))
    t.equal(firstWarning(world.run(allocate(SERVERS))), undefined)
    t.strictSame(firstWarning(world.run(allocate(SERVERS))), { ...warning, kind, referrer })
    const members = prepared(
      [reference, allocate(SERVERS), grant(MIA, 'allocate', '10.0.1.0/30')],
      worldOfMembers(new World(true, CHOSEN_LAST_VERSION)),
    )
    t.strictSame(firstWarning(new Caller(members, MIA).run(allocate(SERVERS))), warning)
  }
})

t.test('a /128 block avoids it by the strategy of its pool, as the preview says', async t => {
  const expected = {
    first: [1, 3, 4],
    last: [6, 5, 4],
    best: [1, 3, 6],
    sparse: [4, 1, 3],
    least_recently_released: [3, 4, 5],
  }
  const records = [0, 2, 7].map(host => record(`pe-${host}`, 'AAAA', `fd00::${host}`))
  for (const [name, hosts] of Object.entries(expected)) {
    const strategy = name as keyof typeof expected
    const world = prepared([pool('loopbacks', 'fd00::/125', { strategy }), ...records])
    const next = (): number => {
      const previews = [world.ledger, world.reopened()].map(one => one.nextBlock(3, 128)?.first)
      const result = world.result(block('loopbacks', 128))
      const first = result.type === 'block' ? result.allocation.first : 0n
      t.same(previews, [first, first])
      return Number(first % 8n)
    }
    world.result(releaseBlock('loopbacks', `fd00::${next()}/128`))
    t.same(hosts.map(next), hosts, strategy)
  }
})

t.test('under command version 20, a block that has a referenced address warns', async t => {
  const single = allocate(SERVERS, { prefixLength: 32 })
  const referrer = { kind: 'record', referrer: 'vip.corp.example' }
  const world = prepared([byRecord], new World(true, CHOSEN_LAST_VERSION))
  t.equal(ipOf(world, single), SECOND)
  t.strictSame(firstWarning(world.run(single)), {
    code: 'referenced-address-chosen',
    ip: FIRST,
    ...referrer,
  })
  const links = [pool('links', 'fd00::/64'), record('vip', 'AAAA', 'fd00::ffff')]
  t.strictSame(
    firstWarning(prepared(links, new World(true, CHOSEN_LAST_VERSION)).run(block('links', 112))),
    {
      code: 'referenced-address-in-block',
      cidr: 'fd00::/112',
      ip: 'fd00::ffff',
      ...referrer,
    },
  )
  const older = prepared([byRecord, ...links], new World(true, 19))
  t.equal(ipOf(older, single), FIRST)
  t.equal(firstWarning(older.run(block('links', 112))), undefined)
})

t.test('the lookup lists every kind of reference within the VRF', async t => {
  const hidden = [zone('other.example', { vrf: 'other' }), record('x', 'A', FIRST, 'other.example')]
  const { ledger } = prepared([byHost, byRule, ...hidden, byRecord])
  const vrfId = ledger.network(1)?.vrfId as number
  t.has(ledger.plan.referencesTo(vrfId, parseAddress(FIRST) as Address, 10), [
    { kind: 'record', record: { name: 'vip.corp.example' } },
    { kind: 'scope', network: { id: 1 }, rule: 'phones', role: 'ntp-server' },
    { kind: 'host', host: { id: 1 }, role: 'dns-server' },
  ])
})

t.test('a ledger that is loaded from SQLite makes the same choices', async t => {
  const world = mirrorToSqlite(t, new World(false))
  world.apply(world.request(GENESIS, { version: COMMAND_VERSION }))
  prepared([byHost, record('vip', 'A', '10.0.0.1'), allocate(SERVERS), allocate(1)], world)
})
