// Tests log compaction with snapshot transfer off: leader and followers cut (discard) only entries that every member
// has. `tailEntries` of those are kept anyway, and nothing is cut until `compactEntries` can be.

import { nextCompactionIndex } from '../../src/raft/compaction.js'
import { RaftCluster } from '../support/raft-cluster.js'
import { t } from '../support/tap.js'

const OPTIONS = { driver: { compactEntries: 20, tailEntries: 5 } }

async function proposeMany(cluster: RaftCluster, count: number): Promise<void> {
  const leader = await cluster.leader()
  for (let number = 0; number < count; number++) {
    leader.propose(`command ${number}`)
    await cluster.clock.run(5)
  }
  const living = cluster.nodes.filter(node => node.alive)
  await cluster.waitUntilApplied(`command ${count - 1}`, living)
  await cluster.clock.run(500)
}

t.test('all nodes cut their logs, and keep a tail', async t => {
  const cluster = await new RaftCluster(OPTIONS).start()
  await proposeMany(cluster, 100)
  for (const node of cluster.nodes) {
    const { firstIndex, lastIndex } = node.driver.status()
    t.ok(firstIndex > 70, `node ${node.nodeId} has cut`)
    t.ok(lastIndex - firstIndex >= OPTIONS.driver.tailEntries, 'and kept its tail')
    t.equal(node.disk.loaded().compacted.index, firstIndex - 1, 'on disk, too')
  }
})

t.test('entries that a stopped member lacks are kept by all others until it is back', async t => {
  const cluster = await new RaftCluster(OPTIONS).start()
  const leader = await cluster.leader()
  await proposeMany(cluster, 3)
  const [dead] = cluster.followersOf(leader)
  if (dead === undefined) throw new Error('three nodes have a follower')
  dead.crash()
  const deadLastIndex = dead.disk.loaded().entries.length
  await proposeMany(cluster, 100)
  const living = cluster.nodes.filter(node => node.alive)
  for (const node of living) t.ok(node.driver.status().firstIndex <= deadLastIndex + 1)
  // Whichever node leads next still has the entries that the stopped member lacks.
  leader.crash()
  await dead.start()
  await cluster.waitUntilApplied('command 99', [dead])
  t.same(dead.fatal, [])
  await leader.start()
  await cluster.leader()
  await proposeMany(cluster, 30)
  for (const node of cluster.nodes)
    t.ok(node.driver.status().firstIndex > 70, 'then every node cuts its log')
})

t.test('the log is not cut beyond the state’s durable index', async t => {
  const cluster = new RaftCluster(OPTIONS)
  // The state claims that only the entries up to 40 would survive a power cut.
  for (const node of cluster.nodes) node.state.durable = 40
  await cluster.start()
  await proposeMany(cluster, 100)
  for (const node of cluster.nodes) {
    const { firstIndex } = node.driver.status()
    t.ok(firstIndex > 20 && firstIndex <= 36, `node ${node.nodeId} begins at ${firstIndex}`)
  }
  for (const node of cluster.nodes) node.crash()
  for (const node of cluster.nodes) await node.start()
  await cluster.waitUntilApplied('command 99')
  for (const node of cluster.nodes) t.equal(node.state.texts.length, 100)
})

t.test(
  'the log is cut `tailEntries` before the lowest of the applied, durable and held indexes',
  async t => {
    const options = { compactEntries: 10, tailEntries: 5 }
    // `held` is the last index that a lagging follower has; null if no follower is waited for.
    const facts = { bytes: 0, firstIndex: 1, applied: 100, durable: 100, held: 100 }
    t.equal(nextCompactionIndex(facts, options), 95)
    t.equal(nextCompactionIndex({ ...facts, held: null }, options), 95, 'nobody is waited for')
    t.equal(nextCompactionIndex({ ...facts, applied: 50 }, options), 45)
    t.equal(nextCompactionIndex({ ...facts, durable: 40 }, options), 35)
    t.equal(nextCompactionIndex({ ...facts, held: 30 }, options), 25)
    t.equal(
      nextCompactionIndex({ ...facts, held: 15 }, options),
      10,
      'just enough entries to compact',
    )
    t.equal(
      nextCompactionIndex({ ...facts, held: 14 }, options),
      null,
      'too few entries to compact',
    )
    const usual = { compactEntries: 50_000, tailEntries: 10_000 }
    const heavy = { ...facts, bytes: 100 << 20 }
    t.equal(nextCompactionIndex(facts, usual), null)
    t.equal(
      nextCompactionIndex(heavy, usual),
      66,
      'a log that is large in bytes is cut early, and a third is kept',
    )
    t.equal(
      nextCompactionIndex({ ...heavy, durable: 40 }, usual),
      null,
      'entries that are not durable are never cut',
    )
    t.equal(nextCompactionIndex({ ...facts, held: 0 }, options), null)
    t.equal(
      nextCompactionIndex({ ...facts, firstIndex: 96 }, { ...options, compactEntries: 0 }),
      null,
    )
  },
)
