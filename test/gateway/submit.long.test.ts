// Tests submitting commands through the gateway of a simulated cluster: each is applied exactly once, however often the
// leader changes. `cluster.outcome` advances simulated time until a promise settles. Tests that must keep their leader
// set a high `electionTicks`.

import { encodeForwardFrame } from '../../src/gateway/forward-frame.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
  release,
  watch,
} from '../support/gateway-cluster.js'
import { t } from '../support/tap.js'

function firstOf(nodes: readonly GatewayNode[]): GatewayNode {
  const [node] = nodes
  if (node === undefined) throw new Error('three nodes have a follower')
  return node
}

t.test(
  'a command submitted at any node is applied once, and is then visible on that node',
  async t => {
    const cluster = new GatewayCluster()
    const { networkId } = await cluster.begin()
    for (const node of cluster.nodes) {
      const hostname = `at-${node.nodeId}`
      const outcome = await cluster.runUntilSettled(node.submit(allocate(networkId, hostname)))
      const { id } = allocationOf(outcome)
      // They would differ if this were the stored response to an earlier request.
      t.equal(outcome.originalRevision, outcome.revision)
      t.equal(node.store.reads.allocation(id)?.hostname, hostname, 'readable immediately')
      t.ok(node.store.appliedIndex() >= outcome.revision)
    }
    await cluster.waitUntilCaughtUp()
    for (const node of cluster.nodes) {
      const addresses = node.allocations().map(({ first }) => first & 0xffn)
      t.strictSame(addresses, [1n, 2n, 3n])
    }
    t.ok(cluster.nodes.every(node => node.gateway.pendingCount() === 0))
  },
)

t.test(
  'a refusal by the ledger is returned as an outcome, on followers and the leader',
  async t => {
    const cluster = new GatewayCluster()
    await cluster.begin()
    for (const node of cluster.nodes) {
      const outcome = await cluster.runUntilSettled(node.submit(release(77)))
      t.equal(outcome.ok, false)
      t.match(outcome, { refusal: { code: 'allocation-not-found', id: 77 } })
    }
  },
)

t.test('commands of one event loop turn are forwarded in one frame', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const follower = firstOf(cluster.followersOf(await cluster.leader()))
  let frames = 0
  cluster.network.onSendApplication = () => {
    frames += 1
  }
  const submits = Array.from({ length: 100 }, (_, at) =>
    follower.submit(allocate(networkId, `host-${at}`)),
  )
  await cluster.runUntilSettled(Promise.all(submits))
  t.equal(frames, 1)
  t.equal(follower.allocations().length, 100)
})

t.test('a large batch is split into frames that the peer link can carry', async t => {
  const cluster = new GatewayCluster({ core: { uncommittedBytesMax: 64 << 20 } })
  const { networkId } = await cluster.begin()
  const follower = firstOf(cluster.followersOf(await cluster.leader()))
  const sizes: number[] = []
  cluster.network.onSendApplication = (_, __, frame) => sizes.push(frame.length)
  const long = 'x'.repeat(400_000)
  const submits = [
    follower.submit(allocate(networkId, 'huge', long.repeat(4))),
    ...Array.from({ length: 10 }, (_, at) =>
      follower.submit(allocate(networkId, `long-${at}`, long)),
    ),
  ]
  await cluster.runUntilSettled(Promise.all(submits))
  const rounded = sizes.map(size => Math.round(size / 100_000))
  t.strictSame(rounded, [16, 8, 8, 8, 8, 8], 'an oversized command gets a frame of its own')
  t.equal(follower.allocations().length, 11)
})

t.test('a write at a follower survives a crash of the leader it was forwarded to', async t => {
  for (const delayMs of [0, 1, 2, 3, 4, 5, 6, 8]) {
    const cluster = new GatewayCluster({ seed: 100 + delayMs })
    const { networkId } = await cluster.begin()
    const leader = await cluster.leader()
    const follower = firstOf(cluster.followersOf(leader))
    const submit = follower.submit(allocate(networkId, 'survivor'))
    await cluster.clock.run(delayMs)
    await leader.crash()
    const { id } = allocationOf(await cluster.runUntilSettled(submit))
    await leader.start()
    await cluster.waitUntilCaughtUp()
    for (const node of cluster.nodes)
      t.strictSame(
        node.allocationsNamed('survivor').map(allocation => allocation.id),
        [id],
        `one allocation on node ${node.nodeId} after ${delayMs} ms`,
      )
  }
})

t.test('a write at a deposed leader is applied under the next one', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const oldLeader = await cluster.leader()
  cluster.network.isolate(oldLeader.nodeId)
  const submit = oldLeader.submit(allocate(networkId, 'patient'), { timeoutMs: 30_000 })
  await cluster.leader(oldLeader.driver.status().term)
  cluster.network.heal()
  allocationOf(await cluster.runUntilSettled(submit))
  await cluster.waitUntilCaughtUp()
  for (const node of cluster.nodes) t.equal(node.allocationsNamed('patient').length, 1)
})

t.test('frames that come twice, out of order, are applied once', async t => {
  const network = { duplicateRate: 1, applicationDuplicateRate: 1, ordered: false }
  const cluster = new GatewayCluster({ network })
  const { networkId } = await cluster.begin()
  const submits = cluster.nodes.flatMap(node =>
    Array.from({ length: 20 }, (_, at) =>
      node.submit(allocate(networkId, `host-${node.nodeId}-${at}`)),
    ),
  )
  const ids = (await cluster.runUntilSettled(Promise.all(submits))).map(
    outcome => allocationOf(outcome).id,
  )
  t.equal(new Set(ids).size, 60)
  await cluster.waitUntilCaughtUp()
  for (const node of cluster.nodes) t.equal(node.allocations().length, 60)
})

t.test('a command resent while responses are blocked is applied once', async t => {
  const cluster = new GatewayCluster({ core: { electionTicks: 1000 } })
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = firstOf(cluster.followersOf(leader))
  cluster.network.cut(leader.nodeId, follower.nodeId)
  const submit = follower.submit(allocate(networkId, 'again'))
  let frames = 0
  cluster.network.onSendApplication = () => {
    frames += 1
  }
  await cluster.clock.run(5_000)
  t.ok(frames >= 3, `sent ${frames} times`)
  t.ok(frames <= 6, 'with growing delays')
  t.equal(leader.allocationsNamed('again').length, 1)
  cluster.network.heal()
  const { id } = allocationOf(await cluster.runUntilSettled(submit))
  await cluster.waitUntilCaughtUp()
  for (const node of cluster.nodes)
    t.strictSame(
      node.allocationsNamed('again').map(allocation => allocation.id),
      [id],
    )
})

t.test(
  'a node that has lost its leadership refuses, and the command goes to the new leader',
  async t => {
    const cluster = new GatewayCluster()
    const { networkId } = await cluster.begin()
    const leader = await cluster.leader()
    const [successor, follower] = cluster.followersOf(leader)
    if (successor === undefined || follower === undefined) throw new Error('three nodes')
    // The follower hears nothing from the new leader, so it keeps forwarding to the old one.
    cluster.network.cut(successor.nodeId, follower.nodeId)
    leader.driver.transferLeadership(successor.nodeId)
    await cluster.clock.runUntil(() => leader.driver.status().leaderId === successor.nodeId)
    const refusals: number[] = []
    cluster.network.onSendApplication = (from, to) => {
      if (to === follower.nodeId) refusals.push(from)
    }
    // `watch` keeps the promise's result in `ending`, which is null while it is pending.
    const submit = watch(follower.submit(allocate(networkId, 'refused'), { timeoutMs: 30_000 }))
    t.equal(follower.driver.status().leaderId, leader.nodeId)
    await cluster.clock.runUntil(() => refusals.length > 0)
    t.strictSame(refusals, [leader.nodeId])
    t.equal(submit.ending, null, 'the caller does not see the refusal')
    cluster.network.heal()
    await cluster.clock.runUntil(() => submit.ending !== null)
    t.match(submit.ending, { value: { ok: true } })
    await cluster.waitUntilCaughtUp()
    for (const node of cluster.nodes) t.equal(node.allocationsNamed('refused').length, 1)
  },
)

t.test(
  'a restarted node does not mistake outcomes from before the restart for new ones',
  async t => {
    const cluster = new GatewayCluster({ core: { electionTicks: 1000 } })
    const { networkId } = await cluster.begin()
    const leader = await cluster.leader()
    const follower = firstOf(cluster.followersOf(leader))
    // The old session's commands 1 to 3: the leader applies them now, the follower only after its restart.
    cluster.network.cut(leader.nodeId, follower.nodeId)
    for (const name of ['a', 'b', 'c']) watch(follower.submit(allocate(networkId, `early-${name}`)))
    await cluster.clock.runUntil(() => leader.allocationsNamed('early-c').length === 1)
    await follower.crash()
    await follower.start()
    const hostnames = ['late-a', 'late-b', 'late-c']
    const submits = hostnames.map(hostname => follower.submit(allocate(networkId, hostname)))
    cluster.network.heal()
    const outcomes = await cluster.runUntilSettled(Promise.all(submits))
    t.strictSame(
      outcomes.map(outcome => allocationOf(outcome).hostname),
      hostnames,
    )
    t.equal(follower.allocationsNamed('early-a').length, 1)
  },
)

t.test('late commands from before a restart have no effect', async t => {
  const cluster = new GatewayCluster({ core: { electionTicks: 1000 } })
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = firstOf(cluster.followersOf(leader))
  let frame: Uint8Array | null = null
  cluster.network.onSendApplication = (_, __, bytes) => {
    frame = bytes
  }
  await cluster.runUntilSettled(follower.submit(allocate(networkId, 'first')))
  if (frame === null) throw new Error('the command was forwarded')
  const frameBeforeRestart: Uint8Array = frame
  // A power cut: only the synced log survives.
  await follower.crash('log')
  await follower.start()
  await cluster.runUntilSettled(
    follower.submit(allocate(networkId, 'second'), { timeoutMs: 30_000 }),
  )
  leader.gateway.onFrame(follower.nodeId, frameBeforeRestart)
  await cluster.runUntilSettled(follower.submit(allocate(networkId, 'third')))
  await cluster.waitUntilCaughtUp()
  for (const node of cluster.nodes)
    t.strictSame(
      node.allocations().map(allocation => allocation.hostname),
      ['first', 'second', 'third'],
    )
})

t.test('a refusal meant for the session before a restart is ignored', async t => {
  const cluster = new GatewayCluster({ core: { electionTicks: 1000 } })
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = firstOf(cluster.followersOf(leader))
  await follower.crash()
  await follower.start()
  await cluster.clock.runUntil(() => follower.driver.status().leaderId !== 0)
  const submit = follower.submit(allocate(networkId, 'mine'))
  await cluster.clock.run(0)
  const refused = { type: 'refused', reason: 'overloaded', sequences: [1] } as const
  // `start: 1` is the follower's first run; it is now in its second.
  follower.gateway.onFrame(leader.nodeId, encodeForwardFrame({ ...refused, start: 1 }))
  t.equal(follower.gateway.pendingCount(), 1)
  allocationOf(await cluster.runUntilSettled(submit))
})

t.test('a frame that cannot be read is logged, and the leader keeps working', async t => {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = firstOf(cluster.followersOf(leader))
  for (const garbage of [[], [0xc1], [0xff, 1, 2], [0x93, 1, 2, 3]]) {
    const linesBefore = leader.record.lines.length
    follower.driver.sendApplication(leader.nodeId, Uint8Array.from(garbage))
    await cluster.clock.runUntil(() => leader.record.lines.length > linesBefore)
    const line = leader.record.lines.at(-1)
    t.equal(line?.level, 'warn')
    t.match(line?.fields, { from: follower.nodeId, bytes: garbage.length })
  }
  allocationOf(await cluster.runUntilSettled(follower.submit(allocate(networkId, 'after'))))
  t.strictSame(leader.record.fatal, [])
})
