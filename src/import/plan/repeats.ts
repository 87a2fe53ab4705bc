// A row that only repeats an earlier one is `same`, unless that one is refused. Which rows are, is known only after the
// rehearsal, so their repeats are corrected last.
import type { Sentence } from '../clauses/clause.js'
import type { ShownRow } from './stored-rows.js'

type Named = Pick<ShownRow, 'type' | 'value'>

const repeatCodes: ReadonlySet<string | null> = new Set([
  'row-row-same',
  'row-row-has-it',
  'row-further-holder',
  'row-twice',
])

export class Repeats {
  /** The indexes of the repeats, by what they repeat. */
  readonly #indexes = new Map<string, number[]>()

  get isEmpty(): boolean {
    return this.#indexes.size === 0
  }

  /** @param reason of a row that is `same` */
  noteIfRepeat(index: number, row: Named, [first]: Sentence): void {
    if (first === undefined || !repeatCodes.has(first.code)) return
    const key = keyOf(row, String(first.fields.row ?? '').split(' ', 1)[0])
    const indexes = this.#indexes.get(key) ?? []
    this.#indexes.set(key, indexes)
    indexes.push(index)
  }

  /** The indexes of the rows that repeat this one. */
  of(row: ShownRow): readonly number[] {
    return this.#indexes.get(keyOf(row, row.row)) ?? this.#indexes.get(keyOf(row)) ?? []
  }
}

/** @param firstRow the number of the earlier row, if the repeat names it; without its sheet */
function keyOf({ type, value }: Named, firstRow: unknown = ''): string {
  return `${firstRow} ${type} ${value}`
}
