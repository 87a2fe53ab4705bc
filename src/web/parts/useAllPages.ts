import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Api } from '../api/types'

/** The largest page size that the /ipam API allows. */
const PAGE_SIZE = 100

type Page = { readonly pagination?: Api.IpamPagination }

/**
 * Fetches every page of an /ipam list; undefined while loading.
 * @param path must have a query string if, and only if, the list is paginated
 * @param field the list's name in the response
 */
export function useAllPages<Item>(
  key: readonly unknown[],
  path: string,
  field: string,
  isEnabled = true,
): Item[] | undefined {
  return useQuery({
    queryKey: key,
    enabled: isEnabled,
    queryFn: async ({ signal }) => {
      const items: Item[] = []
      for (let page = 1; ; page++) {
        const url = path.includes('?') ? `${path}&page_size=${PAGE_SIZE}&page=${page}` : path
        const response = await call<Page & Record<string, Item[]>>('GET', url, undefined, {
          signal,
        })
        items.push(...(response[field] ?? []))
        if (!response.pagination?.has_next) return items
      }
    },
  }).data
}
