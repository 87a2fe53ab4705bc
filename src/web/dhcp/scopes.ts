// The scopes that the user may see, and what the nodes decided about clients.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { call, callPage, hasNoMajority } from '../api/call'
import { queryClient } from '../api/client'
import {
  isAddressChange,
  isDnsChange,
  isNetworkChange,
  isNumberChange,
  networkIdsOf,
  refreshWhen,
} from '../api/refresh-rules'
import type { Query, Request } from '../api/request'
import type { Api } from '../api/types'
import { parseBlock } from '../networks/cidr'
import type { Network } from '../networks/tree/tree'
import { t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'

export type Scope = Api.DhcpScope
export type Decisions = Api.DhcpDecisions
export type Decision = Decisions['decisions'][number]

type Selection = Query<'GET', '/api/v1/dhcp/scopes'>

const scopesKey = ['networks', 'dhcp-scopes']
export const SCOPES_POLL_MS = 15_000
const DECISIONS_POLL_MS = 5_000
export const DECISIONS_MAX = 100

export const NO_MAJORITY = 'no-majority'

/** A scope without a majority. What was read before the loss would go on saying that it is served. */
const stopped = (scope: Scope): Scope => ({
  ...scope,
  served: false,
  served_by: [],
  not_served_code: NO_MAJORITY,
  not_served_reason: t('dhcpHasStopped'),
})

export const asShown = (scope: Scope, hasStopped: boolean): Scope =>
  hasStopped ? stopped(scope) : scope

// Leases in scopes that are not listed can change the ranking. The poll of `useFreshScopes` picks that up.
refreshWhen<readonly Scope[]>(scopesKey, (change, scopes, key) => {
  if (isDnsChange(change) || isNumberChange(change)) return false
  const ids = networkIdsOf(change)
  const isListed = scopes.some(scope => ids.includes(scope.network_id))
  if (isAddressChange(change)) return isListed && 'soon'
  if (isListed || !isNetworkChange(change)) return 'now'
  // Finding the worst scope has a small answer, but makes the node examine many scopes.
  return (key.at(-1) as Selection).worst_in ? 'soon' : 'by-size'
})

/** The selected scopes, the fullest first; undefined while loading. */
export function useScopes(
  query: Selection,
  isEnabled = true,
  isPolled = false,
): readonly Scope[] | undefined {
  const { data: scopes } = useQuery({
    queryKey: [...scopesKey, query],
    queryFn: async ({ signal }) =>
      (await callPage({ path: '/api/v1/dhcp/scopes', query }, { signal })).rows,
    enabled: isEnabled,
    placeholderData: keepPreviousData,
    refetchInterval: ({ state }) => isPolled && Boolean(state.data?.length) && SCOPES_POLL_MS,
  })
  const hasStopped = hasNoMajority.use()
  return useMemo(() => scopes?.map(scope => asShown(scope, hasStopped)), [scopes, hasStopped])
}

/** For pages that stay open: whether a scope is served, unsure or probed changes without an event. */
export const useFreshScopes = (query: Selection, isEnabled = true): readonly Scope[] | undefined =>
  useScopes(query, isEnabled, true)

export const panelOf = ({ network_id: id }: Pick<Scope, 'network_id'>): string =>
  `networks/${id}?dhcp`

/** Positive if the network lies in the scope's, negative if around it; undefined if they are apart. */
export function depthIn(scope: Scope, network: Network): number | undefined {
  const block = network.vrf === 'default' && network.version === 4 && parseBlock(scope.cidr)
  if (!block || block.end <= network.start || network.end <= block.start) return undefined
  return Number(block.end - block.start - (network.end - network.start))
}

/** Whether a scope serves the network's static addresses: its own, or one around it. */
export const useIsUnderScope = (network: Network): boolean =>
  useScopes({ covering: network.id })?.some(scope => (depthIn(scope, network) ?? -1) >= 0) ?? false

/** @param scope null for all */
export const resumptionOf = (scope: Scope | null): Request<'POST', '/api/v1/dhcp/resume'> => ({
  method: 'POST',
  path: '/api/v1/dhcp/resume',
  body: { network_id: scope?.network_id },
})

/** @param scope null for all */
export async function resume(scope: Scope | null): Promise<void> {
  await call(resumptionOf(scope))
  showNotice(scope ? t('dhcpResumed', { cidr: scope.cidr }) : t('dhcpResumedAll'))
  await Promise.all([
    queryClient.invalidateQueries({ queryKey: scopesKey }),
    queryClient.invalidateQueries({ queryKey: ['addresses'] }),
  ])
}

/** Decisions are no changes of the plan, so they are polled. @param filter the API's parameters */
export function useDecisions(filter: Readonly<Record<string, string>>): Decisions | undefined {
  const query = { ...filter, limit: DECISIONS_MAX }
  return useQuery({
    queryKey: ['dhcp-decisions', query],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/dhcp/decisions', query }, { signal }),
    refetchInterval: DECISIONS_POLL_MS,
    staleTime: 0,
  }).data
}
