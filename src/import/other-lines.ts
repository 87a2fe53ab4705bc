// Reads the rows of tables that list networks, ranges, VLANs, AS numbers or VRFs. A `TableRow` is one input row, with cells
// accessed by column meaning; `RowEmitter` collects what is read from it.

import { formatAddress, networkRange, parseCidr, usableRange } from '../ledger/index.js'
import { IMPORTED_TAG, isFailure, parseAsdot } from '../lib/index.js'
import {
  type ParsedAddressCell,
  rangeOf,
  readAddress,
  readAddresses,
  readMask,
  refusedCell,
  type UnusableCell,
} from './address-cell.js'
import { mayLackZero } from './asn-cell.js'
import { cidrOf } from './cidr-cell.js'
import { excerptOf, joinTexts } from './fitting.js'
import type { RowEmitter } from './rows.js'
import { readShortAddress } from './short-address.js'
import type { Status } from './status-words.js'
import type { TableRow } from './table-row.js'
import { siteTagOf, vlanReferenceOf } from './vlan-columns.js'
import { isTotal } from './words.js'

/** The row's description and comment, joined. */
export function descriptionOf(line: TableRow): string | null {
  return joinTexts(line.textOrNull('description'), line.textOrNull('comment'))
}

/** Statuses that need no tag, as they are implied by how the row is imported. */
const impliedStatuses: ReadonlySet<Status | null> = new Set(['used', 'free', 'gateway'])

/** Values with no matching field are kept as tags, so that nothing is lost. */
export function tagsOf(line: TableRow): string[] {
  const { status } = line
  const statusTag = impliedStatuses.has(status) ? null : (status ?? line.textOrNull('status'))
  const role = line.textOrNull('role')
  const section = line.textOrNull('section')
  return [
    ...line.tags,
    ...(statusTag === null ? [] : [`status=${statusTag}`]),
    ...(role === null ? [] : [`role=${role}`]),
    ...(section === null ? [] : [`section=${section}`]),
  ]
}

export function readNetworkLine(line: TableRow, rows: RowEmitter): void {
  const { row } = line
  const text = line.text('network')
  // A VLAN without a network is reported, unless it is just the IPv6 column that is empty.
  if (text === '' && line.text('vlan') !== '' && !/v6/i.test(line.columns.titleOf('network')))
    rows.leaveOut(row, 'network', '', 'the row has no network')
  else if (text.endsWith('(folder)'))
    rows.leaveOut(row, 'network', text, 'a folder has no addresses')
  else
    for (const network of networksOf(line)) {
      if (network.kind === 'network') addNetwork(line, network, rows)
      else rows.skip(row, 'network', excerptOf(text), network)
    }
}

type NetworkCell = Extract<ParsedAddressCell, { kind: 'network' }>

/** The row's network column, completed by its mask column. `UnusableCell` holds the reason why a value is unusable. */
function networksOf(line: TableRow): (NetworkCell | UnusableCell)[] {
  const mask = line.text('mask')
  return readAddresses(line.cell('network')).map(parsed => {
    if (parsed.kind === 'network' || parsed.kind === 'unclear') return parsed
    if (parsed.kind === 'range')
      return refusedCell('it is a range; write the network with its prefix length')
    const { ip } = parsed
    if (parsed.prefixLength === null && mask === '')
      return refusedCell('the prefix length or mask is missing')
    const cidr = cidrOf(`${ip}/${parsed.prefixLength ?? readMask(mask, ip)}`)
    if (cidr === null) return refusedCell(`'${excerptOf(mask)}' is not a mask or prefix length`)
    const note = cidr.startsWith(`${ip}/`)
      ? parsed.note
      : `${ip} is a host address; its network ${cidr} is used`
    return { kind: 'network', cidr, ...(note === undefined ? {} : { note }) }
  })
}

/** @returns null unless the row names exactly one network */
export function networkOf(line: TableRow): string | null {
  const [network, ...others] = networksOf(line)
  return network?.kind === 'network' && others.length === 0 ? network.cidr : null
}

/** Adds a network with everything that the row says about it. */
export function addNetwork(line: TableRow, { cidr, note }: NetworkCell, rows: RowEmitter): void {
  const { vlan } = line
  const owner = line.textOrNull('owner')
  const vlanName = line.textOrNull('vlanName')
  // NetBox's `users (100)` only refers to a VLAN, while `100 (users)` is how people name the network.
  const label = /\(\d+\)$/.test(line.text('vlan')) ? null : vlan.name
  const gateway = gatewayOf(line, cidr)
  const fields = {
    vrf: line.vrf,
    cidr,
    description: nameAndDescription(line) ?? vlanName ?? label,
    gateway: gateway.ip,
    vlanId: vlan.id,
    ...vlanReferenceOf(line),
    location: line.textOrNull('location'),
    tags: [...tagsOf(line), ...(owner === null ? [] : [`owner=${owner}`])],
    customFields: { ...line.customFields, ...(vlanName === null ? {} : { vlan_name: vlanName }) },
  }
  rows.network(
    line.row,
    fields,
    [note, vlan.note, gateway.note].filter(text => text !== undefined),
  )
}

export function nameAndDescription(line: TableRow): string | null {
  return joinTexts(line.textOrNull('hostname'), descriptionOf(line))
}

/** Of several gateways, the first in the network's address family. */
function gatewayOf(
  line: TableRow,
  cidr: string,
): { readonly ip: string | null; readonly note?: string } {
  const text = line.text('gateway')
  if (text === '' || /^(?:yes|no)$/i.test(text)) return { ip: null }
  const found = [
    readShortAddress(line.cell('gateway'), cidr),
    ...readAddresses(text),
    ...readAddresses(text.split(/[\s,;]/, 1)[0]),
  ].find(one => one?.kind === 'address' && one.ip.includes(':') === cidr.includes(':'))
  if (found?.kind === 'address') return { ip: found.ip }
  // The gateway of a dual-stack row is usually only the IPv4 one.
  if (cidr.includes(':') && !text.includes(':')) return { ip: null }
  return {
    ip: null,
    note: `the gateway '${excerptOf(text)}' is not an address in ${cidr}; it is left out`,
  }
}

export function readRangeLine(line: TableRow, rows: RowEmitter): void {
  const { row, vrf } = line
  if (line.text('first') === '') {
    readNetworkLine(line, rows)
    return
  }
  const network = networkOf(line)
  const range = rangeIn(line, network)
  if (network !== null) {
    const isWholeNetwork =
      range.kind === 'range' && spansWholeNetwork(network, range.first, range.last)
    if (isWholeNetwork || listsNetworks(line))
      addNetwork(line, { kind: 'network', cidr: network }, rows)
    else rows.network(row, { vrf, cidr: network, location: line.textOrNull('location') })
    if (isWholeNetwork) return
  }
  const isDhcp = /dhcp/i.test(line.columns.titleOf('first'))
  const common = {
    vrf,
    description: isDhcp && network !== null ? 'DHCP' : nameAndDescription(line),
    owner: line.textOrNull('owner'),
    location: line.textOrNull('location'),
    tags: [...tagsOf(line), ...(isDhcp ? [IMPORTED_TAG] : [])],
    customFields: line.customFields,
  }
  if (range.kind === 'range') {
    const { first, last, prefixLength } = range
    rows.range(row, { ...common, first, last, prefixLength })
  } else if (range.kind === 'address')
    rows.address(row, { ...common, ip: range.ip, prefixLength: range.prefixLength })
  else if (range.kind === 'unclear') {
    const text = [line.text('first'), line.text('last')].filter(Boolean).join('-')
    rows.skip(row, 'range', excerptOf(text), range)
  }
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
  if (isTotal(first)) return { kind: 'unclear', result: 'left-out', reason: 'a row of totals' }
  const [from, to] = [readAddress(first), readAddress(last)]
  if (from !== null && to !== null) return rangeOf(from, to, readMask(mask, from))
  const text = line.text('last') === '' ? first : `${first}-${last}`
  const [abbreviated, ...others] = [readShortAddress(text, network) ?? readAddresses(text)].flat()
  if (others.length > 0) return refusedCell('the cell has several ranges; give each its own row')
  // A remark such as "static only" is no mistake.
  const isRemark = abbreviated?.kind === 'unclear' && network !== null && !/\d/.test(text)
  return abbreviated?.kind === 'range' || isRemark
    ? abbreviated
    : refusedCell('one of its ends is not an address')
}

/** Whether the range covers the whole network, with or without its network and broadcast addresses. */
function spansWholeNetwork(network: string, from: string, to: string): boolean {
  const cidr = parseCidr(network)
  if (isFailure(cidr)) return false
  return [networkRange(cidr), usableRange(cidr)].some(
    ({ first, last }) =>
      formatAddress(cidr.family, first) === from && formatAddress(cidr.family, last) === to,
  )
}

export function readVlanLine(line: TableRow, rows: RowEmitter): void {
  const { vlan, row } = line
  const text = line.text('vlan')
  if (text === '') return
  if (isTotal(text)) {
    rows.leaveOut(row, 'number', text, 'a row of totals')
    return
  }
  if (vlan.id === null) {
    rows.refuse(row, 'number', text, vlan.note ?? 'it is not a VLAN')
    return
  }
  const name = line.textOrNull('hostname') ?? line.textOrNull('vlanName') ?? vlan.name
  rows.add(row, {
    type: 'number',
    kind: 'vlan',
    pool: /^default$/i.test(line.text('domain')) ? null : line.textOrNull('domain'),
    value: String(vlan.id),
    name,
    description: descriptionOf(line),
    owner: line.textOrNull('owner'),
    ...siteTagOf(line),
  })
}

/** Also accepts asdot notation such as `1.10`: two 16-bit halves (RFC 5396). */
const ASN = /^(?:as|asn)?\s*(?:(\d{1,5})\.)?(\d{1,10})$/i
const ASN_MAX = 2 ** 32 - 1

export function readAsnLine(line: TableRow, rows: RowEmitter): void {
  const text = line.text('asn')
  if (text === '') return
  const [, high = '0', low = ''] = ASN.exec(text) ?? []
  const number = Number(high) === 0 ? Number(low) : parseAsdot(`${Number(high)}.${Number(low)}`)
  const refuse = (reason: string) => rows.refuse(line.row, 'number', excerptOf(text), reason)
  if (number === null || number < 1 || number > ASN_MAX) {
    refuse(`it is not a number from 1 to ${ASN_MAX}`)
    return
  }
  if (mayLackZero(text) && typeof line.cell('asn') === 'number') {
    refuse(`the spreadsheet stores ${text} and ${text}0 alike; write AS before the number`)
    return
  }
  const item = {
    type: 'number',
    kind: 'asn',
    value: String(number),
    name: line.textOrNull('hostname'),
    description: descriptionOf(line),
    owner: line.textOrNull('owner'),
  } as const
  const note = `${text} is read as ${number}; check that no spreadsheet has shortened ${text}0`
  rows.add(line.row, item, mayLackZero(text) ? [note] : [])
}

export function readVrfLine(line: TableRow, rows: RowEmitter): void {
  const name = line.textOrNull('hostname') ?? line.vrf
  if (name === null) return
  const rd = line.textOrNull('rd')
  const description = joinTexts(descriptionOf(line), rd === null ? null : `RD ${rd}`)
  rows.add(line.row, { type: 'vrf', name, description })
}
