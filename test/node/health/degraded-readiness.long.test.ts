// Readiness of nodes whose leader does not answer or whose disks are slow, on real Raft drivers in virtual time.

import type { NodeFacts } from '../../../src/gateway/index.js'
import { handOverLeadership } from '../../../src/node/cluster/hand-over.js'
import { watchHealthierPeers } from '../../../src/node/health/healthier-peers.js'
import { onceReady } from '../../../src/node/health/once-ready.js'
import { canServe, firstFailure, readinessChecks } from '../../../src/node/health/readiness.js'
import { ReadinessReport } from '../../../src/node/health/readiness-report.js'
import { send } from '../../sim/maintenance/administrator.js'
import { setVoting } from '../../sim/world/membership.js'
import { delayApplying } from '../../sim/world/slow-apply.js'
import {
  allocate,
  allocationOf,
  GatewayCluster,
  type GatewayNode,
} from '../../support/gateway-cluster.js'
import { t } from '../../support/tap.js'

const OLD_FACTS: NodeFacts = {
  name: null,
  diskUsedBytes: null,
  diskTotalBytes: null,
  clockAheadMs: 0,
}

async function start() {
  const cluster = new GatewayCluster()
  const { networkId } = await cluster.begin()
  const leader = await cluster.leader()
  const follower = cluster.followersOf(leader)[0] as GatewayNode
  /** A test replaces `report` to change or drop what peers answer. */
  const peers = { report: (facts: NodeFacts): NodeFacts | null => facts }
  async function memberFacts([nodeId = 0]: readonly number[]): Promise<Map<number, NodeFacts>> {
    const node = cluster.node(nodeId)
    const { diskSlow } = node.driver.status()
    const facts = peers.report({ ...OLD_FACTS, diskSlow, canServe: canServe(checksOf(node)) })
    return new Map(facts === null ? [] : [[nodeId, facts]])
  }
  const checks = cluster.nodes.map(({ driver: raft, store, process: clock }) => {
    const findHealthierPeer = watchHealthierPeers({ raft, clock, gateway: { memberFacts } }).find
    return readinessChecks({ raft, store, clock, findHealthierPeer, unavailableReason: () => null })
  })
  const checksOf = (node: GatewayNode) => checks[cluster.nodes.indexOf(node)] ?? []
  const failures = (node: GatewayNode) => checksOf(node).flatMap(({ check }) => check() ?? [])
  const write = (node: GatewayNode) => node.submit(allocate(networkId, 'host'))
  /** Makes one write take 1.5 s on `nodes`, and returns the distinct readiness states that they had meanwhile. */
  async function stall(nodes: readonly GatewayNode[]): Promise<boolean[]> {
    const states = new Set<boolean>()
    for (const node of nodes) node.disk.hang()
    const written = write(leader)
    for (let step = 0; step < 25; step++) {
      if (step === 15) for (const node of nodes) node.disk.stopHanging()
      await cluster.clock.run(100)
      for (const node of nodes) states.add(failures(node).length === 0)
    }
    await cluster.runUntilSettled(written)
    return [...states]
  }
  await cluster.clock.runUntil(() => cluster.nodes.flatMap(failures).length === 0)
  return { cluster, leader, follower, peers, checksOf, failures, write, stall }
}

t.test('a follower that hears its leader but gets no answers has no leader', async t => {
  const { cluster, leader, follower, failures, write } = await start()
  for (const other of cluster.followersOf(follower))
    cluster.network.cut(follower.nodeId, other.nodeId)
  await cluster.clock.run(9_000)
  t.same(failures(follower), [])
  await cluster.clock.run(3_000)
  t.match(failures(follower), [/the leader has not answered for 1\d s/])
  t.match(follower.driver.status(), { leaderId: 0, silentLeaderId: leader.nodeId })
  const noLeader = { code: 'no-leader', outcome: 'known' }
  await cluster.runUntilSettled(
    Promise.all([
      t.rejects(follower.read(), noLeader),
      t.rejects(write(follower), noLeader),
      t.rejects(follower.read({ level: 'none', freshnessMs: 5_000 }), { code: 'too-stale' }),
      t.resolves(follower.read({ level: 'none' })),
    ]),
  )

  const next = cluster.followersOf(leader)[1] as GatewayNode
  leader.driver.transferLeadership(next.nodeId)
  await cluster.clock.run(1_000)
  t.match(failures(follower), [`connect to node ${next.nodeId}`], 'a new leader is not an answer')

  const waiting = write(follower)
  cluster.network.heal()
  allocationOf(await cluster.runUntilSettled(waiting))
  t.same(failures(follower), [])
})

t.test('a reason is reported when it begins and ends, and its counter every 5 s', async t => {
  const { cluster, follower, checksOf } = await start()
  const reasons: (string | null)[] = []
  const report = new ReadinessReport(follower.process, async reason => void reasons.push(reason))
  await report.enter(() => firstFailure(checksOf(follower)))
  for (const other of cluster.followersOf(follower))
    cluster.network.cut(follower.nodeId, other.nodeId)
  await cluster.clock.run(19_000)
  t.equal(reasons.length, 3)
  t.match(reasons, [null, /not answered for 1[01] s/, /not answered for 1[56] s/])
  cluster.network.heal()
  await cluster.clock.run(5_000)
  t.equal(reasons.at(-1), null)
  report.close('stopping')
  await report.enter(() => 'too late')
  t.equal(reasons.at(-1), 'stopping')
})

t.test('a slow node is unready only while a peer is known to be healthier', async t => {
  const { cluster, follower, peers, checksOf, failures, stall } = await start()
  await stall([follower])
  t.same(failures(follower), [], 'one stall is not a slow disk')
  await stall([follower])
  t.same(await stall([follower]), [false], 'it stays out between stalls')
  let hasStarted = false
  onceReady(checksOf(follower), follower.process, () => {
    hasStarted = true
  })
  t.ok(hasStarted, 'systemd is still told that it has started')

  async function isReadyAfter(durationMs: number, report: typeof peers.report): Promise<boolean> {
    peers.report = report
    await cluster.clock.run(durationMs)
    return failures(follower).length === 0
  }
  t.ok(await isReadyAfter(1_100, facts => ({ ...facts, canServe: false })), 'unready peers')
  t.ok(await isReadyAfter(1_100, () => OLD_FACTS), 'peers of an older release')
  t.notOk(await isReadyAfter(1_100, facts => facts), 'healthy peers')
  t.notOk(await isReadyAfter(3_000, () => null), 'a lost answer changes nothing')
  t.ok(await isReadyAfter(2_100, () => null), 'peers that stay silent')
})

for (const slowSide of ['the voters', 'a non-voter'])
  t.test(`slow disks at ${slowSide} do not send clients to the other site`, async t => {
    const { cluster, leader, follower, stall } = await start()
    const changes = [{ type: 'learner', nodeId: follower.nodeId }] as const
    const change = { transition: 'auto', changes, context: new Uint8Array() } as const
    await cluster.runUntilSettled(leader.driver.changeMembership(change, 60_000))
    const slowNodes = slowSide === 'the voters' ? cluster.followersOf(follower) : [follower]
    await stall(slowNodes)
    await stall(slowNodes)
    t.same(await stall(slowNodes), [true])
    t.ok(slowNodes.every(node => node.driver.status().diskSlow))
  })

t.test('if every disk is slow, all nodes stay ready until a disk hangs', async t => {
  const { cluster, leader, follower, failures, write, stall } = await start()
  await stall(cluster.nodes)
  t.same(await stall(cluster.nodes), [true])
  t.same(await stall(cluster.nodes), [true])

  follower.disk.hang()
  await cluster.runUntilSettled(write(leader))
  await cluster.clock.run(1_200)
  const duringStall = write(follower)
  follower.disk.stopHanging()
  t.ok((await cluster.runUntilSettled(duringStall)).ok, 'a ready node accepts writes')

  follower.disk.hang()
  await cluster.runUntilSettled(write(leader))
  await cluster.clock.run(5_100)
  t.same(failures(follower), ['a write to the log has waited 5 s for the disk'])
  await t.rejects(write(follower), { code: 'disk-stalled' })
})

t.test('a follower that is too far behind to answer reads is not ready', async t => {
  const { cluster, leader, follower, failures } = await start()
  // Thirty entries of 200 kB take 24 s at 2 Mbit/s. A learner's small window lets the leader's answers through.
  await cluster.runUntilSettled(setVoting(leader, follower.nodeId, false))
  cluster.network.slowDown(leader.nodeId, follower.nodeId, {
    roundTripMs: 20,
    bytesPerMs: 250,
    lossRate: 0,
  })
  const large = allocate(1, 'host', 'x'.repeat(200_000))
  for (let count = 0; count < 30; count++) await cluster.runUntilSettled(leader.submit(large))
  await cluster.clock.run(8_000)
  t.same(failures(follower), [])
  await cluster.clock.run(4_000)
  t.match(failures(follower), [/^1\d s behind the leader/])
  await cluster.clock.run(20_000)
  t.same(failures(follower), [])
})

/** Starts a cluster in which the chosen nodes have not applied an entry that was committed 12 s ago. */
async function startWithLate(choose: (nodes: readonly GatewayNode[]) => readonly GatewayNode[]) {
  const started = await start()
  const { cluster, leader } = started
  const followers = cluster.followersOf(leader) as [GatewayNode, GatewayNode]
  for (const node of choose([leader, ...followers])) delayApplying(node, node.store, 60_000)
  leader.driver.probeDisks(0)
  await cluster.clock.run(12_000)
  const transferTo = ({ nodeId }: GatewayNode) =>
    cluster.runUntilSettled(send(leader, { action: 'transfer', voterId: nodeId, newId: 0 }))
  return { ...started, followers, transferTo }
}

t.test('a leader that applies late is not ready while another voter can serve', async t => {
  const { cluster, leader, failures, peers } = await startWithLate(nodes => nodes.slice(0, 1))
  t.match(failures(leader), [/^1\d s behind its own log/])
  peers.report = facts => ({ ...facts, diskSlow: true })
  await cluster.clock.run(1_100)
  t.equal(failures(leader).length, 1, 'a slow disk is better than no answer')
  peers.report = () => OLD_FACTS
  await cluster.clock.run(1_100)
  t.same(failures(leader), [], 'it does not rely on peers that say nothing')
})

t.test('if all nodes are behind, the leader stays ready and can hand over', async t => {
  const { cluster, leader, follower, failures, checksOf, transferTo } = await startWithLate(
    all => all,
  )
  const readyIds = () =>
    cluster.nodes.filter(node => failures(node).length === 0).map(node => node.nodeId)
  t.same(readyIds(), [leader.nodeId])
  t.notOk(canServe(checksOf(leader)))
  await transferTo(follower)
  t.same(readyIds(), [follower.nodeId])
})

t.test('a transfer to a node that applies late is refused until it has caught up', async t => {
  const { cluster, follower, transferTo } = await startWithLate(nodes => nodes.slice(1, 2))
  const refusal = await transferTo(follower).catch(error => error.refusal)
  t.has(refusal, { code: 'not-electable', cause: 'not-serving' })
  await cluster.clock.run(110_000)
  await t.resolves(transferTo(follower))
})

for (const late of [0, 1])
  for (const cause of ['a shutdown', 'a stalled disk'])
    t.test(`after ${cause}, leadership avoids follower ${late}, which applies late`, async t => {
      const { cluster, leader, followers } = await startWithLate(nodes =>
        nodes.slice(late + 1, late + 2),
      )
      const { driver: raft, process: clock } = leader
      if (cause === 'a shutdown') void handOverLeadership({ electionMs: 400 }, { raft, clock })
      else {
        leader.disk.hang()
        raft.probeDisks(0)
      }
      await cluster.clock.run(3_000)
      t.equal(followers[1 - late]?.driver.status().role, 'leader')
    })

t.test('a resumed leader is not ready until a quorum has confirmed a leader', async t => {
  const { cluster, leader, failures } = await start()
  leader.process.suspend()
  await cluster.clock.run(20_000)
  leader.process.resume()
  t.match(failures(leader), [/^no quorum has confirmed the leader for 2\d s/])
  await cluster.clock.run(500)
  t.same(failures(leader), [])
})
