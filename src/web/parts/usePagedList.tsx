// A long list from /api/v1, loaded one page at a time.
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { callPage, type PageOf } from '../api/call'
import { type Path, type Read, withQuery } from '../api/request'
import { ShowMore } from './ShowMore'

export const PAGE_SIZE = 100

type Paged<P extends Path<'GET'>> = {
  /** undefined while loading. */
  readonly pages: readonly PageOf<P>[] | undefined
  readonly moreButton: ReactNode
}

export function usePagedList<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  options: { readonly staleTime?: number } = {},
): Paged<P> {
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: [...key, 'pages', read],
    queryFn: ({ pageParam, signal }) => callPage<P>(pageParam as Read<P>, { signal }),
    initialPageParam: withQuery(read, { limit: PAGE_SIZE }),
    getNextPageParam: ({ next }) => next,
    placeholderData: keepPreviousData,
    ...options,
  })
  // A refresh that is under way must finish first, or the earlier pages would stay as they were.
  const showMore = async (): Promise<void> => {
    const result = await fetchNextPage({ cancelRefetch: false })
    if (result.isSuccess && result.data.pages.length === data?.pages.length)
      await fetchNextPage({ cancelRefetch: false })
  }
  return {
    pages: data?.pages,
    moreButton: hasNextPage && <ShowMore onClick={() => void showMore()} />,
  }
}
