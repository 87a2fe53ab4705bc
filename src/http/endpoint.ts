// Runs one route. It authenticates the caller, applies the rate limits, validates the query and the body, calls the
// route's handler, and sends the response.

import { type TSchema, Type } from '@sinclair/typebox'
import { activities } from '../lib/index.js'
import { authorize } from './access/authorize.js'
import { ApiError } from './answer/api-error.js'
import { sendFailure } from './answer/fail.js'
import { send } from './answer/send.js'
import type { Call } from './call.js'
import { answerUnderDryRunPrefix, DRY_RUN_ANSWER } from './dry-run.js'
import type { RateLimitGate } from './limits/gate.js'
import { admitRead, repeatWithMemory } from './memory/budgeted-reads.js'
import type { RouteMetrics } from './metrics.js'
import { readJson } from './request/body.js'
import { BodyCheck } from './request/body-check.js'
import { needsValue } from './request/empty-filters.js'
import { NetworkCidrs } from './request/network-cidrs.js'
import {
  compileQuery,
  consistencyOf,
  consistencyParameters,
  noQuery,
  type Query,
  type QueryParser,
} from './request/query.js'
import type { Shown } from './request/read-only-fields.js'
import { applyRequestTimeout, beginAction } from './request/request-headers.js'
import { retryWithPastExpiry } from './request/retries.js'
import { SafetyParameters } from './request/safety-parameters.js'
import { type Answer, answerOf, type Route } from './route.js'
import { withFieldWarnings, withWarnings } from './warnings/warnings.js'

export class Endpoint {
  readonly metrics: RouteMetrics = new Map()
  /** The canonical path, as metrics and documentation name it. */
  readonly path: string
  /** Names the route in the log message about a stall. */
  readonly #activity: string
  readonly #parseQuery: QueryParser
  /** null if the route is not a write. */
  readonly #safety: SafetyParameters | null
  readonly #bodyCheck: Pick<BodyCheck, 'validate'> | null
  readonly #cidrs: NetworkCidrs | null
  /** Fields of the body that are secrets. */
  readonly secretFields: readonly string[]

  /**
   * @param gate applies the route's rate limits; null if it has none
   * @param shown fetches the resource as GET shows it, so that an update may send read-only fields back unchanged;
   * null if there is no such GET
   */
  constructor(
    readonly route: Route,
    readonly gate: RateLimitGate | null,
    shown: Shown | null,
  ) {
    this.path = route.paths[0]
    this.#activity = `request ${route.method} ${this.path}`
    this.#cidrs = NetworkCidrs.of(route)
    // A route with a `reader` parses its own query and body. Otherwise they are validated against its schemas.
    const { reader } = route
    if (reader !== undefined) this.#parseQuery = reader.query
    // Open routes, such as probes and pages, accept any query.
    else if (route.permission === 'open') this.#parseQuery = () => noQuery
    else this.#parseQuery = compileQuery(querySchemaOf(route), name => needsValue(route, name))
    this.#safety = SafetyParameters.of(route)
    if (route.body === null) this.#bodyCheck = null
    else if (reader === undefined) this.#bodyCheck = new BodyCheck(route.body, shown)
    else this.#bodyCheck = { validate: async (_call, requestBody) => reader.body(requestBody) }
    this.secretFields = Object.entries(route.body?.properties ?? {})
      .filter(([, property]) => (property as TSchema).writeOnly === true)
      .map(([name]) => name)
  }

  /**
   * Never rejects, because errors are sent as responses. Several steps return null instead of a promise when they have
   * nothing to wait for, so that a typical request skips those awaits.
   */
  async run(call: Call): Promise<void> {
    call.endpoint = this
    call.access.activity = this.#activity
    activities.switchTo(this.#activity)
    try {
      // After a rule has thrown, the ledger reloads its in-memory state and must not be read. Waiting in `awaitRead`
      // would not be enough, because some code reads the ledger without it, for example to authenticate the caller.
      const loading = this.route.permission === 'open' ? null : call.access.whenLoaded()
      if (loading !== null) await loading
      const authorization =
        this.gate === null
          ? this.#authorize(call)
          : this.gate.pass(call, () => this.#authorize(call))
      if (authorization !== null) await authorization
      const url = call.request.url ?? ''
      const queryStart = url.indexOf('?')
      const search = queryStart < 0 ? '' : url.slice(queryStart + 1)
      const query = this.#safety?.parseQuery(search, this.#parseQuery) ?? this.#parseQuery(search)
      if (this.route.reads && queryStart >= 0) call.consistency = consistencyOf(query)
      const pathLookup = this.#cidrs?.replaceInPath(call, query) ?? null
      if (pathLookup !== null) await pathLookup
      const pendingBody = this.#readBody(call, query)
      const body = pendingBody === null ? undefined : await pendingBody
      const fieldLookup = this.#cidrs?.replaceInFields(call, query, body) ?? null
      if (fieldLookup !== null) await fieldLookup
      const handle = () =>
        (call.isDryRun ? answerUnderDryRunPrefix : answerOf)(this.route, call, { query, body })
      const admission = queryStart >= 0 && call.isRepeatable ? admitRead(call) : null
      if (admission !== null) await admission
      const { extraHeaders } = call
      try {
        sendAnswer(call, await handle())
      } catch (error) {
        if (this.route.method !== 'GET')
          sendAnswer(call, await retryWithPastExpiry(call, error, handle))
        else
          await repeatWithMemory(call, error, async () => {
            call.extraHeaders = extraHeaders
            sendAnswer(call, await handle())
          })
      }
    } catch (error) {
      sendFailure(call, error)
    } finally {
      call.endHandling()
      activities.switchTo(null)
    }
  }

  #authorize(call: Call): Promise<void> | null {
    // The timeout is set first, because authentication may already have to wait for the leader.
    applyRequestTimeout(call)
    if (this.route.method !== 'GET' && this.route.permission !== 'open') beginAction(call)
    return authorize(call, this.route)
  }

  /** @returns null if there is nothing to wait for */
  #readBody(call: Call, query: Query): Promise<unknown> | null {
    if (this.#bodyCheck !== null) return this.#readValidBody(call, query, this.#bodyCheck)
    return this.#safety?.checkUnreadBody(call, query) ?? null
  }

  async #readValidBody(
    call: Call,
    query: Query,
    check: Pick<BodyCheck, 'validate'>,
  ): Promise<unknown> {
    let body = await readJson(call)
    if (body === undefined) {
      if (!this.route.bodyOptional)
        throw new ApiError(400, 'body-missing', 'The request needs a JSON body.')
      body = {}
    }
    const valid = await check.validate(call, body)
    this.#safety?.checkBody(body, query)
    return valid
  }
}

/** @param answer null if the handler has sent the response itself */
function sendAnswer(call: Call, answer: Answer | null): void {
  if (answer === null) return
  const { warnings } = call.access
  // The answer of a dry run is the same on every API, so it has room for all warnings.
  const addWarnings =
    call.surface.givesWarnings || answer === DRY_RUN_ANSWER ? withWarnings : withFieldWarnings
  send(call, warnings ? addWarnings(answer, warnings) : answer)
}

/** The route's query schema, including the parameters common to all reads. */
export function querySchemaOf(route: Route) {
  const cidrParameters = NetworkCidrs.of(route)?.parameters
  if (!route.reads && route.query === null && cidrParameters === undefined) return null
  const routeParameters = { ...route.query?.properties, ...cidrParameters }
  return Type.Object(
    { ...routeParameters, ...(route.reads ? consistencyParameters : {}) },
    { additionalProperties: false },
  )
}
