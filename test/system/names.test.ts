// ipam export --watch beside a running dnsmasq: names that are allocated over three nodes are answered soon, also while the
// leader is killed, and released ones are not. EXPORT_NAMES sets how many (1000 for figures).
import { spawn, spawnSync } from 'node:child_process'
import { Resolver } from 'node:dns/promises'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { userInfo } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import t, { type Test } from 'tap'
import { freePorts, ipamProgram } from '../support/processes.js'
import { type Acknowledged, allocateUntil } from './allocating-client.js'
import { type ClusterOfThree, leaderAmong, startCluster } from './cluster-of-three.js'
import { call, createNetwork } from './http.js'
import { until } from './until.js'

const NAMES = Number(process.env.EXPORT_NAMES ?? 60)
const PAUSE_MS = 50
const LOOK_MS = 10
const isThere = spawnSync('dnsmasq', ['--version']).error === undefined

/** More would overflow the socket of the name server, and go unanswered. */
const ASKED_AT_ONCE = 50

t.test(`${NAMES} names`, { skip: isThere ? false : 'dnsmasq is not installed' }, async t => {
  const cluster = await startCluster(t)
  const [url = ''] = cluster.urls
  const { id: networkId } = await createNetwork(url, '10.0.0.0/16')
  const resolver = await startNameServer(t, cluster)

  const waiting = new Set<Acknowledged>()
  const all: Acknowledged[] = []
  const stop = new AbortController()
  const onAllocated = (one: Acknowledged) => {
    waiting.add(one)
    if (all.push(one) >= NAMES) stop.abort()
  }
  const clients = cluster.urls.map((_, first) =>
    allocateUntil(stop.signal, {
      ...{ urls: cluster.urls, first, networkId, pauseMs: PAUSE_MS, onAllocated },
    }),
  )
  const delays: number[] = []
  const looking = (async () => {
    while (!stop.signal.aborted || waiting.size > 0) {
      for (const one of await known(resolver, [...waiting])) {
        waiting.delete(one)
        delays.push(performance.now() - one.atMs)
      }
      await sleep(LOOK_MS)
    }
  })()
  await until('half of them are there', () => all.length >= NAMES / 2)
  const leader = await leaderAmong(cluster.daemons)
  await leader.end('SIGKILL')
  const reports = await Promise.all(clients)
  await looking
  t.same(
    reports.flatMap(({ failures }) => failures),
    [],
    'no client saw an error answer',
  )
  delays.sort((one, other) => one - other)
  const [middle, last] = [delays[delays.length >> 1], delays.at(-1)].map(ms => Math.round(ms ?? 0))
  t.comment(`${all.length} names: answered after ${middle} ms (median), ${last} ms (worst)`)

  leader.start()
  await leader.ready()
  const released = all.filter((_, at) => at % 3 === 0)
  for (const { id } of released)
    await call(url, `/api/v1/allocations/${id}/release`, { method: 'POST', body: {} })
  await until('released names are gone', async () => {
    const left = await known(resolver, released)
    return left.length === 0
  })
  const kept = all.filter(one => !released.includes(one))
  t.equal((await known(resolver, kept)).length, kept.length, 'the others are all there')
})

/** Those that the name server knows, with the right address. */
async function known(resolver: Resolver, asked: readonly Acknowledged[]): Promise<Acknowledged[]> {
  const found: Acknowledged[] = []
  for (let at = 0; at < asked.length; at += ASKED_AT_ONCE) {
    const some = asked.slice(at, at + ASKED_AT_ONCE)
    const answers = await Promise.all(some.map(({ hostname }) => addressesOf(resolver, hostname)))
    found.push(...some.filter(({ ip }, n) => answers[n]?.includes(ip)))
  }
  return found
}

async function addressesOf(resolver: Resolver, hostname: string): Promise<readonly string[]> {
  try {
    return await resolver.resolve4(hostname)
  } catch (error) {
    // What it does not know it asks of nobody, and refuses.
    if ((error as NodeJS.ErrnoException).code === 'EREFUSED') return []
    throw error
  }
}

/** dnsmasq with the directory of a running export. */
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
