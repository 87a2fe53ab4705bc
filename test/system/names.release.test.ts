// Tests `ipam export --watch` feeding a real dnsmasq: names allocated on three nodes soon resolve, even while the
// leader is killed, and released names stop resolving. EXPORT_NAMES sets their number (1000 for measurements).
import { spawn, spawnSync } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Test } from 'tap'
import { freePorts, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import { type AcknowledgedAllocation, allocateUntil } from './allocating-client.js'
import { type ClusterOfThree, leaderAmong, startCluster } from './cluster-of-three.js'
import { call, createNetwork } from './http.js'
import { until } from './until.js'

const NAMES = Number(process.env.EXPORT_NAMES ?? 60)
const PAUSE_MS = 50
const POLL_MS = 10
const hasDnsmasq = spawnSync('dnsmasq', ['--version']).error === undefined

/** More would overflow the name server's socket buffer, and go unanswered. */
const CONCURRENT_QUERIES_MAX = 50

t.test(
  `${NAMES} allocated names resolve through dnsmasq`,
  { skip: hasDnsmasq ? false : 'dnsmasq is not installed' },
  async t => {
    const cluster = await startCluster(t)
    const [url = ''] = cluster.urls
    const { id: networkId } = await createNetwork(url, '10.0.0.0/16')
    const resolver = await startNameServer(t, cluster)

    const unresolved = new Set<AcknowledgedAllocation>()
    const all: AcknowledgedAllocation[] = []
    const stop = new AbortController()
    const onAllocated = (one: AcknowledgedAllocation) => {
      unresolved.add(one)
      if (all.push(one) >= NAMES) stop.abort()
    }
    // One client per node. `first` is the index of the node that it starts with.
    const clients = cluster.urls.map((_, first) =>
      allocateUntil(stop.signal, {
        ...{ urls: cluster.urls, first, networkId, pauseMs: PAUSE_MS, onAllocated },
      }),
    )
    const delays: number[] = []
    const polling = (async () => {
      while (!stop.signal.aborted || unresolved.size > 0) {
        for (const one of await resolvable(resolver, [...unresolved])) {
          unresolved.delete(one)
          delays.push(performance.now() - one.atMs)
        }
        await sleep(POLL_MS)
      }
    })()
    await until('half of the names are allocated', () => all.length >= NAMES / 2)
    const leader = await leaderAmong(cluster.daemons)
    await leader.end('SIGKILL')
    const reports = await Promise.all(clients)
    await polling
    t.same(
      reports.flatMap(({ failures }) => failures),
      [],
      'no client got an error response',
    )
    delays.sort((one, other) => one - other)
    const [median, worst] = [delays[delays.length >> 1], delays.at(-1)].map(ms =>
      Math.round(ms ?? 0),
    )
    t.comment(`${all.length} names: answered after ${median} ms (median), ${worst} ms (worst)`)

    leader.start()
    await leader.ready()
    const released = all.filter((_, at) => at % 3 === 0)
    for (const { id } of released)
      await call(url, `/api/v1/allocations/${id}/release`, { method: 'POST', body: {} })
    await until('released names are gone', async () => {
      const left = await resolvable(resolver, released)
      return left.length === 0
    })
    const kept = all.filter(one => !released.includes(one))
    t.equal((await resolvable(resolver, kept)).length, kept.length, 'all other names still resolve')
  },
)

/** The allocations whose host name resolves to the right address. */
async function resolvable(
  resolver: Resolver,
  allocations: readonly AcknowledgedAllocation[],
): Promise<AcknowledgedAllocation[]> {
  const found: AcknowledgedAllocation[] = []
  for (let at = 0; at < allocations.length; at += CONCURRENT_QUERIES_MAX) {
    const batch = allocations.slice(at, at + CONCURRENT_QUERIES_MAX)
    const answers = await Promise.all(batch.map(({ hostname }) => addressesOf(resolver, hostname)))
    found.push(...batch.filter(({ ip }, n) => answers[n]?.includes(ip)))
  }
  return found
}

async function addressesOf(resolver: Resolver, hostname: string): Promise<readonly string[]> {
  try {
    return await resolver.resolve4(hostname)
  } catch (error) {
    // With no upstream server, dnsmasq refuses queries for unknown names.
    if ((error as NodeJS.ErrnoException).code === 'EREFUSED') return []
    throw error
  }
}

/** Starts dnsmasq on a hosts directory that `ipam export --watch` keeps up to date. */
async function startNameServer(t: Test, { directory, urls }: ClusterOfThree): Promise<Resolver> {
  const hosts = join(directory, 'hosts')
  mkdirSync(hosts)
  const [port = 0] = await freePorts(1)
  const server = spawn(
    'dnsmasq',
    [
      ...['--keep-in-foreground', '--conf-file=/dev/null', '--pid-file=', '--no-resolv'],
      ...['--no-hosts', `--hostsdir=${hosts}`, `--port=${port}`, '--bind-interfaces'],
      ...['--listen-address=127.0.0.1', `--user=${userInfo().username}`],
    ],
    { stdio: 'ignore' },
  )
  const run = `kill -HUP ${server.pid}`
  const args = ['export', '--watch', hosts, '--format', 'hosts', '--run', run]
  const watching = spawn(process.execPath, [ipamProgram(), ...args], {
    env: { ...process.env, IPAM_SERVER: urls.join(',') },
    stdio: 'ignore',
  })
  const ended = [server, watching].map(child => once(child, 'exit'))
  t.teardown(async () => {
    watching.kill()
    server.kill()
    await Promise.all(ended)
  })
  const resolver = new Resolver({ timeout: 1000, tries: 1 })
  resolver.setServers([`127.0.0.1:${port}`])
  return resolver
}
