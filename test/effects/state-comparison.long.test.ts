// Nodes compare hashes of their state at the same log index while clients write. A node that differs from the majority
// is detected, even if it is the leader.

import { StateComparison } from '../../src/effects/index.js'
import { Store } from '../../src/store/index.js'
import { openSerializedDatabase } from '../../src/store/open.js'
import { allocate, GatewayCluster, type GatewayNode } from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

const EVERY_MS = 1000
const MINUTE_MS = 60_000

class ComparingCluster {
  readonly cluster: GatewayCluster
  /** By node id: the log index at which the node was found to differ. */
  readonly diverged = new Map<number, number>()
  /** By node id: the log index of its latest comparison. */
  readonly comparedAt = new Map<number, number>()
  readonly #comparisons = new Map<number, StateComparison>()
  /** The schema version by node id; the default is 1. */
  readonly schemas = new Map<number, number>()
  /** By node id: when it last asked for a comparison. It survives a restart. */
  readonly #askedMs = new Map<number, number>()
  /** The nodes whose own check has found damage. */
  readonly knownDamaged = new Set<number>()
  mismatches = 0
  hashCount = 0
  networkId = 0

  constructor(
    readonly everyMs = EVERY_MS,
    nodeIds = [1, 2, 3],
  ) {
    this.cluster = new GatewayCluster({ seed: 7, nodeIds })
  }

  async begin(): Promise<this> {
    this.networkId = (await this.cluster.begin('10.0.0.0/16')).networkId
    for (const node of this.cluster.nodes) this.startComparison(node)
    return this
  }

  /** Starts the state comparison on a node, as the server does at each start. */
  startComparison(node: GatewayNode): void {
    const { nodeId, driver, process, record } = node
    const comparison = new StateComparison(
      {
        nodeId,
        schema: this.schemas.get(nodeId) ?? 1,
        everyMs: this.everyMs,
        answerMs: this.everyMs / 2,
      },
      {
        raft: driver,
        hashAt: index => {
          this.hashCount++
          return node.store.hashAt(index)
        },
        findsDamage: async () => {
          if (!this.knownDamaged.has(nodeId)) return false
          // The check ends after the hash.
          await new Promise<void>(resolve => process.after(EVERY_MS / 4, resolve))
          return true
        },
        lastAskedMs: this.#askedMs.get(nodeId) ?? null,
        recordAsked: async wallMs => Boolean(this.#askedMs.set(nodeId, wallMs)),
        clock: process,
        log: record.log,
        metrics: {
          compared: index => this.comparedAt.set(nodeId, index),
          mismatch: () => {
            this.mismatches++
          },
        },
        onDiverged: index => this.diverged.set(nodeId, index),
      },
    )
    this.#comparisons.set(nodeId, comparison)
    const { gateway } = node
    const onFrame = gateway.onFrame.bind(gateway)
    gateway.onFrame = (from, bytes) => {
      if (!this.#comparisons.get(nodeId)?.onFrame(from, bytes)) onFrame(from, bytes)
    }
  }

  /** Restarts the node with one allocation row altered, as by a broken disk or a bug. */
  async corrupt(node: GatewayNode): Promise<void> {
    const db = openSerializedDatabase(node.store.serialize(), 1 << 20)
    db.prepare("UPDATE claims SET hostname = 'other' WHERE id = 1").run()
    const image = db.serialize()
    db.close()
    await this.restart(node, image)
  }

  async stop(node: GatewayNode, image = node.store.serialize()): Promise<void> {
    this.#comparisons.get(node.nodeId)?.close()
    await node.crash(image)
  }

  async restart(node: GatewayNode, image?: Uint8Array): Promise<void> {
    await this.stop(node, image)
    await node.start()
    this.startComparison(node)
  }

  async write(count: number): Promise<void> {
    for (let at = 0; at < count; at++) {
      const node = this.cluster.nodes[at % 3] as GatewayNode
      await this.cluster.runUntilSettled(node.submit(allocate(this.networkId, `host-${at}`)))
    }
  }
}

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
  t.equal(await node.store.hashAt(now), await node.stateHash())
  const first = node.store.hashAt(now + 1000)
  const second = node.store.hashAt(now + 3)
  t.equal(await first, null, 'a newer request replaces the pending one')
  await fixture.write(6)
  t.match(await second, /^[0-9a-f]{64}$/)
})

t.test('a learner that shares a wrong state does not count towards a majority', async t => {
  const membership = { voters: [1, 2, 3], learners: [4] }
  const timers: (() => void)[] = []
  const diverged: number[] = []
  const ignore = () => {}
  const nodes: StateComparison[] = [1, 2, 3, 4].map(
    nodeId =>
      new StateComparison(
        { nodeId, schema: 1, everyMs: EVERY_MS, answerMs: EVERY_MS },
        {
          raft: {
            status: () => ({ role: 'leader', leaderId: 1, lastIndex: 9, membership }),
            sendApplication: (to, frame) => nodes[to - 1]?.onFrame(nodeId, frame),
          },
          hashAt: async () => (nodeId % 2 === 0 ? 'wrong' : 'right'),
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
