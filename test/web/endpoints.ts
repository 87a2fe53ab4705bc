// Records the endpoints that the console calls, to check that it uses only the public API in /openapi.json.
import type { BrowserContext } from 'playwright-core'

type Paths = { readonly [path: string]: { readonly [method: string]: unknown } }

/** The console's own files, which are not part of the API. */
const CONSOLE_FILES = /^\/ui\//
/** The document lists a preview under the path of its write. */
const DRY_RUN_PREFIX = /^\/dry-run(?=\/)/

export class CalledEndpoints {
  readonly #requested = new Set<string>()

  /** Records the requests that this browser context makes from now on. */
  recordRequests(context: BrowserContext): void {
    context.on('request', request => {
      const { pathname, protocol } = new URL(request.url())
      if (protocol.startsWith('http') && !CONSOLE_FILES.test(pathname))
        this.#requested.add(`${request.method()} ${pathname.replace(DRY_RUN_PREFIX, '')}`)
    })
  }

  get count(): number {
    return this.#requested.size
  }

  /** @returns the requested endpoints that the OpenAPI document does not list */
  missingIn({ paths }: { readonly paths: Paths }): string[] {
    const known = Object.entries(paths).map(([path, methods]) => ({
      // Each {parameter} matches one path segment.
      pattern: new RegExp(`^${path.replace(/\{[^}]+\}/g, '[^/]+')}$`),
      methods: Object.keys(methods).map(method => method.toUpperCase()),
    }))
    return [...this.#requested].filter(endpoint => {
      const [method, path] = endpoint.split(' ') as [string, string]
      return !known.some(({ pattern, methods }) => pattern.test(path) && methods.includes(method))
    })
  }
}
