// Chooses the rows by which a column is judged, in such a way that the order of a table's rows does not matter.

import { isEmpty, type SheetRow } from './sheet.js'
import type { SheetRows } from './sheet-rows.js'

const SAMPLE_ROWS = 1000
/** More than a table has rows. A 32-bit hash times this is still an exact number. */
const INDEXES = 2 ** 21

/** @returns a function that gives rows which have a value in a column */
export function samplerOf(rows: SheetRows): (at: number) => SheetRow[] {
  const order = new Float64Array(rows.length)
  for (let index = 0; index < rows.length; index++)
    order[index] = hashOf(rows.get(index) as SheetRow) * INDEXES + index
  order.sort()
  return at => {
    const sample: SheetRow[] = []
    const hasValue = (row: SheetRow) => row.role !== 'prose' && !isEmpty(row.cells[at])
    if (!rows.some(hasValue)) return sample
    for (const key of order) {
      const row = rows.get(key % INDEXES) as SheetRow
      if (hasValue(row) && sample.push(row) === SAMPLE_ROWS) break
    }
    return sample
  }
}

/** FNV-1a of the start of each cell. */
function hashOf({ cells }: SheetRow): number {
  let hash = 0x811c9dc5
  for (const cell of cells) {
    const text = String(cell ?? '')
    for (let at = 0; at < text.length && at < 40; at++)
      hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193)
  }
  return hash >>> 0
}
