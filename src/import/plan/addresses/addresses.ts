// Plans a file's addresses, reservations and ranges: finds each one's network and detects duplicates. A network is
// either `known` (it already exists) or `made` (this import creates it). Each row gets a verdict: `add`, `changeVerdict`,
// `same` (nothing to do), `leftOut` or `refused`.

import { isDeepStrictEqual } from 'node:util'
import {
  type Address,
  type Allocation,
  addressBits,
  type Cidr,
  formatCidr,
  holdersOf,
  isDhcpLease,
  rangeContains,
  usableRange,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { clause } from '../../clauses/clause.js'
import type { PackedRows } from '../../packed-rows.js'
import type { AddressItem, ItemRow, RangeItem, ReservationItem } from '../../rows.js'
import { forFixedAddress, leaseVerdict } from '../dhcp.js'
import { asNewHost } from '../dhcp-hosts.js'
import { plannedHost, withNameFieldNotes } from '../dns/name-field-notes.js'
import { Merger } from '../merger.js'
import { FileNetworks } from '../networks/file-networks.js'
import { asAddress, gatewayReason, isHostAtGateway } from '../networks/gateway-rows.js'
import {
  firstAddressOf,
  type ImpliedNetworks,
  type PlacedItem as Item,
  networkFor,
} from '../networks/implied-networks.js'
import {
  type EnclosingNetwork,
  type NetworkPlanner,
  prefixContaining,
} from '../networks/networks.js'
import type { PrefixPlanner } from '../networks/prefixes.js'
import { withRequiredFields } from '../required-fields.js'
import { likenessOf } from '../sources/succession/host-identity.js'
import { claimStep, missingInside, reserveStep, type Where } from '../steps.js'
import type { Holder, PlannedRow, PlanningState } from '../types.js'
import {
  addVerdict,
  leftOut,
  plannedRow,
  refused,
  unchangedVerdict,
  type Verdict,
  withNote,
} from '../verdict.js'
import { AddressIndex } from './address-index.js'
import { verdictForDuplicate } from './duplicates.js'
import type { DynamicAddresses } from './dynamic-addresses.js'
import {
  allocationVerdict,
  hasEnds,
  overlapVerdict,
  reservationVerdict,
  type Site,
} from './existing.js'
import type { HolderPlanner } from './holders.js'
import { NamedRangePlanner } from './named-ranges.js'
import { inUse, rangeText, takenAs } from './overlaps.js'
import { RangeRows } from './range-rows.js'

/** In this file, `wanted` is a parsed row that asks for something to be imported, and `at` is its index. */
export class AddressPlanner {
  readonly #index = new AddressIndex()
  readonly #rangeRows: RangeRows
  readonly #namedRanges: NamedRangePlanner
  /** By the index of its row, 1 for an address that the import allocates. */
  readonly #allocated: Uint8Array
  readonly fileNetworks = new FileNetworks()
  readonly state: PlanningState
  readonly networks: NetworkPlanner

  constructor(
    readonly rows: PackedRows,
    readonly prefixes: PrefixPlanner,
    readonly implied: ImpliedNetworks,
    readonly holders: HolderPlanner,
    readonly dynamic: DynamicAddresses,
    readonly merger: Merger,
  ) {
    this.#allocated = new Uint8Array(rows.roughCount)
    this.state = prefixes.state
    this.networks = prefixes.networks
    this.#namedRanges = new NamedRangePlanner(this.networks, merger)
    this.#rangeRows = new RangeRows(this, this.#index, this.#namedRanges)
  }

  /** Notes an address before any range is planned, so that a range leaves it out even if the range comes first. */
  indexEarly(at: number, vrf: string, item: Item): void {
    const first = firstAddressOf(item)
    // A name alone takes no address out of dnsmasq's range.
    const isOnlyName = item.type === 'address' && item.nameFrom === 'hosts'
    if (this.networks.at(vrf, first) !== null && !isOnlyName) this.#index.add(vrf, first, at)
  }

  /** That of an earlier row with the IPv4 address. */
  earlierItem(at: number, vrf: string, value: bigint): ItemRow['item'] | null {
    const seenAt = this.#index.find(vrf, { family: 4, value }) ?? at
    return seenAt < at ? (this.rows.at(seenAt) as ItemRow).item : null
  }

  /** Whether one of the ranges planned so far has the IPv4 address. */
  isInRangeOfFile(vrf: string, value: bigint): boolean {
    return this.#rangeRows.has(vrf, { family: 4, value })
  }

  /** Yields its rows one by one, as a range may be cut into very many pieces. @throws FileRefused */
  *plan(at: number, wanted: ItemRow, vrf: string, item: Item): Generator<PlannedRow> {
    const first = firstAddressOf(item)
    const network = this.networks.at(vrf, first)
    if (network !== null) this.fileNetworks.add(vrf, network.cidr)
    if (network === null && !this.implied.staysOutside(vrf, item, first))
      yield plannedRow(wanted, this.#withoutNetwork(vrf, item, first))
    else if (item.type === 'named-range')
      yield plannedRow(wanted, this.#namedRanges.plan(wanted.row, vrf, item, network))
    else if (item.type !== 'range') {
      const verdict = this.#planSingle(at, wanted, vrf, item, first, network)
      if (verdict.result === 'add' && item.type === 'address' && !item.isHold)
        this.#allocated[at] = 1
      const compare = (stored: Allocation): Verdict =>
        allocationVerdict(this.merger, { vrf, network: network?.cidr }, stored, item as AddressItem)
      const succession = this.merger.source?.addressSuccession
      yield plannedRow(wanted, succession?.place(vrf, item, verdict, compare) ?? verdict)
    } else if (network !== null) yield* this.#rangeRows.plan(wanted, vrf, item, network)
  }

  /** Whether one of the rows planned so far allocates it. */
  willAllocate(vrf: string, address: Address): boolean {
    return this.#allocated[this.#index.find(vrf, address) ?? -1] === 1
  }

  /** Whether it could be handed out, after the rows planned so far. */
  isFree(vrf: string, address: Address): boolean {
    const { family, value } = address
    const range = { first: value, last: value }
    const network = this.#index.find(vrf, address) !== null ? null : this.networks.at(vrf, address)
    return (
      network !== null &&
      rangeContains(usableRange(network.cidr), range) &&
      this.networks.gatewayOf(network) !== value &&
      !this.#rangeRows.has(vrf, address) &&
      this.prefixes.blockAt(vrf, network.cidr, range) === null &&
      this.networks.holderAt(vrf, family, range, network) === undefined
    )
  }

  #planSingle(
    at: number,
    wanted: ItemRow,
    vrf: string,
    item: AddressItem | ReservationItem,
    address: Address,
    network: EnclosingNetwork | null,
  ): Verdict {
    const seenAt = this.#index.add(vrf, address, at)
    if (seenAt !== at) return verdictForDuplicate(this.rows.at(seenAt) as ItemRow, wanted)
    if (item.type !== 'address') return this.#planAddress(vrf, item, address, network)
    const range = { first: address.value, last: address.value }
    const verdict =
      this.#rangeRows.planUsedScope(wanted.row, vrf, item, range, network) ??
      this.#planAddress(vrf, item, address, network)
    // A lease that replaces another may have its holder.
    const there = item.holders && this.networks.holderAt(vrf, address.family, range, network)
    return there?.kind === 'allocation' &&
      isDeepStrictEqual(holdersOf(there.allocation), item.holders)
      ? verdict
      : this.holders.inNetwork(verdict, wanted.row, item, vrf, network?.cidr)
  }

  #withoutNetwork(vrf: string, item: Item, first: Address): Verdict {
    if (item.type === 'address' && item.knownOnly) {
      this.implied.leftOutCount++
      return leftOut(clause('row-unknown-network'))
    }
    return (
      this.networks.verdictWithout(vrf, formatCidr(networkFor(item, first).cidr)) ??
      refused(clause('row-unknown-network'))
    )
  }

  #planAddress(
    vrf: string,
    item: AddressItem | ReservationItem,
    address: Address,
    network: EnclosingNetwork | null,
  ): Verdict {
    const range = { first: address.value, last: address.value }
    const holder = this.networks.holderAt(vrf, address.family, range, network)
    const atGateway = network !== null && this.networks.gatewayOf(network) === address.value
    // A gateway cannot be reserved.
    if (atGateway && item.type === 'reservation')
      return this.#planAddress(vrf, asAddress(item), address, network)
    if (atGateway && item.type === 'address' && holder?.kind !== 'allocation') {
      if (item.tags.includes(IMPORTED_TAG) && item.expiresMs !== null)
        return leftOut(clause('row-lease'), gatewayReason(network))
      if (!isHostAtGateway(item)) return unchangedVerdict(gatewayReason(network))
    }
    const blockRow = network && this.prefixes.blockAt(vrf, network.cidr, range)
    if (blockRow !== null) return refused(clause('row-in-block-of-row', { row: blockRow }))
    const site = { vrf, network: network?.cidr }
    if (item.type === 'reservation') return this.#planReservation(site, item, address, holder)
    if (holder === undefined || holder.kind === 'gateway') {
      if (network === null) return this.add(site, item, { outside: true })
      return this.add(site, withMask(item, network.cidr), atGateway ? { atGateway } : {})
    }
    if (item.isHold)
      return overlapVerdict(this.merger, site, holder, { ...address, ...range }, item)
    if (holder.kind !== 'allocation') return refused(takenAs[holder.kind])
    const { allocation } = holder
    const { source, mode } = this.merger
    const overwrites = source?.owns(allocation) ?? mode === 'overwrite'
    const isEdit = item.own && !item.own.written.dhcp && overwrites && hasEnds(holder, range)
    const mayReplace = !isEdit && (source === null || overwrites)
    const asLease = mayReplace ? leaseVerdict(vrf, item, allocation) : null
    if (asLease !== null) return withRequiredFields(this.state, asLease)
    if (allocation.first !== allocation.last)
      return refused(clause('row-lies-in', { range: rangeText(allocation) }))
    const details = isDhcpLease(allocation) ? item : forFixedAddress(item, allocation)
    const mustFill = item.alwaysFills && mode === 'keep'
    const merger = mustFill ? new Merger(this.state, 'fill') : this.merger
    return allocationVerdict(merger, site, allocation, details)
  }

  #planReservation(
    site: Site,
    item: ReservationItem,
    address: Address,
    holder: Holder | undefined,
  ): Verdict {
    if (holder?.kind === 'allocation') {
      const isConflict = this.merger.source && !isFor(item, holder.allocation)
      return (isConflict ? refused : leftOut)(inUse(holder.allocation))
    }
    if (holder?.kind === 'hold') return refused(takenAs.hold)
    if (holder?.kind === 'reservation') {
      const known = this.state.reservation(
        site.vrf,
        prefixContaining(address, addressBits(address.family)),
      )
      if (known !== null) return reservationVerdict(this.merger, site, known, item)
      // It lies in a reserved CIDR, whose holder may reserve single addresses too.
      if (item.own === undefined) return leftOut(takenAs.reservation)
    }
    const added = addVerdict(reserveStep(site.vrf, item))
    return withRequiredFields(this.state, withNameFieldNotes(this.state, added))
  }

  add(site: Site, item: AddressItem | RangeItem, where: Where = {}): Verdict {
    const host = item.type === 'address' ? asNewHost(this.state, site, item) : null
    const marks = { ...where, ...this.prefixes.regionMark(site) }
    const step = claimStep(site.vrf, host?.item ?? item, marks)
    const added = withNote(
      addVerdict(step, ...(host?.lost ?? [])),
      where.outside ? clause('row-outside') : null,
    )
    const hostOf =
      item.type === 'address' ? () => plannedHost(this.state, site.vrf, item) : undefined
    const noted = withNameFieldNotes(this.state, added, hostOf)
    return withRequiredFields(this.state, withNote(noted, missingInside(item, 'row-no-nat')))
  }
}

/** Whether the reservation was meant for this host. A cloud's own address may have a name, such as its router's. */
function isFor({ details, keptByCloud }: ReservationItem, stored: Allocation): boolean {
  const identity = { hostname: details?.hostname ?? null, mac: details?.mac ?? null }
  const isNamed = (identity.hostname ?? identity.mac) !== null
  return keptByCloud === true || (isNamed && likenessOf(stored, identity) === 'same')
}

/**
 * A mask that differs from the network's goes into the custom field `mask_length`, which the NetBox API and the export
 * read back.
 */
function withMask(item: AddressItem, network: Cidr): AddressItem {
  const { hasOwnMask, prefixLength, customFields } = item
  if (!hasOwnMask || prefixLength === null || prefixLength === network.prefixLength) return item
  return { ...item, customFields: { mask_length: prefixLength, ...customFields } }
}
