// Exports and imports of DNS zones and records, in our own formats and as zone files.

import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import type { Test } from 'tap'
import { jobSubmitContext } from '../../../../src/effects/job-commands.js'
import type { Command } from '../../../../src/ledger/index.js'
import { AccessWorld } from '../../../http/access/access-world.js'
import { entriesOfExport } from '../../../support/export-entries.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

type Server = Awaited<ReturnType<typeof startImportServer>>
type Entry = { readonly [field: string]: unknown }
type Row = { result: string; type: string; value: string; reason: string | null }

const [vrf, zone] = ['default', 'lab.example']
const lan = { entry: 'network', vrf, network: '10.0.0.0/24', gateway: '10.0.0.1' }
const host = (octet: number, hostname: string) => {
  return { entry: 'address', vrf, network: lan.network, address: `10.0.0.${octet}`, hostname }
}
const record = (label: string, type: string, data: string) => {
  return { entry: 'record', vrf, zone, name: `${label}${zone}`, type, data }
}
const settings = { ttl: 30, ns: ['ns.other.example'], contact: 'dns.other.example' }
const lab = { entry: 'zone', vrf, zone, networks: [lan.network], ...settings }
const texts = ['=1+1', "'=a", ' a  b ', '007', '"a"; (b) \\065', '_x0020_', '办😀é'.repeat(90)]
/** In the order of an export. */
const plan: readonly Entry[] = [
  { entry: 'vrf', vrf },
  lan,
  ...[host(5, 'Web'), host(6, 'db.lab.example.'), host(7, 'www'), host(8, 'a.other.example')],
  { ...lab, secondaries: ['192.0.2.53:53', '[2001:db8::53]:5300'] },
  record('www.', 'CNAME', 'web.lab.example'),
  record('me.', 'CNAME', 'localhost.'),
  record('', 'MX', '0 .'),
  record('_sip._udp.', 'SRV', '0 5 5060 web.lab.example'),
  record('*.apps.', 'A', '10.0.0.5'),
  record('far.', 'AAAA', '2001:db8::9'),
  ...texts.map(text => record('t.', 'TXT', text)),
  { entry: 'zone', vrf, zone: '0.0.10.in-addr.arpa', ...settings },
]
const ZONE_FILE = `$ORIGIN lab.example.
$TTL 1h
@ IN SOA ns hostmaster (
    1 2 3 4 5 ) ; times
  NS ns
  MX 10 mail
  CAA 0 issue "ca.example"
ns A 10.0.0.2
mail A 10.0.0.2
gw A 10.0.0.1
*.apps A 10.0.0.9
far 300 IN A 192.0.2.7
www CNAME @
key TXT ( "v=DKIM1; "
   "ip4:192.0.2.99" )
www TXT "beside"
else.where. A 192.0.2.8
`

const fileOf = (entries: readonly Entry[]) => JSON.stringify({ revision: 1, entries })
const linesOf = (rows: readonly Row[]) => rows.map(row => `${row.result} ${row.value}`)

async function exported({ harness }: Server, format: string): Promise<Buffer> {
  const response = await fetch(`${harness.url}/api/v1/export?format=${format}`)
  return Buffer.from(await response.arrayBuffer())
}

const entriesIn = async (server: Server): Promise<Entry[]> =>
  entriesOfExport(await exported(server, 'json'))

/** Applies the file, and checks that every row went as the preview said. */
async function imported(t: Test, server: Server, file: string | Buffer, query = '') {
  const form = new FormData()
  form.set('file', new Blob([new Uint8Array(Buffer.from(file))]), 'file')
  const { id, notes, summary } = (await server.ask('POST', query, form)).json
  const rows: Row[] = (await server.ask('GET', `/${id}/rows`)).json
  await server.ask('POST', `/${id}/apply`)
  await server.finished(id)
  t.strictSame((await server.ask('GET', `/${id}/rows`)).json, rows, 'as in the preview')
  t.equal(summary.unread, undefined)
  const undo = async () => {
    await server.ask('POST', `/${id}/undo`)
    return (await server.finished(id)).kept
  }
  return { rows, notes, undo, results: [...new Set(rows.map(({ result }) => result))] }
}

async function serverWith(t: Test, entries: readonly Entry[]): Promise<Server> {
  const server = await startImportServer(t)
  await imported(t, server, fileOf(entries))
  return server
}

async function submit(t: Test, { gateway }: Server, command: Command): Promise<void> {
  t.match(await gateway.submit(command, jobSubmitContext), { ok: true })
}

t.test('zones and records come back from every format, once, and are undone', async t => {
  const [source, target] = [await serverWith(t, plan), await startImportServer(t)]
  t.strictSame(await entriesIn(source), plan)
  for (const format of ['csv', 'xlsx', 'json']) {
    const file = await exported(source, format)
    const { undo } = await imported(t, target, file)
    t.strictSame(await entriesIn(target), plan, format)
    t.strictSame((await imported(t, target, file)).results, ['same'], format)
    t.equal(await undo(), 0)
    t.strictSame(await entriesIn(target), [{ entry: 'vrf', vrf }])
  }
})

t.test('a zone that had a key arrives without its secondaries, and says so', async t => {
  const source = await serverWith(t, plan)
  const set = { tsigKey: 'xfer', tsigSecret: 'c2VjcmV0' }
  await submit(t, source, { type: 'zone.update', name: zone, ifRevision: null, set })
  const file = await exported(source, 'json&entries=zone')
  t.notMatch(`${file}`, set.tsigSecret)
  t.match((await imported(t, source, file)).rows[0], { result: 'same', reason: null })
  const target = await startImportServer(t)
  for (const result of ['add', 'left-out']) {
    const { rows } = await imported(t, target, file, '?existing=overwrite')
    t.match(rows[0], { result, reason: /its key xfer/ })
    t.match(JSON.stringify(rows[0]), '"code":"row-no-secret"')
    t.strictSame((await entriesIn(target))[1], lab)
  }
})

t.test('a zone is overwritten on request; an undo keeps what was done since', async t => {
  const server = await startImportServer(t)
  const first = await imported(t, server, fileOf([lab, { ...lab, zone: 'b', vrf: 'red' }]))
  const before = await entriesIn(server)
  const other = fileOf([{ ...lab, ttl: 5, networks: ['10.1.0.0/16'] }])
  t.match((await imported(t, server, other)).rows, [{ result: 'left-out', reason: /ttl is 30/ }])
  const { undo } = await imported(t, server, other, '?existing=overwrite')
  t.match((await entriesIn(server))[2], { ttl: 5, networks: ['10.1.0.0/16'] })
  t.equal(await undo(), 0)
  t.strictSame(await entriesIn(server), before)
  const command = { zone: 'b', name: '@', recordType: 'TXT', data: 'x' } as const
  await submit(t, server, { type: 'record.create', ...command })
  t.equal(await first.undo(), 2, 'the zone that has a new record, and its VRF')
  const zones = (await entriesIn(server)).filter(({ entry }) => entry === 'zone')
  t.strictSame(
    zones.map(({ zone }) => zone),
    ['b'],
    'the zone whose change was undone is removed',
  )
})

t.test('the preview refuses what the ledger would', async t => {
  const server = await serverWith(t, plan)
  const cases: readonly (readonly [Entry, RegExp])[] = [
    [{ ...lab, zone: 'b.example' }, /zone lab.example has its network 10.0.0.0\/24/],
    [{ ...lab, zone: 'a b' }, /name 'a b' must be a DNS name/],
    [{ ...lab, zone: 'apps.lab.example', networks: [] }, /would hide the record/],
    [{ ...record('a.', 'A', '10.0.0.1'), zone: 'none' }, /there is no zone none/],
    [record('a.', 'A', '::1'), /must be an IPv4 address/],
    [record('a.', 'NOPE', 'b'), /not kept here/],
    [record('a.', 'DNAME', 'b'), /must not be DNAME/],
    [record('', 'CNAME', 'b'), /must not be the zone itself/],
    [record('www.', 'TXT', 'b'), /a CNAME must be its only one/],
  ]
  const { rows } = await imported(t, server, fileOf(cases.map(([entry]) => entry)))
  t.match(
    rows,
    cases.map(([, reason]) => ({ result: 'refused', reason })),
  )
})

t.test('a zone file brings its records only if its zone exists or is asked for', async t => {
  const server = await serverWith(t, [lan])
  const plain = await imported(t, server, ZONE_FILE)
  t.strictSame(new Set(plain.rows.map(({ type }) => type)), new Set(['address']))
  t.match(plain.notes[0], /left out: 5\..*--zones/)
  await plain.undo()
  const { rows, notes, undo } = await imported(t, server, ZONE_FILE, '?zones=true')
  t.strictSame(notes, [])
  t.strictSame(linesOf(rows), [
    'add lab.example',
    'add lab.example MX 10 mail.lab.example.',
    'add lab.example CAA 0 issue "ca.example"',
    'add www.lab.example CNAME lab.example.',
    'add key.lab.example TXT "v=DKIM1; " "ip4:192.0.2.99"',
    'refused www.lab.example TXT "beside"',
    'left-out else.where A 192.0.2.8',
    'add 10.0.0.2',
    'add mail.lab.example A 10.0.0.2',
    'same 10.0.0.1',
    'add gw.lab.example A 10.0.0.1',
    'add *.apps.lab.example A 10.0.0.9',
    'add far.lab.example A 192.0.2.7',
  ])
  const soa = { ttl: 3600, ns: ['ns.lab.example'], contact: 'hostmaster.lab.example' }
  t.strictSame((await entriesIn(server))[3], { ...lab, ...soa })
  t.strictSame((await imported(t, server, ZONE_FILE)).results, ['same', 'refused', 'left-out'])
  t.equal(await undo(), 0)
  t.strictSame(await entriesIn(server), [{ entry: 'vrf', vrf }, lan])
})

t.test('the file of a zone has what the server answers, and imports again', async t => {
  const source = await serverWith(t, plan)
  const [forward, reverse] = [`zone&domain=${zone}`, `reverse-zone&network=${lan.network}`]
  const recordsIn = async (server: Server, format: string) =>
    `${await exported(server, format)}`
      .replace(/example\. \d+/, '')
      .split('\n')
      .sort()
  const lines = await recordsIn(source, forward)
  t.strictSame(
    lines.filter(line => /IN A\t/.test(line)),
    ['*.apps\tIN A\t10.0.0.5', 'db\tIN A\t10.0.0.6', 'web\tIN A\t10.0.0.5'],
  )
  t.match(`${await exported(source, reverse)}`, /\$TTL 30\n.*\n7\tIN PTR\twww.lab.example.\n/s)
  const target = await serverWith(t, [lan])
  const folder = t.testdir()
  for (const [name, format] of [
    [zone, forward],
    ['0.0.10.in-addr.arpa', reverse],
  ] as const) {
    const file = await exported(source, format)
    await imported(t, target, file, '?zones=true')
    t.strictSame(await recordsIn(target, format), await recordsIn(source, format), name)
    writeFileSync(join(folder, name), file)
    const { error, status, stdout } = spawnSync('named-checkzone', [name, join(folder, name)])
    t.equal(status, 0, `named-checkzone: ${stdout}`, {
      skip: error ? 'named-checkzone is not installed' : false,
    })
  }
  t.strictSame((await imported(t, source, await exported(source, forward))).results, ['same'])
  const set = { ns: ['ns.lab.example'] }
  await submit(t, source, { type: 'zone.update', name: zone, ifRevision: null, set })
  t.match(`${await exported(source, forward)}`, /Warning: ns.lab.example: this name server/)
})

t.test('a confined caller exports and imports only the zones of their grants', async t => {
  const world = await AccessWorld.open(t, [])
  const admin = await world.office.token('admin')
  const run = async (token: string, file: string, action = 'apply') => {
    const { id } = (await world.send(token, ['POST /api/v1/imports', file])).json
    const get = async (path = '') =>
      (await world.send(token, [`GET /api/v1/imports/${id}${path}`])).json
    const planned = await get('/rows')
    await world.send(token, [`POST /api/v1/imports/${id}/${action}`])
    while ((await get()).state === 'applying') await wait(10)
    t.strictSame(await get('/rows'), planned)
    return planned as unknown as Row[]
  }
  const hidden = { ...record('', 'TXT', 'hidden'), zone: 'red.example', name: 'red.example' }
  const red = { entry: 'zone', zone: 'red.example' }
  await run(admin, fileOf([...plan, red, hidden]))
  const request = ['POST /api/v1/tokens', { scopes: [{ zone }], level: 'manage' }] as const
  const token = String((await world.send(admin, request)).json.token)
  const text = async (format: string) =>
    (await world.send(token, [`GET /api/v1/export?format=${format}`])).text
  const own = await text('json')
  t.match(own, '_sip._udp.lab.example')
  t.notMatch(own, /red\.example|in-addr|Web|10\.0\.0\.0/)
  t.notMatch(await text('zone&domain=red.example'), 'hidden')
  const file = await text(`zone&domain=${zone}`)
  t.match(file, 'IN SRV')
  t.notMatch(file, '10.0.0.6')
  t.strictSame(new Set((await run(token, own)).map(({ result }) => result)), new Set(['same']))
  const rows = await run(token, fileOf([record('new.', 'TXT', 'x'), hidden]))
  t.match(rows, [{ result: 'add' }, { result: 'refused', reason: 'there is no zone red.example' }])
  const refusals = (await run(token, fileOf([red, hidden]))).filter(({ type }) => type !== 'vrf')
  t.match(refusals, [
    { result: 'refused', reason: /needs the permission ipam:update/ },
    { result: 'refused', reason: 'Zone red.example not found' },
  ])
  const fromFile = await run(token, '$ORIGIN lab.example.\nb CNAME web\nb2 A 192.0.2.1\n')
  t.strictSame(
    fromFile.map(({ result }) => result),
    ['same', 'add', 'add'],
  )
})
