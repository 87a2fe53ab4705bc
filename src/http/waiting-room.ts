// Holds requests while the node is listening but still starting. Each waits up to its own timeout; health probes and
// the manual are answered immediately.
import type { ServerResponse } from 'node:http'
import { corsOf } from './access/cors.js'
import { ApiError } from './answer/api-error.js'
import { apiHeaders, pageHeaders } from './answer/security-headers.js'
import type { Call, RoutedRequest } from './call.js'
import { originForm } from './dispatcher.js'
import type { Handler } from './listener.js'
import type { HttpOptions } from './options.js'
import type { ListenDependencies } from './ports.js'
import { languageOf } from './request/language.js'
import { requestIdOf, timeoutMsOf } from './request/request-headers.js'
import type { EarlyAnswer, PageAnswer, Starting } from './route.js'
import type { Surfaces } from './surfaces.js'

/** Maximum held requests. The connection limit is not enough, as clients may pipeline requests. */
const HELD_MAX = 20_000
const JSON_TYPE = 'application/json; charset=utf-8'

type HeldRequest = {
  readonly request: RoutedRequest
  readonly response: ServerResponse
  /** Passed on to the handler, which runs it on the call before routing. */
  readonly prepare: ((call: Call) => void) | undefined
  readonly remove: () => void
}

export class WaitingRoom {
  readonly #held = new Set<HeldRequest>()
  readonly #cors
  readonly #fixedHeaders: readonly string[]
  readonly #startedMs: number
  /** Why the node will never serve; null while requests may wait for it. */
  #refusal: string | null = null

  constructor(
    readonly options: HttpOptions,
    readonly listenDependencies: ListenDependencies,
    readonly surfaces: Surfaces,
    /** The IPAM-* headers, as a flat name/value list. */
    readonly nodeHeaders: () => readonly string[],
  ) {
    this.#cors = corsOf(options.corsOrigins)
    this.#fixedHeaders = apiHeaders()
    this.#startedMs = listenDependencies.clock.monotonicMs()
  }

  readonly hold: Handler = (request, response, prepare) => {
    const { clock, startupWaitReason } = this.listenDependencies
    // `originForm` is the request's path and query.
    const url = originForm(request)
    const route = this.surfaces.whileStarting(request.method ?? '', url)
    if (route?.whileStarting) {
      this.#answer(request, response, route.whileStarting(this.#starting()))
      return
    }
    if (route?.pageWhileStarting) {
      route.pageWhileStarting(url, request.headers['accept-encoding'] ?? '').then(
        page => this.#answer(request, response, page, [...pageHeaders(), ...page.headers]),
        () => this.#refuse(request, response, this.#starting().why),
      )
      return
    }
    if (this.#refusal !== null || this.#held.size >= HELD_MAX) {
      this.#refuse(request, response, this.#refusal ?? startupWaitReason())
      return
    }
    request.heldSinceMs = clock.monotonicMs()
    const cancel = clock.after(this.#timeoutMs(request), () => {
      held.remove()
      this.#refuse(request, response, startupWaitReason())
    })
    const remove = (): void => {
      this.#held.delete(held)
      cancel()
      response.off('close', remove)
    }
    const held: HeldRequest = { request, response, prepare, remove }
    this.#held.add(held)
    response.once('close', remove)
  }

  /** What a probe is told about the starting node. `startupWaitReason` says why it is not serving yet. */
  #starting(): Starting {
    const { clock, node, version, startupWaitReason } = this.listenDependencies
    const uptimeMs = clock.monotonicMs() - this.#startedMs
    const why = this.#refusal ?? startupWaitReason()
    return { why, mode: node.mode, version, uptimeMs, timeMs: clock.wallMs() }
  }

  /** Called once the node has started: serves the held requests in arrival order. */
  release(handler: Handler): void {
    for (const { request, response, prepare } of this.#takeAll())
      handler(request, response, prepare)
  }

  /** Rejects the held requests, and all that come later. */
  refuseAll(why: string): void {
    this.#refusal = why
    for (const { request, response } of this.#takeAll()) this.#refuse(request, response, why)
  }

  #takeAll(): HeldRequest[] {
    const all = [...this.#held]
    for (const held of all) held.remove()
    return all
  }

  /** An invalid timeout is refused later, by the route. */
  #timeoutMs({ headers }: RoutedRequest): number {
    try {
      return timeoutMsOf(headers['request-timeout']) ?? this.options.outcomeTimeoutMs
    } catch {
      return this.options.outcomeTimeoutMs
    }
  }

  #refuse(request: RoutedRequest, response: ServerResponse, why: string): void {
    const { surface } = this.surfaces.forPath(originForm(request))
    const message = `this node is not in service: ${why}. Nothing was changed; try again.`
    // `outcome: 'known'` tells the client that the request had no effect.
    const error = new ApiError(503, 'not-in-service', message, { outcome: 'known' })
    const language = languageOf(request.headers['accept-language'], this.options.locale)
    this.#answer(request, response, { status: 503, body: surface.envelope(error, language) })
  }

  #answer(
    { headers }: RoutedRequest,
    response: ServerResponse,
    { status, body, type = JSON_TYPE }: EarlyAnswer | PageAnswer,
    ownHeaders = this.#fixedHeaders,
  ): void {
    const headerList = [...this.nodeHeaders(), ...ownHeaders, 'Cache-Control', 'no-cache']
    headerList.push('X-Request-Id', requestIdOf(headers['x-request-id']))
    headerList.push(...(this.#cors?.headersFor(headers.origin) ?? []))
    if (status === 503) headerList.push('Retry-After', '1')
    headerList.push('Content-Type', type, 'Content-Length', String(Buffer.byteLength(body)))
    response.writeHead(status, headerList)
    response.end(body)
  }
}
