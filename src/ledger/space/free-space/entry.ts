// The layout of an entry in the tree of free intervals. It has three fields, stored as 32-bit words. A leaf entry
// describes one interval, and a branch entry summarizes all intervals below one child:
//
//   field   in a leaf               in a branch
//   first   first address           the lowest
//   run     size - 1                the longest
//   block   largest aligned block   the largest
//
// `first` and `run` take `width` words each, most significant first. `run` is size - 1, so that 2^128 fits. `block` is
// log2 of the block's size.
import { joinWords, splitWords } from '../address/words.js'
import { largestBlock } from './aligned-block.js'

/** Integers first..last, inclusive. */
export type Interval = { readonly first: bigint; readonly last: bigint }

/** A key is 128 bits at most. */
export const KEY_WORDS_MAX = 4

/** Scratch buffer for encodeEntry. */
const lastKey = new Uint32Array(KEY_WORDS_MAX)

export function entryWords(width: number): number {
  return width * 2 + 1
}

/** Overwrites `entry` with the leaf entry for the interval. */
export function encodeEntry(entry: Uint32Array, interval: Interval, width: number): void {
  splitWords(interval.first, entry, 0, width)
  splitWords(interval.last - interval.first, entry, width, width)
  splitWords(interval.last, lastKey, 0, width)
  entry[width * 2] = largestBlock(entry, lastKey, width)
}

/** Compares the keys at a[i ..] and b[j ..], like a sort comparator. */
export function compareKeys(
  a: Uint32Array,
  i: number,
  b: Uint32Array,
  j: number,
  width: number,
): number {
  for (let k = 0; k < width; k++) {
    const difference = (a[i + k] as number) - (b[j + k] as number)
    if (difference !== 0) return difference
  }
  return 0
}

export function readKey(words: Uint32Array, at: number, width: number): bigint {
  const end = at + width
  return joinWords(
    width > 3 ? (words[end - 4] as number) : 0,
    width > 2 ? (words[end - 3] as number) : 0,
    width > 1 ? (words[end - 2] as number) : 0,
    words[end - 1] as number,
  )
}
