// Keeps only the smallest `countMax` items of a stream.

export class SmallestItems<T> {
  /** A max-heap. */
  readonly heap: T[] = []

  constructor(
    readonly countMax: number,
    readonly compare: (left: T, right: T) => number,
  ) {}

  add(item: T): void {
    if (this.heap.length < this.countMax) this.#append(item)
    else if (this.compare(item, this.heap[0] as T) < 0) this.#replaceTop(item)
  }

  #append(item: T): void {
    const { heap, compare } = this
    let index = heap.length
    while (index > 0) {
      const parent = (index - 1) >> 1
      if (compare(heap[parent] as T, item) >= 0) break
      heap[index] = heap[parent] as T
      index = parent
    }
    heap[index] = item
  }

  #replaceTop(item: T): void {
    const { heap, compare } = this
    let index = 0
    for (let child = 1; child < heap.length; child = 2 * index + 1) {
      if (child + 1 < heap.length && compare(heap[child + 1] as T, heap[child] as T) > 0) child += 1
      if (compare(heap[child] as T, item) <= 0) break
      heap[index] = heap[child] as T
      index = child
    }
    heap[index] = item
  }
}
