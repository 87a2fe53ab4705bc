// A host's `dns_ttl` and `dns_only` do only what their author may do, and any value can be stored.

import type { Test } from 'tap'
import { resolve } from '../../../src/dns/resolve.js'
import { readDifference } from '../../../src/dns/transfer/difference.js'
import type { Zone } from '../../../src/ledger/index.js'
import { network } from '../../ledger/world.js'
import { hostWith } from '../../ledger/zone-commands.js'
import { entriesOfExport } from '../../support/export-entries.js'
import { openGateway } from '../../support/store-gateway.js'
import { t } from '../../support/tap.js'
import { type Ask, startScoped } from '../access/scoped.js'
import type { Reply } from '../harness.js'

t.setTimeout(300_000)

const DAY = 86_400
const codes = ({ json }: Reply) => (json.warnings ?? []).map(({ code }: { code: string }) => code)
const allocate = (ask: Ask, custom_fields: object, more = {}) =>
  ask('POST allocations', { ip: '10.1.2.5', hostname: 'pc', custom_fields, ...more })
const edit = (ask: Ask, custom_fields: object) =>
  ask('PATCH allocations/alloc-1', { custom_fields })
const undo = (ask: Ask, { json }: Reply) => ask(`POST changes/${json.revision}/undo`, {})

/** The zone corp.example has the TTL 60, and is hidden from anna. */
async function start(t: Test) {
  const world = await startScoped(t, 'manage')
  const { gateway, make, grant } = world
  const { reads } = gateway.store
  await make('zones', { name: 'corp.example', networks: ['10.0.0.0/8'] })
  const zoneOf = (name: string) => reads.zones().longestFor(name) as Zone
  const answered = (name = 'pc.corp.example') => {
    const zone = zoneOf(name)
    const reply = resolve({ name, type: 'A' }, { reads, zone, isStale: false })
    return ('answers' in reply ? (reply.answers ?? []) : []).map(({ ttl }) => ttl ?? zone.ttl)
  }
  const grantZone = (level: 'view' | 'manage') =>
    grant({ kind: 'zone', id: zoneOf('corp.example').id, cidr: null }, level)
  const run = async (ask: Ask, request: string) => {
    await ask(request)
    while (reads.imports.running(1).length > 0)
      for (const { uid, part, step } of reads.imports.running(1))
        gateway.apply({ type: 'import.advance', uid, part, step })
  }
  const importing = async (ask: Ask, file: unknown, query = 'existing=overwrite') => {
    const { json, text } = await ask(`POST imports?${query}`, file)
    if (json.id === undefined) throw new Error(text)
    const rows = (await ask(`GET imports/${json.id}/rows`)).text
    await run(ask, `POST imports/${json.id}/apply`)
    return { rows, undo: () => run(ask, `POST imports/${json.id}/undo`) }
  }
  return { ...world, reads, zoneOf, answered, grantZone, importing }
}

const fileOf = (custom_fields: object) =>
  `entry,address,hostname,custom_fields\naddress,10.1.2.5,pc,"${JSON.stringify(custom_fields).replaceAll('"', '""')}"\n`

t.test('a value that means nothing is stored, has no effect, and warns', async t => {
  const { admin, answered, importing } = await start(t)
  const fields = { dns_ttl: '1h', dns_only: true }
  const made = await allocate(admin, fields)
  t.same(made.json.custom_fields, fields)
  t.same([codes(made), answered()], [['dns-ttl-ignored', 'dns-only-ignored'], [60]])
  t.same(codes(await edit(admin, { ...fields, rack: 4 })), [], 'sent back')
  t.same(codes(await edit(admin, { dns_ttl: -1 })), ['dns-ttl-ignored'])
  const custom_fields = { dns_only: 'both' }
  const steps = [1, 2].map(() => ({ allocate: { network_id: 'net-4', custom_fields } }))
  for (const [request, body] of [
    ['POST allocations/bulk', { steps }],
    ['POST transactions', { steps }],
    ['POST reservations', { cidr: '10.2.0.77/32', custom_fields }],
    ['POST /api/ips/allocate', { subnet_id: 4, custom_fields }],
    ['POST /api/ipam/ip-addresses/', { address: '10.2.0.78/24', custom_fields }],
  ] as const) {
    const { status, text, headers } = await admin(request, body)
    const told = text + headers.get('ipam-warnings')
    t.same([status < 300, told.match(/dns-only-ignored/g)?.length], [true, 1], `${request} ${text}`)
  }
  const { rows } = await importing(admin, fileOf({ dns_ttl: '2h' }))
  t.match(rows, 'dns_ttl is stored, but this value has no effect')
  t.equal((await admin('GET allocations/alloc-1')).json.custom_fields.dns_ttl, '2h')
})

t.test('version 17 refuses such a value, as its nodes do', async t => {
  const gateway = await openGateway(t, 17)
  gateway.apply(network('10.0.0.0/24'))
  const outcome = gateway.apply(hostWith(1, '10.0.0.1', 'pc', { dns_ttl: '1h' }))
  t.match(outcome, { ok: false, refusal: { code: 'invalid', field: 'custom_fields.dns_ttl' } })
})

t.test("a member's TTL is capped in answers, lists, files and transfers", async t => {
  const { admin, anna, reads, zoneOf, answered } = await start(t)
  const since = zoneOf('corp.example').changed
  const made = await allocate(anna, { dns_ttl: DAY })
  t.same([made.json.custom_fields, codes(made)], [{ dns_ttl: DAY }, ['dns-ttl-capped']])
  t.same(answered(), [60])
  t.match((await admin('GET zones/corp.example/names')).json, [{ ttl: null }])
  t.match((await admin('GET export?format=zone&domain=corp.example')).text, /pc\S*\tIN A\t/)
  const added = [{ name: 'pc.corp.example', type: 'A', data: '10.1.2.5' }]
  const difference = await readDifference(zoneOf('corp.example'), since, async () => reads)
  t.same(difference, { deleted: [], added })

  await admin('PATCH zones/corp.example', { ttl: 2 * DAY })
  t.same(answered(), [DAY], 'the cap is that of the moment')
  await admin('PATCH zones/corp.example', { ttl: 10 })
  t.same(answered(), [10])
  await edit(anna, { dns_ttl: 5 })
  t.same(answered(), [5])
})

t.test('the warning tells nothing of a hidden zone', async t => {
  const { anna, admin, grantZone, make } = await start(t)
  await allocate(anna, {})
  const told = async (dns_ttl: number) => (await edit(anna, { dns_ttl })).json.warnings
  const above = await told(DAY)
  t.same(await told(30), above, 'not its TTL')
  t.notMatch(JSON.stringify(above), /corp|60/)
  await admin('PATCH zones/corp.example', { networks: ['10.2.0.0/24'] })
  t.same(await told(DAY), above, 'not that it exists')
  await admin('PATCH zones/corp.example', { networks: ['10.0.0.0/8'] })
  grantZone('view')
  t.same([await told(60), await told(61)], [undefined, above])
  await make('zones', { name: 'later.example', networks: ['10.1.2.0/24'] })
  t.same(await told(30), above)
})

t.test('the rights are those of the author, whoever edits or moves the host later', async t => {
  const { admin, anna, make, answered } = await start(t)
  await allocate(anna, { dns_ttl: DAY }, { hostname: null })
  await admin('PATCH allocations/alloc-1', { hostname: 'pc' })
  const sentBack = await edit(admin, { dns_ttl: String(DAY), rack: 4 })
  t.same([answered(), codes(sentBack)], [[60], ['dns-ttl-capped']])
  await admin('POST allocations/alloc-1/move', { ip: '10.1.2.6' })
  await make('zones', { name: 'later.example', networks: ['10.1.2.0/24'] })
  t.same(answered('pc.later.example'), [60])

  await admin('PATCH allocations/alloc-2', { custom_fields: { dns_ttl: 900 } })
  const kept = await anna('PATCH allocations/alloc-2', { custom_fields: { dns_ttl: 900, rack: 5 } })
  await anna('POST allocations/alloc-2/move', { ip: '10.1.9.9' })
  t.same([answered(), codes(kept)], [[900], []])
})

t.test('who manages one zone sets a TTL for that zone', async t => {
  const { admin, anna, make, answered, grantZone } = await start(t)
  await make('zones', { name: 'lab.example', networks: ['10.1.9.0/24'] })
  grantZone('manage')
  t.same([codes(await allocate(anna, { dns_ttl: DAY })), answered()], [[], [DAY]])
  const moved = await admin('POST allocations/alloc-1/move', { ip: '10.1.9.9' })
  t.same(codes(moved), ['name-stays-behind', 'dns-ttl-capped'])
  t.same(answered('pc.lab.example'), [60])
  await anna('PATCH allocations/alloc-2', { hostname: 'pc.corp.example' })
  t.same(answered(), [DAY])
  const renamed = await anna('PATCH allocations/alloc-2', { hostname: 'pc' })
  t.same([codes(renamed), answered('pc.lab.example')], [['dns-ttl-capped'], [60]])
})

t.test("an undo brings a TTL back with its author's rights", async t => {
  const { admin, anna, answered } = await start(t)
  await allocate(anna, { dns_ttl: DAY })
  await undo(admin, await edit(admin, { dns_ttl: 30 }))
  t.same(answered(), [60], "an admin's undo does not lift the cap")
  await edit(admin, { dns_ttl: 900 })
  await undo(anna, await edit(anna, { dns_ttl: null }))
  t.same(answered(), [900], 'a member takes back her own mistake')
  const undone = await undo(anna, await edit(admin, { dns_ttl: 30 }))
  t.same([answered(), codes(undone)], [[60], ['dns-ttl-capped']], 'but not what an admin lowered')
})

t.test('an import keeps a cap, says so of a new one, and its undo restores it', async t => {
  const { admin, anna, answered, importing } = await start(t)
  t.match((await importing(anna, fileOf({ dns_ttl: DAY }))).rows, 'counts only up to the TTL')
  t.same(answered(), [60])
  const exported = (await admin('GET export?format=json')).text
  const other = await start(t)
  // Both have the same cluster UUID, so the file must have no stamps.
  const foreign = JSON.stringify({ revision: 1, entries: entriesOfExport(exported) })
  await other.importing(other.admin, foreign)
  t.same(other.answered(), [60], 'in another cluster')
  await other.importing(other.admin, foreign.replace(String(DAY), '900'))
  t.same(other.answered(), [60], 'also with another value')

  const lifted = exported.replace(/"ttl_capped": ?true/, '"ttl_capped":false')
  await importing(anna, lifted)
  t.same(answered(), [60], 'a member cannot lift it')
  const byAdmin = await importing(admin, lifted)
  t.same(answered(), [DAY])
  await (await importing(anna, fileOf({ dns_ttl: 900 }))).undo()
  t.same(answered(), [DAY])
  t.match(byAdmin.rows, 'ttl_capped')
  await edit(anna, { dns_ttl: 900 })
  await (await importing(admin, fileOf({ dns_ttl: 600 }))).undo()
  t.same(answered(), [60])
})

t.test("an admin's zone file has its TTLs answered, also one that was capped", async t => {
  const { admin, anna, answered, importing, zoneOf } = await start(t)
  await allocate(anna, { dns_ttl: DAY })
  const since = zoneOf('corp.example').changed
  const file = `$ORIGIN corp.example.\n$TTL 60\n@ SOA ns.example. root.example. 1 2 3 4 5\n@ NS ns.example.\npc ${DAY} A 10.1.2.5\nnew 900 A 10.1.2.6\n`
  await importing(admin, file, 'existing=overwrite&zones=true')
  t.same([answered(), answered('new.corp.example')], [[DAY], [900]])
  t.ok(zoneOf('corp.example').changed > since)
})

t.test("a member leaves no TTL in somebody else's reservation", async t => {
  const { anna, importing } = await start(t)
  const fileFor = (holder: string) =>
    `entry,address,owner,custom_fields\nreservation,10.1.2.5,${holder},"{""dns_ttl"":900}"\n`
  t.match((await importing(anna, fileFor('admin'))).rows, 'is for the holder of the reservation')
  await importing(anna, fileFor('anna'))
  t.same(codes(await allocate(anna, {})), ['dns-ttl-capped'])
})

t.test('taking dns_only away is judged like giving the name', async t => {
  const { admin, anna, make, answered } = await start(t)
  await allocate(admin, { dns_only: 'ptr' }, { hostname: 'shop' })
  await make('allocations', { ip: '10.2.0.5', hostname: 'shop' })
  for (const dns_only of [null, 'address', 'nonsense'])
    t.match((await edit(anna, { dns_only })).text, 'dns-name-taken')
  t.same(answered('shop.corp.example'), [60])

  await make('zones/corp.example/records', { name: '*.apps', type: 'A', data: '10.2.0.80' })
  for (const [hostname, warnings] of [
    ['pc', []],
    ['x.apps.corp.example', ['name-not-published']],
  ] as const) {
    await admin('PATCH allocations/alloc-1', { hostname, custom_fields: { dns_only: 'ptr' } })
    const edited = await edit(anna, { dns_only: null })
    t.same(codes(edited), warnings, hostname)
    t.equal(answered().length, hostname === 'pc' ? 1 : 0)
  }
})
