import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Api, CustomValues } from '../api/types'
import { networkTreeKey } from './tree-query'

const noValues: CustomValues = {}

/** Fetches a network's custom field values, which the tree response omits; undefined while loading. */
export function useCustomValues(id: string): CustomValues | undefined {
  const { data } = useQuery({
    queryKey: [...networkTreeKey, id],
    queryFn: ({ signal }) =>
      call<Api.Network>('GET', `api/v1/networks/${id}`, undefined, { signal }),
  })
  return data && (data.custom_fields ?? noValues)
}
