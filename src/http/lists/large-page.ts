// Reads a large page in batches, so that its rows are never all in memory, and its JSON never is one string.
import { approximateBytes, visitInSlices } from '../../service/index.js'
import type { Call } from '../call.js'
import type { PageSource } from './lists.js'

const BATCH_ROWS = 100
/** A larger batch is encoded as soon as it is read, even if the page is rendered in time slices. */
const DEFERRED_BATCH_BYTES_MAX = 256 << 10

export class LargePage<T> {
  /** The id after which the next page starts; null if this is the last page. */
  nextAfterId: number | null = null
  /** Each batch as rows, or as JSON in which every item follows a comma. */
  readonly #batches: (readonly T[] | Buffer)[] = []

  constructor(
    readonly call: Call,
    readonly source: PageSource<T>,
    readonly render: (items: readonly T[]) => string,
  ) {}

  /**
   * Reads all batches in one synchronous turn, so that the page shows a single revision.
   * @param defersRendering leaves small batches to `renderInSlices` @throws NeedsMemory
   */
  read(firstAfterId: number, limit: number, defersRendering: boolean): void {
    let afterId = firstAfterId
    for (let remaining = limit; remaining > 0; remaining -= BATCH_ROWS) {
      const wanted = Math.min(remaining, BATCH_ROWS)
      // The extra row shows whether anything follows.
      const rows = this.source.page({ afterId, limit: wanted + 1 })
      const batch = rows.slice(0, wanted)
      this.#batches.push(defersRendering && isSmall(batch) ? batch : this.#encode(batch))
      const last = batch.at(-1)
      if (rows.length <= wanted || last === undefined) return
      afterId = this.source.idOf(last)
    }
    this.nextAfterId = afterId
  }

  /** @throws NeedsMemory, ClientGone */
  renderInSlices(): Promise<void> {
    const encodeAt = (index: number): void => {
      this.#batches[index] = this.#encode(this.#batches[index] ?? [])
    }
    return visitInSlices(this.call.access, this.#batches.keys(), encodeAt, 1)
  }

  /** The response's body: the items between `head` and `tail`. */
  parts(head: string, tail: string): Uint8Array[] {
    const encoded = this.#batches.splice(0).map(batch => this.#encode(batch))
    const [first = Buffer.alloc(0), ...others] = encoded.filter(part => part.length > 0)
    return [Buffer.from(head), first.subarray(1), ...others, Buffer.from(tail)]
  }

  #encode(batch: readonly T[] | Buffer): Buffer {
    if (Buffer.isBuffer(batch)) return batch
    const text = this.render(batch)
    const bytes = Buffer.from(text === '' ? '' : `,${text}`)
    this.call.memory.add(bytes.length)
    return bytes
  }
}

function isSmall(batch: readonly unknown[]): boolean {
  const bytes = batch.reduce((sum: number, row) => sum + approximateBytes(row), 0)
  return bytes <= DEFERRED_BATCH_BYTES_MAX
}
