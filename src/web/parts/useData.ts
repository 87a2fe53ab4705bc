import { useQuery } from '@tanstack/react-query'
import { call, callPage, type Page, Refusal } from '../api/call'

/** Builds a query key that is refetched after every change: live updates invalidate all keys under 'history'. */
export const liveQueryKey = (...key: readonly unknown[]): readonly unknown[] => ['history', ...key]

export const isMissing = (error: Error | null): boolean =>
  error instanceof Refusal && error.status === 404

const useRead = <T>(key: readonly unknown[], path: string, isEnabled: boolean) =>
  useQuery({
    queryKey: key,
    queryFn: ({ signal }) => call<T>('GET', path, undefined, { signal }),
    enabled: isEnabled,
  })

/** GETs `path` and returns the response; undefined while loading. @param key cache key, used to refetch it */
export function useData<T>(key: readonly unknown[], path: string, isEnabled = true): T | undefined {
  return useRead<T>(key, path, isEnabled).data
}

/** As `useData`, for something that a URL names: null if it does not exist, or no longer. */
export function useItem<T>(key: readonly unknown[], path: string): T | null | undefined {
  const { data, error } = useRead<T>(key, path, true)
  return isMissing(error) ? null : data
}

/** Fetches every page of an /api/v1 list; undefined while loading. @param staleTime in ms */
export function useWholeList<T>(
  key: readonly unknown[],
  path: string,
  staleTime?: number,
): T[] | undefined {
  return useQuery({
    queryKey: key,
    ...(staleTime !== undefined && { staleTime }),
    queryFn: ({ signal }) => readWholeList<T>(path, signal),
  }).data
}

export async function readWholeList<T>(path: string, signal: AbortSignal): Promise<T[]> {
  const all: T[] = []
  for (let url: string | null = path; url !== null; ) {
    const page: Page<T> = await callPage<T>(url, { signal })
    // /api wraps its lists in `{ data }`, and zones come as `{ zones }`.
    const { data, zones } = page.rows as { data?: T[]; zones?: T[] }
    all.push(...(data ?? zones ?? page.rows))
    url = page.next
  }
  return all
}
