// Tests nodes whose disk was restored from an older backup ("put back"). A node tags its commands with a session
// number, which counts its starts. A restored node reuses a number and would get old outcomes for new commands, so it
// must detect the rollback from its own commands in the log. It then records a conflict of type 'forgot'.

import { readinessChecks } from '../../src/node/health/readiness.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

/** Backs up node 3, restarts it, writes through it, then restores it. The others restart, so they cannot notice. */
async function putBackUnseen(cluster: GatewayCluster, writes: number): Promise<GatewayNode> {
  const { networkId } = await cluster.begin()
  const node = cluster.node(3)
  const putBack = node.backUp()
  await node.crash()
  await node.start()
  for (let count = 0; count < writes; count++) {
    const submitted = node.submit(allocate(networkId, `second-start-${count}`))
    allocationOf(await cluster.runUntilSettled(submitted))
  }
  await cluster.waitUntilCaughtUp()
  await putBack()
  const others = cluster.nodes.filter(each => each !== node)
  for (const other of others) await other.crash()
  for (const other of others) await other.start()
  await cluster.leader()
  t.equal(node.startCount, 1)
  await node.start()
  await cluster.clock.run(3_000)
  return node
}

t.test(
  'a node detects a rollback from a logged command of its own that it does not remember',
  async t => {
    const node = await putBackUnseen(new GatewayCluster(), 1)
    t.match(node.record.conflicts, [{ type: 'forgot', forgot: { what: 'start', start: 2 } }])
  },
)

t.test('a node also detects a rollback from a snapshot that covers such commands', async t => {
  const driver = { compactEntries: 20, tailEntries: 0 }
  const node = await putBackUnseen(new GatewayCluster({ snapshots: true, driver }), 60)
  t.match(node.record.conflicts, [{ type: 'forgot', forgot: { what: 'start', start: 2 } }])
  t.ok(node.driver.status().firstIndex > 20, 'the log now begins after the snapshot')
})

t.test('ordinary restarts are not mistaken for a rollback', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const node = cluster.node(3)
  for (let start = 0; start < 3; start++) {
    allocationOf(await cluster.runUntilSettled(node.submit(allocate(networkId, `start-${start}`))))
    // With 'log', only the log survives the crash; with 'state', the state file does too.
    await node.crash(start === 1 ? 'log' : 'state')
    await node.start()
  }
  await cluster.waitUntilCaughtUp()
  t.same(
    cluster.nodes.flatMap(({ record }) => record.conflicts),
    [],
  )
})

t.test('pruned history is not mistaken for a conflict', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const node = cluster.node(3)
  for (let count = 0; count < 5; count++)
    allocationOf(await cluster.runUntilSettled(node.submit(allocate(networkId, `${count}`))))
  const { index } = node.store.applied
  const hashBeforePruning = node.store.historyAt(index)
  const limits = { changesBeforeMs: 0, idempotencyBeforeMs: 0, idempotencyMax: null, rowsMax: 100 }
  await cluster.runUntilSettled(node.submit({ type: 'prune', changesMax: 2, ...limits }))
  await cluster.waitUntilCaughtUp()
  t.equal(node.store.historyAt(2), null, 'the hash at a pruned index is gone')
  t.same(
    node.store.historyAt(index),
    hashBeforePruning,
    'the hash chain still covers the pruned part',
  )
  t.equal(
    node.store.historyAt(node.store.appliedIndex() + 1),
    null,
    'there is no hash beyond the applied index',
  )
  await cluster.clock.run(3_000)
  t.same(
    cluster.nodes.flatMap(({ record }) => record.conflicts),
    [],
  )
})

t.test('if a majority was rolled back, the intact node reports how to recover', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const intact = await cluster.leader()
  const { driver: raft, store, process: clock } = intact
  const checks = readinessChecks({
    raft,
    store,
    clock,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  const faults = () => checks.flatMap(({ check }) => check() ?? [])
  t.same(faults(), [])
  const olderCopies = cluster.followersOf(intact).map(node => node.backUp())
  allocationOf(await cluster.runUntilSettled(intact.submit(allocate(networkId, 'later'))))
  await cluster.clock.run(2_000)
  for (const putBack of olderCopies) await putBack()
  for (const node of cluster.followersOf(intact)) await node.start()
  await cluster.clock.run(5_000)
  t.match(faults(), [], 'no fault is reported yet, as an election may take a while')
  await cluster.clock.run(10_000)
  const ids = cluster.followersOf(intact).map(({ nodeId }) => nodeId)
  const expectedMessage = `^no leader: disks were rolled back .* nodes ${ids.join(', ')}[.] Start.*ipam cluster recover`
  t.match(faults(), [new RegExp(expectedMessage)])
})

t.test('a node restored to the middle of a snapshot install detects the rollback', async t => {
  // The steps of an install: note it on disk, replace the state, compact the log, clear the note.
  for (const step of ['note', 'state', 'log', 'forget'] as const) {
    const driver = { compactEntries: 20, tailEntries: 0 }
    const cluster = new GatewayCluster({ snapshots: true, driver })
    const { networkId } = await cluster.begin()
    const leader = await cluster.leader()
    const node = cluster.followersOf(leader)[0] as GatewayNode
    const write = async (name: string) =>
      allocationOf(await cluster.runUntilSettled(leader.submit(allocate(networkId, name))))
    await node.crash()
    for (let count = 0; count < 40; count++) await write(`without-it-${count}`)
    const copies: (() => Promise<void>)[] = []
    node.onInstallStep = async at => {
      if (at === step) copies.push(node.backUp())
    }
    await node.start()
    await cluster.waitUntilCaughtUp()
    await write('with-it')
    await cluster.clock.run(2_000)
    t.same(node.record.conflicts, [], 'an ordinary install causes no conflict')
    node.onInstallStep = () => Promise.resolve()
    t.equal(copies.length, 1, step)
    await copies[0]?.()
    await node.start()
    await cluster.clock.run(2_000)
    t.match(node.record.conflicts, [{ type: 'forgot', forgot: { what: 'applied' } }], step)
  }
})
