// Why an allocation is in the way of a network. The ledger has one refusal for all cases, and stored ones must not
// change, so the case is worked out when the refusal is worded.
import {
  type Cidr,
  formatAddress,
  networkRange,
  parseAddress,
  parseCidr,
  type Refusal,
  usableRange,
} from '../../ledger/index.js'
import type { Reads } from '../../service/index.js'

type ClaimInTheWay = Extract<Refusal, { code: 'claim-in-the-way' }>
/** What the refusal's own fields do not tell. */
type Standing = {
  readonly isHeld?: boolean
  /** It is in one of the networks that would be merged or resized, not in the one around them. */
  readonly isOwn?: boolean
}

export type Obstacle =
  | { readonly obstacle: 'network-address' | 'broadcast-address'; readonly address: string }
  | { readonly obstacle: 'across-edge' | 'block' | 'held-block' | 'in-block' | 'occupied-block' }

/** Call it only while the refusal's id still stands for that allocation. */
export function withStanding(
  refusal: ClaimInTheWay,
  reads: Pick<Reads, 'allocation' | 'network'>,
): ClaimInTheWay & Standing {
  const allocation = reads.allocation(refusal.allocationId)
  if (allocation === null) return refusal
  const home = reads.network(allocation.networkId)
  const { prefixLength } = parseCidr(refusal.cidr) as Cidr
  const isOwn = home !== null && !home.isOutside && home.prefixLength >= prefixLength
  return { ...refusal, isHeld: allocation.status !== 'allocated', isOwn }
}

export function obstacleOf({ cidr, claim, isHeld, isOwn }: ClaimInTheWay & Standing): Obstacle {
  if (claim.includes('/'))
    return { obstacle: isOwn ? 'occupied-block' : isHeld ? 'held-block' : 'block' }
  if (isOwn) return { obstacle: 'in-block' }
  const network = parseCidr(cidr) as Cidr
  const [whole, usable] = [networkRange(network), usableRange(network)]
  const [first = 0n, last = first] = claim.split('-').map(end => parseAddress(end)?.value)
  if (first < whole.first || last > whole.last) return { obstacle: 'across-edge' }
  if (first < usable.first)
    return { obstacle: 'network-address', address: formatAddress(network.family, first) }
  if (last > usable.last)
    return { obstacle: 'broadcast-address', address: formatAddress(network.family, last) }
  return { obstacle: 'in-block' }
}

/** @param allocation such as `allocation alloc-4 (10.0.0.15)` */
export function obstacleText(found: Obstacle, allocation: string): string {
  switch (found.obstacle) {
    case 'network-address':
      return `${found.address} would be its network address, but belongs to ${allocation}`
    case 'broadcast-address':
      return `${found.address} would be its broadcast address, but belongs to ${allocation}`
    case 'across-edge':
      return `${allocation} would lie partly inside it and partly outside`
    case 'block':
      return `it would enclose ${allocation}, a block, which stays in the network that it was taken from`
    case 'held-block':
      return `it would overlap ${allocation}, a block that is still on hold`
    case 'in-block':
      return `${allocation} would be in one network with the block that it lies in`
    case 'occupied-block':
      return `${allocation}, a block, would be in one network with other addresses that it overlaps`
  }
}
