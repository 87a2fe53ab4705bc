// Detects and describes conflicts with addresses that are already taken.
import {
  type Allocation,
  type Cidr,
  rangeText as endsText,
  formatAddress,
  type HostCidr,
  networkRange,
  rangeContains,
  usableRange,
} from '../../ledger/index.js'
import type { PlanningState } from './types.js'
import { refused, unchangedVerdict, type Verdict } from './verdict.js'

/**
 * Checks whether an allocation or a named range crosses either end of a new network, or a host has an unusable end.
 * @returns null if none does; `unchangedVerdict` (nothing to import) if the CIDR is already allocated as a block
 */
export function checkAgainstAllocations(
  state: PlanningState,
  vrf: string,
  cidr: HostCidr,
): Verdict | null {
  const range = networkRange(cidr)
  for (const value of [range.first, range.last]) {
    const enclosing = state.holdingNetwork(vrf, { family: cidr.family, value })
    if (enclosing === null || (enclosing.prefixLength >= cidr.prefixLength && !enclosing.isOutside))
      continue
    const [named] = state.ranges(enclosing, { first: value, last: value })
    if (named !== undefined && !rangeContains(range, named))
      return refused(`it would cut through the range ${endsText(named)}`)
    const [holder] = state.holders(enclosing, { first: value, last: value }, 1)
    if (holder?.kind !== 'allocation') continue
    const { allocation } = holder
    if (isSameBlock(allocation, cidr)) return unchangedVerdict('it is already allocated as a block')
    const isInBlock = allocation.prefixLength !== null && rangeContains(allocation, range)
    if (isInBlock || rangeContains(usableRange(cidr), allocation)) continue
    if (!rangeContains(range, allocation))
      return refused(`it would cut through ${rangeText(allocation)}, which is in use`)
    return refused(`its first or last address is in use: ${rangeText(allocation)}`)
  }
  return null
}

const isSameBlock = (allocation: Allocation, { first, prefixLength }: Cidr): boolean =>
  allocation.first === first && allocation.prefixLength === prefixLength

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
