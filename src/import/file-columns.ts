// The columns of all tables in a file: how each is interpreted, and each row's cells for the preview.
import type { ColumnUse } from './choices.js'
import { type SheetRow, textOf } from './sheet.js'

/** `use` is null if the column is unrecognized or has no matching field; it is then skipped. */
export type FileColumn = { readonly title: string; use: ColumnUse | null }

/** Columns shown in the preview. Further ones are still listed if they are skipped. */
const SHOWN_MAX = 40
const SHOWN_CHARACTERS_MAX = 200

export class FileColumns {
  readonly all: FileColumn[] = []
  readonly #places = new Map<string, number>()

  /** @returns its index in `all` */
  add(title: string, use: ColumnUse | null): number {
    const known = this.#places.get(title)
    if (known === undefined) {
      this.#places.set(title, this.all.length)
      return this.all.push({ title, use }) - 1
    }
    const column = this.all[known] as FileColumn
    column.use ??= use
    return known
  }

  get shown(): readonly FileColumn[] {
    return this.all.slice(0, SHOWN_MAX)
  }

  get leftOut(): readonly string[] {
    return this.all.filter(({ use }) => use === null || use === 'none').map(({ title }) => title)
  }
}

/** A row's cells in the file's column order. @param places each cell's column index; -1 if it has no header */
export function shownCells({ cells }: SheetRow, places: readonly number[]): string[] {
  const shown: string[] = []
  for (const [at, place] of places.entries())
    if (place >= 0 && place < SHOWN_MAX)
      shown[place] = textOf(cells[at]).slice(0, SHOWN_CHARACTERS_MAX)
  return Array.from(shown, text => text ?? '')
}
