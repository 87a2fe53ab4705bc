// Tests time on simulated nodes: pauses cause no elections, and clocks that are hours off do not affect entry
// timestamps.

import { RaftCluster } from '../support/raft-cluster.js'
import { SIM_EPOCH_MS } from '../support/sim-clock.js'
import { t } from '../support/tap.js'

const HOUR_MS = 3_600_000

t.test('a follower paused for a minute starts no election when it wakes', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  const { term } = leader.driver.status()
  const [sleeper] = cluster.followersOf(leader)
  if (sleeper === undefined) throw new Error('three nodes have a follower')
  for (const sleepMs of [250, 1_000, 5_000, 60_000]) {
    const votes: string[] = []
    cluster.network.onSend = (from, _, messages) => {
      for (const message of messages) if (message.type === 'vote') votes.push(`vote of ${from}`)
    }
    sleeper.process.pause()
    await cluster.clock.run(sleepMs)
    leader.propose(`after ${sleepMs}`)
    sleeper.process.resume()
    await cluster.waitUntilApplied(`after ${sleepMs}`)
    await cluster.clock.run(1_000)
    t.same(votes, [], `asleep for ${sleepMs} ms`)
    t.equal(leader.driver.status().term, term)
  }
  t.equal(sleeper.counts.stalls, 4, 'each pause is counted as an event loop stall')
})

t.test('nodes that were all paused together keep their leader', async t => {
  const cluster = await new RaftCluster().start()
  const leader = await cluster.leader()
  const { term } = leader.driver.status()
  await cluster.clock.run(500)
  for (const node of cluster.nodes) node.process.pause()
  await cluster.clock.run(HOUR_MS)
  for (const node of cluster.nodes) node.process.resume()
  leader.propose('awake')
  await cluster.waitUntilApplied('awake')
  t.equal(leader.driver.status().term, term)
})

t.test('one clock that is hours off, even the leader’s, does not affect timestamps', async t => {
  for (const offsetMs of [5 * HOUR_MS, -5 * HOUR_MS])
    for (const skewedNodeId of [1, 2, 3]) {
      const cluster = new RaftCluster({ seed: skewedNodeId })
      cluster.node(skewedNodeId).wallOffsetMs = offsetMs
      await cluster.start()
      for (let transfers = 1; transfers <= 3; transfers++) {
        const leader = await cluster.leader()
        leader.propose(`by ${leader.nodeId}`)
        await cluster.clock.run(200)
        leader.propose(`again by ${leader.nodeId}`)
        await cluster.waitUntilApplied(`again by ${leader.nodeId}`)
        leader.driver.transferLeadership((leader.nodeId % 3) + 1)
        // Waits for a leader of a later term.
        await cluster.leader(leader.driver.status().term)
      }
      const trueMs = SIM_EPOCH_MS + cluster.clock.nowMs
      const times = cluster.node(1).state.commands.map(command => command.timeMs)
      t.ok(times.length >= 6)
      t.same(times, times.slice().sort(), 'time never goes back')
      for (const timeMs of times)
        t.ok(Math.abs(trueMs - timeMs) < 10_000, `node ${skewedNodeId} is off by ${offsetMs} ms`)
    }
})

t.test('a new cluster whose first two clocks disagree waits for the third', async t => {
  const cluster = new RaftCluster()
  cluster.node(1).wallOffsetMs = -7 * HOUR_MS
  for (const nodeId of [1, 2]) await cluster.node(nodeId).start()
  const first = await cluster.leader()
  await cluster.clock.run(3_000)
  t.equal(first.propose('too early'), 'not-leader')
  await cluster.node(3).start()
  await cluster.clock.run(3_000)
  t.equal(first.propose('first'), 'accepted')
  await cluster.waitUntilApplied('first')
  const timeMs = first.state.commands.at(-1)?.timeMs ?? 0
  t.ok(
    Math.abs(SIM_EPOCH_MS + cluster.clock.nowMs - timeMs) < 10_000,
    'stamped by the correct clocks',
  )
})

t.test('if the third node never starts, the cluster uses the earlier of two clocks', async t => {
  const cluster = new RaftCluster()
  cluster.node(1).wallOffsetMs = 5 * HOUR_MS
  const two = [cluster.node(1), cluster.node(2)]
  for (const node of two) await node.start()
  const leader = await cluster.leader()
  await cluster.clock.run(11_000)
  t.equal(leader.propose('first'), 'accepted')
  await cluster.waitUntilApplied('first', two)
  const timeMs = leader.state.commands.at(-1)?.timeMs ?? 0
  t.ok(Math.abs(SIM_EPOCH_MS + cluster.clock.nowMs - timeMs) < 10_000)
})

t.test('with one node down, cluster time ignores a jump of the leader’s clock', async t => {
  for (const offsetMs of [5 * HOUR_MS, -5 * HOUR_MS]) {
    const cluster = await new RaftCluster().start()
    const old = await cluster.leader()
    old.propose('before')
    await cluster.waitUntilApplied('before')
    const { term } = old.driver.status()
    old.crash()
    await cluster.clock.run(5_000)
    const leader = await cluster.leader(term)
    leader.process.wallOffsetMs = offsetMs
    await cluster.clock.run(2_000)
    const differenceMs = leader.driver.clockReading()?.differenceMs
    t.ok(Math.abs(differenceMs ?? HOUR_MS) < 1_000, `a clock off by ${offsetMs} ms`)
  }
})

t.test('a leader whose clock alone is hours fast does not stamp entries with it', async t => {
  const cluster = new RaftCluster()
  for (const node of cluster.nodes) if (node.nodeId === 3) node.wallOffsetMs = 9 * HOUR_MS
  await cluster.start()
  const first = await cluster.leader()
  const three = cluster.node(3)
  if (first !== three) {
    first.driver.transferLeadership(3)
    await cluster.clock.runUntil(() => three.driver.status().role === 'leader')
  }
  // Propose at the first moment the new leader accepts commands.
  for (let ms = 0; ms < 1_000 && three.propose('at once') !== 'accepted'; ms++)
    await cluster.clock.run(1)
  await cluster.waitUntilApplied('at once')
  const timeMs = three.state.commands.at(-1)?.timeMs ?? 0
  t.ok(Math.abs(SIM_EPOCH_MS + cluster.clock.nowMs - timeMs) < 10_000)
})

t.test('the leader reports the clock skew between the voters', async t => {
  const cluster = new RaftCluster()
  cluster.node(2).wallOffsetMs = 7_000
  await cluster.start()
  const leader = await cluster.leader()
  await cluster.clock.run(500)
  const skewMs = leader.driver.status().clockSkewMs ?? 0
  t.ok(Math.abs(skewMs - 7_000) < 100)
  const [follower] = cluster.followersOf(leader)
  t.equal(follower?.driver.status().clockSkewMs, undefined)
})

t.test('when all clocks jump, back or ahead, entry timestamps do not jump', async t => {
  for (const jumpMs of [-HOUR_MS, HOUR_MS, 87_600 * HOUR_MS]) {
    const cluster = await new RaftCluster().start()
    const leader = await cluster.leader()
    leader.propose('before')
    await cluster.waitUntilApplied('before')
    const startedMs = cluster.clock.nowMs
    for (const node of cluster.nodes) node.process.wallOffsetMs = jumpMs
    await cluster.clock.run(5_000)
    leader.driver.transferLeadership((leader.nodeId % 3) + 1)
    const successor = await cluster.leader(leader.driver.status().term)
    successor.propose('after')
    await cluster.waitUntilApplied('after')
    const [before, after] = successor.state.commands
    const passedMs = (after?.timeMs ?? 0) - (before?.timeMs ?? 0)
    t.ok(
      Math.abs(passedMs - (cluster.clock.nowMs - startedMs)) < 500,
      `${passedMs} ms passed after a jump by ${jumpMs}`,
    )
  }
})

t.test('elections that follow each other do not set the time back', async t => {
  for (const losesQuorum of [false, true]) {
    const cluster = await new RaftCluster().start()
    const first = await cluster.leader()
    first.propose('before')
    await cluster.waitUntilApplied('before')
    const absent = losesQuorum ? cluster.followersOf(first) : []
    for (const node of absent) node.crash()
    await cluster.clock.run(40_000)
    for (const node of absent) await node.start()
    for (let transfers = 0; transfers < 2; transfers++) {
      const leader = await cluster.leader()
      await cluster.clock.run(100)
      leader.driver.transferLeadership((leader.nodeId % 3) + 1)
      await cluster.leader(leader.driver.status().term)
    }
    const last = await cluster.leader()
    await cluster.clock.run(100)
    last.propose('after')
    await cluster.waitUntilApplied('after')
    const lagMs = SIM_EPOCH_MS + cluster.clock.nowMs - (last.state.commands.at(-1)?.timeMs ?? 0)
    t.ok(
      Math.abs(lagMs) < 1_000,
      `${lagMs} ms behind, ${losesQuorum ? 'after' : 'without'} an outage`,
    )
  }
})
