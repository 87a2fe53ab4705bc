// Measures every GET route in a small and a large company, and prints the measurements as JSON. An argument limits it
// to the paths that match that regular expression, and a second one, `without-parameters`, leaves out the filters.
import type { Route } from '../../../src/http/route.js'
import { routes } from '../../http/contract/recorded-answers-world.js'
import { disableBackgroundWork } from './background-work.js'
import { CALLERS, type Caller, CompanyServer } from './company-server.js'
import { UNMEASURED } from './exceptions.js'
import { type Cost, type Measurement, SITES } from './growth.js'
import { countReads, watchCollections, watchSqlite } from './read-meter.js'
import { type Request, requestsOf } from './requests.js'
import { prepareSamples, type Samples } from './samples.js'

type Company = { readonly server: CompanyServer; readonly samples: Samples }
type Measured = Request & { readonly cost: Cost }

async function openCompany(sites: number): Promise<Company> {
  const server = await CompanyServer.open(sites)
  const samples = await prepareSamples(server)
  // Several routes share the texts of the networks, which the first search would otherwise have to collect.
  await server.ask('GET', '/api/v1/search?q=first')
  return { server, samples }
}

const withParameters = process.argv[3] !== 'without-parameters'
const INVENTORY_PATH = '/api/virtualization/virtual-machines/'

async function measureRoute(
  { server, samples }: Company,
  route: Route,
  caller: Caller,
): Promise<Measured[]> {
  const requests = requestsOf(route, samples).filter(
    ({ variant }) => withParameters || variant === 'plain' || variant === 'wide',
  )
  // The first request compiles schemas and statements, which is not counted.
  const first = await server.send(caller, 'GET', requests[0]?.url ?? '')
  if (caller === 'member' && first.status === 403) return []
  // The inventory caches a few lists for their next pages, and the requests with filters would evict this one.
  const position = route.paths[0] === INVENTORY_PATH ? 1 : requests.length
  if (first.next !== null) requests.splice(position, 0, { variant: 'next-page', url: first.next })
  await server.writeElsewhere()
  const measured: Measured[] = []
  for (const request of requests) {
    const { result, ...reads } = await countReads(() => server.send(caller, 'GET', request.url))
    const { status, text } = result
    measured.push({
      ...request,
      cost: { ...reads, status, bytes: text.length, error: status < 400 ? null : text },
    })
  }
  return measured
}

// Some searches stop counting after a few milliseconds, which would make the figures depend on the machine.
const { now } = performance
performance.now = () => 0
disableBackgroundWork()
watchSqlite()
const smallCompany = await openCompany(SITES.small)
const largeCompany = await openCompany(SITES.large)
watchCollections()

const chosen = new RegExp(process.argv[2] ?? '')
const measurements: Measurement[] = []
for (const route of routes) {
  const [path] = route.paths
  if (route.method !== 'GET' || path in UNMEASURED || !chosen.test(path)) continue
  for (const caller of CALLERS) {
    const inSmall = await measureRoute(smallCompany, route, caller)
    for (const { variant, url, cost: large } of await measureRoute(largeCompany, route, caller)) {
      // The small company may have no second page.
      const small = inSmall.find(other => other.variant === variant)?.cost
      if (small !== undefined) measurements.push({ path, variant, caller, url, small, large })
    }
  }
}
console.log(JSON.stringify(measurements))
// Closing a server waits for time to pass.
performance.now = now
await Promise.all([smallCompany.server.close(), largeCompany.server.close()])
