// Tracks which pool holds each number, and counts the taken numbers in a range in constant time.
// It keeps counts for the non-empty aligned groups of 16, 256, 4,096 and so on.

/** Each group consists of this many groups of the level below. */
const FAN_OUT = 16
/** The number of levels: group sizes 16 to 16^7, as the largest space has 16^8 numbers. */
const LEVELS = 7

export class TakenNumbers {
  /** Number → id of the pool that handed it out. */
  private readonly holders = new Map<number, number>()
  /** Level i maps floor(number / 16^(i+1)) to that group's taken count. Zero counts are not stored. */
  private readonly counts = Array.from({ length: LEVELS }, () => new Map<number, number>())

  get size(): number {
    return this.holders.size
  }

  /** Id of the pool that handed out the number; null when it is free. */
  holder(number: number): number | null {
    return this.holders.get(number) ?? null
  }

  add(number: number, poolId: number): void {
    this.holders.set(number, poolId)
    this.updateCounts(number, 1)
  }

  delete(number: number): void {
    this.holders.delete(number)
    this.updateCounts(number, -1)
  }

  /** Counts the taken numbers in first..last, inclusive, with at most 30 lookups per level. */
  between(first: number, last: number): number {
    let total = 0
    let from = first
    let end = last + 1
    // At each level, count the unaligned groups at both ends of the range, then pass the rest to the level above.
    for (const takenAt of [this.numberLookup(), ...this.counts.map(countLookup)]) {
      for (; from < end && from % FAN_OUT !== 0; from += 1) total += takenAt(from)
      for (; from < end && end % FAN_OUT !== 0; end -= 1) total += takenAt(end - 1)
      if (from === end) return total
      from /= FAN_OUT
      end /= FAN_OUT
    }
    // Only reached when the range covers the whole space.
    return total + this.holders.size
  }

  /** The lookup for the lowest level, where each number counts as 0 or 1. */
  private numberLookup(): (number: number) => number {
    return number => (this.holders.has(number) ? 1 : 0)
  }

  private updateCounts(number: number, delta: 1 | -1): void {
    let group = number
    for (const counts of this.counts) {
      group = Math.floor(group / FAN_OUT)
      const count = (counts.get(group) ?? 0) + delta
      if (count === 0) counts.delete(group)
      else counts.set(group, count)
    }
  }
}

function countLookup(counts: ReadonlyMap<number, number>): (group: number) => number {
  return group => counts.get(group) ?? 0
}
