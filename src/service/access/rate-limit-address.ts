// The address key used to rate-limit a client.
import { parseAddress } from '../../ledger/index.js'

/** IPv6 clients are grouped by /64, or one home or office could pose as 2^64 clients. */
const IPV6_SHARED_BITS = 64n
/** ::ffff:0:0/96 (RFC 4291, 2.5.5.2) is treated as IPv4, or all of IPv4 would fall into one /64. */
const MAPPED_PREFIX = 0xffffn
const IPV4_BITS = 32n

/**
 * @param text the address as reported by the socket, possibly with a `%zone`
 * @returns a key shared by addresses that count as one client; empty if unknown
 */
export function rateLimitAddress(text: string | null): string {
  const address = text === null ? null : parseAddress(text.split('%', 1)[0] ?? '')
  if (address === null) return ''
  const { family, value } = address
  if (family === 6 && value >> IPV4_BITS !== MAPPED_PREFIX)
    return `/64 ${value >> IPV6_SHARED_BITS}`
  return String(BigInt.asUintN(Number(IPV4_BITS), value))
}
