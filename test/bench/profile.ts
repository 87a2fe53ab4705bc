// npm run bench -- profile: shows where the CPU time of a write or read goes on three nodes, by module (folder of src)
// and by function.
// Environment: PROFILE_CLIENTS (64), PROFILE_SECONDS (5), PROFILE_FUNCTIONS (40), and PROFILE_WORK: `allocate` for
// plain writes, `as-run` for those of the row "as it is run" beside PROFILE_HELD (100000) addresses, or the read level
// (`linearizable` or `none`) for reads.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { type Daemon, freePorts, makeCluster } from '../support/processes.js'
import { createNetwork } from '../system/http.js'
import { AS_RUN_ENVIRONMENT, prepareAsItIsRun } from './as-it-is-run.js'
import { measure, type Work } from './closed-loop.js'
import { processorSecondsOf } from './processor-time.js'
import { report } from './profile-report.js'
import { Profiler } from './profiler.js'
import { requestBytes } from './raw-client.js'
import { print } from './statistics.js'

const CLIENTS = Number(process.env.PROFILE_CLIENTS ?? 64)
const SECONDS = Number(process.env.PROFILE_SECONDS ?? 5)
const WARM_UP_CLIENTS = 64
/** Long enough for the JIT compiler to finish. */
const WARM_UP_SECONDS = 12
const WORK = process.env.PROFILE_WORK ?? 'allocate'
const IS_WRITE = WORK === 'allocate' || WORK === 'as-run'
const HELD = Number(process.env.PROFILE_HELD ?? 100_000)

const directory = mkdtempSync(join(tmpdir(), 'ipam-profile-'))
const inspectorPorts = await freePorts(3)
const environment = WORK === 'as-run' ? AS_RUN_ENVIRONMENT : {}
const daemons = await makeCluster({ directory: join(directory, 'ipam'), nodes: 3, environment })
try {
  for (const [n, daemon] of daemons.entries())
    daemon.start([`--inspect=127.0.0.1:${inspectorPorts[n]}`])
  await Promise.all(daemons.map(daemon => daemon.ready()))
  await run()
  await Promise.all(daemons.map(daemon => daemon.end('SIGTERM')))
} finally {
  for (const daemon of daemons) daemon.signal('SIGKILL')
  rmSync(directory, { recursive: true, force: true })
}

async function run(): Promise<void> {
  const urls = daemons.map(daemon => new URL(daemon.url))
  const write = await prepareWrites()
  await measure({
    urls,
    clients: WARM_UP_CLIENTS,
    seconds: WARM_UP_SECONDS,
    expectedStatus: 201,
    requests: write,
  })
  const read = (url: URL) => [
    requestBytes('GET', new URL(`/api/v1/allocations/alloc-1?level=${WORK}`, url)),
  ]
  const profilers = await Promise.all(inspectorPorts.map(port => Profiler.start(port)))
  const before = processorSeconds()
  const figures = await measure({
    urls,
    clients: CLIENTS,
    seconds: SECONDS,
    expectedStatus: IS_WRITE ? 201 : 200,
    requests: IS_WRITE ? write : read,
  })
  const after = processorSeconds()
  const { perSecond, p50Ms, p99Ms, count } = figures
  print(
    `${WORK}, ${CLIENTS} clients: ${perSecond.toFixed(0)}/s p50 ${p50Ms.toFixed(2)} p99 ${p99Ms.toFixed(2)} ms`,
  )
  const costs = after.map((seconds, n) => (((seconds - (before[n] ?? 0)) * 1e6) / count).toFixed(0))
  print(`processor µs a request: nodes ${costs.slice(0, 3).join(', ')}; client ${costs[3]}`)
  report(await Promise.all(profilers.map(profiler => profiler.stop())), count)
}

async function prepareWrites(): Promise<Work['requests']> {
  if (WORK === 'as-run') return (await prepareAsItIsRun(daemons, HELD)).requests
  const { id } = await createNetwork((daemons[0] as Daemon).url, '10.0.0.0/8')
  const allocate = { network_id: id, hostname: 'bench' }
  return url => [requestBytes('POST', new URL('/api/v1/allocations', url), allocate)]
}

/** Of the three nodes and of this process. */
function processorSeconds(): number[] {
  return [...daemons.map((daemon: Daemon) => daemon.pid), process.pid].map(processorSecondsOf)
}
