// Arithmetic on aligned blocks: which of them make up an interval, and which contain an address.
// A block of 2^n addresses starts at a multiple of 2^n; n is its "exponent", or `sizeLog2`.
import type { Interval } from './entry.js'

/** Bits of `value` without leading zeros; 0 for 0. */
export function bitLength(value: bigint): number {
  let bits = 0
  let remainder = value
  for (; remainder >> 32n !== 0n; remainder >>= 32n) bits += 32
  return bits + 32 - Math.clz32(Number(remainder))
}

/** Start of the block of 2^sizeLog2 that contains `at`. */
export function blockStart(at: bigint, sizeLog2: number): bigint {
  const bits = BigInt(sizeLog2)
  return (at >> bits) << bits
}

/** The block of 2^sizeLog2 that contains `at`. */
export function blockAround(at: bigint, sizeLog2: number): Interval {
  const first = blockStart(at, sizeLog2)
  return { first, last: first + (1n << BigInt(sizeLog2)) - 1n }
}

/** Start of the lowest block of 2^sizeLog2 in the interval; null when there is none. */
export function lowestBlockIn({ first, last }: Interval, sizeLog2: number): bigint | null {
  const remainder = (1n << BigInt(sizeLog2)) - 1n
  const start = blockStart(first + remainder, sizeLog2)
  return start + remainder <= last ? start : null
}

/** Exponent of the largest block in the interval that contains `at`. `at` must be in the interval. */
export function largestAround(at: bigint, { first, last }: Interval): number {
  // The block must leave out `last + 1` and `first - 1`. It leaves an address out if its exponent is at most the
  // position of the highest bit in which that address differs from `at`.
  const right = bitLength(at ^ (last + 1n)) - 1
  return first === 0n ? right : Math.min(right, bitLength(at ^ (first - 1n)) - 1)
}

/**
 * An interval split into maximal aligned blocks. `left` and `right` are bitmaps of the block sizes on each side of
 * `middle`, where the largest blocks are. No size occurs twice on a side.
 */
export type Halves = { readonly middle: bigint; readonly left: bigint; readonly right: bigint }

export function halvesOf({ first, last }: Interval): Halves {
  // The middle is the address in first+1..last with the most trailing zero bits. An interval that is itself one aligned
  // block is not split.
  const bit = BigInt(bitLength(first ^ last))
  const whole = 1n << bit
  if (last - first + 1n === whole) return { middle: first, left: 0n, right: whole }
  const middle = (last >> (bit - 1n)) << (bit - 1n)
  return { middle, left: middle - first, right: last + 1n - middle }
}

/** Bit k is set when 2^k is among the sizes of the maximal aligned blocks of the interval. */
export function maximalBlocks(interval: Interval): bigint {
  const { left, right } = halvesOf(interval)
  return left | right
}

/** Start of the lowest maximal aligned block of exactly 2^sizeLog2. The interval must have one. */
export function maximalBlockStart(interval: Interval, sizeLog2: number): bigint {
  const { middle, left, right } = halvesOf(interval)
  const bit = 1n << BigInt(sizeLog2)
  // In the left half smaller blocks precede it; in the right half larger ones do.
  if ((left & bit) !== 0n) return interval.first + (left & (bit - 1n))
  return middle + blockStart(right, sizeLog2 + 1)
}
