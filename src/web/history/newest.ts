// Keeps the newest page of the history current by reading only the entries that were added.
import { queryOptions } from '@tanstack/react-query'
import { callPage } from '../api/call'
import { queryClient } from '../api/client'
import { refreshWhen } from '../api/refresh-rules'
import type { Query } from '../api/request'
import { knownSession } from '../api/session'
import type { Api } from '../api/types'
import { liveQueryKey } from '../parts/useData'
import { revisionsOf } from './entry'

type Page = Api.OfficeAuditLog

const newestKey = liveQueryKey('newest')
refreshWhen(newestKey, () => 'now')

/** @param query its `size` counts revisions */
export function newestOptions(
  path: '/api/audit-logs' | '/api/v1/changes',
  query: Query<'GET', '/api/v1/changes'> & { readonly size: number },
) {
  const queryKey = [...newestKey, path, query, knownSession()?.grants]
  const queryFn = async ({ signal }: { readonly signal: AbortSignal }): Promise<Page> => {
    const read = (afterId?: number) =>
      callPage({ path, query: { ...query, group_by: 'revision', after_id: afterId } }, { signal })
    const known = queryClient.getQueryData<Page>(queryKey)
    const newestId = known?.data[0]?.id
    const { rows: page } = await read(newestId)
    if (!known || newestId === undefined || hasOlder(page)) return page
    // The total includes the newest known revision, unless the history no longer has it.
    if (page.pagination.total !== revisionsOf(page.data).length + 1) return (await read()).rows
    const entries = [...page.data, ...known.data]
    const firstDropped = revisionsOf(entries)[query.size] ?? -1
    const pages = firstDropped === -1 ? known.pagination.pages : 2
    const data = entries.filter(({ revision }) => revision > firstDropped)
    return { data, pagination: { ...known.pagination, pages } }
  }
  return queryOptions({ queryKey, queryFn })
}

/** Whether the history goes on after the page. */
export const hasOlder = ({ pagination }: Page): boolean => pagination.pages > pagination.page
