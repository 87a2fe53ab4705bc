// The leader's jobs on whole nodes: they sleep while there is nothing to do, and whatever brings work wakes them.

import { jobWakeups, LeaderJobs, leaderJobsDefaults } from '../../src/effects/index.js'
import { GatewayError } from '../../src/gateway/index.js'
import type { Command } from '../../src/ledger/index.js'
import { allocate, GatewayCluster, type GatewayNode } from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

const FOR_EVER = { keptMs: 2 ** 40, rowsMax: 1_000_000 }
const HOUR_MS = 3_600_000

async function withJobs(
  options: ConstructorParameters<typeof GatewayCluster>[0],
  history = FOR_EVER,
) {
  const cluster = new GatewayCluster(options)
  const { networkId } = await cluster.begin()
  const seen = { expiryChecks: 0, failuresLeft: 0 }
  const startJobs = ({ gateway, driver, process: clock, store, record }: GatewayNode) => {
    const submit = gateway.submit.bind(gateway)
    gateway.submit = async (command, context) => {
      if (command.type === 'expire' && seen.failuresLeft-- > 0)
        throw new GatewayError('overloaded', 'known', 'planted')
      return submit(command, context)
    }
    new LeaderJobs(
      { ...leaderJobsDefaults, history, idempotency: FOR_EVER },
      {
        ...{ gateway, clock, log: record.log, onWake: jobWakeups(store, driver) },
        ...{ effectsOff: () => false, hasPendingDeletions: () => false, firstRow: () => null },
        ...{ openJobs: () => [], hasDataToTidy: () => false },
        isLeader: () => driver.roleStatus().role === 'leader',
        nextDueMs: () => {
          seen.expiryChecks += 1
          return store.reads.nextDueMs()
        },
        storedRows: () => store.reads.retentionStats(),
        pastAllocations: {
          ...{ oldestRevision: () => 0, pause: () => Promise.resolve() },
          search: (range, limit) => store.reads.searchPast(range, limit),
        },
        entryTimeMs: () => driver.entryTimeMs(),
      },
    )
  }
  for (const node of cluster.nodes) startJobs(node)
  const { clock } = cluster
  await clock.run(1_000)
  const leader = await cluster.leader()
  const lease = (ttlMs: number) =>
    cluster.runUntilSettled(
      leader.submit({ ...allocate(networkId, `h${clock.nowMs}`), ttlMs } as Command),
    )
  /** How many leases are live on that node after so much more time. */
  const liveAfter = async (durationMs: number, node = leader): Promise<number> => {
    await clock.run(durationMs)
    return node.allocations().filter(({ status }) => status === 'allocated').length
  }
  return { cluster, clock, leader, seen, lease, liveAfter, startJobs }
}

t.test('expiry sleeps until the next lease ends, and a shorter lease wakes it', async t => {
  const { seen, lease, liveAfter } = await withJobs({ nodeIds: [1] })
  await lease(30_000)
  await liveAfter(1_000)
  const checks = seen.expiryChecks
  t.equal(await liveAfter(9_000), 1)
  t.equal(seen.expiryChecks, checks)
  await lease(5_000)
  t.strictSame([await liveAfter(4_900), await liveAfter(200)], [2, 1])
  t.strictSame([await liveAfter(14_700), await liveAfter(300)], [1, 0])
})

t.test('an expiry that fails is retried, though nothing is applied', async t => {
  const { seen, lease, liveAfter } = await withJobs({ nodeIds: [1] })
  seen.failuresLeft = 2
  await lease(2_000)
  t.strictSame([await liveAfter(2_900), await liveAfter(200)], [1, 0])
})

t.test('a suspend stops the timer, but the lease that ended meanwhile expires at once', async t => {
  const { clock, leader, lease, liveAfter } = await withJobs({ nodeIds: [1] })
  // Shorter than the wait for an idle leader's empty entry, which would wake the job too.
  await lease(6_000)
  await clock.run(1_000)
  leader.process.suspend()
  await clock.run(5_500)
  leader.process.resume()
  t.equal(await liveAfter(200), 0)
})

t.test('a node that got the lease in a snapshot expires it once it leads', async t => {
  const driver = { compactEntries: 4, tailEntries: 0, logBytesMax: 1 }
  const world = await withJobs({ nodeIds: [1, 2, 3], snapshots: true, driver })
  const { cluster, clock, leader, lease, liveAfter } = world
  const late = cluster.node(leader.nodeId === 1 ? 2 : 1)
  await late.crash()
  await lease(20_000)
  for (let count = 0; count < 20; count++) await lease(HOUR_MS)
  await clock.run(2_000)
  let hasInstalled = false
  late.onInstallStep = async () => {
    hasInstalled = true
  }
  await late.start()
  world.startJobs(late)
  t.equal(await liveAfter(5_000, late), 21)
  t.ok(hasInstalled)
  leader.driver.transferLeadership(late.nodeId)
  t.equal(await liveAfter(12_000, late), 21)
  t.equal(late.driver.roleStatus().role, 'leader')
  const dueMs = late.store.reads.nextDueMs() ?? 0
  await clock.runUntil(() => late.driver.entryTimeMs() >= dueMs)
  t.equal(await liveAfter(150, late), 20)
})

t.test('history is pruned when it has grown old, though nobody writes', async t => {
  const { clock, leader } = await withJobs({ nodeIds: [1] }, { ...FOR_EVER, keptMs: 25_000 })
  const count = () => leader.store.reads.retentionStats().changes.count
  const before = count()
  await clock.run(23_000)
  t.equal(count(), before)
  await clock.run(2_000)
  t.ok(count() < before)
})
