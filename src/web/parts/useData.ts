import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'

/** Queries under this key are refetched after every change. */
export const live = (...key: readonly unknown[]): readonly unknown[] => ['history', ...key]

/** The node's response; undefined while loading. @param key cache key, used to refetch it */
export function useData<T>(key: readonly unknown[], path: string, isEnabled = true): T | undefined {
  return useQuery({
    queryKey: key,
    queryFn: ({ signal }) => call<T>('GET', path, undefined, { signal }),
    enabled: isEnabled,
  }).data
}
