// DNS names as text: which are valid, the key under which they are found, and the names of addresses.
import { isFailure } from '../../../lib/index.js'
import { parseCidr } from '../../space/address/cidr-text.js'
import { addressBits } from '../../space/address/family.js'
import type { Cidr } from '../../space/address/range.js'

export const DNS_NAME_LENGTH_MAX = 253
const LABELS = /^[\w-]{1,63}(\.[\w-]{1,63})*$/

/** In lower case, without a final dot; null unless DNS can carry it. */
export function dnsNameOf(text: string): string | null {
  const name = text.endsWith('.') ? text.slice(0, -1) : text
  return name.length <= DNS_NAME_LENGTH_MAX && LABELS.test(name) ? name.toLowerCase() : null
}

/** Like `dnsNameOf`, but a reverse name may have a slash, as in `5.0/25.2.0.10.in-addr.arpa` (RFC 2317). */
export function ownerNameOf(text: string): string | null {
  const name = dnsNameOf(text.replaceAll('/', '-'))
  if (name === null || !text.includes('/')) return name
  return isReverseName(name) ? text.slice(0, name.length).toLowerCase() : null
}

/** The labels reversed, so that all names below a name are neighbours: `example.corp.web`. */
export function keyOfName(name: string): string {
  // Every allocation and question comes here, and `split` with `join` takes twice as long.
  let key = ''
  let start = 0
  for (let dot = name.indexOf('.'); dot !== -1; dot = name.indexOf('.', start)) {
    key = `.${name.slice(start, dot)}${key}`
    start = dot + 1
  }
  return name.slice(start) + key
}

/** The index keys to search for a name. A host name may be stored fully qualified, or as only its first label. */
export function keysOf(name: string): string[] {
  return name.includes('.') ? [keyOfName(name), name.slice(0, name.indexOf('.'))] : [name]
}

/** null unless the host name is a valid DNS name. */
export function nameKeyOf(hostname: string | null): string | null {
  const name = hostname === null ? null : dnsNameOf(hostname)
  return name === null ? null : keyOfName(name)
}

export { nameBytesOf } from '../../../lib/index.js'

/** The name without its first label; empty if it has only one. */
export function parentNameOf(name: string): string {
  return name.includes('.') ? name.slice(name.indexOf('.') + 1) : ''
}

/** Also true for the zone's own name. */
export function isInZone(name: string, zoneName: string): boolean {
  if (!name.endsWith(zoneName)) return false
  return name.length === zoneName.length || name[name.length - zoneName.length - 1] === '.'
}

export function isReverseName(name: string): boolean {
  return isInZone(name, 'in-addr.arpa') || isInZone(name, 'ip6.arpa')
}

/** `2.0.10.in-addr.arpa` for 10.0.2.0/24. Bits that fill no whole octet or nibble are left out. */
export function reverseNameOf({ family, first, prefixLength }: Cidr): string {
  if (family === 4) return reverseNameOfIpv4(Number(first), prefixLength)
  let name = 'ip6.arpa'
  for (let bits = 4; bits <= prefixLength; bits += 4) {
    const nibble = BigInt.asUintN(4, first >> BigInt(addressBits(family) - bits))
    name = `${nibble.toString(16)}.${name}`
  }
  return name
}

/** Without BigInt, as it is made for every named allocation and every first answer. */
function reverseNameOfIpv4(first: number, prefixLength: number): string {
  let name = 'in-addr.arpa'
  for (let bits = 8; bits <= prefixLength; bits += 8)
    name = `${(first >>> (32 - bits)) & 255}.${name}`
  return name
}

/** The reverse zones that together are the CIDR; for less than a /24 or /124, the one around it. */
export function reverseZoneNamesOf(cidr: Cidr): string[] {
  const [bits, labelBits] = [addressBits(cidr.family), cidr.family === 4 ? 8 : 4]
  const prefixLength = Math.min(
    Math.ceil(cidr.prefixLength / labelBits) * labelBits,
    bits - labelBits,
  )
  return Array.from({ length: 2 ** Math.max(0, prefixLength - cidr.prefixLength) }, (_, n) => {
    const first = cidr.first + (BigInt(n) << BigInt(bits - prefixLength))
    return reverseNameOf({ family: cidr.family, first, prefixLength })
  })
}

/** The inverse of `reverseNameOf`; null for any other name. */
export function cidrOfReverseName(name: string): Cidr | null {
  const family = isInZone(name, 'ip6.arpa') ? 6 : 4
  const [labelBits, radix] = family === 4 ? [8, 10] : [4, 16]
  const labels = name.split('.').slice(0, -2).reverse()
  const prefixLength = labels.length * labelBits
  if (prefixLength > addressBits(family)) return null
  let first = 0n
  for (const label of labels)
    first = (first << BigInt(labelBits)) | BigInt(Number.parseInt(label.slice(0, 3), radix) || 0)
  const cidr = {
    family,
    first: first << BigInt(addressBits(family) - prefixLength),
    prefixLength,
  } as const
  return reverseNameOf(cidr) === name ? cidr : null
}

/** A zone for a part of a /24, such as `0/25.2.0.10.in-addr.arpa` (RFC 2317). It has only records, and no hosts. */
export function isClasslessName(name: string): boolean {
  const [, label = '0', rest = ''] = /^([^.]+)\.(.+)$/.exec(name) ?? []
  const cidr = /^\d+$/.test(label) ? null : cidrOfReverseName(rest)
  return cidr?.family === 4 && cidr.prefixLength === 24
}

/** Reads a name, or a CIDR on an octet or nibble boundary, which means its reverse zone. null for anything else. */
export function zoneNameOf(text: string): string | null {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) return ownerNameOf(text)
  return cidr.prefixLength % (cidr.family === 4 ? 8 : 4) === 0 ? reverseNameOf(cidr) : null
}
