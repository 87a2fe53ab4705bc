// A network's ranges: named parts of it that hand out addresses of their own.

import { useMemo } from 'react'
import { Action } from '../../api/action'
import { call } from '../../api/call'
import type { Request } from '../../api/request'
import type { Allocation, Api } from '../../api/types'
import { useScope } from '../../dhcp/scope'
import { formatAddress, parseAddress } from '../../networks/cidr'
import type { Network } from '../../networks/tree/tree'
import { announce } from '../../parts/announce'
import { useData } from '../../parts/useData'
import type { Edit } from '../../parts/useEdit'
import { formatCount, t } from '../../ui/i18n'
import { showNotice } from '../../ui/Notice'
import { rangeOf, refresh } from '../actions'

/** Consecutive addresses, both ends included. */
export type Span = { readonly first: bigint; readonly last: bigint }
export type NamedRange = Span & {
  readonly record: Api.Range
  /** Whether the network's DHCP scope includes it. */
  readonly isDhcp: boolean
}

export const spanOf = ({ first, last }: Pick<Api.Range, 'first' | 'last'>): Span => ({
  first: parseAddress(first)?.value ?? 0n,
  last: parseAddress(last)?.value ?? 0n,
})

/** In address order. */
export function useRanges(network: Network): readonly NamedRange[] {
  const { id } = network
  const dhcpRangeIds = useScope(network)?.ranges
  const rows = useData(['addresses', id, 'ranges'], {
    path: '/api/v1/ranges',
    query: { network_id: id },
  })
  return useMemo(
    () =>
      (rows ?? [])
        .map(record => ({
          ...spanOf(record),
          record,
          isDhcp: dhcpRangeIds?.includes(record.id) ?? false,
        }))
        .sort((a, b) => Number(a.first - b.first)),
    [rows, dhcpRangeIds],
  )
}

export const nameOfRange = ({ name, first, last }: Api.Range): string => name ?? `${first}–${last}`

/** The range's name, or else what kind of range it is. */
export const labelOfRange = ({ record, isDhcp }: NamedRange): string =>
  record.name ?? t(isDhcp ? 'dhcpRangeLabel' : 'range')

export const fullnessOfRange = ({ used, size }: Api.Range): string =>
  t('usedOfSize', { used: formatCount(used), size: formatCount(size) })

/** Formats a span without repeating the common prefix: "10.64.0.2–9". */
export function formatSpan({ version }: Network, { first, last }: Span): string {
  const from = formatAddress(version, first)
  if (first === last) return from
  const to = formatAddress(version, last)
  const sharedLength = to.lastIndexOf(version === 4 ? '.' : ':') + 1
  const isShared = first >> (version === 4 ? 8n : 16n) === last >> (version === 4 ? 8n : 16n)
  return `${from}–${isShared && sharedLength < to.length ? to.slice(sharedLength) : to}`
}

export async function createRange(
  networkId: string,
  fields: Omit<Api.NewRange, 'network_id'>,
): Promise<void> {
  const action = new Action()
  const range = await call(
    {
      method: 'POST',
      path: '/api/v1/ranges',
      body: { network_id: networkId, ...fields },
    },
    { action },
  )
  announce(action, t('itemCreated', { name: nameOfRange(range) }))
  await refresh(networkId)
}

export async function updateRange(
  { opened: { id }, ifMatch }: Edit<Api.Range>,
  changed: Api.RangePatch,
): Promise<void> {
  const action = new Action()
  const range = await call(
    {
      method: 'PATCH',
      path: '/api/v1/ranges/{id}',
      params: { id },
      body: changed,
    },
    { action, ifMatch },
  )
  announce(action, t('itemSaved', { name: nameOfRange(range) }))
  await refresh(range.network_id)
}

export const rangeDeletionOf = ({ id }: Api.Range): Request<'DELETE', '/api/v1/ranges/{id}'> => ({
  method: 'DELETE',
  path: '/api/v1/ranges/{id}',
  params: { id },
})

export async function deleteRange(range: Api.Range): Promise<void> {
  await call(rangeDeletionOf(range))
  showNotice(t('itemDeleted', { name: nameOfRange(range) }))
  await refresh(range.network_id)
}

export const openingOf = ({
  id,
}: Allocation): Request<'POST', '/api/v1/allocations/{id}/open'> => ({
  method: 'POST',
  path: '/api/v1/allocations/{id}/open',
  params: { id },
})

/** Replaces an allocation of many addresses by a range. */
export async function openRun(run: Allocation): Promise<void> {
  await call(openingOf(run))
  showNotice(t('itemCreated', { name: run.hostname ?? rangeOf(run) }))
  await refresh(run.network_id)
}
