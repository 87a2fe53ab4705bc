// Exports and imports of holders and shared addresses, from our own formats and from a NetBox.

import type { Test } from 'tap'
import { entriesOfExport } from '../../../support/export-entries.js'
import { startImportServer } from '../../../support/import-server.js'
import { t } from '../../../support/tap.js'

type Server = Awaited<ReturnType<typeof startImportServer>>
type Entry = { readonly [field: string]: unknown }
type Row = { result: string; reason: string | null; reason_parts: { code: string | null }[] }

const vrf = 'default'
const site = { vrf, network: '10.0.0.0/16' }
const lan = { vrf, network: '10.0.1.0/24' }
const vlans = { pool: 'west', kind: 'vlan' }
const host = (octet: number, holders: readonly string[]) => ({
  ...{ entry: 'address', ...lan, address: `10.0.1.${octet}` },
  holders,
})
const oddNames = [
  '=1+1',
  "'=a",
  'a, b',
  '["a"]',
  ' a ',
  'a ',
  '007',
  '办😀',
  '_x0020_',
  '192.0.2.7',
]
/** In the order of an export. */
const plan: readonly Entry[] = [
  { entry: 'vrf', vrf },
  { entry: 'network', ...site },
  { entry: 'block', ...site, block: '10.0.8.0/28', holders: ['link'] },
  { entry: 'network', ...lan, holders: ['prod/lan'] },
  { ...host(1, ['fw-1', 'fw-2']), shared: true },
  { entry: 'address', ...lan, address: '10.0.1.2', shared: true },
  { ...host(3, ['run']), entry: 'range', last_address: '10.0.1.5' },
  ...oddNames.map((name, at) => host(10 + at, [name])),
  { entry: 'pool', ...vlans, number: 1, last_number: 99 },
  { entry: 'number', ...vlans, number: '30', holders: ['prod/lan'] },
]

const fileOf = (entries: readonly Entry[]) => JSON.stringify({ revision: 1, entries })

async function exported({ harness }: Server, format: string): Promise<Buffer> {
  const response = await fetch(`${harness.url}/api/v1/export?format=${format}`)
  return Buffer.from(await response.arrayBuffer())
}

const entriesIn = async (server: Server): Promise<Entry[]> =>
  entriesOfExport(await exported(server, 'json'))

/** Applies the file, and checks that every row went as the preview said. */
async function imported(t: Test, server: Server, file: string | Buffer) {
  const form = new FormData()
  form.set('file', new Blob([new Uint8Array(Buffer.from(file))]), 'export')
  const { id } = (await server.ask('POST', '', form)).json
  const rows: Row[] = (await server.ask('GET', `/${id}/rows`)).json
  await server.ask('POST', `/${id}/apply`)
  await server.finished(id)
  t.strictSame((await server.ask('GET', `/${id}/rows`)).json, rows, 'as in the preview')
  const undo = async () => {
    await server.ask('POST', `/${id}/undo`)
    t.match(await server.finished(id), { state: 'undone', kept: 0 })
  }
  return { rows, undo, results: [...new Set(rows.map(({ result }) => result))] }
}

t.test('holders come back from every format, once, and an undo removes them', async t => {
  const source = await startImportServer(t)
  await imported(t, source, fileOf(plan))
  t.strictSame(await entriesIn(source), plan)
  const target = await startImportServer(t)
  for (const format of ['json', 'csv', 'xlsx']) {
    const file = await exported(source, format)
    const { undo } = await imported(t, target, file)
    t.strictSame(await entriesIn(target), plan, format)
    t.strictSame((await imported(t, target, file)).results, ['same'], `${format}, again`)
    await undo()
    const left = target.gateway.store.reads.holderPage({}, { after: null, limit: 1 })
    t.strictSame(left, [], `${format}, undone`)
  }
})

t.test('a clash is a refused row with its reason, and changes nothing', async t => {
  const server = await startImportServer(t)
  await imported(t, server, fileOf(plan))
  const clash = (name: string, value: string) =>
    `The holder ${name} clashes with ${value}, which has the same holder or belongs to another user`
  const cases: [Entry, string, string][] = [
    [host(50, ['fw-2']), 'refused', clash('fw-2', '10.0.1.1')],
    [
      { entry: 'block', ...site, block: '10.0.9.0/28', holders: ['link'] },
      'refused',
      clash('link', '10.0.8.0/28'),
    ],
    [
      { entry: 'network', vrf, network: '10.0.2.0/24', holders: ['prod/lan'] },
      'refused',
      clash('prod/lan', '10.0.1.0/24'),
    ],
    [
      { entry: 'number', ...vlans, number: '31', holders: ['prod/lan'] },
      'refused',
      'The holder prod/lan has 30 already; release that before asking for another',
    ],
    [host(10, ['other']), 'refused', 'it is held by =1+1 here'],
    [{ entry: 'network', ...lan, holders: ['other'] }, 'refused', 'it is held by prod/lan here'],
    [
      { entry: 'number', ...vlans, number: '30', holders: ['other'] },
      'refused',
      'it is held by prod/lan here',
    ],
    [host(2, ['late']), 'left-out', 'it already exists: it does not get the holder late'],
    [host(51, ['a', 'b']), 'refused', 'only a shared address has several holders, and at most 64'],
    [host(52, ['']), 'refused', "'' is not a valid name of a holder"],
  ]
  const { rows } = await imported(t, server, fileOf(cases.map(([entry]) => entry)))
  t.strictSame(
    rows.map(({ result, reason }) => [result, reason]),
    cases.map(([, ...verdict]) => verdict),
  )
  t.ok(rows.every(row => row.reason_parts.every(({ code }) => code !== null)))
  t.strictSame(await entriesIn(server), plan)
  const twice = await imported(t, server, fileOf([host(60, ['new']), host(61, ['new'])]))
  t.match(twice.rows, [{ result: 'add' }, { reason: 'row 1 has its holder new too' }])
})

t.test('what was taken after the preview is not joined, and outlasts the undo', async t => {
  const server = await startImportServer(t)
  await imported(t, server, fileOf(plan))
  const entries = (first: number, name: string) => [
    { ...host(70, [name]), shared: true },
    host(70 + first, ['late']),
    { entry: 'network', vrf, network: `10.0.${first}.0/24`, holders: ['late'] },
    { entry: 'number', ...vlans, number: '40', holders: ['late'] },
  ]
  const { id } = (await server.ask('POST', '?name=file', fileOf(entries(2, 'mine')))).json
  await imported(t, server, fileOf(entries(3, 'theirs')))
  const before = await entriesIn(server)
  await server.ask('POST', `/${id}/apply`)
  await server.finished(id)
  t.match((await server.ask('GET', `/${id}/rows`)).json, [
    { result: 'refused' },
    { result: 'refused', reason: /10\.0\.1\.73/ },
    { result: 'refused', reason: /10\.0\.3\.0\/24/ },
    { result: 'same' },
  ])
  await server.ask('POST', `/${id}/undo`)
  await server.finished(id)
  t.strictSame(await entriesIn(server), before)
})

t.test("a NetBox's VRRP rows become the holders of one shared address", async t => {
  const server = await startImportServer(t)
  const row = (id: number, octet: number, role?: string, device?: string) => ({
    ...{ id, address: `10.0.1.${octet}/24`, ...(role && { role: { value: role } }) },
    ...(device && { assigned_object: { name: 'eth0', device: { name: device } } }),
  })
  const addresses = [
    ...[row(1, 1, 'vrrp', 'fw-1'), row(2, 1, 'vrrp', 'fw-2'), row(3, 1, 'vrrp')],
    ...[row(4, 2, 'carp', 'fw-1'), row(5, 2, 'vip', 'fw-3')],
    ...[row(6, 3, 'anycast', 'dns'), row(7, 4, undefined, 'a'), row(8, 4, undefined, 'b')],
    ...[1, 2].map(at => ({ ...row(8 + at, 0, 'anycast'), address: '192.0.2.53/32' })),
  ]
  const netbox = { 'ipam/prefixes': [{ prefix: lan.network }], 'ipam/ip-addresses': addresses }
  const file = JSON.stringify({ netbox })
  const { rows, undo } = await imported(t, server, file)
  t.strictSame(
    rows.map(({ result }) => result).join(' '),
    'add add same same add same add add refused add same',
  )
  t.equal(rows[2]?.reason, 'it is the holder netbox/fw-2/eth0 of the address in row 2')
  t.strictSame(
    (await entriesIn(server)).slice(2).map(({ holders, shared }) => [shared, holders]),
    [
      [true, ['netbox/fw-1/eth0', 'netbox/fw-2/eth0', 'netbox/3']],
      [true, ['netbox/fw-1/eth0/4', 'netbox/fw-3/eth0']],
      [undefined, undefined],
      [undefined, undefined],
      [true, ['netbox/9', 'netbox/10']],
    ],
  )
  t.strictSame((await imported(t, server, file)).results, ['same', 'refused'])
  await undo()
  t.strictSame(await entriesIn(server), [{ entry: 'vrf', vrf }])
})
