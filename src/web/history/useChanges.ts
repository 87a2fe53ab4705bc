// Loads the audit log. Appends older entries on scroll and prepends new ones live, but never shifts rows while the user
// is reading.

import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useEffect, useState } from 'react'
import { call } from '../api/call'
import type { Query } from '../api/request'
import type { Api } from '../api/types'
import { type EntryGroup, groupEntries, revisionsOf } from './entry'
import { hasOlder, newestOptions } from './newest'
import { useUserHas } from './useUserHas'

export type AuditQuery = Query<'GET', '/api/v1/changes'>
export type AuditSource = {
  readonly path: '/api/audit-logs' | '/api/v1/changes'
  readonly filter: AuditQuery
}
type Page = Api.OfficeAuditLog

/** In revisions. */
const OLDER_PAGE_SIZE = 100
const NEWEST_PAGE_SIZE = 50
/** A page that adds fewer rows than this consists of bulk changes. */
const ROWS_PER_PAGE_MIN = 10

export type Changes = {
  readonly source: AuditSource
  /** undefined while loading. */
  readonly groups: readonly EntryGroup[] | undefined
  /** Number of new revisions withheld from `groups` while the user is reading. */
  readonly withheldCount: number
  readonly showWithheld: () => void
  /** Loads older entries; undefined if there are none or they are already loading. */
  readonly loadMore: (() => void) | undefined
  readonly hasMore: boolean
  /** Whether the last page added so few rows that filling the screen could take thousands of entries. */
  readonly endsInBulk: boolean
}

function readOlder(
  { path, filter }: AuditSource,
  beforeRevision: number | undefined,
  signal: AbortSignal,
): Promise<Page> {
  const paging = {
    group_by: 'revision',
    before_revision: beforeRevision,
    size: OLDER_PAGE_SIZE,
  } as const
  return call({ method: 'GET', path, query: { ...filter, ...paging } }, { signal })
}

/** @param isReading whether the user is reading, in which case new entries are withheld */
export function useChanges(filter: AuditQuery, isReading: boolean): Changes {
  // Only managers and admins may read the whole log, with sign-ins, settings and where requests came from.
  const path = useUserHas('update') ? '/api/audit-logs' : '/api/v1/changes'
  const source: AuditSource = { path, filter }
  const older = useInfiniteQuery({
    queryKey: ['audit', path, filter],
    queryFn: ({ pageParam, signal }) => readOlder(source, pageParam, signal),
    initialPageParam: undefined as number | undefined,
    getNextPageParam: last => (hasOlder(last) ? last.data.at(-1)?.revision : undefined),
    placeholderData: keepPreviousData,
  })
  // The change feed invalidates this query on every change.
  const newest = useQuery(newestOptions(path, { ...filter, size: NEWEST_PAGE_SIZE }))
  const loaded = older.data?.pages.flatMap(({ data }) => data)
  const newestLoadedId = loaded?.[0]?.id ?? 0
  const fresh = (older.isPlaceholderData ? [] : (newest.data?.data ?? [])).filter(
    ({ id }) => id > newestLoadedId,
  )
  const [shownUpToId, setShownUpToId] = useState(0)
  const latestId = fresh[0]?.id ?? newestLoadedId
  useEffect(() => {
    if (!isReading) setShownUpToId(latestId)
  }, [isReading, latestId])
  const { refetch } = older
  // If the whole newest page is new, entries may be missing between it and the loaded ones.
  const hasGap =
    newest.data !== undefined &&
    hasOlder(newest.data) &&
    fresh.length === newest.data.data.length &&
    loaded !== undefined
  useEffect(() => {
    if (hasGap) void refetch()
  }, [hasGap, refetch])
  const shown = fresh.filter(({ id }) => id <= shownUpToId)
  const lastPage = older.data?.pages.slice(1).at(-1)
  return {
    source,
    hasMore: older.hasNextPage,
    endsInBulk: lastPage !== undefined && groupEntries(lastPage.data).length < ROWS_PER_PAGE_MIN,
    groups: loaded && groupEntries([...shown, ...loaded]),
    withheldCount: revisionsOf(fresh).length - revisionsOf(shown).length,
    showWithheld: () => setShownUpToId(latestId),
    loadMore:
      older.hasNextPage && !older.isFetchingNextPage ? () => void older.fetchNextPage() : undefined,
  }
}
