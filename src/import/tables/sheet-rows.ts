// The rows of a sheet as a list that makes each row when it is asked for. As objects, a million rows would take ten
// times the size of their file.
import type { Cell, SheetRow } from './sheet.js'

export class SheetRows implements Iterable<SheetRow> {
  readonly #make: (at: number) => SheetRow
  /** The row that was asked for last, as it is often asked for again. */
  #last: SheetRow | undefined
  #lastAt = -1

  /** @param make is called only with an index below `length` */
  constructor(
    readonly length: number,
    make: (at: number) => SheetRow,
  ) {
    this.#make = make
  }

  static of(rows: readonly SheetRow[]): SheetRows {
    return new SheetRows(rows.length, at => rows[at] as SheetRow)
  }

  /** @returns undefined outside the list, also for a negative index */
  get(at: number): SheetRow | undefined {
    return at >= 0 && at < this.length ? this.#row(at) : undefined
  }

  /** The row with this number in the spreadsheet. */
  numbered(row: number): SheetRow | undefined {
    if (this.#last?.row === row) return this.#last
    for (let [from, to] = [0, this.length]; from < to;) {
      const middle = (from + to) >> 1
      if (this.#row(middle).row < row) from = middle + 1
      else to = middle
      if (from === to && this.get(from)?.row === row) return this.#last
    }
    return undefined
  }

  *[Symbol.iterator](): Iterator<SheetRow> {
    for (let at = 0; at < this.length; at++) yield this.#row(at)
  }

  *column(at: number): Generator<Cell | undefined> {
    for (const { cells } of this) yield cells[at]
  }

  /** Neither index may be negative. */
  slice(from: number, to = this.length): SheetRows {
    const length = Math.max(0, Math.min(to, this.length) - from)
    return new SheetRows(length, at => this.#make(from + at))
  }

  /** `change` runs each time that a row is asked for. */
  map(change: (row: SheetRow, at: number) => SheetRow): SheetRows {
    return new SheetRows(this.length, at => change(this.#make(at), at))
  }

  filter(fits: (row: SheetRow) => boolean): SheetRows {
    const kept = new Uint32Array(this.length)
    let count = 0
    for (let at = 0; at < this.length; at++) if (fits(this.#row(at))) kept[count++] = at
    return count === this.length ? this : new SheetRows(count, at => this.#make(kept[at] as number))
  }

  findIndex(fits: (row: SheetRow, at: number) => boolean): number {
    for (let at = 0; at < this.length; at++) if (fits(this.#row(at), at)) return at
    return -1
  }

  some(fits: (row: SheetRow) => boolean): boolean {
    return this.findIndex(fits) >= 0
  }

  #row(at: number): SheetRow {
    if (at !== this.#lastAt) {
      this.#last = this.#make(at)
      this.#lastAt = at
    }
    return this.#last as SheetRow
  }
}
