// CORS: which other origins may call this server from a browser. Cookies are never allowed; a cross-origin page sends a
// token like any other client.
import type { Call } from '../call.js'
import { answerHeaders } from '../header-table.js'

const ANY = '*'
const PREFLIGHT_SECONDS = '3600'

/** Request headers that we read, and those that browser libraries add. */
const ALLOWED_HEADERS = [
  'Authorization',
  'Content-Type',
  'Idempotency-Key',
  'If-Match',
  'If-None-Match',
  'IPAM-Action-Id',
  'Last-Event-ID',
  'Prefer',
  'Request-Timeout',
  'X-Request-Id',
  'X-Total-Count',
  'X-Total-Is-Minimum',
  'Cache-Control',
  'X-Requested-With',
].join(', ')
const EXPOSED_HEADERS = ['Allow', ...Object.keys(answerHeaders)].join(', ')

/** @returns null if no cross-origin requests are allowed */
export function corsOf(origins: readonly string[]): Cors | null {
  return origins.length === 0 ? null : new Cors(origins)
}

export class Cors {
  readonly #origins: ReadonlySet<string>

  /** @param origins as sent in the Origin header; `*` = any */
  constructor(origins: readonly string[]) {
    this.#origins = new Set(origins)
  }

  allows(origin: string | undefined): boolean {
    if (origin === undefined) return false
    return this.#origins.has(ANY) || this.#origins.has(origin)
  }

  /** Adds the CORS headers. Called for every request, so that an allowed origin can also read errors. */
  addHeadersTo(call: Call): void {
    const headers = this.headersFor(call.request.headers.origin)
    if (headers.length > 0) call.addHeaders(...headers)
  }

  /** A flat name/value list; empty if the origin is not allowed. */
  headersFor(origin: string | undefined): readonly string[] {
    if (origin === undefined || !this.allows(origin)) return []
    const allowedOrigin = this.#origins.has(ANY) ? ANY : origin
    return [
      'Access-Control-Allow-Origin',
      allowedOrigin,
      'Access-Control-Expose-Headers',
      EXPOSED_HEADERS,
    ]
  }

  /** Extra headers for a preflight response. @param methods the methods the path supports */
  preflight({ request: { headers } }: Call, methods: readonly string[]): readonly string[] {
    if (headers['access-control-request-method'] === undefined || !this.allows(headers.origin))
      return []
    return [
      'Access-Control-Allow-Methods',
      methods.join(', '),
      'Access-Control-Allow-Headers',
      ALLOWED_HEADERS,
      'Access-Control-Max-Age',
      PREFLIGHT_SECONDS,
    ]
  }
}
