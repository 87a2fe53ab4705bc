// Tests linearizable reads on simulated nodes: no stale answer from a leader that was cut off, paused or deposed.

import { type ClusterNode, RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'

/** Reads as the gateway does. @returns the commands in the node's state at that moment */
async function read(cluster: RaftCluster, node: ClusterNode, timeoutMs: number): Promise<string[]> {
  const deadlineMs = node.process.monotonicMs() + timeoutMs
  const state = node.driver
    .readIndex(true, deadlineMs)
    .then(index => node.driver.waitApplied(index, deadlineMs))
    .then(() => node.state.texts)
  return cluster.runUntilSettled(state)
}

t.test('a read on any node sees every write acknowledged before it', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  for (let number = 0; number < 5; number++) {
    leader.propose(`command ${number}`)
    await cluster.waitUntilApplied(`command ${number}`, [leader])
    for (const node of cluster.nodes)
      t.ok((await read(cluster, node, 1_000)).includes(`command ${number}`), `node ${node.nodeId}`)
  }
})

t.test('reads of one event loop turn share one request to the leader', async t => {
  const cluster = await new RaftCluster().start()
  const [follower] = cluster.followersOf(await cluster.leader())
  if (follower === undefined) throw new Error('three nodes have a follower')
  const contexts: number[] = []
  cluster.network.onSend = (_, __, messages) => {
    for (const message of messages)
      if (message.type === 'read-index') contexts.push(message.context)
  }
  const reads = Array.from({ length: 100 }, () => follower.readIndex(1_000))
  const indices = await cluster.runUntilSettled(Promise.all(reads))
  t.equal(contexts.length, 1)
  t.equal(new Set(indices).size, 1)
})

t.test('a leader that is cut off serves no linearizable read, and steps down', async t => {
  const cluster = await new RaftCluster().start()
  const oldLeader = await cluster.leader()
  oldLeader.propose('old')
  await cluster.waitUntilApplied('old')
  cluster.network.isolate(oldLeader.nodeId)
  const longRead = oldLeader.readIndex(5_000)
  const shortRead = oldLeader.readIndex(50)
  await t.rejects(
    cluster.runUntilSettled(shortRead),
    { code: 'deadline' },
    'it still believes that it leads',
  )
  const newLeader = await cluster.leader(oldLeader.driver.status().term)
  newLeader.propose('new')
  await cluster.waitUntilApplied('new', cluster.followersOf(oldLeader))
  await t.rejects(cluster.runUntilSettled(longRead), { code: 'no-leader' })
  t.not(oldLeader.driver.status().role, 'leader')
  cluster.network.heal()
  t.same(await read(cluster, oldLeader, 5_000), ['old', 'new'])
})

t.test('a leader stopped for ten seconds serves no stale read when it wakes', async t => {
  const cluster = await new RaftCluster().start()
  const oldLeader = await cluster.leader()
  oldLeader.propose('old')
  await cluster.waitUntilApplied('old')
  oldLeader.process.pause()
  const newLeader = await cluster.leader(oldLeader.driver.status().term)
  newLeader.propose('new')
  await cluster.waitUntilApplied('new', cluster.followersOf(oldLeader))
  await cluster.clock.run(10_000)
  oldLeader.process.resume()
  // The read is its first input after waking, before it has heard of the new leader.
  t.equal(oldLeader.driver.status().role, 'leader')
  const texts = await read(cluster, oldLeader, 5_000)
  t.same(texts, ['old', 'new'])
  t.equal(oldLeader.counts.stalls, 1)
  t.ok(oldLeader.logged('this process stalled'))
})

t.test('reads begun before or during a pause see at least the state at their start', async t => {
  const cluster = await new RaftCluster().start()
  const oldLeader = await cluster.leader()
  oldLeader.propose('old')
  await cluster.waitUntilApplied('old')
  const reading = read(cluster, oldLeader, 60_000)
  await cluster.clock.run(1)
  oldLeader.process.pause()
  const newLeader = await cluster.leader(oldLeader.driver.status().term)
  newLeader.propose('new')
  await cluster.waitUntilApplied('new', cluster.followersOf(oldLeader))
  const readDuringPause = oldLeader.readIndex(60_000)
  oldLeader.process.resume()
  t.ok((await reading).includes('old'))
  const index = await cluster.runUntilSettled(readDuringPause)
  t.ok(
    index >= (newLeader.state.commands.at(-1)?.index ?? 0),
    'a read begun during the pause sees the new write',
  )
})

t.test('reads that wait through an election are answered by the new leader', async t => {
  const cluster = await new RaftCluster().start()
  const oldLeader = await cluster.leader()
  oldLeader.propose('old')
  await cluster.waitUntilApplied('old')
  const [follower] = cluster.followersOf(oldLeader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  oldLeader.crash()
  const reading = read(cluster, follower, 10_000)
  t.same(await reading, ['old'])
})

t.test('a read is retried if its request was lost', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  const contexts = new Set<number>()
  cluster.network.onSend = (_, __, messages) => {
    for (const message of messages) if (message.type === 'read-index') contexts.add(message.context)
  }
  cluster.network.cut(follower.nodeId, leader.nodeId)
  const reading = follower.readIndex(5_000)
  await cluster.clock.run(150)
  cluster.network.heal()
  await cluster.runUntilSettled(reading)
  t.equal(contexts.size, 2, 'the retry has a new request id (context)')
})

t.test('a read without a quorum check still needs a leader', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  leader.propose('old')
  await cluster.waitUntilApplied('old')
  await cluster.clock.run(100)
  const [follower] = cluster.followersOf(leader)
  const { commit } = leader.driver.status()
  t.equal(await cluster.runUntilSettled(leader.readIndex(1_000, false)), commit)
  t.equal(
    await cluster.runUntilSettled(follower?.readIndex(1_000, false) ?? Promise.resolve(0)),
    commit,
  )
  for (const node of cluster.followersOf(leader)) node.crash()
  await cluster.clock.run(1_000)
  await t.rejects(cluster.runUntilSettled(leader.readIndex(500, false)), { code: 'no-leader' })
})

t.test('a node knows how long ago it heard from its leader', async t => {
  const cluster = await new RaftCluster().start()
  t.equal(cluster.node(1).driver.status().leaderHeardMs, null, 'never')
  const leader = await cluster.leader()
  leader.propose('told')
  await cluster.waitUntilApplied('told')
  await cluster.clock.run(100)
  const [follower] = cluster.followersOf(leader)
  if (follower === undefined) throw new Error('three nodes have a follower')
  t.equal(leader.driver.status().leaderHeardMs, 0)
  t.ok((follower.driver.status().leaderHeardMs ?? 1_000) < 60, 'about a heartbeat')
  t.equal(follower.driver.status().leaderCommit, leader.driver.status().commit)
  cluster.network.isolate(follower.nodeId)
  await cluster.clock.run(3_000)
  t.ok((follower.driver.status().leaderHeardMs ?? 0) > 2_900)
})
