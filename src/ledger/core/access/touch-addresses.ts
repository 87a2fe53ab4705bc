// What it touches to take or change an address, for the grant checks of several features.
import { isFailure } from '../../../lib/index.js'
import type { CustomFieldChanges, CustomFields } from '../../declarations/image.js'
import type { CreateAllocationCommand } from '../../features/allocations/commands.js'
import { formatAddress } from '../../space/address/address-text.js'
import type { Family } from '../../space/address/family.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { readAddress } from '../checks.js'
import { heldAllocation, sharedAllocation } from '../claims/holders.js'
import { reservationNamedBy } from '../claims/placement.js'
import { invalid, type Refused, refuse } from '../decision.js'
import type { Allocation } from '../entities.js'
import { claimText } from '../history/images.js'
import { placeOfContent } from './places.js'
import { blockSize, type Guarded, sees, type Touch } from './touch.js'
import { ifSeen, placeOf, seenAllocation, seenVrfId } from './touch-targets.js'

type Wanted = CreateAllocationCommand['place']
export type Located = { readonly node: NetworkNode | null; readonly touch: Touch }

export const ONE = () => 1n

/** @param outside whether the address may lie outside every network */
export function atAddress(
  context: Guarded,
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

export function changing(context: Guarded, allocation: Allocation): Touch {
  return {
    places: [placeOf(context, allocation)],
    what: () => claimText(allocation),
    creators: () => [allocation.creatorId ?? null],
  }
}

export function taking(
  context: Guarded,
  { node, touch }: Located,
  wanted: Wanted,
  holder?: string,
): Touch {
  const { places, what } = touch
  if (node !== null && holder !== undefined) {
    const held =
      heldAllocation(context, node, holder, wanted) ?? sharedAllocation(context, node, wanted)
    // Outside every network, what the holder has may be hidden: then no grant allows the request.
    if (held !== null && sees(context, placeOf(context, held)))
      return { ...changing(context, held), places, holder }
    if (held !== null) return { places: [placeOf(context, held)], what }
  }
  const family = node?.network.family ?? 4
  const count = countOf(family, wanted)
  if (count > 1n) return { places, what, ...sized(family, count) }
  // The caller's own reservation counts already.
  const adds = () => {
    const reserved = node && reservationNamedBy(context, node, wanted)
    return reserved?.holderId === context.rights.userId ? 0n : 1n
  }
  return { places, what, adds }
}

/** 1 for nonsense, which the rule refuses. */
function countOf(family: Family, wanted: Wanted): bigint {
  if ('count' in wanted) return Number.isSafeInteger(wanted.count) ? BigInt(wanted.count) : 1n
  if ('prefixLength' in wanted) return blockSize(family, wanted.prefixLength)
  if (!('first' in wanted)) return 1n
  const [first, last] = [readAddress('first', wanted.first), readAddress('last', wanted.last)]
  return isFailure(first) || isFailure(last) ? 1n : last.value - first.value + 1n
}

export function sized(family: Family, count: bigint): Pick<Touch, 'size' | 'adds'> {
  return { size: { family, count }, adds: () => count }
}

/** An address may name as its NAT inside address only one that the caller sees. */
export function natReference(
  context: Guarded,
  set?: CustomFieldChanges,
  old?: CustomFields,
): readonly Refused[] {
  const id = set?.nat_inside ?? null
  if (id === null || id === old?.nat_inside) return []
  const isSeen = typeof id === 'number' && !isFailure(seenAllocation(context, id))
  return isSeen ? [] : [invalid('nat_inside', id, 'is no address')]
}
