// A network's DHCP scope: reading it, and the actions on it and on its leases.
import { keepPreviousData, useQuery } from '@tanstack/react-query'
import { useEffect } from 'react'
import { refresh } from '../addresses/actions'
import { type CallOptions, call, hasNoMajority } from '../api/call'
import { queryClient } from '../api/client'
import type { Body, Request } from '../api/request'
import type { Allocation, Api } from '../api/types'
import type { Network } from '../networks/tree/tree'
import { networkTreeKey } from '../networks/tree/tree-query'
import { useNetworkDetails } from '../networks/useCustomValues'
import { type TextKey, t } from '../ui/i18n'
import { showNotice } from '../ui/Notice'
import { asShown, SCOPES_POLL_MS, type Scope } from './scopes'

const REREAD_MS = 30_000

/** A DECLINE is a release, known by its reason. */
export const isDeclined = (values: Readonly<Record<string, unknown>> | null | undefined): boolean =>
  values?.release_reason === 'The DHCP client found the address in use.'

/** Whether a field in an address's history is one of its own DHCP settings, or its further MACs. */
export const isHostField = (name: string): boolean =>
  name.startsWith('dhcp_') || name === 'other_macs'

export const canHaveScope = ({ version, vrf }: Network): boolean =>
  version === 4 && vrf === 'default'

/** null if it has none; undefined while loading. */
export function useScope({ id }: Network): Scope | null | undefined {
  const details = useNetworkDetails(id)
  const { data } = useQuery({
    // Read again when a lease comes or goes, and when the network changes.
    queryKey: ['addresses', id, 'dhcp', details?.revision],
    queryFn: ({ signal }) =>
      call({ method: 'GET', path: '/api/v1/networks/{id}/dhcp', params: { id } }, { signal }),
    enabled: details?.dhcp === true,
    placeholderData: keepPreviousData,
    // Who serves it changes without an event.
    refetchInterval: SCOPES_POLL_MS,
  })
  const hasStopped = hasNoMajority.use()
  const scope = data && asShown(data, hasStopped)
  return details && (details.dhcp ? scope : null)
}

/** A renewal sends no event, so the expiries are read again now and then, and for the lease that is opened. */
export function useRenewals({ id }: Network, openLeaseId: string | undefined): void {
  const isOn = useNetworkDetails(id)?.dhcp
  useEffect(() => {
    const reread = (): void => {
      if (!document.hidden) void queryClient.invalidateQueries({ queryKey: ['addresses', id] })
    }
    if (openLeaseId) reread()
    const timer = isOn ? setInterval(reread, REREAD_MS) : undefined
    return () => clearInterval(timer)
  }, [id, isOn, openLeaseId])
}

export const takeOverKey = ['dhcp-take-over']

/** Read whenever it is shown, but not after every change, as the list may be long. @param network null for all */
export function useTakeOver(network: Network | null): Api.DhcpTakeOver | undefined {
  return useQuery({
    queryKey: [...takeOverKey, network?.id],
    queryFn: ({ signal }) =>
      network
        ? call(
            {
              method: 'GET',
              path: '/api/v1/networks/{id}/dhcp/take-over',
              params: { id: network.id },
            },
            { signal },
          )
        : call({ method: 'GET', path: '/api/v1/dhcp/take-over' }, { signal }),
    staleTime: 0,
    gcTime: 0,
  }).data
}

export type ScopeBody = Body<'PUT', '/api/v1/networks/{id}/dhcp'>

const switchedOnText = (isServed: boolean): TextKey =>
  isServed ? 'dhcpIsOn' : 'dhcpOnButNotServed'

function replacementOf(
  { id }: Network,
  body: ScopeBody,
): Request<'PUT', '/api/v1/networks/{id}/dhcp'> {
  // The form has listed what a take-over leaves behind.
  const query = body.take_over ? { listed: true } : {}
  return { method: 'PUT', path: '/api/v1/networks/{id}/dhcp', params: { id }, query, body }
}

/** Switches DHCP on. */
export async function createScope(
  network: Network,
  body: ScopeBody,
  options: CallOptions,
): Promise<void> {
  const { enabled, served } = await call(replacementOf(network, body), {
    ...options,
    ifMatch: null,
  })
  const text = enabled === false ? 'dhcpSaved' : switchedOnText(served)
  await announce(network, t(text, { cidr: network.cidr }))
}

/** Only a PUT can take over, and it then keeps the settings that are omitted, as a PATCH does. */
export async function changeScope(
  network: Network,
  body: ScopeBody,
  options: CallOptions & { readonly ifMatch: number | null },
): Promise<void> {
  const params = { id: network.id }
  const { take_over: takesOver, ...changes } = body
  if (takesOver) await call(replacementOf(network, body), options)
  else
    await call(
      { method: 'PATCH', path: '/api/v1/networks/{id}/dhcp', params, body: changes },
      options,
    )
  await announce(network, t('dhcpSaved', { cidr: network.cidr }))
}

export const scopeSwitchOf = (
  { id }: Network,
  enabled: boolean,
): Request<'PATCH', '/api/v1/networks/{id}/dhcp'> => ({
  method: 'PATCH',
  path: '/api/v1/networks/{id}/dhcp',
  params: { id },
  body: { enabled },
})

export async function switchScope(
  network: Network,
  { enabled: wasEnabled, revision }: Scope,
): Promise<void> {
  const enabled = !wasEnabled
  const { served } = await call(scopeSwitchOf(network, enabled), { ifMatch: revision })
  await announce(network, t(enabled ? switchedOnText(served) : 'dhcpIsOff', { cidr: network.cidr }))
}

export const scopeDeletionOf = ({
  id,
}: Network): Request<'DELETE', '/api/v1/networks/{id}/dhcp'> => ({
  method: 'DELETE',
  path: '/api/v1/networks/{id}/dhcp',
  params: { id },
})

export async function deleteScope(network: Network): Promise<void> {
  await call(scopeDeletionOf(network))
  await announce(network, t('dhcpScopeDeleted', { cidr: network.cidr }))
}

/** Only the network is read again: the scope follows its revision, and the change feed brings the rest. */
function announce({ id }: Network, text: string): Promise<void> {
  showNotice(text)
  return queryClient.invalidateQueries({ queryKey: [...networkTreeKey, id] })
}

export async function makeStatic({ id, ip, network_id }: Allocation): Promise<void> {
  await call({
    method: 'POST',
    path: '/api/v1/allocations/{id}/make-static',
    params: { id },
  })
  showNotice(t('dhcpMadeStatic', { ip }))
  await refresh(network_id)
}

/** In the largest unit that divides it: "12 hours". */
export function formatLeaseTime(seconds: number): string {
  const units = { day: 86_400, hour: 3600, minute: 60 }
  const [unit, length] = Object.entries(units).find(([, n]) => seconds % n === 0) ?? ['second', 1]
  const style = { style: 'unit', unit, unitDisplay: 'long' } as const
  return (seconds / length).toLocaleString(document.documentElement.lang, style)
}
