// The HTTP server. Listens immediately, holds requests while the node starts, then serves them.

import type { AddressInfo } from 'node:net'
import { prepareNetworkTexts } from '../service/index.js'
import { App } from './app.js'
import { createDispatcher } from './dispatcher.js'
import { Limits } from './limits/limits.js'
import { Listener } from './listener.js'
import { registerMemoryMetrics } from './memory/memory-metrics.js'
import { HttpMetrics } from './metrics.js'
import { operationsSurface } from './operations/surface.js'
import type { HttpOptions } from './options.js'
import type { HttpDependencies, ListenDependencies } from './ports.js'
import { mainSurface } from './surfaces/main/surface.js'
import { netboxSurface } from './surfaces/netbox/surface.js'
import { poolsSurface } from './surfaces/pools/surface.js'
import { regionSurface } from './surfaces/region/surface.js'
import { subnetSurface } from './surfaces/subnet/surface.js'
import { Surfaces } from './surfaces.js'
import { WaitingRoom } from './waiting-room.js'

export type HttpServer = {
  /**
   * Resolves once every address is bound; requests are held until `serve`.
   * @returns the bound addresses, in the order of the options
   */
  listen(): Promise<readonly AddressInfo[]>
  /** To be called once, when the node has started. */
  serve(dependencies: HttpDependencies): void
  /** In place of `serve`: requests are no longer held, but get a 503 with this reason. */
  refuse(why: string): void
  /** Call after changing `options.tls`. */
  renewCertificate(): void
  /** Starts draining: `/readyz` fails, and each connection is closed after its next response. */
  drain(): void
  /** Stops accepting, finishes in-flight requests and ends watches; drops what remains after `closeTimeoutMs`. */
  close(): Promise<void>
}

export function createHttpServer(
  options: HttpOptions,
  listenDependencies: ListenDependencies,
): HttpServer {
  const { clock, log, registry, version } = listenDependencies
  const metrics = new HttpMetrics(registry)
  const documentedSurfaces = [mainSurface, poolsSurface, regionSurface, subnetSurface]
  const limits = new Limits(options.limits, { clock, limited: metrics.rateLimited })
  const surfaces = new Surfaces(
    [...documentedSurfaces, netboxSurface, operationsSurface(documentedSurfaces, version, options)],
    limits,
  )
  let app: App | null = null
  let unsubscribe = () => {}
  let closed: Promise<void> | null = null
  const closing = new AbortController()
  const nodeHeaders = () => {
    const node = ['IPAM-Node', String(listenDependencies.node.nodeId)]
    const revision = String(app?.service.nodeView.appliedIndex() ?? 0)
    return [...node, 'IPAM-Leader', app?.leaderHeaderValue ?? '0', 'IPAM-Revision', revision]
  }
  const waitingRoom = new WaitingRoom(options, listenDependencies, surfaces, nodeHeaders)
  const listener = new Listener(options, { clock, log, metrics, nodeHeaders }, waitingRoom.hold)

  async function close(): Promise<void> {
    closing.abort()
    await listener.stopAccepting()
    waitingRoom.refuseAll('it is stopping')
    app?.service.watchHub.close()
    await listener.finish()
    unsubscribe()
  }

  return {
    listen: () => listener.listen(),
    serve(dependencies) {
      const parts = { metrics, connections: listener }
      const startedApp = new App(options, listenDependencies, dependencies, parts)
      app = startedApp
      registerMemoryMetrics(registry, dependencies.service.memory)
      unsubscribe = startedApp.raft.onStatus(status => {
        startedApp.leaderHeaderValue = String(status.leaderId)
      })
      listener.handler = createDispatcher(startedApp, surfaces)
      waitingRoom.release(listener.handler)
      // If this fails, the first search computes the texts itself, and reports the error.
      prepareNetworkTexts(dependencies.service, closing.signal).catch(() => {})
    },
    refuse: why => waitingRoom.refuseAll(why),
    renewCertificate: () => listener.renewCertificate(),
    drain() {
      listener.draining = true
    },
    close() {
      closed ??= close()
      return closed
    },
  }
}
