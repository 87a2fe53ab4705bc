// The rows whose address is the gateway of its network.
import { formatCidr } from '../../../ledger/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { type AddressItem, emptyAddress, type ReservationItem } from '../../rows.js'
import type { EnclosingNetwork } from './networks.js'

/** A gateway is allocated too if there is anything to keep about it. */
export function isHostAtGateway(item: AddressItem): boolean {
  const { hostname, mac, description, owner, deviceType, location, expiresMs, tags, customFields } =
    item
  const details = [
    hostname,
    mac,
    description,
    owner,
    deviceType,
    location,
    expiresMs,
    ...tags,
    ...Object.keys(customFields),
  ]
  return item.isHost ?? item.shared ?? details.some(value => value !== null)
}

export function asAddress({
  ip,
  description,
  expiresMs = null,
  details,
}: ReservationItem): AddressItem {
  return { ...emptyAddress, ...details, ip, description, expiresMs }
}

export function gatewayReason(network: EnclosingNetwork): Clause {
  const cidr = formatCidr(network.cidr)
  return 'made' in network
    ? clause('row-becomes-gateway', { cidr })
    : clause('row-gateway', { cidr })
}
