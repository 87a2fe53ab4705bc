// Zones and their records: defaults, the stored spelling, limits and refusals.

import {
  type Command,
  cidrOfReverseName,
  commandVersionOf,
  RECORDS_OF_ZONE_MAX,
  ZONE_VERSION,
  ZONES_MAX,
  zoneNameOf,
} from '../../../../src/ledger/index.js'
import { t } from '../../../support/tap.js'
import { World } from '../../world.js'
import {
  deleteRecord,
  deleteZone,
  editZone,
  record,
  type ZoneChanges,
  zone,
} from '../../zone-commands.js'

const CORP = 'corp.example'

function worldOf(...commands: Command[]): World {
  const world = new World()
  for (const command of [zone(CORP, { networks: ['10.0.0.0/16'] }), ...commands])
    world.result(command)
  return world
}

t.test('a zone gets defaults, and one spelling of all that is set', async t => {
  const world = new World()
  t.match(world.result(zone('Corp.Example.')), {
    zone: { name: CORP, vrfId: 1, ttl: 60, ns: ['localhost'], contact: `hostmaster.${CORP}` },
  })
  world.result(
    editZone('CORP.example', {
      networks: ['10.0.0.9/24', '10.0.0.0/24', 'FD00::/64'],
      ns: ['NS1.example.net.'],
      contact: 'Ops@example.net',
      secondaries: ['10.0.0.5', '10.0.0.5:53', 'FD00::5', '[fd00::5]:5353'],
    }),
  )
  t.hasStrict(world.lastChanges()[0]?.after, {
    networks: ['10.0.0.0/24', 'fd00::/64'],
    ns: ['ns1.example.net'],
    contact: 'ops.example.net',
    secondaries: ['10.0.0.5:53', '[fd00::5]:53', '[fd00::5]:5353'],
  })
  world.result(editZone(CORP, { ttl: 60 }))
  t.strictSame(world.lastChanges(), [], 'an edit that changes nothing')
  t.strictSame(world.reopened().zones().all(), world.ledger.zones().all())
})

t.test('a CIDR names its reverse zone', async t => {
  t.equal(zoneNameOf('10.2.0.0/16'), '2.10.in-addr.arpa')
  t.equal(zoneNameOf('2001:db8::/28'), 'b.d.0.1.0.0.2.ip6.arpa')
  t.strictSame(cidrOfReverseName('2.10.in-addr.arpa'), {
    family: 4,
    first: 0x0a020000n,
    prefixLength: 16,
  })
  for (const name of ['256', '01', '-1', 'x', '1.2.3.4.5'])
    t.equal(cidrOfReverseName(`${name}.in-addr.arpa`), null, name)
  t.equal(cidrOfReverseName('10.ip6.arpa'), null)
  const world = worldOf(zone('10.2.0.0/16'), deleteZone('10.2.0.0/16'))
  t.equal(world.ledger.zones().all().length, 1)
})

t.test('bad terms of a zone are refused by their field', async t => {
  const world = worldOf()
  const many = (count: number, text: string) =>
    Array.from({ length: count }, (_, n) => text.replace('#', `${n}`))
  const cases: ZoneChanges[] = [
    ...[-1, 1.5, 2 ** 31].map(ttl => ({ ttl })),
    ...[['10.0.0.0'], many(101, '10.#.0.0/24')].map(networks => ({ networks })),
    ...[[], ['a b'], many(9, 'ns#')].map(ns => ({ ns })),
    ...['', 'first.last@example.net'].map(contact => ({ contact })),
    ...[['ns1'], ['10.0.0.1:0'], ['[::1]:65536'], many(17, '10.0.0.#')].map(secondaries => ({
      secondaries,
    })),
  ]
  for (const set of cases)
    t.match(world.refusal(editZone(CORP, set)), { code: 'invalid', field: Object.keys(set)[0] })
  for (const set of [{ tsigKey: 'k' }, { tsigSecret: 's' }, { tsigKey: 'a b', tsigSecret: 's' }])
    t.match(world.refusal(editZone(CORP, set)), { field: 'tsig' })
  for (const name of [
    '',
    'a..b',
    '*.a',
    'ü.example',
    'a'.repeat(64),
    '10.0.0.0/20',
    'x.in-addr.arpa',
  ])
    t.match(world.refusal(zone(name)), { field: 'name' }, name)
  t.match(world.refusal(zone('10.0.0.0/8', { networks: ['10.0.0.0/8'] })), { field: 'networks' })
})

t.test('zones keep out of each other’s way, and keep their VRF and records', async t => {
  const lab = { type: 'vrf.create', name: 'lab', description: null } as const
  const networks = ['10.0.0.0/16']
  const world = worldOf(
    lab,
    zone('lab.example', { vrf: 'lab', networks }),
    record('a.b', 'TXT', 'x'),
  )
  const cases: [Command, object][] = [
    [zone(CORP), { code: 'zone-exists' }],
    [zone('x', { networks }), { code: 'zone-network-taken', name: CORP, cidr: networks[0] }],
    [editZone('lab.example', { vrf: 'default' }), { code: 'zone-network-taken' }],
    [zone('x', { vrf: 'none' }), { code: 'vrf-not-found' }],
    [zone(`b.${CORP}`), { reason: /would hide the record a.b.corp.example/ }],
    [editZone(CORP, {}, 1), { code: 'revision-mismatch' }],
    [deleteZone('x'), { code: 'zone-not-found' }],
    [deleteZone(CORP), { code: 'zone-has-records' }],
    [deleteRecord(1, 'lab.example'), { code: 'record-not-found' }],
    [
      { type: 'vrf.delete', id: 2, ifRevision: null },
      { code: 'vrf-has-zones', name: 'lab.example' },
    ],
  ]
  for (const [command, refusal] of cases) t.match(world.refusal(command), refusal)
})

t.test('a record is stored with its full name and canonical data', async t => {
  const world = worldOf()
  for (const [command, name, data] of [
    [record('@', 'MX', ' 010  Mail '), CORP, `10 mail.${CORP}`],
    [record('*.Apps', 'AAAA', 'FD00:0::1'), `*.apps.${CORP}`, 'fd00::1'],
    [record('*', 'A', '10.0.0.1'), `*.${CORP}`, '10.0.0.1'],
    [record('www.Corp.example', 'CNAME', '@'), `www.${CORP}`, CORP],
    [record(`cdn.${CORP}.`, 'CNAME', 'Edge.example.net.'), `cdn.${CORP}`, 'edge.example.net'],
    [record('_sip._udp', 'SRV', '0 5 5060 .'), `_sip._udp.${CORP}`, '0 5 5060 .'],
    [record('A-*.Apps', 'TXT', 'x'), `a-*.apps.${CORP}`, 'x'],
    [record('@', 'TXT', 'Grüße "x"'), CORP, 'Grüße "x"'],
  ] as const)
    t.hasStrict(world.result(command), { record: { name, data } })
})

t.test('a record that DNS could not serve is refused', async t => {
  const world = worldOf(
    zone(`lab.${CORP}`),
    zone('10.0.0.0/8'),
    record('www', 'CNAME', 'web'),
    record('db', 'A', '10.0.0.1'),
  )
  const cases: [Command, object][] = [
    ...['', 'a-*.lab', 'a b', 'x.example.', 'lab', '*.lab', 'a.'.repeat(125).concat('a')].map(
      (name): [Command, object] => [record(name, 'TXT', 'x'), { field: 'name' }],
    ),
    [record('a.*', 'A', '10.0.0.1'), { field: 'name' }],
    [record('a-*', 'CNAME', 'web'), { field: 'name' }],
    [record('@', 'CNAME', 'web'), { field: 'name' }],
    [record('1', 'A', '10.0.0.1', '10.0.0.0/8'), { field: 'type' }],
    ...[
      record('x', 'A', 'fd00::1'),
      record('x', 'AAAA', 'web'),
      record('x', 'CNAME', 'x'),
      record('x', 'CNAME', '10.0.0.1'),
      record('x', 'CNAME', ''),
      record('x', 'MX', 'mail'),
      record('x', 'SRV', '0 0 65536 sip'),
      record('x', 'TXT', ''),
      record('x', 'TXT', 'ü'.repeat(2001)),
    ].map((command): [Command, object] => [command, { field: 'data' }]),
    [record('WWW', 'CNAME', `web.${CORP}.`), { code: 'record-exists' }],
    [record('www', 'CNAME', 'other'), { code: 'cname-conflict' }],
    [record('www', 'TXT', 'x'), { code: 'cname-conflict' }],
    [record('db', 'CNAME', 'web'), { code: 'cname-conflict' }],
  ]
  for (const [command, refusal] of cases)
    t.match(world.refusal(command), refusal, JSON.stringify(command).slice(0, 120))
})

t.test('zones and records are limited', async t => {
  const world = worldOf(record('a', 'TXT', 'x'))
  const [first] = world.rows.dnsRecords.all()
  const [corp] = world.ledger.zones().all()
  if (first === undefined || corp === undefined) throw new Error('The world is not set up.')
  for (let id = 3; id <= RECORDS_OF_ZONE_MAX; id++) world.rows.dnsRecords.save({ ...first, id })
  for (let id = 3; id <= ZONES_MAX; id++)
    world.rows.zones.save({ ...corp, id, name: `z${id}`, networks: [] })
  world.ledger = world.reopened()
  world.result(record('b', 'TXT', 'x'))
  world.result(zone('last'))
  t.match(world.refusal(record('c', 'TXT', 'x')), { code: 'too-many-records', name: CORP })
  t.match(world.refusal(zone('more')), { code: 'too-many-zones' })
})

t.test(
  'the TSIG secret is in no result or history, and a stale re-sealing leaves it alone',
  async t => {
    const world = worldOf()
    const tsig = () => world.ledger.zones().byName(CORP)?.tsig
    const seal = (revision: number) =>
      world.result({ type: 'secret.seal', what: 'tsig', id: `1 ${revision}`, sealed: 'sealed.1.x' })
    const result = world.result(editZone(CORP, { tsigKey: 'Key.', tsigSecret: 'hidden' }))
    const { revision } = world
    t.match(result, { zone: { tsigKey: 'key' } })
    t.notMatch(JSON.stringify([result, world.rows.changes()]), 'hidden')
    seal(revision - 1)
    t.strictSame(tsig(), { name: 'key', secret: 'hidden' })
    seal(revision)
    world.result(editZone(CORP, { ttl: 5 }))
    t.strictSame(tsig(), { name: 'key', secret: 'sealed.1.x' })
    world.result(editZone(CORP, { tsigKey: null }))
    t.equal(tsig(), null)
  },
)

t.test('only a cluster that knows zones is sent their commands', async t => {
  const steps = [
    zone(CORP),
    editZone(CORP, {}),
    deleteZone(CORP),
    record('a', 'TXT', 'x'),
    deleteRecord(1),
  ]
  for (const step of steps)
    for (const command of [step, { type: 'transaction', steps: [step] } as const])
      t.equal(commandVersionOf(command), ZONE_VERSION, step.type)
})
