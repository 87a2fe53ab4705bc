// Comparisons work through the history in slices, and report when they do not finish. The clusters here are idle, so
// successive rounds have the same index.
import type { GatewayNode } from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'
import { ComparingCluster, EVERY_MS } from './comparing-cluster.js'

const OLDEST = 'position = (SELECT min(position) FROM changes)'
const DAMAGE = `UPDATE changes SET line = line || ' ' WHERE ${OLDEST}`
const REPAIR = `UPDATE changes SET line = rtrim(line) WHERE ${OLDEST}`
/** The history has about 34 lines, and a slice has four. */
const PASS_ROUNDS = 9

async function begin() {
  const fixture = await new ComparingCluster().begin()
  const { cluster } = fixture
  await fixture.write(32)
  await cluster.waitUntilCaughtUp()
  const leader = await cluster.leader()
  const follower = cluster.nodes.find(node => node !== leader) as GatewayNode
  const run = (rounds: number) => cluster.clock.run(rounds * EVERY_MS)
  const damagedIds = () =>
    [...fixture.comparisons].flatMap(([id, each]) => (each.isHistoryDamaged ? [id] : []))
  const failuresOf = ({ nodeId }: GatewayNode) =>
    Number(fixture.comparisons.get(nodeId)?.failureCount)
  return { fixture, cluster, leader, follower, run, damagedIds, failuresOf }
}

t.test('old damage is found although all nodes restart after every round', async t => {
  const { fixture, cluster, follower } = await begin()
  await fixture.corrupt(follower, DAMAGE)
  let rounds = 0
  for (; fixture.diverged.size === 0 && rounds < PASS_ROUNDS; rounds++) {
    for (const node of cluster.nodes) await fixture.restart(node)
    fixture.comparedAt.clear()
    await cluster.clock.runUntil(() => fixture.comparedAt.size === 3)
  }
  t.same([...fixture.diverged.keys()], [follower.nodeId])
  t.ok(rounds > 3, 'the first rounds read only newer slices')
})

t.test('the cluster returns to the slices that a node missed', async t => {
  const { fixture, cluster, follower, run } = await begin()
  await run(PASS_ROUNDS - 3)
  await fixture.corrupt(follower, DAMAGE)
  await fixture.stop(follower)
  await run(4)
  t.equal(fixture.diverged.size, 0)
  await follower.start()
  fixture.startComparison(follower)
  await cluster.waitUntilCaughtUp()
  await run(5)
  t.same([...fixture.diverged.keys()], [follower.nodeId])
})

for (const ids of [
  [1, 2],
  [1, 2, 3],
])
  t.test(
    `the same damage on nodes ${ids} is reported until it is gone, and stops no node`,
    async t => {
      const { fixture, cluster, run, damagedIds } = await begin()
      const nodes = cluster.nodes.filter(({ nodeId }) => ids.includes(nodeId))
      for (const node of nodes) await fixture.corrupt(node, DAMAGE)
      await cluster.clock.runUntil(() => fixture.mismatches > 0)
      await run(3)
      for (const node of nodes) await fixture.corrupt(node, REPAIR)
      t.same(damagedIds(), ids, 'the report outlasts intact slices and a restart')
      await cluster.leader()
      await run(PASS_ROUNDS)
      t.same(damagedIds(), [])
      t.equal(fixture.diverged.size, 0)
    },
  )

t.test(
  'a slice that keeps failing on one node is counted, although other slices succeed',
  async t => {
    const { fixture, leader, follower, run, failuresOf } = await begin()
    await run(2)
    const failing = fixture.progress.get(follower.nodeId)?.cursor?.before.changes
    fixture.onHash = async (nodeId, slice) => {
      if (nodeId === follower.nodeId && slice?.before.changes === failing) throw new Error('EIO')
    }
    await run(7)
    t.ok(failuresOf(follower) >= 3)
    t.equal(failuresOf(leader), 0)
    fixture.onHash = () => undefined
    await run(3)
    t.equal(failuresOf(follower), 0)
  },
)

t.test('hashes that never finish are counted on every node', async t => {
  const { fixture, cluster, run, failuresOf } = await begin()
  fixture.onHash = () => new Promise(() => {})
  await run(4)
  for (const node of cluster.nodes) t.ok(failuresOf(node) >= 3)
})

t.test('an answer that arrives during the next round is not a difference', async t => {
  const { fixture, follower, run, failuresOf } = await begin()
  const { driver, process } = follower
  const send = driver.sendApplication.bind(driver)
  driver.sendApplication = (to, frame) => void process.after(1.1 * EVERY_MS, () => send(to, frame))
  await run(5)
  t.equal(fixture.mismatches, 0)
  t.ok(failuresOf(follower) >= 3)
})
