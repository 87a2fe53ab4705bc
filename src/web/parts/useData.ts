import { useQuery } from '@tanstack/react-query'
import { callPage, type PageOf, Refusal } from '../api/call'
import type { OnlyKnown, Path, Read } from '../api/request'
import type { Answer } from '../api/types'

/** Builds a query key that is refetched after every change, unless `refreshWhen` sets a narrower rule for it. */
export const liveQueryKey = (...key: readonly unknown[]): readonly unknown[] => ['history', ...key]

export const isMissing = (error: Error | null): boolean =>
  error instanceof Refusal && error.status === 404

const useRead = <P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  isEnabled: boolean,
) =>
  useQuery({
    queryKey: key,
    queryFn: async ({ signal }) => (await callPage<P>(read, { signal })).rows,
    enabled: isEnabled,
  })

/** GETs `read` and returns the response; undefined while loading. @param key cache key, used to refetch it */
export function useData<P extends Path<'GET'>, InQuery extends string = never>(
  key: readonly unknown[],
  read: Read<P> & OnlyKnown<'GET', P, never, InQuery>,
  isEnabled = true,
): Answer<'GET', P> | undefined {
  return useRead<P>(key, read, isEnabled).data
}

/** As `useData`, for something that a URL names: null if it does not exist, or no longer. */
export function useItem<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  isEnabled = true,
): Answer<'GET', P> | null | undefined {
  const { data, error } = useRead<P>(key, read, isEnabled)
  return isMissing(error) ? null : data
}

/** /api wraps its lists in `{ data }`, and zones come as `{ zones }`. */
type List<Row> =
  readonly Row[] | { readonly data: readonly Row[] } | { readonly zones: readonly Row[] }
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
): RowOf<P>[] | undefined {
  return useQuery({
    queryKey: key,
    ...(staleTime !== undefined && { staleTime }),
    queryFn: ({ signal }) => readWholeList<P>(read, signal),
  }).data
}

export async function readWholeList<P extends ListPath>(
  read: Read<P>,
  signal?: AbortSignal,
): Promise<RowOf<P>[]> {
  const all: RowOf<P>[] = []
  for (let next: Read<P> | null = read; next !== null;) {
    const page: PageOf<P> = await callPage<P>(next, signal && { signal })
    const list = page.rows as List<RowOf<P>>
    all.push(...('data' in list ? list.data : 'zones' in list ? list.zones : list))
    next = page.next
  }
  return all
}

/** As `useData`, for a part of a list. Each part is cached separately under the key. */
export function usePart<P extends Path<'GET'>>(
  key: readonly unknown[],
  read: Read<P>,
  isEnabled = true,
): Answer<'GET', P> | undefined {
  return useRead<P>([...key, read], read, isEnabled).data
}
