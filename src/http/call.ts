// One HTTP request: its route, headers and response, and its `Access` to the service.
import { IncomingMessage, type ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import {
  type Access,
  type Caller,
  type Client,
  type Consistency,
  LINEARIZABLE,
  type View,
} from '../service/index.js'
import { clientAddressOf } from './access/client-address.js'
import type { App } from './app.js'
import type { Endpoint } from './endpoint.js'
import { awaitTurn, countKeptRows } from './memory/budgeted-reads.js'
import { RequestMemory } from './memory/request-memory.js'
import { ClientGone } from './request/body.js'
import { type Language, languageOf } from './request/language.js'
import type { Surface } from './surface.js'

export class Call implements Client {
  readonly access: Access
  readonly startedMs: number
  /** null until a route has matched. */
  endpoint: Endpoint | null = null
  /** Set when the client asked for a WebSocket. */
  upgrade: Upgrade | null = null
  /** Whether the path had the prefix `/dry-run`. */
  isDryRun = false
  /** The consistency a read asks for, from the query parameters `level`, `freshness` and `min_revision`. */
  consistency: Consistency = LINEARIZABLE
  /** Extra response headers, as a flat name/value list. */
  extraHeaders: string[] | null = null
  /**
   * The `vrf` parameter and the body as the client sent them, before CIDRs were replaced by network ids; null if the
   * request names no network by its CIDR. The hash for the Idempotency-Key is computed from these original values.
   */
  inputWithCidrs: { readonly vrf: unknown; readonly body?: unknown } | null = null
  /** Set for a retry whose expiry time has passed since the first attempt. */
  acceptsPastExpiry = false
  /** Set for a large read until it has had its turn. */
  needsTurn = false
  #language: Language | null = null
  #memory: RequestMemory | null = null

  constructor(
    readonly app: App,
    readonly request: RoutedRequest,
    readonly response: ServerResponse,
    /** The API that the path belongs to. */
    readonly surface: Surface,
    readonly requestId: string,
  ) {
    request.call = this
    this.startedMs = request.heldSinceMs ?? app.clock.monotonicMs()
    this.access = app.service.as(this, app.options.outcomeTimeoutMs)
  }

  /** The signed-in user, or null if the request is anonymous or has not been authenticated yet. */
  get caller(): Caller | null {
    return this.access.caller
  }

  /**
   * The data that the caller may see. Get it after `awaitRead`, and do not keep it across an await, because a snapshot
   * may replace the state in the meantime.
   */
  get view(): View {
    return this.access.view
  }

  /** The default timeout, or the one from the Request-Timeout header. */
  get timeoutMs(): number {
    return this.access.timeoutMs
  }

  /** The time that an expiry in this request must come after. */
  get expiryAfterMs(): number {
    return this.acceptsPastExpiry ? 0 : this.app.nowMs()
  }

  get address(): string | null {
    return clientAddressOf(this)
  }

  get userAgent(): string | null {
    return this.request.headers['user-agent'] ?? null
  }

  onGone(listener: (reason: Error) => void): () => void {
    const onClose = () => listener(new ClientGone('The client closed the connection.'))
    if (this.response.destroyed) onClose()
    else this.response.once('close', onClose)
    return () => this.response.off('close', onClose)
  }

  /** The request's part of the memory budget. It is created on first use, so small requests have none. */
  get memory(): RequestMemory {
    this.#memory ??= new RequestMemory(this)
    return this.#memory
  }

  /** Whether the handler may be started again, because it changes nothing and has sent nothing. */
  get isRepeatable(): boolean {
    return this.endpoint?.route.method === 'GET' && !this.response.headersSent
  }

  keepsRows(sample: unknown, count: number): void {
    countKeptRows(this, sample, count)
  }

  /** Gives back the request's memory, except for a response that is still being sent. */
  endHandling(): void {
    this.#memory?.endHandling()
  }

  /** Adds headers to the response, even if it is an error. @param headers a flat name/value list */
  addHeaders(...headers: string[]): void {
    this.extraHeaders = this.extraHeaders === null ? headers : [...this.extraHeaders, ...headers]
  }

  /** A parameter of the path, decoded. */
  param(name: string): string {
    return this.request.params[name] ?? ''
  }

  header(name: string): string | undefined {
    const value = this.request.headers[name]
    return Array.isArray(value) ? value.join(', ') : value
  }

  /** The client's language, for APIs that translate their messages. */
  get language(): Language {
    const { request, app } = this
    this.#language ??= languageOf(request.headers['accept-language'], app.options.locale)
    return this.#language
  }

  /** Waits until this node can serve the requested read level. @throws GatewayError, Refused */
  awaitRead(): Promise<View> {
    const read = this.access.read(this.consistency)
    return this.needsTurn ? read.then(() => awaitTurn(this)) : read
  }

  /** A linearizable read, whatever level was asked for. */
  awaitLinearizableRead(timeoutMs = this.timeoutMs): Promise<View> {
    return this.access.read(LINEARIZABLE, timeoutMs)
  }
}

/** The socket of an upgrade request, and any bytes already received after its headers. */
export type Upgrade = { readonly socket: Duplex; readonly head: Buffer }

/** Our IncomingMessage subclass, with slots for its Call and the params that Express's Router sets. */
export class RoutedRequest extends IncomingMessage {
  call: Call | null = null
  params: Record<string, string> = {}
  // Express's Router sets these too. If it added them, the request would change its hidden class with each one, and
  // Node's stream code would have to handle all those classes.
  baseUrl: string | undefined
  originalUrl: string | undefined
  next: unknown
  route: unknown
  _parsedUrl: unknown
  /** Arrival time, if the request was held while the node was starting. */
  heldSinceMs: number | null = null
}
