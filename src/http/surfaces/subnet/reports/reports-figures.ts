// Subnet usage totals and rankings for reports. `NetworkCounts` are a network's address counts.

import { DEFAULT_VRF_ID, isPointToPoint, type Network } from '../../../../ledger/index.js'
import { inTreeOrder, type NetworkCounts } from '../../../../service/index.js'
import { percentHundredths } from '../../../answer/percent.js'
import type { Call } from '../../../call.js'
import { findSubnet } from '../networks/subnet-lookup.js'

/** Address counts summed over the IPv4 subnets. `subnets` counts the IPv6 subnets too. */
export class SubnetTotals {
  subnets = 0
  total = 0n
  allocated = 0n
  reserved = 0n
  available = 0n

  add(network: Network, figures: NetworkCounts): void {
    this.subnets += 1
    if (network.family !== 4) return
    this.total += figures.total
    this.allocated += figures.allocated
    this.reserved += figures.reserved
    this.available += figures.available
  }

  addAll(other: SubnetTotals): void {
    this.subnets += other.subnets
    this.total += other.total
    this.allocated += other.allocated
    this.reserved += other.reserved
    this.available += other.available
  }
}

export type RankedSubnet = {
  readonly network: Network
  readonly figures: NetworkCounts
  readonly percent: number
}

/** The fullest subnets. Point-to-point links come last, as they are meant to be full. */
export class FullestSubnets {
  readonly #subnets: RankedSubnet[] = []

  constructor(readonly limit: number) {}

  add(network: Network, figures: NetworkCounts): void {
    if (this.#subnets.length === this.limit && figures.allocated === 0n) return
    this.offer({ network, figures, percent: percentHundredths(figures.allocated, figures.total) })
  }

  /** Unlike with `add`, the result does not depend on the order of the calls. */
  offer(subnet: RankedSubnet): void {
    const subnets = this.#subnets
    const last = subnets[this.limit - 1]
    if (last !== undefined && !ranksAbove(subnet, last)) return
    const index = subnets.findIndex(other => ranksAbove(subnet, other))
    subnets.splice(index < 0 ? subnets.length : index, 0, subnet)
    if (subnets.length > this.limit) subnets.pop()
  }

  get subnets(): readonly RankedSubnet[] {
    return this.#subnets
  }
}

function ranksAbove(candidate: RankedSubnet, other: RankedSubnet): boolean {
  const otherIsLink = isPointToPoint(other.network)
  if (isPointToPoint(candidate.network) !== otherIsLink) return otherIsLink
  if (candidate.percent !== other.percent) return candidate.percent > other.percent
  return inTreeOrder(candidate.network, other.network) < 0
}

/** The given subnet, or all in the default VRF, skipping any deleted during iteration. @throws ApiError 404 */
export function subnetsOf(call: Call, subnetId: number | null): Iterable<Network> {
  if (subnetId === null) return call.view.reads.networksInTreeOrder(DEFAULT_VRF_ID)
  return [findSubnet(call, subnetId)]
}
