// Each filled cell of a file arrives, or its row or a note names it. CELL_SECONDS=120 generates tables that long.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { FileRefused } from '../../../src/import/refusal.js'
import { readDelimitedText } from '../../../src/import/tables/separated.js'
import { textOf } from '../../../src/import/tables/sheet.js'
import { readWorkbook } from '../../../src/import/tables/workbook.js'
import { decode } from '../../../src/import/text.js'
import { runs } from '../../support/depth.js'
import { t } from '../../support/tap.js'
import { type Entry, Importer, type Preview } from '../importer.js'
import { samples, samplesFolder } from '../samples.js'
import {
  csvOf,
  type GeneratedRow,
  type GeneratedTable,
  tables,
} from '../tables/generated-tables.js'

const seconds = Number(process.env.CELL_SECONDS ?? 0)
const isTimed = seconds > 0

const namesColumn = ({ notes }: Preview, title: string): boolean =>
  notes.some(
    note =>
      /^(?:Columns|Fields) that are left out: /.test(note) &&
      note.slice(0, -1).split(/[:,] /).includes(title),
  )

/** A row that is skipped is shown with its cells and the reason. */
const isSkipped = ({ rows }: Preview, row: number): boolean => {
  // A router that the row only names gets a row of its own.
  const own = rows.filter(one => one.row === row && !one.reason?.includes('names it as a gateway'))
  const subjects = own.some(({ type }) => type !== 'network' && type !== 'vrf')
    ? own.filter(({ type }) => type !== 'network')
    : own
  return subjects.some(({ result }) => result === 'left-out' || result === 'refused')
}

function isAt({ address, last_address: last = address }: Entry, ip: string): boolean {
  const numberOf = (text: unknown): number =>
    String(text)
      .split('.')
      .reduce((sum, octet) => 256 * sum + Number(octet), 0)
  return numberOf(address) <= numberOf(ip) && numberOf(ip) <= numberOf(last)
}

function checkRow(
  { subnet, octet, cells }: GeneratedRow,
  row: number,
  preview: Preview,
  entries: readonly Entry[],
): void {
  const start = subnet.replace(/0\/27$/, '')
  const count = cells['First IP'] || cells.IP?.includes('-') ? 3 : cells.IP ? 1 : 0
  const ips = Array.from({ length: count }, (_, at) => `${start}${octet + at}`)
  const networks = entries.filter(
    one => one.entry === 'network' && String(one.network).startsWith(start),
  )
  if (cells.Subnet)
    assert(
      networks.some(({ network }) => network === subnet),
      `${subnet} is not made`,
    )
  if (isSkipped(preview, row)) return
  for (const ip of [...ips, ...(cells.Gateway ? [cells.Gateway] : [])])
    assert(
      entries.some(one => one.gateway === ip || isAt(one, ip)),
      `${ip} stays free`,
    )
  const own = entries.filter(
    one => ips.some(ip => isAt(one, ip)) || String(one.number) === cells.VLAN,
  )
  const reasons = preview.rows.filter(one => one.row === row).map(({ reason }) => reason)
  const seen = JSON.stringify([own, networks, reasons]).toLowerCase()
  const isGateway = networks.some(({ gateway }) => ips.includes(String(gateway)))
  const storedAs: { [text: string]: string } = {
    used: '',
    reserved: isGateway ? '' : 'reserv',
    '255.255.255.224': subnet,
  }
  const differs = (title: string): boolean =>
    new RegExp(`differ in [^;]*${title.replace(' ', '_')}`, 'i').test(reasons.join(';'))
  for (const [title, text] of Object.entries(cells))
    if (!differs(title) && !title.endsWith('IP') && !namesColumn(preview, title))
      assert(
        seen.includes(storedAs[text] ?? text.toLowerCase()) || seen.includes(`'${text}'`),
        `row ${row} loses its ${title}`,
      )
}

t.test('in generated tables, and nothing that they show in use stays free', async t => {
  const importer = await Importer.start(t)
  const empty = await importer.entries()
  let count = 0
  const holds = async (table: GeneratedTable): Promise<void> => {
    count++
    const file = csvOf(table)
    if (table.existing !== null) importer.import(`Subnet\n${table.existing}`)
    const preview = importer.import(file)
    const entries = await importer.entries()
    const again = importer
      .preview(file)
      .rows.filter(({ result }) => result === 'add' || result === 'change')
    importer.undo()
    if (table.existing !== null) await deleteNetworks(importer)
    for (const [at, row] of table.rows.entries())
      if (Object.values(row.cells).some(Boolean)) checkRow(row, at + 2, preview, entries)
    assert.deepEqual(again, [], 'a second import changes something')
    assert.deepEqual(await importer.entries(), empty, 'the undo leaves something')
  }
  const shown = tables.map(table => ({
    ...table,
    [fc.toStringMethod]: () => `${table.existing}\n${csvOf(table)}\n`,
  }))
  await fc.assert(fc.property(shown, holds), {
    ...runs(300),
    ...(isTimed && { numRuns: Number.MAX_SAFE_INTEGER }),
    noDefaultPlugins: true,
    plugins: [
      fc.defaultReporter({ includeErrorInReport: true }),
      ...(isTimed ? [fc.interruptAfterTimeLimit(seconds * 1000)] : []),
    ],
  })
  t.pass(`${count} tables`)
})

async function deleteNetworks({ harness }: Importer): Promise<void> {
  const [first] = (await harness.call('GET', '/api/v1/networks')).json
  await harness.call('DELETE', `/api/v1/networks/${first.id}`)
}

/** A file in which one value is `MARK`. `titles` may name its column or key. */
type Marked = { readonly file: string; readonly row: number; readonly titles: readonly string[] }
const MARK = 'zq7mark'

function markedFiles(name: string, bytes: Buffer): Marked[] {
  if (name.endsWith('.json')) {
    const text = bytes.toString()
    const keysOf = (before: string): string[] =>
      [...before.matchAll(/^ {12}"(\w+)":/gm)].slice(-1).map(([, key = '']) => key)
    return [...text.matchAll(/(?<=": ")[^"]+/g)].map(({ 0: value, index }) => ({
      file: text.slice(0, index) + MARK + text.slice(index + value.length),
      row: 0,
      titles: keysOf(text.slice(0, index)),
    }))
  }
  const sheets = /\.xlsx?$/.test(name)
    ? readWorkbook(bytes)
    : name.endsWith('.csv')
      ? [readDelimitedText(decode(bytes, null).text)]
      : []
  return sheets.flatMap(({ rows }) =>
    markedTables(
      [...rows].map(({ cells }) => cells.map(cell => textOf(cell).replaceAll('\n', ' '))),
    ),
  )
}

function markedTables(grid: readonly string[][]): Marked[] {
  const lineOf = (cells: readonly string[]): string =>
    cells.map(text => `"${text.replaceAll('"', '""')}"`).join()
  const isData = (cells: readonly string[]): boolean =>
    cells.filter(Boolean).length > 1 && /\d\.\d+\.\d+\.\d|::/.test(cells.join())
  return grid.flatMap((cells, at) =>
    (isData(cells) ? cells : []).map((_, column) => ({
      file: grid.with(at, cells.with(column, MARK)).map(lineOf).join('\n'),
      row: at + 1,
      titles: [`column ${column + 1}`, ...grid.slice(0, at).flatMap(above => above[column] || [])],
    })),
  )
}

t.test(
  'in the samples, whichever cell is changed',
  { skip: samplesFolder === null && 'the sample files are not available' },
  async t => {
    const importer = await Importer.start(t)
    const all = Object.keys(samples).flatMap(name =>
      markedFiles(name, readFileSync(join(samplesFolder ?? '', name))).map(one => ({
        name,
        ...one,
      })),
    )
    const [order = []] = await fc.sample(fc.shuffledSubarray(all, { minLength: all.length }), {
      ...runs(),
      numRuns: 1,
    })
    const isLost = ({ file, row, titles }: Marked): boolean => {
      try {
        const preview = importer.preview(file)
        const told = JSON.stringify([
          preview.notes,
          preview.rows.map(({ value, reason }) => [value, reason]),
          Array.from({ length: preview.parts.count }, (_, part) => preview.parts.stepsOf(part)),
        ])
        return !(
          told.includes(MARK) ||
          told.includes(`unread ${row}:`) ||
          isSkipped(preview, row) ||
          titles.some(title => namesColumn(preview, title))
        )
      } catch (error) {
        if (error instanceof FileRefused) return false
        throw error
      }
    }
    const tried = order.slice(0, runs(all.length).numRuns)
    t.same(
      tried
        .filter(isLost)
        .map(({ name, row, titles }) => `${name}, row ${row}: ${titles.slice(0, 2)}`),
      [],
      `${tried.length} cells`,
    )
  },
)
