// IPv6 gateways are usually link-local addresses such as fe80::1, the same on every link and outside the network.
import type { Address } from './address-text.js'
import { type Cidr, networkRange, rangeContains } from './range.js'

/** fe80::/10 (RFC 4291, 2.4). */
export function isLinkLocal({ family, value }: Address): boolean {
  return family === 6 && value >> 118n === 0x3fan
}

/** Whether the gateway is link-local and outside the network. It is then stored, but uses none of its addresses. */
export function isLinkLocalGateway(network: Cidr, value: bigint): boolean {
  if (!isLinkLocal({ family: network.family, value })) return false
  return !rangeContains(networkRange(network), { first: value, last: value })
}
