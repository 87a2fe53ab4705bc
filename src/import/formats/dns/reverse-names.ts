// The addresses and networks that reverse names stand for, classless ones too (RFC 2317).
import { formatAddress } from '../../../ledger/index.js'
import { readAddress } from '../../cells/address-cell.js'
import type { AddressItem } from '../../rows.js'

const REVERSE_NAME = /^(.*)\.(in-addr|ip6)\.arpa\.?$/i

/** The length of the network that a reverse zone is named for, or null. */
function prefixLengthOf(zone: string): number | null {
  const [, labels = '', tree = ''] = REVERSE_NAME.exec(zone) ?? []
  // RFC 2317 writes a part of a /24 as `64/26`, `64-26` or `64-127`.
  const [, start, separator, end] = /^(\d+)([/-])(\d+)\./.exec(labels) ?? []
  if (end === undefined)
    return tree === '' ? null : labels.split('.').length * (/6/.test(tree) ? 4 : 8)
  const hostBits = Math.log2(Number(end) - Number(start) + 1)
  if (separator === '-' && Number.isInteger(hostBits)) return 32 - hostBits
  return Number(end) >= 24 && Number(end) <= 32 ? Number(end) : null
}

/** The address for an in-addr.arpa or ip6.arpa name, skipping RFC 2317 classless delegation labels. */
export function addressOfReverseName(name: string): string | null {
  const [, labels = '', tree] = REVERSE_NAME.exec(name) ?? []
  const parts = labels
    .split('.')
    .filter(part => !/[/-]/.test(part))
    .reverse()
  if (tree?.toLowerCase() === 'in-addr') return readAddress(parts.join('.'))
  if (parts.length !== 32 || !parts.every(part => /^[0-9a-f]$/i.test(part))) return null
  return formatAddress(6, BigInt(`0x${parts.join('')}`))
}

/** A reverse zone names the network of its addresses. Any other name may point to an external host. */
export function placeInReverseZone(ip: string, zone: string): Partial<AddressItem> {
  const prefixLength = prefixLengthOf(zone)
  if (prefixLength === null) return { knownOnly: true }
  return { knownOnly: /^(?:127\.|::1$)/.test(ip), prefixLength, hasZoneMask: true }
}
