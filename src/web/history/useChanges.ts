// Reads the changes of one action page by page. No filter applies, because an undo reverses all of them.
import { keepPreviousData, useInfiniteQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Entry } from './entry'
import type { Action } from './useActions'
import { useUserHas } from './useUserHas'

const PAGE_SIZE = 50

type Changes = {
  /** The changes, newest first. The action's main change stands in until the first page has been read. */
  readonly changes: readonly Entry[]
  /** Loads the next page; undefined if there is none. */
  readonly loadMore: (() => void) | undefined
}

export function useChanges(action: Action): Changes {
  // Only managers and admins may read the whole log, which includes sign-ins and settings.
  const path = useUserHas('update') ? '/api/audit-logs' : '/api/v1/changes'
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    // The count is in the key, so that the changes are read again when the action grows.
    queryKey: ['changes of action', path, action.revision, action.change_count],
    queryFn: ({ pageParam: page, signal }) => {
      const query = { action_of: action.revision, page, size: PAGE_SIZE }
      return call({ method: 'GET', path, query }, { signal })
    },
    initialPageParam: 1,
    getNextPageParam: ({ pagination: { page, pages } }) => (page < pages ? page + 1 : undefined),
    placeholderData: keepPreviousData,
    enabled: action.change_count > 1,
  })
  const listed = data?.pages.flatMap(page => page.data) ?? [action.main_change]
  return {
    // The pages of a growing action overlap.
    changes: [...new Map(listed.map(change => [change.id, change])).values()],
    loadMore: hasNextPage ? () => void fetchNextPage() : undefined,
  }
}
