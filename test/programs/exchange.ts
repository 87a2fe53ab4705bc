// Feeds a node the exports of both builds: whole, and with cells left empty.
import { until } from '../system/until.js'
import { type Row, rowsOf, Table } from './output.js'
import type { Site } from './site.js'

export type Exports = { readonly [Format in 'csv' | 'json' | 'xlsx']: Buffer }

/** What an entry is found by. All other cells can be left empty. */
const KEY_COLUMN =
  /^(entry|vrf|network|address|last_address|block|pool|kind|number|last_number|administrator|format|name|zone|type|data|applies_to|outside)$/
/** A script writes only the columns that it knows. */
const SCRIPT_COLUMN = /^(entry|vrf|network|address|hostname|mac|owner|gateway|tags|description)$/

export async function readExports(site: Site): Promise<Exports> {
  const read = async (format: string) =>
    (await site.send('admin', `GET /api/v1/export?format=${format}`)).bytes
  return { csv: await read('csv'), json: await read('json'), xlsx: await read('xlsx') }
}

/** The whole plan by kind of entry. It is read as CSV, where a field that is not set has a cell too. */
export async function noteState(site: Site, step: string): Promise<void> {
  const { text } = await site.send('admin', 'GET /api/v1/export?format=csv')
  const kinds: { [kind: string]: Row[] } = { network: [], address: [] }
  for (const row of new Table(text).rows) {
    const kind = String(row.entry)
    kinds[kind] = [...(kinds[kind] ?? []), row]
  }
  site.transcript.note(`the state after ${step}`, kinds)
}

/** Each import is undone, so that the next finds the node as it was. @param whose 'old' or 'new' */
export async function feedExports(site: Site, whose: string, files: Exports): Promise<void> {
  for (const [format, file] of Object.entries(files)) {
    const undoWhole = await runImport(
      site,
      `the ${whose} export as ${format}`,
      `plan.${format}`,
      file,
    )
    if (format === 'csv')
      for (const [how, edited] of Object.entries(editsOf(file.toString()))) {
        const query = 'plan.csv&existing=overwrite'
        const undoEdit = await runImport(site, `the ${whose} export ${how}`, query, edited)
        await undoEdit()
      }
    await undoWhole()
  }
}

function editsOf(csv: string): { readonly [how: string]: string } {
  const [header = [], ...rows] = rowsOf(csv)
  const emptied = (row: readonly string[], column: string) => {
    if (column === 'description') return 'Edited'
    return KEY_COLUMN.test(column) ? (row[header.indexOf(column)] ?? '') : ''
  }
  const fileOf = (columns: readonly string[], chosen: readonly string[][]) =>
    [columns, ...chosen.map(row => columns.map(column => emptied(row, column)))]
      .map(cells => `${cells.map(quoted).join(',')}\n`)
      .join('')
  return {
    'with empty cells': fileOf(header, rows),
    'with empty cells in few columns': fileOf(
      header.filter(column => SCRIPT_COLUMN.test(column)),
      rows.filter(([entry]) => entry === 'network' || entry === 'address'),
    ),
  }
}

function quoted(cell: string): string {
  return /[",\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell
}

/** @returns what undoes it */
async function runImport(site: Site, step: string, query: string, file: Buffer | string) {
  const { status, json, text } = await site.send(
    'admin',
    `POST /api/v1/imports?name=${query}`,
    file,
  )
  if (status !== 201) throw new Error(`${site.setting.program} refuses ${step}: ${text}`)
  const run = async (job: string) => {
    await site.send('admin', `POST /api/v1/imports/${json.id}/${job}`, {})
    return finishedImport(site, json.id)
  }
  site.transcript.note(`the import of ${step}`, { state: await run('apply') })
  await noteState(site, step)
  return () => run('undo')
}

/** @returns its state */
export function finishedImport(site: Site, id: string): Promise<string> {
  return until(`the import ${id} is over`, async () => {
    const { state } = (await site.send('admin', `GET /api/v1/imports/${id}`)).json
    return !['applying', 'undoing'].includes(state) && state
  })
}
