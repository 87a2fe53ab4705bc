// Infinite scrolling for a paginated list from /api/v1.
import { useInfiniteQuery } from '@tanstack/react-query'
import { type RefObject, useEffect } from 'react'
import { callPage } from '../api/call'
import { type Path, type Query, type Read, withQuery } from '../api/request'
import type { Answer } from '../api/types'
import { useIsInView } from './useIsInView'

const PAGE_SIZE = 200

type LimitedPath = {
  [P in Path<'GET'>]: 'limit' extends keyof Query<'GET', P> ? P : never
}[Path<'GET'>]

/**
 * @param end a sentinel below the list; the next page loads when it comes into view
 * @returns one response per page; undefined while loading
 */
export function useLongList<P extends LimitedPath>(
  key: readonly unknown[],
  read: Read<P>,
  end: RefObject<Element | null>,
): readonly Answer<'GET', P>[] | undefined {
  const list = useInfiniteQuery({
    queryKey: key,
    queryFn: ({ pageParam: page, signal }) => callPage<P>(page as Read<P>, { signal }),
    initialPageParam: withQuery(read, { limit: PAGE_SIZE }),
    getNextPageParam: ({ next }) => next,
    // Keep the previous filter's rows while loading, so the layout does not jump.
    placeholderData: before => before,
  })
  const isAtEnd = useIsInView(end)
  const { hasNextPage, isFetching, fetchNextPage } = list
  useEffect(() => {
    if (isAtEnd && hasNextPage && !isFetching) void fetchNextPage()
  }, [isAtEnd, hasNextPage, isFetching, fetchNextPage])

  return list.data?.pages.map(({ rows }) => rows)
}
