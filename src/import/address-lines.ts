// Reads the rows of a table that lists addresses, and turns each into an address, range, reservation or lease.
// A `TableRow` is one input row, with its cells looked up by meaning. `RowEmitter` collects the output: the items to import,
// and the reason for each one that is left out or refused.

import { parseAddress } from '../ledger/index.js'
import { IMPORTED_TAG } from '../lib/index.js'
import {
  asNetwork,
  type ParsedAddressCell,
  rangeOf,
  readAddress,
  readAddresses,
  readMask,
} from './address-cell.js'
import { type AddressColumn, addressColumnsOf } from './address-columns.js'
import { cidrOf, contains } from './cidr-cell.js'
import type { Column } from './column-uses.js'
import { type DayOrder, readDateCell } from './date-cell.js'
import { Enumeration } from './enumeration.js'
import { excerptOf, joinTexts } from './fitting.js'
import type { ColumnMeaning } from './header-words.js'
import { readMac } from './mac-cell.js'
import { addNetwork, descriptionOf, nameAndDescription, networkOf, tagsOf } from './other-lines.js'
import type { AddressItem, Fields, RowEmitter } from './rows.js'
import { textOf } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'
import { isShortAddress, readShortAddress } from './short-address.js'
import { type Status, statusFromHostname } from './status-words.js'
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

const IN_USE_NOTE =
  'Rows that have only an address count as in use, because the list does not go through their whole network.'

/** Table-wide context. */
type TableContext = {
  /** The network named in the table's title. */
  readonly network: string | null
  /** The network named in the sheet's name, used only to complete abbreviated addresses such as `.5`. */
  readonly sheetNetwork: string | null
  readonly dayOrder: DayOrder | null
}

/** Reads each address column of each row. A heading between the rows may name the network of those below it. */
export function readAddressLines(
  columns: readonly Column[],
  lines: SheetRows,
  context: TableContext,
  rows: RowEmitter,
): void {
  const readers = addressColumnsOf(columns, lines).map(
    column => new AddressLines(column, lines, context, rows),
  )
  const [main] = readers as [AddressLines]
  for (const source of lines) {
    const heading = headingIn(source, main.columns)
    if (heading !== null) {
      main.startNetwork(readTitles([heading], rows))
      continue
    }
    const seen: string[] = []
    for (const reader of readers) {
      const line = new TableRow(reader.columns, source)
      const text = line.text('address')
      if (text === '' || seen.includes(text)) continue
      seen.push(text)
      reader.read(line)
    }
    if (seen.length > 0) continue
    const line = new TableRow(main.columns, source)
    if (hostDetails.some(meaning => line.text(meaning) !== ''))
      rows.leaveOut(line.row, 'address', '', 'the row has no address')
  }
  for (const reader of readers) reader.addRuns()
}

type AddressCell = Extract<ParsedAddressCell, { kind: 'address' }>

/** Consecutive addresses marked as DHCP addresses, which are merged into one range. */
type Run = { row: number; first: string; last: string; item: AddressItem }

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
  /** The network column mostly repeats the row before, and parsing it is slow. */
  #lastNetwork: { text: string; cidr: string | null } = { text: '', cidr: null }
  readonly #runs: Run[] = []
  /** The addresses that any row names as its gateway, after the VRF. */
  readonly #gateways = new Set<string>()
  /** Made when the first row with only an address is met. */
  #enumeration: Enumeration | null = null

  constructor(
    { columns, isMain, label }: AddressColumn,
    readonly lines: SheetRows,
    readonly context: TableContext,
    readonly rows: RowEmitter,
  ) {
    this.columns = columns
    this.#network = isMain ? context.network : null
    this.#label = label
    this.#hasHostDetails = hostDetails.some(meaning => columns.has(meaning))
    this.#isLeaseTable = columns.has('clientId') && columns.has('expires')
    for (const source of columns.has('gateway') ? lines : []) {
      const line = new TableRow(columns, source)
      this.#gateways.add(`${line.vrf} ${line.text('gateway')}`)
    }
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
    if (!isShortAddress(line.text('address'))) return readAddresses(cell)
    const hasOwnNetwork = line.text('network') !== ''
    const network = hasOwnNetwork
      ? networkOf(line)
      : (this.#networkAbove ?? this.#network ?? this.context.sheetNetwork)
    return [readShortAddress(cell, network) ?? []].flat()
  }

  /** Emits the runs of DHCP addresses, joined wherever in the table their rows stand. */
  addRuns(): void {
    const keyed = this.#runs.map(run => ({ run, value: parseAddress(run.first)?.value ?? 0n }))
    keyed.sort(
      (one, other) =>
        (one.run.item.vrf ?? '').localeCompare(other.run.item.vrf ?? '') ||
        Number(one.value - other.value),
    )
    const joined: Run[] = []
    for (const { run } of keyed) append(joined, run)
    for (const { row, first, last, item } of joined) {
      const { vrf, description, owner, tags, prefixLength, customFields } = item
      const fields = { vrf, description, owner, tags, prefixLength, customFields }
      if (first === last) this.rows.add(row, item)
      else this.rows.range(row, { ...fields, first, last })
    }
  }

  #addParsed(line: TableRow, parsed: Exclude<ParsedAddressCell, { kind: 'unclear' }>): void {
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
      if (network?.kind === 'network') this.#addParsed(line, network)
      else this.#addAddress(line, length === null ? parsed : { ...parsed, prefixLength: length })
      return
    }
    const { first, last } = parsed
    if (statusIn(line) === 'free') {
      this.rows.leaveOut(row, 'range', `${first}-${last}`, 'the file marks it as free')
      return
    }
    const prefixLength = parsed.prefixLength ?? this.#prefixLengthFor(line, first)
    const description = joinTexts(nameAndDescription(line), this.#label)
    const { vrf, customFields } = line
    const fields = {
      vrf,
      description,
      owner: line.textOrNull('owner'),
      tags: tagsOf(line),
      customFields,
    }
    this.rows.range(row, { ...fields, first, last, prefixLength })
  }

  #addAddress(line: TableRow, address: AddressCell): void {
    const { ip, prefixLength } = address
    if (this.#isLeaseTable && !isReserved(line)) {
      this.#addLease(line, address)
      return
    }
    const status = this.#isLeaseTable ? null : statusIn(line)
    const freeReason = this.#isLeaseTable ? null : this.#whyFree(line, status, prefixLength)
    if (freeReason !== null) {
      this.rows.leaveOut(line.row, 'address', ip, freeReason)
      return
    }
    const { item, notes } = this.#buildItem(line, address)
    const isUnnamed =
      item.hostname === null ||
      (status === 'reserved' && statusFromHostname(item.hostname) !== null)
    const isBareAddress = isUnnamed && item.mac === null && !item.isGateway
    if (status === 'dhcp' && isBareAddress) {
      append(this.#runs, { row: line.row, first: ip, last: ip, item })
      return
    }
    if (this.#isLeaseTable) this.rows.add(line.row, item, notes)
    else if (status === 'reserved' && isBareAddress) {
      const { vrf, description } = item
      this.rows.add(line.row, { type: 'reservation', vrf, ip, prefixLength, description }, notes)
    } else this.#addWithExpiry(line, item, notes)
  }

  #addLease(line: TableRow, address: AddressCell): void {
    const { ip } = address
    const { row } = line
    if (line.status === 'declined') {
      const reason =
        'the DHCP server does not hand it out: another machine answered at that address'
      this.rows.leaveOut(row, 'address', ip, reason)
      return
    }
    const { item, notes } = this.#buildItem(line, address)
    const expiry = readDateCell(line.cell('expires'), this.context.dayOrder)
    // An unreadable expiry matters only if the user chose to import leases.
    if ('fault' in expiry && this.rows.choices.leases)
      this.rows.refuse(row, 'address', ip, expiry.fault)
    else {
      const expiresMs = 'ms' in expiry ? expiry.ms : null
      this.rows.lease(row, { ...item, expiresMs, tags: [IMPORTED_TAG] }, notes)
    }
  }

  /** Adds the address with its expiry date, if any. */
  #addWithExpiry(line: TableRow, item: AddressItem, notes: readonly string[]): void {
    const cell = line.cell('expires')
    const expiry = textOf(cell) === '' ? { ms: null } : readDateCell(cell, this.context.dayOrder)
    if ('fault' in expiry)
      this.rows.add(line.row, item, [
        ...notes,
        `${expiry.fault}; it is imported without an expiry date`,
      ])
    else if (expiry.ms !== null && expiry.ms <= this.rows.choices.nowMs)
      this.rows.leaveOut(line.row, 'address', item.ip, 'it has already expired')
    else
      this.rows.add(line.row, expiry.ms === null ? item : { ...item, expiresMs: expiry.ms }, notes)
  }

  #buildItem(line: TableRow, { ip, prefixLength, note: addressNote }: AddressCell) {
    const { mac, note } = readMac(line.text('mac') || line.text('clientId'))
    const { vlan } = line
    const device = line.textOrNull('device')
    // Without a host name, the device name is used instead.
    const isNamed = this.columns.has('hostname') && line.text('hostname') !== ''
    const customFields: Fields = {
      ...line.customFields,
      ...(device === null || !isNamed ? {} : { device }),
      ...customFieldOf(line, 'interface'),
      ...customFieldOf(line, 'port'),
    }
    const item: AddressItem = {
      type: 'address',
      vrf: line.vrf,
      ip,
      prefixLength,
      hasOwnMask: line.text('address').includes('/'),
      // Import it even if it is in no known network.
      knownOnly: false,
      vlanId: vlan.id,
      expiresMs: null,
      isGateway: this.#gateways.has(`${line.vrf} ${ip}`) || isGateway(line),
      // Scanners repeat the address when they find no name.
      hostname: line.text('hostname') === ip ? device : (line.textOrNull('hostname') ?? device),
      mac,
      description: joinTexts(descriptionOf(line), this.#label),
      owner: line.textOrNull('owner'),
      deviceType: line.textOrNull('deviceType'),
      location: line.textOrNull('location'),
      tags: this.#isLeaseTable ? [] : tagsOf(line).filter(tag => !tag.startsWith('section=')),
      customFields,
    }
    const mask = line.text('mask')
    const maskNote =
      mask === '' || prefixLength !== null
        ? undefined
        : `'${excerptOf(mask)}' is not a mask or prefix length`
    const notes = [addressNote, note, maskNote, vlan.note]
    return { item, notes: notes.filter(text => text !== undefined) }
  }

  /** @returns why the row counts as a free address, or null if it does not */
  #whyFree(line: TableRow, status: Status | null, prefixLength: number | null): string | null {
    if (status === 'free') return 'the file marks it as free'
    if (status !== null || !this.#hasHostDetails || line.text('status') !== '') return null
    if (this.columns.isPhpipam) return null
    const isUsed = line.saysYes('gateway') || hostDetails.some(meaning => line.text(meaning) !== '')
    if (isUsed) return null
    this.#enumeration ??= new Enumeration(this.lines, this.columns.at('address'))
    if (this.#enumeration.covers(line.text('address'), prefixLength))
      return 'the row has only an address, so it counts as free'
    if (!this.rows.notes.includes(IN_USE_NOTE)) this.rows.note(IN_USE_NOTE)
    return null
  }

  /** The prefix length from the mask column, the network column or the title, if the address is in that network. */
  #prefixLengthFor(line: TableRow, ip: string): number | null {
    const mask = line.text('mask')
    if (mask !== '') return readMask(mask, ip)
    const text = line.text('network')
    if (text === '' && this.#network === null) return null
    if (text !== this.#lastNetwork.text) this.#lastNetwork = { text, cidr: cidrOf(text) }
    const network = [this.#lastNetwork.cidr, this.#network].find(
      cidr => cidr !== null && contains(cidr, ip),
    )
    return network ? Number(network.split('/')[1]) : null
  }
}

/** Adds a run, or extends the last one by it. */
function append(runs: Run[], run: Run): void {
  const previous = runs.at(-1)
  if (previous?.item.vrf === run.item.vrf && follows(previous.last, run.first))
    previous.last = run.last
  else runs.push(run)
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

function isGateway(line: TableRow): boolean {
  return line.saysYes('gateway') || line.saysYes('isGateway') || line.status === 'gateway'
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

function customFieldOf(line: TableRow, meaning: ColumnMeaning): Fields {
  const text = line.text(meaning)
  return text === '' ? {} : { [meaning]: text }
}

function follows(before: string, ip: string): boolean {
  const [previous, next] = [parseAddress(before), parseAddress(ip)]
  return (
    previous !== null &&
    next !== null &&
    previous.family === next.family &&
    next.value === previous.value + 1n
  )
}
