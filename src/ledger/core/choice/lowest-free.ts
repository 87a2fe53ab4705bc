// The lowest free address, run or block of a network, whether or not something uses it.

import { addressBits } from '../../space/address/family.js'
import { hostBits } from '../../space/address/range.js'
import { type NetworkNode, offeredSpace } from '../../space/networks/network-node.js'
import {
  countOffered,
  firstFreeHostAddress,
  firstFreeHostRange,
} from '../../space/networks/usable-space.js'
import { checkPrefixLength } from '../checks.js'
import type { ChosenAddresses } from '../claims/choose-addresses.js'
import { invalid, type Refused, refuse } from '../decision.js'

export type SizeRequest = { readonly count: number } | { readonly prefixLength: number }
export type NextFreeRequest = SizeRequest | { readonly rangeId: number }

export function singleAddress(value: bigint): ChosenAddresses {
  return { first: value, last: value, kind: 'address', prefixLength: null }
}

/** Picks the lowest `count` consecutive free addresses (a "run"). */
export function chooseRun(node: NetworkNode, count: number): ChosenAddresses | Refused {
  if (count === 1) {
    const first = firstFreeHostAddress(node)
    if (first === null) return noSpace(node, '1', countOffered(node))
    return singleAddress(first)
  }
  if (!Number.isSafeInteger(count) || count < 1) {
    return invalid('count', count, 'must be a whole number above 0')
  }
  const size = BigInt(count)
  if (size > node.usableSize) {
    const figures = { wanted: String(count), size: String(node.usableSize) }
    return refuse({ code: 'larger-than-network', ...figures })
  }
  const first = firstFreeHostRange(node, size)
  if (first === null) return noSpace(node, String(count), countOffered(node))
  return { first, last: first + size - 1n, kind: 'run', prefixLength: null }
}

export function chooseBlock(node: NetworkNode, prefixLength: number): ChosenAddresses | Refused {
  const { family, prefixLength: networkLength } = node.network
  const refused = checkPrefixLength(prefixLength, addressBits(family))
  if (refused !== null) return refused
  if (prefixLength < networkLength) {
    const figures = { wanted: `/${prefixLength}`, size: `/${networkLength}` }
    return refuse({ code: 'larger-than-network', ...figures })
  }
  return (
    findFreeBlock(node, prefixLength) ??
    noSpace(node, `/${prefixLength}`, offeredSpace(node).freeCount)
  )
}

/** Finds a free block: by the pool's strategy (`choice`), or the lowest if there is no pool. null if there is none. */
function findFreeBlock(node: NetworkNode, prefixLength: number): ChosenAddresses | null {
  const { choice, network } = node
  const sizeLog2 = hostBits(network.family, prefixLength)
  const first = choice === null ? offeredSpace(node).firstBlock(sizeLog2) : choice.choose(sizeLog2)
  if (first === null) return null
  return { first, last: first + (1n << BigInt(sizeLog2)) - 1n, kind: 'block', prefixLength }
}

export function noSpace(node: NetworkNode, wanted: string, free: bigint): Refused {
  return refuse(shortageIn(node, wanted, free))
}

export function shortageIn({ network }: NetworkNode, wanted: string, free: bigint) {
  return { code: 'no-space', networkId: network.id, wanted, free: String(free) } as const
}
