// Finds the addresses and CIDRs in any text, knowing nothing of its format.
import { readAddress } from '../cells/address-cell.js'
import { cidrOf } from '../cells/cidr-cell.js'

/** `ip` is canonical. `at` and `end` are its place in the text. */
export type Mention = {
  readonly ip: string
  readonly prefixLength: number | null
  readonly at: number
  readonly end: number
}

/** Not a part of a longer name or number, such as `5.0.0.10.in-addr.arpa`, `v1.2.3.4` or an OID. */
const IPV4 = /(?<![a-z\d]|[a-z\d]\.)(\d{1,3}(?:\.\d{1,3}){3})(?![a-z\d]|\.[a-z\d])/.source
/** A MAC, a time or a DUID has no `::`, and no group of four digits. */
const IPV6 =
  /(?<![a-z\d]|\b[\da-f]{0,4}:(?<=[\da-f:]:))([\da-f]{4}(?::[\da-f]{0,4}){2,7})(?![\w:]|\.\d)/
    .source
const ADDRESS = new RegExp(`(?:${IPV4}|${IPV6})(?:/(\\d{1,3})(?!\\d|\\.\\d))?`, 'gi')
/** Both alternatives begin with punctuation, so that the search passes quickly over words and numbers. */
export const MAY_HAVE_ADDRESS = /\.\d{1,3}\.\d{1,3}\.|:(?<=[\da-f]{4}:)/i
const CANONICAL_IPV4 = /^(?:(?:25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)(?:\.|$)){4}$/
const NONE: readonly Mention[] = []

/** Masks, wildcard masks, and loopback, multicast and link-local addresses. */
export const NEVER_INVENTORY = /^(?:(?:0|127|22[4-9]|2[34]\d|25[0-5])\.|fe80:|ff[\da-f]{2}:)/

/** @returns its CIDR if it is a network, and null if it is a host, with or without a mask */
export function networkOfMention({ ip, prefixLength }: Mention): string | null {
  const isSingle = prefixLength === null || prefixLength >= (ip.includes(':') ? 127 : 31)
  // This spares most hosts the arithmetic.
  if (isSingle || (prefixLength <= 24 && !/(?:\.0|:)$/.test(ip))) return null
  const cidr = `${ip}/${prefixLength}`
  return cidrOf(cidr) === cidr ? cidr : null
}

export function addressesIn(text: string): Iterable<Mention> {
  return MAY_HAVE_ADDRESS.test(text) ? find(text) : NONE
}

function* find(text: string): Generator<Mention> {
  // Not `matchAll`, which copies the pattern for each text.
  for (let end = 0; ;) {
    ADDRESS.lastIndex = end
    const match = ADDRESS.exec(text)
    if (match === null) return
    end = ADDRESS.lastIndex
    const [, ipv4, ipv6 = '', length] = match
    // A mistyped IPv4 address is kept as it is written, since it was meant as one.
    const ip =
      ipv4 === undefined
        ? readAddress(ipv6)
        : CANONICAL_IPV4.test(ipv4)
          ? ipv4
          : (readAddress(ipv4) ?? ipv4)
    const prefixLength = length === undefined ? null : Number(length)
    if (ip !== null) yield { ip, prefixLength, at: match.index, end }
  }
}

/** A set's key for a canonical address. IPv4 is a small integer, which takes no memory of its own. */
export function keyOf(ip: string): number | string {
  if (!CANONICAL_IPV4.test(ip)) return ip
  let [key, octet] = [0, 0]
  for (let at = 0; at < ip.length; at++) {
    if (ip[at] === '.') key = (key << 8) | octet
    octet = ip[at] === '.' ? 0 : octet * 10 + ip.charCodeAt(at) - 48
  }
  return (key << 8) | octet
}
