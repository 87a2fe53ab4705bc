// Nodes exchange reports about their Raft logs and state, and a node stops if it finds a conflict: it has lost writes
// (`forgot`) or diverged (`another-history`). Tests causes other than a restored disk, and that no alarm is false.

import { type ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import { t } from '../../support/tap.js'
import { clusterOf, conflictsOf, REPORT_WAIT_MS, write } from './clusters.js'

t.test('a healthy cluster raises no alarm, even if a node loses power', async t => {
  const cluster = await new RaftCluster({ nodeIds: [1, 2, 3] }).start()
  await cluster.clock.run(2 * REPORT_WAIT_MS)
  const node = cluster.node(1)
  node.crash()
  await node.start()
  await cluster.clock.run(2 * REPORT_WAIT_MS)
  t.same(conflictsOf(cluster), {})
})

t.test('a reconnected link starts with reports, even without a restart', async t => {
  const cluster = await clusterOf(3)
  const { transport, nodeId } = cluster.followersOf(await cluster.leader())[0] as ClusterNode
  await transport.close()
  await cluster.clock.run(100)
  const firstSentByLink = new Map<string, string>()
  const note = (from: number, to: number, what: string) => {
    const link = `${from}>${to}`
    if ((from === nodeId || to === nodeId) && !firstSentByLink.has(link))
      firstSentByLink.set(link, what)
  }
  cluster.network.onSend = (from, to) => transport.running && note(from, to, 'messages')
  cluster.network.onSendReport = (from, to) => note(from, to, 'a report')
  await transport.start()
  await cluster.clock.run(REPORT_WAIT_MS)
  t.equal(firstSentByLink.size, 4)
  t.same([...new Set(firstSentByLink.values())], ['a report'])
  await write(cluster, 'on')
  t.same(conflictsOf(cluster), {})
})

t.test('a machine restored from a snapshot that includes memory stops', async t => {
  for (const role of ['follower', 'leader'] as const) {
    const cluster = await clusterOf(3)
    await write(cluster, 'a')
    const leader = await cluster.leader()
    const node = role === 'leader' ? leader : (cluster.followersOf(leader)[0] as ClusterNode)
    const rollBack = await node.snapshot()
    await write(cluster, 'b', 'c')
    await cluster.clock.run(REPORT_WAIT_MS)
    await rollBack()
    await cluster.clock.run(REPORT_WAIT_MS)
    t.match(conflictsOf(cluster), { [node.nodeId]: [{ type: 'forgot' }] }, role)
    t.same(node.state.texts, ['a'])
    await write(cluster, 'd')
    t.equal(Object.keys(conflictsOf(cluster)).length, 1)
  }
})

t.test('partitions, slow nodes, learners and a change of leader raise no false alarm', async t => {
  const cluster = await clusterOf(3, { spareIds: [4] })
  const leader = await cluster.leader()
  const [slow, isolated] = cluster.followersOf(leader) as [ClusterNode, ClusterNode]
  leader.propose('first')
  await cluster.waitUntilApplied('first', [leader])
  const learner = {
    changes: [{ type: 'learner', nodeId: 4 }],
    context: new Uint8Array(),
  } as const
  const deadlineMs = leader.process.monotonicMs() + 5_000
  await cluster.runUntilSettled(
    leader.driver.changeMembership({ transition: 'auto', ...learner }, deadlineMs),
  )
  await write(cluster, 'a')
  slow.process.pause()
  leader.propose('without the slow one')
  await cluster.clock.run(2 * REPORT_WAIT_MS)
  slow.process.resume()
  cluster.network.isolate(isolated.nodeId)
  leader.propose('without the other')
  await cluster.clock.run(2 * REPORT_WAIT_MS)
  cluster.network.heal()
  await write(cluster, 'b')
  const { term } = leader.driver.status()
  leader.driver.transferLeadership(slow.nodeId)
  await cluster.leader(term)
  await write(cluster, 'c')
  await cluster.clock.run(REPORT_WAIT_MS)
  t.same(conflictsOf(cluster), {})
  t.equal(cluster.node(4).state.texts.length, 6)
})

t.test('a corrupted state stops its node within seconds', async t => {
  const cluster = await clusterOf(3)
  await write(cluster, 'a', 'b')
  const node = cluster.followersOf(await cluster.leader())[0] as ClusterNode
  node.state.commands = node.state.commands.slice(1)
  await cluster.clock.run(2 * REPORT_WAIT_MS)
  t.match(conflictsOf(cluster), { [node.nodeId]: [{ type: 'another-history' }] })
  await write(cluster, 'c')
  t.equal(Object.keys(conflictsOf(cluster)).length, 1)
})

t.test('a single node cannot detect that its disk was rolled back', async t => {
  const cluster = await clusterOf(1)
  await write(cluster, 'a')
  const [node] = cluster.nodes as [ClusterNode]
  const rollBack = node.backUp()
  await write(cluster, 'b')
  rollBack()
  await node.start()
  await write(cluster, 'c')
  t.same(node.state.texts, ['a', 'c'])
  t.same(conflictsOf(cluster), {})
})
