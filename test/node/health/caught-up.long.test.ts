// When a node of a simulated cluster becomes ready.
import { readinessChecks } from '../../../src/node/health/readiness.js'
import { allocate, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'

const NO_ANSWER = 'no leader has said yet how far the log goes'
const COMPACTING = { snapshots: true, driver: { compactEntries: 20, tailEntries: 2 } }

/** Returns a function that lists why the node is not ready. */
function watchFailures({ driver: raft, store, process: clock }: GatewayNode): () => string[] {
  const checks = readinessChecks({
    raft,
    store,
    clock,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  return () => checks.flatMap(({ check }) => check() ?? [])
}

async function begin(cluster: GatewayCluster) {
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = cluster.followersOf(leader)[0] as GatewayNode
  const write = async (count: number): Promise<void> => {
    for (let host = 0; host < count; host++)
      await cluster.runUntilSettled(leader.submit(allocate(networkId, `host-${host}`)))
  }
  return { leader, follower, write }
}

/** Asks at every step of the simulation. @returns the node's applied index when it is first ready */
async function appliedWhenReady(cluster: GatewayCluster, node: GatewayNode): Promise<number> {
  const failures = watchFailures(node)
  await cluster.clock.runUntil(() => failures().length === 0)
  return node.store.appliedIndex()
}

t.test('a follower that needs a snapshot is ready only after it', async t => {
  const cluster = new GatewayCluster(COMPACTING)
  const { leader, follower, write } = await begin(cluster)
  await follower.crash()
  await write(50)
  await cluster.clock.run(2_000)
  const { commit } = leader.driver.status()
  await follower.start()
  t.equal(await appliedWhenReady(cluster, follower), commit)
  await cluster.clock.runUntil(() => follower.record.logged('snapshot installed'))
})

t.test('a learner that has just joined is ready only with the whole state', async t => {
  const cluster = new GatewayCluster({ ...COMPACTING, nodeIds: [1, 2, 3], spareIds: [4] })
  const { leader, write } = await begin(cluster)
  await write(50)
  const { commit } = leader.driver.status()
  const changes = [{ type: 'learner', nodeId: 4 }] as const
  const change = { transition: 'auto', changes, context: new Uint8Array() } as const
  const added = leader.driver.changeMembership(change, 60_000)
  t.ok((await appliedWhenReady(cluster, cluster.node(4))) > commit)
  await added
})

t.test('nobody is ready before a new leader has committed an entry of its term', async t => {
  const cluster = new GatewayCluster()
  const { write } = await begin(cluster)
  await write(5)
  for (const node of cluster.nodes) await node.crash('log')
  for (const node of cluster.nodes) await node.start()
  const watched = cluster.nodes.map(watchFailures)
  await cluster.clock.runUntil(() =>
    cluster.nodes.some(node => node.driver.status().role === 'leader'),
  )
  for (const node of cluster.nodes) node.disk.hang()
  await cluster.clock.run(300)
  for (const failures of watched) t.same(failures(), [NO_ANSWER])
  for (const node of cluster.nodes) node.disk.stopHanging()
  await cluster.clock.runUntil(() => watched.every(failures => failures().length === 0))
  for (const node of cluster.nodes) t.equal(node.allocations().length, 5)
})

t.test('a node that has everything is kept out while the leader does not hear it', async t => {
  const cluster = new GatewayCluster()
  const { leader, follower } = await begin(cluster)
  cluster.network.cut(follower.nodeId, leader.nodeId)
  const failures = watchFailures(follower)
  await cluster.clock.run(5_000)
  t.same(failures(), [NO_ANSWER])
  t.ok(await cluster.runUntilSettled(follower.read({ level: 'none' })), 'it can still be read')
  cluster.network.heal()
  await cluster.clock.run(1_000)
  t.same(failures(), [], 'it needs no restart')
})

t.test('a node becomes ready although a round trip takes over four heartbeats', async t => {
  const cluster = new GatewayCluster()
  const { follower } = await begin(cluster)
  cluster.network.options = { ...cluster.network.options, delayMinMs: 130, delayMaxMs: 130 }
  const failures = watchFailures(follower)
  await cluster.clock.run(5_000)
  t.same(failures(), [])
})
