// Appends older entries on scroll and prepends new ones live, but never shifts rows under the pointer.
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { call } from '../api/call'
import { type Entry, type EntryGroup, groupEntries } from './entry'

type Page = { readonly data: Entry[]; readonly pagination: { readonly pages: number } }

const OLDER_SIZE = 100
const NEWEST_SIZE = 50

export type Changes = {
  /** undefined while loading. */
  readonly deeds: readonly EntryGroup[] | undefined
  /** Number of new entries withheld from `deeds` while the user is reading. */
  readonly waiting: number
  readonly showWaiting: () => void
  /** Loads older entries; undefined if there are none or they are already loading. */
  readonly more: (() => void) | undefined
}

/**
 * @param filter the query string for the audit log API
 * @param isRead whether the user is reading, in which case new entries are withheld
 */
export function useChanges(filter: string, isRead: boolean): Changes {
  const ask = (page: number, size: number, signal: AbortSignal): Promise<Page> =>
    call('GET', `api/audit-logs?${filter}&page=${page}&size=${size}`, undefined, { signal })
  const older = useInfiniteQuery({
    queryKey: ['audit', filter],
    queryFn: ({ pageParam, signal }) => ask(pageParam, OLDER_SIZE, signal),
    initialPageParam: 1,
    getNextPageParam: (last, pages) =>
      pages.length < last.pagination.pages ? pages.length + 1 : undefined,
    placeholderData: keepPreviousData,
  })
  // The change feed invalidates this query on every change.
  const newest = useQuery({
    queryKey: ['history', 'audit', filter],
    queryFn: ({ signal }) => ask(1, NEWEST_SIZE, signal),
  })
  const known = older.data?.pages.flatMap(({ data }) => data)
  const top = known?.[0]?.id ?? 0
  const fresh = (older.isPlaceholderData ? [] : (newest.data?.data ?? [])).filter(
    ({ id }) => id > top,
  )
  const [seen, setSeen] = useState(0)
  const latest = fresh[0]?.id ?? top
  useEffect(() => {
    if (!isRead) setSeen(latest)
  }, [isRead, latest])
  const { refetch } = older
  // There may be more new entries than fit in the newest page.
  const isGap = fresh.length === NEWEST_SIZE
  useEffect(() => {
    if (isGap) void refetch()
  }, [isGap, refetch])
  const shown = fresh.filter(({ id }) => id <= seen)
  return {
    deeds: known && groupEntries([...shown, ...known]),
    waiting: fresh.length - shown.length,
    showWaiting: () => setSeen(latest),
    more:
      older.hasNextPage && !older.isFetchingNextPage ? () => void older.fetchNextPage() : undefined,
  }
}
