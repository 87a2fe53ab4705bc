// Tests that choosing a router by path prefix sends each request to the right route, using the real route tables.
import type { ServerResponse } from 'node:http'
import { createRequire } from 'node:module'
import type { RoutedRequest } from '../../../src/http/call.js'
import { operationsSurface } from '../../../src/http/operations/surface.js'
import { defaultHttpOptions } from '../../../src/http/options.js'
import type { Route } from '../../../src/http/route.js'
import { createRouter } from '../../../src/http/router.js'
import type { Surface } from '../../../src/http/surface.js'
import { mainSurface } from '../../../src/http/surfaces/main/surface.js'
import { netboxSurface } from '../../../src/http/surfaces/netbox/surface.js'
import { poolsSurface } from '../../../src/http/surfaces/pools/surface.js'
import { regionSurface } from '../../../src/http/surfaces/region/surface.js'
import { subnetSurface } from '../../../src/http/surfaces/subnet/surface.js'
import { t } from '../../support/tap.js'

type Outcome = { readonly route?: Route; readonly error?: unknown }
type Lookup = (method: string, url: string) => Promise<Outcome & { request: RoutedRequest }>

/** Routes one request at a time, and reports the route that matched instead of running its handler. */
function createLookup({ prefixes, routes }: Surface): Lookup {
  let report: (outcome: Outcome) => void
  const endpoints = routes.map(route => ({ route, run: async () => report({ route }) }))
  const router = createRouter(prefixes, endpoints)
  return (method, url) =>
    new Promise(resolve => {
      const request = { method, url, call: {} } as RoutedRequest
      report = outcome => resolve({ ...outcome, request })
      router(request, {} as ServerResponse, error => report({ error }))
    })
}

const documented = [mainSurface, poolsSurface, regionSurface, subnetSurface]
const operations = operationsSurface(documented, '1.0.0', defaultHttpOptions)
const lookUpCore = createLookup(mainSurface)

t.test('no route is shadowed by an earlier one', async t => {
  for (const surface of [...documented, netboxSurface, operations]) {
    const lookUp = createLookup(surface)
    const shadowed: string[] = []
    for (const route of surface.routes) {
      for (const path of route.paths) {
        const found = await lookUp(route.method, path.replace(/[:*]\w+/g, 'x-1'))
        if (found.route !== route) shadowed.push(`${route.method} ${path}`)
      }
    }
    t.strictSame(shadowed, [], surface.name)
  }
})

t.test('a handler gets the full URL and decoded parameters', async t => {
  const url = '/api/v1/networks/net%2D1/stats/?level=none'
  for (const method of ['GET', 'HEAD']) {
    const { route, request } = await lookUpCore(method, url)
    t.equal(route?.paths[0], '/api/v1/networks/:id/stats')
    t.equal(request.url, url)
    t.equal(request.params.id, 'net-1')
  }
})

t.test('a request that matches no route keeps its URL', async t => {
  for (const path of ['networks//', 'networks-x', 'NETWORKS', 'networks/net-1/STATS?a=b']) {
    const url = `/api/v1/${path}`
    const { route, error, request } = await lookUpCore('GET', url)
    t.strictSame([route, error, request.url], [undefined, undefined, url], url)
  }
})

t.test('a parameter that cannot be decoded is an error', async t => {
  const { error } = await lookUpCore('GET', '/api/v1/networks/%')
  t.match(error, { status: 400 })
})

t.test("the Allow header uses Express's own path matcher", async t => {
  const ours = createRequire(import.meta.url)
  const ofExpress = createRequire(ours.resolve('express'))
  const ofRouter = createRequire(ofExpress.resolve('router'))
  t.equal(ours.resolve('path-to-regexp'), ofRouter.resolve('path-to-regexp'))
})
