// Reads the rows of a table that lists addresses, and turns each into an address, range, reservation or lease.
// A `TableRow` is one input row, with its cells looked up by meaning. `RowEmitter` collects the output: the items to import,
// and the reason for each one that is left out or refused.

import { IMPORTED_TAG } from '../../lib/index.js'
import {
  asNetwork,
  type ParsedAddressCell,
  rangeOf,
  readAddress,
  readMask,
} from '../cells/address-cell.js'
import { contains } from '../cells/cidr-cell.js'
import { type DayOrder, readDateCell } from '../cells/date-cell.js'
import { excerptOf, joinTexts } from '../cells/field-limits.js'
import { type Remarked, readRemarkedAddresses } from '../cells/remarks.js'
import { isShortAddress, readShortAddress } from '../cells/short-address.js'
import { type Status, statusFromHostname } from '../cells/status-words.js'
import { type Clause, clause, uncoded } from '../clauses/clause.js'
import type { CellAccounts } from '../completeness/unread-cells.js'
import { textOfItem } from '../plan/verdict.js'
import type { RowEmitter } from '../row-emitter.js'
import type { AddressItem } from '../rows.js'
import { asRange, type RangeItem, type ReservationItem } from '../rows.js'
import { type AddressColumn, addressColumnsOf } from './address-columns.js'
import { type AddressCell, addressItemOf, asReservation, isWire, lengthOf } from './address-item.js'
import type { Column } from './column-uses.js'
import { DhcpRuns } from './dhcp-runs.js'
import { Enumeration } from './enumeration.js'
import type { ColumnMeaning } from './header-words.js'
import { NamedSubnets } from './named-subnets.js'
import { networkByEnds } from './network-ends.js'
import { addNetwork, networkOf, readNetworkLine } from './network-lines.js'
import { OwnCells } from './own-cells.js'
import { textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'
import { type Columns, TableRow } from './table-row.js'
import { headingIn, readTitles } from './titles.js'

/** Columns that describe a host. A row with all of them empty is a free address, if the list enumerates its network. */
const hostDetails: readonly ColumnMeaning[] = [
  'hostname',
  'mac',
  'description',
  'comment',
  'owner',
  'deviceType',
  'device',
  'interface',
  'role',
  'clientId',
]

const IN_USE_NOTE = clause('row-bare-in-use')

/** Table-wide context. */
type TableContext = {
  /** The network named in the table's title. */
  readonly network: string | null
  /** The network named in the sheet's name, used only to complete abbreviated addresses such as `.5`. */
  readonly sheetNetwork: string | null
  readonly dayOrder: DayOrder | null
  readonly cells: CellAccounts
}

/** Reads each address column of each row. A heading between the rows may name the network of those below it. */
export function readAddressLines(
  columns: readonly Column[],
  lines: SheetRows,
  context: TableContext,
  rows: RowEmitter,
): void {
  const ownCells = new OwnCells(columns, lines)
  const readers = addressColumnsOf(columns, lines).map(
    column => new AddressLines(column, lines, { ...context, ownCells }, rows),
  )
  const [main] = readers as [AddressLines]
  const { listsLeases } = main.columns
  const namesSubnets = !listsLeases && (main.columns.has('network') || main.columns.has('mask'))
  const [runs, subnets] = [new DhcpRuns(), new NamedSubnets()]
  for (const source of lines) {
    const heading = headingIn(source, main.columns)
    if (heading !== null) {
      main.startNetwork(readTitles([heading], rows))
      continue
    }
    const line = new TableRow(main.columns, source)
    const given = context.cells.check(source, () => {
      if (!readEach(readers, line) && isFirstOfNetwork(line, subnets)) readNetworkLine(line, rows)
    })
    if (namesSubnets) subnets.note(line, given)
    for (const row of given) if (listsLeases || !runs.take(row)) rows.emit(row)
  }
  for (const row of runs.finish()) rows.emit(row)
  subnets.finish(rows)
}

/** @returns false if the row has no address */
function readEach(readers: readonly AddressLines[], mainLine: TableRow): boolean {
  const seen: string[] = []
  for (const reader of readers) {
    const line = reader === readers[0] ? mainLine : new TableRow(reader.columns, mainLine.source)
    const text = line.text('address')
    if (text === '' || seen.includes(text)) continue
    seen.push(text)
    reader.read(line)
  }
  return seen.length > 0
}

/** Whether a row without an address describes its subnet, and not a host that has yet to get one. */
function isFirstOfNetwork(line: TableRow, subnets: NamedSubnets): boolean {
  const cidr = networkOf(line)
  const isHost = line.text('hostname') + line.text('mac') + line.text('device') !== ''
  return cidr !== null && !isHost && !subnets.has(line, cidr)
}

/** Reads one address column. */
class AddressLines {
  readonly columns: Columns
  /** The network named in the nearest title or heading. */
  #network: string | null
  /** The last network listed in a row since that heading; abbreviated addresses below the row belong to it. */
  #networkAbove: string | null = null
  /** The column's header if it tells this address from others in the row, such as "iLO IP". */
  readonly #label: string | null
  readonly #hasHostDetails: boolean
  readonly #isLeaseTable: boolean
  /** Made when the first row with only an address is met. */
  #enumeration: Enumeration | null = null

  constructor(
    { columns, isMain, label }: AddressColumn,
    readonly lines: SheetRows,
    readonly context: TableContext & { readonly ownCells: OwnCells },
    readonly rows: RowEmitter,
  ) {
    this.columns = columns
    this.#network = isMain ? context.network : null
    this.#label = label
    this.#hasHostDetails = hostDetails.some(meaning => columns.has(meaning))
    this.#isLeaseTable = columns.listsLeases
  }

  startNetwork(cidr: string | null): void {
    this.#network = cidr
    this.#networkAbove = null
  }

  read(line: TableRow): void {
    for (const parsed of withRangeEnd(this.#parse(line), line)) {
      if (parsed.kind === 'unclear')
        this.rows.skip(line.row, 'address', excerptOf(line.text('address')), parsed)
      else this.#addParsed(line, parsed)
    }
  }

  #parse(line: TableRow): ParsedAddressCell[] {
    const cell = line.cell('address')
    if (!isShortAddress(line.text('address'))) return readRemarkedAddresses(cell)
    const hasOwnNetwork = line.text('network') !== ''
    const network = hasOwnNetwork
      ? networkOf(line)
      : (this.#networkAbove ?? this.#network ?? this.context.sheetNetwork)
    return [readShortAddress(cell, network) ?? []].flat()
  }

  #addParsed(
    line: TableRow,
    parsed: Exclude<ParsedAddressCell, { kind: 'unclear' }> & Remarked,
  ): void {
    const { row } = line
    if (parsed.kind === 'network') {
      addNetwork(line, parsed, this.rows)
      this.#networkAbove = parsed.cidr
      return
    }
    if (parsed.kind === 'address') {
      const length = parsed.prefixLength ?? this.#prefixLengthFor(line, parsed.ip)
      const isNetwork = this.columns.has('mask') && length !== null
      const network = isNetwork ? asNetwork(parsed.ip, length) : null
      if (network?.kind === 'network') this.#addParsed(line, { ...parsed, ...network })
      else this.#addAddress(line, length === null ? parsed : { ...parsed, prefixLength: length })
      return
    }
    const { first, last } = parsed
    const prefixLength = parsed.prefixLength ?? this.#prefixLengthFor(line, first)
    // Under a title, a range over the whole network is a range all the same.
    const network =
      this.#network === null || prefixLength !== lengthOf(this.#network)
        ? networkByEnds(line, {
            ...parsed,
            prefixLength: line.text('mask') === '' ? parsed.prefixLength : prefixLength,
          })
        : null
    if (statusIn(line) === 'free')
      this.rows.leaveOut(row, 'range', `${first}-${last}`, clause('row-free'))
    else if (network !== null) this.#addParsed(line, { ...parsed, ...network })
    else {
      const { item, notes } = addressItemOf(
        line,
        {
          ...parsed,
          kind: 'address',
          ip: first,
          prefixLength,
        },
        this.#label,
      )
      const description = joinTexts(item.hostname, item.description)
      this.#addWithExpiry(
        line,
        asRange({ ...item, hostname: null, mac: null, description }, last),
        notes,
      )
    }
  }

  #addAddress(line: TableRow, address: AddressCell): void {
    const { ip, prefixLength } = address
    if (this.#isLeaseTable && !isReserved(line)) {
      this.#addLease(line, address)
      return
    }
    const status = this.#isLeaseTable ? null : statusIn(line)
    const freeReason =
      this.#isLeaseTable || (address.remark && status === null)
        ? null
        : this.#whyFree(line, status, prefixLength)
    if (freeReason !== null) {
      this.rows.leaveOut(line.row, 'address', ip, freeReason)
      return
    }
    const { item, notes } = addressItemOf(line, address, this.#label)
    const isUnnamed =
      item.hostname === null ||
      (status === 'reserved' && statusFromHostname(item.hostname) !== null)
    const isBareAddress = isUnnamed && item.mac === null && !item.isGateway
    if (this.#isLeaseTable || (status === 'dhcp' && isBareAddress))
      this.rows.add(line.row, item, notes)
    else
      this.#addWithExpiry(
        line,
        status === 'reserved' && isBareAddress ? asReservation(item) : item,
        notes,
      )
  }

  #addLease(line: TableRow, address: AddressCell): void {
    const { ip } = address
    const { row } = line
    this.rows.mentions.free({ row, sheet: this.rows.sheet }, ip)
    if (line.status === 'declined') {
      const reason = uncoded(
        'the DHCP server does not hand it out: another machine answered at that address',
      )
      this.rows.leaveOut(row, 'address', ip, reason)
      return
    }
    const { item, notes } = addressItemOf(line, address, this.#label)
    const expiry = readDateCell(line.cell('expires'), this.context.dayOrder)
    // An unreadable expiry matters only if leases are imported.
    if ('fault' in expiry && this.rows.importsLeases)
      this.rows.refuse(row, 'address', ip, expiry.fault)
    else {
      const expiresMs = 'ms' in expiry ? expiry.ms : null
      this.rows.lease(row, { ...item, expiresMs, tags: [IMPORTED_TAG] }, notes)
    }
  }

  /** Adds the address with its expiry date, if any. */
  #addWithExpiry(
    line: TableRow,
    item: AddressItem | RangeItem | ReservationItem,
    notes: readonly Clause[],
  ): void {
    // With an expiry, a DHCP range would count as a lease.
    const cell =
      item.type === 'range' && item.tags.includes(IMPORTED_TAG) ? null : line.cell('expires')
    const expiry = textOf(cell) === '' ? { ms: null } : readDateCell(cell, this.context.dayOrder)
    if ('fault' in expiry)
      this.rows.add(line.row, item, [...notes, expiry.fault, clause('row-no-expiry')])
    else if (expiry.ms !== null && expiry.ms <= this.rows.choices.nowMs)
      this.rows.leaveOut(line.row, item.type, textOfItem(item), clause('row-expired'))
    else
      this.rows.add(line.row, expiry.ms === null ? item : { ...item, expiresMs: expiry.ms }, notes)
  }

  /** @returns why the row is not allocated, or null if it is */
  #whyFree(line: TableRow, status: Status | null, prefixLength: number | null): Clause | null {
    if (status === 'free') return clause('row-free')
    if (status !== null || !this.#hasHostDetails || line.text('status') !== '') return null
    if (this.columns.isPhpipam) return null
    const isUsed = line.saysYes('gateway') || hostDetails.some(meaning => line.text(meaning) !== '')
    if (isUsed) return null
    this.#enumeration ??= new Enumeration(this.lines, this.columns.at('address'))
    if (this.#enumeration.covers(line.text('address'), prefixLength)) return this.#whyNoHost(line)
    this.rows.noteOnce(IN_USE_NOTE)
    return null
  }

  /** In a list that goes through its network, only a row without any cell of its own is free. */
  #whyNoHost(line: TableRow): Clause {
    const cells = this.context.ownCells.of(line.source)
    if (cells.length === 0) return clause('row-only-address')
    if (cells.some(({ text }) => statusFromHostname(text) === 'free')) return clause('row-free')
    return clause('row-other-cells', { columns: excerptOf(cells.map(one => one.title).join(', ')) })
  }

  /** The prefix length from the network column, the mask column or the title, if the address is in that network. */
  #prefixLengthFor(line: TableRow, ip: string): number | null {
    const [named, mask] = [networkOf(line), line.text('mask')]
    const subnet = named !== null && contains(named, ip) ? named : null
    const length = mask === '' || isWire(subnet) ? null : readMask(mask, ip)
    if (length !== null || subnet !== null) return length ?? lengthOf(subnet)
    return mask === '' && this.#network !== null && contains(this.#network, ip)
      ? lengthOf(this.#network)
      : null
  }
}

/** The status column or, if that is empty, a status written in place of all the host's details. */
function statusIn(line: TableRow): Status | null {
  if (line.text('status') !== '') return line.status
  let status: Status | null = null
  for (const meaning of hostDetails) {
    const text = line.text(meaning)
    if (text === '') continue
    const placeholder = statusFromHostname(text)
    if (placeholder === null) return null
    if (status !== 'reserved') status = placeholder
  }
  return status
}

/** DHCP servers mark reservations in either the expiry or the status column. */
function isReserved(line: TableRow): boolean {
  return /reserv/i.test(`${line.text('expires')} ${line.text('status')}`)
}

/** Handles tables that give the end of a range in a separate column. */
function withRangeEnd(parsed: ParsedAddressCell[], line: TableRow): ParsedAddressCell[] {
  if (line.text('last') === '') return parsed
  const last = readAddress(line.text('last'))
  const [first] = parsed
  return last === null || first?.kind !== 'address' || parsed.length > 1
    ? parsed
    : [rangeOf(first.ip, last, first.prefixLength)]
}
