// Detects a network that is running out of addresses outside its ranges. Automatic allocation takes only those, so a
// large and empty DHCP range would otherwise hide the shortage.

import type { LedgerRows } from '../../core/ports.js'
import { type AddressRange, rangeSize } from '../address/range.js'
import { intersectRanges, type NetworkNode, usableWithin } from './network-node.js'
import { countOffered } from './usable-space.js'

/** The usable addresses that lie in neither a range nor a child network. */
export type OutsideRanges = { readonly size: bigint; readonly free: bigint }

export const NEARLY_FULL_PERCENT = 85

/** A network that is meant to be all range still has a few routers and switches beside it. */
const EQUIPMENT_MAX = 4

/**
 * The space outside the network's ranges if it is nearly full, otherwise null. It is also null if the network is meant
 * to be all range, which is assumed unless more than `EQUIPMENT_MAX` addresses there are allocated or on hold.
 * O(ranges). It reads rows only if that space is nearly full, and is either tiny or in a network with reservations.
 */
export function shortageOutsideRanges(
  node: NetworkNode,
  rows: Pick<LedgerRows, 'claimsIn'>,
): OutsideRanges | null {
  if (node.ranges === null) return null
  const ranges = node.ranges.overlapping(node.range)
  let size = node.usableSize - node.childUsableCount
  for (const range of ranges) size -= usableWithin(node, range)
  const free = countOffered(node)
  const taken = size - free
  if (taken <= EQUIPMENT_MAX || taken * 100n < size * BigInt(NEARLY_FULL_PERCENT)) return null
  // Without reservations, everything that is taken is allocated or on hold, except perhaps the gateway.
  const surelyHasHosts = node.reservations === 0 && taken - 1n > EQUIPMENT_MAX
  return surelyHasHosts || hasHostsIn(node, gapsBetween(node.usable, ranges), rows)
    ? { size, free }
    : null
}

function hasHostsIn(
  { network }: NetworkNode,
  gaps: Iterable<AddressRange>,
  rows: Pick<LedgerRows, 'claimsIn'>,
): boolean {
  let hosts = 0n
  for (const gap of gaps) {
    for (const claim of rows.claimsIn(network.id, gap.first, gap.last, EQUIPMENT_MAX + 1))
      hosts += rangeSize(intersectRanges(claim, gap) ?? claim)
    if (hosts > EQUIPMENT_MAX) return true
  }
  return false
}

/** @param ranges in address order */
function* gapsBetween(
  whole: AddressRange,
  ranges: readonly AddressRange[],
): Generator<AddressRange> {
  let { first } = whole
  for (const range of ranges) {
    if (first < range.first) yield { first, last: range.first - 1n }
    first = range.last + 1n
  }
  if (first <= whole.last) yield { first, last: whole.last }
}
