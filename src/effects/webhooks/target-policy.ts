// Restricts webhook targets to prevent server-side request forgery. Loopback and private addresses are allowed, since
// most receivers are there.

import {
  type Address,
  type Cidr,
  lastAddress,
  networkRange,
  parseAddress,
  parseCidr,
  rangeContains,
} from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'

/** Refused unless explicitly allowed: link-local, cloud metadata, unspecified, multicast and broadcast addresses. */
const REFUSED = [
  '0.0.0.0/8',
  '100.100.100.200/32',
  '168.63.129.16/32',
  '169.254.0.0/16',
  '169.254.169.254/32',
  '192.0.0.192/32',
  '224.0.0.0/4',
  '255.255.255.255/32',
  '::/128',
  'fd00:ec2::254/128',
  'fd20:ce::254/128',
  'fe80::/10',
  'ff00::/8',
].map(parseRange)

/** IPv6 ranges whose addresses embed an IPv4 address, and how many bits follow it. */
const IPV4_EMBEDDINGS = [
  // IPv4-mapped (RFC 4291, 2.5.5.2).
  { within: parseRange('::ffff:0:0/96'), trailingBits: 0n },
  // NAT64 (RFC 6052, 2.1).
  { within: parseRange('64:ff9b::/96'), trailingBits: 0n },
  // Local-use NAT64 (RFC 8215), usually deployed as a /96.
  { within: parseRange('64:ff9b:1::/48'), trailingBits: 0n },
  // IPv4-translated (RFC 2765, 2.1).
  { within: parseRange('::ffff:0:0:0/96'), trailingBits: 0n },
  // 6to4 (RFC 3056, 2).
  { within: parseRange('2002::/16'), trailingBits: 80n },
]
const IPV4_MASK = 0xffff_ffffn

export class TargetPolicy {
  readonly #denied: readonly Cidr[]
  readonly #allowed: readonly Cidr[]

  /**
   * Both lists hold addresses and CIDRs that the configuration has already validated.
   * @param deny always takes precedence
   * @param allow exceptions to the built-in blocklist
   */
  constructor({
    deny,
    allow,
  }: { readonly deny: readonly string[]; readonly allow: readonly string[] }) {
    this.#denied = deny.map(parseRange)
    this.#allowed = allow.map(parseRange)
  }

  /** @param text an IP address without brackets; anything else is refused */
  allows(text: string): boolean {
    const [withoutZone = ''] = text.split('%', 1)
    const address = parseAddress(withoutZone)
    if (address === null) return false
    return [address, ...embeddedIpv4(address)].every(candidate => this.#allowsOne(candidate))
  }

  #allowsOne(address: Address): boolean {
    if (this.#denied.some(range => contains(range, address))) return false
    const exceptions = this.#allowed.filter(range => contains(range, address))
    // An exception counts only if it lies inside the refused range, so allowing a wide range does not unblock it.
    return REFUSED.filter(range => contains(range, address)).every(refused =>
      exceptions.some(range => containsCidr(refused, range)),
    )
  }
}

/** The IPv4 address embedded in an IPv6 address, as a list of zero or one. */
function embeddedIpv4(address: Address): readonly Address[] {
  if (address.family === 4) return []
  return IPV4_EMBEDDINGS.filter(({ within }) => contains(within, address)).map(
    ({ trailingBits }) => ({
      family: 4,
      value: (address.value >> trailingBits) & IPV4_MASK,
    }),
  )
}

function contains(range: Cidr, { family, value }: Address): boolean {
  return range.family === family && range.first <= value && value <= lastAddress(range)
}

function containsCidr(outer: Cidr, inner: Cidr): boolean {
  return outer.family === inner.family && rangeContains(networkRange(outer), networkRange(inner))
}

/** @throws if the text is neither an address nor a CIDR */
function parseRange(text: string): Cidr {
  const hostPrefixLength = text.includes(':') ? '128' : '32'
  const cidr = parseCidr(text.includes('/') ? text : `${text}/${hostPrefixLength}`)
  if (isFailure(cidr)) throw new Error(`${text} is not an address range: ${cidr.reason.text}`)
  return cidr
}
