// Three real Raft drivers and cores in virtual time: elections, replication and node failures. Commands are strings;
// `state.texts` lists those that a node has applied. `cluster.leader(term)` waits for a leader of a later term, and
// `cluster.runUntilSettled(promise)` advances the time until the promise settles.

import { RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'

t.test('three nodes elect one leader, and what it accepts is applied everywhere', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  t.equal(leader.propose('first'), 'accepted')
  await cluster.waitUntilApplied('first')
  for (const node of cluster.nodes) {
    t.same(node.state.texts, ['first'])
    t.equal(node.driver.status().leaderId, leader.nodeId)
  }
  const leaders = cluster.nodes.filter(node => node.driver.status().role === 'leader')
  t.same(leaders, [leader])
})

t.test('a follower rejects proposals', async t => {
  const cluster = await new RaftCluster().start()
  const [follower] = cluster.followersOf(await cluster.leader())
  t.equal(follower?.propose('not here'), 'not-leader')
})

t.test('commands proposed during a disk write are batched into the next one', async t => {
  const cluster = await new RaftCluster({ diskMs: 20 }).start()
  const leader = await cluster.leader()
  leader.propose('settled')
  await cluster.waitUntilApplied('settled')
  const batchesBefore = leader.disk.batches.length
  leader.propose('opens a write')
  await cluster.clock.run(1)
  for (let number = 0; number < 100; number++) {
    t.equal(leader.propose(`command ${number}`), 'accepted')
    await cluster.clock.run(0.1)
  }
  await cluster.waitUntilApplied('command 99')
  const batches = leader.disk.batches.slice(batchesBefore)
  t.same(
    batches.map(batch => batch.entries.length),
    [1, 100],
  )
})

t.test('commands proposed in one event loop turn reach each follower in one frame', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  leader.propose('settled')
  await cluster.waitUntilApplied('settled')
  await cluster.clock.run(5)
  const entryCounts: number[] = []
  cluster.network.onSend = (from, _, messages) => {
    for (const message of messages)
      if (from === leader.nodeId && message.type === 'append' && message.entries.length > 0)
        entryCounts.push(message.entries.length)
  }
  for (let number = 0; number < 50; number++) leader.propose(`command ${number}`)
  await cluster.waitUntilApplied('command 49')
  t.same(entryCounts, [50, 50])
})

t.test('when the leader is killed the others go on, without waiting for a timeout', async t => {
  const cluster = await new RaftCluster().start()
  const first = await cluster.leader()
  first.propose('before')
  await cluster.waitUntilApplied('before')
  first.crash()
  const killedMs = cluster.clock.nowMs
  const second = await cluster.leader(first.driver.status().term)
  t.ok(cluster.clock.nowMs - killedMs < 400, 'less than the shortest election timeout')
  second.propose('after')
  const survivors = cluster.followersOf(first)
  await cluster.waitUntilApplied('after', survivors)
  for (const node of survivors) t.same(node.state.texts, ['before', 'after'])
})

t.test('a killed node comes back from its disk and catches up', async t => {
  const cluster = await new RaftCluster().start()
  const first = await cluster.leader()
  first.propose('before')
  await cluster.waitUntilApplied('before')
  first.crash()
  const second = await cluster.leader(first.driver.status().term)
  second.propose('while it was away')
  await cluster.waitUntilApplied('while it was away', cluster.followersOf(first))
  // Discard its applied state, so that it has to rebuild it from the log.
  first.state.durable = 0
  first.state.dropUndurableState()
  await first.start()
  await cluster.waitUntilApplied('while it was away')
  t.same(first.state.texts, ['before', 'while it was away'])
})

t.test('a cluster that loses power keeps everything it applied', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  for (let number = 0; number < 20; number++) leader.propose(`command ${number}`)
  await cluster.waitUntilApplied('command 19', [leader])
  // The applied state survives only up to index 5; the rest must come from the log.
  for (const node of cluster.nodes) node.state.durable = 5
  for (const node of cluster.nodes) node.crash()
  for (const node of cluster.nodes) await node.start()
  await cluster.leader()
  await cluster.waitUntilApplied('command 19')
  const expected = Array.from({ length: 20 }, (_, number) => `command ${number}`)
  for (const node of cluster.nodes) t.same(node.state.texts, expected)
})

t.test('the only voter leads at once, and again after a restart', async t => {
  const cluster = await new RaftCluster({ nodeIds: [1] }).start()
  const node = cluster.node(1)
  await cluster.leader()
  t.ok(cluster.clock.nowMs < 50, 'long before an election timeout')
  node.propose('alone')
  await cluster.waitUntilApplied('alone')
  t.equal(await cluster.runUntilSettled(node.readIndex(100)), node.driver.status().commit)
  node.crash()
  const downMs = cluster.clock.nowMs
  await node.start()
  await cluster.leader()
  t.ok(cluster.clock.nowMs - downMs < 50)
  t.same(node.state.texts, ['alone'])
})

t.test('a node does not become leader until it is allowed to vote', async t => {
  const cluster = await new RaftCluster({ nodeIds: [1], core: { mayVote: false } }).start()
  const node = cluster.node(1)
  await cluster.clock.run(5_000)
  t.equal(node.driver.status().role, 'follower')
  node.core.allowVote()
  await cluster.leader()
  t.equal(node.driver.status().role, 'leader')
})

t.test('leadership is handed over when asked, at the leader or at a follower', async t => {
  const cluster = await new RaftCluster().start()
  const first = await cluster.leader()
  const [second, third] = cluster.followersOf(first)
  if (second === undefined || third === undefined) throw new Error('three nodes have two followers')
  first.driver.transferLeadership(second.nodeId)
  t.equal(await cluster.leader(first.driver.status().term), second)
  await cluster.clock.runUntil(() => third.driver.status().leaderId === second.nodeId)
  third.driver.transferLeadership(third.nodeId)
  t.equal(await cluster.leader(second.driver.status().term), third)
})

t.test('a stopped node refuses everything, sends nothing and has closed its log', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  const statuses: string[] = []
  leader.driver.onStatus(status => statuses.push(`${status.role} of ${status.leaderId}`))
  leader.propose('the last')
  const waiting = leader.driver.waitApplied(1_000, 1_000_000)
  const reading = leader.readIndex(1_000_000)
  await cluster.clock.run(0)
  await Promise.all([
    t.rejects(cluster.runUntilSettled(waiting), { code: 'stopped' }),
    t.rejects(cluster.runUntilSettled(reading), { code: 'stopped' }),
    cluster.runUntilSettled(leader.driver.stop()),
  ])
  t.same(statuses, ['follower of 0'], 'leader id 0 means no leader')
  t.equal(leader.propose('too late'), 'not-leader')
  t.equal(leader.driver.status().role, 'follower')
  await t.rejects(leader.readIndex(1_000), { code: 'stopped' })
  await t.rejects(leader.driver.waitApplied(0, 1_000_000), { code: 'stopped' })
  let sent = 0
  cluster.network.onSend = from => {
    if (from === leader.nodeId) sent += 1
  }
  await cluster.clock.run(1_000)
  t.equal(sent, 0)
  t.doesNotThrow(() => leader.disk.open(), 'the log store was closed')
})

t.test(
  'a status listener hears of the new leader once, and nothing after unsubscribing',
  async t => {
    const cluster = new RaftCluster()
    await cluster.start()
    const node = cluster.node(1)
    const heard: number[] = []
    const unsubscribe = node.driver.onStatus(({ leaderId }) => {
      if (leaderId !== 0) heard.push(leaderId)
    })
    const first = await cluster.leader()
    await cluster.clock.run(100)
    t.same(heard, [first.nodeId])
    t.equal(node.counts.elections, 1)
    unsubscribe()
    first.driver.transferLeadership(cluster.followersOf(first)[0]?.nodeId ?? 0)
    await cluster.leader(first.driver.status().term)
    t.same(heard, [first.nodeId])
  },
)
