// Reads the network of a table's row, with its gateway and VLAN.
import {
  type ParsedAddressCell,
  readAddresses,
  readMask,
  refusedCell,
  type UnusableCell,
} from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'
import { excerptOf, joinTexts } from '../cells/field-limits.js'
import { type Remarked, readRemarkedAddresses } from '../cells/remarks.js'
import { isShortAddress, readShortAddress } from '../cells/short-address.js'
import { clause, type Sentence, uncoded } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { OnNetwork } from '../rows.js'
import { activeMark, nameAndDescription, tagsOf } from './line-details.js'
import { textOf } from './sheet.js'
import type { TableRow } from './table-row.js'
import { vlanReferenceOf } from './vlan-columns.js'

export function readNetworkLine(line: TableRow, rows: RowEmitter): void {
  const { row } = line
  const text = line.text('network')
  // A VLAN without a network is reported, unless it is just the IPv6 column that is empty.
  if (text === '' && line.text('vlan') !== '' && !/v6/i.test(line.columns.titleOf('network')))
    rows.leaveOut(row, 'network', '', clause('row-no-network'))
  else if (text.endsWith('(folder)'))
    rows.leaveOut(row, 'network', text, uncoded('a folder has no addresses'))
  else
    for (const network of networksOf(line)) {
      if (network.kind === 'network') addNetwork(line, network, rows)
      else rows.skip(row, 'network', excerptOf(text), network)
    }
}

export type NetworkCell = Extract<ParsedAddressCell, { kind: 'network' }> & Remarked

/** The row's network column, completed by its mask column. `UnusableCell` holds the reason why a value is unusable. */
function networksOf(line: TableRow): (NetworkCell | UnusableCell)[] {
  const mask = line.text('mask')
  return readRemarkedAddresses(line.cell('network')).map(parsed => {
    if (parsed.kind === 'network' || parsed.kind === 'unclear') return parsed
    if (parsed.kind === 'range')
      return refusedCell(
        uncoded('it is a range'),
        uncoded('write the network with its prefix length'),
      )
    const { ip } = parsed
    if (parsed.prefixLength === null && mask === '') return refusedCell(clause('row-no-mask'))
    const cidr = cidrOf(`${ip}/${parsed.prefixLength ?? readMask(mask, ip)}`)
    if (cidr === null) return refusedCell(clause('row-not-mask', { text: excerptOf(mask) }))
    const note = cidr.startsWith(`${ip}/`)
      ? parsed.note
      : [clause('row-host-as-network', { ip }), clause('row-network-used', { cidr })]
    return { ...parsed, kind: 'network', cidr, ...(note === undefined ? {} : { note }) }
  })
}

/** A row mostly repeats the network of the one before, and parsing it is slow. */
let lastNetwork: { readonly text: string; readonly cidr: string | null } = { text: '', cidr: null }

/** @returns null unless the row names exactly one network */
export function networkOf(line: TableRow): string | null {
  if (line.text('network') === '') return null
  const text = `${line.text('network')}\0${line.text('mask')}`
  if (text !== lastNetwork.text) {
    const [network, ...others] = networksOf(line)
    lastNetwork = {
      text,
      cidr: network?.kind === 'network' && others.length === 0 ? network.cidr : null,
    }
  }
  return lastNetwork.cidr
}

/** Adds a network with everything that the row says about it. */
export function addNetwork(
  line: TableRow,
  { cidr, note, remark }: NetworkCell,
  rows: RowEmitter,
): void {
  const { vlan } = line
  const owner = line.textOrNull('owner')
  const vlanName = line.textOrNull('vlanName')
  // NetBox's `users (100)` only refers to a VLAN, while `100 (users)` is how people name the network.
  const label = /\(\d+\)$/.test(line.text('vlan')) ? null : vlan.name
  const gateway = gatewayOf(line, cidr)
  const fields = {
    vrf: line.vrf,
    cidr,
    description: joinTexts(nameAndDescription(line), remark ?? null) ?? vlanName ?? label,
    gateway: gateway.ip,
    vlanId: vlan.id,
    ...vlanReferenceOf(line),
    location: line.location,
    ...line.labels,
    ...(line.saysYes('allUsable') && { allUsable: true as const }),
    ...activeMark(line),
    tags: [...tagsOf(line), ...(owner === null ? [] : [`owner=${owner}`])],
    customFields: { ...line.customFields, ...(vlanName === null ? {} : { vlan_name: vlanName }) },
  }
  rows.network(
    line.row,
    fields,
    [note, vlan.note, gateway.note].flatMap(one => one ?? []),
  )
}

/** What the row of a host or range says about its network. A cell that cannot be read is named by `CellAccounts`. */
export function networkFactsOf(line: TableRow, ip: string, prefixLength: number | null): OnNetwork {
  const gateway = line.columns.has('gateway') ? findGateway(line, `${ip}/${prefixLength}`) : null
  return { vlanId: line.vlan.id, ...(gateway !== null && { gateway }) }
}

export function gatewayOf(
  line: TableRow,
  cidr: string,
): { readonly ip: string | null; readonly note?: Sentence } {
  const ip = findGateway(line, cidr, false)
  const text = line.text('gateway')
  if (ip !== null || /^(?:yes|no|)$/i.test(text)) return { ip }
  // The gateway of a dual-stack row is usually only the IPv4 one.
  if (cidr.includes(':') !== text.includes(':')) return { ip }
  return {
    ip,
    note: [clause('row-bad-gateway', { text: excerptOf(text), cidr }), clause('row-left-out')],
  }
}

/** Of several gateways, the first in the address family. @param place an address or network with its prefix length */
function findGateway(line: TableRow, place: string, isHost = true): string | null {
  for (const at of line.columns.gateways) {
    const text = textOf(line.cell('gateway', at))
    // In a list of hosts, 1 and 0 say whether the host is the gateway.
    if (isHost && line.columns.has('address') && /^[01]$/.test(text)) continue
    let parsed = isShortAddress(text)
      ? [readShortAddress(text, cidrOf(place))]
      : readAddresses(text)
    if (parsed[0]?.kind === 'unclear') parsed = readAddresses(text.split(/[\s,;(]/, 1)[0])
    for (const one of parsed)
      if (one?.kind === 'address' && one.ip.includes(':') === place.includes(':')) return one.ip
  }
  return null
}
