// Arithmetic on intervals of integers.
import type { Interval } from './entry.js'

/** The intersection, or null if it is empty. */
export function overlap(a: Interval, b: Interval): Interval | null {
  let { first, last } = a
  if (first < b.first) first = b.first
  if (last > b.last) last = b.last
  return first <= last ? { first, last } : null
}

/** Subtracts `part`, which must be null or inside `around`. Returns up to two intervals. */
export function without(around: Interval, part: Interval | null): Interval[] {
  if (part === null) return [around]
  const rest: Interval[] = []
  if (around.first < part.first) rest.push({ first: around.first, last: part.first - 1n })
  if (part.last < around.last) rest.push({ first: part.last + 1n, last: around.last })
  return rest
}
