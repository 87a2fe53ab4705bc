// Addresses as text: strict parsing, and the one canonical spelling of each.
import type { Family } from './family.js'
import { formatIpv4, parseIpv4 } from './ipv4-text.js'
import { formatIpv6, parseIpv6 } from './ipv6-text.js'

export type Address = { readonly family: Family; readonly value: bigint }

/**
 * Parses exactly one address, with no surrounding text. IPv4: four decimal octets without leading zeros. IPv6: every
 * form of RFC 4291, 2.2, in either case, with `::` for one or more groups and an IPv4 tail; no zone id.
 * @returns null when the text is anything else (`explainInvalidAddress` says why).
 */
export function parseAddress(text: string): Address | null {
  if (text.includes(':')) {
    const value = parseIpv6(text)
    return value === null ? null : { family: 6, value }
  }
  const value = parseIpv4(text)
  return value < 0 ? null : { family: 4, value: BigInt(value) }
}

/**
 * Canonical text: dotted decimal for IPv4, RFC 5952 for IPv6. IPv4-mapped addresses end in dotted decimal, as in
 * ::ffff:192.0.2.1 (RFC 5952, 5).
 */
export function formatAddress(family: Family, value: bigint): string {
  return family === 4 ? formatIpv4(Number(value)) : formatIpv6(value)
}
