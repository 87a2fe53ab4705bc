// HTTP metrics. A `HistogramSeries` is one series of a histogram: the counts for one set of labels. Each route caches its series,
// which avoids a label lookup per request.
import { Counter, Gauge, type Metric, type Registry } from '@prometheus-io/client'
import { FastHistogram, type HistogramSeries } from '../lib/index.js'

const SECONDS_BUCKETS = [
  0.0005, 0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10,
]

/** The histogram series of one route, by HTTP status. */
export type RouteMetrics = Map<number, HistogramSeries>

export class HttpMetrics {
  readonly #requestSeconds: FastHistogram
  readonly #unrouted = new Map<string, HistogramSeries>()
  readonly connections: Gauge
  readonly connectionsDropped: Counter
  readonly watchers: Gauge
  readonly watchersDropped: Counter
  readonly listsCut: Counter
  readonly lastBackupSentTime: Gauge
  readonly rateLimited: Counter<'rule'>

  constructor(registry: Registry) {
    const registers = [registry]
    const seconds = new FastHistogram({
      name: 'http_request_seconds',
      help: 'Time from reading the request headers to handing the response to the operating system.',
      bounds: SECONDS_BUCKETS,
    })
    registry.registerMetric(seconds as unknown as Metric)
    this.#requestSeconds = seconds
    new Counter({
      name: 'http_requests_total',
      help: 'Requests answered, by method, route and status.',
      labelNames: ['method', 'route', 'status'],
      registers,
      collect() {
        this.reset()
        for (const { labels, count } of seconds.tallies) this.inc(labels, count)
      },
    })
    this.connections = new Gauge({
      name: 'http_connections',
      help: 'Open client connections.',
      registers,
    })
    this.connectionsDropped = new Counter({
      name: 'http_connections_dropped_total',
      help: 'Connections closed unanswered because there were too many.',
      registers,
    })
    this.watchers = new Gauge({
      name: 'http_watchers',
      help: 'Open watch streams, of server-sent events and WebSocket.',
      registers,
    })
    this.watchersDropped = new Counter({
      name: 'http_watchers_dropped_total',
      help: 'Watch streams cut because their client read nothing for too long.',
      registers,
    })
    this.rateLimited = new Counter({
      name: 'http_rate_limited_total',
      help: 'Requests refused with 429 because their client sent too many, by rule; failed logins are not among them.',
      labelNames: ['rule'],
      registers,
    })
    this.listsCut = new Counter({
      name: 'http_lists_cut_total',
      help: 'Responses cut because their client stopped reading.',
      registers,
    })
    this.lastBackupSentTime = new Gauge({
      name: 'http_backup_sent_timestamp_seconds',
      help: 'When this process last sent a complete backup; 0 if it never has.',
      registers,
    })
  }

  /** Records a response. @param route the path pattern, never the actual path, to keep label cardinality low */
  recordResponse(
    seriesByStatus: RouteMetrics,
    method: string,
    route: string,
    status: number,
    elapsedMs: number,
  ): void {
    let series = seriesByStatus.get(status)
    if (series === undefined) {
      series = this.#requestSeconds.add({ method, route, status: String(status) })
      seriesByStatus.set(status, series)
    }
    series.observe(elapsedMs / 1000)
  }

  /** Records a request that matched no route. */
  recordUnrouted(method: string, status: number, elapsedMs: number): void {
    const key = `${method} ${status}`
    let series = this.#unrouted.get(key)
    if (series === undefined) {
      series = this.#requestSeconds.add({ method, route: 'none', status: String(status) })
      this.#unrouted.set(key, series)
    }
    series.observe(elapsedMs / 1000)
  }
}
