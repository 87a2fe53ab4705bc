// The limits, administrator field and text form of each kind of number (RFC 4364, 4.2 and RFC 4360: route
// distinguishers and targets; RFC 5668: four-octet ASNs; 802.1Q: VLANs; RFC 7348: VXLAN network identifiers).
// A route target (RT) or distinguisher (RD) is written `administrator:number`. Its format says what the administrator
// is: 0 a two-octet ASN, 1 an IPv4 address, 2 a four-octet ASN.

import type { NumberPool, RouteFormat } from '../../core/entities.js'
import { formatAddress, parseAddress } from '../address/address-text.js'

/** Identifies a number space: pools that agree on these fields draw from the same set of numbers. */
export type NumberSpaceId = Pick<NumberPool, 'kind' | 'format' | 'administrator'>

export const ASN_MAX = 4_294_967_295
export const VNI_MAX = 16_777_215
const ASN_TWO_OCTETS_MAX = 65_535

/** Never allocated: AS_TRANS (RFC 6793, section 9) and the last 16-bit and 32-bit ASN (RFC 7300). Ascending. */
const RESERVED_ASNS: readonly number[] = [23_456, ASN_TWO_OCTETS_MAX, ASN_MAX]

export function isReserved({ kind }: Pick<NumberSpaceId, 'kind'>, number: number): boolean {
  return kind === 'asn' && RESERVED_ASNS.includes(number)
}

/** The reserved numbers in the range, ascending. */
export function reservedIn(
  range: NumberSpaceId & { readonly rangeStart: number; readonly rangeEnd: number },
): readonly number[] {
  if (range.kind !== 'asn') return []
  return RESERVED_ASNS.filter(asn => asn >= range.rangeStart && asn <= range.rangeEnd)
}

/** Numbers up to this have the same text in formats 0 and 2, if the ASN fits both. */
export const CROSS_FORMAT_NUMBER_MAX = 65_535

/**
 * A key that formats 0 and 2 share for the same ASN, since a router treats `65000:100` as one value in both.
 * null if no other format can produce the same text.
 */
export function crossFormatKey({ kind, format, administrator }: NumberSpaceId): string | null {
  if (format !== 0 && format !== 2) return null
  return Number(administrator) <= ASN_TWO_OCTETS_MAX ? `${kind} ${administrator}` : null
}

export function numberLimits({ kind, format }: NumberSpaceId): {
  readonly first: number
  readonly last: number
} {
  if (kind === 'vlan') return { first: 1, last: 4094 }
  if (kind === 'vni') return { first: 1, last: VNI_MAX }
  if (kind === 'asn') return { first: 1, last: ASN_MAX }
  return { first: 0, last: format === 0 ? 4_294_967_295 : 65_535 }
}

/** `65000:1000`, or the number alone for VLANs, VNIs and ASNs. */
export function formatNumber({ kind, administrator }: NumberSpaceId, number: number): string {
  return kind === 'rt' || kind === 'rd' ? `${administrator}:${number}` : String(number)
}

/** Accepts only the exact spelling that `formatNumber` produces; otherwise returns null. */
export function parseNumber(space: NumberSpaceId, text: string): number | null {
  const number = Number(text.slice(text.lastIndexOf(':') + 1))
  const { first, last } = numberLimits(space)
  const inside = Number.isInteger(number) && number >= first && number <= last
  return inside && formatNumber(space, number) === text ? number : null
}

/** A clause saying why the administrator is invalid for this RT or RD format; null if it is valid. */
export function explainInvalidAdministrator(format: RouteFormat, text: string): string | null {
  if (format === 1) {
    const address = parseAddress(text)
    const exact = address?.family === 4 && formatAddress(4, address.value) === text
    return exact ? null : 'must be an IPv4 address in format 1'
  }
  const max = format === 0 ? ASN_TWO_OCTETS_MAX : ASN_MAX
  const exact = /^[1-9]\d{0,9}$/.test(text) && Number(text) <= max
  return exact ? null : `must be an AS number from 1 to ${max} in format ${format}`
}
