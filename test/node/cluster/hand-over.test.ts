// A stopping leader first transfers its leadership. Runs on virtual time.

import { handOverLeadership } from '../../../src/node/cluster/hand-over.js'
import { type ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import { t } from '../../support/tap.js'

const ELECTION_MS = 400

/**
 * Runs a hand-over on `node`.
 * @returns how many virtual ms it took
 */
async function timeHandOver(cluster: RaftCluster, node: ClusterNode): Promise<number> {
  const startedMs = cluster.clock.nowMs
  let done = false
  void handOverLeadership(
    { electionMs: ELECTION_MS },
    { raft: node.driver, clock: node.process },
  ).then(() => {
    done = true
  })
  await cluster.clock.runUntil(() => done)
  return cluster.clock.nowMs - startedMs
}

t.test('when the hand-over returns, another node is the leader', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  leader.propose('first')
  await cluster.waitUntilApplied('first')
  const tookMs = await timeHandOver(cluster, leader)
  t.ok(tookMs < ELECTION_MS, `${tookMs} ms, less than an election timeout`)
  const { role, leaderId } = leader.driver.roleStatus()
  t.equal(role, 'follower')
  t.ok(cluster.followersOf(leader).some(node => node.nodeId === leaderId))
})

t.test('when the first candidate does not take over, the next one does', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  leader.propose('first')
  await cluster.waitUntilApplied('first')
  const [unreachable, successor] = cluster.followersOf(leader) as [ClusterNode, ClusterNode]
  // Give one follower the longest log, so that it is chosen first, and then cut it off.
  cluster.network.cut(leader.nodeId, successor.nodeId)
  leader.propose('only there')
  await cluster.waitUntilApplied('only there', [leader, unreachable])
  cluster.network.heal()
  cluster.network.cut(leader.nodeId, unreachable.nodeId)
  const tookMs = await timeHandOver(cluster, leader)
  t.ok(tookMs >= ELECTION_MS, `${tookMs} ms: the leader first waited for the unreachable candidate`)
  t.equal(leader.driver.roleStatus().leaderId, successor.nodeId)
})

t.test('a follower, or the only node, has nothing to hand over', async t => {
  const cluster = await new RaftCluster().start()
  const [follower] = cluster.followersOf(await cluster.leader())
  t.equal(await timeHandOver(cluster, follower as ClusterNode), 0)
  const alone = await new RaftCluster({ nodeIds: [1] }).start()
  const leader = await alone.leader()
  t.equal(await timeHandOver(alone, leader), 0)
})
