// A simulated cluster on virtual time: members are added, removed and replaced while leaders crash and clients write.
// The address book is the replicated member list. The leader's membership job makes the Raft configuration follow it.

import { jobWakeups, MemberJob } from '../../../src/effects/index.js'
import { COMMAND_VERSION, type Command, unknownAddressOf } from '../../../src/ledger/index.js'
import { cases, isDeep } from '../../support/depth.js'
import {
  allocate,
  allocationOf,
  createNetwork,
  GatewayCluster,
  type GatewayNode,
  watch,
} from '../../support/gateway-cluster.js'
import { seededRandom } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

/** A learner is promoted after it has lagged by at most `lagMax` entries for `stableMs`. */
const options = { everyMs: 50, stableMs: 300, lagMax: 50 }

const add = (nodeId: number, replaces: number | null = null): Command => ({
  type: 'member.add',
  nodeId,
  raftAddress: `${nodeId}`,
  apiAddress: '',
  replaces,
})
const remove = (nodeId: number): Command => ({ type: 'member.remove', nodeId })

/** Five nodes, of which `founders` are the initial members. Each node runs the membership job while it is leader. */
class GrowingCluster {
  readonly cluster: GatewayCluster
  networkId = 0
  readonly acknowledged: string[] = []
  /** The address in the configuration of each node, from node 1 on. */
  configured = ['1', '2', '3', '4', '5']
  /** The address at which each node really answers. */
  listening = this.configured
  #hostCount = 0

  constructor(
    seed: number,
    readonly founders: readonly number[] = [1, 2, 3],
  ) {
    const spareIds = [1, 2, 3, 4, 5].filter(id => !founders.includes(id))
    this.cluster = new GatewayCluster({ seed, nodeIds: founders, spareIds })
  }

  async begin(): Promise<this> {
    const { cluster } = this
    await cluster.start()
    for (const node of cluster.nodes) this.startMemberJob(node)
    const leader = await cluster.leader()
    const members = this.founders.map(nodeId => ({
      nodeId,
      raftAddress: `${nodeId}`,
      apiAddress: `${nodeId}`,
      dataUuid: `data-${nodeId}`,
    }))
    const genesis = { type: 'genesis', clusterId: 1, clusterUuid: 'c-1', members } as const
    await cluster.runUntilSettled(leader.submit(genesis, { version: COMMAND_VERSION }))
    const outcome = await cluster.runUntilSettled(leader.submit(createNetwork('10.0.0.0/16')))
    if (outcome.ok && outcome.result.type === 'network') this.networkId = outcome.result.network.id
    return this
  }

  /** Starts the membership job. Call it after each start of a node. */
  startMemberJob(node: GatewayNode): void {
    const { process, gateway, driver, store } = node
    new MemberJob(options, {
      gateway,
      raft: driver,
      addressBook: () => store.reads.cluster()?.members ?? null,
      connected: () =>
        this.cluster.nodes.flatMap(({ nodeId, alive }) => {
          const address = this.configured[nodeId - 1] ?? ''
          const dataUuid = `data-${nodeId}`
          const addresses = { raftAddress: address, apiAddress: address }
          // `named`: the addresses come from the node's configured list of nodes.
          return alive ? [{ nodeId, dataUuid, ...addresses, named: true }] : []
        }),
      identify: async ({ raftAddress }) => {
        const there = this.cluster.nodes.find(
          ({ nodeId, alive }) => alive && this.listening[nodeId - 1] === raftAddress,
        )
        return there === undefined ? null : { dataUuid: `data-${there.nodeId}` }
      },
      onWake: jobWakeups(store, driver),
      clock: process,
      log: node.record.log,
    })
  }

  /** A live voter, chosen by `pick` in [0, 1). */
  async anyMember(pick: number): Promise<GatewayNode> {
    const leader = await this.cluster.leader()
    const { voters } = leader.driver.status().membership
    const alive = voters.map(id => this.cluster.node(id)).filter(node => node.alive)
    return alive[Math.floor(pick * alive.length)] as GatewayNode
  }

  async write(pick: number): Promise<void> {
    const name = `host-${++this.#hostCount}`
    const node = await this.anyMember(pick)
    // `ending` is null until the watched promise settles, then holds its value or error.
    const submit = watch(node.submit(allocate(this.networkId, name), { timeoutMs: 2_000 }))
    await this.cluster.clock.runUntil(() => submit.ending !== null || !node.alive, 10_000)
    if (submit.ending !== null && 'value' in submit.ending) {
      // Throws if the command was refused.
      allocationOf(submit.ending.value)
      this.acknowledged.push(name)
    }
  }

  /** Resubmits the command until the leader's address book shows its effect. */
  async submitUntil(
    command: Command,
    isApplied: (book: readonly number[]) => boolean,
  ): Promise<void> {
    for (let tries = 0; tries < 30; tries++) {
      const leader = await this.cluster.leader()
      if (isApplied(this.book(leader))) return
      const submit = watch(leader.submit(command, { timeoutMs: 2_000 }))
      await this.cluster.clock.runUntil(() => submit.ending !== null || !leader.alive, 10_000)
    }
    throw new Error(`the command never took effect: ${JSON.stringify(command)}`)
  }

  /** The ids in the node's address book, without members that are leaving. */
  book(node: GatewayNode): readonly number[] {
    const members = node.store.reads.cluster()?.members ?? []
    return members.flatMap(({ nodeId, leaving }) => (leaving === true ? [] : [nodeId]))
  }

  /** Restarts the leader, whose successor finds the nodes at these addresses. */
  async move(configured: string[], listening = configured): Promise<void> {
    const leader = await this.cluster.leader()
    this.configured = configured
    this.listening = listening
    await this.crashAndReturn(leader, 0)
  }

  async recorded(field: 'raftAddress' | 'apiAddress'): Promise<string[]> {
    const { store } = await this.cluster.leader()
    return store.reads.cluster()?.members.map(member => member[field]) ?? []
  }

  async crashAndReturn(node: GatewayNode, downMs: number): Promise<void> {
    await node.crash()
    await this.cluster.clock.run(downMs)
    await node.start()
    this.startMemberJob(node)
  }

  /**
   * Waits until the leader's address book and Raft configuration both hold exactly these members. Returns the leader.
   */
  async settled(ids: readonly number[]): Promise<GatewayNode> {
    const wanted = JSON.stringify(ids)
    let found: GatewayNode | undefined
    await this.cluster.clock.runUntil(() => {
      found = this.cluster.nodes.find(node => {
        if (!node.alive || node.driver.status().role !== 'leader') return false
        const { voters, votersOutgoing, learners } = node.driver.status().membership
        const members = node.store.reads.cluster()?.members ?? []
        return (
          JSON.stringify(voters) === wanted &&
          votersOutgoing.length + learners.length === 0 &&
          JSON.stringify(members.map(({ nodeId }) => nodeId)) === wanted
        )
      })
      return found !== undefined
    }, 120_000)
    return found as GatewayNode
  }
}

for (let seed = 1; seed <= cases(6); seed++) {
  t.test(
    `seed ${seed}: members come and go through crashes, and nothing acknowledged is lost`,
    async t => {
      const random = seededRandom(seed)
      const world = await new GrowingCluster(seed).begin()
      const { cluster } = world
      /** Crashes the leader twice at random moments, with client writes before and after. */
      const disturb = async (): Promise<void> => {
        for (let crashes = 0; crashes < 2; crashes++) {
          await cluster.clock.run(random() * 800)
          await world.write(random())
          const leader = await cluster.leader()
          await world.crashAndReturn(leader, random() * 500)
          await world.write(random())
        }
      }
      await world.submitUntil(add(4), book => book.includes(4))
      await disturb()
      await world.settled([1, 2, 3, 4])
      t.equal(
        cluster.node(4).store.reads.cluster()?.members[3]?.dataUuid,
        'data-4',
        'its data directory is recorded',
      )

      const removedId = (await cluster.leader()).nodeId
      await world.submitUntil(remove(removedId), book => !book.includes(removedId))
      await disturb()
      const three = [1, 2, 3, 4].filter(id => id !== removedId)
      await world.settled(three)
      await cluster.node(removedId).crash()

      const [replacedId] = three as [number]
      await world.submitUntil(add(5, replacedId), book => book.includes(5))
      await disturb()
      const finalLeader = await world.settled([...three.slice(1), 5])
      t.same(finalLeader.store.reads.cluster()?.removed, [removedId, replacedId].sort())
      await world.write(random())
      const names = new Set(finalLeader.allocations().map(({ hostname }) => hostname))
      t.same(
        world.acknowledged.filter(name => !names.has(name)),
        [],
      )
      t.ok(world.acknowledged.length > 6, `${world.acknowledged.length} writes were acknowledged`)
      for (const node of cluster.nodes) t.same(node.record.fatal, [])
    },
  )
}

t.test('a leader that is removed hands over before it goes', async t => {
  const world = await new GrowingCluster(11).begin()
  const { cluster } = world
  const leader = await cluster.leader()
  const { term } = leader.driver.status()
  await world.submitUntil(remove(leader.nodeId), book => !book.includes(leader.nodeId))
  const next = await world.settled([1, 2, 3].filter(id => id !== leader.nodeId))
  t.equal(next.driver.status().term, term + 1, 'one election, caused by the transfer')
  await cluster.clock.run(5_000)
  t.equal(next.driver.status().term, term + 1, 'the removed node causes no further election')
})

t.test('a follower fetches the replication progress from the leader', async t => {
  const world = await new GrowingCluster(12).begin()
  const { cluster } = world
  const leader = await cluster.leader()
  const follower = cluster.followersOf(leader).find(node => node.nodeId <= 3) as GatewayNode
  // Wait until all nodes have caught up.
  await cluster.waitUntilCaughtUp()
  const view = await cluster.runUntilSettled(follower.gateway.leaderView(1_000))
  t.equal(view.leaderId, leader.nodeId)
  t.same(view.voters, [1, 2, 3])
  t.ok(view.progress.every(peer => peer.match > 0 && peer.active))
  t.same(await leader.gateway.leaderView(1_000), view)
  const others = cluster.nodes.filter(node => node !== follower)
  for (const node of others) await node.crash()
  const asked = watch(follower.gateway.leaderView(60))
  await cluster.clock.run(200)
  // `known`: the request certainly had no effect.
  t.match(asked.ending, { error: { code: 'no-leader', outcome: 'known' } })
  const later = watch(follower.gateway.leaderView(20_000))
  for (const node of others) await node.start()
  await cluster.clock.runUntil(() => later.ending !== null)
  t.match(later.ending, { value: { voters: [1, 2, 3] } }, 'whoever leads next answers')
})

t.test(
  'a removal that would leave no live majority waits until the crashed voter is back',
  async t => {
    const world = await new GrowingCluster(7).begin()
    const { cluster } = world
    const leader = await cluster.leader()
    const [leaving, failing] = cluster.followersOf(leader).filter(({ nodeId }) => nodeId <= 3) as [
      GatewayNode,
      GatewayNode,
    ]
    await failing.crash()
    await cluster.clock.run(2_000)
    await cluster.runUntilSettled(leader.submit(remove(leaving.nodeId)))
    await cluster.clock.run(5_000)
    t.same(leader.driver.status().membership.voters, [1, 2, 3], 'nothing is done')
    const holdLines = leader.record.lines.filter(({ message }) =>
      message.startsWith('removing a node is on hold'),
    )
    t.equal(holdLines.length, 1, 'and that is logged once')
    t.match(holdLines[0]?.fields, { nodeId: leaving.nodeId, reason: /no majority/ })
    await cluster.runUntilSettled(leader.submit({ type: 'member.keep', nodeId: leaving.nodeId }))
    await failing.start()
    world.startMemberJob(failing)
    await cluster.clock.run(5_000)
    t.same(leader.driver.status().membership.voters, [1, 2, 3], 'the removal was cancelled')
    await failing.crash()
    await cluster.clock.run(2_000)
    await cluster.runUntilSettled(leader.submit(remove(leaving.nodeId)))
    await cluster.clock.run(2_000)
    await failing.start()
    world.startMemberJob(failing)
    await world.settled([leader.nodeId, failing.nodeId].sort())
  },
)

/** Makes an invitation and uses it, for the node whose id comes next. */
async function invite(world: GrowingCluster, nodeId: number): Promise<void> {
  const { cluster } = world
  const [hash, address] = [`${nodeId}-hash`, `${nodeId}`]
  const create = { type: 'invitation.create', hashes: [hash], replaces: null } as const
  await cluster.runUntilSettled((await cluster.leader()).submit(create))
  const use = { hash, nonceHash: 'nonce', raftAddress: address, apiAddress: address }
  await world.submitUntil({ type: 'invitation.use', ...use }, book => book.includes(nodeId))
}

for (let seed = 1; seed <= cases(3); seed++) {
  t.test(`seed ${seed}: one voter becomes three by invitations, through a crash`, async t => {
    const random = seededRandom(seed)
    const world = await new GrowingCluster(seed, [1]).begin()
    const { cluster } = world
    await invite(world, 2)
    await cluster.clock.run(10 * options.stableMs)
    t.match(cluster.node(2).driver.status().membership, { voters: { length: 1 }, learners: [2] })
    await invite(world, 3)
    await cluster.clock.run(random() * 2 * options.stableMs)
    await world.crashAndReturn(cluster.node(1), random() * 500)
    await world.settled([1, 2, 3])
    // Until they hear that the joint change is over, the invitees still need the founder's vote.
    const { commit } = (await cluster.leader()).driver.status()
    const hasHeard = (nodeId: number) => cluster.node(nodeId).driver.status().applied >= commit
    await cluster.clock.runUntil(() => [2, 3].every(hasHeard), 1_000)
    await cluster.node(1).crash()
    await world.write(random())
    t.equal(world.acknowledged.length, 1, 'the invitees go on without the founder')
  })
}

// Two nodes swap their addresses, or all three rotate them.
for (const order of ['132', '231', ...(isDeep ? ['213', '321', '312'] : [])])
  t.test(`nodes move to addresses ${order}, and the leader crashes midway`, async t => {
    const world = await new GrowingCluster(1).begin()
    const { cluster } = world
    await world.move([...order])
    const leader = await cluster.leader()
    const members = () => leader.store.reads.cluster()?.members ?? []
    const isMidway = () => members().some(one => one.raftAddress === unknownAddressOf(one.nodeId))
    await cluster.clock.runUntil(isMidway, 10_000)
    await world.crashAndReturn(leader, 3_000)
    await world.write(0)
    await cluster.clock.run(3_000)
    t.strictSame(await world.recorded('raftAddress'), [...order])
    t.strictSame(await world.recorded('apiAddress'), [...order])
  })

t.test('a member that is down loses its address only to a node that answers there', async t => {
  const world = await new GrowingCluster(1).begin()
  const { cluster } = world
  await cluster.node(3).crash()
  await world.move(['1', '3', '3'], ['1', '2', '3'])
  await world.submitUntil(add(4), book => book.includes(4))
  await world.settled([1, 2, 3, 4])
  t.strictSame(await world.recorded('raftAddress'), ['1', '2', '3', '4'], 'other changes go on')

  world.listening = world.configured
  await cluster.clock.run(20_000)
  t.strictSame(await world.recorded('raftAddress'), ['1', '3', unknownAddressOf(3), '4'])
  t.strictSame(await world.recorded('apiAddress'), ['1', '3', '', ''])
})
