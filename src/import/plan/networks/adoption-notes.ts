// Says what a new network takes from the one around it.
import {
  formatAddress,
  formatCidr,
  type Network,
  networkRange,
  rangeContains,
} from '../../../ledger/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import { type NetworkPlanner, type NewNetwork, rangeOfHolder } from './networks.js'

/** @param comingGateway the one that a later row will give that network, if any */
export function adoptionNotes(
  networks: NetworkPlanner,
  vrf: string,
  made: NewNetwork,
  comingGateway: (parent: Network) => bigint | null = () => null,
): Clause[] {
  const { family, first: value } = made.cidr
  if (networks.state.networkAt(vrf, { family, value }) === null) return []
  const parent = networks.enclosing(vrf, made.cidr)
  if (parent === null || !('known' in parent)) return []
  const cidr = formatCidr(parent.cidr)
  const range = networkRange(made.cidr)
  const notes: Clause[] = []
  const gateway = comingGateway(parent.known) ?? networks.gatewayOf(parent)
  if (gateway !== null && rangeContains(range, { first: gateway, last: gateway }))
    notes.push(clause('row-takes-gateway', { cidr }))
  const holder = networks.state.holders(parent.known, range, 2).find(one => one.kind !== 'gateway')
  // A block stays in its own network.
  const isBlock = holder?.kind === 'allocation' && holder.allocation.kind === 'block'
  if (holder !== undefined && !isBlock) {
    const ip = formatAddress(family, rangeOfHolder(holder).first)
    notes.push(clause('row-takes-addresses', { cidr, ip }))
  }
  return notes
}
