// Tests membership changes under write load: a fourth node joins and is promoted automatically, then the leader is
// removed.

import type { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  leaderAmong,
  prepareJoiningNode,
  startCluster,
} from './cluster-of-three.js'
import { allocate, call, createNetwork } from './http.js'
import { until } from './until.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const CLIENTS = 8

/** The first command version that supports forced removal. */
const FORCED_REMOVAL_VERSION = 2

type Member = { readonly node_id: number; readonly role: string; readonly lag: number | null }

async function membersOf(url: string): Promise<readonly Member[]> {
  const { body } = await call(url, '/api/v1/cluster/status')
  return (body as { members: readonly Member[] }).members
}

/** The ids of the peers whose progress appears in the leader's metrics. */
async function peersInMetrics(url: string): Promise<readonly number[]> {
  const { body } = await call(url, '/metrics')
  const found = String(body).matchAll(/^raft_peer_match_index\{peer="(\d+)"\}/gm)
  return [...found].map(([, id]) => Number(id)).sort()
}

function nodeIdsExcept(daemons: readonly Daemon[], excluded: Daemon): readonly number[] {
  return daemons.flatMap((daemon, at) => (daemon === excluded ? [] : [at + 1]))
}

t.test(
  'a fourth node joins under load and is promoted automatically, then the leader is removed',
  async t => {
    const cluster = await startCluster(t)
    const { daemons, urls } = cluster
    const network = await createNetwork(urls[0] as string, '10.0.0.0/16')
    const { daemon: joiner, peerAddress } = await prepareJoiningNode(cluster, 4)
    killOnTeardown(t, [joiner])
    joiner.start()
    await until(
      'the joining node is up',
      async () => (await call(joiner.url, '/livez')).status === 200,
    )
    await until('the joining node reports that it waits to be added', async () => {
      const { status, body } = await call(joiner.url, '/api/v1/networks')
      return status === 503 && /waits to be added/.test((body as { error: string }).error)
    })
    t.equal((await call(joiner.url, '/readyz')).status, 503)

    const writers = startWriters({
      urls,
      networkId: network.id,
      clients: CLIENTS,
      pauseMs: STEADY_PAUSE_MS,
    })
    await allocate(urls[1] as string, { network_id: network.id })
    const leader = await leaderAmong(daemons)
    const followers = daemons.filter(daemon => daemon !== leader)
    const [first, second] = followers as [Daemon, Daemon]
    const body = { node_id: 4, addr: peerAddress }
    const nodesPath = '/api/v1/cluster/nodes'
    t.equal((await call(first.url, nodesPath, { method: 'POST', body })).status, 204)
    t.equal(
      (await call(second.url, nodesPath, { method: 'POST', body })).status,
      409,
      'adding it twice is refused',
    )
    await until('node 4 is listed as a learner', async () =>
      (await membersOf(first.url)).some(({ node_id, role }) => node_id === 4 && role === 'learner'),
    )
    await until('the leader has promoted it', async () =>
      (await membersOf(first.url)).some(
        ({ node_id, role }) => node_id === 4 && role === 'follower',
      ),
    )
    await joiner.ready()
    await allocate(joiner.url, { network_id: network.id })

    t.same(
      await peersInMetrics(leader.url),
      [...nodeIdsExcept(daemons, leader), 4],
      'the leader has metrics for every peer',
    )

    const leaderId =
      (await leaderAmong([...daemons, joiner])) === leader ? daemons.indexOf(leader) + 1 : 0
    t.not(leaderId, 0, 'the leader has not changed')
    const url = `${nodesPath}/${leaderId}?force=true`
    const removed = await writers.atFullSpeed(() => call(second.url, url, { method: 'DELETE' }))
    t.equal(removed.status, 204, JSON.stringify(removed.body))
    const remaining = [first, second, joiner]
    const commandVersionAt = async (url: string): Promise<unknown> =>
      Reflect.get((await call(url, '/api/v1/cluster/status')).body as object, 'command_version')
    t.ok(Number(await commandVersionAt(joiner.url)) >= FORCED_REMOVAL_VERSION)
    t.equal(await commandVersionAt(joiner.url), await commandVersionAt(second.url))
    await leaderAmong(remaining)
    t.same(
      (await membersOf(joiner.url)).map(({ node_id }) => node_id),
      [1, 2, 3, 4].filter(id => id !== leaderId),
    )
    const peers = await peersInMetrics((await leaderAmong(remaining)).url)
    t.notOk(peers.includes(leaderId), 'the removed node is gone from the metrics')
    await until('the removed node reports its removal', async () => {
      const answer = await call(leader.url, '/api/v1/networks', {
        method: 'POST',
        body: { cidr: '192.0.2.0/24' },
      })
      return answer.status === 503 && JSON.stringify(answer.body).includes('removed')
    })
    t.match(await call(leader.url, '/readyz'), { status: 503, body: /removed/ })
    t.equal((await call(leader.url, '/livez')).status, 200)
    await leader.end('SIGTERM')
    leader.start()
    await until('it still reports its removal after a restart', async () => {
      const { status, body } = await call(leader.url, '/readyz')
      return status === 503 && String(body).includes('removed')
    })
    const removedMember = { node_id: leaderId, addr: '127.0.0.1:1' }
    t.match(await call(first.url, nodesPath, { method: 'POST', body: removedMember }), {
      status: 409,
      body: { reason: 'member-id-used' },
    })
    const statusesBefore = await Promise.all(
      remaining.map(({ url }) => call(url, '/api/v1/cluster/status')),
    )
    for (const daemon of remaining) await allocate(daemon.url, { network_id: network.id })
    const reports = await writers.stop()
    const failures = reports.flatMap(report => report.failures)
    t.same(
      failures.filter(failure => !(failure.startsWith(leader.url) && failure.includes(': 503 '))),
      [],
      'no other node has failed a request',
    )
    await checkNothingLost(
      t,
      remaining.map(({ url }) => url),
      reports.flatMap(report => report.allocations),
    )
    const statusesAfter = await Promise.all(
      remaining.map(({ url }) => call(url, '/api/v1/cluster/status')),
    )
    t.same(
      statusesAfter.map(({ body: status }) => (status as { term: number }).term),
      statusesBefore.map(({ body: status }) => (status as { term: number }).term),
      'the removed node causes no new election',
    )
  },
)
