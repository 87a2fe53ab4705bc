// Keeps connections or processes for reuse, each of which serves one name at a time.

type Member = { readonly isOpen: boolean; close(): void }

export class Pool<Item extends Member> {
  readonly #idle: Item[] = []
  readonly #busy = new Set<Item>()
  #isClosed = false

  constructor(private readonly create: () => Item) {}

  async use<Value>(work: (item: Item) => Promise<Value>): Promise<Value> {
    if (this.#isClosed) throw new Error('the command is stopping')
    let item = this.#idle.pop()
    while (item?.isOpen === false) item = this.#idle.pop()
    item ??= this.create()
    this.#busy.add(item)
    try {
      return await work(item)
    } finally {
      this.#busy.delete(item)
      this.#idle.push(item)
    }
  }

  closeIdle(): void {
    for (const item of this.#idle.splice(0)) item.close()
  }

  close(): void {
    this.#isClosed = true
    this.closeIdle()
    for (const item of this.#busy) item.close()
  }
}
