// Binary search.

/** The index of the value in a sorted list, or its insertion point. */
export function firstAtOrAfter<One, Key extends number | bigint>(
  sorted: readonly One[],
  value: Key,
  keyOf: (one: One) => Key,
): number {
  let [from, to] = [0, sorted.length]
  while (from < to) {
    const middle = (from + to) >> 1
    if (keyOf(sorted[middle] as One) < value) from = middle + 1
    else to = middle
  }
  return from
}
