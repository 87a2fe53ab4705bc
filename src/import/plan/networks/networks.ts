// Combines a file's new networks with the existing ones, to find the network an address will belong to.

import {
  type Address,
  type AddressRange,
  type Allocation,
  addressBits,
  type Cidr,
  type Family,
  formatCidr,
  type HostCidr,
  isLinkLocalGateway,
  type Network,
  type NetworkStep,
  parseCidr,
  usableRange,
} from '../../../ledger/index.js'
import { firstAtOrAfter, isFailure } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { clause } from '../../clauses/clause.js'
import { OTHER_ROWS_MAX } from '../../limits.js'
import { tooLarge } from '../../refusal.js'
import type { Holder, PlanningState } from '../types.js'
import { refused, type Verdict } from '../verdict.js'
import type { RefusedNetworks } from './refused-networks.js'

/** A network the import will create. A later row may still add a gateway to its command. */
export type NewNetwork = {
  readonly cidr: HostCidr
  command: NetworkStep
}
/** `known`: the network already exists. `made`: this import creates it. */
export type EnclosingNetwork =
  | { readonly cidr: HostCidr; readonly known: Network }
  | { readonly cidr: HostCidr; readonly made: NewNetwork }

const HOLDERS_PER_PAGE = 500
const WIRE_PREFIX_LENGTH_MIN = { 4: 20, 6: 64 } as const

export class NetworkPlanner {
  /** By VRF, then by CIDR. */
  readonly #newNetworks = new Map<string, Map<string, NewNetwork>>()
  /** Prefix lengths of the new networks, longest first. */
  readonly #lengths = { 4: [] as number[], 6: [] as number[] }

  /** New networks sorted by first address, per VRF and family; built on the first range lookup. */
  readonly #sorted = new Map<string, NewNetwork[]>()
  #count = 0
  /** By their ids, the existing networks whose `allUsable` this import changes. */
  readonly newAllUsable = new Map<number, boolean>()
  /** The gateways that this import gives to existing networks, by their ids. */
  readonly newGateways = new Map<number, bigint | null>()

  /** The ids of the allocations that this import releases. */
  readonly released = new Set<number>()
  /** The ids of the reservations and networks that a source's run removes. */
  readonly cancelled = new Set<number>()
  readonly deleted = new Set<number>()
  /** Those of `deleted` that continue in another size. Their successors are planned as new networks. */
  readonly resized = new Set<number>()
  /** Those of `deleted` that are gone before any network is made or resized. */
  readonly deletedEarly = new Set<number>()
  /** Whether a source's run may end the hold, because an earlier run has caused it. */
  yieldsHold: (held: Allocation) => boolean = () => false

  /** @param state what exists before the import */
  constructor(
    readonly state: PlanningState,
    readonly refused: RefusedNetworks,
  ) {}

  /** @throws FileRefused */
  add(vrf: string, made: NewNetwork): void {
    if (++this.#count > OTHER_ROWS_MAX) throw tooLarge(`needs more than ${OTHER_ROWS_MAX} networks`)
    const sorted = this.#sorted.get(`${vrf} ${made.cidr.family}`)
    sorted?.splice(firstAtOrAfter(sorted, made.cidr.first, firstAddressOf), 0, made)
    const networksInVrf = this.#newNetworks.get(vrf) ?? new Map<string, NewNetwork>()
    this.#newNetworks.set(vrf, networksInVrf)
    networksInVrf.set(formatCidr(made.cidr), made)
    const lengths = this.#lengths[made.cidr.family]
    if (lengths.includes(made.cidr.prefixLength)) return
    lengths.push(made.cidr.prefixLength)
    lengths.sort((one, other) => other - one)
  }

  /** The network with this CIDR that the import creates, or null. */
  findPlanned(vrf: string, cidr: string): NewNetwork | null {
    return this.#newNetworks.get(vrf)?.get(cidr) ?? null
  }

  /** For a row that needs a network which the ledger has refused; else null. */
  verdictWithout(vrf: string, cidr: string): Verdict | null {
    const whyNot = this.refused.whyNotMade(vrf, cidr)
    return whyNot === null ? null : refused(clause('row-network-impossible', { cidr }), whyNot)
  }

  /** Finds a new network nested in `outer` that starts within the range. */
  inside(vrf: string, outer: Cidr, { first, last }: AddressRange): NewNetwork | null {
    const key = `${vrf} ${outer.family}`
    let sorted = this.#sorted.get(key)
    if (sorted === undefined) {
      const networksInVrf = [...(this.#newNetworks.get(vrf)?.values() ?? [])]
      sorted = networksInVrf
        .filter(({ cidr }) => cidr.family === outer.family)
        .sort((one, other) => (one.cidr.first < other.cidr.first ? -1 : 1))
      this.#sorted.set(key, sorted)
    }
    for (let at = firstAtOrAfter(sorted, first, firstAddressOf); ; at++) {
      const found = sorted[at]
      if (found === undefined || found.cidr.first > last) return null
      if (found.cidr.prefixLength > outer.prefixLength) return found
    }
  }

  /** The most specific network containing the address, new or existing. */
  at(vrf: string, address: Address): EnclosingNetwork | null {
    const known = this.#remainingAt(vrf, address)
    const networksInVrf = this.#newNetworks.get(vrf)
    for (const length of networksInVrf === undefined ? [] : this.#lengths[address.family]) {
      if (known !== null && known.prefixLength >= length) break
      const cidr = prefixContaining(address, length)
      const made = networksInVrf?.get(formatCidr(cidr))
      if (made !== undefined) return { cidr: made.cidr, made }
    }
    return known === null ? null : { cidr: this.hostCidrOf(known), known }
  }

  /** The most specific network around a CIDR, new or existing. */
  enclosing(vrf: string, { family, first: value, prefixLength }: Cidr): EnclosingNetwork | null {
    const inner = this.at(vrf, { family, value })
    if (inner === null || inner.cidr.prefixLength < prefixLength) return inner
    for (let length = prefixLength - 1; length >= 0; length--) {
      const text = formatCidr(prefixContaining({ family, value }, length))
      const [made, known] = [this.findPlanned(vrf, text), this.state.network(vrf, text)]
      if (made !== null) return { cidr: made.cidr, made }
      if (known !== null && !this.deleted.has(known.id))
        return { cidr: this.hostCidrOf(known), known }
    }
    return null
  }

  /** Whether the address lies in a subnet of `outer` that is deleted only after the networks have been made. */
  liesInDeletedSubnet(vrf: string, outer: Cidr, address: Address): boolean {
    const known = this.deleted.size === 0 ? null : this.state.networkAt(vrf, address)
    if (known === null || this.resized.has(known.id) || this.deletedEarly.has(known.id))
      return false
    return this.deleted.has(known.id) && known.prefixLength > outer.prefixLength
  }

  /** The most specific existing network that contains the address and is not deleted. */
  #remainingAt(vrf: string, address: Address): Network | null {
    const known = this.state.networkAt(vrf, address)
    if (known === null || !this.deleted.has(known.id)) return known
    const { containing } = this.state.surroundings(vrf, formatCidr(known), 0)
    return containing.findLast(({ id }) => !this.deleted.has(id)) ?? null
  }

  /** As it will be after the import. */
  gatewayOf(network: EnclosingNetwork): bigint | null {
    if ('known' in network) {
      const { id, subnet } = network.known
      return (this.newGateways.has(id) ? this.newGateways.get(id) : subnet?.gateway) ?? null
    }
    const { gateway } = network.made.command.subnet
    return gateway === null ? null : addressFrom(gateway).value
  }

  hostCidrOf(known: Network): HostCidr {
    const allUsable = this.newAllUsable.get(known.id)
    return allUsable === undefined ? known : { ...known, allUsable }
  }

  /**
   * The first of what will be in the range when the networks are made: a new one adopts from the space around it.
   * @param network null outside every network
   */
  holderAt(
    vrf: string,
    family: Family,
    range: AddressRange,
    network: EnclosingNetwork | null,
  ): Holder | undefined {
    const [holder] = this.holdersIn(vrf, family, range, network, 1)
    return holder
  }

  /** As `holderAt`, but all of them, in address order. */
  *holdersIn(
    vrf: string,
    family: Family,
    range: AddressRange,
    network: EnclosingNetwork | null,
    pageSize = HOLDERS_PER_PAGE,
  ): Generator<Holder> {
    const known = network !== null && 'known' in network ? network.known : null
    // Until a network is deleted, it still has its contents.
    const around =
      (this.deleted.size === 0 ? known : null) ??
      this.state.holdingNetwork(vrf, { family, value: range.first })
    for (let { first } = range; around !== null && first <= range.last;) {
      const page = this.state.holders(around, { first, last: range.last }, pageSize)
      for (const holder of page) {
        const allocation = holder.kind === 'allocation' ? holder.allocation : null
        // A block stays in its own network.
        if (known === null && allocation !== null && allocation.prefixLength !== null) return
        if (!this.#ends(holder, around, network)) yield holder
        first = rangeOfHolder(holder).last + 1n
      }
      if (page.length < pageSize) return
    }
  }

  /** Whether the import ends what is in the network `from`, and would otherwise be in `to` afterwards. */
  #ends(holder: Holder, from: Network, to: EnclosingNetwork | null): boolean {
    if (holder.kind === 'allocation') return this.released.has(holder.allocation.id)
    if (holder.kind === 'gateway') {
      const isChanged =
        this.newGateways.has(from.id) && this.newGateways.get(from.id) !== holder.range.first
      return isChanged || this.deleted.has(from.id)
    }
    if (holder.kind === 'hold') return this.yieldsHold(holder.range)
    const { id, isCloud = false } = holder.reservation
    // A cloud's own addresses end with their network, unless a new subnet has adopted them before.
    const isAdopted = to !== null && to.cidr.prefixLength > from.prefixLength
    const losesNetwork = this.deleted.has(from.id) && !this.resized.has(from.id)
    return this.cancelled.has(id) || (isCloud && losesNetwork && !isAdopted)
  }
}

export function rangeOfHolder(holder: Holder): AddressRange {
  return holder.kind === 'allocation' ? holder.allocation : holder.range
}

const firstAddressOf = ({ cidr }: NewNetwork) => cidr.first

export function prefixContaining({ family, value }: Address, prefixLength: number): Cidr {
  const bits = BigInt(addressBits(family) - prefixLength)
  return { family, first: (value >> bits) << bits, prefixLength }
}

/** Whether it is so large that it more likely holds other networks than the hosts of one wire. */
export function isContainerSized({
  family,
  prefixLength,
}: Pick<Cidr, 'family' | 'prefixLength'>): boolean {
  return prefixLength < WIRE_PREFIX_LENGTH_MIN[family]
}

export function mayBeGateway({ family, value }: Address, cidr: HostCidr): boolean {
  const { first, last } = usableRange(cidr)
  return (
    (family === cidr.family && first <= value && value <= last) || isLinkLocalGateway(cidr, value)
  )
}

/** Parses a CIDR that has already been validated. */
export function cidrFrom(text: string): Cidr {
  const cidr = parseCidr(text)
  if (isFailure(cidr)) throw new Error(`'${text}' was expected to be a CIDR: ${cidr.reason.text}`)
  return cidr
}
