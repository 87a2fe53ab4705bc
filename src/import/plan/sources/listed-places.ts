// The networks and addresses that a listing names. Entries are matched before any row is planned, so that a row which
// is later refused or left out still keeps its entry from becoming missing.
import {
  type Address,
  type AddressRange,
  type Allocation,
  type Cidr,
  formatAddress,
  formatCidr,
  gatewayOf,
  type HostCidr,
  isImportedScope,
  isSingleAddress,
  networkRange,
  rangeContains,
  type Span,
  usableRange,
} from '../../../ledger/index.js'
import { IMPORTED_TAG } from '../../../lib/index.js'
import { addressFrom } from '../../address-from.js'
import { isClause } from '../../clauses/clause.js'
import { addressesIn } from '../../completeness/address-finder.js'
import type { PackedRows } from '../../packed-rows.js'
import type { AddressItem, Item, NetworkItem, SkippedRow } from '../../rows.js'
import { AddressIndex } from '../addresses/address-index.js'
import { withoutRanges } from '../addresses/ranges.js'
import { isScopeItem } from '../dhcp.js'
import { FileNetworks } from '../networks/file-networks.js'
import { firstAddressOf, networkFor, type PlacedItem } from '../networks/implied-networks.js'
import { cidrFrom, type NetworkPlanner } from '../networks/networks.js'
import type { VrfPlanner } from '../networks/vrfs.js'
import { SpanIndex } from './span-index.js'
import { type HostIdentity, likenessOf, nameKey } from './succession/host-identity.js'
import type { HostRow } from './succession/host-pairs.js'
import { cloudIdOf } from './succession/network-pairs.js'
import type { SourceEntry } from './types.js'

export type ListedNetwork = {
  readonly cidr: HostCidr
  readonly text: string
  readonly gateway: string | null
  readonly cloudId: string | null
}

export class ListedPlaces {
  hasHolds = false
  readonly vrfNames = new Set<string>()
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
  readonly #ranges = new SpanIndex<AddressRange>()
  readonly #reservedSpans = new SpanIndex<true>()
  /** All rows of networks, including those that are refused. */
  readonly #networkSpans = new SpanIndex<ListedNetwork>()
  /** By the index of a host's row. Arrays of texts need less memory than an object for each row. */
  readonly #hostnames: (string | null)[] = []
  readonly #macs: (string | null)[] = []
  readonly #scopeRows = new Set<number>()
  /** By its index, 1 for a row whose host the source already has at that address. */
  readonly #settled: Uint8Array
  #hasRowsWithoutPlace = false
  /** The addresses and CIDRs of the rows that the reader left out. Their VRF is unknown. */
  readonly #leftOut = new Set<string>()

  constructor(
    private readonly networks: NetworkPlanner,
    private readonly vrfs: VrfPlanner,
    private readonly rows: PackedRows,
  ) {
    this.#settled = new Uint8Array(rows.roughCount)
  }

  *read(): Generator<null> {
    const { rows } = this
    for (const [, row] of rows.ofType('network')) {
      const { vrf: name, cidr: text, gateway, customFields, allUsable } = row.item as NetworkItem
      const vrf = this.vrfs.nameHere(name)
      const cidr = { ...cidrFrom(text), ...(allUsable && { allUsable }) }
      const cloudId = cloudIdOf(customFields)
      this.#networkSpans.add(vrf, spanOfCidr(cidr), { cidr, text, gateway, cloudId })
      if (this.networks.refused.whyNotMade(vrf, text) === null) this.#networkRows.add(vrf, cidr)
      yield null
    }
    for (const [at, row] of rows.all()) {
      if ('item' in row) this.#addItem(at, row.item)
      else this.#addSkipped(row)
      yield null
    }
  }

  has({ kind, vrf, stored }: SourceEntry): boolean {
    if (kind === 'network') return this.#networks.has(keyOf(vrf, stored))
    if (kind === 'allocation') return this.#hasAllocation(vrf, stored)
    if (this.#reservedCidrs.has(keyOf(vrf, stored))) return true
    const address = { family: stored.family, value: stored.first }
    return isSingleAddress(stored) && this.#reserved.find(vrf, address) !== null
  }

  /** Whether the listing has the same thing as the entry at its place, so that it neither moves nor gives way. */
  settle(entry: SourceEntry): boolean {
    if (entry.kind !== 'allocation' || entry.stored.kind === 'block') return this.has(entry)
    const { vrf, stored } = entry
    const { family, first, last } = stored
    const address = { family, value: first }
    const at = first === last ? this.#hosts.find(vrf, address) : null
    if (at === null) {
      if (first === last && this.#hasHost(vrf, address)) return this.#hasOnlyRouter(vrf, address)
      return (
        this.#exactRanges.has(`${family} ${first}-${last} ${vrf}`) && !this.#hasHole(vrf, stored)
      )
    }
    const isSettled = likenessOf(stored, this.#identityAt(at)) === 'same'
    if (isSettled) this.#settled[at] = 1
    return isSettled
  }

  hostAt(vrf: string, address: Address): HostIdentity | null {
    const at = this.#hosts.find(vrf, address)
    return at === null ? null : this.#identityAt(at)
  }

  /** The rows to which a host may have moved. Call it after `settle`. */
  *unsettledHostRows(): Generator<null, HostRow[]> {
    const found: HostRow[] = []
    for (const [at, row] of this.rows.ofType('address')) {
      yield null
      const { vrf: name, ip, hostname, mac, tags, isHold } = row.item as AddressItem
      const isCandidate = (hostname ?? mac) !== null && !isHold && !tags.includes(IMPORTED_TAG)
      if (!isCandidate || this.#settled[at] === 1) continue
      const vrf = this.vrfs.nameHere(name)
      const address = addressFrom(ip)
      if (this.#hosts.find(vrf, address) === at) found.push({ vrf, address, hostname, mac })
    }
    return found
  }

  /** Whether a host, a router, a range or a reservation of the listing has an address in the span. */
  covers(vrf: string, span: Span): boolean {
    return this.hasRowIn(vrf, span) || this.#routers.hasWithin(vrf, span)
  }

  /** As `covers`, but without the routers, which have no rows of their own. */
  hasRowIn(vrf: string, span: Span): boolean {
    return (
      this.#hasHole(vrf, span) ||
      this.hasRangeIn(vrf, span) ||
      this.#reservedSpans.overlapping(vrf, span).length > 0
    )
  }

  hasRangeIn(vrf: string, span: Span): boolean {
    return this.#ranges.overlapping(vrf, span).length > 0
  }

  /** The addresses in the span that a new network cannot give to a host, and that have no row. */
  edgesIn(vrf: string, span: Span): bigint[] {
    const { state, refused } = this.networks
    const edges = this.#networkSpans.overlapping(vrf, span).flatMap(({ cidr, text }) => {
      const unusable = withoutRanges(networkRange(cidr), [usableRange(cidr)])
      const values = unusable.filter(one => rangeContains(span, one)).map(({ first }) => first)
      const isNew = values.length > 0 && state.network(vrf, text) === null
      return isNew && refused.whyNotMade(vrf, text) === null ? values : []
    })
    const hasRow = (value: bigint) => this.hasRowIn(vrf, { ...span, first: value, last: value })
    return [...new Set(edges)].filter(value => !hasRow(value))
  }

  /** The addresses in the span that the listing names only as gateways. */
  routersIn(vrf: string, span: Span): bigint[] {
    const hasRow = (value: bigint) => this.#hasHole(vrf, { ...span, first: value, last: value })
    return this.#routers.hasWithin(vrf, span)
      ? this.#routers.within(vrf, span.family, span).filter(value => !hasRow(value))
      : []
  }

  /** The rows of the networks around and inside the CIDR, each before those inside it. */
  networksAt(vrf: string, cidr: Cidr): ListedNetwork[] {
    return this.#networkSpans.overlapping(vrf, spanOfCidr(cidr))
  }

  /** The indexes of the rows that have no address, by the `nameKey` of each of their cells. */
  *rowsWithoutPlace(): Generator<null, Map<string, number>> {
    const found = new Map<string, number>()
    for (const [at, row] of this.#hasRowsWithoutPlace ? this.rows.all() : []) {
      yield null
      if ('item' in row || !lacksPlace(row)) continue
      for (const cell of row.cells ?? []) if (cell.trim() !== '') found.set(nameKey(cell), at)
    }
    return found
  }

  /** Whether a row that the reader left out may be about the entry. */
  mayBeLeftOut({ kind, stored }: SourceEntry): boolean {
    if (this.#leftOut.size === 0) return false
    const ip = formatAddress(stored.family, stored.first)
    return this.#leftOut.has(kind === 'network' ? formatCidr(stored) : ip)
  }

  #identityAt(at: number): HostIdentity {
    return {
      hostname: this.#hostnames[at] ?? null,
      mac: this.#macs[at] ?? null,
      isScope: this.#scopeRows.has(at),
    }
  }

  /** Whether an address in the span has a row of its own. */
  #hasHole(vrf: string, span: Span): boolean {
    return this.#hosts.hasWithin(vrf, span) || this.#reserved.hasWithin(vrf, span)
  }

  /** A router that is not its network's gateway gives way to a row that reserves its address. */
  #hasOnlyRouter(vrf: string, address: Address): boolean {
    return this.#reserved.find(vrf, address) === null || this.#isGateway(vrf, address)
  }

  #addSkipped(row: SkippedRow): void {
    const { value, reason } = row
    this.#hasRowsWithoutPlace ||= lacksPlace(row)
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
    this.vrfNames.add(vrf)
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
        this.#reservedSpans.add(vrf, spanOfCidr(cidrFrom(item.cidr)), true)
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
    this.hasHolds ||= 'isHold' in item
    if (item.type === 'address' && this.#hosts.add(vrf, first, at) === at) {
      this.#hostnames[at] = item.hostname
      this.#macs[at] = item.mac
      if (isScopeItem(item)) this.#scopeRows.add(at)
    }
    if (item.type === 'reservation') this.#reserved.add(vrf, first, at)
    const { cidr, isGuess } = networkFor(item, first)
    if (item.type === 'range') {
      const range = { first: first.value, last: addressFrom(item.last).value }
      this.#exactRanges.add(`${first.family} ${range.first}-${range.last} ${vrf}`)
      this.#ranges.add(vrf, { family: first.family, ...range }, range)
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
    return this.#ranges
      .overlapping(vrf, stored)
      .some(range => rangeContains(range, stored) && this.#isPiece(vrf, stored, range))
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

function spanOfCidr(cidr: Cidr): Span {
  return { family: cidr.family, ...networkRange(cidr) }
}

function lacksPlace({ result, value }: SkippedRow): boolean {
  return result === 'left-out' && value === ''
}
