// Tests the import of this cluster's own export after the file, the cluster or both have changed.

import type { Test } from 'tap'
import { possibleMoments } from '../../src/import/cells/date-cell.js'
import { isReformatted } from '../../src/import/cells/reformatted.js'
import { noChoices } from '../../src/import/choices.js'
import { mergeModes } from '../../src/import/index.js'
import type { Command } from '../../src/ledger/index.js'
import { t } from '../support/tap.js'
import { type Entry, Importer, type Preview } from './importer.js'

const overwrite = { existing: 'overwrite' } as const
const here = { ...noChoices, clusterUuid: 'c-1' }
const vrf = 'lab'
const network = '10.51.0.0/24'
const region = { vrf: 'default', network: '10.52.0.0/24' }
const zone = 'lab.example'

function fileOf(entries: readonly Entry[]): string {
  return JSON.stringify({ revision: 1, entries })
}

function host(last: number, fields: Entry = {}): Entry {
  return { entry: 'address', vrf, network, address: `10.51.0.${last}`, ...fields }
}

function resultsOf({ rows }: Preview): string[] {
  return [...new Set(rows.map(({ result }) => result))]
}

function said({ rows }: Preview): string[] {
  return rows.map(({ result, reason }) => `${result}: ${reason ?? ''}`)
}

async function having(t: Test, ...entries: Entry[]): Promise<Importer> {
  const importer = await Importer.start(t)
  importer.import(fileOf(entries))
  return importer
}

/** Releases the allocations with these ids, as another user would after the export. */
function release({ harness }: Importer, ...ids: number[]): void {
  for (const id of ids) {
    const command: Command = { type: 'allocation.release', id, ifRevision: null }
    harness.gateway.apply(command)
  }
}

const everyKind: Entry[] = [
  { entry: 'vrf', vrf },
  { entry: 'network', vrf, network, tags: ['tenant=birch', 'lan'] },
  { entry: 'network', ...region },
  { entry: 'region', ...region, name: 'north' },
  { entry: 'pool', kind: 'ip', pool: 'blocks', ...region },
  host(5, { hostname: 'web', custom_fields: { rack: 4, aisle: 'b' } }),
  host(20, { entry: 'range', last_address: '10.51.0.29' }),
  host(30, { entry: 'named-range', last_address: '10.51.0.39' }),
  { entry: 'block', vrf, network, block: '10.51.0.64/28' },
  host(9, { entry: 'reservation', owner: 'system' }),
  { entry: 'pool', pool: 'depot', kind: 'vlan', number: 10, last_number: 19 },
  { entry: 'number', pool: 'depot', kind: 'vlan', number: '10' },
  { entry: 'zone', vrf, zone, networks: [network], ns: ['ns.example.com'] },
  { entry: 'record', zone, name: `note.${zone}`, type: 'TXT', data: 'hello' },
  { entry: 'tag', name: 'tenant=birch' },
  { entry: 'field', applies_to: 'ip', name: 'shelf', type: 'text' },
]

/** Sets one field of each entry to a value that depends on `n`. */
function edited(entries: readonly Entry[], n: number): Entry[] {
  const text = `text ${n}`
  const edits: { [kind: string]: Entry } = {
    region: { owner: text },
    zone: { ttl: 100 * n },
    record: { ttl: 1000 * n },
    field: { title: text },
  }
  return entries.map(entry => ({ ...entry, ...(edits[`${entry.entry}`] ?? { description: text }) }))
}

t.test('every kind of row is applied once, and never over a later change', async t => {
  const importer = await having(t, ...everyKind)
  const [before, exported] = [await importer.entries(), await importer.stampedEntries()]
  t.same(resultsOf(importer.preview(fileOf(exported), overwrite, here)), ['same'])

  const file = fileOf(edited(exported, 1))
  t.same(resultsOf(importer.import(file, overwrite, here)), ['change'])
  t.strictSame(await importer.entries(), edited(before, 1))
  t.same(resultsOf(importer.preview(file, overwrite, here)), ['same'], 'a second import')

  for (const existing of mergeModes) {
    const untouched = importer.preview(fileOf(exported), { existing }, here)
    const stale = importer.preview(fileOf(edited(exported, 2)), { existing }, here)
    t.same([resultsOf(untouched), resultsOf(stale)], [['left-out'], ['refused']], existing)
  }
  importer.undo()
  t.strictSame(await importer.entries(), before)
})

t.test('a change between the preview and its application is kept', async t => {
  const importer = await having(t, ...everyKind)
  const before = await importer.entries()
  const preview = importer.preview(
    fileOf(edited(await importer.stampedEntries(), 1)),
    overwrite,
    here,
  )
  importer.import(fileOf(edited(before, 2)), overwrite)
  importer.apply(preview)
  t.strictSame(await importer.entries(), edited(before, 2))
})

t.test('a released host does not return, and its successor stays as it is', async t => {
  const importer = await having(t, host(1, { hostname: 'old' }), host(2, { hostname: 'retired' }))
  const exported = await importer.stampedEntries('&entries=address')
  release(importer, 1, 2)
  importer.import(fileOf([host(1, { hostname: 'old' })]))
  const gone = 'it has been released, deleted or replaced since the export'
  const untouched = `left-out: the row was not edited; ${gone}`
  const refused = `refused: ${gone}; export it again and repeat the edit, or restore from the file (--restore)`
  for (const existing of mergeModes) {
    const previewOf = (entries: Entry[]): string[] =>
      said(importer.preview(fileOf(entries), { existing }, here))
    t.same(previewOf(exported), [untouched, untouched])
    t.same(previewOf(edited(exported, 1)), [refused, refused])
  }

  const elsewhere = { ...noChoices, clusterUuid: 'c-2' }
  t.same(resultsOf(importer.preview(fileOf(exported), {}, elsewhere)), ['same', 'add'])
  const upload = async (query: string): Promise<object> => {
    const file = fileOf(edited(exported, 1))
    return (await importer.harness.call('POST', `/api/v1/imports${query}`, file)).json.summary
  }
  t.has(await upload(''), { add: 0, change: 0, refused: 2 })
  t.has(await upload('?restore=true'), { add: 1, change: 1, refused: 0 })
})

t.test('an added or copied row only adds', async t => {
  const importer = await having(t, host(1, { hostname: 'web' }))
  const [exported = {}] = await importer.stampedEntries('&entries=address')
  importer.import(fileOf([host(3, { owner: 'Ann' }), host(5, { owner: 'Bob' })]))
  const copy = (last: number): Entry => ({
    ...exported,
    ...host(last, { hostname: `web-${last}` }),
  })
  const file = fileOf([copy(2), copy(3), host(4), host(5, { hostname: 'db' }), exported])
  const results = (): string[] => importer.import(file, overwrite, here).rows.map(row => row.result)
  t.same(results(), ['add', 'refused', 'add', 'refused', 'same'])
  t.same(results(), ['same', 'refused', 'same', 'refused', 'same'])
})

t.test('an edit is applied although the same file moves its host into a new subnet', async t => {
  const importer = await having(t, host(1))
  const exported = await importer.stampedEntries('&entries=address')
  const subnet = { entry: 'network', vrf, network: '10.51.0.0/25' }
  importer.import(fileOf([subnet, ...edited(exported, 1)]), overwrite, here)
  t.strictSame(await importer.entries('&entries=address'), [
    host(1, { network: subnet.network, description: 'text 1', custom_fields: { mask_length: 24 } }),
  ])
})

t.test('removed columns and what a spreadsheet rewrites are not edits', async t => {
  const fields = { description: '007', owner: 'Ann', tags: ['site=a', 'b'], shared: true }
  const importer = await having(t, host(1, fields), host(2, fields), host(3, fields))
  const stamps = (await importer.stampedEntries('&entries=address')).map(one => one.export_stamp)
  release(importer, 3)
  const csv = [
    'Entry;Export Stamp;Address;Description;Shared;Tags;Host Details',
    `address;${stamps[2]};10.51.0.3;007;TRUE;site=a, b;`,
    `address;${stamps[1]};10.51.0.2;7;TRUE;site=a, b;`,
    `address;${stamps[0]};10.51.0.1;7;TRUE;;`,
  ].join('\n')
  t.match(said(importer.preview(csv, overwrite, here))[0], /^refused: it has no VRF/)
  const { rows } = importer.import(csv, { ...overwrite, vrf }, here)
  t.same(
    rows.map(({ result }) => result),
    ['left-out', 'left-out', 'change'],
  )
  const { tags: _, ...untagged } = fields
  t.strictSame(await importer.entries('&entries=address'), [host(1, untagged), host(2, fields)])
})

t.test('a rewritten number or date is told from an edit', async t => {
  const isRewritten = (exported: string, text: string): boolean =>
    isReformatted(exported, { text, moments: possibleMoments(text) })
  const rewritten = [
    ['1.10', '1.1'],
    ['1.10', '1,1'],
    ['123456789012345678', '1.23457E+17'],
    ['2031-02-03', '2/3/2031'],
    ['2031-02-03T04:05:06Z', '03.02.2031 04:05'],
    ['2031-02-03T00:00:00Z', '2031-02-03'],
  ]
  const edits = [
    ['7', '007'],
    ['1.1', '1.10'],
    ['1000001', '1000002'],
    ['2031-02-03', '2031-03-02'],
    ['never', 'permanent'],
  ]
  for (const [exported = '', cell = ''] of rewritten) t.ok(isRewritten(exported, cell), cell)
  for (const [exported = '', cell = ''] of edits) t.notOk(isRewritten(exported, cell), cell)
})

t.test('a stamp keeps its form, because files outlive a release', async t => {
  const importer = await having(t, host(1, { hostname: 'web', tags: ['a'] }))
  const [exported] = await importer.stampedEntries('&entries=address')
  t.equal(exported?.export_stamp, 'mq5dr-1-akDtRXbdiGtucDrMk6dD8X9rko7F5k')
})
