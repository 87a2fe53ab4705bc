// A set of ids that takes about one bit for each, as ids are issued consecutively. A `Set` would take hundreds of times
// the memory, and cannot hold more than 2^24 entries.

const PAGE_IDS = 8192

export class IdSet {
  readonly #pages = new Map<number, Uint8Array>()
  /** Corrupt data may have anything in place of an id. */
  readonly #invalid = new Set<unknown>()

  /** @returns whether the id is new */
  add(id: number): boolean {
    if (!Number.isSafeInteger(id) || id < 0) {
      const isNew = !this.#invalid.has(id)
      this.#invalid.add(id)
      return isNew
    }
    const page = this.#pageOf(id)
    const offset = id % PAGE_IDS
    const byte = page[offset >> 3] as number
    const bit = 1 << (offset & 7)
    page[offset >> 3] = byte | bit
    return (byte & bit) === 0
  }

  #pageOf(id: number): Uint8Array {
    const key = Math.floor(id / PAGE_IDS)
    let page = this.#pages.get(key)
    if (page === undefined) {
      page = new Uint8Array(PAGE_IDS / 8)
      this.#pages.set(key, page)
    }
    return page
  }
}
