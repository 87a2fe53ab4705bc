// A node whose main thread is stalled keeps replicating, stops leading if the stall lasts, and does not grow in memory.
import { type ClusterNode, RaftCluster } from '../support/raft-cluster.js'
import type { ClusterOptions } from '../support/sim-cluster.js'
import { t } from '../support/tap.js'

async function startCluster(options: Partial<ClusterOptions> = {}) {
  const cluster = await new RaftCluster({ hasExactStatus: false, ...options }).start()
  const leader = await cluster.leader()
  await cluster.clock.run(500)
  const [first, second] = cluster.followersOf(leader) as [ClusterNode, ClusterNode]
  return { cluster, leader, first, second, term: leader.core.status().term }
}

function termsOf(cluster: RaftCluster): number[] {
  return [...new Set(cluster.nodes.filter(node => node.alive).map(node => node.core.status().term))]
}

t.test('a leader commits and confirms reads during a short stall', async t => {
  const { cluster, leader, first, second, term } = await startCluster()
  leader.mainThread.stall()
  await cluster.clock.run(1_500)
  t.equal(leader.propose('during'), 'accepted')
  const index = await cluster.runUntilSettled(first.readIndex(100))
  await cluster.clock.run(100)
  t.same([first.state.texts, second.state.texts, leader.state.texts], [['during'], ['during'], []])
  t.ok(index > 0)
  await cluster.clock.run(1_200)
  leader.mainThread.resume()
  await cluster.clock.run(5_000)
  t.same([termsOf(cluster), leader.state.texts], [[term], ['during']])
})

for (const isOneDown of [false, true])
  t.test(
    `a leader that stays stalled hands over once${isOneDown ? ', with one node down' : ''}`,
    async t => {
      const { cluster, leader, first, second, term } = await startCluster()
      if (isOneDown) second.crash()
      leader.mainThread.stall()
      await cluster.clock.run(3_500)
      const successor = [first, second].find(node => node.core.role === 'leader')
      t.ok(successor !== undefined, 'within 3.5 s')
      successor?.propose('after')
      await cluster.clock.run(20_000)
      t.same([termsOf(cluster), first.state.texts], [[term + 1], ['after']])
      const reported = () =>
        successor?.driver.status().progress.find(peer => peer.nodeId === leader.nodeId)
      t.match(
        reported(),
        { isStalled: true, cannotServe: true },
        'the successor knows of the stall',
      )
      leader.mainThread.resume()
      await cluster.clock.run(500)
      t.match(reported(), { isStalled: false, cannotServe: false })
      t.match(leader.driver.roleStatus(), { role: 'follower', leaderId: successor?.nodeId })
    },
  )

t.test(
  'nothing happens if all nodes are stalled, even if the leader resumes a little later',
  async t => {
    const { cluster, leader, first, second, term } = await startCluster()
    for (const node of cluster.nodes) node.mainThread.stall()
    await cluster.clock.run(10_000)
    first.mainThread.resume()
    second.mainThread.resume()
    await cluster.clock.run(800)
    leader.mainThread.resume()
    await cluster.clock.run(5_000)
    t.same(termsOf(cluster), [term])
  },
)

t.test('leadership does not go to another stalled node', async t => {
  const { cluster, leader, first, second } = await startCluster()
  leader.mainThread.stall()
  first.mainThread.stall()
  await cluster.clock.run(4_000)
  t.equal(second.core.role, 'leader')
})

t.test('a stalled node votes, but does not campaign until it resumes', async t => {
  const { cluster, leader, first, second, term } = await startCluster()
  first.mainThread.stall()
  second.mainThread.stall()
  await cluster.clock.run(3_100)
  leader.crash()
  await cluster.clock.run(5_000)
  t.same(termsOf(cluster), [term])
  second.mainThread.resume()
  await cluster.clock.run(2_000)
  t.equal(second.core.role, 'leader')
})

t.test('a pause of the whole process is not taken for a stall of its main thread', async t => {
  const { cluster, leader } = await startCluster({ nodeIds: [1] })
  leader.process.pause()
  await cluster.clock.run(10_000)
  leader.process.resume()
  await cluster.clock.run(100)
  t.notOk(leader.logged('the main thread is stalled'))
  t.ok(leader.logged('the Raft thread stalled'))
})

t.test('neither the log nor the channel of a stalled follower grows without limit', async t => {
  const unappliedBytesMax = 12 << 20
  const { cluster, leader, first } = await startCluster({ driver: { unappliedBytesMax } })
  first.mainThread.stall()
  const command = 'x'.repeat(200_000)
  for (let count = 0; count < 100; count++) {
    t.equal(leader.propose(command), 'accepted')
    leader.driver.sendApplication(first.nodeId, new Uint8Array(500_000))
    await cluster.clock.run(20)
  }
  t.ok(
    first.core.logBytes < unappliedBytesMax + (1 << 20),
    `the log has ${first.core.logBytes} bytes`,
  )
  const waitingCount = first.channel.waitingForMain.length
  t.ok(waitingCount < 90, `${waitingCount} of 200 entries and frames are in the channel`)
  first.mainThread.resume()
  await cluster.clock.runUntil(() => first.state.commands.length === 100, 5_000)
})

t.test('a leader whose state is too far behind its log refuses commands', async t => {
  const { cluster, leader } = await startCluster({ driver: { unappliedBytesMax: 1_000 } })
  leader.mainThread.stall()
  t.equal(leader.propose('x'.repeat(1_000)), 'accepted')
  await cluster.clock.run(100)
  t.equal(leader.propose('more'), 'overloaded')
  leader.mainThread.resume()
  await cluster.clock.run(100)
  t.equal(leader.propose('more'), 'accepted')
})

t.test('the status that a main thread has after a stall shows its age', async t => {
  const { cluster, first } = await startCluster()
  await cluster.runUntilSettled(first.readIndex(100))
  first.mainThread.stall()
  await cluster.clock.run(2_000)
  const { leaderHeardMs, stateAgeMs, confirmationAgeMs } = first.driver.status()
  for (const ageMs of [leaderHeardMs, stateAgeMs, confirmationAgeMs]) t.ok((ageMs ?? 0) >= 2_000)
})

t.test('an old copy of the status does not let a leader expire anything', async t => {
  const { cluster, leader } = await startCluster()
  await cluster.clock.runUntil(() => leader.driver.clockReading()?.isSettled === true)
  leader.process.suspend()
  await cluster.clock.run(60_000)
  t.equal(leader.driver.clockReading()?.isSettled, false)
})

t.test('a peer that is behind is admitted only once its history was compared', async t => {
  const { cluster, leader, first, second } = await startCluster()
  leader.propose('shared')
  await cluster.waitUntilApplied('shared')
  first.crash()
  leader.propose('missed')
  await cluster.waitUntilApplied('missed', [leader, second])
  await cluster.clock.run(100)
  second.crash()
  // The same entries have had another effect on this node's state.
  first.state.commands = first.state.commands.map(command => ({ ...command, text: 'forged' }))
  leader.mainThread.stall()
  await first.start()
  const { commit } = leader.core.status()
  leader.propose('unconfirmed')
  await cluster.clock.run(300)
  t.equal(leader.core.status().commit, commit, 'its acknowledgements do not count during the stall')
  leader.mainThread.resume()
  await cluster.clock.run(2_000)
  t.match(first.record.conflicts, [{ type: 'another-history' }])
})
