// The context of one request: its user, route and time limit, and the revision (Raft log index) of its response.
import { IncomingMessage, type ServerResponse } from 'node:http'
import type { Duplex } from 'node:stream'
import { GatewayError, type ReadContext } from '../gateway/index.js'
import type { Permission } from '../ledger/index.js'
import { type Caller, requireStillAuthorized } from './access/caller.js'
import type { App } from './app.js'
import type { Endpoint } from './endpoint.js'
import { type Language, languageOf } from './request/language.js'
import type { Surface } from './surface.js'

export class Call {
  readonly startedMs: number
  /** null until a route has matched. */
  endpoint: Endpoint | null = null
  /** The signed-in user; null = none, or no token was needed. */
  caller: Caller | null = null
  /** The highest permission that the request needed so far. */
  permission: Permission = 'read'
  /** Value of the IPAM-Revision response header; -1 = the applied index at the time the response is sent. */
  revision = -1
  /** Set when the client asked for a WebSocket. */
  upgrade: Upgrade | null = null
  /** The consistency a read asks for, from the query parameters `level`, `freshness` and `min_revision`. */
  readContext: ReadContext
  /** The default timeout, or the one from the Request-Timeout header. */
  timeoutMs: number
  /** Extra response headers, as a flat name/value list. */
  extraHeaders: string[] | null = null
  #language: Language | null = null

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
    this.timeoutMs = app.options.outcomeTimeoutMs
    this.readContext = app.defaultRead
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

  /**
   * Waits until this node can serve the requested read level. Read the store before the next await.
   * @throws GatewayError, Refused
   */
  async awaitRead(): Promise<void> {
    if (this.caller !== null && this.readContext.level === 'none')
      await this.#awaitLeaderAfterStartup()
    this.revision = await this.app.gateway.read(this.readContext)
    requireStillAuthorized(this)
  }

  /** Waits while the ledger's memory is loaded again after a bug in a rule. */
  async awaitLoaded(): Promise<void> {
    const { timeoutMs } = this
    await this.app.gateway.read({ level: 'none', freshnessMs: null, minRevision: 0, timeoutMs })
  }

  /** A linearizable read, whatever level was asked for. */
  async awaitLinearizableRead(timeoutMs = this.timeoutMs): Promise<void> {
    this.revision = await this.app.gateway.read({ ...this.app.defaultRead, timeoutMs })
    requireStillAuthorized(this)
  }

  /**
   * At read level `none`, users are checked against local state, so that reads work without a quorum. A node that has
   * just started may have missed a deactivation, so it first waits briefly for the leader.
   */
  async #awaitLeaderAfterStartup(): Promise<void> {
    const { clock, options, raft, startedMs } = this.app
    const remainingMs = startedMs + options.startupLeaderWaitMs - clock.monotonicMs()
    if (remainingMs <= 0 || raft.status().leaderHeardMs !== null) return
    try {
      await this.awaitLinearizableRead(Math.min(remainingMs, this.timeoutMs))
    } catch (error) {
      if (!(error instanceof GatewayError)) throw error
    }
  }
}

/** The socket of an upgrade request, and any bytes already received after its headers. */
export type Upgrade = { readonly socket: Duplex; readonly head: Buffer }

/** Our IncomingMessage subclass, with slots for its Call and the params that Express's Router sets. */
export class RoutedRequest extends IncomingMessage {
  call: Call | null = null
  params: Record<string, string> = {}
  /** Arrival time, if the request was held while the node was starting. */
  heldSinceMs: number | null = null
}
