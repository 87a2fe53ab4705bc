// Infinite scrolling for a paginated list from /api/v1.
import { useInfiniteQuery } from '@tanstack/react-query'
import { type RefObject, useEffect } from 'react'
import { callPage } from '../api/call'
import { useIsInView } from './useIsInView'

const PAGE_SIZE = 200

/**
 * @param end a sentinel below the list; the next page loads when it comes into view
 * @returns one response per page; undefined while loading
 */
export function useLongList<PageBody>(
  key: readonly unknown[],
  path: string,
  end: RefObject<Element | null>,
): readonly PageBody[] | undefined {
  const list = useInfiniteQuery({
    queryKey: key,
    queryFn: ({ pageParam: page, signal }) => callPage<unknown>(page, { signal }),
    initialPageParam: `${path}${path.includes('?') ? '&' : '?'}limit=${PAGE_SIZE}`,
    getNextPageParam: ({ next }) => next,
    // Keep the previous filter's rows while loading, so the layout does not jump.
    placeholderData: before => before,
  })
  const isAtEnd = useIsInView(end)
  const { hasNextPage, isFetching, fetchNextPage } = list
  useEffect(() => {
    if (isAtEnd && hasNextPage && !isFetching) void fetchNextPage()
  }, [isAtEnd, hasNextPage, isFetching, fetchNextPage])
  // Despite its name, `rows` is the whole response body, which for some endpoints is an object around the list.
  return list.data?.pages.map(({ rows }) => rows as PageBody)
}
