// Tests membership changes behind HAProxy: a fourth node joins by snapshot, a fifth replaces a follower, and the leader
// is removed. Clients that send idempotency keys notice nothing.

import { runClusterCommand } from '../support/cluster-command.js'
import { hasHaproxy } from '../support/haproxy.js'
import { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  leaderAmong,
  prepareJoiningNode,
  startCluster,
} from './cluster-of-three.js'
import { appliedIndexOf, metricOf, untilCompacted } from './cluster-queries.js'
import { haproxyFor } from './haproxy.js'
import { createNetwork } from './http.js'
import { adminEnvironment, adminToken } from './proxy-admin.js'
import { until } from './until.js'
import { checkNothingLost, STEADY_PAUSE_MS, startWriters } from './writers.js'

const CLIENTS = 4
/** Makes sure that the log is compacted before the fourth node joins. */
const environment = {
  ...adminEnvironment,
  IPAM_RAFT_COMPACT_ENTRIES: '100',
  IPAM_RAFT_TAIL_ENTRIES: '100',
}
const ENTRIES_BEFORE_JOIN = 300

t.test(
  'a node joins, one is replaced and the leader is removed behind HAProxy, and no request fails',
  { skip: hasHaproxy() ? false : 'HAProxy is not installed' },
  async t => {
    const cluster = await startCluster(t, ({ options }) => {
      return new Daemon({ ...options, environment })
    })
    const { daemons } = cluster
    const fourth = await prepareJoiningNode(cluster, 4)
    const fifth = await prepareJoiningNode(cluster, 5)
    killOnTeardown(t, [fourth.daemon, fifth.daemon])
    const everyone = [...daemons, fourth.daemon, fifth.daemon]
    const proxyUrl = await haproxyFor(
      t,
      everyone.map(({ url }) => url),
    )
    const asAdmin = ['--token', await adminToken(proxyUrl)]
    const network = await createNetwork(proxyUrl, '10.0.0.0/16')
    const writers = startWriters({
      urls: [proxyUrl],
      networkId: network.id,
      clients: CLIENTS,
      pauseMs: STEADY_PAUSE_MS,
    })
    await writers.atFullSpeed(() =>
      until(
        'the log is long enough to be compacted',
        async () => (await appliedIndexOf(proxyUrl)) > ENTRIES_BEFORE_JOIN,
      ),
    )
    await untilCompacted(cluster.urls, 1)
    const members = new Map(daemons.map((daemon, position) => [position + 1, daemon]))

    fourth.daemon.start()
    t.match(
      await runClusterCommand(proxyUrl, ['add', '4', fourth.peerAddress, ...asAdmin]),
      /4 is a voting member/,
    )
    await fourth.daemon.ready()
    members.set(4, fourth.daemon)
    t.equal(await metricOf(fourth.daemon.url, 'raft_snapshots_installed_total'), 1)

    const leader = await leaderAmong([...members.values()])
    const [oldId, old] = [...members].find(([, daemon]) => daemon !== leader) as [number, Daemon]
    fifth.daemon.start()
    await runClusterCommand(proxyUrl, [
      'replace',
      String(oldId),
      '5',
      fifth.peerAddress,
      ...asAdmin,
    ])
    await fifth.daemon.ready()
    members.delete(oldId)
    members.set(5, fifth.daemon)
    t.equal(await old.end('SIGTERM'), 0)

    const currentLeader = await leaderAmong([...members.values()])
    const [leaderId] = [...members].find(([, daemon]) => daemon === currentLeader) as [
      number,
      Daemon,
    ]
    await writers.atFullSpeed(() =>
      runClusterCommand(proxyUrl, ['remove', String(leaderId), ...asAdmin]),
    )
    members.delete(leaderId)
    t.equal(await currentLeader.end('SIGTERM'), 0)

    const reports = await writers.stop()
    const failures = reports.flatMap(report => report.failures)
    t.same(failures, [], 'no client got an error response')
    t.same(new Set(reports.map(report => report.retries)), new Set([0]), 'no connection broke')
    const urls = [...members.values()].map(({ url }) => url)
    const acknowledged = reports.flatMap(report => report.allocations)
    await checkNothingLost(t, urls, acknowledged)
  },
)
