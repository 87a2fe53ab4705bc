// Tracks which networks are collapsed in the tree, saved in localStorage.
import { useMemo, useState } from 'react'
import { makeStore, type Store } from '../api/store'
import { closedAtFirst, type Forest } from './tree'

const STORAGE_KEY = 'ipam.closed'

function remembered(): ReadonlySet<string> | null {
  const text = localStorage.getItem(STORAGE_KEY)
  return text === null ? null : new Set(text.split('\n').filter(Boolean))
}
const closed: Store<ReadonlySet<string> | null> = makeStore(remembered())

type Closing = readonly [ReadonlySet<string>, (next: ReadonlySet<string>) => void]

/** @param isOwn true for an embedded tree, which has its own state and does not save it */
export function useClosed(forest: Forest, isOwn: boolean): Closing {
  const remembered = closed.use()
  const [own, setOwn] = useState<ReadonlySet<string>>()
  const chosen = isOwn ? own : remembered
  const now = useMemo(() => chosen ?? closedAtFirst(forest), [chosen, forest])
  return [now, isOwn ? setOwn : remember]
}

function remember(next: ReadonlySet<string>): void {
  localStorage.setItem(STORAGE_KEY, [...next].join('\n'))
  closed.set(next)
}
