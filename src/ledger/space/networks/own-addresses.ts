// Pages through a network's own addresses (usable and outside any child network), returning them as ranges.
import type { AddressRange } from '../address/range.js'
import { rangeSize } from '../address/range.js'
import { intersectRanges, type NetworkNode } from './network-node.js'
import { freeHostRanges } from './usable-space.js'

/** Batch size for reading free intervals. */
const INTERVALS_PER_BATCH = 256

/** Up to `limit` addresses in order, skipping the first `skip`. O(children). */
export function ownAddresses(node: NetworkNode, skip: bigint, limit: number): AddressRange[] {
  return page(ownRanges(node), skip, limit)
}

/** Like `ownAddresses`, but only the free ones. O(free intervals up to the page). */
export function freeAddresses(node: NetworkNode, skip: bigint, limit: number): AddressRange[] {
  return page(freeIntervals(node), skip, limit)
}

function* ownRanges(node: NetworkNode): Generator<AddressRange> {
  const { range, usable, children } = node
  let { first } = range
  for (const child of children) {
    const beforeChild = first < child.range.first ? { first, last: child.range.first - 1n } : null
    const gap = beforeChild === null ? null : intersectRanges(beforeChild, usable)
    if (gap !== null) yield gap
    first = child.range.last + 1n
  }
  const rest = first <= range.last ? intersectRanges({ first, last: range.last }, usable) : null
  if (rest !== null) yield rest
}

function* freeIntervals(node: NetworkNode): Generator<AddressRange> {
  let from = node.range.first
  for (;;) {
    const intervals = freeHostRanges(node, from, INTERVALS_PER_BATCH)
    yield* intervals
    const lastInterval = intervals.at(-1)
    if (lastInterval === undefined) return
    from = lastInterval.last + 1n
  }
}

/** @param ranges in address order. */
function page(ranges: Iterable<AddressRange>, skip: bigint, limit: number): AddressRange[] {
  const found: AddressRange[] = []
  let toSkip = skip
  let remaining = BigInt(limit)
  for (const { first, last } of ranges) {
    if (remaining === 0n) break
    const size = rangeSize({ first, last })
    const from = first + toSkip
    toSkip = toSkip > size ? toSkip - size : 0n
    if (from > last) continue
    const end = from + remaining - 1n
    const piece = { first: from, last: end < last ? end : last }
    found.push(piece)
    remaining -= rangeSize(piece)
  }
  return found
}
