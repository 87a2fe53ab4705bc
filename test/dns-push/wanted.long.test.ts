// The record sets that a push reads from ipam over HTTP, and the cases in which it must get an error instead.
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { Client } from '../../src/client/index.js'
import { type WantedNames, wantedNames } from '../../src/dns-push/index.js'
import { GatewayError } from '../../src/gateway/index.js'
import { type Command, PUBLISHERS_MAX } from '../../src/ledger/index.js'
import { IMPORTED_TAG } from '../../src/lib/index.js'
import { inDefault, startScoped } from '../http/access/scoped.js'
import { lease } from '../ledger/dhcp-scopes.js'
import { allocate, HOUR_MS, network, release } from '../ledger/world.js'
import { deleteZone, editZone, hostWith, record, rename, zone } from '../ledger/zone-commands.js'
import { t } from '../support/tap.js'
import { host, linesOf, signal, startZones } from './wanted-world.js'

async function countChanges(names: WantedNames): Promise<number | 'read-all'> {
  const changes = await names.nextChanges(signal)
  return changes.kind === 'sets' ? changes.sets.size : changes.kind
}

/** Hosts are cheaper to make in bulk than with an entry for each. */
function inBulk(hosts: readonly Command<'allocation.create'>[]): Command[] {
  const size = 250
  return Array.from({ length: Math.ceil(hosts.length / size) }, (_, n) => ({
    type: 'bulk',
    steps: hosts.slice(n * size, (n + 1) * size),
  }))
}

t.test('the sets are what DNS answers', async t => {
  const { follow } = await startZones(t, [
    host('10.0.0.1', 'Web'),
    hostWith(1, '10.0.0.2', 'web', { dns_ttl: 30 }),
    host('fd00::1', 'web', 2),
    host('10.0.0.3', 'db'),
    record('db', 'A', '10.9.9.9'),
    host('10.0.0.4', 'hidden'),
    record('hidden', 'CNAME', 'web'),
    host('10.0.0.5', 'a.away.corp.example'),
    record('away', 'NS', 'ns.other.example.'),
    host('10.0.0.6', 'a.lab.corp.example'),
    zone('lab.corp.example', { networks: ['10.0.0.6/32'] }),
    record('*.apps', 'A', '10.9.9.1'),
    record('@', 'A', '10.9.9.2'),
    record('@', 'TXT', 'text'),
    { ...host('10.0.0.7', 'secret'), facts: { unpublished: true } },
    allocate(1, { count: 3 }, { hostname: 'run' }),
    record('1.0', 'PTR', 'mail.corp.example.', '0.10.in-addr.arpa'),
  ])
  const { sets, zones } = await follow(false, ['Corp.Example.', '10.0.0.0/16']).readAll(signal)
  t.strictSame(zones, ['corp.example', '0.10.in-addr.arpa'])
  t.strictSame(linesOf(sets), [
    '*.apps.corp.example A 60 10.9.9.1',
    '1.0.0.10.in-addr.arpa PTR 60 mail.corp.example',
    '2.0.0.10.in-addr.arpa PTR 60 web.corp.example',
    '3.0.0.10.in-addr.arpa PTR 60 db.corp.example',
    '4.0.0.10.in-addr.arpa PTR 60 hidden.corp.example',
    '5.0.0.10.in-addr.arpa PTR 60 a.away.corp.example',
    '6.0.0.10.in-addr.arpa PTR 60 a.lab.corp.example',
    'corp.example A 60 10.9.9.2',
    'db.corp.example A 60 10.0.0.3 10.9.9.9',
    'hidden.corp.example CNAME 60 web.corp.example',
    'web.corp.example A 30 10.0.0.1 10.0.0.2',
    'web.corp.example AAAA 60 fd00::1',
  ])
})

t.test('names that clients chose are marked, and wanted only on request', async t => {
  const imported = allocate(
    1,
    { ip: '10.0.0.9' },
    { hostname: 'imported', tags: [IMPORTED_TAG], ttlMs: HOUR_MS },
  )
  const { follow, harness, apply } = await startZones(t, [
    lease(1, '10.0.0.200', 1, 'guest'),
    lease(1, '10.0.0.201', 2, 'renamed'),
    lease(1, '10.0.0.202', 3, 'kept'),
    { ...imported, facts: { mac: '02:00:00:00:00:04' } },
  ])
  const names = follow(false, ['corp.example'])
  t.strictSame(linesOf((await names.readAll(signal)).sets), [])
  t.equal((await follow(true).readAll(signal)).sets.size, 8)

  apply(rename(3, 'renamed'))
  await harness.call('POST', '/api/v1/allocations/alloc-4/make-static', {})
  const changes = await names.nextChanges(signal)
  t.strictSame(changes.kind === 'sets' && linesOf(changes.sets), [
    'kept.corp.example A 60 10.0.0.202',
    'renamed.corp.example A 60 10.0.0.201',
  ])
  const { json } = await harness.call('GET', '/api/v1/zones/corp.example/names')
  t.strictSame(
    json.map((row: { chosen_by_client: boolean }) => row.chosen_by_client),
    [true, false, false, true],
  )
})

t.test(
  'a name that another DHCP server registered for its client is wanted only on request',
  async t => {
    const { follow } = await startZones(t, [
      record('guest', 'A', '10.9.9.9'),
      record('guest', 'DHCID', Buffer.alloc(35, 1).toString('base64')),
    ])
    t.strictSame(linesOf((await follow(false).readAll(signal)).sets), [])
    t.strictSame(linesOf((await follow(true).readAll(signal)).sets), [
      'guest.corp.example A 60 10.9.9.9',
    ])
  },
)

t.test('a read of many pages is exact although hosts change before every request', async t => {
  const hosts = Array.from({ length: 1100 }, (_, n) =>
    allocate(3, { count: 1 }, { hostname: `h${n}` }),
  )
  const { follow, gateway, apply } = await startZones(t, [
    network('10.0.16.0/20'),
    ...inBulk(hosts),
  ])
  const names = follow()
  const read = gateway.read.bind(gateway)
  let id = 2
  gateway.read = context => {
    apply(
      rename(id, `new${id}`),
      release(id + 1),
      allocate(3, { count: 1 }, { hostname: `late${id}` }),
    )
    id += 2
    return read(context)
  }
  const { sets, revision } = await names.readAll(signal)
  gateway.read = read
  t.equal(revision, gateway.store.appliedIndex())
  t.equal(sets.size, 2200)
  t.strictSame(linesOf(sets), linesOf((await follow().readAll(signal)).sets))

  for (let other = 100; other < 700; other++) apply(rename(other, null))
  t.equal(await countChanges(names), 1200, 'changes of several answers')
})

t.test(
  'a lost quorum loses no change, and a gap or a deleted zone is never a shorter list',
  async t => {
    const { follow, gateway, apply, harness } = await startZones(t)
    const names = follow(false, ['corp.example'])
    await names.readAll(signal)
    apply(host('10.0.0.1', 'web'))
    gateway.failure = new GatewayError('no-leader', 'known', 'there is no leader')
    await t.rejects(names.nextChanges(signal), { message: /\(503\)/ })
    await t.rejects(follow().readAll(signal), { message: /\(503\)/ })
    gateway.failure = null
    t.equal(await countChanges(names), 1)
    apply(network('10.0.1.0/24'), zone('other.example'))
    t.equal(await countChanges(names), 0)

    apply(editZone('corp.example', { ttl: 5 }))
    t.strictSame(await names.nextChanges(signal), { kind: 'read-all' })
    await names.readAll(signal)
    apply(rename(2, 'db'))
    gateway.timeMs += 1
    gateway.pruneAll()
    t.strictSame(await names.nextChanges(signal), { kind: 'read-all' })
    await names.readAll(signal)

    const path = '/api/v1/record-set-changes?zones=corp.example'
    const { position } = (await harness.call('GET', path)).json
    const ofOtherHistory = position.replace(/\d+$/, '1')
    t.equal((await harness.call('GET', `${path}&since=${ofOtherHistory}`)).json.state, 'reset')
    t.equal((await harness.call('GET', `${path}&since=yesterday`)).status, 400)

    apply(deleteZone('corp.example'))
    await t.rejects(names.nextChanges(signal), { status: 404, message: /corp\.example/ })
  },
)

t.test('a name is crowded only by the hosts that the zone publishes', async t => {
  const crowd = (networkId: number, hostname: string) =>
    Array(PUBLISHERS_MAX + 1).fill(allocate(networkId, { count: 1 }, { hostname }))
  const networks = [network('10.0.16.0/20'), network('172.16.0.0/20')]
  const worker = allocate(3, { count: 1 }, { hostname: 'worker' })
  const hosts = [...crowd(4, 'worker'), worker, ...crowd(3, 'many')]
  const { follow } = await startZones(t, [...networks, ...inBulk(hosts)])
  const { sets } = await follow().readAll(signal)
  t.same(sets.get('worker.corp.example A')?.values, ['10.0.16.1'])
  t.match(sets.get('many.corp.example A'), { isCrowded: true })
})

t.test('a member needs the zone and all its addresses, for as long as it follows', async t => {
  const { office, gateway, make, grant } = await startScoped(t, 'view')
  await make('zones', { name: 'corp.example', networks: ['10.1.0.0/16', '10.2.0.0/24'] })
  gateway.apply(host('10.2.0.1', 'web', 4))
  const client = new Client({ servers: [office.harness.url], token: await office.token('anna') })
  const names = wantedNames(client, { zones: ['corp.example'], leases: false }, 0)
  await t.rejects(names.readAll(signal), { message: /\(404\)/ })
  grant({ kind: 'zone', id: 1, cidr: null })
  await t.rejects(names.readAll(signal), { status: 403, message: /every address that it covers/ })
  grant(inDefault('10.2.0.0/24'))
  t.strictSame(linesOf((await names.readAll(signal)).sets), ['web.corp.example A 60 10.2.0.1'])
  t.match(gateway.apply({ type: 'grant.delete', id: 3 }), { ok: true })
  await t.rejects(names.nextChanges(signal), { message: /\(403\)/ })
  gateway.apply(rename(1, 'db'))
  grant(inDefault('10.2.0.0/24'))
  t.equal(await countChanges(names), 2)

  // The hosts of this CIDR would belong to 10.0.0.0/8, which the member cannot view.
  gateway.apply(editZone('corp.example', { networks: ['10.3.0.0/24'] }))
  grant(inDefault('10.3.0.0/24'))
  await t.rejects(names.readAll(signal), { message: /\(403\)/ })
})

t.test('a broken answer is detected at any request', async t => {
  const { harness } = await startZones(t, [host('10.0.0.1', 'web')])
  let remaining = 0
  let bad = { status: 200, body: '' }
  const balancer = createServer(async (request, response) => {
    const { status, body } =
      remaining-- === 0
        ? bad
        : { status: 200, body: (await harness.call('GET', request.url ?? '')).text }
    response.writeHead(status).end(body)
  })
  await new Promise<void>(resolve => balancer.listen(0, '127.0.0.1', resolve))
  t.teardown(() => void balancer.close().closeAllConnections())
  const client = new Client({
    servers: [`http://127.0.0.1:${(balancer.address() as AddressInfo).port}`],
  })
  const names = wantedNames(client, { zones: ['corp.example'], leases: false })
  for (const [status, body, message] of [
    [200, '{"names":[', /not a complete list/],
    [200, '{"names":[]}', /not a complete list/],
  ] as const)
    for (const goodAnswers of [0, 1, 2, 3]) {
      remaining = goodAnswers
      bad = { status, body }
      await t.rejects(names.readAll(signal), { name: 'DoubtfulNamesError', message })
    }
})
