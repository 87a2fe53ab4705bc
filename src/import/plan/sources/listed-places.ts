// The networks and addresses that a listing names. Entries are matched by their place alone, and before any row is
// planned, so that a row which is later refused or left out still keeps its entry from becoming missing.
import {
  type Address,
  type AddressRange,
  type Allocation,
  type Cidr,
  formatAddress,
  formatCidr,
  gatewayOf,
  isImportedScope,
  isSingleAddress,
  rangeContains,
} from '../../../ledger/index.js'
import { firstAtOrAfter } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { isClause } from '../../clauses/clause.js'
import { addressesIn } from '../../completeness/address-finder.js'
import type { PackedRows } from '../../packed-rows.js'
import type { Item, NetworkItem, SkippedRow } from '../../rows.js'
import { AddressIndex, ascending } from '../addresses/address-index.js'
import { FileNetworks } from '../networks/file-networks.js'
import { firstAddressOf, networkFor, type PlacedItem } from '../networks/implied-networks.js'
import { cidrFrom, type NetworkPlanner } from '../networks/networks.js'
import type { VrfPlanner } from '../networks/vrfs.js'
import type { SourceEntry } from './types.js'

export class ListedPlaces {
  /** Whether a row names a VRF that is ambiguous, so that its place is unknown. */
  hasUnplacedRows = false
  /** Those that have a row, or that an address implies. */
  readonly #networks = new Set<string>()
  /** The networks that have a row and can exist. An address inside one implies no guessed network. */
  readonly #networkRows = new FileNetworks()
  /** The guesses that are known to lie inside one of `#networkRows`. */
  readonly #needlessGuesses = new Set<string>()
  readonly #blocks = new Set<string>()
  readonly #reservedCidrs = new Set<string>()
  readonly #hosts = new AddressIndex()
  readonly #reserved = new AddressIndex()
  /** A router that does not become its network's gateway is allocated, although it has no row. */
  readonly #routers = new AddressIndex()
  readonly #exactRanges = new Set<string>()
  /** By family and VRF, in the order of their first addresses, and without those that lie inside another. */
  readonly #ranges = new Map<string, AddressRange[]>()
  /** The addresses and CIDRs of the rows that the reader left out. Their VRF is unknown. */
  readonly #leftOut = new Set<string>()

  constructor(
    private readonly networks: NetworkPlanner,
    private readonly vrfs: VrfPlanner,
  ) {}

  *read(rows: PackedRows): Generator<null> {
    for (const [, row] of rows.ofType('network')) {
      const { vrf: name, cidr } = row.item as NetworkItem
      const vrf = this.vrfs.nameHere(name)
      if (this.networks.refused.whyNotMade(vrf, cidr) === null)
        this.#networkRows.add(vrf, cidrFrom(cidr))
      yield null
    }
    for (const [at, row] of rows.all()) {
      if ('item' in row) this.#addItem(at, row.item)
      else this.#addSkipped(row)
      yield null
    }
    for (const [key, ranges] of this.#ranges) this.#ranges.set(key, outermost(ranges))
  }

  has({ kind, vrf, stored }: SourceEntry): boolean {
    if (kind === 'network') return this.#networks.has(keyOf(vrf, stored))
    if (kind === 'allocation') return this.#hasAllocation(vrf, stored)
    if (this.#reservedCidrs.has(keyOf(vrf, stored))) return true
    const address = { family: stored.family, value: stored.first }
    return isSingleAddress(stored) && this.#reserved.find(vrf, address) !== null
  }

  /** Whether a row that the reader left out may be about the entry. */
  mayBeLeftOut({ kind, stored }: SourceEntry): boolean {
    if (this.#leftOut.size === 0) return false
    const ip = formatAddress(stored.family, stored.first)
    return this.#leftOut.has(kind === 'network' ? formatCidr(stored) : ip)
  }

  #addSkipped({ value, reason }: SkippedRow): void {
    // Such a row says that its address is no longer in use.
    if (reason.some(one => isClause(one, 'row-free') || isClause(one, 'row-only-address'))) return
    for (const { ip, prefixLength } of addressesIn(value)) {
      this.#leftOut.add(ip)
      if (prefixLength !== null) this.#leftOut.add(`${ip}/${prefixLength}`)
    }
  }

  #addItem(at: number, item: Item): void {
    if (!('vrf' in item) || item.type === 'zone') return
    const vrf = this.vrfs.nameHere(item.vrf)
    this.hasUnplacedRows ||= this.vrfs.faults.has(vrf)
    if ('gateway' in item && item.gateway) this.#routers.add(vrf, addressFrom(item.gateway), at)
    if ('network' in item) this.#networks.add(keyOf(vrf, cidrFrom(item.network)))
    switch (item.type) {
      case 'network':
        this.#networks.add(keyOf(vrf, cidrFrom(item.cidr)))
        return
      case 'block':
        this.#blocks.add(keyOf(vrf, cidrFrom(item.cidr)))
        return
      case 'reserved-cidr':
        this.#reservedCidrs.add(keyOf(vrf, cidrFrom(item.cidr)))
        return
      case 'ip-pool':
      case 'region':
        return
      default:
        this.#addPlaced(at, vrf, item)
    }
  }

  #addPlaced(at: number, vrf: string, item: PlacedItem): void {
    const first = firstAddressOf(item)
    if (item.type === 'address') this.#hosts.add(vrf, first, at)
    if (item.type === 'reservation') this.#reserved.add(vrf, first, at)
    const { cidr, isGuess } = networkFor(item, first)
    if (item.type === 'range') {
      const key = `${first.family} ${vrf}`
      const range = { first: first.value, last: addressFrom(item.last).value }
      this.#exactRanges.add(`${first.family} ${range.first}-${range.last} ${vrf}`)
      if (!this.#ranges.get(key)?.push(range)) this.#ranges.set(key, [range])
    }
    const key = keyOf(vrf, cidr)
    if (this.#networks.has(key) || (isGuess && this.#needlessGuesses.has(key))) return
    const length = isGuess ? this.#networkRows.shortestAt(vrf, first) : null
    if (length === null) this.#networks.add(key)
    else if (length <= cidr.prefixLength) this.#needlessGuesses.add(key)
  }

  #hasAllocation(vrf: string, stored: Allocation): boolean {
    const { family, first, last, prefixLength } = stored
    if (stored.kind === 'block' && prefixLength !== null) {
      // A network's row stands for the block with its CIDR, if there is one.
      const key = keyOf(vrf, { family, first, prefixLength })
      if (this.#blocks.has(key) || this.#networks.has(key)) return true
    }
    const address = { family, value: first }
    if (first === last && this.#hasHost(vrf, address)) return true
    if (this.#exactRanges.has(`${family} ${first}-${last} ${vrf}`)) return true
    const ranges = this.#ranges.get(`${family} ${vrf}`) ?? []
    const range = ranges[firstAtOrAfter(ranges, first + 1n, one => one.first) - 1]
    return range !== undefined && rangeContains(range, stored) && this.#isPiece(vrf, stored, range)
  }

  #hasHost(vrf: string, address: Address): boolean {
    if ((this.#hosts.find(vrf, address) ?? this.#routers.find(vrf, address)) !== null) return true
    // A gateway cannot be reserved, so its reservation is imported as a host.
    return this.#reserved.find(vrf, address) !== null && this.#isGateway(vrf, address)
  }

  /** A range is imported in pieces, around the gateway and the addresses that have rows of their own. */
  #isPiece(vrf: string, stored: Allocation, range: AddressRange): boolean {
    const { family, first, last } = stored
    const isHole = (value: bigint): boolean =>
      this.#hasHost(vrf, { family, value }) ||
      this.#reserved.find(vrf, { family, value }) !== null ||
      this.#isGateway(vrf, { family, value })
    // Leases from other files cut a DHCP scope into further pieces.
    if (isImportedScope(stored)) return true
    return (
      (first === range.first || isHole(first - 1n)) && (last === range.last || isHole(last + 1n))
    )
  }

  #isGateway(vrf: string, address: Address): boolean {
    const network = this.networks.state.networkAt(vrf, address)
    return network !== null && gatewayOf(network) === address.value
  }
}

function keyOf(vrf: string, { family, first, prefixLength }: Cidr): string {
  return `${family} ${first}/${prefixLength} ${vrf}`
}

function outermost(ranges: AddressRange[]): AddressRange[] {
  ranges.sort((one, other) => ascending(one.first, other.first) || ascending(other.last, one.last))
  const outer: AddressRange[] = []
  for (const range of ranges) if (range.last > (outer.at(-1)?.last ?? -1n)) outer.push(range)
  return outer
}
