// The CIDRs that are free for an inner network.

import type { Family } from '../address/family.js'
import { addressBits } from '../address/family.js'
import { type AddressRange, type Cidr, hostBits } from '../address/range.js'
import { type NetworkNode, offeredSpace, withEdgesFree } from './network-node.js'

/** The first `limit` of the largest ones, from an address on. Each holds nothing, not even a part of a range. */
export function freeBlocksOf(node: NetworkNode, from: bigint, limit: number): Cidr[] {
  const { family, prefixLength } = node.network
  // An inner network may have the first and last address, which hosts may not.
  const free = withEdgesFree(node, () => offeredSpace(node).intervals(from, limit))
  const blocks: Cidr[] = []
  for (const range of free)
    if (blocks.length < limit) blocks.push(...blocksOf(family, range, prefixLength))
  return blocks.slice(0, limit)
}

/** The largest aligned blocks that make up the addresses, none of them larger than a /`lengthMin`. */
export function blocksOf(family: Family, { first, last }: AddressRange, lengthMin: number): Cidr[] {
  const blocks: Cidr[] = []
  for (let from = first; from <= last;) {
    let prefixLength = addressBits(family)
    const fits = (length: number) => {
      const size = 1n << BigInt(hostBits(family, length))
      return from % size === 0n && from + size - 1n <= last
    }
    while (prefixLength > lengthMin && fits(prefixLength - 1)) prefixLength -= 1
    blocks.push({ family, first: from, prefixLength })
    from += 1n << BigInt(hostBits(family, prefixLength))
  }
  return blocks
}
