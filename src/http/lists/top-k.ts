// Finds the best of many items without sorting them all.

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
  /** A binary heap with the worst item at the root. */
  readonly #heap: Item[] = []
  readonly #compare: Compare<Item>
  #count = 0

  constructor(
    readonly limit: number,
    compare: Compare<Item>,
  ) {
    this.#compare = compare
  }

  /** Number of items added, including discarded ones. */
  get count(): number {
    return this.#count
  }

  /** The best items so far, in no particular order. */
  get kept(): readonly Item[] {
    return this.#heap
  }

  add(item: Item): void {
    this.#count += 1
    const heap = this.#heap
    if (heap.length < this.limit) {
      heap.push(item)
      this.#siftUp(heap.length - 1)
    } else if (heap[0] !== undefined && this.#compare(item, heap[0]) < 0) {
      heap[0] = item
      this.#siftDown(0)
    }
  }

  /** Empties the heap. @returns the items, best first, without the first `skip` */
  take(skip: number): Item[] {
    const items: Item[] = []
    while (this.#heap.length > skip) items.push(this.#popWorst())
    this.#heap.length = 0
    return items.reverse()
  }

  #popWorst(): Item {
    const heap = this.#heap
    const [worst, last] = [heap[0], heap.pop()]
    if (worst === undefined || last === undefined) throw new Error('There is nothing to take.')
    if (heap.length > 0) {
      heap[0] = last
      this.#siftDown(0)
    }
    return worst
  }

  #siftUp(from: number): void {
    let index = from
    while (index > 0) {
      const parent = (index - 1) >> 1
      if (!this.#isWorseAt(index, parent)) return
      this.#swap(index, parent)
      index = parent
    }
  }

  #siftDown(from: number): void {
    let index = from
    while (true) {
      const left = 2 * index + 1
      let worst = index
      if (this.#isWorseAt(left, worst)) worst = left
      if (this.#isWorseAt(left + 1, worst)) worst = left + 1
      if (worst === index) return
      this.#swap(index, worst)
      index = worst
    }
  }

  #isWorseAt(index: number, otherIndex: number): boolean {
    const [left, right] = [this.#heap[index], this.#heap[otherIndex]]
    return left !== undefined && right !== undefined && this.#compare(right, left) < 0
  }

  #swap(left: number, right: number): void {
    const [first, second] = [this.#heap[left], this.#heap[right]]
    if (first === undefined || second === undefined) return
    this.#heap[left] = second
    this.#heap[right] = first
  }
}
