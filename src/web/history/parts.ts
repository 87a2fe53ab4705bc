// The history lists only a sample of a large action. This reads all of its changes, page by page.
import { useInfiniteQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { countOf, type Entry, type EntryGroup } from './entry'
import type { AuditSource } from './useChanges'

const SHOWN_PER_PAGE = 50
const PAGE_SIZE_MAX = 1000

type Parts = {
  readonly parts: readonly Entry[]
  /** undefined if there is nothing more to load. */
  readonly loadMore: (() => void) | undefined
}

/** A group's revisions follow one another in the list that it comes from. The page is newest first. */
async function readParts(
  { path, filter }: AuditSource,
  { entries }: EntryGroup,
  paging: { readonly page: number; readonly size: number },
  options: { readonly signal?: AbortSignal } = {},
): Promise<Entry[]> {
  const revisions = entries.map(({ revision }) => revision)
  const [oldest, newest] = [Math.min(...revisions), Math.max(...revisions)]
  const bounds = oldest === newest ? { revision: newest } : { before_revision: newest + 1 }
  const query = { ...filter, ...bounds, ...paging }
  const { data } = await call({ method: 'GET', path, query }, options)
  return data.filter(({ revision }) => revision >= oldest)
}

/** The changes to show of a group. Its sample stands in until the first page has been read. */
export function useParts(source: AuditSource, group: EntryGroup): Parts {
  const count = countOf(group.entries)
  const isSample = count > group.entries.length
  const { data, hasNextPage, fetchNextPage } = useInfiniteQuery({
    queryKey: ['audit parts', source, group.revision, count],
    queryFn: ({ pageParam: page, signal }) =>
      readParts(source, group, { page, size: SHOWN_PER_PAGE }, { signal }),
    initialPageParam: 1,
    getNextPageParam: (_, { length }) => (length * SHOWN_PER_PAGE < count ? length + 1 : undefined),
    enabled: isSample,
  })
  const known = isSample ? group.entries.toReversed() : group.entries
  return {
    parts: data?.pages.flat() ?? known.slice(0, SHOWN_PER_PAGE),
    loadMore: hasNextPage ? () => void fetchNextPage() : undefined,
  }
}

/** The group with all its changes in place of the sample. */
export async function readWholeGroup(source: AuditSource, group: EntryGroup): Promise<EntryGroup> {
  const parts: Entry[] = []
  for (let page = 1; parts.length === (page - 1) * PAGE_SIZE_MAX; page++)
    parts.push(...(await readParts(source, group, { page, size: PAGE_SIZE_MAX })))
  return { ...group, entries: parts.reverse() }
}
