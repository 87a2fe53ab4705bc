// Reads the rows of a table that has first and last addresses: ranges, networks with their DHCP range, or networks.
import { IMPORTED_TAG } from '../../lib/index.js'
import {
  type ParsedAddressCell,
  rangeOf,
  readAddress,
  readAddresses,
  readMask,
  refusedCell,
} from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { readShortAddress } from '../cells/short-address.js'
import { isTotal } from '../cells/words.js'
import { clause, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import { nameAndDescription, tagsOf } from './line-details.js'
import { areNetworks, networkByEnds } from './network-ends.js'
import { addNetwork, networkFactsOf, networkOf, readNetworkLine } from './network-lines.js'
import { samplerOf } from './row-sample.js'
import type { SheetRows } from './sheet-rows.js'
import { type Columns, TableRow } from './table-row.js'

export function rangeReader(
  columns: Columns,
  lines: SheetRows,
): (line: TableRow, rows: RowEmitter) => void {
  const ranges = samplerOf(lines)(columns.at('first')).map(source =>
    rangeIn(new TableRow(columns, source), null),
  )
  const isAmongNetworks = areNetworks(ranges.filter(range => range.kind === 'range'))
  return (line, rows) => readRangeLine(line, rows, isAmongNetworks)
}

function readRangeLine(line: TableRow, rows: RowEmitter, isAmongNetworks: boolean): void {
  const { row, vrf } = line
  if (line.text('first') === '') {
    readNetworkLine(line, rows)
    return
  }
  const network = networkOf(line)
  const range = rangeIn(line, network)
  const whole = range.kind === 'range' ? networkByEnds(line, range, isAmongNetworks) : null
  if (whole !== null) {
    addNetwork(line, whole, rows)
    return
  }
  if (network !== null && listsNetworks(line))
    addNetwork(line, { kind: 'network', cidr: network }, rows)
  else if (network !== null)
    rows.network(row, { vrf, cidr: network, location: line.location, ...line.labels })
  const isDhcp = /dhcp/i.test(line.columns.titleOf('first'))
  const common = {
    vrf,
    description: isDhcp && network !== null ? 'DHCP' : nameAndDescription(line),
    owner: line.textOrNull('owner'),
    location: line.location,
    ...line.labels,
    hasOwnMask: line.text('first').includes('/'),
    tags: isDhcp
      ? [...tagsOf(line).filter(tag => !tag.startsWith('status=')), IMPORTED_TAG]
      : tagsOf(line),
    customFields: line.customFields,
  }
  const facts = (ip: string, prefixLength: number | null) => ({
    ...common,
    prefixLength,
    ...(network === null && networkFactsOf(line, ip, prefixLength)),
  })
  const text = excerptOf([line.text('first'), line.text('last')].filter(Boolean).join('-'))
  if (range.kind === 'unclear') rows.skip(row, 'range', text, range)
  else if (line.status === 'free' && !isDhcp) rows.leaveOut(row, 'range', text, clause('row-free'))
  else if (range.kind === 'range')
    rows.range(row, {
      ...facts(range.first, range.prefixLength),
      first: range.first,
      last: range.last,
    })
  else if (range.kind === 'address')
    rows.address(row, { ...facts(range.ip, range.prefixLength), ip: range.ip })
}

/** Whether the table lists networks with their DHCP ranges, not just ranges, judging by its columns. */
function listsNetworks({ columns }: TableRow): boolean {
  return (
    columns.has('gateway') ||
    columns.has('vlan') ||
    columns.has('mask') ||
    /dhcp/i.test(columns.titleOf('first'))
  )
}

function rangeIn(line: TableRow, network: string | null): ParsedAddressCell {
  const [first = '', mask = line.text('mask')] = line.text('first').split('/')
  const [last = ''] = (line.text('last') || first).split('/')
  if (isTotal(first)) return { kind: 'unclear', result: 'left-out', reason: [clause('row-totals')] }
  const [from, to] = [readAddress(first), readAddress(last)]
  if (from !== null && to !== null) return rangeOf(from, to, readMask(mask, from))
  const text = line.text('last') === '' ? first : `${first}-${last}`
  const [abbreviated, ...others] = [readShortAddress(text, network) ?? readAddresses(text)].flat()
  if (others.length > 0)
    return refusedCell(uncoded('the cell has several ranges'), uncoded('give each its own row'))
  // A remark such as "static only" is no mistake.
  const isRemark = abbreviated?.kind === 'unclear' && network !== null && !/\d/.test(text)
  if (abbreviated?.kind === 'range')
    return {
      ...abbreviated,
      prefixLength: abbreviated.prefixLength ?? readMask(mask, abbreviated.first),
    }
  return isRemark ? abbreviated : refusedCell(clause('row-bad-end'))
}
