// Tells a network that a table gives by its first and last address from a range of addresses that are in use.
import {
  addressBits,
  type Cidr,
  formatCidr,
  networkRange,
  parseAddress,
  parseCidr,
  usableRange,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import type { ParsedAddressCell } from '../cells/address-cell.js'
import { clause } from '../clauses/clause.js'
import { gatewayOf, type NetworkCell, networkOf } from './network-lines.js'
import type { TableRow } from './table-row.js'

type RangeCell = Extract<ParsedAddressCell, { kind: 'range' }>

/** Ends that fit so large a network are no coincidence. */
const PLAIN_HOST_BITS_MIN = 8

/**
 * @param isAmongNetworks the other ranges of the table span networks too
 * @returns null if the row means a range
 */
export function networkByEnds(
  line: TableRow,
  range: RangeCell,
  isAmongNetworks = false,
): NetworkCell | null {
  const title = line.columns.titleOf('first') || line.columns.titleOf('address')
  const named = networkOf(line)
  const stated =
    named ?? (range.prefixLength === null ? null : `${range.first}/${range.prefixLength}`)
  const cidr = stated === null ? smallestAround(range) : parseCidr(stated)
  if (isFailure(cidr)) return null
  const text = formatCidr(cidr)
  // "First usable" may begin after the gateway, while "Start" then begins a DHCP range.
  const gateway = /first|usable|erste/i.test(title) ? gatewayOf(line, text).ip : null
  const saysUsable = /usable/i.test(title)
  const isInside = stated !== null && numberOf(range.last) <= networkRange(cidr).last
  if (!spans(cidr, range, gateway) && !(saysUsable && isInside)) return null
  const isInUse =
    /dhcp|pool/i.test(title) ||
    line.status === 'dhcp' ||
    (line.status === 'reserved' && stated === null) ||
    (/\bdhcp\b/i.test(`${line.text('hostname')} ${line.text('description')}`) && named === null)
  if (isInUse && numberOf(range.first) !== cidr.first) return null
  if (named !== null) return { kind: 'network', cidr: text }
  // NetBox writes the ends of a range with their masks.
  if (line.text('first').includes('/') && /start.address/i.test(title)) return null
  const isPlain = addressBits(cidr.family) - cidr.prefixLength >= PLAIN_HOST_BITS_MIN
  if (stated === null && !isPlain && !saysUsable && !isAmongNetworks) return null
  return {
    kind: 'network',
    cidr: text,
    note: [clause('row-read-as-network', { text: `${range.first}-${range.last}`, cidr: text })],
  }
}

/** Whether nearly all of several ranges span a network, and some of them more clearly than by round numbers. */
export function areNetworks(ranges: readonly RangeCell[]): boolean {
  // Both ends are usable addresses, or neither is.
  const isEven = ({ first, last }: RangeCell): boolean =>
    (numberOf(last) - numberOf(first)) % 2n === 1n
  const whole = ranges.filter(range => isEven(range) && spans(smallestAround(range), range, null))
  const isClear = (range: RangeCell): boolean =>
    numberOf(range.first) % 2n === 1n || numberOf(range.first) % 256n === 0n
  return whole.length > 1 && whole.length >= 0.8 * ranges.length && whole.some(isClear)
}

const numberOf = (ip: string): bigint => parseAddress(ip)?.value ?? 0n

function smallestAround({ first, last }: RangeCell): Cidr {
  const family = first.includes(':') ? 6 : 4
  const bits = (numberOf(first) ^ numberOf(last)).toString(2).length
  return {
    family,
    first: (numberOf(first) >> BigInt(bits)) << BigInt(bits),
    prefixLength: addressBits(family) - bits,
  }
}

/** With or without the network's own and broadcast address. */
function spans(cidr: Cidr, range: RangeCell, gateway: string | null): boolean {
  const [all, usable] = [networkRange(cidr), usableRange(cidr)]
  const [first, last, router] = [
    numberOf(range.first),
    numberOf(range.last),
    gateway && numberOf(gateway),
  ]
  return (
    [all.first, usable.first].includes(first - 1n === router ? router : first) &&
    [all.last, usable.last].includes(last + 1n === router ? router : last)
  )
}
