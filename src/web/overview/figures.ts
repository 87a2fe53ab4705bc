// Queries for the overview: days until networks are full, upcoming expiries, and MAC address conflicts.

import { useQuery } from '@tanstack/react-query'
import { call, callPage, type PageOf } from '../api/call'
import { now } from '../api/clock'
import { refreshWhen } from '../api/refresh-rules'
import type { Read } from '../api/request'
import type { Allocation, Api } from '../api/types'
import type { Network, NetworkTreeData } from '../networks/tree/tree'
import { useNetworks, useTreePart } from '../networks/tree/tree-query'
import { addressesLeft, isNearlyFull } from '../networks/usage-bar'
import { liveQueryKey } from '../parts/useData'

/** The most forecasts the node returns per request. */
const FORECASTS_MAX = 100
const ROWS_MAX = 100
const ALERTS_PER_PAGE = 1000
const DAY_MS = 86_400_000
const SOON_DAYS = 3

/** The first rows of a list; `next` is null if there are no more. */
export type Page<Row> = { readonly rows: readonly Row[]; readonly next: object | null }

/** A nearly full network and the forecast days until it is full. */
export type NearlyFullNetwork = { readonly network: Network; readonly daysLeft: number | null }

const alertsKey = liveQueryKey('alerts')
// The leader raises an alert a while after the change that causes it.
refreshWhen(alertsKey, () => 'soon')

const useAlerts = (kind: Api.VrfAlert['kind']): Api.VrfAlert[] | undefined =>
  useQuery({
    queryKey: [...alertsKey, kind],
    queryFn: async ({ signal }) => {
      const alerts: Api.VrfAlert[] = []
      let next: Read<'/api/v1/alerts'> | null = {
        path: '/api/v1/alerts',
        query: { kind, limit: ALERTS_PER_PAGE },
      }
      while (next !== null) {
        const page: PageOf<'/api/v1/alerts'> = await callPage(next, { signal })
        alerts.push(...page.rows)
        next = page.next
      }
      return alerts
    },
  }).data

/** Nearly full networks, most urgent first: by days until full, then by free addresses. */
export function useNearlyFullNetworks(): readonly NearlyFullNetwork[] | undefined {
  const forest = useTreePart({ nearly_full: true })
  // The threshold of alerts is a setting, so they may name further networks.
  const fullAlerts = useAlerts('full')
  const usageAlerts = useAlerts('utilization')
  const alerts = fullAlerts && usageAlerts && [...fullAlerts, ...usageAlerts]
  const alerted = useNetworks(alerts?.map(alert => alert.network_id) ?? [])
  const full = forest && alerts && nearlyFull(forest, alerted)
  const ids = (full ?? []).slice(0, FORECASTS_MAX).map(({ id }) => id)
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
  const days = new Map(forecasts?.map(({ network_id: id, days_left }) => [id, days_left]))
  const daysLeftOf = (network: Network): number | null => {
    if (network.percentOutsideRanges === null) return days.get(network.id) ?? null
    // The forecast covers the whole network, so it says nothing about the space outside ranges.
    return network.freeOutsideRanges === 0 ? 0 : null
  }
  return full
    ?.map(network => ({ network, daysLeft: daysLeftOf(network) }))
    .sort(
      (a, b) => (a.daysLeft ?? Infinity) - (b.daysLeft ?? Infinity) || freeCount(a) - freeCount(b),
    )
}

const freeCount = ({ network }: NearlyFullNetwork): number => addressesLeft(network)

function nearlyFull({ byId }: NetworkTreeData, alerted: ReadonlyMap<string, Network>): Network[] {
  const full = [...byId.values()]
    .filter(isNearlyFull)
    .map(({ network }) => [network.id, network] as const)
  return [...new Map([...full, ...alerted]).values()].sort(
    (a, b) => addressesLeft(a) - addressesLeft(b),
  )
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
