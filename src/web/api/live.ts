// Subscribes to the change feed and refetches the affected queries.

import { queryClient } from './client'
import { CoalescedTask } from './coalesced-task'
import { feedStartRevision } from './first-revision'
import { linkTo } from './request'
import type { Change } from './types'

const BATCH_MS = 300
/** The network tree is one large response, so its counts may lag this long when only addresses change. */
const TREE_DELAY_MS = 5_000
const RECONNECT_MS = { first: 1_000, max: 30_000 }
const HIGHLIGHTED_MAX = 50

/** @returns a function that unsubscribes */
export function subscribeToChanges(): () => void {
  const url = linkTo({ path: '/api/v1/watch' })
  url.protocol = url.protocol.replace('http', 'ws')
  const networks = new Set<string>()
  const addresses = new Set<string>()
  let socket: WebSocket | undefined
  // Without a revision to start from, changes may be missed, so everything is refetched on connecting.
  const startRevision = feedStartRevision()
  if (startRevision !== undefined) url.searchParams.set('from', String(startRevision))
  let [timer, reconnectMs, needsRefetch] = [0, RECONNECT_MS.first, startRevision === undefined]

  const refresh = new CoalescedTask(async () => {
    const [staleNetworks, changedAddresses] = [[...networks], [...addresses]]
    networks.clear()
    addresses.clear()
    await Promise.all([
      queryClient.invalidateQueries({ queryKey: ['history'] }),
      ...staleNetworks.map(id => queryClient.invalidateQueries({ queryKey: ['addresses', id] })),
    ])
    changedAddresses.slice(0, HIGHLIGHTED_MAX).forEach(highlight)
  })
  const refreshTree = new CoalescedTask(() =>
    queryClient.invalidateQueries({ queryKey: ['networks'] }),
  )
  const refreshDns = new CoalescedTask(async () => {
    await queryClient.invalidateQueries({ queryKey: ['records'] })
    // They show their full names.
    await queryClient.invalidateQueries({ queryKey: ['addresses'] })
  })

  const onChange = ({ action, before, after }: Change): void => {
    for (const entity of [before, after]) {
      if (typeof entity?.network_id === 'string') networks.add(entity.network_id)
      if (typeof entity?.ip === 'string') addresses.add(entity.ip)
    }
    if (/^(zone|record)_/.test(action)) refreshDns.schedule(BATCH_MS)
    refresh.schedule(BATCH_MS)
    refreshTree.schedule(/^(network|vrf)_/.test(action) ? BATCH_MS : TREE_DELAY_MS)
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
    refreshTree.stop()
    refreshDns.stop()
  }
}

/** Briefly highlights the address's cell with a ring. */
function highlight(ip: string): void {
  if (matchMedia('(prefers-reduced-motion: reduce)').matches) return
  const ring = [{ boxShadow: '0 0 0 3px var(--ink)' }, { boxShadow: '0 0 0 3px transparent' }]
  document.querySelector(`.cell[aria-label^="${ip} "]`)?.animate(ring, 1600)
}
