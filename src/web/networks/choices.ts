// What a network's forms choose from.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import type { Api } from '../api/types'
import { liveQueryKey, useData } from '../parts/useData'
import { networkTreeKey } from './tree-query'

export type Vlan = Pick<Api.NumberClaim, 'id' | 'value' | 'name' | 'pool_name'>

export const useVrfs = (): readonly Api.Vrf[] =>
  useData<Api.Vrf[]>([...networkTreeKey, 'vrfs'], 'api/v1/vrfs') ?? []

export const useKnownLabels = (): Api.NetworkLabels | undefined =>
  useData(liveQueryKey('network labels'), 'api/v1/networks/labels')

/** The VLANs of all pools. */
export function useVlans(): readonly Vlan[] {
  const { data = [] } = useQuery({
    queryKey: [...networkTreeKey, 'vlans'],
    staleTime: 0,
    queryFn: async ({ signal }) => {
      const get = <T>(path: string) =>
        call<T>('GET', `api/v1/number-pools${path}`, undefined, { signal })
      const vlans: Vlan[] = []
      for (const { name } of await get<Api.NumberPool[]>('?kind=vlan'))
        vlans.push(...(await get<Vlan[]>(`/${encodeURIComponent(name)}/allocations`)))
      return vlans
    },
  })
  return data
}
