// Iterates over free intervals, to build an index or scan part of the space.
import type { AddressRange } from '../address/range.js'
import type { FreeSpace } from './free-space.js'
import { overlap } from './intervals.js'

/** Intervals read per batch. */
const INTERVALS_PER_BATCH = 1024

/** Every free interval, in address order. The space must not change during iteration. */
export function* allIntervals(space: FreeSpace): Generator<AddressRange> {
  for (let from = space.range.first; ;) {
    const batch = space.intervals(from, INTERVALS_PER_BATCH)
    yield* batch
    const end = batch.at(-1)
    if (end === undefined || batch.length < INTERVALS_PER_BATCH) return
    from = end.last + 1n
  }
}

export type FreePart = { readonly part: AddressRange; readonly around: AddressRange }

/** The free parts of the range in address order. `around` is the whole free interval, which may extend beyond it. */
export function freeParts(space: FreeSpace, range: AddressRange): FreePart[] {
  const found: FreePart[] = []
  for (let at = range.first; at <= range.last;) {
    const [next] = space.intervals(at, 1)
    const part = next === undefined ? null : overlap(next, range)
    if (part === null) break
    found.push({ part, around: space.intervalAround(part.first) ?? part })
    at = part.last + 1n
  }
  return found
}

/** The lowest run of taken addresses in the range. */
export function firstTakenIn(space: FreeSpace, { first, last }: AddressRange): AddressRange | null {
  const free = space.intervalFrom(first)
  const start = free?.first === first ? free.last + 1n : first
  if (start > last) return null
  const next = start === first ? free : space.intervalFrom(start)
  return { first: start, last: next === null || next.first > last ? last : next.first - 1n }
}
