// The `least_recently_released` strategy delays reusing an address for as long as possible, so caches, firewalls and
// DNS have time to forget its last user.
// An address's "age" works like the timestamp of its last release: a greater age is "younger", that is, released more
// recently. To "paint" a range is to set its age. The "exponent" of a block of 2^n addresses is n.
import { assert } from '../../../lib/index.js'
import type { AddressRange } from '../address/range.js'
import { splitWords } from '../address/words.js'
import { bitLength, blockAround, largestAround, maximalBlocks } from './block-arithmetic.js'
import type { BlockChoice, EndedClaim } from './block-choice.js'
import { type Interval, readKey } from './entry.js'
import { allIntervals, freeParts } from './free-intervals.js'
import type { FreeSpace } from './free-space.js'
import { strideOf } from './index-node.js'
import { IndexTree } from './index-tree.js'
import { overlap, without } from './intervals.js'
import { keysOf } from './keys.js'
import { AGE_WORDS, ageOf, ReleaseAges, readAge, type Segment } from './release-ages.js'

/** If later releases split a claim's range into more segments than this, `remembers` assumes it still matters. */
const SEGMENTS_SCANNED_MAX = 1_000

/**
 * Indexes each free segment (contiguous free addresses of one age) by age and first address, storing its **reach**:
 * the exponent of the largest free aligned block that overlaps the segment and has no younger address.
 *
 * A block is as old as its youngest segment, so the first entry with enough reach gives the least recently released
 * block, the lowest if tied. Never-released segments come first.
 *
 * Taking or freeing a range only changes the reach of the youngest segment in each block around its ends, at most one
 * per exponent. All positions are offsets from the free space's key origin.
 */
export class LeastRecentlyReleased implements BlockChoice {
  readonly strategy = 'least_recently_released'
  readonly #space: FreeSpace
  readonly #origin: bigint
  readonly #width: number
  readonly #ages: ReleaseAges
  /** The instances that share `#ages`, including this one. */
  readonly #sharers: Set<LeastRecentlyReleased>
  readonly #index: IndexTree

  /** @param original the instance whose ages this one shares */
  constructor(space: FreeSpace, ended: Iterable<EndedClaim>, original?: LeastRecentlyReleased) {
    const { width, origin } = keysOf(space.range)
    this.#space = space
    this.#origin = origin
    this.#width = width
    this.#ages = original ? original.#ages : new ReleaseAges(width)
    this.#sharers = original ? original.#sharers : new Set()
    this.#sharers.add(this)
    // The key is the age and the first address. The "mark" is the reach, and each branch keeps the greatest below it.
    this.#index = new IndexTree({
      keyWords: AGE_WORDS + width,
      markWords: 1,
      restWords: 0,
      join: 'greatest',
    })
    for (const claim of ended) this.#ages.paint(this.#offsets(claim), ageOf(claim))
    for (const range of allIntervals(space)) {
      const interval = this.#offsets(range)
      for (const segment of this.#segmentsIn(interval)) this.#set(segment, interval)
    }
    // `around` is the whole free interval that contains `part` while `part` is free.
    space.observe({
      taken: (part, around) => this.#onTaken(this.#offsets(part), this.#offsets(around)),
      freed: (part, around) => this.#onFreed(this.#offsets(part), this.#offsets(around)),
    })
  }

  choose(sizeLog2: number): bigint | null {
    assert(sizeLog2 >= 0, 'a block has at least one address')
    const entry = this.#index.first((words, at) => (words[at] as number) >= sizeLog2)
    if (entry === null) return null
    const age = readAge(entry, 0)
    const first = readKey(entry, AGE_WORDS, this.#width)
    // Try the block around the segment's first address.
    // If it includes younger or taken addresses, the next block is guaranteed to fit.
    const block = blockAround(first, sizeLog2)
    const free = this.#space.isFree(block.first + this.#origin, block.last + this.#origin)
    const fits = free && this.#ages.greatestIn(block).age <= age
    return (fits ? block.first : block.last + 1n) + this.#origin
  }

  ended(claim: EndedClaim): () => void {
    const range = this.#offsets(claim)
    const undo = this.#repaint(range, () => this.#ages.paint(range, ageOf(claim)))
    return () => this.#repaint(range, undo)
  }

  remembers(claim: EndedClaim): boolean {
    const age = ageOf(claim)
    let scanned = 0
    for (const segment of this.#segmentsOver(this.#offsets(claim))) {
      scanned += 1
      if (segment.age === age || scanned > SEGMENTS_SCANNED_MAX) return true
    }
    return false
  }

  appliedTo(space: FreeSpace): BlockChoice {
    return new LeastRecentlyReleased(space, [], this)
  }

  close(): () => void {
    this.#sharers.delete(this)
    const resume = this.#space.stopObserver()
    return () => {
      this.#sharers.add(this)
      resume()
    }
  }

  /**
   * Changes ages in the range, treating its free parts as taken meanwhile. A claim that just ended has no free parts.
   */
  #repaint<T>(range: Interval, paint: () => T): T {
    const restorers = Array.from(this.#sharers, sharer => sharer.#unindex(range))
    const result = paint()
    for (const restore of restorers) restore()
    return result
  }

  /** Removes the range's free parts from the index. @returns a function that adds them again */
  #unindex(range: Interval): () => void {
    const first = range.first + this.#origin
    const free = freeParts(this.#space, { first, last: range.last + this.#origin })
    for (const { part, around } of free) this.#onTaken(this.#offsets(part), this.#offsets(around))
    return () => {
      for (const { part, around } of free) this.#onFreed(this.#offsets(part), this.#offsets(around))
    }
  }

  #onTaken(part: Interval, around: Interval): void {
    this.#reindex(this.#affectedSegments(part, around), [around], without(around, part))
  }

  #onFreed(part: Interval, around: Interval): void {
    this.#reindex(this.#affectedSegments(part, around), without(around, part), [around])
  }

  /** Reindexes the segments after their free intervals changed from `from` to `to`. */
  #reindex(segments: Iterable<Segment>, from: readonly Interval[], to: readonly Interval[]): void {
    for (const segment of segments) {
      const pieces = to.flatMap(interval => {
        const piece = clipSegment(segment, interval)
        return piece === null ? [] : [{ piece, interval }]
      })
      for (const interval of from) {
        const old = clipSegment(segment, interval)
        if (old === null || pieces.some(({ piece }) => piece.first === old.first)) continue
        this.#index.delete(this.#key(old))
      }
      for (const { piece, interval } of pieces) this.#set(piece, interval)
    }
  }

  /** The segments of the interval `around` whose extent or reach depends on whether `part` is free. */
  #affectedSegments(part: Interval, around: Interval): Iterable<Segment> {
    const found = new Map<bigint, Segment>()
    for (const segment of this.#segmentsOver(part)) found.set(segment.first, segment)
    for (const at of part.first === part.last ? [part.first] : [part.first, part.last]) {
      for (const segment of this.#youngestAround(at, around)) found.set(segment.first, segment)
    }
    return found.values()
  }

  /** The youngest segment of each aligned block that contains the address and fits in the interval. */
  *#youngestAround(at: bigint, interval: Interval): Generator<Segment> {
    let block: Interval = { first: at, last: at }
    while (interval.first <= block.first && block.last <= interval.last) {
      const segment = this.#ages.greatestIn(block)
      yield segment
      // Skip ahead to the first larger block that contains a younger segment.
      const window = this.#ages.notYoungerAround(segment, interval)
      block = blockAround(at, largestAround(at, window) + 1)
    }
  }

  #set(segment: Segment, interval: Interval): void {
    const entry = this.#key(segment)
    entry[AGE_WORDS + this.#width] = this.#reach(segment, interval)
    this.#index.set(entry)
  }

  /** @param segment clipped to the interval */
  #reach(segment: Segment, interval: Interval): number {
    const window = this.#ages.notYoungerAround(segment, interval)
    return Math.max(
      bitLength(maximalBlocks(segment)) - 1,
      largestAround(segment.first, window),
      largestAround(segment.last, window),
    )
  }

  #segmentsIn(interval: Interval): Segment[] {
    return [...this.#segmentsOver(interval)].flatMap(
      segment => clipSegment(segment, interval) ?? [],
    )
  }

  /** The segments that overlap the range, unclipped. */
  *#segmentsOver({ first, last }: Interval): Generator<Segment> {
    for (let at = first; at <= last;) {
      const segment = this.#ages.segmentAt(at)
      yield segment
      at = segment.last + 1n
    }
  }

  #key({ first, age }: Segment): Uint32Array {
    const key = new Uint32Array(strideOf(this.#index.layout))
    splitWords(age, key, 0, AGE_WORDS)
    splitWords(first, key, AGE_WORDS, this.#width)
    return key
  }

  #offsets({ first, last }: AddressRange): Interval {
    return { first: first - this.#origin, last: last - this.#origin }
  }
}

/** The part of the segment that lies in the interval; null when there is none. */
function clipSegment(segment: Segment, interval: Interval): Segment | null {
  const part = overlap(segment, interval)
  return part === null ? null : { ...part, age: segment.age }
}
