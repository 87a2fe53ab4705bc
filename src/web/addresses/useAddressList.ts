// The rows of a network's list. The server filters, because the browser has loaded only part of a network.
import { useInfiniteQuery } from '@tanstack/react-query'
import { useDeferredValue, useMemo } from 'react'
import { call } from '../api/call'
import type { Matches } from '../bulk/SelectAllMatches'
import { ROWS_MAX } from '../bulk/selection'
import type { TreeNode } from '../networks/tree/tree'
import { filterPredicate } from './filter'
import { type NamedRange, type Span, spanOf } from './ranges/ranges'
import { type AddressState, holderOf, type Occupant, parseOccupant } from './taken'

const PAGE_ROWS = 500

/** What occupies some addresses, the heading of a range, or (with neither) a free stretch. */
export type Item = Span & { readonly holder?: Occupant; readonly range?: NamedRange }
export type Listed = {
  /** undefined until the first page has arrived. */
  readonly items: readonly Item[] | undefined
  readonly error: Error | null
  /** undefined at the end of the list. */
  readonly loadMore: (() => void) | undefined
  readonly matches: Matches
}
type Filter = { readonly state: Exclude<AddressState, 'edge'> | undefined; readonly filter: string }

export function useAddressList(
  { network, children }: TreeNode,
  ranges: readonly NamedRange[],
  { state, filter }: Filter,
): Listed {
  const q = useDeferredValue(filter.trim())
  const readPage = (from: string, signal: AbortSignal) =>
    call(
      {
        method: 'GET',
        path: '/api/v1/networks/{id}/address-list',
        params: { id: network.id },
        query: { q, limit: PAGE_ROWS, state, from: from || undefined },
      },
      { signal },
    )
  const { data, error, hasNextPage, isFetching, fetchNextPage } = useInfiniteQuery({
    queryKey: ['addresses', network.id, 'list', q, state],
    queryFn: ({ signal, pageParam: from }) => readPage(from, signal),
    initialPageParam: '',
    getNextPageParam: ({ next }) => next,
    placeholderData: before => before,
  })
  const items = useMemo(() => {
    if (!data) return undefined
    const matches = filterPredicate(state, q) ?? (() => true)
    const holders = data.pages.flatMap(({ taken }) => taken.map(parseOccupant))
    const free = data.pages.flatMap(page => page.free.map(spanOf))
    const inner = state === undefined ? children.map(holderOf).filter(matches) : []
    const headings = state === undefined ? ranges.filter(range => isNamed(range, q)) : []
    const next = data.pages.at(-1)?.next
    const end = next ? spanOf({ first: next, last: next }).first : network.end
    // The sort is stable, so a heading stays before the first row of its range.
    return [
      ...headings.map(range => ({ first: range.first, last: range.last, range })),
      ...[...holders, ...inner].map(holder => ({ first: holder.first, last: holder.last, holder })),
      ...free.flatMap(span => splitAtRanges(span, ranges)),
    ]
      .filter(({ first }) => first < end)
      .sort((a, b) => Number(a.first - b.first))
  }, [data, network, children, ranges, state, q])
  const loadMore = (): void => {
    if (!isFetching && !error) void fetchNextPage()
  }
  const readMatches: Matches['read'] = async signal => {
    const ids = new Set<string>()
    for (let from: string | null = ''; from !== null && ids.size <= ROWS_MAX;) {
      const page = await readPage(from, signal)
      for (const { allocation } of page.taken) if (allocation) ids.add(allocation)
      from = page.next
    }
    return { ids: [...ids], count: ids.size }
  }
  return {
    items,
    error,
    loadMore: hasNextPage ? loadMore : undefined,
    matches: { key: JSON.stringify([q, state]), count: undefined, read: readMatches },
  }
}

const isNamed = ({ record }: NamedRange, text: string): boolean =>
  (record.name ?? '').toLowerCase().includes(text.toLowerCase())

/** @param ranges in address order */
function splitAtRanges({ first, last }: Span, ranges: readonly Span[]): Span[] {
  const cuts = ranges.flatMap(range => [range.first, range.last + 1n])
  const starts = [...new Set([first, ...cuts.filter(cut => first < cut && cut <= last)])]
  return starts.map((start, index) => ({
    first: start,
    last: (starts[index + 1] ?? last + 1n) - 1n,
  }))
}
