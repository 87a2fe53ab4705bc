// A long list from /api/v1, loaded one page at a time.
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import type { ReactNode } from 'react'
import { type Part, readPart } from '../api/older-node'
import { type Path, type Read, withQuery } from '../api/request'
import { ShowMore } from './ShowMore'

export const PAGE_SIZE = 100

type Paged<P extends Path<'GET'>> = {
  /** undefined while loading. From an older node, the only page is the whole list, unfiltered. */
  readonly pages: readonly Part<P>[] | undefined
  readonly moreButton: ReactNode
}

/** @param keep as for `readPart` */
export function usePagedList<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  { keep, ...options }: { readonly keep?: readonly string[]; readonly staleTime?: number } = {},
): Paged<P> {
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: [...key, 'pages', read],
    queryFn: ({ pageParam, signal }) => readPart<P>(pageParam as Read<P>, { signal }, keep),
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
  const whole = data?.pages.find(page => page.isWhole)
  return {
    pages: whole ? [whole] : data?.pages,
    moreButton: hasNextPage && <ShowMore onClick={() => void showMore()} />,
  }
}
