// Reads an object for its edit form, if the API gives its revision only in the ETag.
import { useQuery } from '@tanstack/react-query'
import { callWithRevision } from '../api/call'
import type { Path, Read } from '../api/request'
import type { Answer } from '../api/types'
import { isMissing } from './useData'

/** @returns undefined while loading, and null if the object does not exist */
export function useItemToEdit<P extends Path<'GET'>>(
  read: Read<P>,
): (Answer<'GET', P> & { readonly revision: number }) | null | undefined {
  const { data, error } = useQuery({
    queryKey: ['to edit', read],
    queryFn: ({ signal }) => callWithRevision<P>(read, { signal }),
    // The form keeps the values that it opens with, so they must not come from an earlier visit.
    gcTime: 0,
  })
  return isMissing(error) ? null : data
}
