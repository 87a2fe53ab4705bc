// Nodes compare hashes of their state at the same log index while clients write. A node that differs from the majority
// is detected, even if it is the leader.

import { StateComparison } from '../../../src/effects/index.js'
import { Store } from '../../../src/store/index.js'
import type { GatewayNode } from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'
import { ComparingCluster, EVERY_MS } from './comparing-cluster.js'

const MINUTE_MS = 60_000

t.test('all nodes compare at the same log index while writes go on, and agree', async t => {
  const fixture = await new ComparingCluster().begin()
  const { clock } = fixture.cluster
  for (let round = 0; round < 5; round++) {
    await fixture.write(30)
    await clock.run(EVERY_MS)
  }
  t.equal(fixture.comparedAt.size, 3, 'every node took part')
  t.equal(new Set(fixture.comparedAt.values()).size, 1)
  t.ok(Number(fixture.comparedAt.get(1)) > 60, `at entry ${fixture.comparedAt.get(1)}`)
  t.equal(fixture.mismatches, 0)
  t.equal(fixture.diverged.size, 0)
})

for (const role of ['follower', 'leader'] as const) {
  t.test(
    `a ${role} whose state differs from the others' is detected, and no other node is`,
    async t => {
      const fixture = await new ComparingCluster().begin()
      const { cluster } = fixture
      await fixture.write(10)
      await cluster.waitUntilCaughtUp()
      const leader = await cluster.leader()
      const bad = role === 'leader' ? leader : cluster.nodes.find(node => node !== leader)
      if (bad === undefined) throw new Error('there are three nodes')
      await fixture.corrupt(bad)
      await cluster.waitUntilCaughtUp()
      if (role === 'leader') {
        const current = await cluster.leader()
        if (current !== bad) current.driver.transferLeadership(bad.nodeId)
        await cluster.clock.runUntil(() => bad.driver.status().role === 'leader')
      }
      await cluster.clock.runUntil(() => fixture.diverged.size > 0)
      await cluster.clock.run(EVERY_MS)
      t.same([...fixture.diverged.keys()], [bad.nodeId])
      t.ok(fixture.mismatches >= 1)
    },
  )
}

for (const role of ['follower', 'leader'] as const)
  t.test(
    `a former ${role} is compared within a minute of its start, though a node is down`,
    async t => {
      const fixture = await new ComparingCluster(60 * MINUTE_MS, [1, 2, 3, 4, 5]).begin()
      const { cluster } = fixture
      await fixture.write(10)
      await cluster.waitUntilCaughtUp()
      const leader = await cluster.leader()
      const [follower, gone] = cluster.nodes.filter(node => node !== leader) as [
        GatewayNode,
        GatewayNode,
      ]
      const bad = role === 'leader' ? leader : follower
      await fixture.stop(gone)
      await fixture.corrupt(bad)
      await cluster.clock.run(MINUTE_MS / 2)
      t.same([...fixture.diverged.keys()], [bad.nodeId])
      t.equal(fixture.hashCount, 4, 'one comparison served all that had started')

      await gone.start()
      fixture.startComparison(gone)
      await cluster.clock.run(MINUTE_MS / 2)
      t.ok(fixture.comparedAt.has(gone.nodeId), 'a round that still waits for it is no obstacle')
    },
  )

t.test('a node in a restart loop causes one comparison in ten minutes', async t => {
  const fixture = await new ComparingCluster(60 * MINUTE_MS).begin()
  const { cluster } = fixture
  await cluster.clock.run(MINUTE_MS / 2)
  const looping = await cluster.leader()
  const before = fixture.hashCount
  for (let minute = 0; minute < 9; minute++) {
    await fixture.restart(looping)
    await cluster.clock.run(MINUTE_MS)
  }
  t.ok(fixture.hashCount - before <= 3, 'at most one hash on each node')
  const afterLoop = fixture.hashCount
  await cluster.clock.run(2 * MINUTE_MS)
  t.equal(fixture.hashCount - afterLoop, 3, 'its last start is compared after the pause')
})

t.test(
  'two copies of a state that is known to be damaged do not outvote the sound one',
  async t => {
    const fixture = await new ComparingCluster().begin()
    const { cluster } = fixture
    await fixture.write(10)
    await cluster.waitUntilCaughtUp()
    for (const node of cluster.nodes.slice(1)) {
      fixture.knownDamaged.add(node.nodeId)
      await fixture.corrupt(node)
    }
    await cluster.clock.runUntil(() => fixture.mismatches > 1)
    t.notOk(fixture.diverged.has(1))
  },
)

t.test(
  'a node that reports damage is not stopped by members who have copied its state',
  async t => {
    const fixture = await new ComparingCluster().begin()
    fixture.knownDamaged.add(1)
    await fixture.cluster.clock.runUntil(() => fixture.mismatches > 1)
    t.equal(fixture.diverged.size, 0)
  },
)

t.test('during an upgrade, states with different schemas are not a mismatch', async t => {
  const fixture = await new ComparingCluster().begin()
  const { cluster } = fixture
  await fixture.write(10)
  await cluster.waitUntilCaughtUp()
  const leader = await cluster.leader()
  const [upgraded] = cluster.nodes.filter(node => node !== leader) as [GatewayNode]
  fixture.schemas.set(upgraded.nodeId, 2)
  await fixture.corrupt(upgraded)
  await fixture.write(3)
  await cluster.clock.run(3 * EVERY_MS)
  t.ok(fixture.comparedAt.size > 0, 'they were compared')
  t.equal(fixture.mismatches, 0)
  t.equal(fixture.diverged.size, 0)
})

t.test('without a majority a mismatch is counted, but no node is declared diverged', async t => {
  const fixture = await new ComparingCluster().begin()
  const { cluster } = fixture
  await fixture.write(10)
  await cluster.waitUntilCaughtUp()
  const leader = await cluster.leader()
  const [bad, gone] = cluster.nodes.filter(node => node !== leader) as [GatewayNode, GatewayNode]
  await fixture.corrupt(bad)
  await cluster.waitUntilCaughtUp()
  await gone.crash()
  await cluster.clock.runUntil(() => fixture.mismatches > 0)
  await cluster.clock.run(EVERY_MS)
  t.equal(fixture.diverged.size, 0)
})

t.test('hashAt returns the hash at exactly the requested index, or null', async t => {
  const fixture = await new ComparingCluster().begin()
  const [node] = fixture.cluster.nodes as [GatewayNode]
  t.ok(node.store instanceof Store)
  const now = node.store.appliedIndex()
  t.equal(await node.store.hashAt(now - 1), null, 'that index has passed')
  t.equal((await node.store.hashAt(now))?.hash, await node.stateHash())
  const first = node.store.hashAt(now + 1000)
  const second = node.store.hashAt(now + 3)
  t.equal(await first, null, 'a newer request replaces the pending one')
  await fixture.write(6)
  t.match((await second)?.hash, /^[0-9a-f]{64}$/)
})

t.test('a learner that shares a wrong state does not count towards a majority', async t => {
  const membership = { voters: [1, 2, 3], learners: [4] }
  const timers: (() => void)[] = []
  const diverged: number[] = []
  const ignore = () => {}
  const nodes: StateComparison[] = [1, 2, 3, 4].map(
    nodeId =>
      new StateComparison(
        { nodeId, schema: 1, everyMs: EVERY_MS, answerMs: EVERY_MS, sliceRows: 1 },
        {
          raft: {
            status: () => ({ role: 'leader', leaderId: 1, lastIndex: 9, membership }),
            sendApplication: (to, frame) => nodes[to - 1]?.onFrame(nodeId, frame),
          },
          hashAt: async () => ({ hash: nodeId % 2 === 0 ? 'wrong' : 'right' }),
          progress: null,
          recordProgress: ignore,
          findsDamage: async () => false,
          lastAskedMs: null,
          recordAsked: async () => true,
          clock: {
            wallMs: () => 0,
            after: (_, callback) => {
              timers.push(callback)
              return ignore
            },
          },
          log: { info: ignore, warn: ignore, error: ignore },
          metrics: { compared: ignore, mismatch: ignore },
          onDiverged: () => diverged.push(nodeId),
        },
      ),
  )
  timers[0]?.()
  await new Promise(setImmediate)
  t.same(diverged, [2, 4])
})
