// Accounts for every filled cell of a table's used columns: it is in what its row gave, or the row names it. Readers
// need do nothing for that, as their result is compared with the cells afterwards.
import { readMask } from '../cells/address-cell.js'
import { excerptOf } from '../cells/field-limits.js'
import { type Clause, clause } from '../clauses/clause.js'
import type { RowEmitter } from '../row-emitter.js'
import type { ItemRow, ParsedRow, RowType } from '../rows.js'
import type { Column } from '../tables/column-uses.js'
import { type SheetRow, textsOf } from '../tables/sheet.js'
import { Columns, TableRow, unescaped } from '../tables/table-row.js'
import { hasArrived, prefixLengthOf } from './cell-in-row.js'

/** What a row must have for each type of table; otherwise an address. */
const lacks: { readonly [Type in RowType]?: Clause } = {
  vrf: clause('row-no-name'),
  network: clause('row-no-network'),
  number: clause('row-no-number'),
}

export class CellAccounts {
  readonly #columns: Columns

  /** @param columns with a `use` only if this table uses them @param type what the table lists */
  constructor(
    columns: readonly Column[],
    readonly type: RowType,
    readonly rows: RowEmitter,
  ) {
    this.#columns = new Columns(columns)
  }

  /** @param read emits what the row gives @returns those rows with their notes, for the caller to emit */
  check(source: SheetRow, read: () => void): ParsedRow[] {
    const given = this.rows.collect(read)
    const first = given.find(one => 'item' in one)
    // A row that is skipped as a whole is shown with its cells and the reason.
    if (first === undefined && given.length > 0) return given
    const line = new TableRow(this.#columns, source)
    const texts = textsOf(source)
    const notes: Clause[] = []
    for (const [at, { use, title }] of this.#columns.all.entries()) {
      const written = use === null || use === 'none' ? '' : (texts[at] ?? '')
      if (use === null || written === '') continue
      if (first === undefined) return this.#withoutSubject(source)
      const text = this.#columns.isPhpipam && use !== 'field' ? unescaped(written) : written
      if (given.some(row => hasArrived(use, text, row, line))) continue
      notes.push(
        (use === 'mask' && contradiction(text, first)) ||
          clause('row-cell-left-out', { column: excerptOf(title), text: excerptOf(text) }),
      )
      this.rows.columns.partlyLeftOut.add(title)
    }
    if (
      first !== undefined &&
      line.text('status') !== '' &&
      line.status === null &&
      !this.#columns.listsLeases
    )
      this.rows.unknownStatuses.add(line.text('status'))
    return notes.length === 0
      ? given
      : given.map(row => (row === first ? { ...first, notes: [...first.notes, ...notes] } : row))
  }

  #withoutSubject({ row }: SheetRow): ParsedRow[] {
    const reason = lacks[this.type] ?? clause('row-no-address')
    return this.rows.collect(() => this.rows.leaveOut(row, this.type, '', reason))
  }
}

function contradiction(mask: string, { item }: ItemRow): Clause | null {
  const length = prefixLengthOf(item)
  return length === null || (readMask(mask, '') ?? readMask(mask, ':')) === null
    ? null
    : clause('row-two-masks', { mask, length })
}
