import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'

/** Builds a query key that is refetched after every change: live updates invalidate all keys under 'history'. */
export const liveQueryKey = (...key: readonly unknown[]): readonly unknown[] => ['history', ...key]

/** GETs `path` and returns the response; undefined while loading. @param key cache key, used to refetch it */
export function useData<T>(key: readonly unknown[], path: string, isEnabled = true): T | undefined {
  return useQuery({
    queryKey: key,
    queryFn: ({ signal }) => call<T>('GET', path, undefined, { signal }),
    enabled: isEnabled,
  }).data
}
