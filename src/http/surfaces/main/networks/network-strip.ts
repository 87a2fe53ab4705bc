// Computes a network's usage "strip", which the web console draws as a bar: one hex digit per part of the network,
// saying how full that part is.

import { Type } from '@sinclair/typebox'
import {
  type AddressRange,
  formatAddress,
  lastAddress,
  type Network,
  type Range,
  usableRange,
} from '../../../../ledger/index.js'
import type { Reads } from '../../../../service/index.js'
import { idSchema, noExtraFields, stringOrNull } from '../../../answer/schema-parts.js'
import { formatId } from '../../../request/ids.js'

/** The network is divided into this many equal parts. */
const PARTS = 32n
/** 0 = free, f = full. */
const LEVEL_MAX = 15n
/**
 * The most free ranges read at once, which is more than any /24 has. The limit matters because one request may cover
 * thousands of networks.
 */
const RANGES_MAX = 256
/** In a more fragmented network, this many free ranges are read per part and the rest is extrapolated. */
const RANGES_PER_PART_MAX = 16

/** What the console needs to draw a range over a strip or a grid of addresses. */
export const RangeSpan = Type.Object(
  { id: idSchema('range-12'), name: stringOrNull, first: Type.String(), last: Type.String() },
  { title: 'RangeSpan', ...noExtraFields },
)

export function presentRangeSpan({ id, name, family, first, last }: Range) {
  const ends = { first: formatAddress(family, first), last: formatAddress(family, last) }
  return { id: formatId.other('range', id), name, ...ends }
}

/** Returns 32 hex digits, or one per address in a smaller network. */
export function usageStripOf(reads: Pick<Reads, 'freeRanges'>, network: Network): string {
  const size = lastAddress(network) - network.first + 1n
  const parts = size < PARTS ? size : PARTS
  const usable = usableRange(network)
  const ranges = reads.freeRanges(network.id, usable.first, RANGES_MAX)
  const hasAllRanges = ranges.length < RANGES_MAX
  let strip = ''
  let rangeIndex = 0
  for (let part = 0n; part < parts; part++) {
    const first = larger(network.first + (part * size) / parts, usable.first)
    const last = smaller(network.first + ((part + 1n) * size) / parts - 1n, usable.last)
    if (first > last) strip += '0'
    else if (hasAllRanges) {
      while (rangeIndex < ranges.length && (ranges[rangeIndex] as AddressRange).last < first)
        rangeIndex++
      let end = rangeIndex
      while (end < ranges.length && (ranges[end] as AddressRange).first <= last) end++
      strip += levelOf(ranges.slice(rangeIndex, end), { first, last })
    } else {
      const free = reads
        .freeRanges(network.id, first, RANGES_PER_PART_MAX)
        .filter(range => range.first <= last)
      const readUpTo =
        free.length === RANGES_PER_PART_MAX ? (free.at(-1) as AddressRange).last : last
      strip += levelOf(free, { first, last: smaller(readUpTo, last) })
    }
  }
  return strip
}

/** How full the part is, as one hex digit. @param free the free ranges that overlap the part */
function levelOf(free: readonly AddressRange[], { first, last }: AddressRange): string {
  const size = last - first + 1n
  const taken = free.reduce(
    (remaining, range) => remaining - (smaller(range.last, last) - larger(range.first, first) + 1n),
    size,
  )
  // Rounded up, so that a single address shows.
  return ((taken * LEVEL_MAX + size - 1n) / size).toString(16)
}

function smaller(left: bigint, right: bigint): bigint {
  return left < right ? left : right
}

function larger(left: bigint, right: bigint): bigint {
  return left > right ? left : right
}
