// Splits a sheet into tables. Each starts with a header row, and the text above it is its title.

import { isShortAddress } from '../cells/short-address.js'
import { type Column, type ColumnMappings, columnsOf, isAddress, useOf } from './column-uses.js'
import { addressLabelOf, isAboutOtherHost } from './header-labels.js'
import { type ColumnMeaning, keyMeanings, meaningOf } from './header-words.js'
import { withOctetsJoined } from './octet-columns.js'
import { type Cell, isEmpty, isEmptyRow, type Sheet, type SheetRow, textOf } from './sheet.js'
import { SheetRows } from './sheet-rows.js'
import { spansOf, titlesBySpan } from './side-by-side.js'
import { bareDirectionOf } from './target-columns.js'
import { networkIn } from './titles.js'

/** One table of a sheet. */
export type SheetTable = {
  readonly titles: readonly SheetRow[]
  /** The header row; null if there is none. */
  readonly head: SheetRow | null
  readonly columns: readonly Column[]
  readonly rows: SheetRows
}

/** The most title rows above a table. */
const TITLES_MAX = 20
/** A network of each family. */
const FACT_NETWORKS_MAX = 2

/** @param chosen the user's column mappings */
export function splitIntoTables({ rows }: Sheet, chosen: ColumnMappings): SheetTable[] {
  // An address written as four columns, one per octet, becomes one column.
  const nonEmptyRows = withOctetsJoined(rows.filter(row => row.role === 'head' || !isEmptyRow(row)))
  const headerIndexes = headerRowIndexes(nonEmptyRows, chosen)
  if (headerIndexes.length === 0)
    return nonEmptyRows.length === 0 ? [] : [blockWithoutHeader(nonEmptyRows, chosen)]
  const starts = headerIndexes.map((head, n) =>
    firstTitleIndex(nonEmptyRows, head, headerIndexes[n - 1] ?? -1),
  )
  // What stands above the first header is a table too, if it has rows of data.
  const top = nonEmptyRows.slice(0, starts[0])
  const hasTopTable = top.filter(hasAddressCell).length > 1 && !isFactSheet(top)
  let pendingTitles = hasTopTable ? [] : [...top]
  const tables = headerIndexes.flatMap((at, n): SheetTable[] => {
    const head = nonEmptyRows.get(at) as SheetRow
    const body = withoutClosingProse(nonEmptyRows.slice(at + 1, starts[n + 1]))
    const titleRows = [...pendingTitles, ...nonEmptyRows.slice(starts[n] as number, at)]
    const knownCount = head.cells.filter(cell => useOf(textOf(cell), chosen) !== null).length
    pendingTitles = []
    if (knownCount <= 1 && isFactSheet(body)) {
      pendingTitles = [...titleRows, ...body]
      return []
    }
    const headers = headersOf(head, body)
    // Tables may stand side by side. A span is the range of columns of one of them.
    const spans = spansOf(head)
    const titles = titlesBySpan(titleRows, spans)
    return spans.map(({ start, end }, index) => {
      const spanHeaders = headers.map((header, at) => (at >= start && at < end ? header : ''))
      const columns = columnsOf(spanHeaders, body, chosen, knownCount > 1)
      return { titles: titles[index] ?? [], head, columns, rows: body }
    })
  })
  if (hasTopTable) tables.unshift(blockWithoutHeader(top, chosen))
  if (pendingTitles.length > 0)
    tables.push({ titles: pendingTitles, head: null, columns: [], rows: SheetRows.of([]) })
  return tables
}

const hasAddressCell = ({ cells, role }: SheetRow) => role !== 'prose' && cells.some(isAddress)
const filledCount = ({ cells }: SheetRow) => cells.filter(cell => !isEmpty(cell)).length

/** Whether the rows give facts about one network, each behind its label: "Subnet, 10.0.0.0/24", "Gateway, 10.0.0.1". */
function isFactSheet(rows: SheetRows): boolean {
  if (rows.length > TITLES_MAX) return false
  const facts = [...rows]
    .filter(hasAddressCell)
    .map(({ cells }) => cells.map(textOf).filter(Boolean))
  const isLabel = (text: string) =>
    text.endsWith(':') || meaningOf(text) !== null || isAboutOtherHost(text)
  const networks = facts.filter(texts => networkIn(texts.join(' ')) || texts[1]?.startsWith('255.'))
  return (
    networks.length > 0 &&
    networks.length <= FACT_NETWORKS_MAX &&
    facts.filter(([first = '', ...rest]) => isLabel(first) && rest.filter(isAddress).length === 1)
      .length >
      facts.length / 2
  )
}

function withoutClosingProse(rows: SheetRows): SheetRows {
  let end = rows.length
  while (rows.get(end - 1)?.role === 'prose') end--
  return rows.slice(0, end)
}

/** The indexes of the header rows. */
function headerRowIndexes(nonEmptyRows: SheetRows, chosen: ColumnMappings): number[] {
  const headerIndexes: number[] = []
  for (let at = 0; at < nonEmptyRows.length; at++) {
    const row = nonEmptyRows.get(at) as SheetRow
    const isHeader =
      row.role === 'head' ||
      (!row.cells.some(startsAsAddress) &&
        (isHeaderRow(row, nonEmptyRows.get(at + 1), chosen) ||
          opensTable(nonEmptyRows, at, chosen)))
    if (isHeader) headerIndexes.push(at)
  }
  // A row such as "10, Network, Server" is data, with 10 as the last octet of an address. So rows with such a number
  // count as headers only if the first header row has one too.
  const hasNumber = (at = 0) =>
    nonEmptyRows.get(at)?.role !== 'head' &&
    nonEmptyRows.get(at)?.cells.some(cell => isShortAddress(textOf(cell)))
  if (headerIndexes.length > 0)
    return hasNumber(headerIndexes[0]) ? headerIndexes : headerIndexes.filter(at => !hasNumber(at))
  const single = nonEmptyRows
    .slice(0, TITLES_MAX)
    .findIndex((row, at) => isSingleHeader(row, nonEmptyRows.get(at + 1), chosen))
  return single < 0 ? [] : [single]
}

/**
 * A header row has no addresses and at least two known headers, one of them a key column (address, network, VLAN, ...).
 */
function isHeaderRow(
  { cells }: SheetRow,
  next: SheetRow | undefined,
  chosen: ColumnMappings,
): boolean {
  const uses = cells.map((cell, at) => {
    const title = textOf(cell)
    const isAddressHeader = startsAsAddress(next?.cells[at]) && addressLabelOf(title) !== null
    return useOf(title, chosen) ?? (isAddressHeader ? 'address' : null)
  })
  const known = new Set(uses.filter(use => use !== null))
  // Without an RD column, only the VRF column tells that "RT" or "Import" is about route targets.
  const isOfTargets = (cell: Cell, at: number): boolean =>
    uses[at] === 'routeTargets' || bareDirectionOf(textOf(cell)) !== null
  if (known.has('vrf') && cells.some(isOfTargets)) return !cells.some(isAddress)
  if (known.size < 2 || ![...known].some(use => keyMeanings.has(use as ColumnMeaning))) return false
  return !cells.some(isAddress)
}

/**
 * Whether the row is a header although few of its words are known: it stands apart, right above addresses, and either
 * names them, or they are in other columns than those of the rows before.
 */
function opensTable(rows: SheetRows, at: number, chosen: ColumnMappings): boolean {
  const [above, row, next] = [rows.get(at - 1), rows.get(at) as SheetRow, rows.get(at + 1)]
  if (above === undefined || next === undefined) return false
  if (row.row - above.row === 1 && filledCount(above) > 1) return false
  if (filledCount(row) < Math.max(2, filledCount(next)) || hasAddressCell(row)) return false
  const previous = rows.slice(Math.max(0, at - TITLES_MAX), at).filter(hasAddressCell)
  const columns = next.cells.flatMap((cell, column) => (isAddress(cell) ? [column] : []))
  const isNamed = (title: string) =>
    keyMeanings.has(useOf(title, chosen) as ColumnMeaning) || addressLabelOf(title) !== null
  const isNew = (column: number) =>
    !isEmpty(row.cells[column]) && !previous.some(({ cells }) => isAddress(cells[column]))
  if (previous.length === 0 || columns.length === 0) return false
  return columns.some(column => isNamed(textOf(row.cells[column]))) || columns.every(isNew)
}

/** A cheap test that rules out nearly all data rows, of which there may be hundreds of thousands. */
function startsAsAddress(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && /^\s*\d+\.\d+\./.test(cell)
}

/** Fallback: a single known header with an address below it. */
function isSingleHeader(
  row: SheetRow,
  next: SheetRow | undefined,
  chosen: ColumnMappings,
): boolean {
  if (row.cells.some(isAddress)) return false
  return row.cells.some((cell, at) => {
    const use = useOf(textOf(cell), chosen)
    if (use === 'address' && isShortAddress(textOf(next?.cells[at]))) return true
    return keyMeanings.has(use as ColumnMeaning) && isAddress(next?.cells[at])
  })
}

/** The index of the first title row above the header at `head`. @param previousHead -1 for the first */
function firstTitleIndex(nonEmptyRows: SheetRows, head: number, previousHead: number): number {
  const tableCount = spansOf(nonEmptyRows.get(head) as SheetRow).length
  const hasGapAbove = (at: number) =>
    (nonEmptyRows.get(at)?.row ?? 0) - (nonEmptyRows.get(at - 1)?.row ?? 0) > 1
  let start = head
  while (nonEmptyRows.get(start - 1)?.role === 'prose') start--
  if (start < head || nonEmptyRows.get(head)?.role === 'head') return start
  while (start > previousHead + 1 && head - start < TITLES_MAX) {
    if (start < head && hasGapAbove(start)) break
    const texts = (nonEmptyRows.get(start - 1) as SheetRow).cells
      .map(textOf)
      .filter(text => text !== '')
    const isData = texts.some(
      text =>
        isShortAddress(text) || /^[\d.]+$/.test(text) || (isAddress(text) && !text.includes('/')),
    )
    const isTitle =
      (texts.length <= tableCount && !isData) ||
      texts[0]?.endsWith(':') ||
      (hasGapAbove(start - 1) && !isData && networkIn(texts.join(' ')) !== null)
    if (!isTitle) break
    start--
  }
  return start
}

/** A unique title for each non-empty column; duplicates are numbered. */
function headersOf({ cells }: SheetRow, rows: SheetRows): string[] {
  let width = cells.length
  for (const row of rows) width = Math.max(width, row.cells.length)
  const seen = new Map<string, number>()
  return Array.from({ length: width }, (_, at) => {
    const text = textOf(cells[at]).replace(/\s+/g, ' ')
    const isUsed = text !== '' || rows.some(row => !isEmpty(row.cells[at]))
    const title = text !== '' ? text : isUsed ? `column ${at + 1}` : ''
    const count = (seen.get(title) ?? 0) + 1
    seen.set(title, count)
    return title === '' || count === 1 ? title : `${title} (${count})`
  })
}

/** Guesses each column's meaning from its cells. A row above the first address may hold unrecognized headers. */
function blockWithoutHeader(nonEmptyRows: SheetRows, chosen: ColumnMappings): SheetTable {
  const first = Math.max(0, nonEmptyRows.findIndex(hasAddressCell))
  const addressAt = nonEmptyRows.get(first)?.cells.findIndex(isAddress) ?? 0
  // The first rows of data may lack an address, so the header is the row that looks most like one.
  const score = ({ cells }: SheetRow) =>
    cells.filter(cell => useOf(textOf(cell), chosen) !== null).length +
    (isEmpty(cells[addressAt]) ? 0 : 2)
  const top = [...nonEmptyRows.slice(0, Math.min(first, TITLES_MAX))]
  const candidates = top.filter(row => filledCount(row) >= 2)
  const head = candidates.toSorted((one, other) => score(one) - score(other)).at(-1) ?? null
  const titleCount = head !== null ? top.indexOf(head) : first < TITLES_MAX ? first : 0
  const rows = withoutClosingProse(nonEmptyRows.slice(titleCount + (head === null ? 0 : 1)))
  const columns = columnsOf(headersOf(head ?? { row: 0, cells: [] }, rows), rows, chosen, false)
  return { titles: top.slice(0, titleCount), head, columns, rows }
}
