// The filter and view (grid, list or seen) of a network's addresses. They are in the URL, so reloads and links keep them.
import { useQueryParam } from '../ui/route'
import { stateNames } from './States'
import type { AddressState } from './taken'
import type { View } from './ViewSwitch'

/** @param firstView the view while the URL names none */
export function useViewParams(firstView: View) {
  const [filter, setFilter] = useQueryParam('q')
  const [state, setState] = useQueryParam('state')
  const [view, setView] = useQueryParam('view')
  return {
    filter,
    setFilter,
    state:
      Object.hasOwn(stateNames, state) && state !== 'edge'
        ? (state as Exclude<AddressState, 'edge'>)
        : undefined,
    setState: (next: AddressState | undefined) => setState(next ?? ''),
    view: view === 'list' || view === 'grid' || view === 'seen' ? view : firstView,
    setView: (next: View) => setView(next),
  }
}

/** Appends the current filter and view parameters to a query string. */
export function withViewParams(query: string): string {
  const all = [...new URLSearchParams(location.search)]
  const kept = all.filter(([name]) => ['q', 'state', 'view', 'verdict'].includes(name))
  if (kept.length === 0) return query
  return `${query}${query === '' ? '?' : '&'}${new URLSearchParams(kept)}`
}
