// Splits a sheet into tables. Each starts with a header row, and the text above it is its title.
import { readAddresses } from './address-cell.js'
import type { ColumnUse } from './choices.js'
import { keyMeanings, type Meaning, meaningOf } from './header-words.js'
import { type Cell, isEmpty, isEmptyRow, type Sheet, type SheetRow, textOf } from './sheet.js'

/** `use` is null for an unrecognized column, which is skipped. */
export type Column = { readonly use: ColumnUse | null; readonly title: string }
export type Block = {
  readonly titles: readonly SheetRow[]
  /** null if there is no header row. */
  readonly head: SheetRow | null
  readonly columns: readonly Column[]
  readonly rows: readonly SheetRow[]
}
/** The user's column mappings, keyed by column title. */
export type ChosenUses = { readonly [title: string]: ColumnUse }

const TITLES_MAX = 20
/** Rows sampled to guess the meaning of a column whose header is missing or unknown. */
const SAMPLE_ROWS = 100

export function blocksOf({ rows }: Sheet, chosen: ChosenUses): Block[] {
  const filled = rows.filter(row => !isEmptyRow(row))
  const heads = filled.flatMap((row, at) => (isHead(row, chosen) ? [at] : []))
  if (heads.length === 0) {
    const single = filled
      .slice(0, TITLES_MAX)
      .findIndex((row, at) => isLonelyHead(row, filled[at + 1], chosen))
    if (single >= 0) heads.push(single)
  }
  if (heads.length === 0) return filled.length === 0 ? [] : [headless(filled, chosen)]
  const starts = heads.map((head, n) => (n === 0 ? 0 : titlesFrom(filled, head)))
  return heads.map((head, n) => {
    const row = filled[head] as SheetRow
    const own = filled.slice(head + 1, starts[n + 1])
    const columns = columnsOf(row, own, chosen)
    return { titles: filled.slice(starts[n], head), head: row, columns, rows: own }
  })
}

function useOf(title: string, chosen: ChosenUses): ColumnUse | null {
  return (Object.hasOwn(chosen, title) ? chosen[title] : undefined) ?? meaningOf(title)
}

/** A header row has at least two known headers, including a key column (`leading`), and no addresses. */
function isHead({ cells }: SheetRow, chosen: ChosenUses): boolean {
  if (cells.some(startsAsAddress)) return false
  const known = new Set(cells.map(cell => useOf(textOf(cell), chosen)).filter(use => use !== null))
  if (known.size < 2 || ![...known].some(use => keyMeanings.has(use as Meaning))) return false
  return !cells.some(isAddress)
}

/** A cheap test that rules out nearly all data rows, of which there may be hundreds of thousands. */
function startsAsAddress(cell: Cell): boolean {
  return typeof cell === 'string' && /^\s*\d+\.\d+\./.test(cell)
}

function isAddress(cell: Cell | undefined): boolean {
  return readAddresses(cell).some(one => one.kind !== 'unclear')
}

/** Fallback: a single known header with an address below it. */
function isLonelyHead(row: SheetRow, next: SheetRow | undefined, chosen: ChosenUses): boolean {
  return row.cells.some(
    (cell, at) =>
      keyMeanings.has(useOf(textOf(cell), chosen) as Meaning) && isAddress(next?.cells[at] ?? null),
  )
}

/** Where a later table's titles start: the single-cell rows directly above its header. */
function titlesFrom(filled: readonly SheetRow[], head: number): number {
  let start = head
  while (start > 0 && head - start < TITLES_MAX) {
    const above = filled[start - 1] as SheetRow
    const isApart = (filled[start] as SheetRow).row - above.row > 1 && start < head
    if (isApart || above.cells.filter(cell => textOf(cell) !== '').length !== 1) break
    start--
  }
  return start
}

/** Of two columns with the same meaning, the first wins unless it is empty; the other is reported as unknown. */
function columnsOf(head: SheetRow, rows: readonly SheetRow[], chosen: ChosenUses): Column[] {
  const titles = titlesOf(head, rows)
  const uses = titles.map(title => useOf(title, chosen))
  const taken = new Set<ColumnUse>()
  return titles.map((title, at) => {
    const use = uses[at] ?? null
    if (use === null && title !== '') {
      const guessed = guess(rows, at, unambiguous)
      if (guessed !== null && !uses.includes(guessed) && !taken.has(guessed)) {
        taken.add(guessed)
        return { use: guessed, title }
      }
    }
    if (use === null || use === 'field' || use === 'none') return { use, title }
    const next = uses.indexOf(use, at + 1)
    const isNextBetter = next >= 0 && !isFilled(rows, at) && isFilled(rows, next)
    if (taken.has(use) || isNextBetter) return { use: null, title }
    taken.add(use)
    return { use, title }
  })
}

const isFilled = (rows: readonly SheetRow[], at: number) =>
  rows.some(({ cells }) => !isEmpty(cells[at]))

/** A unique title for each non-empty column; duplicates are numbered. */
function titlesOf({ cells }: SheetRow, rows: readonly SheetRow[]): string[] {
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
  const taken = new Set<Meaning>()
  const columns = titlesOf(head, rows).map((title, at) => {
    const own = useOf(title, chosen)
    const use = own ?? guess(rows, at, detectors)
    if (use === null || use === 'field' || use === 'none') return { use, title }
    if (taken.has(use)) return { use: null, title }
    taken.add(use)
    return { use, title }
  })
  return { titles, head: isNamed ? above : null, columns, rows }
}

const MAC = /^([0-9a-f]{2}[:-]){5}[0-9a-f]{2}$|^([0-9a-f]{4}\.){2}[0-9a-f]{4}$/i
const HOSTNAME = /^(?=.*[a-z])[a-z0-9_-]+(\.[a-z0-9_-]+)*$/i

type Detector = readonly [Meaning, (text: string) => boolean]
/** Unambiguous patterns, trusted even under an unknown header. */
const unambiguous: readonly Detector[] = [['mac', text => MAC.test(text)]]
const detectors: readonly Detector[] = [
  ['address', text => /^\d+(\.\d+){3}/.test(text) || isAddress(text)],
  ...unambiguous,
  ['hostname', text => HOSTNAME.test(text)],
  ['description', text => text.includes(' ')],
]

function guess(rows: readonly SheetRow[], at: number, among: readonly Detector[]): Meaning | null {
  const texts = rows.slice(0, SAMPLE_ROWS).map(({ cells }) => textOf(cells[at]))
  const values = texts.filter(text => text !== '')
  const found =
    among.find(([, fits]) => values.filter(fits).length > values.length / 2)?.[0] ?? null
  // Host names are mostly unique, so a column of repeated values is something else.
  const isRepetitive = found === 'hostname' && new Set(values).size <= values.length / 2
  return isRepetitive ? null : found
}
