// HolderRows in a plain Map, sorted when asked.
import {
  type HolderKey,
  type HolderRow,
  type HolderRows,
  holderCursor,
} from '../../src/ledger/index.js'

export class MemoryHolderRows implements HolderRows {
  constructor(private readonly rows: () => Map<string, HolderRow>) {}

  insert(row: HolderRow): void {
    const key = holderCursor(row)
    if (this.rows().has(key)) throw new Error(`holder ${key} is inserted twice`)
    this.rows().set(key, row)
  }

  update(row: HolderRow): void {
    this.rows().set(holderCursor(row), row)
  }

  delete(key: HolderKey): HolderRow | null {
    const row = this.rows().get(holderCursor(key))
    this.rows().delete(holderCursor(key))
    return row ?? null
  }

  displaced(name: string, kind: HolderRow['kind']): HolderRow[] {
    return this.named(name, kind, null).filter(row =>
      row.requestedIn?.some(id => id !== row.placeId),
    )
  }

  named(name: string, kind: HolderRow['kind'], placeId: number | null): HolderRow[] {
    return this.#sorted(placeId, row => row.name === name && row.kind === kind)
  }

  page(after: HolderKey, placeId: number | null, limit: number): HolderRow[] {
    return this.#sorted(placeId, row => inKeyOrder(row, after) > 0).slice(0, limit)
  }

  #sorted(placeId: number | null, isWanted: (row: HolderRow) => boolean): HolderRow[] {
    return [...this.rows().values()]
      .filter(row => row.placeId === (placeId ?? row.placeId) && isWanted(row))
      .sort(inKeyOrder)
  }
}

/** The kinds' codes are in the order of their names. */
function inKeyOrder(a: HolderKey, b: HolderKey): number {
  const compare = (x: string, y: string) => Buffer.compare(Buffer.from(x), Buffer.from(y))
  return compare(a.name, b.name) || compare(a.kind, b.kind) || a.placeId - b.placeId || a.id - b.id
}
