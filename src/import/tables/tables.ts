// Reads generic tables, inferring from the columns what each one lists. A `SheetTable` is one table of a sheet; its `titles`
// are the rows above its header row (`head`). `RowEmitter` collects the result, and carries the user's choices.

import { inferDayOrder } from '../cells/date-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { isShortAddress } from '../cells/short-address.js'
import { clause, uncoded } from '../clauses/clause.js'
import { CellAccounts } from '../completeness/unread-cells.js'
import type { RowEmitter } from '../row-emitter.js'
import { readAddressLines } from './address-lines.js'
import { type Column, isAddress } from './column-uses.js'
import { Corrections } from './corrections.js'
import { shownCells } from './file-columns.js'
import type { ColumnMeaning } from './header-words.js'
import { readNetworkLine } from './network-lines.js'
import { readAsnLine, readVlanLine, readVniLine, readVrfLine } from './other-lines.js'
import { rangeReader } from './range-lines.js'
import { type Sheet, type SheetRow, textOf } from './sheet.js'
import { type SheetTable, splitIntoTables } from './sheet-tables.js'
import { Columns, TableRow } from './table-row.js'
import { targetMeanings } from './target-columns.js'
import { networkInSheetName, readTitles } from './titles.js'
import { isVlanGroup } from './vlan-columns.js'

type TableKind = {
  readonly is: 'range' | 'address' | 'network' | 'vlan' | 'vrf' | 'asn' | 'vni'
  /** The columns imported for this kind of table; others are skipped. */
  readonly keeps: ReadonlySet<string>
}

const commonColumns = 'description comment owner vrf tags status role hostname field site tenant'
const tableKind = (is: TableKind['is'], keeps: string): TableKind => ({
  is,
  keeps: new Set(keeps.split(' ')),
})
const vrfTable = tableKind(
  'vrf',
  `rd vrf vni hostname description comment tenant ${targetMeanings.join(' ')}`,
)
/** The first entry whose column occurs in a table determines its kind. The column `first` is the start of a range. */
const tableKinds: readonly (readonly [ColumnMeaning, TableKind])[] = [
  [
    'first',
    tableKind(
      'range',
      `first last network mask gateway vlan vlanName location section ${commonColumns}`,
    ),
  ],
  [
    'address',
    tableKind(
      'address',
      `address last network mask mac clientId gateway isGateway location deviceType device interface port expires vlan ${commonColumns}`,
    ),
  ],
  [
    'network',
    tableKind(
      'network',
      `network mask allUsable gateway vlan vlanName location section ${commonColumns}`,
    ),
  ],
  [
    'vlan',
    tableKind('vlan', 'vlan vlanName vni domain hostname description comment owner site tenant'),
  ],
  ['rd', vrfTable],
  ['asn', tableKind('asn', 'asn vni hostname description comment owner tenant')],
  ...targetMeanings.map(meaning => [meaning, vrfTable] as const),
  ['vni', tableKind('vni', 'vni hostname description comment owner site tenant')],
]

const lineReaders = {
  network: readNetworkLine,
  vlan: readVlanLine,
  vrf: readVrfLine,
  asn: readAsnLine,
  vni: readVniLine,
}

/** @returns the sheets with the user's corrections */
export function readTables(sheets: readonly Sheet[], rows: RowEmitter): Sheet[] {
  const corrected: Sheet[] = []
  for (const sheet of sheets) {
    rows.sheet = sheets.length > 1 ? sheet.name : null
    const blocks = splitIntoTables(sheet, rows.choices.columns)
    const corrections = new Corrections(
      rows.choices.cells.filter(cell => cell.sheet === rows.sheet),
    )
    corrected.push(corrections.sheetOf(sheet, blocks))
    const unread = blocks.filter(block => !readBlock(block, sheet.name, corrections, rows))
    if (unread.length < blocks.length)
      for (const block of unread)
        rows.note(clause('row-table-left-out', { place: placeOf(block, rows) }))
    else if (blocks.length > 0)
      rows.notes.push([
        sheet.name === null
          ? uncoded(
              'The table has no column of addresses, networks, VLANs or AS numbers and is left out.',
            )
          : clause('row-sheet-left-out', { name: sheet.name }),
      ])
  }
  return corrected
}

/** @returns false if the table lists nothing importable */
function readBlock(
  block: SheetTable,
  sheetName: string | null,
  corrections: Corrections,
  rows: RowEmitter,
): boolean {
  const { titles, head } = block
  const kind = tableKinds.find(([meaning]) => block.columns.some(({ use }) => use === meaning))?.[1]
  // A table of facts about a network has only titles.
  if (block.columns.length === 0) return readTitles(titles, rows) !== null
  if (kind === undefined) {
    reportRows(block, rows)
    return false
  }
  const used = usedColumns(block, kind, rows)
  // For each column, its index among all columns of the file; -1 if it has no header.
  const fileColumnIndexes = used.map(({ title, use }) =>
    title === '' ? -1 : rows.columns.add(title, use),
  )
  const guessed = block.columns.filter(
    ({ use, isGuessed }) => isGuessed && kind.keeps.has(use ?? ''),
  )
  const note =
    head === null
      ? clause('row-no-header')
      : clause('row-columns-guessed', {
          columns: guessed.map(({ title }) => excerptOf(title)).join(', '),
        })
  if (head === null || guessed.length > 0) rows.noteOnce(note)
  const lines = corrections.rowsOf(block)
  rows.cellsOf = row => {
    const source = lines.numbered(row)
    return source === undefined ? null : shownCells(source, fileColumnIndexes)
  }
  const network = readTitles(titles, rows)
  const cells = new CellAccounts(
    used,
    kind.is === 'vlan' || kind.is === 'asn' || kind.is === 'vni' ? 'number' : kind.is,
    rows,
  )
  const [firstRow, lastRow] = [lines.get(0)?.row ?? 0, lines.get(lines.length - 1)?.row ?? 0]
  if (lastRow > 0)
    rows.accounts.noteTable(rows.sheet, {
      firstRow,
      lastRow,
      titles: used.map(({ title }) => title),
    })
  if (kind.is === 'address') {
    const expiryColumn = block.columns.findIndex(({ use }) => use === 'expires')
    const dayOrder =
      rows.choices.dayOrder ?? (expiryColumn < 0 ? null : inferDayOrder(lines.column(expiryColumn)))
    const sheetNetwork = networkInSheetName(sheetName ?? '')
    readAddressLines(block.columns, lines, { network, sheetNetwork, dayOrder, cells }, rows)
  } else {
    const views = kind.is === 'network' ? networkViews(block.columns) : [new Columns(block.columns)]
    const read = kind.is === 'range' ? rangeReader(new Columns(used), lines) : lineReaders[kind.is]
    const listsVnisToo = kind.is !== 'vni' && kind.keeps.has('vni')
    for (const line of lines.filter(({ role }) => role !== 'prose')) {
      const given = cells.check(line, () => {
        for (const columns of views) {
          const row = new TableRow(columns, line)
          read(row, rows)
          if (listsVnisToo) readVniLine(row, rows)
        }
      })
      for (const row of given) rows.emit(row)
    }
  }
  return true
}

/** The table's columns, without the uses that its kind has no field for. */
function usedColumns(block: SheetTable, kind: TableKind, rows: RowEmitter): Column[] {
  return block.columns.map((column, at) => {
    const { title, use } = column
    const placesVlan = kind.is === 'network' && use === 'domain' && isVlanGroup(title)
    if (title === '' || use === 'none' || kind.keeps.has(use ?? '') || placesVlan) return column
    const hasCells = (): boolean => block.rows.some(({ cells }) => textOf(cells[at]) !== '')
    rows.columns.noteUnused({ title, place: placeOf(block, rows), hasCells })
    return { ...column, use: null }
  })
}

/** Reports the rows of a table that is not read which the search for addresses would miss. */
function reportRows({ columns, titles, rows: lines }: SheetTable, rows: RowEmitter): void {
  const hasOctets = ({ cells }: SheetRow): boolean =>
    cells.map(textOf).some(text => text.includes('.') && isShortAddress(text))
  // The names would be lost unnoticed if another table has their addresses.
  const hasNames = columns.some(({ use }) => use === 'hostname')
  rows.cellsOf = () => null
  if (lines.some(hasOctets)) readTitles(titles, rows)
  for (const line of lines)
    if (hasOctets(line) || (hasNames && line.cells.some(isAddress)))
      rows.unread(line.row, line.cells.map(textOf).filter(Boolean).join(' | '))
}

function placeOf({ head, titles, rows: lines }: SheetTable, { sheet }: RowEmitter): string {
  const row = (head ?? lines.get(0) ?? titles[0])?.row
  return [sheet && excerptOf(sheet), row && `row ${row}`].filter(Boolean).join(' ')
}

/** A dual-stack table has one network column per family; each is read with the row's other columns. */
function networkViews(columns: readonly Column[]): Columns[] {
  return columns
    .filter(({ use }) => use === 'network')
    .map(
      networkColumn =>
        new Columns(
          columns.map(one =>
            one.use === 'network' && one !== networkColumn ? { ...one, use: null } : one,
          ),
        ),
    )
}
