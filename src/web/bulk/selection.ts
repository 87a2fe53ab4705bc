// The rows selected in a list: either networks or addresses, never both.
import { makeStore } from '../api/store'

export type Kind = 'network' | 'address'
export type Selection = {
  readonly kind: Kind
  /** Ids of networks, or of allocations and reservations. */
  readonly ids: ReadonlySet<string>
  /** Only if all matches of a filter were selected: how many of them the user cannot change. */
  readonly leftOut?: number | undefined
}

/** The most matches that can be selected at once. A preview reads each of them with a request of its own. */
export const ROWS_MAX = 5000

export const isReservation = (id: string): boolean => id.startsWith('reservation-')

const emptySelection: Selection = { kind: 'network', ids: new Set() }
const selection = makeStore<Selection>(emptySelection)

export const useSelection = selection.use
export const clearSelection = (): void => selection.set(emptySelection)

/** The last row toggled, which is where a Shift-click range starts. */
let lastToggled: string | undefined

/**
 * Toggles one row or, for a Shift-click, selects all rows from the last one toggled.
 * @param order all row ids in display order, passed only for a Shift-click
 */
export function toggle(kind: Kind, id: string, order?: readonly string[]): void {
  const before = selection.get()
  const ids = new Set(before.kind === kind ? before.ids : [])
  const from = lastToggled === undefined ? -1 : (order?.indexOf(lastToggled) ?? -1)
  const to = order?.indexOf(id) ?? -1
  if (from >= 0 && to >= 0)
    for (const rowId of order?.slice(Math.min(from, to), Math.max(from, to) + 1) ?? [])
      ids.add(rowId)
  else if (!ids.delete(id)) ids.add(id)
  lastToggled = id
  selection.set({ kind, ids })
}

export function selectAll(kind: Kind, ids: readonly string[], leftOut?: number): void {
  selection.set({ kind, ids: new Set(ids), leftOut })
}
