import { useQuery } from '@tanstack/react-query'
import { callPage, type Page, Refusal } from '../api/call'
import type { Path, Read } from '../api/request'
import type { Answer } from '../api/types'

/** Builds a query key that is refetched after every change: live updates invalidate all keys under 'history'. */
export const liveQueryKey = (...key: readonly unknown[]): readonly unknown[] => ['history', ...key]

export const isMissing = (error: Error | null): boolean =>
  error instanceof Refusal && error.status === 404

const useRead = (key: readonly unknown[], read: unknown, isEnabled: boolean) =>
  useQuery({
    queryKey: key,
    queryFn: async ({ signal }) => (await callPage(read as string, { signal })).rows as unknown,
    enabled: isEnabled,
  })

/** GETs `read` and returns the response; undefined while loading. @param key cache key, used to refetch it */
export function useData<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  isEnabled?: boolean,
): Answer<'GET', P> | undefined
export function useData<T>(
  key: readonly unknown[],
  path: string,
  isEnabled?: boolean,
): T | undefined
export function useData(key: readonly unknown[], read: unknown, isEnabled = true): unknown {
  return useRead(key, read, isEnabled).data
}

/** As `useData`, for something that a URL names: null if it does not exist, or no longer. */
export function useItem<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
): Answer<'GET', P> | null | undefined
export function useItem<T>(key: readonly unknown[], path: string): T | null | undefined
export function useItem(key: readonly unknown[], read: unknown): unknown {
  const { data, error } = useRead(key, read, true)
  return isMissing(error) ? null : data
}

/** /api wraps its lists in `{ data }`, and zones come as `{ zones }`. */
type List<Row> =
  | readonly Row[]
  | { readonly data: readonly Row[] }
  | { readonly zones: readonly Row[] }
/** The paths that answer with a list. */
export type ListPath = {
  [P in Path<'GET'>]: Answer<'GET', P> extends List<unknown> ? P : never
}[Path<'GET'>]
export type RowOf<P extends ListPath> = Answer<'GET', P> extends List<infer Row> ? Row : never

/** Fetches every page of an /api/v1 list; undefined while loading. @param staleTime in ms */
export function useWholeList<P extends ListPath>(
  key: readonly unknown[],
  read: Read<P>,
  staleTime?: number,
): RowOf<P>[] | undefined
export function useWholeList<T>(
  key: readonly unknown[],
  path: string,
  staleTime?: number,
): T[] | undefined
export function useWholeList(key: readonly unknown[], read: unknown, staleTime?: number): unknown {
  return useQuery({
    queryKey: key,
    ...(staleTime !== undefined && { staleTime }),
    queryFn: ({ signal }) => readWholeList(read as string, signal),
  }).data
}

export function readWholeList<P extends ListPath>(
  read: Read<P>,
  signal?: AbortSignal,
): Promise<RowOf<P>[]>
export function readWholeList<T>(path: string, signal: AbortSignal): Promise<T[]>
export async function readWholeList(read: unknown, signal?: AbortSignal): Promise<unknown[]> {
  const all: unknown[] = []
  for (let next = read as string | null; next !== null; ) {
    const page: Page<unknown> = await callPage<unknown>(next, signal && { signal })
    const { data, zones } = page.rows as { data?: unknown[]; zones?: unknown[] }
    all.push(...(data ?? zones ?? page.rows))
    next = page.next
  }
  return all
}
