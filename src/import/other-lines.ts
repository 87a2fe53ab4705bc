// Rows of tables that list networks, ranges, VLANs or VRFs.
import { formatAddress, formatCidr, networkRange, parseCidr } from '../ledger/index.js'
import { rangeOf, readAddress, readAddresses, readMask } from './address-cell.js'
import { joined, short } from './fitting.js'
import type { Line } from './line.js'
import type { Rows } from './rows.js'
import { textOf } from './sheet.js'
import { type Status, statusOf } from './status-words.js'
import { isTotal } from './words.js'

export function describe(line: Line): string | null {
  return joined(line.maybe('description'), line.maybe('comment'))
}

/** Statuses that need no tag, as they are implied by how the row is imported. */
const implied: ReadonlySet<Status | null> = new Set(['used', 'free', 'gateway'])

/** Values with no matching field are kept as tags, so that nothing is lost. */
export function tagsOf(line: Line): string[] {
  const status = statusOf(line.text('status'))
  const kept = implied.has(status) ? null : (status ?? line.maybe('status'))
  const role = line.maybe('role')
  const section = line.maybe('section')
  return [
    ...line.tags,
    ...(kept === null ? [] : [`status=${kept}`]),
    ...(role === null ? [] : [`role=${role}`]),
    ...(section === null ? [] : [`section=${section}`]),
  ]
}

export function readNetworkLine(line: Line, rows: Rows): void {
  const { row } = line
  const text = textOf(line.cell('network'))
  const mask = line.text('mask')
  if (text === '') return
  if (/\(folder\)$/.test(text)) {
    rows.leaveOut(row, 'network', text, 'a folder has no addresses')
    return
  }
  const cidr = cidrOf(mask === '' || text.includes('/') ? text : `${text}/${mask.replace('/', '')}`)
  if (cidr === null) {
    const [spelled] = readAddresses(line.cell('network'))
    if (spelled?.kind === 'unclear' && spelled.result === 'left-out')
      rows.leaveOut(row, 'network', text, spelled.reason)
    else if (spelled?.kind === 'unclear') rows.refuse(row, 'network', text, spelled.reason)
    else rows.refuse(row, 'network', text, 'the prefix length or mask is missing')
    return
  }
  const { vlan } = line
  const owner = line.maybe('owner')
  const gateway = readAddress(line.text('gateway').split(/[\s,;]/)[0] ?? '')
  const item = {
    type: 'network',
    vrf: line.vrf,
    cidr,
    description: describe(line) ?? line.maybe('hostname'),
    gateway,
    vlanId: vlan.id,
    location: line.maybe('location'),
    tags: [...tagsOf(line), ...(owner === null ? [] : [`owner=${owner}`])],
    customFields: line.customFields,
  } as const
  rows.add(row, item, vlan.note === undefined ? [] : [vlan.note])
}

/** Host bits are cleared; a mask may be dotted. */
export function cidrOf(text: string): string | null {
  const [address = '', mask = ''] = text.split('/')
  const ip = readAddress(address.trim())
  const length = ip === null ? null : readMask(mask, ip)
  const cidr = length === null ? null : parseCidr(`${ip}/${length}`)
  return cidr === null || 'reason' in cidr ? null : formatCidr(cidr)
}

export function readRangeLine(line: Line, rows: Rows): void {
  const { row } = line
  const [first = '', mask] = line.text('first').split('/')
  const [last = ''] = (line.text('last') || first).split('/')
  if (first === '') return
  const from = readAddress(first)
  const to = readAddress(last)
  if (from === null || to === null) {
    rows.refuse(row, 'range', short(`${first}-${last}`), 'one of its ends is not an address')
    return
  }
  const around = cidrOf(line.text('network'))
  if (around !== null) rows.network(row, { vrf: line.vrf, cidr: around })
  if (around !== null && isWhole(around, from, to)) return
  const prefixLength = mask === undefined ? null : readMask(mask, from)
  const range = rangeOf(from, to, prefixLength)
  const facts = {
    vrf: line.vrf,
    description: describe(line) ?? line.maybe('hostname'),
    owner: line.maybe('owner'),
    tags: tagsOf(line),
    prefixLength,
    customFields: line.customFields,
  }
  if (range.kind === 'range') rows.range(row, { ...facts, first: from, last: to })
  else if (range.kind === 'address') rows.address(row, { ...facts, ip: from })
  else if (range.kind === 'unclear') rows.refuse(row, 'range', `${from}-${to}`, range.reason)
}

/** Whether the range spans the whole network; network lists may include first and last address columns. */
function isWhole(cidr: string, from: string, to: string): boolean {
  const ends = parseCidr(cidr)
  if ('reason' in ends) return false
  const { first, last } = networkRange(ends)
  return formatAddress(ends.family, first) === from && formatAddress(ends.family, last) === to
}

export function readVlanLine(line: Line, rows: Rows): void {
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
  const name = line.maybe('hostname') ?? line.maybe('vlanName') ?? vlan.name
  rows.add(row, {
    type: 'number',
    kind: 'vlan',
    pool: /^default$/i.test(line.text('domain')) ? null : line.maybe('domain'),
    value: String(vlan.id),
    name,
    description: describe(line),
    owner: line.maybe('owner'),
  })
}

/** Also accepts asdot notation such as `1.10`: two 16-bit halves (RFC 5396). */
const ASN = /^(?:as|asn)?\s*(?:(\d{1,5})\.)?(\d{1,10})$/i
const ASN_MAX = 2 ** 32 - 1

export function readAsnLine(line: Line, rows: Rows): void {
  const text = line.text('asn')
  if (text === '') return
  const [, high = '0', low = ''] = ASN.exec(text) ?? []
  const number = Number(high) * 2 ** 16 + Number(low)
  if (low === '' || number < 1 || number > ASN_MAX) {
    rows.refuse(line.row, 'number', short(text), `it is not a number from 1 to ${ASN_MAX}`)
    return
  }
  rows.add(line.row, {
    type: 'number',
    kind: 'asn',
    value: String(number),
    name: line.maybe('hostname'),
    description: describe(line),
    owner: line.maybe('owner'),
  })
}

export function readVrfLine(line: Line, rows: Rows): void {
  const name = line.maybe('hostname') ?? line.vrf
  if (name === null) return
  const rd = line.maybe('rd')
  const description = joined(describe(line), rd === null ? null : `RD ${rd}`)
  rows.add(line.row, { type: 'vrf', name, description })
}
