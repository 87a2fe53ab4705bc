// Receives requests: gives each an id, finds its surface (the API that owns the path) and route, and makes sure it gets
// a response.
import { ApiError } from './answer/api-error.js'
import { sendFailure } from './answer/fail.js'
import { send } from './answer/send.js'
import type { App } from './app.js'
import { Call, type RoutedRequest } from './call.js'
import { DRY_RUN_PREFIX } from './dry-run.js'
import type { RateLimitGate } from './limits/gate.js'
import type { Handler } from './listener.js'
import { requestIdOf } from './request/request-headers.js'
import { allowedMethods, type MountedSurface, type Surfaces } from './surfaces.js'

/**
 * Matches a path such as `/api/v1/networks/10.0.0.0/24`. `originForm` escapes the slash in the CIDR, so that the router
 * treats the CIDR as a single path segment.
 */
const CIDR_IN_PATH = /^(\/api\/v1\/networks\/[\da-f]*[.:][\da-f.:]*)\/(\d{1,3})(?=$|[/?])/i

export function createDispatcher(app: App, surfaces: Surfaces): Handler {
  return (request, response, prepare) => {
    const isDryRun = stripDryRunPrefix(request)
    const path = originForm(request)
    const mounted = surfaces.forPath(path)
    const requestId = requestIdOf(request.headers['x-request-id'])
    const call = new Call(app, request, response, mounted.surface, requestId)
    call.isDryRun = isDryRun
    prepare?.(call)
    app.cors?.addHeadersTo(call)
    const { headersMax } = app.options
    // rawHeaders has two items per header.
    if (request.rawHeaders.length > 2 * headersMax) {
      sendFailure(call, tooManyHeaders(headersMax))
      return
    }
    if (request.method === 'OPTIONS' && !hasOwnOptionsRoute(mounted, request, path)) {
      answerOptions(call, path === '*' ? ['OPTIONS'] : allowedMethods(mounted, path))
      return
    }
    mounted.run(call, error => {
      // Express's Router passes nothing, or 'router', if no route handled the request.
      const isUnmatched = error === undefined || error === null || error === 'router'
      const failure = isUnmatched
        ? noRouteError(path, request.method ?? '', allowedMethods(mounted, path))
        : error
      const gate = mounted.unroutedGate
      if (gate === null) sendFailure(call, failure)
      else void failAfterRateLimit(gate, call, failure)
    })
  }
}

/** @returns whether the path had the prefix */
function stripDryRunPrefix(request: RoutedRequest): boolean {
  const url = request.url?.startsWith('/') ? request.url : originForm(request)
  if (!url.startsWith(`${DRY_RUN_PREFIX}/`)) return false
  request.url = url.slice(DRY_RUN_PREFIX.length)
  return true
}

/** Whether the path has its own OPTIONS route. CORS preflights always get the generic response. */
function hasOwnOptionsRoute(
  mounted: MountedSurface,
  { headers }: RoutedRequest,
  path: string,
): boolean {
  if (headers['access-control-request-method'] !== undefined) return false
  const [pathname = ''] = path.split('?', 1)
  return mounted.patterns.some(
    ({ method, pattern }) => method === 'OPTIONS' && pattern.test(pathname),
  )
}

/** Unrouted requests are rate-limited too, by client address, as they were never authenticated. */
async function failAfterRateLimit(
  gate: RateLimitGate,
  call: Call,
  failure: unknown,
): Promise<void> {
  try {
    await gate.pass(call, () => null)
  } catch (limitError) {
    sendFailure(call, limitError)
    return
  }
  sendFailure(call, failure)
}

/**
 * The request's path and query (RFC 9112's "origin form"). An absolute URL, as proxies may send, is rewritten to it.
 */
export function originForm(request: RoutedRequest): string {
  let url = request.url ?? '/'
  if (!url.startsWith('/') && URL.canParse(url)) {
    const parsed = new URL(url)
    url = `${parsed.pathname}${parsed.search}`
  }
  request.url = url.replace(CIDR_IN_PATH, '$1%2F$2')
  return request.url
}

function answerOptions(call: Call, allowed: readonly string[]): void {
  if (allowed.length === 0) sendFailure(call, noRouteError(call.request.url ?? '', 'OPTIONS', []))
  else {
    const corsHeaders = call.app.cors?.preflight(call, allowed) ?? []
    send(call, { status: 204, body: null, headers: ['Allow', allowed.join(', '), ...corsHeaders] })
  }
}

function tooManyHeaders(headersMax: number): ApiError {
  return new ApiError(
    431,
    'too-many-headers',
    `The request has more than ${headersMax} headers.`,
    { headers_max: headersMax },
    ['Connection', 'close'],
  )
}

const PATH_CHARS_SHOWN = 200

function noRouteError(url: string, method: string, allowed: readonly string[]): ApiError {
  const path = (url.split('?', 1)[0] ?? '').slice(0, PATH_CHARS_SHOWN)
  if (allowed.length === 0)
    return new ApiError(
      404,
      'no-such-path',
      `There is nothing at ${path}; /docs lists the endpoints.`,
    )
  return new ApiError(
    405,
    'method-not-allowed',
    `${method} is not possible at ${path}; allowed: ${allowed.join(', ')}.`,
    { allowed },
    ['Allow', allowed.join(', ')],
  )
}
