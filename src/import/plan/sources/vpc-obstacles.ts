// Decides whether a VPC or VNet fits among the entries that its source does not own. It reads only what the caller may
// see, so a refusal never names anything else; the rehearsal finds what is hidden.
import {
  type Cidr,
  cidrContains,
  dhcpOf,
  formatAddress,
  formatCidr,
  holdersOf,
  isSingleAddress,
  isUnheld,
  type Network,
  networkRange,
  type Reservation,
  rangeContains,
  type SourceMarks,
} from '../../../ledger/index.js'
import { excerptOf } from '../../cells/field-limits.js'
import type { Fields } from '../../rows.js'
import { rangeText } from '../addresses/overlaps.js'
import { halvesOf } from '../networks/free-parts.js'
import type { Holder, PlanningState } from '../types.js'

/** One CIDR of a VPC or VNet, with the CIDRs of its subnets. */
export type Vpc = {
  readonly id: string | null
  readonly cidr: Cidr
  readonly subnets: readonly Cidr[]
}

/** How many networks, and how many addresses, in the place of a VPC are examined. */
const EXAMINED_MAX = 1000
const VNET_ID = /^.*\/virtualNetworks\/[^/]+/i

export class VpcObstacles {
  constructor(
    private readonly state: PlanningState,
    private readonly vrf: string,
    private readonly sourceId: number | null,
  ) {}

  /**
   * Whether an earlier run has accepted this VPC. What people have added to it since does not undo that. The run may be
   * another source's, because an account lists a VPC that is shared with it, but only some of its subnets.
   */
  isEstablished(vpc: Vpc): boolean {
    const { exact, inside } = this.state.surroundings(this.vrf, formatCidr(vpc.cidr), EXAMINED_MAX)
    if (exact === null) return false
    const id = vpc.id?.toLowerCase() ?? null
    const isAcceptedPart = (network: Network): boolean =>
      vpcIdOf(network) === id &&
      (id === null ? this.#owns(network) : network.sourceId !== undefined)
    return isAcceptedPart(exact) || inside.some(isAcceptedPart)
  }

  /** @returns a description of the first entry that is in the way, or null if the VPC fits */
  find(vpc: Vpc): string | null {
    const { exact, containing, inside } = this.state.surroundings(
      this.vrf,
      formatCidr(vpc.cidr),
      EXAMINED_MAX,
    )
    if (exact !== null && this.#owns(exact)) return null
    const isForeign = (network: Network): boolean => !this.#owns(network)
    const isOtherVpc = (network: Network): boolean => {
      const id = vpcIdOf(network)
      return id !== null && vpc.id !== null && !isSameVpc(id, vpc.id)
    }
    const isListedSubnet = (network: Network): boolean =>
      vpc.subnets.some(subnet => cidrContains(subnet, network))
    const isNoContainer = (network: Network): boolean => isLink(network) || isOtherVpc(network)
    // Whoever allocated a network for the VPC under a holder may have allocated its future subnets too.
    const isAllocatedAhead = (network: Network): boolean =>
      exact !== null && holdersOf(exact).length > 0 && !isLink(network)
    const isInTheWay = (network: Network): boolean =>
      isOtherVpc(network) || !(isListedSubnet(network) || isAllocatedAhead(network))
    const isEqualInUse =
      exact !== null && (isOtherVpc(exact) || (isLink(exact) && !isListedSubnet(exact)))
    const network =
      (isEqualInUse ? exact : undefined) ??
      containing.filter(isForeign).findLast(isNoContainer) ??
      inside.filter(isForeign).find(isInTheWay)
    if (network !== undefined) return networkText(network)
    return exact === null ? this.#addressesInTheWay(vpc.cidr) : null
  }

  /** A new network would adopt these, although they are in use elsewhere. */
  #addressesInTheWay(cidr: Cidr): string | null {
    const { family, first: value, prefixLength } = cidr
    const range = networkRange(cidr)
    const { containing } = this.state.surroundings(this.vrf, formatCidr(cidr), 0)
    const parent = containing.at(-1) ?? this.state.holdingNetwork(this.vrf, { family, value })
    const isAround = parent !== null && (parent.isOutside || parent.prefixLength < prefixLength)
    const holders = isAround ? this.state.holders(parent, range, EXAMINED_MAX) : []
    for (const holder of holders) {
      const text = this.#holderText(holder, cidr)
      if (text !== null) return text
    }
    return containing.length === 0 ? this.#reservationOutside(cidr) : null
  }

  /** Reservations outside every network are not listed as holders. */
  #reservationOutside(cidr: Cidr): string | null {
    const found = this.state.firstReservation(this.vrf, cidr)
    if (found === null) return null
    if (!this.#owns(found) && !isUnheld(found)) return reservationText(found)
    if (cidrContains(found, cidr)) return null
    const [lower, upper] = halvesOf(cidr) as [Cidr, Cidr]
    return this.#reservationOutside(lower) ?? this.#reservationOutside(upper)
  }

  #holderText(holder: Holder, cidr: Cidr): string | null {
    if (holder.kind === 'reservation')
      return this.#owns(holder.reservation) ? null : reservationText(holder.reservation)
    if (holder.kind !== 'allocation' || this.#owns(holder.allocation)) return null
    const { allocation } = holder
    // A block is a pool's form of a network that was allocated for the VPC, or of a container.
    const isBlockAround =
      allocation.kind === 'block' && rangeContains(allocation, networkRange(cidr))
    return isBlockAround ? null : rangeText(allocation)
  }

  #owns({ sourceId }: SourceMarks): boolean {
    return sourceId === this.sourceId
  }
}

/** A network with a gateway, a VLAN or DHCP has hosts of its own, so it is no container. */
export function isLink(network: Network): boolean {
  const { gateway = null, vlanId = null } = network.subnet ?? {}
  return gateway !== null || vlanId !== null || dhcpOf(network) !== null
}

/** The VPC or VNet that an earlier import has noted in the network's fields, in lower case. */
export function vpcIdOf({ subnet }: Network): string | null {
  const fields: Fields = subnet?.customFields ?? {}
  const id = fields.aws_vpc ?? VNET_ID.exec(String(fields.azure_id ?? ''))?.[0]
  return id === undefined ? null : String(id).toLowerCase()
}

function isSameVpc(storedId: string, listedId: string): boolean {
  return storedId === listedId.toLowerCase()
}

function networkText(network: Network): string {
  const site = network.tags.find(tag => tag.startsWith('site='))?.replace('=', ' ')
  return withName(formatCidr(network), site ?? network.description ?? vpcIdOf(network))
}

function reservationText(reservation: Reservation): string {
  const { family, first, reason } = reservation
  const place = isSingleAddress(reservation)
    ? formatAddress(family, first)
    : formatCidr(reservation)
  return withName(place, reason ?? 'reserved')
}

function withName(place: string, name: string | null): string {
  return name ? `${place} (${excerptOf(name)})` : place
}
