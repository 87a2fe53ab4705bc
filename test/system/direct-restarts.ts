// Shared test scenarios: nodes are stopped or killed and restarted one at a time, while clients connect to them
// directly and never retry after an error status.
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Test } from 'tap'
import { newAuthority, writeCertificates } from '../support/certificates.js'
import { Daemon } from '../support/processes.js'
import { type ClusterOfThree, leaderAmong, startCluster } from './cluster-of-three.js'
import { type ClientStats, DirectClients, type RepeatedRequest } from './direct-clients.js'
import { createNetwork } from './http.js'
import { bearer, callAs, signIn } from './signed-in.js'
import { until } from './until.js'

const ADMIN = { username: 'admin', password: 'correct horse battery' }
/** Raise it to collect pause statistics. */
const ROUNDS = Number(process.env.RESTART_ROUNDS ?? 1)

const REQUESTS: readonly RepeatedRequest[] = [
  { method: 'GET', path: '/api/v1/networks/net-1', everyMs: 40 },
  { method: 'GET', path: '/api/v1/networks/net-1?level=none', everyMs: 40 },
  { method: 'GET', path: '/api/v1/networks?level=weak', everyMs: 40 },
  { method: 'GET', path: '/api/ips?size=5', everyMs: 250 },
  { method: 'GET', path: '/ipam/statistics/dashboard', everyMs: 250 },
  { method: 'POST', path: '/api/v1/allocations', body: { network_id: 'net-1' }, everyMs: 40 },
  { method: 'POST', path: '/api/auth/login', body: ADMIN, everyMs: 500 },
]

type RunningCluster = ClusterOfThree & { readonly clients: DirectClients; readonly token: string }

type Scheme = 'http' | 'https'

async function startWithClients(t: Test, scheme: Scheme): Promise<RunningCluster> {
  const environment = {
    IPAM_ADMIN_PASSWORD: ADMIN.password,
    IPAM_LIMITS_ENABLED: 'false',
    ...(scheme === 'https' ? tlsEnvironment(t) : {}),
  }
  const cluster = await startCluster(t, ({ options }) => {
    return new Daemon({ ...options, environment, url: options.url.replace('http', scheme) })
  })
  const [first = ''] = cluster.urls
  await createNetwork(first, '10.0.0.0/8')
  const token = await signIn(first, ADMIN)
  // Warm up: each node builds its search index on the first request that needs it.
  for (const url of cluster.urls)
    for (const { path } of REQUESTS.filter(({ method }) => method === 'GET'))
      await until(`${url}${path} answers`, async () => {
        return (await callAs(token, url, path)).status === 200
      })
  const clients = new DirectClients(cluster.urls, token, REQUESTS)
  t.teardown(() => clients.stop())
  return { ...cluster, clients, token }
}

/** Environment that enables TLS on the nodes. This process skips certificate checks until the test ends. */
function tlsEnvironment(t: Test): { readonly [name: string]: string } {
  const directory = mkdtempSync(join(tmpdir(), 'ipam-certificates-'))
  const { cert, key } = writeCertificates(directory, newAuthority('the authority of this test')())
  process.env.NODE_TLS_REJECT_UNAUTHORIZED = '0'
  t.teardown(() => {
    delete process.env.NODE_TLS_REJECT_UNAUTHORIZED
    rmSync(directory, { recursive: true })
  })
  return { IPAM_HTTP_TLS_CERT: cert, IPAM_HTTP_TLS_KEY: key }
}

/** `connectionFailures` counts failed connections by error code and stage. */
const describe = ({ answers, connectionFailures }: ClientStats) =>
  `${answers} answers, connections ${JSON.stringify(connectionFailures)}`

/** For each kind of request, prints the median and maximum over all restarts of the longest wait for a response. */
function reportPauses(t: Test, what: string, all: readonly ClientStats[]): void {
  for (const request of Object.keys(all[0]?.longestWaitsMs ?? {})) {
    const pauses = all
      .map(stats => stats.longestWaitsMs[request] ?? 0)
      .sort((left, right) => left - right)
    const median = pauses[pauses.length >> 1]
    t.comment(`${what}, longest pause of ${request}: p50 ${median} ms, max ${pauses.at(-1)} ms`)
  }
}

/** A graceful restart must cause no client errors. */
export async function restartAll(t: Test, scheme: Scheme): Promise<void> {
  const { daemons, clients } = await startWithClients(t, scheme)
  const all: ClientStats[] = []
  for (let round = 0; round < ROUNDS; round++) {
    for (const daemon of daemons) {
      await daemon.end('SIGTERM')
      daemon.start()
      await daemon.ready()
      const stats = clients.takeStats()
      all.push(stats)
      t.comment(describe(stats))
      t.same(stats.refusals, [], 'no response has an error status')
      // The node was down, or had just closed a keep-alive connection that the client reused.
      const isHarmless = (code: string) =>
        code.startsWith('ECONNREFUSED') || code.endsWith('kept connection')
      t.same(
        Object.keys(stats.connectionFailures).filter(code => !isHarmless(code)),
        [],
        'every request that a node accepted gets a response',
      )
      t.ok(stats.answers > 0)
    }
  }
  reportPauses(t, 'restart', all)
}

/** Killing the leader may break connections, but must never cause a 5xx. */
export async function killLeaders(t: Test, scheme: Scheme): Promise<void> {
  const { daemons, clients, token } = await startWithClients(t, scheme)
  const all: ClientStats[] = []
  for (let round = 0; round < ROUNDS * daemons.length; round++) {
    const leader = await leaderAmong(daemons, { headers: bearer(token) })
    clients.takeStats()
    await leader.end('SIGKILL')
    leader.start()
    await leader.ready()
    const stats = clients.takeStats()
    all.push(stats)
    t.comment(describe(stats))
    t.same(stats.refusals, [], 'no response has an error status')
    t.ok(stats.answers > 0)
  }
  reportPauses(t, 'leader killed', all)
}
