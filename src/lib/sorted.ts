// Binary search.

/** The index of the value in a sorted list, or its insertion point. */
export function firstAtOrAfter<Element, Key extends number | bigint>(
  sorted: readonly Element[],
  value: Key,
  keyOf: (element: Element) => Key,
): number {
  let [from, to] = [0, sorted.length]
  while (from < to) {
    const middle = (from + to) >> 1
    if (keyOf(sorted[middle] as Element) < value) from = middle + 1
    else to = middle
  }
  return from
}
