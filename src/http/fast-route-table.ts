// A fast path that finds most routes with a few map lookups. Express's Router is slower: it tries routes one by one,
// which makes an allocation cost 289 µs of CPU instead of 257. test/http/shortcuts.test.ts holds the two together.
import type { RoutedRequest } from './call.js'
import type { Endpoint } from './endpoint.js'

type Target = { readonly endpoint: Endpoint; readonly param: string | null }

/** A parameter without escapes. Others are left to the Router. */
const UNESCAPED_PARAMETER = /^[\w.~-]+$/
/** Exactly one parameter, in the last or second-to-last segment. */
const ONE_PARAMETER = /^([^:]*\/):(\w+)((?:\/[^:/]+)?)$/

export class FastRouteTable {
  /** Keyed by method and path, with `:` in place of the parameter. If two routes have the same key, the first wins. */
  readonly #targets = new Map<string, Target>()

  /** Paths with several parameters, or one in an earlier segment, are left to the Router. */
  add(method: string, path: string, endpoint: Endpoint): void {
    if (path.includes('*')) return
    const trimmedPath = withoutTrailingSlash(path)
    const [, before = '', param = '', after = ''] = ONE_PARAMETER.exec(trimmedPath) ?? []
    if (param !== '') this.#set(`${method} ${before}:${after}`, { endpoint, param })
    else if (!trimmedPath.includes(':'))
      this.#set(`${method} ${trimmedPath}`, { endpoint, param: null })
  }

  #set(key: string, target: Target): void {
    if (!this.#targets.has(key)) this.#targets.set(key, target)
  }

  /** Sets the request's parameters when it finds a route. */
  find(request: RoutedRequest): Endpoint | null {
    const { method = '', url = '' } = request
    const queryStart = url.indexOf('?')
    const path = withoutTrailingSlash(queryStart < 0 ? url : url.slice(0, queryStart))
    const exact = this.#targets.get(`${method} ${path}`)
    if (exact !== undefined) return exact.param === null ? exact.endpoint : null
    const lastSlash = path.lastIndexOf('/')
    if (lastSlash < 1) return null
    const found = this.#bind(request, path, lastSlash + 1, path.length)
    return found ?? this.#bind(request, path, path.lastIndexOf('/', lastSlash - 1) + 1, lastSlash)
  }

  /** Looks for a route whose parameter is `path.slice(from, to)`, and sets the request's parameter if there is one. */
  #bind(request: RoutedRequest, path: string, from: number, to: number): Endpoint | null {
    const key = `${request.method} ${path.slice(0, from)}:${path.slice(to)}`
    const target = this.#targets.get(key)
    if (target === undefined || target.param === null) return null
    const value = path.slice(from, to)
    if (!UNESCAPED_PARAMETER.test(value)) return null
    request.params = { [target.param]: value }
    return target.endpoint
  }
}

/** A trailing slash is ignored, as in the Router. */
function withoutTrailingSlash(path: string): string {
  return path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path
}
