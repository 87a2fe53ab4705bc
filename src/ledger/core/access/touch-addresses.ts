// Builds the touches (see touch.ts) for allocating or changing an address. Several features' grant checks use them.
import { isFailure } from '../../../lib/index.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { readAddress } from '../checks.js'
import { reservationNamedBy } from '../claims/choose-addresses.js'
import { isWithin } from '../claims/holder-index.js'
import { heldAllocation, sharedAllocation } from '../claims/holders.js'
import { invalid, type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { placeOfContent } from './places.js'
import { blockSize, type GrantCheckContext, sees, type Touch } from './touch.js'
import { ifSeen, placeOf, seenAllocation, seenVrfId } from './touch-targets.js'

type RequestedPlace = CreateAllocationCommand['place']
export type Located = { readonly node: NetworkNode | null; readonly touch: Touch }

export const ONE = () => 1n

/** @param outside whether the address may lie outside every network */
export function atAddress(
  context: GrantCheckContext,
  vrf: string,
  ip: string,
  outside: boolean,
): Located | Refused {
  const vrfId = seenVrfId(context, vrf)
  if (typeof vrfId !== 'number') return vrfId
  const address = readAddress('ip', ip)
  if (isFailure(address)) return address
  const { family, value } = address
  const node = nodeAtAddress(context.space, vrfId, address)
  if (!outside && ifSeen(context, node) === null)
    return refuse({ code: 'address-in-no-network', ip: formatAddress(family, value) })
  const place = placeOfContent(node?.network ?? null, vrfId, { family, first: value, last: value })
  return { node, touch: { places: [place], what: () => ip } }
}

/** The touch for changing or releasing an existing allocation. */
export function touchToChange(context: GrantCheckContext, allocation: Allocation): Touch {
  return {
    places: [placeOf(context, allocation)],
    what: () => claimText(allocation),
    creators: () => [allocation.creatorId ?? null],
  }
}

/**
 * The touch for allocating addresses. If `holder` already has an allocation there, or the request names a shared
 * address, the request counts as a change of that allocation instead.
 */
export function touchToAllocate(
  context: GrantCheckContext,
  { node, touch }: Located,
  wanted: RequestedPlace,
  holder?: string,
): Touch {
  const { places, what } = touch
  if (node !== null && holder !== undefined) {
    const existing =
      heldAllocation(context, node, holder, wanted) ?? sharedAllocation(context, node, wanted)
    // Outside the requested network, the holder's allocation may be hidden from the caller. The second case then
    // requires a grant at that allocation's place, which the caller lacks, so the request is refused.
    if (existing !== null && sees(context, placeOf(context, existing))) {
      const change = touchToChange(context, existing)
      // A grant for the requested network does not cover an allocation that has left it.
      const hasLeft = !isWithin(context.space.nodeOfClaims(existing.networkId), node)
      return { ...change, places: hasLeft ? [...places, ...change.places] : places, holder }
    }
    if (existing !== null) return { places: [placeOf(context, existing)], what }
  }
  const family = node?.network.family ?? 4
  const count = countOf(family, wanted)
  if (count > 1n) return { places, what, ...sized(family, count) }
  // An address that the caller has reserved is already included in their total.
  const adds = () => {
    const reserved = node && reservationNamedBy(context, node, wanted)
    return reserved?.holderId === context.rights.userId ? 0n : 1n
  }
  return { places, what, adds }
}

/** The number of addresses requested. A malformed request counts as 1, because the rule will refuse it anyway. */
function countOf(family: Family, wanted: RequestedPlace): bigint {
  if ('count' in wanted) return Number.isSafeInteger(wanted.count) ? BigInt(wanted.count) : 1n
  if ('prefixLength' in wanted) return blockSize(family, wanted.prefixLength)
  if (!('first' in wanted)) return 1n
  const [first, last] = [readAddress('first', wanted.first), readAddress('last', wanted.last)]
  return isFailure(first) || isFailure(last) ? 1n : last.value - first.value + 1n
}

export function sized(family: Family, count: bigint): Pick<Touch, 'size' | 'adds'> {
  return { size: { family, count }, adds: () => count }
}

/** Refuses a new `nat_inside` value unless it is the id of an allocation that the caller may view. */
export function natReference(
  context: GrantCheckContext,
  set?: CustomFieldChanges,
  old?: CustomFields,
): readonly Refused[] {
  const id = set?.nat_inside ?? null
  if (id === null || id === old?.nat_inside) return []
  const isSeen = typeof id === 'number' && !isFailure(seenAllocation(context, id))
  return isSeen ? [] : [invalid('nat_inside', id, 'is no address')]
}
