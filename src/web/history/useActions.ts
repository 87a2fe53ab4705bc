// Loads the node's list of actions. Older pages are read on demand, and live updates read only the actions that are
// new or have grown.
import { keepPreviousData, useInfiniteQuery, useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { call } from '../api/call'
import { queryClient } from '../api/client'
import { refreshWhen } from '../api/refresh-rules'
import type { Query } from '../api/request'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { liveQueryKey } from '../parts/useData'

export type Action = Api.Action
export type ActionQuery = Query<'GET', '/api/v1/actions'>

export type Actions = {
  /** The actions, newest first; undefined while they load. */
  readonly actions: readonly Action[] | undefined
  /** Actions with a higher revision than this have come as live updates. */
  readonly loadedRevision: number
  readonly hasMore: boolean
  /** Loads older actions; undefined if there are none, or if they are already loading. */
  readonly loadMore: (() => void) | undefined
}

/** The actions that have begun or grown since the pages were read. With `hasGap`, some of them are missing. */
type Updates = { readonly actions: readonly Action[]; readonly hasGap: boolean }

/** After this many updates, the pages are read again, so that a page that stays open does not grow without limit. */
const UPDATES_MAX = 100

const updatesKey = liveQueryKey('action updates')
refreshWhen(updatesKey, () => 'now')

export function useActions(filter: ActionQuery): Actions {
  const listKey = [filter, knownSession()?.grants]
  const pages = useInfiniteQuery({
    queryKey: ['actions', ...listKey],
    queryFn: ({ pageParam, signal }) => readPage({ ...filter, before_revision: pageParam }, signal),
    initialPageParam: undefined as number | undefined,
    getNextPageParam: last => last.next_before_revision ?? undefined,
    placeholderData: keepPreviousData,
  })
  const loaded = pages.data && merge(pages.data.pages.flatMap(page => page.actions))
  const loadedRevision = loaded?.[0]?.revision ?? 0
  const queryKey = [...updatesKey, ...listKey, loadedRevision]
  const { data: updates } = useQuery({
    queryKey,
    queryFn: async ({ signal }): Promise<Updates> => {
      const known = queryClient.getQueryData<Updates>(queryKey)
      const after = Math.max(loadedRevision, known?.actions[0]?.revision ?? 0)
      const page = await readPage({ ...filter, after_revision: after || undefined }, signal)
      const actions = merge([...(known?.actions ?? []), ...page.actions])
      const hasGap = page.next_before_revision !== null || actions.length > UPDATES_MAX
      return { actions: actions.slice(0, UPDATES_MAX), hasGap }
    },
    enabled: loaded !== undefined && !pages.isPlaceholderData,
  })
  const { refetch, hasNextPage, isFetchingNextPage, fetchNextPage } = pages
  useEffect(() => {
    if (updates?.hasGap) void refetch({ cancelRefetch: false })
  }, [updates, refetch])
  return {
    actions: loaded && merge([...loaded, ...(updates?.actions ?? [])]),
    loadedRevision,
    hasMore: hasNextPage,
    loadMore: hasNextPage && !isFetchingNextPage ? () => void fetchNextPage() : undefined,
  }
}

function readPage(query: ActionQuery, signal: AbortSignal): Promise<Api.ActionPage> {
  return call({ method: 'GET', path: '/api/v1/actions', query }, { signal })
}

/** Keeps the last of the rows that describe the same action, and sorts the result newest first. */
function merge(actions: readonly Action[]): Action[] {
  const byRevision = new Map(actions.map(action => [action.revision, action]))
  return [...byRevision.values()].sort((a, b) => b.revision - a.revision)
}
