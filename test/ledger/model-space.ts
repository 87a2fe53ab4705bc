// The address space of the ledger's slow reference model: plain lists, with every query answered address by address. A
// claim is an allocation that is live or on hold.

import {
  type AddressRange,
  type Allocation,
  type Cidr,
  dhcpOf,
  type Family,
  formatAddress,
  type Grant,
  isSingleAddress,
  lastAddress,
  type Network,
  type NetworkStatistics,
  networkRange,
  type Range,
  type Reservation,
  usableRange,
} from '../../src/ledger/index.js'
import { HolderMemory } from './model-holder-memory.js'
import { isInUse } from './model-unused.js'

/** The state of one address of a network, outside the network's children. */
export type Cell = {
  readonly address: bigint
  readonly usable: boolean
  readonly isInRange: boolean
  readonly claim: Allocation | null
  /** The address's own active reservation, or else that of a CIDR around it. */
  readonly reservation: Reservation | null
  /** The active reservation of a CIDR around the address. */
  readonly covering: Reservation | null
  /** Whether it is the network's gateway and not allocated. */
  readonly gateway: boolean
}

export const isFree = ({ claim, reservation, gateway }: Cell) =>
  claim === null && reservation === null && !gateway

/** Whether it may be handed out to someone who asks for no address or range in particular. */
export const isOffered = (cell: Cell) => isFree(cell) && !cell.isInRange

export const isLive = (claim: Allocation) => claim.status === 'allocated'
export const isHeld = (claim: Allocation) => claim.heldUntilMs !== null
export const contains = (outer: AddressRange, inner: AddressRange) =>
  outer.first <= inner.first && inner.last <= outer.last
export const rangeOf = (network: Network): AddressRange => {
  return { first: network.first, last: lastAddress(network) }
}

export const single = (address: bigint): AddressRange => ({ first: address, last: address })

const isSameSpace = (a: Network, b: Network) => a.vrfId === b.vrfId && a.family === b.family

/** Whether it is a smaller network in the other's range and VRF. */
export function isInside(inner: Network, outer: Network): boolean {
  if (!isSameSpace(inner, outer)) return false
  return inner.prefixLength > outer.prefixLength && contains(rangeOf(outer), rangeOf(inner))
}

/** Whether the ranges overlap. */
export const touches = (one: AddressRange, other: AddressRange) =>
  one.first <= other.last && other.first <= one.last

/** Orders by address, with a CIDR before the addresses inside it. */
function outerFirst(a: Cidr, b: Cidr): number {
  if (a.first !== b.first) return a.first < b.first ? -1 : 1
  return a.prefixLength - b.prefixLength
}

export class ModelSpace {
  requests = new HolderMemory()
  /** By node id, the addresses of its DHCP interfaces. */
  readonly wires = new Map<number, readonly string[]>()
  /** That of the command being applied, or 0 between commands. */
  runningRevision = 0
  /** Whether a scan has recently seen the address in the default VRF. */
  isSeen: (address: bigint) => boolean = () => false
  networks: Network[] = []
  allocations: Allocation[] = []
  reservations: Reservation[] = []
  ranges: Range[] = []
  /** By id. The list is replaced, never changed. */
  grants: readonly Grant[] = []
  lastGrantId = 0
  /** The hidden networks, for what lies outside all others. */
  hidden: Network[] = []
  /** The names of the VRFs, whose ids count from 1. */
  readonly vrfs = ['default']
  private readonly heirs = new Map<string, Set<number>>()
  private knownCells: Map<Network, readonly Cell[]> | null = null

  /** Runs queries that change nothing, and counts the addresses of each network only once for all of them. */
  whileUnchanged(query: () => void): void {
    this.knownCells = new Map()
    try {
      query()
    } finally {
      this.knownCells = null
    }
  }

  /** The ids of the networks that got an ended allocation's first address by splits and merges since it last changed. */
  heirsOf({ id, revision }: Allocation): Set<number> {
    const key = `${id} at ${revision}`
    const heirs = this.heirs.get(key) ?? new Set()
    this.heirs.set(key, heirs)
    return heirs
  }

  /** The network with exactly this CIDR. */
  at(vrfId: number, cidr: Cidr): Network | undefined {
    return this.networks
      .filter(network => network.vrfId === vrfId && network.family === cidr.family)
      .find(({ first, prefixLength }) => first === cidr.first && prefixLength === cidr.prefixLength)
  }

  /** The VRF's networks by family and address, each before those inside it. */
  inTreeOrder(vrfId: number): Network[] {
    return this.networks
      .filter(network => network.vrfId === vrfId)
      .sort((a, b) => a.family - b.family || outerFirst(a, b))
  }

  network(id: number): Network | undefined {
    return this.networks.find(network => network.id === id)
  }

  /** The network of an allocation or range, which may be a hidden one. */
  home(id: number): Network | undefined {
    return [...this.networks, ...this.hidden].find(network => network.id === id)
  }

  outside(vrfId: number, family: Family): Network | undefined {
    return this.hidden.find(network => network.vrfId === vrfId && network.family === family)
  }

  /** The network's own ranges that overlap the addresses, in address order. */
  rangesIn(network: Network, within = rangeOf(network)): Range[] {
    return this.ranges
      .filter(range => range.networkId === network.id && touches(range, within))
      .sort((a, b) => (a.first < b.first ? -1 : 1))
  }

  allocation(id: number): Allocation | undefined {
    return this.allocations.find(allocation => allocation.id === id)
  }

  replace(allocation: Allocation): void {
    this.requests = this.requests.after(this.allocation(allocation.id) ?? allocation, allocation)
    this.allocations = this.allocations.map(old => (old.id === allocation.id ? allocation : old))
  }

  replaceNetwork(network: Network): void {
    this.networks = this.networks.map(old => (old.id === network.id ? network : old))
  }

  /** Active reservations directly in the network, in address order. */
  reserved(networkId: number): Reservation[] {
    return this.reservations
      .filter(one => one.networkId === networkId && one.status === 'active')
      .sort(outerFirst)
  }

  /** Active reservations that no network contains. */
  waiting(vrfId: number, family: Family): Reservation[] {
    return this.reservations
      .filter(one => one.networkId === null && one.status === 'active')
      .filter(one => one.vrfId === vrfId && one.family === family)
      .sort(outerFirst)
  }

  /** Larger networks that contain the range, the most specific one first. */
  around(vrfId: number, family: Family, range: AddressRange, prefixLength: number): Network[] {
    return this.networks
      .filter(network => network.vrfId === vrfId && network.family === family)
      .filter(network => network.prefixLength < prefixLength && contains(rangeOf(network), range))
      .sort((a, b) => b.prefixLength - a.prefixLength)
  }

  parent(network: Network): Network | undefined {
    const { vrfId, family, prefixLength } = network
    return this.around(vrfId, family, rangeOf(network), prefixLength)[0]
  }

  /** Direct children, in address order. For a hidden network, those that have no parent. */
  children(network: Network): Network[] {
    const parentOf = (other: Network) =>
      this.parent(other)?.id ?? (isSameSpace(other, network) && network.isOutside && network.id)
    return this.networks
      .filter(other => parentOf(other) === network.id)
      .sort((a, b) => (a.first < b.first ? -1 : 1))
  }

  /** Live and held claims directly in the network that overlap the range, in address order. */
  claims(networkId: number, range: AddressRange): Allocation[] {
    return this.allocations
      .filter(claim => claim.networkId === networkId && (isLive(claim) || isHeld(claim)))
      .filter(claim => claim.first <= range.last && range.first <= claim.last)
      .sort((a, b) => (a.first < b.first ? -1 : 1))
  }

  /** The network's own addresses: those that are in no network inside it. */
  cells(network: Network, range?: AddressRange): readonly Cell[] {
    if (range !== undefined) return this.cellsIn(network, range)
    const cells = this.knownCells?.get(network) ?? this.cellsIn(network, rangeOf(network))
    this.knownCells?.set(network, cells)
    return cells
  }

  private cellsIn(network: Network, range: AddressRange): Cell[] {
    const usable = usableRange(network)
    const inside = this.children(network).map(rangeOf)
    const claims = this.claims(network.id, range)
    const { id, vrfId, family, isOutside } = network
    const reserved = isOutside ? this.waiting(vrfId, family) : this.reserved(id)
    const ranges = this.rangesIn(network)
    const reservedRanges = reserved.map(networkRange)
    const cells: Cell[] = []
    for (let address = range.first; address <= range.last; address += 1n) {
      const covers = (other: AddressRange) => other.first <= address && address <= other.last
      if (inside.some(covers)) continue
      const claim = claims.find(covers) ?? null
      // The reservations that cover this address, outermost first.
      const kept = reserved.filter((_, at) => covers(reservedRanges[at] as AddressRange))
      cells.push({
        address,
        usable: covers(usable),
        isInRange: ranges.some(covers),
        claim,
        reservation: kept.at(-1) ?? null,
        covering: kept.find(one => !isSingleAddress(one)) ?? null,
        gateway: claim === null && network.subnet?.gateway === address,
      })
    }
    return cells
  }

  free(network: Network): bigint[] {
    return this.cells(network)
      .filter(cell => cell.usable && isFree(cell))
      .map(cell => cell.address)
  }

  /** Like `freeForHosts`, without the equipment of the network's scope. */
  offered(network: Network, range?: AddressRange): bigint[] {
    const scope = dhcpOf(network)
    const passed = scope === null ? [] : [...this.wires.values(), scope.dnsServers].flat()
    const all = this.freeForHosts(network, range)
    return scope === null ? all : all.filter(address => !passed.includes(formatAddress(4, address)))
  }

  /** The free addresses for hosts, whether or not they are in use: in the range, or else outside all ranges. */
  freeForHosts(network: Network, range?: AddressRange): bigint[] {
    return this.cells(network, range)
      .filter(cell => cell.usable && (range ? isFree(cell) : isOffered(cell)))
      .map(({ address }) => address)
  }

  /** The lowest free address that nothing uses. */
  nextFree(network: Network, range?: AddressRange): bigint | undefined {
    return this.freeForHosts(network, range).find(address => !isInUse(this, network, address))
  }

  /** Free addresses that a block may use. In a pool these include the network's first and last address. */
  freeForBlocks(network: Network): bigint[] {
    if (network.pool === null) return this.freeForHosts(network)
    return this.cells(network)
      .filter(isFree)
      .map(cell => cell.address)
  }

  /** Finds the first run of `size` consecutive values in `addresses` that starts at a multiple of `align`. */
  lowest(addresses: readonly bigint[], size: bigint, align: bigint): bigint | null {
    const set = new Set(addresses)
    for (const start of addresses) {
      if (start % align !== 0n) continue
      let end = start
      while (end < start + size && set.has(end)) end += 1n
      if (end === start + size) return start
    }
    return null
  }

  statistics(network: Network): NetworkStatistics {
    const cells = this.cells(network).filter(cell => cell.usable)
    const count = (test: (cell: Cell) => boolean) => BigInt(cells.filter(test).length)
    const live = this.claims(network.id, rangeOf(network)).filter(isLive)
    const gateway = cells.find(cell => cell.gateway)?.address ?? -1n
    const last = live.at(-1)?.last ?? -1n
    const highest = gateway > last ? gateway : last
    return {
      networkId: network.id,
      total: BigInt(cells.length),
      allocated: count(cell => cell.gateway || (cell.claim !== null && isLive(cell.claim))),
      reserved: count(
        cell => cell.reservation !== null || (cell.claim !== null && isHeld(cell.claim)),
      ),
      available: count(isFree),
      firstAvailable: this.nextFree(network) ?? null,
      lastAllocated: highest < 0n ? null : highest,
    }
  }
}
