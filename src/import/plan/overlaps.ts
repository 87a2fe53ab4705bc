// Describes the addresses that are already taken.
import { type Allocation, type Cidr, formatAddress } from '../../ledger/index.js'
import type { PlanningState } from './types.js'

/** Then a row of that CIDR means the block, and no new network. */
export function isAllocatedAsBlock(state: PlanningState, vrf: string, cidr: Cidr): boolean {
  const { family, first, prefixLength } = cidr
  const around = state.holdingNetwork(vrf, { family, value: first })
  if (around === null || (around.prefixLength >= prefixLength && !around.isOutside)) return false
  const [holder] = state.holders(around, { first, last: first }, 1)
  if (holder?.kind !== 'allocation') return false
  return holder.allocation.first === first && holder.allocation.prefixLength === prefixLength
}

/** How messages describe an address that is occupied by something other than an allocation. */
export const holderWords = {
  gateway: 'the gateway of its network',
  reservation: 'reserved already',
  hold: 'kept back for a while after its release',
} as const

/** The host name as a phrase for messages: `as web-1`, or '' if there is none. */
export function nameOf({ hostname }: Allocation): string {
  return hostname === null ? '' : `as ${hostname}`
}

/** `10.0.0.5-10.0.0.9 as web-1` */
export function rangeText(allocation: Allocation): string {
  const { family, first, last } = allocation
  const [from, to] = [formatAddress(family, first), formatAddress(family, last)]
  return `${first === last ? from : `${from}-${to}`} ${nameOf(allocation)}`.trim()
}
