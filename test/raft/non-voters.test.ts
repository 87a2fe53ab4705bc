// Tests that learners do not disturb the voters, and that they follow changes of the leader. Time is simulated.
import type { Message } from '../../src/raft/core/index.js'
import { type ClusterNode, RaftCluster } from '../support/raft-cluster.js'
import { SIM_EPOCH_MS } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const LEARNER_IDS = [4, 5, 6]
const MIB = 1 << 20

async function makeLearner(cluster: RaftCluster, nodeId: number): Promise<void> {
  const { driver } = await cluster.leader()
  const changes = [{ type: 'learner', nodeId }] as const
  const change = { transition: 'auto', changes, context: new Uint8Array() } as const
  await cluster.runUntilSettled(driver.changeMembership(change, Infinity))
}

async function begin(learnerClockOffsetMs = 0) {
  const cluster = new RaftCluster({ spareIds: LEARNER_IDS, core: { inflightBytesMax: 16 * MIB } })
  for (const nodeId of LEARNER_IDS) cluster.node(nodeId).wallOffsetMs = learnerClockOffsetMs
  await cluster.start()
  await cluster.leader()
  await cluster.clock.run(100)
  for (const nodeId of LEARNER_IDS) await makeLearner(cluster, nodeId)
  await cluster.clock.run(200)
  const sent: Message[] = []
  cluster.network.onSend = (_from, _to, messages) => void sent.push(...messages)
  const leader = await cluster.leader()
  return { cluster, leader, follower: cluster.followersOf(leader)[0] as ClusterNode, sent }
}

t.test('frozen, cut-off and dead learners delay no write or read', async t => {
  const { cluster, leader, follower } = await begin()
  cluster.node(4).process.pause()
  cluster.network.isolate(5)
  cluster.node(6).crash()
  follower.crash()
  let slowestMs = 0
  for (let count = 1; count <= 16; count++) {
    const startedMs = cluster.clock.nowMs
    leader.propose('x'.repeat(MIB / 8))
    await cluster.clock.runUntil(() => leader.state.commands.length === count)
    await cluster.runUntilSettled(leader.readIndex(1_000))
    slowestMs = Math.max(slowestMs, cluster.clock.nowMs - startedMs)
  }
  t.ok(slowestMs < 15, `a write and a read took ${slowestMs} ms`)
  for (const { inflightBytes } of leader.driver.status().progress)
    t.ok(inflightBytes < 1.2 * MIB, 'of 2 MiB, only a small window was sent')
})

t.test('reads at the voters cause no traffic to learners', async t => {
  const { cluster, leader, sent } = await begin()
  const startedMs = cluster.clock.nowMs
  for (let count = 0; count < 100; count++) await cluster.runUntilSettled(leader.readIndex(1_000))
  const periodicHeartbeats = Math.ceil((cluster.clock.nowMs - startedMs) / 50)
  t.ok(sent.filter(({ to }) => to === 4).length <= periodicHeartbeats)
})

t.test('learners on bad links do not slow down a failover', async t => {
  const { cluster, leader } = await begin()
  for (const voterId of [1, 2, 3])
    for (const nodeId of LEARNER_IDS)
      cluster.network.slowDown(voterId, nodeId, {
        roundTripMs: 600,
        bytesPerMs: 250,
        lossRate: 0.05,
      })
  const { term } = leader.driver.status()
  await cluster.clock.run(3_000)
  t.match(leader.driver.status(), { role: 'leader', term })
  cluster.network.isolate(leader.nodeId)
  const startedMs = cluster.clock.nowMs
  await cluster.leader(term)
  t.ok(cluster.clock.nowMs - startedMs < 850, 'within the normal election timeout')
})

t.test('the clocks of learners do not move the cluster’s time', async t => {
  const { cluster, leader } = await begin(-300_000)
  await cluster.clock.run(3_000)
  t.ok(Math.abs(leader.driver.entryTimeMs() - SIM_EPOCH_MS - cluster.clock.nowMs) < 10)
  t.ok((leader.driver.status().clockSkewMs as number) < 10)
})

t.test('a demoted voter notices that its leader is lost, but never campaigns', async t => {
  const { cluster, leader, follower, sent } = await begin()
  await makeLearner(cluster, follower.nodeId)
  await cluster.clock.run(100)
  cluster.network.isolate(follower.nodeId)
  await cluster.clock.run(1_500)
  t.equal(follower.driver.status().leaderId, leader.nodeId, 'a short gap is tolerated')
  await cluster.clock.run(1_000)
  t.equal(follower.driver.status().leaderId, 0)
  cluster.network.heal()
  leader.driver.transferLeadership(follower.nodeId)
  await cluster.clock.run(200)
  t.equal(follower.driver.status().leaderId, leader.nodeId)
  t.same(
    sent.filter(({ type }) => type === 'vote'),
    [],
  )
})

t.test('a voter that was demoted while it was cut off does not depose the leader', async t => {
  const { cluster, leader, follower } = await begin()
  const { term } = leader.driver.status()
  cluster.network.isolate(follower.nodeId)
  await makeLearner(cluster, follower.nodeId)
  await cluster.clock.run(2_000)
  cluster.network.heal()
  await cluster.clock.runUntil(() => follower.core.membership.learners.includes(follower.nodeId))
  t.match(follower.driver.status(), { role: 'follower', term, leaderId: leader.nodeId })
})
