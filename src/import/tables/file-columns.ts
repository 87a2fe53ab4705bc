// The columns of all tables in a file: how each is interpreted, and each row's cells for the preview.
import type { ColumnUse } from '../choices.js'
import { NameList } from '../name-list.js'
import { type SheetRow, textsOf } from './sheet.js'

/** `use` is what the column is imported as. It is skipped if that is 'none', or null (no matching field was found). */
export type FileColumn = { readonly title: string; use: ColumnUse | null }

/** Maximum number of columns in the preview. Skipped columns beyond it are still named in `leftOut`. */
const SHOWN_MAX = 40
const PLACES_MAX = 5
const SHOWN_CHARACTERS_MAX = 200

/** A column that its table does not use, though another table may use one of that title. `place` names the table. */
type Unused = { readonly title: string; readonly place: string; readonly hasCells: () => boolean }

export class FileColumns {
  readonly all: FileColumn[] = []
  readonly partlyLeftOut = new NameList('row-cells-left-out')
  readonly #unused: Unused[] = []
  readonly #indexByTitle = new Map<string, number>()

  /** @returns its index in `all` */
  add(title: string, use: ColumnUse | null): number {
    const existingIndex = this.#indexByTitle.get(title)
    if (existingIndex === undefined) {
      this.#indexByTitle.set(title, this.all.length)
      return this.all.push({ title, use }) - 1
    }
    const column = this.all[existingIndex] as FileColumn
    column.use ??= use
    return existingIndex
  }

  get shown(): readonly FileColumn[] {
    return this.all.slice(0, SHOWN_MAX)
  }

  noteUnused(column: Unused): void {
    this.#unused.push(column)
  }

  leftOut(): string[] {
    const titles = new Set(
      this.all.filter(({ use }) => use === null || use === 'none').map(({ title }) => title),
    )
    const places = new Map<string, string[]>()
    for (const { title, place, hasCells } of this.#unused) {
      const known = places.get(title) ?? []
      if (!titles.has(title) && known.length <= PLACES_MAX && hasCells())
        places.set(title, [...known, known.length < PLACES_MAX ? place : '…'])
    }
    return [...titles, ...[...places].map(([title, list]) => `${title} (${list.join(', ')})`)]
  }
}

/**
 * A row's cells for the preview, in the order of `FileColumns.all`.
 * @param columnIndexes each cell's index in `FileColumns.all`; -1 if it has no header
 */
export function shownCells(source: SheetRow, columnIndexes: readonly number[]): string[] {
  const texts = textsOf(source)
  const shown: string[] = []
  columnIndexes.forEach((columnIndex, at) => {
    if (columnIndex < 0 || columnIndex >= SHOWN_MAX) return
    while (shown.length < columnIndex) shown.push('')
    shown[columnIndex] = (texts[at] ?? '').slice(0, SHOWN_CHARACTERS_MAX)
  })
  return shown
}
