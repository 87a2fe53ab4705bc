// Describes the addresses that are already taken.
import { type Allocation, type Cidr, formatAddress } from '../../../ledger/index.js'
import { type Clause, clause } from '../../clauses/clause.js'
import type { PlanningState } from '../types.js'

/** Then a row of that CIDR means the block, and no new network. */
export function isAllocatedAsBlock(state: PlanningState, vrf: string, cidr: Cidr): boolean {
  const { family, first, prefixLength } = cidr
  const around = state.holdingNetwork(vrf, { family, value: first })
  if (around === null || (around.prefixLength >= prefixLength && !around.isOutside)) return false
  const [holder] = state.holders(around, { first, last: first }, 1)
  if (holder?.kind !== 'allocation') return false
  return holder.allocation.first === first && holder.allocation.prefixLength === prefixLength
}

/** For an address that is occupied by something other than an allocation. */
export const takenAs = {
  gateway: clause('row-own-gateway'),
  reservation: clause('row-reserved'),
  hold: clause('row-held'),
} as const

export function inUse({ hostname }: Allocation): Clause {
  return hostname === null ? clause('row-in-use') : clause('row-in-use-as', { name: hostname })
}

/** `10.0.0.5-10.0.0.9 as web-1` */
export function rangeText(allocation: Allocation): string {
  const { family, first, last, hostname } = allocation
  const [from, to] = [formatAddress(family, first), formatAddress(family, last)]
  const ends = first === last ? from : `${from}-${to}`
  return hostname === null ? ends : `${ends} as ${hostname}`
}
