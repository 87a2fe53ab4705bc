// Finds the best of many items without sorting them all.
import { Heap } from 'heap-js'

/** Negative if the first item is better. */
export type Compare<Item> = (left: Item, right: Item) => number

/** Breaks ties by id. */
export function newestFirst<Item extends { readonly id: number }>(
  timeOf: (item: Item) => number,
): Compare<Item> {
  return (left, right) => timeOf(right) - timeOf(left) || right.id - left.id
}

/** Keeps the best `limit` items added to it. */
export class TopK<Item> {
  /** The worst item is at the root. */
  readonly #heap: Heap<Item>
  readonly #compare: Compare<Item>
  #count = 0

  constructor(
    readonly limit: number,
    compare: Compare<Item>,
  ) {
    this.#compare = compare
    this.#heap = new Heap((left, right) => compare(right, left))
  }

  /** Number of items added, including discarded ones. */
  get count(): number {
    return this.#count
  }

  /** The best items so far, in no particular order. */
  get kept(): readonly Item[] {
    return this.#heap.heapArray
  }

  add(item: Item): void {
    this.#count += 1
    const worst = this.#heap.peek()
    if (this.#heap.length < this.limit) this.#heap.add(item)
    else if (worst !== undefined && this.#compare(item, worst) < 0) this.#heap.replace(item)
  }

  /** Empties the heap. @returns the items, best first, without the first `skip` */
  take(skip: number): Item[] {
    const items: Item[] = []
    while (this.#heap.length > skip) items.push(this.#heap.pop() as Item)
    this.#heap.clear()
    return items.reverse()
  }
}
