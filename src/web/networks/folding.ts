// Tracks which networks are collapsed in the tree, saved in localStorage.
import { useMemo, useState } from 'react'
import { makeStore, type Store } from '../api/store'
import { initiallyCollapsed, type NetworkTreeData } from './tree'

const STORAGE_KEY = 'ipam.closed'

function loadCollapsed(): ReadonlySet<string> | null {
  const text = localStorage.getItem(STORAGE_KEY)
  return text === null ? null : new Set(text.split('\n').filter(Boolean))
}
/** null until the user first collapses or expands a network. */
const collapsed: Store<ReadonlySet<string> | null> = makeStore(loadCollapsed())

type CollapsedState = readonly [ReadonlySet<string>, (next: ReadonlySet<string>) => void]

/** @param isEmbedded true for the tree on a network's page, which has its own state and does not save it */
export function useCollapsed(forest: NetworkTreeData, isEmbedded: boolean): CollapsedState {
  const saved = collapsed.use()
  const [local, setLocal] = useState<ReadonlySet<string>>()
  const chosen = isEmbedded ? local : saved
  const current = useMemo(() => chosen ?? initiallyCollapsed(forest), [chosen, forest])
  return [current, isEmbedded ? setLocal : saveCollapsed]
}

function saveCollapsed(next: ReadonlySet<string>): void {
  localStorage.setItem(STORAGE_KEY, [...next].join('\n'))
  collapsed.set(next)
}
