// Reads the addresses of the machine that a DHCP server's file is from.
import { formatAddress, networkRange, parseAddress, parseCidr } from '../ledger/index.js'
import { isFailure } from '../lib/index.js'

/** A longer prefix has no network and broadcast address (RFC 3021). */
const WITH_BROADCAST_LENGTH_MAX = 30

/**
 * @returns such as 10.0.0.1/24, or eth1=10.0.0.1/24 with its interface; null unless the text is an IPv4 host's address
 * with a prefix length
 */
export function readOldServer(written: string): string | null {
  const [, name = '', text = ''] = /^([\w.@-]{1,15}=)?(.*)$/s.exec(written) ?? []
  const [address, cidr] = [parseAddress(text.replace(/\/.*/, '')), parseCidr(text)]
  if (address?.family !== 4 || isFailure(cidr) || cidr.prefixLength === 0) return null
  const { first, last } = networkRange(cidr)
  const isEnd = address.value === first || address.value === last
  if (isEnd && cidr.prefixLength <= WITH_BROADCAST_LENGTH_MAX) return null
  const ip = formatAddress(4, address.value)
  return /^(?:0|22[4-9]|2[3-5]\d)\./.test(ip) ? null : `${name}${ip}/${cidr.prefixLength}`
}
