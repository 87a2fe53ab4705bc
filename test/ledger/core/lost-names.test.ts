// A command that removes a name from DNS is warned of the records that point to it.

import { type Command, HOST_NAMING_TYPES, type Outcome } from '../../../src/ledger/index.js'
import { StoreGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { deleteSite, deleteWithContents } from '../deletion-commands.js'
import { Caller, grant, MIA, worldOfMembers } from '../granted.js'
import { move, vrf } from '../reshaping.js'
import { allocate, expire, HOUR_MS, moveHost, network, release, renew, World } from '../world.js'
import { deleteRecord, editRecord, editZone, record, rename, zone } from '../zone-commands.js'

const host = (hostname: string, networkId = 1) => allocate(networkId, { count: 1 }, { hostname })
const cname = (name: string, target: string) => record(name, 'CNAME', `${target}.corp.example`)
const together = (...steps: Command[]) => ({ type: 'transaction', steps }) as Command

/** Host 1 is erp-1, and record 1 points to it. Network 3 is outside the zone. */
const PLAN = [
  network('10.0.0.0/24', { tags: ['site=bonn'] }),
  network('fd00::/64'),
  network('192.168.0.0/24'),
  vrf('lab'),
  zone('corp.example', { networks: ['10.0.0.0/8', 'fd00::/64'] }),
  host('erp-1'),
  cname('erp', 'erp-1'),
]
const ERP = 'erp > erp-1'
const shop = [record('shop-1', 'A', '192.0.2.1'), cname('shop', 'shop-1')]
const inApps = [host('web.a.apps.corp.example'), cname('web', 'web.a.apps')]
const wildcard = record('*.apps', 'A', '192.0.2.1')

function said(outcome: Outcome): string {
  if (!outcome.ok) return outcome.refusal.code
  return (outcome.warnings ?? [])
    .flatMap(one => (one.code === 'cname-left-behind' ? `${one.name} > ${one.target}` : []))
    .join('; ')
    .replaceAll('.corp.example', '')
}

const cases: Record<string, [commands: Command[], warnings: string]> = {
  'a release': [[release(1)], ERP],
  'a rename': [[rename(1, 'erp-2')], ERP],
  'a rename to the full name': [[rename(1, 'ERP-1.corp.example')], ''],
  'a move within the zone': [[moveHost(1, { ip: '10.0.0.99' })], ''],
  'a move out of the zone': [[moveHost(1, { networkId: 3 })], ERP],
  'a network that leaves the VRF': [[move(1, 'lab')], ERP],
  'the deletion of a network': [[deleteWithContents(1)], ERP],
  'the deletion of a site': [[deleteSite('bonn')], ERP],
  'the other family stays': [[host('erp-1', 2), release(1)], ''],
  'both families go': [[host('erp-1', 2), together(release(1), release(2))], ERP],
  'a namesake outside the zone': [[host('erp-1', 3), release(1)], ERP],
  'a later step takes the name': [[together(release(1), host('erp-1'))], ''],
  'a later step deletes the CNAME': [[together(release(1), deleteRecord(1))], ''],
  'an A record stays': [[record('erp-1', 'A', '192.0.2.1'), release(1)], ''],
  'only a TXT record stays': [[record('erp-1', 'TXT', 'rack 4'), release(1)], ERP],
  'only a TXT record goes': [[record('erp-1', 'TXT', 'rack 4'), deleteRecord(2)], ''],
  'the last record goes': [
    [record('key', 'TXT', 'x'), cname('dkim', 'key'), deleteRecord(2)],
    'dkim > key',
  ],
  'a deleted record': [[...shop, deleteRecord(2)], 'shop > shop-1'],
  'a renamed record': [[...shop, editRecord(2, { name: 'shop-2' })], 'shop > shop-1'],
  'a record with a new address': [[...shop, editRecord(2, { data: '192.0.2.2' })], ''],
  "the address of the zone's apex": [
    [record('@', 'A', '192.0.2.1'), record('www', 'CNAME', 'corp.example.'), deleteRecord(2)],
    'www > corp.example',
  ],
  'a chain': [[cname('sap', 'erp'), release(1)], `${ERP}; sap > erp`],
  'a link of a chain': [[cname('sap', 'erp'), deleteRecord(1)], 'sap > erp'],
  'a wildcard takes over': [[...inApps, wildcard, release(2)], ''],
  'a sibling blocks the wildcard': [
    [...inApps, wildcard, host('db.a.apps.corp.example'), release(2)],
    'web > web.a.apps',
  ],
  'a delegated name': [[...inApps, record('apps', 'NS', 'ns.example.net.'), release(2)], ''],
}

function worldAfter(commands: readonly Command[], world = new World()): World {
  for (const command of [...PLAN, ...commands]) world.result(command)
  return world
}

t.test('the last command names the CNAME records that stop resolving', async t => {
  for (const [name, [commands, warnings]] of Object.entries(cases))
    for (const version of [19, 20]) {
      const world = worldAfter(commands.slice(0, -1), new World(true, version))
      const outcome = world.run(commands.at(-1) as Command)
      t.equal(said(outcome), version === 20 ? warnings : '', `${name}, version ${version}`)
    }
})

t.test('an expiry causes no warning', async t => {
  const world = worldAfter([renew(1, HOUR_MS)])
  world.timeMs += 2 * HOUR_MS
  t.equal(said(world.run(expire())), '')
  t.equal(world.rows.allocation(1)?.status, 'expired')
})

t.test('a member is told only of records that she may see', async t => {
  const rights = [zone('shop.example'), grant(MIA, 'allocate', '10.0.0.0/24')]
  const alias = record('www', 'CNAME', 'erp-1.corp.example', 'shop.example')
  const mayView = grant(MIA, 'view', { kind: 'zone', id: 2, cidr: null })
  const world = worldAfter([...rights, alias, mayView], worldOfMembers())
  t.equal(said(new Caller(world, MIA).run(release(1))), 'www.shop.example > erp-1')
})

const naming: Record<string, string> = {
  MX: '10 erp-1',
  SRV: '0 5 5060 erp-1',
  NS: 'erp-1',
  PTR: 'erp-1',
  NAPTR: '10 0 "a" "SIP D2U" "" erp-1',
  SVCB: '1 erp-1',
  HTTPS: '1 erp-1 alpn=h2 port=8443',
  KX: '10 erp-1',
  RT: '10 erp-1',
  AFSDB: '1 erp-1',
  MB: 'erp-1',
}

function targetsLeft(outcome: Outcome): string[] {
  const warnings = (outcome.ok && outcome.warnings) || []
  return warnings
    .flatMap(one => (one.code === 'target-left-behind' ? one : []))
    .map(({ type, name, target }) => `${type} ${name} > ${target}`.replaceAll('.corp.example', ''))
}

t.test('every type that names a host is warned of, in memory and in the store', async t => {
  t.same(Object.keys(naming), HOST_NAMING_TYPES)
  const records = Object.entries(naming).map(([type, data]) => record(`r-${type}`, type, data))
  const commands = [...records, record('other', 'MX', '10 not-erp-1')]
  const expected = HOST_NAMING_TYPES.map(type => `${type} r-${type.toLowerCase()} > erp-1`)
  t.same(targetsLeft(worldAfter(commands).run(rename(1, 'erp-2'))), expected)
  t.same(targetsLeft(worldAfter(commands, new World(true, 20)).run(release(1))), [])
  const gateway = await StoreGateway.open(':memory:')
  t.teardown(() => gateway.store.close())
  for (const command of [...PLAN, ...commands]) gateway.apply(command)
  t.same(targetsLeft(gateway.apply(release(1))), expected)
})

t.test('a name server of a zone, and a record that names an alias, are warned of', async t => {
  const server = editZone('corp.example', { ns: ['erp-1.corp.example'] })
  const world = worldAfter([server, record('shop', 'MX', '10 erp')])
  t.same(targetsLeft(world.run(release(1))), ['MX shop > erp', 'NS corp.example > erp-1'])
})

t.test('a record of another type needs only an address of its target', async t => {
  const mail = [record('key', 'TXT', 'x'), record('shop', 'MX', '10 key')]
  t.same(targetsLeft(worldAfter(mail).run(deleteRecord(2))), [])
  const both = [record('shop', 'MX', '10 erp-1'), host('erp-1', 2)]
  t.same(targetsLeft(worldAfter(both).run(release(1))), [])
})

t.test('a zone that loses a network warns of the names that it no longer publishes', async t => {
  const warningsOf = (networks: string[], version = 21) => {
    const outcome = worldAfter([], new World(true, version)).run(
      editZone('corp.example', { networks }),
    )
    return outcome.ok ? (outcome.warnings ?? []) : outcome.refusal
  }
  t.strictSame(warningsOf(['fd00::/64']), [
    { code: 'names-unpublished', zone: 'corp.example', count: 1, names: 'erp-1.corp.example' },
    { code: 'cname-left-behind', name: 'erp.corp.example', target: 'erp-1.corp.example' },
  ])
  t.strictSame(warningsOf(['10.0.0.0/24']), [], 'a smaller network still has the host')
  t.strictSame(warningsOf(['10.0.0.0/7']), [], 'and so does a larger one')
  t.strictSame(warningsOf(['fd00::/64'], 20), [])
})
