// The limits and habits of the HTTP server; config fills them.
import { tmpdir } from 'node:os'
import { ACCESS_TTL_SECONDS } from '../auth/index.js'
import type { Allowance } from './limits/rule.js'
import type { ReadAheadOptions } from './lists/read-ahead.js'

export type ListenAddress = {
  readonly host: string
  /** 0 = any free port. */
  readonly port: number
}

/** The longest page that may be asked for; part of the OpenAPI document, and so no option. */
export const PAGE_LIMIT_MAX = 1000

/** A login that fails is counted on all nodes. */
export type LoginLimits = {
  /** Failures for one name from one address within `windowMs`; then 429. */
  readonly failuresMax: number
  readonly windowMs: number
  /** Failures of one account in a row, from any address; then it is locked. */
  readonly lockAfter: number
  readonly lockMs: number
}

/** Requests of one user, or of one address that shows no good token, to /ipam. */
export type IpamLimits = {
  readonly perMinute: number
  /** Of these, the dashboard. */
  readonly dashboardPerMinute: number
  readonly reservationsPerHour: number
  readonly sharesPerHour: number
  readonly rulesPerHour: number
  readonly webhooksPerHour: number
  /** Of these, operations on many resources. */
  readonly bulkPerHour: number
  /** Of these, reads that need a sign-in. */
  readonly queriesPerHour: number
}

/** Counted by this node alone, in memory. */
export type LimitOptions = {
  /** false: nothing is limited but failed logins. */
  readonly enabled: boolean
  /** Requests of one client to the office surface. */
  readonly api: Allowance
  /** Of these, searches. */
  readonly search: Allowance
  /** Of these, exports. */
  readonly download: Allowance
  readonly ipam: IpamLimits
  /** How long a request to `/api` waits for its turn before 429. */
  readonly waitMs: number
  readonly waitersMax: number
  /** Clients remembered under each limit; the oldest go. */
  readonly keysMax: number
}

export type ReportOptions = {
  /** Font for what the built-in ones lack; null: the first well-known one found. */
  readonly fontPath: string | null
  /** PDFs made at one time, each in a thread of its own. */
  readonly pdfsMax: number
  /** Rows of a PDF; further ones are left out, and it says so. */
  readonly pdfRowsMax: number
}

/** PEM texts, read again for each connection. `ca`: only clients with a certificate that it has signed are served. */
export type HttpTls = { readonly cert: string; readonly key: string; readonly ca: string | null }

export type HttpOptions = {
  readonly listen: readonly ListenAddress[]
  /** null: plain HTTP. */
  readonly tls: HttpTls | null
  /** `required`: all but health and documentation needs a token. */
  readonly auth: 'open' | 'required'
  /** Language of `/api` when the client asks for none that we have. */
  readonly locale: 'en' | 'zh'
  readonly login: LoginLimits
  readonly limits: LimitOptions
  /** Origins whose pages may use this server from browsers; `*` = every one; empty = only its own. */
  readonly corsOrigins: readonly string[]
  /** Names under which clients reach this server, beside `publicUrl`'s. */
  readonly hosts: readonly string[]
  /** As https://ipam.example.com; null: taken from each request. */
  readonly publicUrl: string | null
  /** Proxies whose X-Forwarded-For is believed. */
  readonly trustedProxies: readonly string[]
  /** How long an access token holds. */
  readonly accessTtlSeconds: number
  /** How long after its start a node asks the leader before it accepts a token at level none. */
  readonly tokenNewsMs: number
  readonly bodyBytesMax: number
  readonly headerBytesMax: number
  /** A request with more is refused. */
  readonly headersMax: number
  /** Further ones are closed at once. */
  readonly connectionsMax: number
  /** An idle connection is kept that long for the client's next request. */
  readonly keepAliveMs: number
  /** The whole head of a request must have arrived within it. */
  readonly headersTimeoutMs: number
  /** The whole request, body included, must have arrived within it. */
  readonly requestTimeoutMs: number
  /** A connection without traffic for this long is cut; longer than any request may take. */
  readonly stallMs: number
  /** How long `close` waits for requests begun before it cuts them. */
  readonly closeTimeoutMs: number
  /** How long an outcome is waited for when the client does not say (Request-Timeout). */
  readonly outcomeTimeoutMs: number
  /** Entries in a page when only a cursor is given. */
  readonly pageLimit: number
  /** A client that reads nothing of a long answer for this long is cut. */
  readonly answerStallMs: number
  readonly readAhead: ReadAheadOptions
  /** Lists streamed at one time. */
  readonly listsMax: number
  readonly reports: ReportOptions
  readonly watchersMax: number
  readonly watchHeartbeatMs: number
  /** A watcher that reads nothing for this long is dropped. */
  readonly watchStallMs: number
}

export const defaultHttpOptions: HttpOptions = {
  listen: [{ host: '127.0.0.1', port: 8080 }],
  auth: 'open',
  locale: 'en',
  login: { failuresMax: 5, windowMs: 60_000, lockAfter: 10, lockMs: 15 * 60_000 },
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
  corsOrigins: [],
  hosts: [],
  trustedProxies: [],
  publicUrl: null,
  tls: null,
  accessTtlSeconds: ACCESS_TTL_SECONDS,
  tokenNewsMs: 5_000,
  bodyBytesMax: 1024 * 1024,
  headerBytesMax: 16 * 1024,
  headersMax: 100,
  connectionsMax: 20_000,
  keepAliveMs: 75_000,
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  stallMs: 330_000,
  closeTimeoutMs: 10_000,
  outcomeTimeoutMs: 10_000,
  pageLimit: 100,
  // The kernel asks for more when a third of its buffer is free; at 20 kB/s that takes a minute.
  answerStallMs: 120_000,
  readAhead: { aheadAfterMs: 10_000, directory: tmpdir() },
  listsMax: 32,
  reports: { fontPath: null, pdfsMax: 2, pdfRowsMax: 10_000 },
  watchersMax: 1000,
  watchHeartbeatMs: 15_000,
  watchStallMs: 30_000,
}
