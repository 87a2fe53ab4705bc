// Indexes networks for longest-prefix matching, with one lookup per prefix length in use.
import {
  type AddressRange,
  addressBits,
  type Cidr,
  type Family,
  isSingleAddress,
  lastAddress,
  type Network,
} from '../../ledger/index.js'

export class NetworkIndex {
  readonly byId: ReadonlyMap<number, Network>
  readonly #byCidr: ReadonlyMap<string, Network>
  /** Per address space, sorted by first address. */
  readonly #inOrder: ReadonlyMap<string, readonly Network[]>
  /** Prefix lengths in use, longest first. */
  readonly #lengths: Readonly<Record<Family, readonly number[]>>

  constructor(networks: readonly Network[]) {
    this.byId = new Map(networks.map(network => [network.id, network]))
    this.#byCidr = new Map(networks.map(network => [cidrKey(network.vrfId, network), network]))
    const sorted = [...networks].sort((a, b) => (a.first < b.first ? -1 : 1))
    const inOrder = new Map<string, Network[]>()
    for (const network of sorted) {
      const key = spaceKey(network.vrfId, network.family)
      const inSpace = inOrder.get(key)
      if (inSpace === undefined) inOrder.set(key, [network])
      else inSpace.push(network)
    }
    this.#inOrder = inOrder
    const lengths = (family: Family) => {
      const inFamily = networks.filter(network => network.family === family)
      return [...new Set(inFamily.map(network => network.prefixLength))].sort((a, b) => b - a)
    }
    this.#lengths = { 4: lengths(4), 6: lengths(6) }
  }

  /** The most specific network that contains or equals the CIDR. */
  mostSpecific(vrfId: number, cidr: Cidr): Network | undefined {
    const { family, first } = cidr
    const bits = addressBits(family)
    for (const prefixLength of this.#lengths[family]) {
      if (prefixLength > cidr.prefixLength) continue
      const hostBits = BigInt(bits - prefixLength)
      const supernet = { family, first: (first >> hostBits) << hostBits, prefixLength }
      const network = this.#byCidr.get(cidrKey(vrfId, supernet))
      if (network !== undefined) return network
    }
    return undefined
  }

  /** Any network inside or equal to the CIDR. Always undefined for a single address. */
  within(vrfId: number, cidr: Cidr): Network | undefined {
    if (isSingleAddress(cidr)) return undefined
    const exact = this.#byCidr.get(cidrKey(vrfId, cidr))
    if (exact !== undefined) return exact
    const addresses = { family: cidr.family, first: cidr.first, last: lastAddress(cidr) }
    return this.startingIn(vrfId, addresses, cidr.prefixLength)
  }

  /** Any network that begins among the addresses, and has a longer prefix than `outerLength`. */
  startingIn(
    vrfId: number,
    { family, first, last }: AddressRange & { readonly family: Family },
    outerLength: number,
  ): Network | undefined {
    const networks = this.#inOrder.get(spaceKey(vrfId, family)) ?? []
    for (let index = indexFrom(networks, first); index < networks.length; index += 1) {
      const network = networks[index] as Network
      if (network.first > last) return undefined
      if (network.prefixLength > outerLength) return network
    }
    return undefined
  }
}

/** Index of the first network that starts at or after the address. */
function indexFrom(networks: readonly Network[], address: bigint): number {
  let low = 0
  let high = networks.length
  while (low < high) {
    const middle = (low + high) >>> 1
    if ((networks[middle] as Network).first < address) low = middle + 1
    else high = middle
  }
  return low
}

function spaceKey(vrfId: number, family: Family): string {
  return `${vrfId} ${family}`
}

function cidrKey(vrfId: number, { family, first, prefixLength }: Cidr): string {
  return `${vrfId} ${family} ${first} ${prefixLength}`
}
