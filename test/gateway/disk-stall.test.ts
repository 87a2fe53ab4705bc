// Tests a node whose disk hangs: its clients are refused quickly, so that they can try another node.

import { readinessChecks } from '../../src/node/health/readiness.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
  watch,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

const STALL_MS = 1_000

/** Returns a function that lists the node's /readyz failures. The first call records that the node has caught up. */
function readinessOf({ driver: raft, store, process: clock }: GatewayNode): () => string[] {
  const checks = readinessChecks({
    raft,
    store,
    clock,
    unavailableReason: () => null,
    findHealthierPeer: () => null,
  })
  const readinessFailures = () => checks.map(({ check }) => check()).filter(fault => fault !== null)
  readinessFailures()
  return readinessFailures
}

t.test(
  'a leader whose disk hangs refuses its clients, and the other nodes keep serving',
  async t => {
    const cluster = new GatewayCluster()
    const { networkId } = await cluster.begin()
    const hung = await cluster.leader()
    const [other] = cluster.followersOf(hung)
    if (other === undefined) throw new Error('the leader has no follower')
    const readinessFailures = readinessOf(hung)
    t.same(readinessFailures(), [])
    const failuresOfOther = readinessOf(other)
    hung.disk.hang()
    // `watch` records the promise's result in `ending` once it settles.
    const accepted = watch(hung.submit(allocate(networkId, 'taken before it was noticed')))
    const meanwhile = other.submit(allocate(networkId, 'elsewhere'), { timeoutMs: STALL_MS })
    allocationOf(await cluster.runUntilSettled(meanwhile))
    await cluster.leader(hung.driver.status().term)
    await cluster.clock.runUntil(() => hung.driver.roleStatus().role === 'follower')

    // 'known': the request is certain to have had no effect.
    const refused = { code: 'disk-stalled', outcome: 'known' }
    const startMs = cluster.clock.nowMs
    await t.rejects(cluster.runUntilSettled(hung.submit(allocate(networkId, 'late'))), refused)
    allocationOf(await cluster.runUntilSettled(other.submit(allocate(networkId, 'after'))))
    await t.rejects(
      cluster.runUntilSettled(hung.read({ minRevision: 1_000, level: 'none' })),
      refused,
    )
    await t.rejects(cluster.runUntilSettled(hung.read()), refused)
    t.ok(cluster.clock.nowMs - startMs < 1_000, 'nobody waited for a deadline')
    t.ok(
      await cluster.runUntilSettled(hung.read({ level: 'none' })),
      'its own state may still be read',
    )
    const waitedS = Math.round(hung.driver.status().diskWaitMs / 1_000)
    t.same(readinessFailures(), [`a write to the log has waited ${waitedS} s for the disk`])
    t.same(failuresOfOther(), [])

    hung.disk.stopHanging()
    await cluster.waitUntilCaughtUp()
    t.same(readinessFailures(), [])
    t.match(
      accepted.ending,
      { value: { ok: true } },
      'the request accepted earlier is answered once the disk recovers',
    )
    t.equal(hung.allocationsNamed('taken before it was noticed').length, 1)
    t.equal(hung.allocationsNamed('late').length, 0, 'what was refused did not happen')
    allocationOf(await cluster.runUntilSettled(hung.submit(allocate(networkId, 'again'))))
  },
)

t.test('a single node whose disk hangs accepts requests, and answers when it recovers', async t => {
  const cluster = new GatewayCluster({ nodeIds: [1] })
  const { networkId } = await cluster.begin()
  const node = cluster.node(1)
  const readinessFailures = readinessOf(node)
  node.disk.hang()
  const slow = node.submit(allocate(networkId, 'slow'))
  await cluster.clock.run(2 * STALL_MS)
  t.match(readinessFailures(), [/waited 2 s for the disk/])
  const second = node.submit(allocate(networkId, 'second'))
  node.disk.stopHanging()
  allocationOf(await cluster.runUntilSettled(slow))
  allocationOf(await cluster.runUntilSettled(second))
  t.same(readinessFailures(), [])
})
