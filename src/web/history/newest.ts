// Keeps the newest page of the history current by reading only the entries that were added.
import { queryOptions } from '@tanstack/react-query'
import { queryClient } from '../api/client'
import { readPart } from '../api/older-node'
import { refreshWhen } from '../api/refresh-rules'
import type { Query } from '../api/request'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { liveQueryKey } from '../parts/useData'

type Page = Api.OfficeAuditLog

const newestKey = liveQueryKey('newest')
refreshWhen(newestKey, () => 'now')

export function newestOptions(
  path: '/api/audit-logs' | '/api/v1/changes',
  query: Query<'GET', '/api/v1/changes'>,
) {
  const queryKey = [...newestKey, path, query, knownSession()?.grants]
  const queryFn = async ({ signal }: { readonly signal: AbortSignal }): Promise<Page> => {
    const read = async (afterId?: number): Promise<Page> =>
      (
        await readPart(
          { path, query: { ...query, after_id: afterId } },
          { signal },
          Object.keys(query),
        )
      ).rows
    const known = queryClient.getQueryData<Page>(queryKey)
    const newestId = known?.data[0]?.id
    const page = await read(newestId)
    if (!known || newestId === undefined) return page
    const isWholePage =
      page.data.length === query.size || page.data.some(({ id }) => id <= newestId)
    if (isWholePage) return page
    // If the totals do not add up, history was pruned.
    if (
      !page.total_is_minimum &&
      known.pagination.total + page.data.length !== page.pagination.total
    )
      return read()
    return { ...page, data: [...page.data, ...known.data].slice(0, query.size) }
  }
  return queryOptions({ queryKey, queryFn })
}
