// Automatic choice before command version 21, which old logs must replay. An address is "referenced" if a DNS record or
// DHCP setting points to it. Referenced addresses were chosen when no unreferenced address was free.

import { isFailure } from '../../../lib/index.js'
import { BLOCK_REFERENCE_VERSION, REFERENCE_VERSION } from '../../declarations/command-versions.js'
import { type AddressRange, rangeSize, rangesOverlap } from '../../space/address/range.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import {
  type Choosable,
  choosableInNetwork,
  choosableInRange,
  type StateAndVersion,
  unreferencedOf,
} from '../choice/choosable.js'
import {
  chooseBlock,
  chooseRun,
  type NextFreeRequest,
  noSpace,
  type SizeRequest,
  singleAddress,
} from '../choice/lowest-free.js'
import type { PlaceChooser } from '../choice/uses.js'
import type { ChosenAddresses } from '../claims/choose-addresses.js'
import { namedRange } from '../claims/range-places.js'
import { type Refused, refuse } from '../decision.js'
import { openStretches } from '../dhcp/passed-over.js'

/** All choosable addresses, in the order in which successive requests would receive them. */
export function* withReferencedLast(
  context: StateAndVersion,
  choosable: Choosable,
): Generator<AddressRange> {
  yield* unreferencedOf(context, choosable)
  if (context.version < REFERENCE_VERSION) return
  const { vrfId, family } = choosable.node.network
  for (const free of choosable.from(choosable.bounds.first))
    yield* context.state.references.addresses.within(vrfId, family, free)
}

/**
 * Picks the next free address, run or block. For a single address, it prefers one that no DNS record or DHCP setting
 * refers to, because a new host at a referenced address would receive traffic that is meant for another.
 * @param skipped the addresses to avoid, sorted by first address
 */
export function chooseReferencedLast(
  context: PlaceChooser,
  node: NetworkNode,
  place: NextFreeRequest,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  if ('rangeId' in place) return chooseInRange(context, place.rangeId, skipped)
  const lowest = chooseLowest(node, place, skipped)
  if (isFailure(lowest) || lowest.kind === 'run') return lowest
  if (lowest.kind === 'block') return respectReferences(context, node, lowest, skipped)
  return isReferenced(context, node, lowest.first)
    ? avoidReferenced(context, choosableInNetwork(node, skipped), lowest)
    : lowest
}

/** Replaces a referenced /32 or /128 if an unreferenced one is free. A larger block is only marked for its warning. */
function respectReferences(
  context: StateAndVersion,
  node: NetworkNode,
  block: ChosenAddresses,
  skipped: readonly AddressRange[],
): ChosenAddresses {
  if (context.version < BLOCK_REFERENCE_VERSION) return block
  const { vrfId, family } = node.network
  const [referenced] = context.state.references.addresses.within(vrfId, family, block)
  if (referenced === undefined) return block
  const other = block.first === block.last ? unreferencedForBlock(context, node, skipped) : null
  return other === null ? { ...block, isReferenced: true } : { ...block, first: other, last: other }
}

function unreferencedForBlock(
  context: StateAndVersion,
  node: NetworkNode,
  skipped: readonly AddressRange[],
): bigint | null {
  const { network, space, choice } = node
  if (choice !== null)
    return (
      context.state.references.addresses
        .unreferencedPartOf(network, { space, choice })
        .choice?.choose(0) ?? null
    )
  const [free] = unreferencedOf(context, choosableInNetwork(node, skipped))
  return free?.first ?? null
}

export function isReferenced(
  { state, version }: StateAndVersion,
  { network: { vrfId, family } }: NetworkNode,
  value: bigint,
): boolean {
  return version >= REFERENCE_VERSION && state.references.addresses.has(vrfId, { family, value })
}

/** Replaces the lowest free address, which is referenced, with the lowest unreferenced one if there is any. */
function avoidReferenced(
  context: PlaceChooser,
  choosable: Choosable,
  lowest: ChosenAddresses,
): ChosenAddresses {
  const [free] = unreferencedOf(context, choosable)
  return free === undefined ? { ...lowest, isReferenced: true } : singleAddress(free.first)
}

/** Picks the lowest free run or block. Only if that overlaps `skipped` does it scan the free intervals one by one. */
function chooseLowest(
  node: NetworkNode,
  place: SizeRequest,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  const lowest =
    'count' in place ? chooseRun(node, place.count) : chooseBlock(node, place.prefixLength)
  if (skipped.length === 0 || isFailure(lowest) || !skipped.some(one => rangesOverlap(one, lowest)))
    return lowest
  // In a pool, the placement strategy's choice of block is final, even if the block contains skipped addresses.
  if (lowest.kind === 'block' && node.choice !== null) return lowest
  const size = rangeSize(lowest)
  const alignment = lowest.kind === 'block' ? size : 1n
  let freeCount = 0n
  for (const interval of openStretches(node, skipped)) {
    const first = ((interval.first + alignment - 1n) / alignment) * alignment
    if (first + size - 1n <= interval.last) return { ...lowest, first, last: first + size - 1n }
    freeCount += rangeSize(interval)
  }
  return noSpace(node, 'count' in place ? String(size) : `/${place.prefixLength}`, freeCount)
}

function chooseInRange(
  context: PlaceChooser,
  id: number,
  skipped: readonly AddressRange[],
): ChosenAddresses | Refused {
  const place = context.state.space.ranges.get(id)
  if (place === null) return refuse({ code: 'range-not-found', id })
  const choosable = choosableInRange(context, place, skipped)
  const [free] = choosable.from(place.range.first)
  if (free === undefined) return refuse({ code: 'range-full', ...namedRange(place.range) })
  const lowest = singleAddress(free.first)
  return isReferenced(context, place.node, free.first)
    ? avoidReferenced(context, choosable, lowest)
    : lowest
}
