// Tests a node that joins after the log was compacted: it starts from a snapshot, is killed while joining, and ends up
// as a voter.
import { spawnSync } from 'node:child_process'
import { setTimeout as sleep } from 'node:timers/promises'
import { type Daemon, ipamProgram } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  leaderAmong,
  logOf,
  prepareJoiningNode,
  startCluster,
  withSmallLog,
} from './cluster-of-three.js'
import { appliedIndexOf, metricOf } from './cluster-queries.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

/** Well over twice the entries that `withSmallLog` keeps. */
const WRITES = 3_000
const CLIENTS = 8

type Member = { readonly node_id: number; readonly role: string; readonly progress: string | null }

async function memberOf(url: string, nodeId: number): Promise<Member | undefined> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { members: readonly Member[] }).members.find(({ node_id }) => node_id === nodeId)
}

async function firstIndexOf(url: string): Promise<number> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { first_index: number }).first_index
}

t.test('a node that joins after log compaction starts from a snapshot', async t => {
  const cluster = await startCluster(t, withSmallLog)
  const { daemons, urls } = cluster
  const network = await createNetwork(urls[0] as string, '10.0.0.0/12')
  const leader = await leaderAmong(daemons)
  const writers = startWriters({
    urls,
    networkId: network.id,
    clients: CLIENTS,
    pauseMs: STEADY_PAUSE_MS,
  })
  t.teardown(() => writers.stop())
  await writers.atFullSpeed(async () => {
    while ((await appliedIndexOf(leader.url)) < WRITES) await sleep(100)
  })
  await until('every node has compacted its log', async () => {
    const firsts = await Promise.all(urls.map(firstIndexOf))
    return firsts.every(first => first > 1)
  })

  const { daemon: joiner, peerAddress } = await prepareJoiningNode(cluster, 4)
  killOnTeardown(t, [joiner])
  joiner.start()
  const body = { node_id: 4, addr: peerAddress }
  await writers.atFullSpeed(async () => {
    const added = await call(leader.url, '/api/v1/cluster/nodes', { method: 'POST', body })
    t.equal(added.status, 204)
    await until(
      'node 4 is listed as a member',
      async () => (await memberOf(leader.url, 4))?.role !== undefined,
    )
    await joiner.end('SIGKILL')
  })
  joiner.start()
  await joiner.ready()
  t.ok((await metricOf(joiner.url, 'raft_snapshots_installed_total')) <= 1)
  t.ok((await firstIndexOf(joiner.url)) > 1, 'its log starts after a snapshot')
  await until('node 4 is a voter', async () => (await memberOf(leader.url, 4))?.role === 'follower')
  await allocate(joiner.url, { network_id: network.id })

  const { status, stdout } = spawnSync(
    process.execPath,
    [ipamProgram(), 'cluster', 'transfer', '4', '--server', leader.url],
    { encoding: 'utf8', timeout: 120_000 },
  )
  t.equal(status, 0, `it can become the leader: ${stdout}`)
  t.equal(await leaderAmong([...daemons, joiner]), joiner)
  await writers.atFullSpeed(() => joiner.end('SIGKILL'))
  joiner.start()
  await joiner.ready()
  const reports = await writers.stop()
  const all: readonly Daemon[] = [...daemons, joiner]
  for (const daemon of all) t.notMatch(logOf(daemon), /"level":"error"/, daemon.url)
  await checkNothingLost(
    t,
    all.map(({ url }) => url),
    reports.flatMap(report => report.allocations),
  )
})
