// Queries for the overview: days until networks are full, upcoming expiries, and MAC address conflicts.
// The `NetworkTreeData` holds all networks as trees, and a `TreeNode` is one network in it.

import { useQuery } from '@tanstack/react-query'
import { useMemo } from 'react'
import { call, callPage } from '../api/call'
import { now } from '../api/clock'
import type { Allocation, Api } from '../api/types'
import type { NetworkTreeData, TreeNode } from '../networks/tree'
import { useNetworkTree } from '../networks/tree-query'
import { isNearlyFull } from '../networks/usage-bar'
import { liveQueryKey, useWholeList } from '../parts/useData'

/** The most forecasts the node returns per request. */
const FORECASTS_MAX = 100
const ROWS_MAX = 100
const ALERTS_PER_PAGE = 1000
const DAY_MS = 86_400_000
const SOON_DAYS = 3

/** The first rows of a list; `next` is null if there are no more. */
export type Page<Row> = { readonly rows: readonly Row[]; readonly next: object | null }

/** A nearly full network and the forecast days until it is full. */
export type NearlyFullNetwork = { readonly branch: TreeNode; readonly daysLeft: number | null }

/** Nearly full networks, most urgent first: by days until full, then by free addresses. */
export function useNearlyFullNetworks(): readonly NearlyFullNetwork[] | undefined {
  const forest = useNetworkTree()
  const alerts = useWholeList(liveQueryKey('alerts'), {
    path: '/api/v1/alerts',
    query: { limit: ALERTS_PER_PAGE },
  })
  const full = useMemo(() => forest && alerts && nearlyFull(forest, alerts), [forest, alerts])
  const ids = (full ?? []).slice(0, FORECASTS_MAX).map(({ network }) => network.id)
  const { data: forecasts } = useQuery({
    // Keys that start with 'history' are refetched after every change.
    queryKey: ['history', 'forecast', ids],
    queryFn: ({ signal }) =>
      call(
        { method: 'GET', path: '/api/v1/networks/forecast', query: { ids: ids.join(',') } },
        { signal },
      ),
    enabled: ids.length > 0,
    placeholderData: before => before,
  })
  return useMemo(() => {
    const days = new Map(forecasts?.map(({ network_id: id, days_left }) => [id, days_left]))
    return full
      ?.map(branch => ({ branch, daysLeft: days.get(branch.network.id) ?? null }))
      .sort(
        (a, b) =>
          (a.daysLeft ?? Infinity) - (b.daysLeft ?? Infinity) || freeCount(a) - freeCount(b),
      )
  }, [full, forecasts])
}

const freeCount = ({ branch }: NearlyFullNetwork): number => branch.network.free

/** Also those that the node raised an alert for, whose threshold is a setting. */
function nearlyFull({ byId }: NetworkTreeData, alerts: readonly Api.VrfAlert[]): TreeNode[] {
  const alerted = new Set(
    alerts
      .filter(({ kind }) => kind === 'full' || kind === 'utilization')
      .map(each => each.network_id),
  )
  return [...byId.values()]
    .filter(branch => isNearlyFull(branch) || alerted.has(branch.network.id))
    .sort((a, b) => a.network.free - b.network.free)
}

/** The overview is about networks, so what lies outside all of them counts nowhere. */
function insideNetworks<T extends ExpiringItem>({ rows, next }: Page<T>): Page<T> {
  return { rows: rows.filter(({ outside }) => !outside), next }
}

/** The row count, or "100+" if there are more pages. */
export const countOf = ({ rows, next }: Page<unknown>): number | string =>
  next === null ? rows.length : `${rows.length}+`

/** Addresses that were seen with more than one MAC address; undefined while loading. */
export function useConflicts(): Page<Allocation> | undefined {
  return useQuery({
    // Shares the 'ending' prefix with the expiry lists, so that it is refetched with them.
    queryKey: ['ending', 'conflicts'],
    queryFn: ({ signal }) =>
      callPage(
        { path: '/api/v1/allocations', query: { conflict: true, limit: ROWS_MAX } },
        { signal },
      ),
    select: insideNetworks<Allocation>,
  }).data
}

/** A lease or reservation that expires within three days. */
export type ExpiringItem = Pick<Api.Reservation, 'id' | 'ip' | 'network_id' | 'expires_at'> &
  Pick<Allocation, 'outside'>

type Expiring = { readonly allocations: Allocation; readonly reservations: Api.Reservation }

const soonest = () =>
  ({
    sort: 'expires_at',
    expires_before: new Date(now() + SOON_DAYS * DAY_MS).toISOString(),
    limit: ROWS_MAX,
  }) as const

const readExpiring: {
  [Resource in keyof Expiring]: (signal: AbortSignal) => Promise<Page<Expiring[Resource]>>
} = {
  allocations: signal => callPage({ path: '/api/v1/allocations', query: soonest() }, { signal }),
  reservations: signal => callPage({ path: '/api/v1/reservations', query: soonest() }, { signal }),
}

/** The leases or reservations that expire soonest; undefined while loading. */
export function useExpiringSoon<Resource extends keyof Expiring>(
  resource: Resource,
): Page<Expiring[Resource]> | undefined {
  return useQuery({
    queryKey: ['ending', resource],
    queryFn: ({ signal }) => readExpiring[resource](signal),
    select: insideNetworks<Expiring[Resource]>,
  }).data
}
