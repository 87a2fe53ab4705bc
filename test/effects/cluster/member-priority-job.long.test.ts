// Leadership follows `raft.priority`. Real Raft nodes run on virtual time, and the test supplies their reports.
import { PriorityJob } from '../../../src/effects/index.js'
import type { NodeFacts } from '../../../src/gateway/index.js'
import { handOverLeadership } from '../../../src/node/cluster/hand-over.js'
import { type ClusterNode, RaftCluster } from '../../support/raft-cluster.js'
import { t } from '../../support/tap.js'
import { slowMainTimers } from './long-ticks.js'

const MACHINE = { name: null, diskUsedBytes: null, diskTotalBytes: null, clockAheadMs: 0 }

/** Node 1 leads at first, and node 3 is preferred. */
class World {
  readonly cluster: RaftCluster
  readonly facts: Record<number, Partial<NodeFacts>> = { 3: { priority: 5 } }
  readonly jobs = new Map<number, PriorityJob>()
  /** The targets of the transfers that the jobs requested. */
  readonly transfers: number[] = []
  requestCount = 0
  leavingId = 0
  dropsTransfers = false

  /** Long ticks make virtual minutes cheap. The election timeout is four ticks. */
  constructor(readonly tickMs = 500) {
    this.cluster = new RaftCluster({
      network: { ordered: true },
      driver: { tickMs, stallTicksMax: 2 },
      core: { heartbeatTicks: 1, electionTicks: 4 },
    })
  }

  async start(): Promise<this> {
    await this.cluster.start()
    for (const node of this.cluster.nodes) slowMainTimers(node.mainThread, this.tickMs)
    await this.lead(1)
    for (const node of this.cluster.nodes) this.jobs.set(node.nodeId, this.#startJob(node))
    return this
  }

  async lead(nodeId: number): Promise<void> {
    const leader = await this.cluster.leader()
    leader.driver.transferLeadership(nodeId)
    await this.cluster.clock.run(500)
  }

  async leaderAfter(seconds: number): Promise<number> {
    await this.cluster.clock.run(seconds * 1000)
    return (await this.cluster.leader()).nodeId
  }

  /** Raises the round trip to 600 ms, while node 1 writes ten times a second. */
  async writeOverLongLinks(): Promise<void> {
    const { network, clock } = this.cluster
    for (const delayMs of [100, 200, 300]) {
      network.options = { ...network.options, delayMinMs: delayMs, delayMaxMs: delayMs }
      await clock.run(1_000)
    }
    const node = this.cluster.node(1)
    const write = (): void => {
      node.propose('write')
      node.process.after(100, write)
    }
    write()
  }

  /** Runs the handover of a stopping leader. @returns the leader that it knows afterwards */
  async handOver(): Promise<number> {
    const { nodeId, driver, process } = await this.cluster.leader()
    const job = this.jobs.get(nodeId) as PriorityJob
    const dependencies = { raft: driver, clock: process, successors: () => job.successors() }
    await this.cluster.runUntilSettled(handOverLeadership({ electionMs: 400 }, dependencies))
    return driver.roleStatus().leaderId
  }

  #startJob({ nodeId, driver, process }: ClusterNode): PriorityJob {
    const memberFacts = async (ids: readonly number[]): Promise<Map<number, NodeFacts>> => {
      this.requestCount += ids.length
      const roundTripMs = 2 * this.cluster.network.options.delayMaxMs
      await new Promise<void>(resolve => process.after(roundTripMs, resolve))
      return new Map(ids.map(id => [id, { ...MACHINE, ...this.facts[id] }]))
    }
    return new PriorityJob(
      { priority: this.facts[nodeId]?.priority ?? 0 },
      {
        clock: process,
        log: { info: () => {}, warn: () => {} },
        gateway: { memberFacts },
        onWake: listener => driver.onStatus(listener),
        addressBook: () =>
          [1, 2, 3].map(id => ({ nodeId: id, ...(id === this.leavingId && { leaving: true }) })),
        raft: {
          status: () => driver.status(),
          onStatus: listener => driver.onStatus(listener),
          transferLeadership: target => {
            this.transfers.push(target)
            if (!this.dropsTransfers) driver.transferLeadership(target)
          },
        },
      },
    )
  }
}

t.test(
  'the highest priority leads after a minute, and an equal one does not displace it',
  async t => {
    const world = new World()
    world.facts[2] = { priority: 1 }
    await world.start()
    t.equal(await world.leaderAfter(55), 1)
    t.equal(await world.leaderAfter(10), 3)
    world.facts[2] = { priority: 5 }
    world.requestCount = 0
    await world.leaderAfter(90)
    t.same(world.transfers, [3])
    t.equal(world.requestCount, 12, 'each follower is asked four times a minute')
  },
)

t.test('an unfit node is passed over, also by a stopping leader', async t => {
  const link = { nodeId: 1, outgoing: 'up', incoming: 'up', roundTripMs: 1 } as const
  const faults: Record<string, Partial<NodeFacts>> = {
    'slow disk': { diskSlow: true },
    stopping: { canServe: false },
    'no quorum': { links: [] },
    'one-way link to a voter': { links: [link, { ...link, nodeId: 2, incoming: 'down' }] },
    leaving: {},
  }
  for (const [name, fault] of Object.entries(faults)) {
    const world = await new World().start()
    world.facts[3] = { priority: 5, ...fault }
    if (name === 'leaving') world.leavingId = 3
    t.equal(await world.leaderAfter(65), 1, name)
    t.equal(await world.handOver(), 2, name)
  }
})

t.test('a stopping leader prefers a slow disk to a node that cannot serve', async t => {
  const world = await new World().start()
  world.facts[2] = { canServe: false }
  world.facts[3] = { diskSlow: true }
  t.equal(await world.handOver(), 3)
})

t.test('falling behind restarts the minute', async t => {
  const world = await new World().start()
  await world.leaderAfter(30)
  world.cluster.network.cut(1, 3)
  world.cluster.node(1).propose('missed')
  await world.leaderAfter(5)
  world.cluster.network.heal()
  t.equal(await world.leaderAfter(55), 1)
  t.equal(await world.leaderAfter(10), 3)
})

t.test('a node that keeps losing leadership waits longer, whichever node leads', async t => {
  const world = await new World().start()
  t.equal(await world.leaderAfter(65), 3)
  await world.lead(1)
  t.equal(await world.leaderAfter(65), 3)
  await world.lead(2)
  t.equal(await world.leaderAfter(230), 2, 'node 2 has never led, but saw both losses')
  t.equal(await world.leaderAfter(30), 3)
  await world.lead(1)
  t.equal(await world.handOver(), 2, 'a stopping leader avoids it too')
})

t.test('failed transfers are retried less and less often', async t => {
  const world = await new World().start()
  world.dropsTransfers = true
  await world.leaderAfter(360)
  t.same(world.transfers, [3, 3])
})

t.test('handovers take one election under steady writes at a round trip of 600 ms', async t => {
  for (const isStopping of [false, true]) {
    const world = await new World(100).start()
    const { driver } = world.cluster.node(1)
    const { term } = driver.roleStatus()
    await world.writeOverLongLinks()
    t.equal(await world.leaderAfter(5), 1)
    t.equal(await (isStopping ? world.handOver() : world.leaderAfter(60)), 3)
    t.equal(driver.roleStatus().term, term + 1)
  }
})
