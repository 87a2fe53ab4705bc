// The `best` strategy picks the smallest maximal aligned block that fits, keeping large blocks intact. A free
// aligned block is maximal if it is not part of a larger one.
import { assert } from '../../../lib/index.js'
import type { AddressRange } from '../address/range.js'
import { splitWords } from '../address/words.js'
import { maximalBlockStart, maximalBlocks } from './block-arithmetic.js'
import type { BlockChoice } from './block-choice.js'
import { readKey } from './entry.js'
import { allIntervals } from './free-intervals.js'
import type { FreeSpace } from './free-space.js'
import { strideOf } from './index-node.js'
import { IndexTree } from './index-tree.js'
import { keysOf } from './keys.js'

/**
 * Indexes each free interval by its first address. The value stored with it (its "mark") is a bitmap of the sizes of
 * its maximal aligned blocks.
 * A mark is one word longer than a key, since a 2^128 space has 129 block sizes.
 */
export class BestFit implements BlockChoice {
  readonly strategy = 'best'
  readonly #space: FreeSpace
  /** Keys are offsets from this address. */
  readonly #origin: bigint
  /** The number of 32-bit words in a key. */
  readonly #width: number
  readonly #index: IndexTree

  constructor(space: FreeSpace) {
    const { width, origin } = keysOf(space.range)
    this.#space = space
    this.#origin = origin
    this.#width = width
    this.#index = new IndexTree({
      keyWords: width,
      markWords: width + 1,
      restWords: 0,
      join: 'union',
    })
    for (const interval of allIntervals(space)) this.#set(interval)
    space.observe({
      taken: (part, around) => this.#onTaken(part, around),
      freed: (part, around) => this.#onFreed(part, around),
    })
  }

  choose(sizeLog2: number): bigint | null {
    assert(sizeLog2 >= 0, 'a block has at least one address')
    // The summary's mark is the union of all marks, so it has every block size that is available.
    const sizes = this.#index.summary()
    const exponent = sizes === null ? -1 : this.#lowestSize(sizes, sizeLog2)
    if (exponent < 0) return null
    const word = this.#wordOf(exponent)
    const bit = 1 << (exponent % 32)
    const entry = this.#index.first((words, at) => ((words[at + word] as number) & bit) !== 0)
    if (entry === null) return null
    const interval = this.#space.intervalAround(readKey(entry, 0, this.#width) + this.#origin)
    return interval === null ? null : this.#startIn(interval, exponent)
  }

  /** This strategy ignores past releases, so it remembers none, and `ended` has nothing to record or undo. */
  remembers(): boolean {
    return false
  }

  ended(): () => void {
    return () => {}
  }

  appliedTo(space: FreeSpace): BlockChoice {
    return new BestFit(space)
  }

  close(): () => void {
    return this.#space.stopObserver()
  }

  #startIn({ first, last }: AddressRange, exponent: number): bigint {
    const offsets = { first: first - this.#origin, last: last - this.#origin }
    return maximalBlockStart(offsets, exponent) + this.#origin
  }

  /** The lowest exponent >= sizeLog2 whose bit is set in the entry's mark, or -1. */
  #lowestSize(entry: Uint32Array, sizeLog2: number): number {
    for (let exponent = sizeLog2; exponent <= this.#width * 32; exponent++) {
      const word = entry[this.#width + this.#wordOf(exponent)] as number
      if ((word & (1 << (exponent % 32))) !== 0) return exponent
    }
    return -1
  }

  /** The index of the 32-bit word of a mark that holds this exponent's bit. The highest word comes first. */
  #wordOf(exponent: number): number {
    return this.#width - (exponent >>> 5)
  }

  /** @param around the free interval that `part` was taken from */
  #onTaken(part: AddressRange, around: AddressRange): void {
    if (around.first < part.first) this.#set({ first: around.first, last: part.first - 1n })
    else this.#delete(around.first)
    if (part.last < around.last) this.#set({ first: part.last + 1n, last: around.last })
  }

  /** @param around the free interval that now contains `part` */
  #onFreed(part: AddressRange, around: AddressRange): void {
    if (part.last < around.last) this.#delete(part.last + 1n)
    this.#set(around)
  }

  #set(interval: AddressRange): void {
    const { first, last } = interval
    const entry = this.#key(first)
    const sizes = maximalBlocks({ first: first - this.#origin, last: last - this.#origin })
    entry[this.#width] = Number(sizes >> BigInt(this.#width * 32))
    splitWords(sizes, entry, this.#width + 1, this.#width)
    this.#index.set(entry)
  }

  #delete(first: bigint): void {
    this.#index.delete(this.#key(first))
  }

  #key(first: bigint): Uint32Array {
    const key = new Uint32Array(strideOf(this.#index.layout))
    splitWords(first - this.#origin, key, 0, this.#width)
    return key
  }
}
