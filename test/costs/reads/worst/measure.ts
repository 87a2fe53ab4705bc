// Sends the worst requests to a crowded company, and prints the measurements as JSON. An argument limits it to the paths
// that match that regular expression.
import type { Route } from '../../../../src/http/route.js'
import { SearchIndexEngine } from '../../../../src/store/search-index/search-index-engine.js'
import { routes } from '../../../http/contract/recorded-answers-world.js'
import { disableBackgroundWork } from '../background-work.js'
import { CALLERS, type Caller, CompanyServer } from '../company-server.js'
import {
  countSteps,
  ignoreWorkOf,
  type Steps,
  stepCount,
  watchCollections,
  watchSqlite,
} from '../read-meter.js'
import { prepareSamples, type Samples } from '../samples.js'
import { addCrowd } from './crowd.js'
import { UNMEASURED_AT_WORST } from './exceptions.js'
import type { WorstMeasurement } from './findings.js'
import { worstRequestsOf } from './requests.js'

/** The clock follows the work, so that a time slice ends after the same number of steps on every machine. */
const STEPS_PER_MS = 1000

async function measureRoute(
  server: CompanyServer,
  samples: Samples,
  route: Route,
  caller: Caller,
): Promise<WorstMeasurement[]> {
  const requests = worstRequestsOf(route, samples)
  const send = (url: string) => countSteps(() => server.send(caller, 'GET', url))
  // The first request compiles schemas and statements, which is not counted.
  const first = await send(requests[0]?.url ?? '')
  if (caller === 'member' && first.result.status === 403) return []
  const measured: WorstMeasurement[] = []
  const [path] = route.paths
  const measure = async (
    variant: string,
    url: string,
    singleSteps: number | null,
  ): Promise<Steps> => {
    const { result, ...steps } = await send(url)
    measured.push({ path, variant, caller, url, status: result.status, singleSteps, ...steps })
    return steps
  }
  for (const { variant, url, single } of requests) {
    const ofSingle =
      single === undefined ? null : await measure(variant.replace('=repeated', ''), single, null)
    await measure(variant, url, ofSingle?.steps ?? null)
  }
  return measured
}

// The stack of a long piece must reach beyond the meter and the libraries.
Error.stackTraceLimit = 40
const { now } = performance
performance.now = () => stepCount() / STEPS_PER_MS
disableBackgroundWork()
watchSqlite()
// A node runs the search index in a worker thread.
ignoreWorkOf(SearchIndexEngine.prototype, 'call')
const server = await CompanyServer.open(1)
const samples = await addCrowd(server, await prepareSamples(server))
await server.writeElsewhere()
watchCollections()

const chosen = new RegExp(process.argv[2] ?? '')
const measurements: WorstMeasurement[] = []
for (const route of routes) {
  const [path] = route.paths
  if (route.method !== 'GET' || path in UNMEASURED_AT_WORST || !chosen.test(path)) continue
  for (const caller of CALLERS) {
    measurements.push(...(await measureRoute(server, samples, route, caller)))
  }
}
console.log(JSON.stringify(measurements))
// Closing a server waits for time to pass.
performance.now = now
await server.close()
