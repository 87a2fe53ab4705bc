// Tests when followers learn of a commit: at once if a request there waits for it, and otherwise a little later.
import { COMMIT_NOTICE_MS } from '../../src/raft/commit-notice.js'
import { allocate, GatewayCluster, type GatewayNode } from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

/** Much shorter than the delay of a notice, so that a request which waits for one stands out. */
const HOP_MS = 0.1
const DISK_MS = 0.1

async function startCluster() {
  const network = { delayMinMs: HOP_MS, delayMaxMs: HOP_MS }
  const cluster = new GatewayCluster({ network, diskMs: DISK_MS })
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const [follower, other] = cluster.followersOf(leader) as [GatewayNode, GatewayNode]
  /** The node that received each append without entries. */
  const notified: number[] = []
  cluster.network.onSend = (_from, to, messages) => {
    for (const message of messages)
      if (message.type === 'append' && message.quiet) notified.push(to)
  }
  const durationOf = async (request: Promise<unknown>): Promise<number> => {
    const startMs = cluster.clock.nowMs
    await cluster.runUntilSettled(request)
    return Number((cluster.clock.nowMs - startMs).toFixed(3))
  }
  const writeAt = (node: GatewayNode) => durationOf(node.submit(allocate(networkId, 'web')))
  return { cluster, leader, follower, other, notified, durationOf, writeAt }
}

t.test('consecutive writes at the leader need no notices', async t => {
  const { leader, follower, notified, writeAt } = await startCluster()
  for (let count = 0; count < 50; count++) await writeAt(leader)
  t.strictSame(notified, [])
  t.equal(follower.allocations().length, 49, 'each append carried the commit before it')
})

t.test('only the follower that forwarded a write is told at once', async t => {
  const { follower, notified, writeAt } = await startCluster()
  t.equal(await writeAt(follower), 4 * HOP_MS + DISK_MS, 'two round trips and one disk write')
  t.strictSame(notified, [follower.nodeId])
})

t.test('the other followers are told if no write follows', async t => {
  const { cluster, leader, follower, other, writeAt } = await startCluster()
  // The writes end at different distances from a heartbeat, which also carries the commit index.
  for (let count = 1; count <= 10; count++) {
    await writeAt(leader)
    await cluster.clock.run(COMMIT_NOTICE_MS + 2 * HOP_MS)
    t.strictSame([follower.allocations().length, other.allocations().length], [count, count])
  }
})

for (const [level, hops] of [
  ['linearizable', 4],
  ['weak', 2],
] as const)
  t.test(`a ${level} read at a follower does not wait for a notice`, async t => {
    const { leader, follower, durationOf, writeAt } = await startCluster()
    await writeAt(leader)
    t.equal(await durationOf(follower.read({ level })), hops * HOP_MS)
    t.equal(follower.allocations().length, 1)
  })
