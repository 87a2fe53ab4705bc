// --sort: orders rows by their fields, comparing addresses numerically.

import { UsageError } from '../errors.js'
import { type Column, hasTitle } from './output.js'

/** @param sortSpec response fields or column titles, e.g. `hostname` or `-allocated_at,ip` @throws UsageError */
export function sortRows<Row extends object>(
  rows: readonly Row[],
  sortSpec: string,
  columns: readonly Column<Row>[],
): readonly Row[] {
  const keys = sortSpec.split(',').map(word => parseSortKey(word.trim(), rows, columns))
  return [...rows].sort((left, right) => {
    for (const { read, sign } of keys) {
      const order = compare(read(left), read(right), sign)
      if (order !== 0) return order
    }
    return 0
  })
}

function parseSortKey<Row extends object>(
  word: string,
  rows: readonly Row[],
  columns: readonly Column<Row>[],
) {
  const sign = word.startsWith('-') ? -1 : 1
  const name = word.replace(/^[-+]/, '')
  const column = columns.find(column => hasTitle(column, name))
  const fields = new Set(rows.flatMap(row => Object.keys(row)))
  const isField = fields.has(name)
  if (column === undefined && !isField && rows.length > 0) {
    const known = [...new Set([...columns.map(({ title }) => title.toLowerCase()), ...fields])]
    throw new UsageError(`cannot sort by ${name}; choose from: ${known.join(', ')}`)
  }
  const read = (row: Row): unknown =>
    isField ? (row as { [field: string]: unknown })[name] : column?.value(row)
  return { read, sign }
}

/** Missing values come last in both directions. */
function compare(left: unknown, right: unknown, sign: number): number {
  const [a, b] = [left, right].map(value => (value === '' || value == null ? null : value))
  if (a === null || b === null) return a === b ? 0 : a === null ? 1 : -1
  if (isNumber(a) && isNumber(b)) return a < b ? -sign : a > b ? sign : 0
  const [leftKey, rightKey] = [naturalSortKey(String(a)), naturalSortKey(String(b))]
  return leftKey < rightKey ? -sign : leftKey > rightKey ? sign : 0
}

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint'
}

/** A sort key that orders addresses, and numbers within names (`net-9`, `net-10`), numerically. */
function naturalSortKey(text: string): string {
  if (/^[\da-f:.]*:[\da-f:.]*(\/|-|$)/i.test(text)) return ipv6Key(text)
  return text.toLowerCase().replace(/\d+/g, digits => digits.padStart(15, '0'))
}

/** Sort key for IPv6: fully expanded, and ordered after all IPv4 addresses. */
function ipv6Key(text: string): string {
  const [address = '', length = ''] = text.toLowerCase().split(/[/-]/)
  // `~` sorts after every digit and letter.
  return `~${ipv6Digits(address)}/${length.padStart(3, '0')}`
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
