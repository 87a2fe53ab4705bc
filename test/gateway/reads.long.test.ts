// Tests reads through the gateway of a simulated cluster: what each consistency level guarantees, and when it fails.
// cluster.outcome() runs simulated time until a promise settles. In an error, `outcome: 'known'` means that the request
// had no effect. watch(promise).ending is null while the promise is pending, and then its value or error.

import type { ReadContext } from '../../src/gateway/index.js'
import { watchLeaderCommit } from '../../src/node/health/leader-commit.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
  watch,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

async function startCluster(options: ConstructorParameters<typeof GatewayCluster>[0] = {}) {
  const cluster = new GatewayCluster(options)
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const [follower, other] = cluster.followersOf(leader)
  if (follower === undefined || other === undefined) throw new Error('three nodes')
  /** Reads with the given options and returns the hostnames in the node's state at that moment. */
  const hostnames = (node: GatewayNode, options: Partial<ReadContext>) =>
    cluster.runUntilSettled(
      node.read(options).then(() => node.allocations().map(({ hostname }) => hostname)),
    )
  return { cluster, networkId, leader, follower, other, hostnames }
}

t.test('a linearizable read on any node sees what was acknowledged on any other', async t => {
  const { cluster, networkId, hostnames } = await startCluster({ network: { delayMaxMs: 30 } })
  const acknowledged: string[] = []
  for (let round = 0; round < 4; round++)
    for (const writer of cluster.nodes)
      for (const reader of cluster.nodes) {
        const hostname = `host-${round}-${writer.nodeId}-${reader.nodeId}`
        allocationOf(await cluster.runUntilSettled(writer.submit(allocate(networkId, hostname))))
        acknowledged.push(hostname)
        t.strictSame(await hostnames(reader, { level: 'linearizable' }), acknowledged)
      }
})

t.test('a linearizable read on an isolated leader fails', async t => {
  const { cluster, networkId, leader, follower, hostnames } = await startCluster()
  cluster.network.isolate(leader.nodeId)
  const shortRead = leader.read({ timeoutMs: 100 })
  const longRead = leader.read({ timeoutMs: 20_000 })
  const watched = watch(longRead)
  await t.rejects(cluster.runUntilSettled(shortRead), { code: 'timeout', outcome: 'known' })
  t.equal(leader.driver.status().role, 'leader', 'it still believes that it leads')
  // Wait for the other nodes to elect a leader in a later term.
  await cluster.leader(leader.driver.status().term)
  allocationOf(await cluster.runUntilSettled(follower.submit(allocate(networkId, 'new'))))
  t.equal(watched.ending, null)
  t.strictSame(leader.allocations(), [], 'a read now would be stale')
  await t.rejects(cluster.runUntilSettled(longRead), { code: 'no-leader', outcome: 'known' })
  cluster.network.heal()
  t.strictSame(await hostnames(leader, { level: 'linearizable' }), ['new'])
})

t.test(
  'a linearizable read on an isolated leader sees newer writes once it reconnects',
  async t => {
    const { cluster, networkId, leader, follower } = await startCluster()
    cluster.network.isolate(leader.nodeId)
    const read = leader
      .read({ timeoutMs: 20_000 })
      .then(() => leader.allocationsNamed('new').length)
    await cluster.leader(leader.driver.status().term)
    await cluster.runUntilSettled(follower.submit(allocate(networkId, 'new')))
    cluster.network.heal()
    t.equal(await cluster.runUntilSettled(read), 1)
  },
)

t.test('a weak read trusts a node that believes it is the leader', async t => {
  const { cluster, networkId, leader, follower, hostnames } = await startCluster()
  await cluster.runUntilSettled(leader.submit(allocate(networkId, 'old')))
  t.strictSame(await hostnames(follower, { level: 'weak' }), ['old'], 'a follower asks the leader')
  cluster.network.isolate(leader.nodeId)
  t.equal(leader.driver.status().role, 'leader')
  t.strictSame(await hostnames(leader, { level: 'weak', timeoutMs: 50 }), ['old'])
  await cluster.clock.runUntil(() => leader.driver.status().role !== 'leader')
  const read = leader.read({ level: 'weak', timeoutMs: 1_000 })
  await t.rejects(cluster.runUntilSettled(read), { code: 'no-leader', outcome: 'known' })
})

t.test('a read of level none contacts no other node', async t => {
  const { cluster, networkId, leader, follower, other, hostnames } = await startCluster()
  await cluster.runUntilSettled(follower.submit(allocate(networkId, 'old')))
  await leader.crash()
  await other.crash()
  await cluster.clock.run(60_000)
  const revision = await follower.read({ level: 'none' })
  t.equal(revision, follower.store.appliedIndex(), 'without any time passing')
  t.strictSame(await hostnames(follower, { level: 'none' }), ['old'])
})

t.test(
  'a read with a freshness limit is refused if the leader has been silent for longer',
  async t => {
    const { cluster, leader, follower } = await startCluster()
    const fresh = { level: 'none', freshnessMs: 1_000 } as const
    const stale = { code: 'too-stale', outcome: 'known' }
    for (const node of cluster.nodes)
      t.equal(await cluster.runUntilSettled(node.read(fresh)), node.store.appliedIndex())
    await cluster.runUntilSettled(follower.read())
    cluster.network.isolate(follower.nodeId)
    await cluster.clock.run(900)
    await follower.read(fresh)
    await cluster.clock.run(300)
    await t.rejects(follower.read(fresh), stale)
    await follower.read({ level: 'none', freshnessMs: 2_000 })
    await follower.read({ level: 'none', freshnessMs: null })
    cluster.network.heal()
    await cluster.clock.run(5_000)
    await cluster.runUntilSettled(follower.read(fresh))
    await leader.crash()
    await leader.start()
    await cluster.runUntilSettled(leader.read(fresh))
    t.not(
      leader.driver.status().leaderHeardMs,
      null,
      'a node that has just started waits for a leader',
    )
    cluster.network.isolate(leader.nodeId)
    await leader.crash()
    await leader.start()
    const noLeader = { code: 'no-leader', outcome: 'known' }
    await t.rejects(cluster.runUntilSettled(leader.read({ ...fresh, timeoutMs: 500 })), noLeader)
  },
)

t.test('freshness limits the age of the state, although heartbeats arrive', async t => {
  const { cluster, networkId, leader, follower, hostnames } = await startCluster()
  watchLeaderCommit(follower.driver, follower.process)
  await cluster.clock.run(60_000)
  await t.resolves(follower.read({ level: 'none', freshnessMs: 2_000 }), 'idle is fresh at once')
  t.same(await hostnames(follower, { level: 'none', freshnessMs: 100 }), [], 'or after asking')

  follower.disk.hang()
  await cluster.runUntilSettled(leader.submit(allocate(networkId, 'new')))
  await cluster.clock.run(1_000)
  const stale = { code: 'too-stale', outcome: 'known', message: /last known to be up to date/ }
  await t.rejects(hostnames(follower, { level: 'none', freshnessMs: 500 }), stale)
  t.same(await hostnames(follower, { level: 'none', freshnessMs: 10_000 }), [])
  await cluster.clock.run(10_000)
  await t.rejects(follower.read({ level: 'none', freshnessMs: 10_000 }), stale)
  follower.disk.stopHanging()
  await cluster.clock.run(100)
  t.same(await hostnames(follower, { level: 'none', freshnessMs: 500 }), ['new'])
})

for (const fault of ['pause', 'suspend'] as const)
  t.test(`after a ${fault}, a replaced leader does not call its data fresh`, async t => {
    const { cluster, networkId, leader, follower, hostnames } = await startCluster()
    const fresh = { level: 'none', freshnessMs: 2_000 } as const
    watchLeaderCommit(leader.driver, leader.process)
    await cluster.runUntilSettled(leader.read(fresh))
    leader.process[fault]()
    cluster.network.isolate(leader.nodeId)
    await cluster.clock.run(2_000)
    await cluster.runUntilSettled(follower.submit(allocate(networkId, 'new')))
    await cluster.clock.run(8_000)
    leader.process.resume()
    t.same(await hostnames(leader, { level: 'weak' }), [], 'it believes that it leads')
    await t.rejects(hostnames(leader, fresh), { code: 'too-stale' })
    t.same(await hostnames(leader, { level: 'none' }), [])
  })

t.test('a follower does not take the word of a leader that has no quorum', async t => {
  const { cluster, leader, follower } = await startCluster({ nodeIds: [1, 2, 3, 4, 5] })
  for (const { nodeId } of cluster.followersOf(leader).slice(1)) cluster.network.isolate(nodeId)
  await cluster.clock.run(200)
  await cluster.runUntilSettled(follower.read({ level: 'weak' }))
  const read = follower.read({ level: 'none', freshnessMs: 100 })
  await t.rejects(cluster.runUntilSettled(read), { code: 'too-stale' })
})

t.test('at a round trip of 300 ms, a limit of 2 s needs no wait', async t => {
  const { cluster, follower, hostnames } = await startCluster()
  const link = { roundTripMs: 300, bytesPerMs: 10_000, lossRate: 0 }
  for (const { nodeId } of cluster.nodes) cluster.network.slowDown(nodeId, (nodeId % 3) + 1, link)
  for (const node of cluster.nodes) watchLeaderCommit(node.driver, node.process)
  for (let step = 0; step < 10; step++) {
    await cluster.clock.run(step === 0 ? 2_000 : 130)
    for (const node of cluster.nodes) await node.read({ level: 'none', freshnessMs: 2_000 })
  }
  t.same(await hostnames(follower, { level: 'none', freshnessMs: 200 }), [], 'a shorter one waits')
})

t.test('min_revision waits until that revision is applied here', async t => {
  const { cluster, networkId, leader, follower } = await startCluster({
    core: { electionTicks: 1000 },
  })
  cluster.network.cut(leader.nodeId, follower.nodeId)
  const { revision } = await cluster.runUntilSettled(leader.submit(allocate(networkId, 'new')))
  for (const level of ['none', 'weak'] as const) {
    const shortRead = follower.read({ level, minRevision: revision, timeoutMs: 300 })
    await t.rejects(
      cluster.runUntilSettled(shortRead),
      { code: 'timeout', outcome: 'known' },
      level,
    )
  }
  const read = follower.read({ level: 'none', minRevision: revision })
  const watched = watch(read)
  await cluster.clock.run(1_000)
  t.equal(watched.ending, null)
  cluster.network.heal()
  t.ok((await cluster.runUntilSettled(read)) >= revision)
  t.equal(follower.allocationsNamed('new').length, 1)
  const future = follower.read({ level: 'none', minRevision: 1_000_000, timeoutMs: 500 })
  await t.rejects(cluster.runUntilSettled(future), { code: 'timeout', outcome: 'known' })
})

t.test('a node that stops rejects its pending reads', async t => {
  const { cluster, follower } = await startCluster()
  const reads = [
    follower.read({ level: 'none', minRevision: 1_000_000 }),
    follower.read({ level: 'linearizable' }),
  ].map(watch)
  await cluster.runUntilSettled(follower.driver.stop())
  await cluster.clock.run(0)
  for (const { ending } of reads) t.match(ending, { error: { code: 'stopping', outcome: 'known' } })
})
