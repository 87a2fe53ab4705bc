// Where ranges lie: their free addresses, what they stand in the way of, and how they follow their addresses.

import { imageOf } from '../../declarations/record.js'
import type { ChangeAction } from '../../features/kinds.js'
import type { NamedRange } from '../../features/ranges/outcomes.js'
import { formatCidr } from '../../space/address/cidr-text.js'
import { type AddressRange, type Cidr, lastAddress } from '../../space/address/range.js'
import { intersectRanges, type NetworkNode } from '../../space/networks/network-node.js'
import type { RangePlace } from '../../space/networks/range-table.js'
import type { CommandContext } from '../command-context.js'
import { type Refused, refuse } from '../decision.js'
import { reservedOutside } from './outside.js'
import { RANGES_MAX, Range, rangeText } from './range.js'

/** The range's free addresses from `from` on, in address order. */
export function* freeInRange(
  context: Pick<CommandContext, 'rows'>,
  { node, range }: RangePlace,
  from = range.first,
): Generator<AddressRange, void, void> {
  const wanted = intersectRanges(range, { first: from, last: range.last })
  if (wanted === null || from > range.last) return
  for (let next = wanted.first; next <= range.last;) {
    const [free] = node.space.intervals(next, 1)
    const part = free && intersectRanges(free, range)
    if (!part) return
    const [reserved] = reservedOutside(context, node, part, 1)
    if (reserved === undefined) yield part
    else if (reserved.first > part.first) yield { first: part.first, last: reserved.first - 1n }
    next = (reserved === undefined ? part.last : lastAddress(reserved)) + 1n
  }
}

export function namedRange(range: Range): NamedRange {
  return { rangeId: range.id, range: rangeText(range), name: range.name }
}

export function rangeInTheWay(what: string, range: Range): Refused {
  return refuse({ code: 'range-in-the-way', what, ...namedRange(range) })
}

export function checkRangeCount(cidr: Cidr, count: number): Refused | null {
  if (count <= RANGES_MAX) return null
  return refuse({ code: 'too-many-ranges', cidr: formatCidr(cidr), max: RANGES_MAX })
}

/** Stores the range in its network and records the change. @returns the range as stored */
export function saveRange(
  context: CommandContext,
  action: ChangeAction,
  node: NetworkNode,
  before: Range | null,
  fields: Omit<Range, 'networkId' | 'vrfId' | 'family' | 'revision'>,
): Range {
  const { id: networkId, vrfId, family } = node.network
  const range = { ...fields, networkId, vrfId, family, revision: context.revision }
  context.rows.ranges.save(range)
  context.space.ranges.put(node, range)
  context.record(action, 'range', range.id, before && imageOf(Range, before), imageOf(Range, range))
  return range
}

/** Gives the range to the network that has its addresses now. */
export function moveRange(
  context: CommandContext,
  range: Range,
  node: NetworkNode,
  after: Range,
): void {
  const { id, vrfId } = node.network
  if (range.networkId === id && range.vrfId === vrfId) context.space.ranges.put(node, range)
  else saveRange(context, 'range.moved', node, range, after)
}
