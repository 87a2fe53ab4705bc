// Builds the Express router of one surface. Express tries routes one by one, so each resource has its own router,
// mounted at its path prefix, and a request tries only the routes of the resource that it names.
import type { ServerResponse } from 'node:http'
import { type RequestHandler, Router } from 'express'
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
const LITERAL_SEGMENT = /^\/[\w.-]+(?=\/|$)/

export function createRouter(
  surfacePrefixes: readonly string[],
  endpoints: readonly Pick<Endpoint, 'route' | 'run'>[],
): SurfaceRouter {
  const root = Router(ROUTER_OPTIONS)
  const resourceRouters = new Map<string, Router>()

  function routerFor(path: string): Router {
    const prefix = resourcePrefixOf(path, surfacePrefixes)
    if (prefix === null) return root
    const router = resourceRouters.get(prefix) ?? mountRouter(root, prefix)
    resourceRouters.set(prefix, router)
    return router
  }

  for (const endpoint of endpoints) {
    const { method, paths } = endpoint.route
    const handler: RequestHandler = request => {
      const { call } = request as unknown as RoutedRequest
      if (call !== null) void endpoint.run(call)
    }
    for (const path of paths) routerFor(path)[method.toLowerCase() as 'get'](path, handler)
  }
  return root as unknown as SurfaceRouter
}

/** The surface's prefix and the literal segment after it, such as `/api/v1/networks`; null if the path has none. */
function resourcePrefixOf(path: string, surfacePrefixes: readonly string[]): string | null {
  const surfacePrefix = surfacePrefixes.find(prefix => path.startsWith(`${prefix}/`))
  if (surfacePrefix === undefined) return null
  const segment = LITERAL_SEGMENT.exec(path.slice(surfacePrefix.length))?.[0]
  return segment === undefined ? null : `${surfacePrefix}${segment}`
}

/**
 * Express strips the prefix from `request.url` for a mounted router. It is restored here, because routes declare
 * their full paths, and handlers use the URL for pagination links and idempotency keys.
 */
function mountRouter(parent: Router, prefix: string): Router {
  const router = Router(ROUTER_OPTIONS)
  parent.use(prefix, (request, response, next) => {
    const strippedUrl = request.url
    request.url = request.originalUrl
    router(request, response, (error?: unknown) => {
      request.url = strippedUrl
      next(error)
    })
  })
  return router
}
