// State shared by all requests: dependencies, options, fixed headers, metrics.

import type { Log } from '../lib/index.js'
import type { ClusterFacts, RaftView, Service, ServiceClock } from '../service/index.js'
import { BackupKey } from './access/backup-key.js'
import { type Cors, corsOf } from './access/cors.js'
import { TrustedProxies } from './access/trusted-proxies.js'
import { publicPathOf } from './answer/public-path.js'
import { apiHeaders, pageHeaders } from './answer/security-headers.js'
import { StablePagination } from './lists/stable-pagination.js'
import type { HttpMetrics } from './metrics.js'
import type { HttpOptions } from './options.js'
import type { HttpDependencies, ListenDependencies, ReadinessCheck, TestSender } from './ports.js'

type AppParts = {
  readonly metrics: HttpMetrics
  readonly connections: { readonly draining: boolean }
}

export class App {
  readonly service: Service
  readonly raft: RaftView
  readonly cluster: ClusterFacts
  readonly checks: readonly ReadinessCheck[]
  /** Sends test webhooks and test mails. */
  readonly testSender: TestSender
  readonly log: Log
  readonly clock: ServiceClock
  readonly version: string
  readonly metrics: HttpMetrics
  /** The Prometheus registry. */
  readonly registry: ListenDependencies['registry']
  readonly startedMs: number
  /** Headers sent with every response, as a flat name/value list. */
  readonly fixedHeaders: readonly string[]
  /** Like `fixedHeaders`, for HTML pages, which must be allowed to run scripts. */
  readonly fixedPageHeaders: readonly string[]
  /** null if no cross-origin requests are allowed. */
  readonly cors: Cors | null
  /** null if no proxy is trusted. */
  readonly proxies: TrustedProxies | null
  /** Path prefix when served under a subpath by a proxy; usually empty. */
  readonly publicPath: string
  /** Value of the IPAM-Leader header: the leader's node id, or '0' if unknown. */
  leaderHeaderValue: string
  /** Remembers the pages sent to each client, so that paging stays stable while a list changes. */
  readonly stablePagination = new StablePagination()
  /** Number of import files being parsed right now. */
  importsBeingParsed = 0
  /** Number of files being written right now, each in a child process. */
  readonly filesBeingWritten = { PDF: 0, workbook: 0 }
  /** Number of lists being streamed. */
  streamingListCount = 0
  /** Only one backup runs at a time, as each makes an on-disk copy of the state. */
  backupUnderWay = false
  readonly backupKey = new BackupKey()
  readonly #connections: AppParts['connections']

  constructor(
    readonly options: HttpOptions,
    listenDependencies: ListenDependencies,
    dependencies: HttpDependencies,
    { metrics, connections }: AppParts,
  ) {
    this.service = dependencies.service
    this.raft = this.service.raft
    this.cluster = this.service.cluster
    this.checks = dependencies.checks
    this.testSender = dependencies.testSender
    this.log = listenDependencies.log
    this.clock = listenDependencies.clock
    this.version = listenDependencies.version
    this.registry = listenDependencies.registry
    this.metrics = metrics
    this.#connections = connections
    this.startedMs = this.clock.monotonicMs()
    const { corsOrigins, trustedProxies } = options
    this.proxies = trustedProxies.length === 0 ? null : new TrustedProxies(trustedProxies)
    this.cors = corsOf(corsOrigins)
    const nodeHeaders = ['IPAM-Node', String(this.cluster.nodeId)]
    if (this.cors !== null) nodeHeaders.push('Vary', 'Origin')
    this.publicPath = publicPathOf(options.publicUrl)
    this.fixedHeaders = [...nodeHeaders, ...apiHeaders()]
    this.fixedPageHeaders = [...nodeHeaders, ...pageHeaders()]
    this.leaderHeaderValue = String(this.raft.status().leaderId)
  }

  /** True during shutdown. */
  get draining(): boolean {
    return this.#connections.draining
  }

  /** Cluster time, which governs token expiry. */
  nowMs(): number {
    return this.service.nowMs()
  }

  /** The cluster's command version, as far as this node has applied the log. */
  commandVersion(): number {
    return this.service.nodeView.reads.cluster()?.commandVersion ?? 1
  }

  /** Every readiness check, the HTTP server's own first; `why` is null if it passes. */
  readiness(): { readonly name: string; readonly why: string | null }[] {
    const draining = this.draining ? 'the server is closing' : null
    return [
      { name: 'serving', why: draining },
      ...this.checks.map(({ name, check }) => ({ name, why: check() })),
    ]
  }

  /** The first failing check as `name: why`, or null when this node may get requests. */
  notReadyReason(): string | null {
    const failed = this.readiness().find(({ why }) => why !== null)
    return failed === undefined ? null : `${failed.name}: ${failed.why}`
  }
}
