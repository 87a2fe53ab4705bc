// A node of the B+-tree of free intervals, with up to 64 entries in one flat array of 32-bit words.
// An entry is [first address, longest run - 1, exponent of the largest aligned block]. In a leaf it describes one
// interval, and in a branch it summarizes one child, so the same search works at every level.
// A "run" is the length of a free interval, and a "slot" is an entry's position in its node.
import { compareKeys, entryWords, type Interval, readKey } from './entry.js'

export const ENTRIES_MAX = 64
/** A node with fewer entries is merged. Well below half the maximum, so splits and merges do not thrash. */
export const ENTRIES_MIN = 16

/** V8 stores typed arrays of up to 64 bytes inline, so most networks need only one small allocation. */
const SMALL_WORDS = 16
/** Capacity grows by this many entries, which wastes little memory and costs one copy per 16 inserts. */
const GROWTH_ENTRIES = 16

export class IntervalNode {
  count = 0
  words: Uint32Array
  /** One per entry in a branch; null in a leaf. */
  readonly children: IntervalNode[] | null
  /** Words in a key: 1 to 4. */
  readonly width: number

  constructor(width: number, children: IntervalNode[] | null) {
    this.width = width
    this.children = children
    this.words = new Uint32Array(capacity(1, entryWords(width)) * entryWords(width))
  }

  /** The last entry whose first address is <= key, or -1. Only the first `width` words of `key` are compared. */
  slotAtOrBefore(key: Uint32Array): number {
    const stride = entryWords(this.width)
    let low = 0
    let high = this.count
    while (low < high) {
      const middle = (low + high) >>> 1
      if (compareKeys(this.words, middle * stride, key, 0, this.width) <= 0) low = middle + 1
      else high = middle
    }
    return low - 1
  }

  /** The first entry with a run of at least `run`, or -1. `run` is encoded as in an entry: the length minus 1. */
  slotWithRun(run: Uint32Array): number {
    const stride = entryWords(this.width)
    for (let slot = 0, at = this.width; slot < this.count; slot++, at += stride) {
      if (compareKeys(this.words, at, run, 0, this.width) >= 0) return slot
    }
    return -1
  }

  /** The first entry from slot `from` on with an aligned block of at least 2^sizeLog2, or -1. */
  slotWithBlock(sizeLog2: number, from = 0): number {
    const stride = entryWords(this.width)
    let at = from * stride + this.width * 2
    for (let slot = from; slot < this.count; slot++, at += stride) {
      if ((this.words[at] as number) >= sizeLog2) return slot
    }
    return -1
  }

  /** The last entry with an aligned block of at least 2^sizeLog2, or -1. */
  lastSlotWithBlock(sizeLog2: number): number {
    const stride = entryWords(this.width)
    let slot = this.count - 1
    while (slot >= 0 && (this.words[slot * stride + this.width * 2] as number) < sizeLog2) slot--
    return slot
  }

  /** Exponent of the largest aligned block in any entry; -1 when there are no entries. */
  largestBlock(): number {
    const stride = entryWords(this.width)
    let largest = -1
    for (let slot = 0, at = this.width * 2; slot < this.count; slot++, at += stride) {
      largest = Math.max(largest, this.words[at] as number)
    }
    return largest
  }

  firstAt(slot: number): bigint {
    return readKey(this.words, slot * entryWords(this.width), this.width)
  }

  /** For leaves only. */
  intervalAt(slot: number): Interval {
    const at = slot * entryWords(this.width)
    const first = readKey(this.words, at, this.width)
    return { first, last: first + readKey(this.words, at + this.width, this.width) }
  }

  write(slot: number, entry: Uint32Array): void {
    const stride = entryWords(this.width)
    for (let i = 0, at = slot * stride; i < stride; i++, at++) this.words[at] = entry[i] as number
  }

  /** Inserts a gap at `slot`. The caller writes the entry and, in a branch, inserts the child. */
  open(slot: number): void {
    const stride = entryWords(this.width)
    this.#reserve(this.count + 1)
    this.words.copyWithin((slot + 1) * stride, slot * stride, this.count * stride)
    this.count++
  }

  /** Removes an entry, along with its child in a branch. */
  close(slot: number): void {
    const stride = entryWords(this.width)
    this.words.copyWithin(slot * stride, (slot + 1) * stride, this.count * stride)
    this.children?.splice(slot, 1)
    this.count--
  }

  /** Inserts a child at `slot`, with its summary. */
  adopt(slot: number, child: IntervalNode): void {
    this.open(slot)
    this.children?.splice(slot, 0, child)
    this.summarize(slot)
  }

  /** Moves the entries from `cut` on into a new right sibling. */
  split(cut: number): IntervalNode {
    const stride = entryWords(this.width)
    const right = new IntervalNode(this.width, this.children?.splice(cut) ?? null)
    right.#reserve(this.count - cut)
    for (let i = cut * stride, to = 0; i < this.count * stride; i++, to++) {
      right.words[to] = this.words[i] as number
    }
    right.count = this.count - cut
    this.count = cut
    this.words = this.words.slice(0, capacity(cut, stride) * stride)
    return right
  }

  /** Appends all entries of the right sibling, which must not be used afterwards. */
  absorb(right: IntervalNode): void {
    const stride = entryWords(this.width)
    this.#reserve(this.count + right.count)
    for (let i = 0, to = this.count * stride; i < right.count * stride; i++, to++) {
      this.words[to] = right.words[i] as number
    }
    this.count += right.count
    if (right.children !== null) this.children?.push(...right.children)
  }

  /** Recomputes the summary of child `slot`. */
  summarize(slot: number): void {
    this.#summarize(slot, false)
  }

  /** Like `summarize`, when intervals only shrank or were removed, so the old summary is an upper bound. */
  summarizeShrunk(slot: number): void {
    this.#summarize(slot, true)
  }

  /** Like `summarize`, when `entry` was added to the child or extended. O(1). */
  summarizeGrown(slot: number, entry: Uint32Array): void {
    const { words, width } = this
    const at = slot * entryWords(width)
    const child = this.#child(slot)
    for (let i = 0; i < width; i++) words[at + i] = child.words[i] as number
    if (compareKeys(entry, width, words, at + width, width) > 0) {
      for (let i = 0; i < width; i++) words[at + width + i] = entry[width + i] as number
    }
    const block = at + width * 2
    words[block] = Math.max(words[block] as number, entry[width * 2] as number)
  }

  /** @param bounded whether the scan may stop once it reaches the old summary's maxima */
  #summarize(slot: number, bounded: boolean): void {
    const { words, width } = this
    const stride = entryWords(width)
    const at = slot * stride
    const { words: childWords, count } = this.#child(slot)
    // `run` and `longest` are offsets into `childWords`: of the current entry's run, and of the longest so far.
    let longest = width
    let block = 0
    for (let i = 0, run = width; i < count; i++, run += stride) {
      if (compareKeys(childWords, run, childWords, longest, width) > 0) longest = run
      block = Math.max(block, childWords[run + width] as number)
      if (bounded && block === words[at + width * 2]) {
        if (compareKeys(childWords, longest, words, at + width, width) === 0) break
      }
    }
    for (let i = 0; i < width; i++) {
      words[at + i] = childWords[i] as number
      words[at + width + i] = childWords[longest + i] as number
    }
    words[at + width * 2] = block
  }

  /** For leaves only. */
  append(entry: Uint32Array): void {
    this.open(this.count)
    this.write(this.count - 1, entry)
  }

  #child(slot: number): IntervalNode {
    return this.children?.[slot] as IntervalNode
  }

  #reserve(entries: number): void {
    const stride = entryWords(this.width)
    if (entries * stride <= this.words.length) return
    const { words } = this
    this.words = new Uint32Array(capacity(entries, stride) * stride)
    this.words.set(words)
  }
}

/** The capacity to allocate for that many entries. */
function capacity(entries: number, stride: number): number {
  const small = Math.floor(SMALL_WORDS / stride)
  if (entries <= small) return small
  if (entries <= GROWTH_ENTRIES / 2) return GROWTH_ENTRIES / 2
  return Math.ceil(entries / GROWTH_ENTRIES) * GROWTH_ENTRIES
}
