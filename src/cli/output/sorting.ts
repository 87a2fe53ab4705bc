// --sort: orders rows by the values of their columns or fields, comparing addresses, numbers and times numerically.

import { isIPv6 } from 'node:net'
import { Heap } from 'heap-js'
import { UsageError } from '../errors.js'
import { fieldsOf } from './columns.js'
import { type Column, formatCell, hasTitle } from './output.js'
import { batchesOf, type Rows, Spool } from './spool.js'

/** A longer list is sorted in runs of this many rows, which are then merged. */
const RUN_ROWS = 2000
/** The merge holds one block of every run. */
const RUN_BLOCK_ROWS = 20
const ISO_TIME = /^\d{4}-\d\d-\d\dT[\d:.]+Z$/
const MAC_ADDRESS = /^[\da-f]{2}(:[\da-f]{2}){5}/i

/** Numbers and times are numbers, and anything else becomes its natural sort key. null is a missing value. */
type SortValue = number | bigint | string | null
type Keyed<Row, Key> = readonly [key: Key, row: Row]

/** @param sortSpec response fields or column titles, e.g. `hostname` or `-allocated_at,ip` @throws UsageError */
export function sortRows<Row extends object>(
  rows: Rows<Row>,
  sortSpec: string,
  columns: readonly Column<Row>[],
): Rows<Row> {
  if (rows.length === 0) return rows
  const fields = fieldsOf(rows)
  const keys = sortSpec.split(',').map(word => parseSortKey(word.trim(), fields, columns))
  const valuesOf = (row: Row): SortValue[] => keys.map(({ read }) => sortValueOf(read(row)))
  return sortByKey(rows, valuesOf, (left, right) => {
    for (const [index, { sign }] of keys.entries()) {
      const order = compare(left[index] ?? null, right[index] ?? null, sign)
      if (order !== 0) return order
    }
    return 0
  })
}

/** A stable sort that never holds more than one run of the rows in memory. */
export function sortByKey<Row, Key>(
  rows: Rows<Row>,
  keyOf: (row: Row) => Key,
  compareKeys: (left: Key, right: Key) => number,
): Rows<Row> {
  const runs: Iterator<Keyed<Row, Key>>[] = []
  for (const batch of batchesOf(rows, RUN_ROWS)) {
    const run = batch
      .map((row): Keyed<Row, Key> => [keyOf(row), row])
      .sort(([left], [right]) => compareKeys(left, right))
    if (rows.length <= RUN_ROWS) return run.map(([, row]) => row)
    runs.push(new Spool<Keyed<Row, Key>>({ blockRows: RUN_BLOCK_ROWS }).add(run)[Symbol.iterator]())
  }
  return new Spool<Row>().add(merge(runs, compareKeys))
}

/** Among equal rows, those of an earlier run come first. */
function* merge<Row, Key>(
  runs: readonly Iterator<Keyed<Row, Key>>[],
  compareKeys: (left: Key, right: Key) => number,
): Generator<Row> {
  const heads = new Heap<{ readonly key: Key; readonly row: Row; readonly run: number }>(
    (left, right) => compareKeys(left.key, right.key) || left.run - right.run,
  )
  const advance = (run: number): void => {
    const next = runs[run]?.next()
    if (next?.done === false) heads.push({ key: next.value[0], row: next.value[1], run })
  }
  for (const run of runs.keys()) advance(run)
  for (let head = heads.pop(); head !== undefined; head = heads.pop()) {
    yield head.row
    advance(head.run)
  }
}

function parseSortKey<Row extends object>(
  word: string,
  fields: ReadonlySet<string>,
  columns: readonly Column<Row>[],
) {
  const sign = word.startsWith('-') ? -1 : 1
  const name = word.replace(/^[-+]/, '')
  const column = columns.find(column => hasTitle(column, name))
  if (column === undefined && !fields.has(name)) {
    const known = [...new Set([...columns.map(({ title }) => title.toLowerCase()), ...fields])]
    throw new UsageError(`cannot sort by ${name}; choose from: ${known.join(', ')}`)
  }
  const readField = (row: Row): unknown => (row as { [field: string]: unknown })[name]
  // A field can have a column's name and another meaning, such as a network's `vlan`, which is not its VLAN number.
  return { read: column?.sortValue ?? column?.value ?? readField, sign }
}

function sortValueOf(value: unknown): SortValue {
  if (value === '' || value == null) return null
  if (isNumber(value)) return value
  if (typeof value === 'string')
    return ISO_TIME.test(value) ? Date.parse(value) : naturalSortKey(value)
  if (Array.isArray(value)) return sortValueOf(value.map(formatCell).join())
  const isUtilization = typeof value === 'object' && 'percent' in value
  return sortValueOf(isUtilization ? value.percent : formatCell(value))
}

/** Missing values come last in both directions. */
function compare(a: SortValue, b: SortValue, sign: number): number {
  if (a === null || b === null) return a === b ? 0 : a === null ? 1 : -1
  if (isNumber(a) !== isNumber(b)) return compare(asText(a), asText(b), sign)
  return a < b ? -sign : a > b ? sign : 0
}

function asText(value: number | bigint | string): string {
  return isNumber(value) ? naturalSortKey(String(value)) : value
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint'
}

/** A sort key that orders addresses, and numbers within names (`net-9`, `net-10`), numerically. */
function naturalSortKey(text: string): string {
  const [address = '', length = ''] = text.toLowerCase().split(/[/,-]/)
  // `~` sorts after every digit and letter, so IPv6 addresses follow all IPv4 addresses.
  if (isIPv6(address)) return `~${ipv6Digits(address)}/${length.padStart(3, '0')}`
  if (MAC_ADDRESS.test(text)) return text.toLowerCase()
  return text.toLowerCase().replace(/0*(\d+)/g, (_, digits: string) => numberKey(digits))
}

/** The number of digits comes first, so that numbers of any size compare correctly as text. */
function numberKey(digits: string): string {
  return `${String(digits.length).padStart(3, '0')}${digits}`
}

/** The 32 hexadecimal digits of an IPv6 address. */
export function ipv6Digits(address: string): string {
  const [head = '', tail] = address.split('::')
  const groups = (part: string) => (part === '' ? [] : part.split(':'))
  const before = groups(head)
  const after = groups(tail ?? '')
  const zeros = tail === undefined ? 0 : Math.max(0, 8 - before.length - after.length)
  const all = [...before, ...Array(zeros).fill('0'), ...after]
  return all.map(group => group.padStart(4, '0')).join('')
}
