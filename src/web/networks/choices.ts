import { isAddressChange, refreshWhen } from '../api/refresh-rules'
import type { Query } from '../api/request'
import { grantsAt } from '../api/rights'
import { hasPermission, useSession } from '../api/session'
import type { Api, Scope } from '../api/types'
import { liveQueryKey, useData, usePart } from '../parts/useData'
import { networkTreeKey } from './tree/tree-query'

export type Vlan = Pick<Api.NumberClaim, 'id' | 'value' | 'name' | 'pool_name' | 'networks'>

const vlansKey = liveQueryKey('vlan choices')
refreshWhen(vlansKey, change => !isAddressChange(change) && 'by-size')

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

export const useVlans = (query: Query<'GET', '/api/v1/vlans'>, isEnabled = true): readonly Vlan[] =>
  usePart(vlansKey, { path: '/api/v1/vlans', query: { ...query, bare: false } }, isEnabled)
    ?.vlans ?? []
