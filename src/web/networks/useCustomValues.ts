import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Api, CustomValues } from '../api/types'
import { networkTreeKey } from './tree/tree-query'

const noValues: CustomValues = {}

/** Fetches a network with the fields that the tree response omits; undefined while loading. */
export function useNetworkDetails(id: string): Api.Network | undefined {
  return useQuery({
    queryKey: [...networkTreeKey, id],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/networks/{id}', params: { id } }, { signal }),
  }).data
}

export function useCustomValues(id: string): CustomValues | undefined {
  const network = useNetworkDetails(id)
  return network && (network.custom_fields ?? noValues)
}
