// Tracks which networks are collapsed or expanded in the tree, saved in localStorage.
import { useState } from 'react'
import { makeStore, type Store } from '../../api/store'
import type { TreeQuery } from './tree-changes'

/** Whole levels are open as long as they fit in this many rows: at first, and after "Expand all". */
const ROWS_MAX = { initial: 200, all: 5_000 }
const STORAGE_KEYS = { closed: 'ipam.closed', opened: 'ipam.opened', isAllOpen: 'ipam.all-open' }

export type Folding = {
  /** The rows that the user has collapsed or expanded one by one. */
  readonly closed: ReadonlySet<string>
  readonly opened: ReadonlySet<string>
  readonly isAllOpen: boolean
}

export const initialFolding: Folding = { closed: new Set(), opened: new Set(), isAllOpen: false }

const loadKeys = (name: string): Set<string> =>
  new Set(localStorage.getItem(name)?.split('\n').filter(Boolean))

export const savedFolding: Store<Folding> = makeStore<Folding>({
  closed: loadKeys(STORAGE_KEYS.closed),
  opened: loadKeys(STORAGE_KEYS.opened),
  isAllOpen: localStorage.getItem(STORAGE_KEYS.isAllOpen) === 'true',
})

/** @param isEmbedded true for the tree on a network's page, which has its own state and does not save it */
export function useFolding(isEmbedded: boolean): readonly [Folding, (next: Folding) => void] {
  const saved = savedFolding.use()
  const local = useState(initialFolding)
  return isEmbedded ? local : [saved, save]
}

function save(next: Folding): void {
  localStorage.setItem(STORAGE_KEYS.closed, [...next.closed].join('\n'))
  localStorage.setItem(STORAGE_KEYS.opened, [...next.opened].join('\n'))
  localStorage.setItem(STORAGE_KEYS.isAllOpen, String(next.isAllOpen))
  savedFolding.set(next)
}

export function withRow(folding: Folding, key: string, isOpen: boolean): Folding {
  const closed = new Set(folding.closed).add(key)
  const opened = new Set(folding.opened).add(key)
  if (isOpen) closed.delete(key)
  else opened.delete(key)
  return { ...folding, closed, opened }
}

/** Asks for the levels that are open unless the user has collapsed them. */
export const topQuery = ({ isAllOpen }: Folding, within?: string): TreeQuery => ({
  top: isAllOpen ? ROWS_MAX.all : ROWS_MAX.initial,
  within,
  outline: true,
})
