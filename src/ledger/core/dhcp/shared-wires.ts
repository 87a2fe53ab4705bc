// Which scopes serve one wire. A scope names the other places on its wire by address, so that it does not matter
// whether they have a scope or a network, which came first, or whether they are resized later.

import { firstAtOrAfter, lazy } from '../../../lib/index.js'
import { parseIpv4 } from '../../space/address/ipv4-text.js'
import { lastAddress } from '../../space/address/range.js'
import type { AddressSpace } from '../../space/networks/address-space.js'
import type { NetworkNode } from '../../space/networks/network-node.js'
import { nodeAtAddress } from '../../space/networks/tree-queries.js'
import { DEFAULT_VRF_ID } from '../../space/networks/vrf-table.js'
import type { Network } from '../entities.js'
import { dhcpOf } from './scope.js'
import { servingNode } from './served.js'

/** A packet may be tried on each. */
export const WIRE_SCOPES_MAX = 64

export type WirePlace = { readonly first: number; readonly last: number }
export type Sharer = { readonly network: Network; readonly places: readonly string[] }

export type Wire = {
  /** By address. Their scopes may be switched off. */
  readonly networks: readonly Network[]
  /** All that their scopes name. */
  readonly places: readonly WirePlace[]
}

/** @param cidr canonical */
export function wirePlaceOf(cidr: string): WirePlace {
  const [address = '', length] = cidr.split('/')
  const first = parseIpv4(address)
  return { first, last: first + 2 ** (32 - Number(length)) - 1 }
}

type Group = { readonly networks: Network[]; readonly places: WirePlace[] }

const byAddress = (a: Network, b: Network) =>
  Number(a.first - b.first) || a.prefixLength - b.prefixLength

function* within(sorted: readonly Network[], { first, last }: WirePlace): Generator<Network> {
  for (let at = firstAtOrAfter(sorted, BigInt(first), one => one.first); ; at++) {
    const network = sorted[at]
    if (network === undefined || network.first > last) return
    yield network
  }
}

export class SharedWires {
  readonly #groups = new Map<number, Group>()
  /** The named places, by first address. Those that overlap are joined. */
  readonly #places: { first: number; last: number; readonly network: Network }[] = []

  /**
   * @param sharers at least the scopes that name a place
   * @param servingAt the network whose scope serves an address
   * @param scoped the networks of all scopes, if `sharers` omits some. It is rarely needed.
   */
  constructor(
    sharers: readonly Sharer[],
    servingAt: (address: number) => Network | null,
    scoped = (): Network[] => sharers.map(({ network }) => network),
  ) {
    const named = sharers
      .flatMap(({ network, places }) => places.map(cidr => ({ network, ...wirePlaceOf(cidr) })))
      .sort((a, b) => a.first - b.first || a.network.id - b.network.id)
    const inside = lazy(() => scoped().sort(byAddress))
    for (const place of named) {
      const { network, first, last } = place
      const [serving, earlier] = [servingAt(first), this.#places.at(-1)]
      this.#groupOf(network).places.push({ first, last })
      if (serving !== null) this.#join(network, serving)
      // The network that was named may have been split since.
      if (serving === null || lastAddress(serving) < last)
        for (const inner of within(inside(), place)) this.#join(network, inner)
      if (earlier === undefined || earlier.last < first) this.#places.push(place)
      else {
        this.#join(network, earlier.network)
        earlier.last = Math.max(earlier.last, last)
      }
    }
    for (const { networks } of new Set(this.#groups.values())) networks.sort(byAddress)
  }

  /** null if the network's scope neither names a place nor is named. */
  of(networkId: number): Wire | null {
    return this.#groups.get(networkId) ?? null
  }

  /** For an address that no scope serves. */
  naming(address: number): Wire | null {
    const place = this.#places.find(({ first, last }) => first <= address && address <= last)
    return place === undefined ? null : this.of(place.network.id)
  }

  #groupOf(network: Network): Group {
    const group = this.#groups.get(network.id) ?? { networks: [network], places: [] }
    this.#groups.set(network.id, group)
    return group
  }

  #join(one: Network, other: Network): void {
    const [a, b] = [this.#groupOf(one), this.#groupOf(other)]
    if (a === b) return
    const [small, large] = a.networks.length < b.networks.length ? [a, b] : [b, a]
    large.networks.push(...small.networks)
    large.places.push(...small.places)
    for (const { id } of small.networks) this.#groups.set(id, large)
  }
}

/** Every packet asks. */
const known = new WeakMap<readonly NetworkNode[], SharedWires>()

export function sharedWiresOf(space: AddressSpace): SharedWires {
  const { all, sharing } = space.scoped
  const scoped = (): Network[] => all.map(({ network }) => network)
  const wires =
    known.get(all) ?? new SharedWires(sharersOf([...sharing]), ip => servingAt(space, ip), scoped)
  known.set(all, wires)
  return wires
}

/** As they would be if the network had a scope that names these places. */
export function sharedWiresWith(
  space: AddressSpace,
  node: NetworkNode,
  places: readonly string[],
): SharedWires {
  const others = sharersOf([...space.scoped.sharing].filter(other => other !== node))
  const sharers = [...others, { network: node.network, places }]
  const scoped = (): Network[] =>
    [...new Set(space.scoped.all).add(node)].map(({ network }) => network)
  return new SharedWires(sharers, ip => servingAt(space, ip, node), scoped)
}

function sharersOf(nodes: readonly NetworkNode[]): Sharer[] {
  return nodes.map(({ network }) => ({ network, places: dhcpOf(network)?.sharesWireWith ?? [] }))
}

/** @param supposed counts as having a scope */
function servingAt(space: AddressSpace, address: number, supposed?: NetworkNode): Network | null {
  const node = nodeAtAddress(space, DEFAULT_VRF_ID, { family: 4, value: BigInt(address) })
  return servingNode(node, supposed)?.network ?? null
}

/** Those of all scopes on the wire of this one, itself too. */
export function nodesOnWire(space: AddressSpace, serving: NetworkNode): readonly NetworkNode[] {
  const wire = sharedWiresOf(space).of(serving.network.id)
  return wire?.networks.flatMap(({ id }) => space.node(id) ?? []) ?? [serving]
}
