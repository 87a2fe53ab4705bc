// Three voters and three non-voting nodes as real processes. The quorum depends only on the voters.
import type { Api } from '../../src/client/index.js'
import type { Daemon } from '../support/processes.js'
import { t } from '../support/tap.js'
import {
  killOnTeardown,
  leaderAmong,
  prepareJoiningNode,
  startCluster,
  withSmallLog,
} from './cluster-of-three.js'
import { untilNewestVersion } from './cluster-queries.js'
import { allocate, call, createNetwork } from './http.js'
import { checkNothingLost, startWriters } from './writers.js'

const NON_VOTER_IDS = [4, 5, 6]

t.setTimeout(600_000)

t.test('writes continue without all non-voters and one voter', async t => {
  const cluster = await startCluster(t, withSmallLog)
  const voters = cluster.daemons
  const { url } = voters[0] as Daemon
  const { id: networkId } = await createNetwork(url, '10.0.0.0/16')
  await untilNewestVersion(cluster.urls)
  const nonVoters: Daemon[] = []
  killOnTeardown(t, nonVoters)
  for (const nodeId of NON_VOTER_IDS) {
    const { daemon, peerAddress } = await prepareJoiningNode(cluster, nodeId)
    nonVoters.push(daemon)
    daemon.start()
    const body = { node_id: nodeId, addr: peerAddress, voting: false }
    const added = await call(url, '/api/v1/cluster/nodes', { method: 'POST', body })
    t.equal(added.status, 204, `node ${nodeId} is added`, { body: added.body })
    await daemon.ready()
  }
  const allocateAtNonVoters = () =>
    Promise.all(nonVoters.map(daemon => allocate(daemon.url, { network_id: networkId })))
  const acknowledgedBefore = await allocateAtNonVoters()

  // The voter that fails is the leader, so the other two must also win an election without the non-voters.
  const leader = await leaderAmong(voters)
  const stopped = [leader, ...nonVoters]
  await Promise.all(stopped.map(daemon => daemon.end('SIGKILL')))
  const survivors = voters.filter(daemon => daemon !== leader)
  await leaderAmong(survivors)
  const writers = startWriters({ urls: survivors.map(({ url }) => url), networkId, clients: 16 })
  t.teardown(() => writers.stop())
  await writers.waitForMore(1_500)
  const reports = await writers.stop()
  const failures = reports.flatMap(report => report.failures)
  t.same(failures, [], 'two of six nodes accept every write')

  const decisions = await call((survivors[0] as Daemon).url, '/api/v1/dhcp/decisions')
  const { unreachable_nodes } = decisions.body as { unreachable_nodes: number[] }
  t.same(unreachable_nodes, [voters.indexOf(leader) + 1], 'non-voters without DHCP are not asked')

  // A voter must not need the non-voters in order to start.
  leader.start()
  await leader.ready()
  for (const daemon of nonVoters) daemon.start()
  await Promise.all(nonVoters.map(daemon => daemon.ready()))
  const acknowledged = [
    ...acknowledgedBefore,
    ...reports.flatMap(report => report.allocations),
    ...(await allocateAtNonVoters()),
  ]
  const allUrls = [...voters, ...nonVoters].map(({ url }) => url)
  await checkNothingLost(t, allUrls, acknowledged)
  const { members } = (await call(url, '/api/v1/cluster/status')).body as Api.ClusterStatus
  const learnerIds = members.filter(({ role }) => role === 'learner').map(({ node_id }) => node_id)
  t.same(learnerIds, NON_VOTER_IDS, 'no leader has promoted them')

  await t.test('clients are given the voters first', async t => {
    const demoted = await call(url, '/api/v1/cluster/nodes/2/demote', { method: 'POST' })
    t.ok(demoted.status < 300, 'node 2 is demoted', { body: demoted.body })
    const { servers } = (await call(url, '/api/v1/cluster/servers')).body as Api.ClusterServers
    const nodeIds = servers.map(({ node_id }) => node_id)
    t.same(nodeIds, [1, 3, 2, 4, 5, 6])
  })
})
