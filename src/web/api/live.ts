// Subscribes to the change feed and refetches the affected queries.

import type { Query } from '@tanstack/react-query'
import { queryClient } from './client'
import { CoalescedTask } from './coalesced-task'
import { feedStartRevision } from './first-revision'
import { EXAMINED_CHANGES_MAX, isDnsChange, urgencyOf } from './refresh-rules'
import { linkTo } from './request'
import type { Change } from './types'
import { withdrawOutdatedWarnings } from './warnings'

const BATCH_MS = 300
/** Usage figures and large answers may lag this long, so that a stream of changes costs few requests. */
const SOON_MS = 5_000
const RECONNECT_MS = { first: 1_000, max: 30_000 }
const HIGHLIGHTED_MAX = 50

/** @returns a function that unsubscribes */
export function subscribeToChanges(): () => void {
  const url = linkTo({ path: '/api/v1/watch' })
  url.protocol = url.protocol.replace('http', 'ws')
  const networks = new Set<string>()
  const addresses = new Set<string>()
  const changes: Change[] = []
  const dueSoon = new Set<Query>()
  let socket: WebSocket | undefined
  // Without a revision to start from, changes may be missed, so everything is refetched on connecting.
  const startRevision = feedStartRevision()
  if (startRevision !== undefined) url.searchParams.set('from', String(startRevision))
  let [timer, reconnectMs, needsRefetch] = [0, RECONNECT_MS.first, startRevision === undefined]

  const refreshIfAffected = async (query: Query, batch: readonly Change[]): Promise<void> => {
    // An answer that is on its way may have been read before these changes, so it is judged once it has arrived.
    if (query.state.fetchStatus === 'fetching') await query.promise?.catch(() => {})
    const urgency = urgencyOf(query, batch)
    if (urgency === 'now') return refetch(query)
    if (!urgency) return
    query.invalidate()
    dueSoon.add(query)
    refreshSoon.schedule(SOON_MS)
  }
  const refresh = new CoalescedTask(async () => {
    const [staleNetworks, changedAddresses] = [[...networks], [...addresses]]
    const batch = changes.splice(0)
    networks.clear()
    addresses.clear()
    await Promise.all([
      ...liveQueries().map(query => refreshIfAffected(query, batch)),
      ...staleNetworks.map(id => queryClient.invalidateQueries({ queryKey: ['addresses', id] })),
    ])
    changedAddresses.slice(0, HIGHLIGHTED_MAX).forEach(highlight)
  })
  const refreshSoon = new CoalescedTask(async () => {
    const due = [...dueSoon]
    dueSoon.clear()
    await Promise.all(due.map(refetch))
  })
  const refreshDns = new CoalescedTask(async () => {
    await queryClient.invalidateQueries({ queryKey: ['records'] })
    // They show their full names.
    await queryClient.invalidateQueries({ queryKey: ['addresses'] })
  })

  const onChange = (change: Change): void => {
    if (changes.length <= EXAMINED_CHANGES_MAX) changes.push(change)
    for (const entity of [change.before, change.after]) {
      if (typeof entity?.network_id === 'string') networks.add(entity.network_id)
      if (typeof entity?.ip === 'string') addresses.add(entity.ip)
    }
    withdrawOutdatedWarnings(change)
    if (isDnsChange(change)) refreshDns.schedule(BATCH_MS)
    refresh.schedule(BATCH_MS)
  }
  const connect = (): void => {
    socket = new WebSocket(url)
    socket.onopen = () => {
      // Refetch everything visible instead of replaying the missed changes.
      if (needsRefetch) void queryClient.invalidateQueries()
      reconnectMs = RECONNECT_MS.first
    }
    socket.onmessage = ({ data }) => onChange(JSON.parse(data as string))
    socket.onclose = () => {
      needsRefetch = true
      url.search = ''
      // Check that the node is still reachable; any request would do.
      void queryClient.invalidateQueries({ queryKey: ['session'] }, { cancelRefetch: false })
      timer = window.setTimeout(connect, reconnectMs)
      reconnectMs = Math.min(2 * reconnectMs, RECONNECT_MS.max)
    }
  }
  connect()
  return () => {
    if (socket) socket.onclose = null
    socket?.close()
    clearTimeout(timer)
    refresh.stop()
    refreshSoon.stop()
    refreshDns.stop()
  }
}

const liveQueries = (): Query[] =>
  ['history', 'networks'].flatMap(group =>
    queryClient.getQueryCache().findAll({ queryKey: [group] }),
  )

/** A query that no page shows is only marked, and is read again when it is next shown. */
const refetch = (query: Query): Promise<void> =>
  queryClient.invalidateQueries({ predicate: other => other === query })

/** Briefly highlights the address's cell with a ring. */
function highlight(ip: string): void {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
  const ring = [{ boxShadow: '0 0 0 3px var(--ink)' }, { boxShadow: '0 0 0 3px transparent' }]
  document.querySelector(`.cell[aria-label^="${ip} "]`)?.animate(ring, 1600)
}
