// Keeps only the smallest `countMax` items of a stream.

export class Lowest<T> {
  /** A heap with the highest on top. */
  readonly kept: T[] = []

  constructor(
    readonly countMax: number,
    readonly compare: (left: T, right: T) => number,
  ) {}

  add(item: T): void {
    if (this.kept.length < this.countMax) this.#append(item)
    else if (this.compare(item, this.kept[0] as T) < 0) this.#replaceTop(item)
  }

  #append(item: T): void {
    const { kept, compare } = this
    let at = kept.length
    while (at > 0) {
      const parent = (at - 1) >> 1
      if (compare(kept[parent] as T, item) >= 0) break
      kept[at] = kept[parent] as T
      at = parent
    }
    kept[at] = item
  }

  #replaceTop(item: T): void {
    const { kept, compare } = this
    let at = 0
    for (let child = 1; child < kept.length; child = 2 * at + 1) {
      if (child + 1 < kept.length && compare(kept[child + 1] as T, kept[child] as T) > 0) child += 1
      if (compare(kept[child] as T, item) <= 0) break
      kept[at] = kept[child] as T
      at = child
    }
    kept[at] = item
  }
}
