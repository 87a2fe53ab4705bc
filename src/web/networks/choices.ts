// What a network's forms choose from.
import { useQuery } from '@tanstack/react-query'
import { call } from '../api/call'
import { grantsAt } from '../api/rights'
import { hasPermission, useSession } from '../api/session'
import type { Api, Scope } from '../api/types'
import { liveQueryKey, useData } from '../parts/useData'
import { networkTreeKey } from './tree-query'

export type Vlan = Pick<Api.NumberClaim, 'id' | 'value' | 'name' | 'pool_name'>

export const useVrfs = (): readonly Api.Vrf[] =>
  useData([...networkTreeKey, 'vrfs'], { path: '/api/v1/vrfs' }) ?? []

/** Where the user may create networks. By role, that is one scope without a VRF. */
export function useCreationScopes(): readonly Scope[] {
  const session = useSession()
  if (hasPermission(session, 'update')) return [{}]
  return grantsAt(session, 'manage').flatMap(({ scope }) => (scope.vrf ? [scope] : []))
}

/** The VRFs in which the user may create networks. */
export function useManagedVrfs(): readonly Api.Vrf[] {
  const scopes = useCreationScopes()
  return useVrfs().filter(({ name }) => scopes.some(({ vrf = name }) => vrf === name))
}

export const useKnownLabels = (): Api.NetworkLabels | undefined =>
  useData(liveQueryKey('network labels'), { path: '/api/v1/networks/labels' })

/** The VLANs of all pools. */
export function useVlans(): readonly Vlan[] {
  const { data = [] } = useQuery({
    queryKey: [...networkTreeKey, 'vlans'],
    staleTime: 0,
    queryFn: async ({ signal }) => {
      const pools = await call(
        { method: 'GET', path: '/api/v1/number-pools', query: { kind: 'vlan' } },
        { signal },
      )
      const path = '/api/v1/number-pools/{name}/allocations'
      const vlans: Vlan[] = []
      for (const { name } of pools)
        vlans.push(...(await call({ method: 'GET', path, params: { name } }, { signal })))
      return vlans
    },
  })
  return data
}
