import { useQuery } from '@tanstack/react-query'
import { callPage } from '../api/call'
import { type Path, type Query, type Read, withQuery } from '../api/request'
import type { Answer, Api } from '../api/types'

/** The largest page size that the /ipam API allows. */
const PAGE_SIZE = 100

type Paged = { readonly pagination?: Api.IpamPagination | undefined }
type PagedPath = {
  [P in Path<'GET'>]: 'page_size' extends keyof Query<'GET', P> ? P : never
}[Path<'GET'>]

/**
 * Fetches every page of an /ipam list; undefined while loading.
 * @param read must have a `query` if, and only if, the list is paginated
 * @param rowsOf finds the list in the response
 */
export function useAllPages<P extends PagedPath, Item>(
  key: readonly unknown[],
  read: Read<P>,
  rowsOf: (answer: Answer<'GET', P>) => readonly Item[],
  isEnabled = true,
): Item[] | undefined {
  return useQuery({
    queryKey: key,
    enabled: isEnabled,
    queryFn: async ({ signal }) => {
      const items: Item[] = []
      for (let page = 1; ; page++) {
        const paged = 'query' in read ? withQuery(read, { page_size: PAGE_SIZE, page }) : read
        const { rows: answer } = await callPage<P>(paged, { signal })
        items.push(...rowsOf(answer))
        if (!(answer as Paged).pagination?.has_next) return items
      }
    },
  }).data
}
