// Builds the Express routers of one surface. Express tries routes one by one, so each resource has its own router, and
// a request tries only the routes of the resource that it names. The routers are looked up by path prefix instead of
// being mounted on a parent router, which would try the prefixes one by one and rewrite the URL for each request.
import type { ServerResponse } from 'node:http'
import { type RequestHandler, Router } from 'express'
import { valueAt } from '../lib/index.js'
import type { RoutedRequest } from './call.js'
import type { Endpoint } from './endpoint.js'

/** Runs the first route that matches. Calls `done` if there is none, or with an error if the path is malformed. */
export type SurfaceRouter = (
  request: RoutedRequest,
  response: ServerResponse,
  done: (error?: unknown) => void,
) => void

const ROUTER_OPTIONS = { caseSensitive: true }
/** The first segment of a path, unless it contains a parameter or a wildcard. */
const LITERAL_SEGMENT = /^\/[\w.-]+(?=[/?#]|$)/

export function createRouter(
  surfacePrefixes: readonly string[],
  endpoints: readonly Pick<Endpoint, 'route' | 'run'>[],
): SurfaceRouter {
  /** Has the routes that belong to no resource, such as those whose first segment is a parameter. */
  const fallback = Router(ROUTER_OPTIONS)
  const resourceRouters = new Map<string | null, Router>()

  function routerFor(path: string): Router {
    const prefix = resourcePrefixOf(path, surfacePrefixes)
    return prefix === null ? fallback : valueAt(resourceRouters, prefix, Router(ROUTER_OPTIONS))
  }

  for (const endpoint of endpoints) {
    const { method, paths } = endpoint.route
    const handler: RequestHandler = request => {
      const { call } = request as unknown as RoutedRequest
      if (call !== null) void endpoint.run(call)
    }
    for (const path of paths) routerFor(path)[method.toLowerCase() as 'get'](path, handler)
  }
  const runFallback = fallback as unknown as SurfaceRouter
  return (request, response, done) => {
    const router = resourceRouters.get(resourcePrefixOf(request.url ?? '', surfacePrefixes))
    if (router === undefined) return runFallback(request, response, done)
    const runResource = router as unknown as SurfaceRouter
    runResource(request, response, error =>
      error ? done(error) : runFallback(request, response, done),
    )
  }
}

/** The surface's prefix and the literal segment after it, such as `/api/v1/networks`; null if the path has none. */
function resourcePrefixOf(path: string, surfacePrefixes: readonly string[]): string | null {
  const surfacePrefix = surfacePrefixes.find(prefix => path.startsWith(`${prefix}/`))
  if (surfacePrefix === undefined) return null
  const segment = LITERAL_SEGMENT.exec(path.slice(surfacePrefix.length))?.[0]
  return segment === undefined ? null : `${surfacePrefix}${segment}`
}
