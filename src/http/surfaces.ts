// Mounts all surfaces (the server's separate APIs), maps a path to its surface, and runs its routes.
import { pathToRegexp } from 'path-to-regexp'
import { lazy } from '../lib/index.js'
import type { Call } from './call.js'
import { Endpoint } from './endpoint.js'
import type { RateLimitGate } from './limits/gate.js'
import type { Limits } from './limits/limits.js'
import { resourceFromGetRoute, type Shown } from './request/read-only-fields.js'
import type { Route } from './route.js'
import { createRouter } from './router.js'
import type { Surface } from './surface.js'

export type MountedSurface = {
  readonly surface: Surface
  /** Runs the route that Express's Router finds. Calls `done` if nothing matches or the path is malformed. */
  readonly run: (call: Call, done: (error?: unknown) => void) => void
  readonly patterns: readonly { readonly pattern: RegExp; readonly method: string }[]
  /** Rate limits for requests that match no route; null = none. */
  readonly unroutedGate: RateLimitGate | null
}

export class Surfaces {
  /** Longest prefix first. */
  readonly #byPrefix: readonly { readonly prefix: string; readonly mounted: MountedSurface }[]
  readonly #fallback: MountedSurface

  /** @param surfaces the last one is the fallback when no prefix matches */
  constructor(surfaces: readonly Surface[], limits: Limits) {
    const mounted = surfaces.map(surface => mount(surface, limits))
    this.#fallback = mounted.at(-1) as MountedSurface
    this.#byPrefix = mounted
      .flatMap(entry => entry.surface.prefixes.map(prefix => ({ prefix, mounted: entry })))
      .sort((left, right) => right.prefix.length - left.prefix.length)
  }

  /** The route that answers this request while the node is starting; null if the request has to wait. */
  whileStarting(method: string, path: string): Route | null {
    if (method !== 'GET' && method !== 'HEAD') return null
    const [pathname = ''] = path.split('?', 1)
    const { surface } = this.forPath(path)
    const route = surface.routes.find(
      ({ whileStarting, pageWhileStarting, paths }) =>
        (whileStarting ?? pageWhileStarting) !== undefined &&
        paths.some(routePath => patternOf(routePath).test(pathname)),
    )
    return route ?? null
  }

  /** The surface that owns the path. */
  forPath(path: string): MountedSurface {
    for (const { prefix, mounted } of this.#byPrefix) {
      if (!path.startsWith(prefix)) continue
      const next = path[prefix.length]
      if (next === undefined || next === '/' || next === '?') return mounted
    }
    return this.#fallback
  }
}

/** Methods of a path, with HEAD and OPTIONS; empty = unknown path. */
export function allowedMethods(mounted: MountedSurface, path: string): string[] {
  const pathname = path.split('?', 1)[0] ?? ''
  const methods = new Set<string>()
  for (const { pattern, method } of mounted.patterns)
    if (pattern.test(pathname)) methods.add(method)
  if (methods.has('GET')) methods.add('HEAD')
  if (methods.size > 0) methods.add('OPTIONS')
  return [...methods]
}

/** Each part is built when a request first needs it: most nodes serve only one or two of the surfaces. */
function mount(surface: Surface, limits: Limits): MountedSurface {
  const router = lazy(() => {
    const endpoints = surface.routes.map(
      route => new Endpoint(route, limits.gateOf(surface, route), representationOf(surface, route)),
    )
    return createRouter(surface.prefixes, endpoints)
  })
  const patterns = lazy(() =>
    surface.routes.flatMap(({ method, paths }) =>
      paths.map(path => ({ pattern: patternOf(path), method })),
    ),
  )
  return {
    surface,
    get patterns() {
      return patterns()
    },
    unroutedGate: limits.unroutedGateOf(surface),
    run: (call, done) => router()(call.request, call.response, done),
  }
}

/** The GET representation of the resource that a PUT or PATCH route updates. */
function representationOf({ routes }: Surface, route: Route): Shown | null {
  if (route.method !== 'PUT' && route.method !== 'PATCH') return null
  if (route.shown !== undefined) return route.shown
  const [path] = route.paths
  return resourceFromGetRoute(
    routes.find(({ method, paths }) => method === 'GET' && paths[0] === path),
  )
}

/** The regex that Express's Router makes of a route's path. A trailing slash is optional. */
function patternOf(path: string): RegExp {
  return pathToRegexp(path.replace(/(?<=.)\/$/, ''), { sensitive: true }).regexp
}
