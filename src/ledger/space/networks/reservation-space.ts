// Applies reservations to a network's free space.
// An address reserved inside a reserved range takes no extra space, but stays taken when the range is freed.
import { type AddressRange, rangeSize } from '../address/range.js'
import type { UndoList } from '../undo-list.js'
import type { NetworkNode } from './network-node.js'
import { releaseRest, takeFreeParts } from './partial-ranges.js'
import { addReserved, dropReserved, isInReserved } from './reserved-ranges.js'

/** Reserves an address (free or inside a reserved range), or takes whatever is still free in a CIDR. */
export function takeReservedRange(node: NetworkNode, range: AddressRange, undo: UndoList): void {
  const { space } = node
  const taken = isSingleAddress(range) ? takeAddress(node, range) : takeFreeParts(node, range)
  if (!isSingleAddress(range)) addReserved(node, range)
  node.reservations += 1
  undo.push(() => {
    node.reservations -= 1
    if (!isSingleAddress(range)) dropReserved(node, range)
    for (const { first, last } of taken) space.release(first, last)
  })
}

/**
 * Ends a reservation and frees its addresses. `releaseRest` skips child networks and unusable addresses.
 * @param within addresses in the range that stay reserved, in order
 */
export function freeReservedRange(
  node: NetworkNode,
  range: AddressRange,
  within: readonly bigint[],
  undo: UndoList,
): void {
  const isCovered = isSingleAddress(range) && isInReserved(node, range.first)
  if (!isSingleAddress(range)) dropReserved(node, range)
  node.reservations -= 1
  if (!isCovered) for (const gap of gapsBetween(range, within)) releaseRest(node, gap)
  undo.push(() => {
    if (!isCovered) takeFreeParts(node, range)
    node.reservations += 1
    if (!isSingleAddress(range)) addReserved(node, range)
  })
}

function takeAddress(node: NetworkNode, range: AddressRange): AddressRange[] {
  if (isInReserved(node, range.first)) return []
  node.space.take(range.first, range.last)
  return [range]
}

function isSingleAddress(range: AddressRange): boolean {
  return rangeSize(range) === 1n
}

function gapsBetween(range: AddressRange, addresses: readonly bigint[]): AddressRange[] {
  const gaps: AddressRange[] = []
  let { first } = range
  for (const address of addresses) {
    if (first < address) gaps.push({ first, last: address - 1n })
    first = address + 1n
  }
  return first <= range.last ? [...gaps, { first, last: range.last }] : gaps
}
