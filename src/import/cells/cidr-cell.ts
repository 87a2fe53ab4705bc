// Networks written as an address and a mask.

import { formatCidr, networkRange, parseAddress, parseCidr } from '../../ledger/index.js'
import { isFailure } from '../../lib/index.js'
import { readAddress, readMask } from './address-cell.js'

/** Host bits are cleared; a mask may be dotted. @returns null if the text is not a network */
export function cidrOf(text: string): string | null {
  const [address = '', mask = ''] = text.split('/')
  const ip = readAddress(address.trim())
  const length = ip === null ? null : readMask(mask, ip)
  const cidr = length === null ? null : parseCidr(`${ip}/${length}`)
  return cidr === null || isFailure(cidr) ? null : formatCidr(cidr)
}

/** Most rows ask about the same network as the one before. */
let parsed = { network: '', cidr: parseCidr('') }

export function contains(network: string, ip: string): boolean {
  if (parsed.network !== network) parsed = { network, cidr: parseCidr(network) }
  const [cidr, address] = [parsed.cidr, parseAddress(ip)]
  if (isFailure(cidr) || address?.family !== cidr.family) return false
  const { first, last } = networkRange(cidr)
  return first <= address.value && address.value <= last
}
