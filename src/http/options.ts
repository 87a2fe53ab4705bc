// HTTP server options and limits, filled in from the configuration.
import { tmpdir } from 'node:os'
import type { KeyedCertificate } from '../lib/index.js'
import type { Allowance } from './limits/rule.js'
import type { ReadAheadOptions } from './lists/read-ahead.js'

export type ListenAddress = {
  readonly host: string
  /** 0 = any free port. */
  readonly port: number
}

/** Maximum page size. Not configurable, as it is part of the OpenAPI document. */
export const PAGE_LIMIT_MAX = 1000

/** Rate limits for /ipam, per user, or per address if there is no valid token. */
export type IpamLimits = {
  readonly perMinute: number
  /** Additional limit for the dashboard. */
  readonly dashboardPerMinute: number
  readonly reservationsPerHour: number
  readonly sharesPerHour: number
  readonly rulesPerHour: number
  readonly webhooksPerHour: number
  /** Additional limit for bulk operations. */
  readonly bulkPerHour: number
  /** Additional limit for reads that require sign-in. */
  readonly queriesPerHour: number
}

/** Rate limits are counted per node, in memory. */
export type LimitOptions = {
  /** If false, only failed logins are limited. */
  readonly enabled: boolean
  /** Per-client limit for all requests to `/api`: `points` requests per window. */
  readonly api: Allowance
  /** Additional limit for searches. */
  readonly search: Allowance
  /** Additional limit for exports. */
  readonly download: Allowance
  readonly ipam: IpamLimits
  /** How long a request to `/api` waits for its turn before 429. */
  readonly waitMs: number
  /** Maximum requests waiting for their turn, across all limits. */
  readonly waitersMax: number
  /** Clients tracked per limit; the oldest are evicted. */
  readonly keysMax: number
}

export type ReportOptions = {
  /** Fallback font for glyphs the built-in fonts lack; null = the first well-known font found. */
  readonly fontPath: string | null
  /** Maximum PDFs generated concurrently, each in its own thread. */
  readonly pdfsMax: number
  /** Maximum rows in a PDF; the rest are omitted, with a notice. */
  readonly pdfRowsMax: number
}

/** PEM strings, reloaded by `renewCertificate`. If `ca` is set, clients must present a certificate signed by it. */
export type HttpTls = {
  readonly cert: string
  readonly key: string
  readonly ca: string | null
  /** The certificate for the name that is reserved for joining, if the node has one of the cluster's CA. */
  readonly joining?: KeyedCertificate
}

export type HttpOptions = {
  readonly listen: readonly ListenAddress[]
  /** null: plain HTTP. */
  readonly tls: HttpTls | null
  /** `required`: every route except health and documentation needs a token. */
  readonly auth: 'open' | 'required'
  /** Nobody chose `open`: it follows from listening on loopback, and so does not hold for strangers behind a proxy. */
  readonly isOpenOnlyLocally: boolean
  /** null if the node has none. */
  readonly dataDirectory: string | null
  /** Webhooks that were made without sign-in go on, though it is required. */
  readonly servesOwnerlessWebhooks: boolean
  /** Language of `/api` if the client requests no supported language. */
  readonly locale: 'en' | 'zh'
  readonly limits: LimitOptions
  /** Where this node answers DNS, such as `127.0.0.1:53`; empty = nowhere. */
  readonly dnsListen: readonly string[]
  /** The interfaces on which this node answers DHCP. */
  readonly dhcpInterfaces: readonly string[]
  /** Origins allowed by CORS; `*` = any; empty = same-origin only. */
  readonly corsOrigins: readonly string[]
  /** Accepted Host names, in addition to that of `publicUrl`. */
  readonly allowedHostNames: readonly string[]
  /** E.g. https://ipam.example.com; null = derived from each request. */
  readonly publicUrl: string | null
  /** Proxies whose X-Forwarded-For is trusted. */
  readonly trustedProxies: readonly string[]
  readonly bodyBytesMax: number
  readonly headerBytesMax: number
  /** Requests with more headers are rejected. */
  readonly headersMax: number
  /** Excess connections are closed immediately. */
  readonly connectionsMax: number
  /** How long an idle keep-alive connection stays open. */
  readonly keepAliveMs: number
  /** Time allowed for receiving a request's headers. */
  readonly headersTimeoutMs: number
  /** Time allowed for receiving a whole request, including the body. */
  readonly requestTimeoutMs: number
  /** Socket inactivity timeout; longer than any request may take. */
  readonly socketIdleTimeoutMs: number
  /** How long `close` waits for in-flight requests before dropping them. */
  readonly closeTimeoutMs: number
  /** How long to wait for the cluster to complete a read or write, if the client sends no Request-Timeout. */
  readonly outcomeTimeoutMs: number
  /** Page size for a request that gives a cursor but no limit. */
  readonly pageLimit: number
  /** A client that stops reading a long response for this long is disconnected. */
  readonly answerStallMs: number
  /** When and where to buffer a long list on disk for a slow client. */
  readonly readAhead: ReadAheadOptions
  /** Maximum lists streamed concurrently. */
  readonly listsMax: number
  readonly reports: ReportOptions
}

export const defaultHttpOptions: HttpOptions = {
  listen: [{ host: '127.0.0.1', port: 8080 }],
  auth: 'open',
  isOpenOnlyLocally: false,
  dataDirectory: null,
  servesOwnerlessWebhooks: false,
  locale: 'en',
  limits: {
    enabled: true,
    api: { points: 10, windowMs: 1000 },
    search: { points: 5, windowMs: 1000 },
    download: { points: 2, windowMs: 60_000 },
    ipam: {
      perMinute: 100,
      dashboardPerMinute: 20,
      reservationsPerHour: 100,
      sharesPerHour: 100,
      rulesPerHour: 50,
      webhooksPerHour: 20,
      bulkPerHour: 10,
      queriesPerHour: 500,
    },
    waitMs: 1000,
    waitersMax: 1000,
    keysMax: 100_000,
  },
  dnsListen: [],
  dhcpInterfaces: [],
  corsOrigins: [],
  allowedHostNames: [],
  trustedProxies: [],
  publicUrl: null,
  tls: null,
  bodyBytesMax: 1024 * 1024,
  headerBytesMax: 16 * 1024,
  headersMax: 100,
  connectionsMax: 20_000,
  keepAliveMs: 75_000,
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  socketIdleTimeoutMs: 330_000,
  closeTimeoutMs: 10_000,
  outcomeTimeoutMs: 10_000,
  pageLimit: 100,
  // Long, because a slow client can look stalled: a socket becomes writable only once a third of its kernel buffer is
  // free, which takes a minute at 20 kB/s.
  answerStallMs: 120_000,
  readAhead: { aheadAfterMs: 10_000, directory: tmpdir() },
  listsMax: 32,
  reports: { fontPath: null, pdfsMax: 2, pdfRowsMax: 10_000 },
}
