// Splits a sheet into tables. Each starts with a header row, and the text above it is its title.
import { type ChosenUses, type Column, columnsOf, isAddress, useOf } from './column-uses.js'
import { addressLabelOf } from './header-labels.js'
import { keyMeanings, type Meaning } from './header-words.js'
import { withOctetsJoined } from './octet-columns.js'
import { type Cell, isEmpty, isEmptyRow, type Sheet, type SheetRow, textOf } from './sheet.js'
import { isShortAddress } from './short-address.js'
import { spansOf, titlesBySpan } from './side-by-side.js'
import { networkIn } from './titles.js'

export type Block = {
  readonly titles: readonly SheetRow[]
  /** null if there is no header row. */
  readonly head: SheetRow | null
  readonly columns: readonly Column[]
  readonly rows: readonly SheetRow[]
}

const TITLES_MAX = 20

export function blocksOf({ rows }: Sheet, chosen: ChosenUses): Block[] {
  const filled = withOctetsJoined(rows.filter(row => !isEmptyRow(row)))
  const heads = headsOf(filled, chosen)
  if (heads.length === 0) return filled.length === 0 ? [] : [headless(filled, chosen)]
  const starts = heads.map((head, n) => (n === 0 ? 0 : titlesFrom(filled, head, heads[n - 1])))
  return heads.flatMap((at, n) => {
    const head = filled[at] as SheetRow
    const body = filled.slice(at + 1, starts[n + 1])
    const headers = headersOf(head, body)
    const spans = spansOf(head)
    const titles = titlesBySpan(filled.slice(starts[n], at), spans)
    return spans.map(({ start, end }, index) => {
      const own = headers.map((header, at) => (at >= start && at < end ? header : ''))
      const columns = columnsOf(own, body, chosen, true)
      return { titles: titles[index] ?? [], head, columns, rows: body }
    })
  })
}

/** The indexes of the header rows. */
function headsOf(filled: readonly SheetRow[], chosen: ChosenUses): number[] {
  const heads = filled.flatMap((row, at) => (isHead(row, filled[at + 1], chosen) ? [at] : []))
  // In a row such as "10, Network, Server", the number shows that the words are not headers.
  const hasNumber = (at = 0) => filled[at]?.cells.some(cell => isShortAddress(textOf(cell)))
  if (heads.length > 0) return hasNumber(heads[0]) ? heads : heads.filter(at => !hasNumber(at))
  const single = filled
    .slice(0, TITLES_MAX)
    .findIndex((row, at) => isSingleHeader(row, filled[at + 1], chosen))
  return single < 0 ? [] : [single]
}

/** A header row has at least two known headers, including a key column, and no addresses. */
function isHead({ cells }: SheetRow, next: SheetRow | undefined, chosen: ChosenUses): boolean {
  if (cells.some(startsAsAddress)) return false
  const uses = cells.map((cell, at) => {
    const title = textOf(cell)
    const isLabelled = startsAsAddress(next?.cells[at]) && addressLabelOf(title) !== null
    return useOf(title, chosen) ?? (isLabelled ? 'address' : null)
  })
  const known = new Set(uses.filter(use => use !== null))
  if (known.size < 2 || ![...known].some(use => keyMeanings.has(use as Meaning))) return false
  return !cells.some(isAddress)
}

/** A cheap test that rules out nearly all data rows, of which there may be hundreds of thousands. */
function startsAsAddress(cell: Cell | undefined): boolean {
  return typeof cell === 'string' && /^\s*\d+\.\d+\./.test(cell)
}

/** Fallback: a single known header with an address below it. */
function isSingleHeader(row: SheetRow, next: SheetRow | undefined, chosen: ChosenUses): boolean {
  if (row.cells.some(isAddress)) return false
  return row.cells.some((cell, at) => {
    const use = useOf(textOf(cell), chosen)
    if (use === 'address' && isShortAddress(textOf(next?.cells[at]))) return true
    return keyMeanings.has(use as Meaning) && isAddress(next?.cells[at])
  })
}

/** Where a later table's titles start. */
function titlesFrom(filled: readonly SheetRow[], head: number, previousHead = 0): number {
  const tableCount = spansOf(filled[head] as SheetRow).length
  const hasGapAbove = (at: number) => (filled[at]?.row ?? 0) - (filled[at - 1]?.row ?? 0) > 1
  let start = head
  while (start > previousHead + 1 && head - start < TITLES_MAX) {
    if (start < head && hasGapAbove(start)) break
    const texts = (filled[start - 1] as SheetRow).cells.map(textOf).filter(text => text !== '')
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
function headless(filled: readonly SheetRow[], chosen: ChosenUses): Block {
  const first = filled.slice(0, TITLES_MAX).findIndex(({ cells }) => cells.some(isAddress))
  const above = filled[first - 1]
  const isNamed = above !== undefined && above.cells.filter(cell => textOf(cell) !== '').length >= 2
  const rows = first > 0 ? filled.slice(first) : filled
  const titles = first > 0 ? filled.slice(0, isNamed ? first - 1 : first) : []
  const head = isNamed ? above : { row: 0, cells: [] }
  const columns = columnsOf(headersOf(head, rows), rows, chosen, false)
  return { titles, head: isNamed ? above : null, columns, rows }
}
