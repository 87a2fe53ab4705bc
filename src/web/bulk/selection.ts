// The rows selected in a list: either networks or addresses, never both. An action must not reach a row that the
// user cannot find in the list, so such rows stay selected only if the user has chosen all matches of the filter.
import { useEffect, useLayoutEffect } from 'react'
import { makeStore } from '../api/store'

export type Kind = 'network' | 'address'
export type Selection = {
  readonly kind: Kind
  /** Ids of networks, or of allocations and reservations. */
  readonly ids: ReadonlySet<string>
  /** Only if all matches of the current filter were selected: how many of them the user cannot change. */
  readonly leftOut?: number | undefined
}

/** The most matches that can be selected at once. */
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
  const keepsMatches = before.kind === kind && before.ids.size > 0
  selection.set({ kind, ids, leftOut: keepsMatches ? before.leftOut : undefined })
}

export function selectAll(kind: Kind, ids: readonly string[], leftOut?: number): void {
  selection.set({ kind, ids: new Set(ids), leftOut })
}

/** What a list shows. */
export type Listing = {
  /** Identifies the filter. */
  readonly filter: string
  /** The rows that the user can scroll to, without those that are filtered out, collapsed or not loaded. */
  readonly ids: readonly string[]
}

/** Drops rows from the selection when they leave the list, and all of them when the list is unmounted. */
export function useSelectionWithin(kind: Kind, { filter, ids: listed }: Listing): void {
  const current = useSelection()
  // These are layout effects, so that no click can act on the earlier selection.
  // biome-ignore lint/correctness/useExhaustiveDependencies: the matches were those of the previous filter
  useLayoutEffect(() => {
    const { kind: selectedKind, ids, leftOut } = selection.get()
    if (selectedKind === kind && leftOut !== undefined) selection.set({ kind, ids })
  }, [kind, filter])
  useLayoutEffect(() => {
    const isTicked = current.kind === kind && current.ids.size > 0 && current.leftOut === undefined
    if (!isTicked) return
    const ids = new Set(listed.filter(id => current.ids.has(id)))
    if (ids.size < current.ids.size) selection.set({ kind, ids })
  }, [kind, listed, current])
  useEffect(
    () => () => {
      if (selection.get().kind === kind) clearSelection()
    },
    [kind],
  )
}
