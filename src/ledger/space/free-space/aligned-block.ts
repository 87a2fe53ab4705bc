// Finds the largest aligned block in an interval. It works on 32-bit words, as it runs on every interval change.

const ALL_ONES = 0xffffffff

/**
 * Exponent of the largest block of 2^k addresses, aligned to 2^k, inside first..last (0 for a single address).
 * An interval that holds a block of one size holds one of every smaller size.
 * `first` and `last` have `width` words each, most significant word first, and first <= last.
 */
export function largestBlock(first: Uint32Array, last: Uint32Array, width: number): number {
  // Find the highest word (`top`) and bit in which the two ends differ.
  let top = 0
  while (top < width - 1 && first[top] === last[top]) top++
  const bit = 31 - Math.clz32((first[top] as number) ^ (last[top] as number))
  if (bit < 0) return 0
  // `halfLog2` is the position of that bit in the whole address, and the "midpoint" is the only multiple of
  // 2^halfLog2 in first+1..last.
  // The largest blocks on each side touch it, and form a single block only if both halves are complete.
  const lowBits = (1 << bit) - 1
  const halfLog2 = (width - 1 - top) * 32 + bit
  const left = blockBeside(first, ALL_ONES, top, lowBits, width)
  const right = blockBeside(last, 0, top, lowBits, width)
  return left === halfLog2 && right === halfLog2 ? halfLog2 + 1 : Math.max(left, right)
}

/**
 * floor(log2(distance + 1)), for the distance from one end of the interval to its midpoint.
 * That distance is the bits of `end` below the highest differing bit, inverted if `flip` is all ones.
 */
function blockBeside(
  end: Uint32Array,
  flip: number,
  top: number,
  lowBits: number,
  width: number,
): number {
  for (let i = top; i < width; i++) {
    const word = (((end[i] as number) ^ flip) & (i === top ? lowBits : ALL_ONES)) >>> 0
    if (word === 0) continue
    const bits = (width - 1 - i) * 32 + 32 - Math.clz32(word)
    // x & (x + 1) is 0 exactly when x has the form 0…01…1, so that adding 1 carries into a new bit.
    let allOnes = (word & (word + 1)) === 0
    for (let j = i + 1; allOnes && j < width; j++) {
      allOnes = ((end[j] as number) ^ flip) >>> 0 === ALL_ONES
    }
    return allOnes ? bits : bits - 1
  }
  return 0
}
