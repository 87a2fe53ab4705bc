// Sorts tens of thousands of items in time slices, so that other requests are served in between.
import type { Access } from './access.js'
import { visitInSlices } from './time-slicer.js'

/** How many items are sorted in one go, without yielding. */
const RUN_LENGTH = 64
const MERGE_STEPS_PER_YIELD = 32

/** A stable merge sort that yields to the event loop. @throws the reason why the client is gone */
export async function sortInSlices<T>(
  access: Access,
  items: readonly T[],
  compare: (left: T, right: T) => number,
): Promise<T[]> {
  let sorted: T[] = []
  const finish = (result: T[]) => {
    sorted = result
  }
  await visitInSlices(access, mergeSort(items, compare, finish), () => undefined)
  return sorted
}

function* mergeSort<T>(
  items: readonly T[],
  compare: (left: T, right: T) => number,
  finish: (sorted: T[]) => void,
): Generator<undefined> {
  let runs: T[][] = []
  for (let index = 0; index < items.length; index += RUN_LENGTH) {
    runs.push(items.slice(index, index + RUN_LENGTH).sort(compare))
    yield
  }
  while (runs.length > 1) {
    const mergedRuns: T[][] = []
    for (let index = 0; index < runs.length; index += 2) {
      mergedRuns.push(yield* mergeRuns([runs[index] ?? [], runs[index + 1] ?? []], compare))
    }
    runs = mergedRuns
  }
  finish(runs[0] ?? [])
}

function* mergeRuns<T>(
  [left, right]: readonly [T[], T[]],
  compare: (left: T, right: T) => number,
): Generator<undefined, T[]> {
  yield
  // Lists that are already sorted need no merging.
  const [last, first] = [left.at(-1), right[0]]
  if (last === undefined || first === undefined || compare(last, first) <= 0)
    return left.concat(right)
  const merged: T[] = []
  let [leftIndex, rightIndex] = [0, 0]
  while (leftIndex < left.length || rightIndex < right.length) {
    const takesRight =
      leftIndex === left.length ||
      (rightIndex < right.length && compare(right[rightIndex] as T, left[leftIndex] as T) < 0)
    merged.push(takesRight ? (right[rightIndex++] as T) : (left[leftIndex++] as T))
    if (merged.length % MERGE_STEPS_PER_YIELD === 0) yield
  }
  return merged
}
