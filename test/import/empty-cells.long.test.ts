// Tests when an empty cell of our own format clears its field: scripts for releases before 1.3.0 count on it to stay.
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import xlsx from 'node-xlsx'
import type { Test } from 'tap'
import { noChoices } from '../../src/import/choices.js'
import { ipam } from '../support/command-line.js'
import { startImportServer } from '../support/import-server.js'
import { t } from '../support/tap.js'
import { type Entry, Importer } from './importer.js'

const overwrite = { existing: 'overwrite' } as const
const clearEmpty = { ...noChoices, clearEmpty: true }
const vrf = 'default'
const network = { entry: 'network', vrf, network: '10.1.0.0/24' }
const host = { ...network, entry: 'address', address: '10.1.0.10' }
const vlans = { entry: 'pool', pool: 'depot', kind: 'vlan', number: 10, last_number: 19 }
const vlan = { entry: 'number', pool: 'depot', kind: 'vlan', number: '10' }
const zone = { entry: 'zone', vrf, zone: 'a.test' }
const record = { ...zone, entry: 'record', name: 'x.a.test', type: 'TXT', data: 'x' }
const pool = { ...network, entry: 'pool', kind: 'ip', pool: 'links', network: '10.2.0.0/24' }

/** The fields that find each entry, and those that it has besides. */
const plan: readonly (readonly [key: Entry, fields: Entry])[] = [
  [vlans, { description: 'Depot' }],
  [vlan, { name: 'office', tags: ['lan'] }],
  [network, { gateway: '10.1.0.1', vlan: 10, vlan_pool: 'depot', hold_hours: 5 }],
  [{ ...network, network: pool.network }, { location: 'Hall' }],
  [pool, { strategy: 'last' }],
  [host, { hostname: 'db', mac: '02:00:00:00:00:01', tags: ['a'], custom_fields: { rack: 1 } }],
  [zone, { ttl: 900, secondaries: ['10.9.0.1'], contact: 'ann.a.test' }],
  [record, { ttl: 30 }],
]

const jsonOf = (...entries: Entry[]): string => JSON.stringify({ revision: 1, entries })

function tableOf(...entries: Entry[]): string[][] {
  const header = [...new Set(entries.flatMap(Object.keys))]
  return [header, ...entries.map(entry => header.map(name => String(entry[name] ?? '')))]
}

const csvOf = (...entries: Entry[]): string => `${tableOf(...entries).join('\n')}\n`

/** With a sheet for each entry. */
function workbookOf(...entries: Entry[]): Buffer {
  return xlsx.build(entries.map((one, at) => ({ name: `S${at}`, data: tableOf(one), options: {} })))
}

async function havingPlan(t: Test): Promise<Importer> {
  const importer = await Importer.start(t)
  const { rows } = importer.import(jsonOf(...plan.map(([key, fields]) => ({ ...key, ...fields }))))
  t.same([...new Set(rows.map(({ result }) => result))], ['add'])
  return importer
}

t.test('under the columns of older releases, every field stays and the row says so', async t => {
  const importer = await havingPlan(t)
  const before = await importer.entries()
  const emptied = plan.map(([key, fields]) => ({
    ...key,
    ...Object.fromEntries(Object.keys(fields).map(name => [name, ''])),
  }))
  for (const fileOf of [csvOf, jsonOf, workbookOf]) {
    const { rows } = importer.import(fileOf(...emptied), overwrite)
    t.equal(rows.length, plan.length)
    for (const { value, reason } of rows)
      t.match(reason, /empty in the file.*--clear-empty/, `${fileOf.name}: ${value}`)
    t.strictSame(await importer.entries(), before, fileOf.name)
  }
})

t.test('a filled cell is applied beside them, and a list loses nothing', async t => {
  const importer = await havingPlan(t)
  const edit = { ...host, hostname: '', description: 'Data', tags: 'b', custom_fields: '{"u":2}' }
  importer.import(
    workbookOf(edit, { ...network, hold_hours: 0, vlan: 77, vlan_pool: '' }),
    overwrite,
  )
  const [edited] = await importer.entries('&entries=address')
  t.has(edited, { hostname: 'db', description: 'Data', custom_fields: { rack: 1, u: 2 } })
  t.strictSame(edited?.tags, ['a', 'b'])
  const [renumbered] = await importer.entries('&entries=network')
  t.strictSame(renumbered, { ...network, gateway: '10.1.0.1', vlan: 77 })
})

t.test('a later column, a null or the choice clears', async t => {
  const importer = await havingPlan(t)
  const emptied = { ...network, gateway: '' }
  const later = { ...host, nat_inside: '' }
  for (const [name, file, choices] of [
    ['a column', csvOf(emptied, { entry: 'vrf', vrf, nat_inside: '' }), noChoices],
    ['a column of another sheet', workbookOf(emptied, later), noChoices],
    ['a key of another entry', jsonOf(emptied, later), noChoices],
    ['null', jsonOf({ ...network, gateway: null, hold_hours: '' }), noChoices],
    ['the choice', csvOf(emptied), clearEmpty],
  ] as const) {
    const [row] = importer.preview(file, overwrite, choices).rows
    t.strictSame(row?.changes[0], { field: 'gateway', from: '10.1.0.1', to: '' }, name)
    if (name === 'null') t.equal(row?.changes.length, 1, 'and only its own field')
  }
  importer.import(csvOf({ ...host, tags: 'b', custom_fields: '' }), overwrite, clearEmpty)
  t.strictSame(await importer.entries('&entries=address'), [
    { ...host, hostname: 'db', mac: '02:00:00:00:00:01', tags: ['b'] },
  ])
})

t.test('the command line has the choice', async t => {
  const { harness } = await startImportServer(t)
  const cli = (...args: string[]) => ipam(args, { IPAM_SERVER: harness.url })
  await cli('network', 'add', network.network, '--gateway', '10.1.0.1')
  const file = join(t.testdir(), 'plan.csv')
  writeFileSync(file, csvOf({ ...network, gateway: '' }))
  const preview = ['import', file, '--existing', 'overwrite', '--dry-run']
  t.match(await cli(...preview), { code: 0, out: /left-out.*--clear-empty/ })
  t.match(await cli(...preview, '--clear-empty'), { code: 0, out: /gateway: empty instead of/ })
})
