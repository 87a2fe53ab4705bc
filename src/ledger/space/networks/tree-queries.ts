// Queries on the network tree: lookup by address or CIDR, and ordered traversal.

import type { Network } from '../../core/entities.js'
import type { Address } from '../address/address-text.js'
import type { Family } from '../address/family.js'
import { addressBits } from '../address/family.js'
import { type Cidr, lastAddress } from '../address/range.js'
import type { AddressSpace } from './address-space.js'
import { indexAfter, indexFrom, type NetworkNode } from './network-node.js'

/** The networks that equal, contain or are directly inside a CIDR, which need not be a network itself. */
export type RelatedNetworks = {
  readonly exact: Network | null
  /** Largest first. */
  readonly containing: readonly Network[]
  /** In address order, up to the requested limit. */
  readonly inside: readonly Network[]
}

/** A network's number of ancestors and descendants. */
export type Nesting = { readonly above: number; readonly below: number }

/** O(depth). */
export function nestingOf({ parent, descendantCount }: NetworkNode): Nesting {
  let above = 0
  for (let node = parent; node !== null; node = node.parent) above += 1
  return { above, below: descendantCount }
}

const FAMILIES: readonly Family[] = [4, 6]

/** The most specific network that contains the address. O(depth · log n). */
export function nodeAtAddress(
  space: AddressSpace,
  vrfId: number,
  { family, value }: Address,
): NetworkNode | null {
  const hostCidr = { family, first: value, prefixLength: addressBits(family) }
  const { exact, parent } = space.locate(vrfId, hostCidr)
  return exact ?? parent
}

export function relatedNetworksOf(
  space: AddressSpace,
  vrfId: number,
  cidr: Cidr,
  insideMax: number,
): RelatedNetworks {
  const { exact, parent } = space.locate(vrfId, cidr)
  const containing: Network[] = []
  for (let node = parent; node !== null; node = node.parent) containing.push(node.network)
  const siblings = parent?.children ?? space.roots(vrfId, cidr.family)
  const from = indexFrom(siblings, cidr.first)
  const to = Math.min(indexAfter(siblings, lastAddress(cidr)), from + insideMax)
  const inside = exact?.children.slice(0, insideMax) ?? siblings.slice(from, to)
  return {
    exact: exact?.network ?? null,
    containing: containing.reverse(),
    inside: inside.map(node => node.network),
  }
}

/**
 * Yields networks by address, IPv4 first and parents before children. If networks change during iteration, it resumes
 * after the last CIDR yielded. O(1) per network whose position is unchanged.
 */
export function* networksInTreeOrder(space: AddressSpace, vrfId: number): Generator<Network> {
  for (const family of FAMILIES) {
    let node: NetworkNode | null = space.roots(vrfId, family)[0] ?? null
    let index = 0
    while (node !== null) {
      const { network }: NetworkNode = node
      yield network
      const siblings: readonly NetworkNode[] = siblingsOf(space, node)
      const isInPlace = siblings[index] === node
      const following: NetworkNode | undefined = siblings[index + 1]
      if (isInPlace && node.children.length === 0 && following !== undefined) {
        node = following
        index += 1
        continue
      }
      node = nodeAfter(space, network)
      if (node !== null) index = indexFrom(siblingsOf(space, node), node.range.first)
    }
  }
}

function siblingsOf(space: AddressSpace, { parent, network }: NetworkNode): readonly NetworkNode[] {
  return parent?.children ?? space.roots(network.vrfId, network.family)
}

/** The first node after the CIDR in tree order, even if that network no longer exists. */
function nodeAfter(space: AddressSpace, network: Network): NetworkNode | null {
  const { vrfId, family, first } = network
  const { exact, parent } = space.locate(vrfId, network)
  const below = exact?.children ?? parent?.children ?? space.roots(vrfId, family)
  const next = below[indexFrom(below, first)]
  if (next !== undefined) return next
  for (let node = exact ?? parent; node !== null; node = node.parent) {
    const siblings = node.parent?.children ?? space.roots(vrfId, family)
    const following = siblings[indexAfter(siblings, node.range.first)]
    if (following !== undefined) return following
  }
  return null
}

/** The networks that are the CIDR or lie in it, in tree order. */
export function* nodesWithin(
  space: AddressSpace,
  vrfId: number,
  cidr: Cidr,
): Generator<NetworkNode> {
  const siblings = space.locate(vrfId, cidr).parent?.children ?? space.roots(vrfId, cidr.family)
  const end = indexAfter(siblings, lastAddress(cidr))
  for (let at = indexFrom(siblings, cidr.first); at < end; at++)
    yield* withInner(siblings[at] as NetworkNode)
}

function* withInner(node: NetworkNode): Generator<NetworkNode> {
  yield node
  for (const child of node.children) yield* withInner(child)
}
