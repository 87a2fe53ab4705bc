// Finds the hosts that may publish a name in a zone, without reading those that belong to other zones.
// The generators yield null for work that found nothing, so that their caller can pause there too.
import {
  type AddressRange,
  type Allocation,
  type Cidr,
  cidrContains,
  cidrsOfZone,
  dnsNameOf,
  isInZone,
  isReverseName,
  keyOfName,
  type Network,
  networkRange,
  rangeOfOccupant,
  reverseNameOf,
  type Zone,
} from '../../ledger/index.js'
import type { Access } from '../access.js'

const PAGE_ROWS = 128

type Hosts = Generator<Allocation | null>

/** Which hosts are still of interest. The caller lowers the upper bounds as its page fills. */
export type HostBounds = {
  afterId: number
  lastId: number | null
  /** Only for a reverse zone, whose hosts are of one address family. */
  lastAddress: bigint | null
}

export class ZoneHosts {
  readonly #cidrs: readonly Cidr[]
  readonly #isReverse: boolean
  #hasSkippedNetworks = false

  /** @param order how the hosts of one network are read, which decides the upper bound that can end the reading */
  constructor(
    private readonly access: Access,
    private readonly zone: Zone,
    private readonly order: 'id' | 'address',
    private readonly bounds: Readonly<HostBounds>,
  ) {
    this.#cidrs = cidrsOfZone(zone)
    this.#isReverse = isReverseName(zone.name)
  }

  /** Includes every visible host of the zone within the bounds. It may include other hosts, and repeat some. */
  *candidates(): Hosts {
    const { vrfId } = this.zone
    for (const cidr of this.#cidrs) {
      if (this.#cidrs.some(outer => outer !== cidr && cidrContains(outer, cidr))) continue
      const { reads } = this.access.view
      const { exact, containing } = reads.surroundings(vrfId, cidr, 0)
      const outside = reads.plan
        .outsideNetworks(vrfId)
        .filter(({ family }) => family === cidr.family)
      for (const network of [...containing.slice(-1), ...outside])
        yield* this.#byAddress(network, networkRange(cidr))
      yield* exact === null ? this.#inNetworksInside(cidr) : this.#inSubtree(exact)
    }
    if (this.#hasSkippedNetworks && !this.#isReverse) yield* this.#withFullNames()
  }

  *#inNetworksInside(cidr: Cidr): Hosts {
    const { inside } = this.access.view.reads.surroundings(this.zone.vrfId, cidr, Infinity)
    for (const network of inside) {
      if (this.#isBeyondBounds(network.first)) return
      yield* this.#inSubtree(network)
    }
  }

  *#inSubtree(network: Network): Hosts {
    yield null
    if (this.#belongsToOtherZone(network)) {
      this.#hasSkippedNetworks = true
      return
    }
    if (this.access.view.reads.claimCount(network.id, 'address') > 0)
      yield* this.order === 'id'
        ? this.#byId(network)
        : this.#byAddress(network, networkRange(network))
    yield* this.#inNetworksInside(network)
  }

  /** Whether another zone has the PTR records, or the short names, of all hosts in the network. */
  #belongsToOtherZone(network: Network): boolean {
    const zones = this.access.view.reads.zones()
    if (this.#isReverse) return zones.longestFor(reverseNameOf(network))?.id !== this.zone.id
    // A confined caller cannot search the index of names for the hosts that skipping would miss.
    if (this.access.rights?.visible) return false
    const hasOwnCidrInside = this.#cidrs.some(cidr => cidrContains(network, cidr))
    return !hasOwnCidrInside && zones.networksAround(network)[0]?.id !== this.zone.id
  }

  *#byId({ id: networkId }: Network): Hosts {
    let { afterId } = this.bounds
    // Once the page is full, the first host of most networks already lies beyond it.
    for (let limit = this.bounds.lastId === null ? PAGE_ROWS : 1; ; limit = PAGE_ROWS) {
      const page = this.access.view.reads.allocationPage(
        { networkId, ended: false },
        { afterId, limit },
      )
      yield* page
      const last = page[limit - 1]
      if (last === undefined || last.id >= (this.bounds.lastId ?? Infinity)) return
      afterId = last.id
    }
  }

  *#byAddress({ id }: Network, range: AddressRange): Hosts {
    for (let { first } = range; first <= range.last && !this.#isBeyondBounds(first);) {
      const page = this.access.view.reads.occupants(id, first, range.last, PAGE_ROWS)
      for (const occupant of page) yield occupant.kind === 'allocation' ? occupant.allocation : null
      const last = page[PAGE_ROWS - 1]
      if (last === undefined) return
      first = rangeOfOccupant(last).last + 1n
    }
  }

  /** A host in the network of another zone publishes in this one only if it has a full name here. */
  *#withFullNames(): Hosts {
    const key = keyOfName(this.zone.name)
    yield* this.access.view.reads.names.claimsNamed(key)
    for (let afterKey: string | null = `${key}.`; afterKey !== null;)
      afterKey = yield* this.#untilLowerZone(key, afterKey)
  }

  /** @returns the key after the names of the lower zone at which it stopped; null at the end */
  *#untilLowerZone(key: string, afterKey: string): Generator<Allocation, string | null> {
    const { names } = this.access.view.reads
    for (const host of names.claimsBelow(key, afterKey)) {
      yield host
      // A snapshot has replaced the state during the pause, so this part is read again.
      if (this.access.view.reads.names !== names) return afterKey
      const name = dnsNameOf(host.hostname ?? '') ?? ''
      const owner = this.access.view.reads.zones().longestFor(name)
      const isBelowLowerZone =
        owner !== null && owner.name !== name && !isInZone(this.zone.name, owner.name)
      // The slash is the character after the dot.
      if (isBelowLowerZone) return `${keyOfName(owner.name)}/`
    }
    return null
  }

  #isBeyondBounds(address: bigint): boolean {
    return this.bounds.lastAddress !== null && address > this.bounds.lastAddress
  }
}
