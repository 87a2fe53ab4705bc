// Rows of a table of addresses.
import { parseAddress } from '../ledger/index.js'
import {
  asNetwork,
  type ParsedAddressCell,
  rangeOf,
  readAddress,
  readAddresses,
  readMask,
} from './address-cell.js'
import { type DayOrder, readMoment } from './date-cell.js'
import { joined, short } from './fitting.js'
import type { Meaning } from './header-words.js'
import type { Columns, Line } from './line.js'
import { readMac } from './mac-cell.js'
import { describe, tagsOf } from './other-lines.js'
import type { AddressItem, Fields, Rows } from './rows.js'
import { textOf } from './sheet.js'
import { type Status, statusOf } from './status-words.js'

/** A row with all of these columns empty is taken to be a free address. */
const facts: readonly Meaning[] = [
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

/** Table-wide context. */
type TableContext = {
  /** Prefix length of the network named in the table's title. */
  readonly prefixLength: number | null
  readonly dayOrder: DayOrder | null
}

/** A run of consecutive DHCP addresses. */
type Run = { row: number; first: string; last: string; rows: number; item: AddressItem }

export class AddressLines {
  readonly #hasFacts: boolean
  readonly #isLeases: boolean
  #run: Run | null = null

  constructor(
    readonly columns: Columns,
    readonly around: TableContext,
    readonly rows: Rows,
  ) {
    this.#hasFacts = facts.some(meaning => columns.has(meaning))
    this.#isLeases = columns.has('clientId') && columns.has('expires')
  }

  read(line: Line): void {
    const parsed = withLast(readAddresses(line.cell('address')), line)
    const value = short(textOf(line.cell('address')))
    if (parsed.length === 0) {
      if (facts.some(meaning => line.text(meaning) !== ''))
        this.rows.leaveOut(line.row, 'address', '', 'the row has no address')
      return
    }
    for (const one of parsed) {
      if (one.kind === 'unclear') {
        this.rows[one.result === 'refused' ? 'refuse' : 'leaveOut'](
          line.row,
          'address',
          value,
          one.reason,
        )
      } else this.#take(line, one)
    }
  }

  end(): void {
    const run = this.#run
    this.#run = null
    if (run === null) return
    const { vrf, description, owner, tags, prefixLength, customFields } = run.item
    if (run.rows === 1) this.rows.add(run.row, run.item)
    else {
      const fields = { vrf, description, owner, tags, prefixLength, customFields }
      this.rows.range(run.row, { ...fields, first: run.first, last: run.last })
    }
  }

  #take(line: Line, parsed: Exclude<ParsedAddressCell, { kind: 'unclear' }>): void {
    const { row } = line
    if (parsed.kind === 'network') {
      const { vrf, customFields } = line
      const named = joined(line.maybe('hostname'), describe(line))
      const fields = { vrf, cidr: parsed.cidr, description: named, customFields }
      this.rows.network(
        row,
        { ...fields, vlanId: line.vlan.id, location: line.maybe('location') },
        parsed.note === undefined ? [] : [parsed.note],
      )
      return
    }
    if (parsed.kind === 'address') {
      const length = parsed.prefixLength ?? this.#lengthBeside(line, parsed.ip)
      const isNetwork = this.columns.has('mask') && length !== null
      const network = isNetwork ? asNetwork(parsed.ip, length) : null
      if (network?.kind === 'network') this.#take(line, network)
      else this.#takeAddress(line, parsed.ip, length)
      return
    }
    this.end()
    const { first, last } = parsed
    const status = statusOf(line.text('status'))
    if (status === 'free') {
      this.rows.leaveOut(row, 'range', `${first}-${last}`, 'the file marks it as free')
      return
    }
    const prefixLength = parsed.prefixLength ?? this.#lengthBeside(line, first)
    const description = joined(line.maybe('hostname'), describe(line))
    const { vrf, customFields } = line
    const fields = {
      vrf,
      description,
      owner: line.maybe('owner'),
      tags: tagsOf(line),
      customFields,
    }
    this.rows.range(row, { ...fields, first, last, prefixLength })
  }

  #takeAddress(line: Line, ip: string, prefixLength: number | null): void {
    if (this.#isLeases && !isReserved(line)) {
      this.#takeLease(line, ip, prefixLength)
      return
    }
    const status = this.#isLeases ? null : statusOf(line.text('status'))
    const free = this.#isLeases ? null : this.#freeFault(line, status)
    if (free !== null) {
      this.end()
      this.rows.leaveOut(line.row, 'address', ip, free)
      return
    }
    const { item, notes } = this.#item(line, ip, prefixLength)
    const isPlain = item.hostname === null && item.mac === null && !item.isGateway
    if (status === 'dhcp' && isPlain) {
      this.#extend(line.row, item)
      return
    }
    this.end()
    if (this.#isLeases) this.rows.add(line.row, item, notes)
    else if (status === 'reserved' && isPlain) {
      const { vrf, description } = item
      this.rows.add(line.row, { type: 'reservation', vrf, ip, prefixLength, description }, notes)
    } else this.#add(line, item, notes)
  }

  #takeLease(line: Line, ip: string, prefixLength: number | null): void {
    const { row } = line
    if (statusOf(line.text('status')) === 'declined') {
      const reason =
        'the DHCP server does not hand it out: another machine answered at that address'
      this.rows.leaveOut(row, 'address', ip, reason)
      return
    }
    const { item, notes } = this.#item(line, ip, prefixLength)
    const end = readMoment(line.cell('expires'), this.around.dayOrder)
    if ('fault' in end && this.rows.choices.leases) this.rows.refuse(row, 'address', ip, end.fault)
    else {
      const expiresMs = 'ms' in end ? end.ms : null
      this.rows.lease(row, { ...item, expiresMs, tags: ['status=dhcp'] }, notes)
    }
  }

  /** Adds the address with its expiry date, if any. */
  #add(line: Line, item: AddressItem, notes: readonly string[]): void {
    const cell = line.cell('expires')
    const end = textOf(cell) === '' ? { ms: null } : readMoment(cell, this.around.dayOrder)
    if ('fault' in end)
      this.rows.add(line.row, item, [
        ...notes,
        `${end.fault}; it is imported without an expiry date`,
      ])
    else if (end.ms !== null && end.ms <= this.rows.choices.nowMs)
      this.rows.leaveOut(line.row, 'address', item.ip, 'it has already expired')
    else this.rows.add(line.row, { ...item, expiresMs: end.ms }, notes)
  }

  #item(line: Line, ip: string, prefixLength: number | null) {
    const { mac, note } = readMac(line.text('mac') || line.text('clientId'))
    const device = line.maybe('device')
    // Without a host name, the device name is used instead.
    const isNamed = this.columns.has('hostname') && line.text('hostname') !== ''
    const customFields: Fields = {
      ...line.customFields,
      ...(device === null || !isNamed ? {} : { device }),
      ...fieldOf(line, 'interface'),
      ...fieldOf(line, 'port'),
    }
    const item: AddressItem = {
      type: 'address',
      vrf: line.vrf,
      ip,
      prefixLength,
      hasOwnMask: line.text('address').includes('/'),
      knownOnly: false,
      vlanId: line.vlan.id,
      expiresMs: null,
      isGateway: isGateway(line),
      hostname: line.maybe('hostname') ?? device,
      mac,
      description: describe(line),
      owner: line.maybe('owner'),
      deviceType: line.maybe('deviceType'),
      location: line.maybe('location'),
      tags: this.#isLeases ? [] : tagsOf(line).filter(tag => !tag.startsWith('section=')),
      customFields,
    }
    return { item, notes: note === undefined ? [] : [note] }
  }

  #extend(row: number, item: AddressItem): void {
    const run = this.#run
    if (run !== null && run.item.vrf === item.vrf && follows(run.last, item.ip)) {
      run.last = item.ip
      run.rows++
      return
    }
    this.end()
    this.#run = { row, first: item.ip, last: item.ip, rows: 1, item }
  }

  #freeFault(line: Line, status: Status | null): string | null {
    if (status === 'free') return 'the file marks it as free'
    if (status !== null || !this.#hasFacts || line.text('status') !== '') return null
    if (this.columns.isPhpipam) return null
    const isUsed = line.is('gateway') || facts.some(meaning => line.text(meaning) !== '')
    return isUsed ? null : 'the row has only an address, so it counts as free'
  }

  /** The prefix length from the mask column, the network column or the title, in that order. */
  #lengthBeside(line: Line, ip: string): number | null {
    const mask = line.text('mask')
    const network = line.text('network').split('/')
    if (mask !== '') return readMask(mask, ip)
    if (network[1] !== undefined && readAddress(network[0] ?? '') !== null)
      return readMask(network[1], ip)
    return ip.includes(':') ? null : this.around.prefixLength
  }
}

function isGateway(line: Line): boolean {
  return line.is('gateway') || line.is('isGateway') || statusOf(line.text('status')) === 'gateway'
}

/** DHCP servers mark reservations in either the expiry or the status column. */
function isReserved(line: Line): boolean {
  return /reserv/i.test(`${line.text('expires')} ${line.text('status')}`)
}

/** Handles tables that give the end of a range in a separate column. */
function withLast(parsed: ParsedAddressCell[], line: Line): ParsedAddressCell[] {
  const last = readAddress(line.text('last'))
  const [first] = parsed
  return last === null || first?.kind !== 'address' || parsed.length > 1
    ? parsed
    : [rangeOf(first.ip, last, first.prefixLength)]
}

function fieldOf(line: Line, meaning: Meaning): Fields {
  const text = line.text(meaning)
  return text === '' ? {} : { [meaning]: text }
}

function follows(before: string, ip: string): boolean {
  const [one, next] = [parseAddress(before), parseAddress(ip)]
  return (
    one !== null && next !== null && one.family === next.family && next.value === one.value + 1n
  )
}
