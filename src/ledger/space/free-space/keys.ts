// Maps addresses to tree keys, shared by the free space and its indexes.
import { assert } from '../../../lib/index.js'
import type { AddressRange } from '../address/range.js'

export type Keys = { readonly width: number; readonly origin: bigint }

/**
 * A key is an address's offset from `origin`, stored in `width` 32-bit words. `origin` is a multiple of 2^(32 * width).
 * So IPv4 needs one word per key, an IPv6 /64 two and an IPv6 /32 three.
 */
export function keysOf(range: AddressRange): Keys {
  const { first, last } = range
  assert(0n <= first && first <= last && last >> 128n === 0n, 'a range lies in 0..2^128-1')
  let width = 1
  while (first >> BigInt(width * 32) !== last >> BigInt(width * 32)) width++
  const bits = BigInt(width * 32)
  return { width, origin: (first >> bits) << bits }
}
