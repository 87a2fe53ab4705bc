// Splits a sheet into tables. Each starts with a header row, and the text above it is its title.
import { type Column, type ColumnMappings, columnsOf, isAddress, useOf } from './column-uses.js'
import { addressLabelOf } from './header-labels.js'
import { type ColumnMeaning, keyMeanings } from './header-words.js'
import { withOctetsJoined } from './octet-columns.js'
import { type Cell, isEmpty, isEmptyRow, type Sheet, type SheetRow, textOf } from './sheet.js'
import { isShortAddress } from './short-address.js'
import { spansOf, titlesBySpan } from './side-by-side.js'
import { networkIn } from './titles.js'

/** One table of a sheet. */
export type SheetTable = {
  readonly titles: readonly SheetRow[]
  /** The header row; null if there is none. */
  readonly head: SheetRow | null
  readonly columns: readonly Column[]
  readonly rows: readonly SheetRow[]
}

/** The most title rows above a table. */
const TITLES_MAX = 20

/** @param chosen the user's column mappings */
export function splitIntoTables({ rows }: Sheet, chosen: ColumnMappings): SheetTable[] {
  // An address written as four columns, one per octet, becomes one column.
  const nonEmptyRows = withOctetsJoined(rows.filter(row => !isEmptyRow(row)))
  const headerIndexes = headerRowIndexes(nonEmptyRows, chosen)
  if (headerIndexes.length === 0)
    return nonEmptyRows.length === 0 ? [] : [blockWithoutHeader(nonEmptyRows, chosen)]
  const starts = headerIndexes.map((head, n) =>
    n === 0 ? 0 : firstTitleIndex(nonEmptyRows, head, headerIndexes[n - 1]),
  )
  return headerIndexes.flatMap((at, n) => {
    const head = nonEmptyRows[at] as SheetRow
    const body = nonEmptyRows.slice(at + 1, starts[n + 1])
    const headers = headersOf(head, body)
    // Tables may stand side by side. A span is the range of columns of one of them.
    const spans = spansOf(head)
    const titles = titlesBySpan(nonEmptyRows.slice(starts[n], at), spans)
    return spans.map(({ start, end }, index) => {
      const spanHeaders = headers.map((header, at) => (at >= start && at < end ? header : ''))
      const columns = columnsOf(spanHeaders, body, chosen, true)
      return { titles: titles[index] ?? [], head, columns, rows: body }
    })
  })
}

/** The indexes of the header rows. */
function headerRowIndexes(nonEmptyRows: readonly SheetRow[], chosen: ColumnMappings): number[] {
  const headerIndexes = nonEmptyRows.flatMap((row, at) =>
    isHeaderRow(row, nonEmptyRows[at + 1], chosen) ? [at] : [],
  )
  // A row such as "10, Network, Server" is data, with 10 as the last octet of an address. So rows with such a number
  // count as headers only if the first header row has one too.
  const hasNumber = (at = 0) => nonEmptyRows[at]?.cells.some(cell => isShortAddress(textOf(cell)))
  if (headerIndexes.length > 0)
    return hasNumber(headerIndexes[0]) ? headerIndexes : headerIndexes.filter(at => !hasNumber(at))
  const single = nonEmptyRows
    .slice(0, TITLES_MAX)
    .findIndex((row, at) => isSingleHeader(row, nonEmptyRows[at + 1], chosen))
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
  if (cells.some(startsAsAddress)) return false
  const uses = cells.map((cell, at) => {
    const title = textOf(cell)
    const isAddressHeader = startsAsAddress(next?.cells[at]) && addressLabelOf(title) !== null
    return useOf(title, chosen) ?? (isAddressHeader ? 'address' : null)
  })
  const known = new Set(uses.filter(use => use !== null))
  if (known.size < 2 || ![...known].some(use => keyMeanings.has(use as ColumnMeaning))) return false
  return !cells.some(isAddress)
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

/** The index of the first title row above the header at `head`, for a table that follows another. */
function firstTitleIndex(
  nonEmptyRows: readonly SheetRow[],
  head: number,
  previousHead = 0,
): number {
  const tableCount = spansOf(nonEmptyRows[head] as SheetRow).length
  const hasGapAbove = (at: number) =>
    (nonEmptyRows[at]?.row ?? 0) - (nonEmptyRows[at - 1]?.row ?? 0) > 1
  let start = head
  while (start > previousHead + 1 && head - start < TITLES_MAX) {
    if (start < head && hasGapAbove(start)) break
    const texts = (nonEmptyRows[start - 1] as SheetRow).cells
      .map(textOf)
      .filter(text => text !== '')
    const isData = texts.some(text => isShortAddress(text) || /^[\d.]+$/.test(text))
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
function headersOf({ cells }: SheetRow, rows: readonly SheetRow[]): string[] {
  const width = rows.reduce((most, row) => Math.max(most, row.cells.length), 0)
  const seen = new Map<string, number>()
  return Array.from({ length: Math.max(cells.length, width) }, (_, at) => {
    const text = textOf(cells[at]).replace(/\s+/g, ' ')
    const isUsed = text !== '' || rows.some(row => !isEmpty(row.cells[at]))
    const title = text !== '' ? text : isUsed ? `column ${at + 1}` : ''
    const count = (seen.get(title) ?? 0) + 1
    seen.set(title, count)
    return title === '' || count === 1 ? title : `${title} (${count})`
  })
}

/** Guesses each column's meaning from its cells. The row above the first address may hold unrecognized headers. */
function blockWithoutHeader(nonEmptyRows: readonly SheetRow[], chosen: ColumnMappings): SheetTable {
  const first = nonEmptyRows.slice(0, TITLES_MAX).findIndex(({ cells }) => cells.some(isAddress))
  const above = nonEmptyRows[first - 1]
  const hasHeaderRow =
    above !== undefined && above.cells.filter(cell => textOf(cell) !== '').length >= 2
  const rows = first > 0 ? nonEmptyRows.slice(first) : nonEmptyRows
  const titles = first > 0 ? nonEmptyRows.slice(0, hasHeaderRow ? first - 1 : first) : []
  const head = hasHeaderRow ? above : { row: 0, cells: [] }
  const columns = columnsOf(headersOf(head, rows), rows, chosen, false)
  return { titles, head: hasHeaderRow ? above : null, columns, rows }
}
