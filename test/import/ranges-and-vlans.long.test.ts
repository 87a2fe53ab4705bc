// Exports and imports of named ranges, addresses outside networks, `all_usable`, VLANs and reservations' details.

import type { Test } from 'tap'
import { jobSubmitContext } from '../../src/effects/job-commands.js'
import type { Command } from '../../src/ledger/index.js'
import { netboxForms, netboxImportErrors } from '../export/netbox-form.js'
import { entriesOfExport } from '../support/export-entries.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'

type Server = Awaited<ReturnType<typeof startImportServer>>
type Entry = { readonly entry: string; readonly [field: string]: unknown }
type Row = { readonly value: string; readonly result: string; readonly reason: string | null }

const vrf = 'default'
const lan = { vrf, network: '10.0.0.0/24' }
const vlanPool = (pool: string) => ({
  entry: 'pool',
  pool,
  kind: 'vlan',
  number: 1,
  last_number: 99,
  administrator: pool,
})
const printers = {
  entry: 'named-range',
  ...lan,
  address: '10.0.0.20',
  last_address: '10.0.0.49',
  name: 'printers',
}
const outsideHost = {
  entry: 'address',
  vrf,
  address: '192.0.2.0',
  hostname: 'far',
  mac: '02:00:00:00:00:03',
  outside: true,
}
const outsideRange = {
  entry: 'named-range',
  vrf,
  address: '198.51.100.200',
  last_address: '198.51.101.9',
  outside: true,
}
/** In the order of an export. */
const plan: readonly Entry[] = [
  { entry: 'vrf', vrf },
  { entry: 'network', ...lan, gateway: '10.0.0.1', vlan: 30, all_usable: true, vlan_pool: 'west' },
  { ...printers, description: 'Hall', tags: ['a'], custom_fields: { floor: 2 } },
  { entry: 'address', ...lan, address: '10.0.0.0' },
  { entry: 'address', ...lan, address: '10.0.0.1', hostname: 'gw', mac: '02:00:00:00:00:01' },
  { entry: 'address', ...lan, address: '10.0.0.21', hostname: 'printer-1' },
  {
    entry: 'range',
    ...lan,
    address: '10.0.0.200',
    last_address: '10.0.0.255',
    custom_fields: { ip_range: true },
  },
  { entry: 'network', vrf, network: '10.0.1.0/24', vlan: 30 },
  outsideRange,
  outsideHost,
  { entry: 'address', vrf, address: '2001:db8::1', outside: true },
  {
    ...{ entry: 'reservation', ...lan, address: '10.0.0.9', owner: 'system', description: 'soon' },
    ...{ hostname: 'db', mac: '02:00:00:00:00:02', host_owner: 'Ann', host_description: 'Main' },
    ...{ tags: ['b'], custom_fields: { rack: 4 } },
  },
  vlanPool('east'),
  { entry: 'number', pool: 'east', kind: 'vlan', number: '30' },
  vlanPool('west'),
  { entry: 'number', pool: 'west', kind: 'vlan', number: '30' },
]

const fileOf = (entries: readonly Entry[]) => JSON.stringify({ revision: 1, entries })

async function exported({ harness }: Server, query: string): Promise<string> {
  return (await fetch(`${harness.url}/api/v1/export?${query}`)).text()
}

async function entriesIn(server: Server, query = ''): Promise<readonly Entry[]> {
  return entriesOfExport(await exported(server, `format=json&${query}`))
}

/** Applies the file, and checks that every row went as the preview said. */
async function imported(t: Test, server: Server, file: string, query = '') {
  const { json, status } = await server.ask('POST', `?name=file&${query}`, file)
  t.equal(status, 201, JSON.stringify(json).slice(0, 200))
  const rows: Row[] = (await server.ask('GET', `/${json.id}/rows`)).json
  await server.ask('POST', `/${json.id}/apply`)
  await server.finished(json.id)
  t.strictSame((await server.ask('GET', `/${json.id}/rows`)).json, rows, 'as in the preview')
  const undo = async () => {
    await server.ask('POST', `/${json.id}/undo`)
    t.match(await server.finished(json.id), { state: 'undone', kept: 0 })
  }
  return { rows, undo }
}

async function serverWith(t: Test, entries: readonly Entry[]): Promise<Server> {
  const server = await startImportServer(t)
  await imported(t, server, fileOf(entries))
  return server
}

async function run(t: Test, { gateway }: Server, command: Command): Promise<void> {
  t.match(await gateway.submit(command, jobSubmitContext), { ok: true }, command.type)
}

t.test('they round-trip, are `same` the second time, and are undone', async t => {
  const first = await serverWith(t, plan)
  t.strictSame(await entriesIn(first), plan)
  for (const format of ['json', 'csv', 'xlsx']) {
    const response = await fetch(`${first.harness.url}/api/v1/export?format=${format}`)
    const file = new Uint8Array(await response.arrayBuffer()) as unknown as string
    const second = await startImportServer(t)
    const { undo } = await imported(t, second, file)
    t.strictSame(await entriesIn(second), plan, format)
    const { rows } = await imported(t, second, file)
    t.strictSame(
      rows.map(row => row.result),
      plan.map(() => 'same'),
      format,
    )
    await undo()
    t.strictSame(await entriesIn(second), [{ entry: 'vrf', vrf }], format)
  }
  t.strictSame(await entriesIn(first, 'network=192.0.0.0/8'), [outsideHost])
  t.match(await entriesIn(first, 'q=printers'), { length: 1, 0: printers })
})

t.test("other programs' formats have what they can express", async t => {
  const server = await serverWith(t, plan)
  const netbox = { vrfs: new Set<string>(), taken: new Set<string>() }
  for (const format of Object.keys(netboxForms))
    t.same(netboxImportErrors(format, await exported(server, `format=${format}`), netbox), [])
  const expected = {
    hosts: /^192.0.2.0\tfar$/m,
    'zone&domain=example.com': /^far\tIN A\t192.0.2.0$/m,
    'reverse-zone&network=192.0.2.0/24': /^0\tIN PTR\tfar\.$/m,
    dnsmasq: /,192.0.2.0,far$/m,
    dhcpd: /fixed-address 192.0.2.0;/,
    'netbox-prefixes': /,true,west,30\r\n10.0.1.0\/24,active,,,,false,Without a pool,30/,
    'netbox-ip-addresses': /192.0.2.0\/32,.*2001:db8::1\/128,/s,
    'netbox-ip-ranges':
      /10.0.0.20\/24,10.0.0.49\/24.*Name: printers.*10.0.0.200\/24.*198.51.100.200\/32/s,
  }
  for (const [format, pattern] of Object.entries(expected))
    t.match(await exported(server, `format=${format}`), pattern, format)
  t.match(JSON.parse(await exported(server, 'format=kea')).Dhcp4.subnet4, {
    length: 1,
    0: { subnet: lan.network },
  })
})

t.test('the preview refuses what the ledger would', async t => {
  const server = await serverWith(t, plan)
  const range = (address: string, last: string) => ({
    entry: 'named-range',
    address,
    last_address: last,
    outside: true,
  })
  const cases: readonly (readonly [Entry, RegExp])[] = [
    [{ entry: 'network', network: '10.0.0.32/27' }, /range 10.0.0.20-10.0.0.49 .* in the way/],
    [{ entry: 'network', network: '198.51.100.0/24' }, /range 198.51.100.200-.* in the way/],
    [{ entry: 'address', address: '198.51.100.7' }, /198.51.100.0\/24 cannot be made/],
    [{ entry: 'network', network: '192.0.2.0/24' }, /192.0.2.0 would be its network address/],
    [{ entry: 'address', address: '10.0.1.255' }, /broadcast/],
    [range('10.0.0.40', '10.0.0.60'), /range 10.0.0.20-10.0.0.49 .* in the way/],
    [range('10.0.1.200', '10.0.2.9'), /is not in 10.0.1.0\/24/],
    [range('9.255.255.0', '10.0.0.5'), /10.0.0.0\/24\) is in the way/],
    [range('10.0.1.9', '10.0.1.2'), /does not come after/],
    [{ entry: 'network', network: '10.7.0.0/24', all_usable: 'maybe' }, /true or false/],
  ]
  const { rows } = await imported(t, server, fileOf(cases.map(([entry]) => entry)))
  t.match(
    rows,
    cases.map(([, reason]) => ({ result: 'refused', reason })),
  )
  t.strictSame(await entriesIn(server), plan)
})

t.test('what exists is filled in, and the undo takes that back', async t => {
  const server = await serverWith(t, plan)
  const table = await imported(t, server, 'IP,Description\n192.0.2.0,Far away\n10.0.0.1,Router\n')
  t.match(
    table.rows,
    { length: 2, 0: { result: 'change' }, 1: { result: 'change' } },
    'no network is made',
  )
  await table.undo()
  const other = { vrf, network: '10.0.1.0/24' }
  const changes = [
    { entry: 'network', ...lan, vlan: 31 },
    { ...printers, name: 'scanners' },
    { entry: 'network', ...other, vlan: 30, all_usable: true, vlan_pool: 'east' },
    { entry: 'address', ...other, address: '10.0.1.255' },
  ]
  const { undo } = await imported(t, server, fileOf(changes), 'existing=overwrite')
  t.match(await entriesIn(server, 'entries=network,named-range'), [
    { vlan: 31, vlan_pool: undefined },
    changes[1],
    changes[2],
  ])
  await undo()
  t.strictSame(await entriesIn(server), plan)
  const around = [
    { entry: 'network', network: '2001:db8::/64' },
    { entry: 'address', address: '2001:db8::1' },
  ]
  t.match((await imported(t, server, fileOf(around))).rows, [{ result: 'add' }, { result: 'same' }])
})

t.test("a NetBox's prefix gets its own VLAN, or else the bare number", async t => {
  const vlans = [
    { id: 1, vid: 100, name: 'users', site: { slug: 'a' } },
    { id: 2, vid: 100, name: 'users', site: { slug: 'b' } },
    { id: 3, vid: 100, name: 'users', group: { name: 'Campus' } },
  ]
  const prefixes = [1, 2, 3, 4].map(id => ({
    prefix: `10.0.${id}.0/24`,
    vlan: { id, vid: 100, name: 'users' },
  }))
  const links = async (server: Server) =>
    (await entriesIn(server, 'entries=network')).map(one => [one.vlan, one.vlan_pool])
  const expected = [
    [100, 'vlans'],
    [100, undefined],
    [100, 'Campus'],
    [100, undefined],
  ]
  const fromApi = await startImportServer(t)
  await imported(
    t,
    fromApi,
    JSON.stringify({ netbox: { 'ipam/prefixes': prefixes, 'ipam/vlans': vlans } }),
  )
  t.strictSame(await links(fromApi), [[100, 'vlans-a'], [100, 'vlans-b'], ...expected.slice(2)])
  const fromCsv = await startImportServer(t)
  await imported(t, fromCsv, 'VID,Name,Site,Group\n100,users,A,\n100,users,B,\n100,users,,Campus\n')
  const lines = [
    '10.0.1.0/24,A,users (100),',
    '10.0.2.0/24,B,users (100),',
    '10.0.3.0/24,,100,Campus',
    '10.0.4.0/24,A,100,',
  ]
  await imported(t, fromCsv, ['Prefix,Site,VLAN,VLAN Group', ...lines].join('\n'))
  t.strictSame(await links(fromCsv), expected)
})

t.test('the preview applies required custom fields as the import does', async t => {
  const server = await serverWith(t, [{ entry: 'network', ...lan }])
  for (const entityType of ['ip', 'subnet'] as const) {
    const definition = {
      entityType,
      fieldName: 'rack',
      fieldType: 'number',
      isRequired: true,
    } as const
    await run(t, server, { type: 'custom-field.create', ...definition, fieldOptions: null })
  }
  const fields = [{}, { unit: 1 }, { rack: 1 }]
  const entries = fields.flatMap((custom_fields, at) => [
    { entry: 'network', network: `10.1.${at}.0/24`, custom_fields },
    { entry: 'address', address: `10.0.0.${at + 1}`, custom_fields },
  ])
  const results = [
    { result: 'add', reason: 'it is imported without the required field rack' },
    { result: 'refused', reason: /custom_fields.rack: is required/ },
    { result: 'add', reason: null },
  ]
  t.match(
    (await imported(t, server, fileOf(entries))).rows,
    results.flatMap(row => [row, row]),
  )
})
