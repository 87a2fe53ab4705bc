// The main simulation of one seed: a cluster runs under faults and client load and is then healed. It must never
// violate an invariant, and must make progress again in the end. A finding is a violation that was detected.

import type { ReadContext } from '../../src/gateway/index.js'
import { checkClaim, newClaimCounts } from '../gateway/claims.js'
import { type Claim, Client } from '../gateway/clients.js'
import { createNetwork, watch } from '../support/gateway-cluster.js'
import { seededRandom } from '../support/sim-clock.js'
import { Administrator } from './clients/administrator.js'
import { Roamer } from './clients/roamer.js'
import { type Plan, randomPlan } from './plan.js'
import type { SeedReport } from './report.js'
import { checkDatabaseBytes } from './watch/state-check.js'
import { Faults } from './world/faults.js'
import type { SimulatedNode } from './world/sim-node.js'
import { World } from './world/world.js'

const STEP_MS = 20
/** The fraction of linearizable reads that is recorded for the linearizability check. */
const RECORDED_RATE = 0.3
const CHECKPOINT_RATE = 0.1
/** The virtual time a healed cluster gets to elect a leader, answer every client and bring all nodes up to date. */
const LIVENESS_MS = 60_000
/**
 * After this long, unanswered clients send to members only. Other nodes need not answer, and if most nodes were
 * removed, a client picking at random may never have reached a member.
 */
const MEMBERS_ONLY_AFTER_MS = 30_000

export class Simulation {
  readonly #world: World
  readonly #faults: Faults
  /** Every allocation that the `#clients` requested, and what became of it. */
  readonly #claims: Claim[] = []
  /** Clients that allocate and release single addresses. */
  readonly #clients: readonly Client[]
  /** General-purpose clients, which send every kind of command. */
  readonly #roamers: readonly Roamer[]
  /** Requests membership changes. */
  readonly #administrator: Administrator
  readonly #claimCounts = newClaimCounts()
  #writesWithoutNonVoters = 0
  /** The webhook deliveries that were last found outstanding, and at which log index. */
  #outstanding: { readonly index: number; readonly deliveries: readonly string[] } | null = null

  /** @param adapt changes the plan that the seed gives */
  constructor(seed: number, adapt = (plan: Plan) => plan) {
    // The plan has its own random generator, so that changing the plan does not shift the run's random numbers.
    const plan = adapt(randomPlan(seed, seededRandom(-1 - seed)))
    this.#world = new World(plan)
    this.#faults = new Faults(this.#world)
    this.#roamers = Array.from(
      { length: plan.roamers },
      (_, at) => new Roamer(`roamer${at}`, this.#world),
    )
    this.#administrator = new Administrator(this.#world)
    this.#clients = Array.from({ length: plan.clients }, (_, at) => this.#client(at))
  }

  async run(): Promise<SeedReport> {
    const { trace, findings, plan } = this.#world
    trace.add('world', `seed ${plan.seed}: ${JSON.stringify(plan)}`)
    try {
      await this.#world.begin()
      await this.#administrator.addNonVoters()
      await this.#runWithFaults()
      if (!findings.any) await this.#healAndCheck()
    } catch (error) {
      findings.report(error instanceof Error ? (error.stack ?? error.message) : String(error))
    }
    // Clean up. 'log' means that only the log survives, so the state need not be saved.
    for (const node of this.#world.runningNodes) await node.crash('log')
    return this.#report()
  }

  get #hasFindings(): boolean {
    return this.#world.findings.any
  }

  async #runWithFaults(): Promise<void> {
    const { clock, plan, random } = this.#world
    for (let passedMs = 0; passedMs < plan.faultyMs && !this.#hasFindings; passedMs += STEP_MS) {
      if (random() < plan.faultRate) await this.#faults.injectOrRepair()
      for (const client of [...this.#clients, ...this.#roamers]) client.step()
      // 'book': members are changed through the replicated member list, as in production.
      if (plan.members === 'book') await this.#administrator.step()
      if (random() < plan.readRate) for (const node of this.#world.runningNodes) this.#read(node)
      for (const node of this.#world.runningNodes) if (random() < CHECKPOINT_RATE) node.checkpoint()
      await clock.run(STEP_MS)
      this.#reportStoppedNodes()
    }
  }

  async #healAndCheck(): Promise<void> {
    const { clock, findings, trace } = this.#world
    await this.#faults.heal()
    for (const client of [...this.#clients, ...this.#roamers]) client.isFinishing = true
    this.#administrator.isFinishing = true
    const isDone = () => this.#unmetConditions().length === 0
    for (let passedMs = 0; passedMs < LIVENESS_MS && !this.#hasFindings; passedMs += STEP_MS) {
      if (isDone()) break
      this.#world.asksMembersOnly = passedMs >= MEMBERS_ONLY_AFTER_MS
      for (const client of [...this.#clients, ...this.#roamers]) client.step()
      await this.#administrator.step()
      await clock.run(STEP_MS)
      this.#reportStoppedNodes()
    }
    if (this.#hasFindings) return
    for (const what of this.#unmetConditions()) findings.report(what)
    trace.add('world', 'is looked at')
    if (!this.#hasFindings) await this.#checkFinalState()
    if (!this.#hasFindings) await this.#writeWithoutNonVoters()
  }

  /** A write must commit while all non-voters and the largest minority of the voters are cut off. */
  async #writeWithoutNonVoters(): Promise<void> {
    const world = this.#world
    const { voters, learners } = world.observer.members.membership
    const leader = world.leaderNow()
    if (leader === undefined || learners.length === 0) return
    const followers = voters.filter(nodeId => nodeId !== leader.nodeId)
    const absent = [...learners, ...followers.slice(0, Math.floor(followers.length / 2))]
    world.trace.add('world', `cuts off nodes ${absent.join(', ')}`)
    for (const nodeId of absent) world.network.isolate(nodeId)
    try {
      // A refusal by the ledger is a committed entry too.
      await world.runUntilSettled(leader.submit(createNetwork('192.0.2.0/24')))
      this.#writesWithoutNonVoters += 1
    } catch (error) {
      world.findings.report(`no write commits without the non-voters: ${String(error)}`)
    }
  }

  /** The liveness conditions that the healed cluster does not meet yet. */
  #unmetConditions(): readonly string[] {
    const world = this.#world
    const unmet: string[] = []
    if (world.leaderNow() === undefined) unmet.push('the healed cluster has no leader')
    const clients = [...this.#clients, ...this.#roamers, this.#administrator]
    if (clients.some(client => !client.isIdle)) unmet.push('a client was never answered')
    if (!world.membershipIsSettled())
      unmet.push('the healed cluster does not have the expected members')
    if (!world.allCaughtUp()) unmet.push('the healed nodes have not all caught up')
    for (const { nodeId, gateway } of world.members())
      if (gateway.pendingCount() !== 0) unmet.push(`node ${nodeId} still waits for an outcome`)
    const leader = world.leaderNow()
    if (unmet.length > 0 || leader === undefined) return unmet
    return this.#outstandingDeliveries(leader)
  }

  /** Slow to work out, and only a new entry can settle a delivery, so the answer is kept until then. */
  #outstandingDeliveries({ store, driver }: SimulatedNode): readonly string[] {
    const index = store.appliedIndex()
    if (this.#outstanding?.index === index) return this.#outstanding.deliveries
    const { webhooks } = this.#world.observer
    const deliveries = webhooks.outstandingDeliveries(store.reads, driver.entryTimeMs())
    if (deliveries.length > 0) this.#outstanding = { index, deliveries }
    return deliveries
  }

  /** Checks that all states are equal and consistent, and that they match what clients were told. */
  async #checkFinalState(): Promise<void> {
    const { findings } = this.#world
    const members = this.#world.members()
    const hashes = new Set(await Promise.all(members.map(node => node.stateHash())))
    if (hashes.size !== 1) findings.report('nodes at the same index have different states')
    const { ledger, webhooks } = this.#world.observer
    for (const node of members)
      findings.guard(() => {
        // `checkAgainstModel` and `checkMatchesModel` compare the node with the reference model.
        node.checkAgainstModel()
        ledger.checkMatchesModel(node.nodeId, node.store.reads)
        // The world creates two webhooks, with ids 1 and 2.
        webhooks.checkDeliveryOrder(node.store.reads, [1, 2])
      })
    // Run the checks of `ipam check` on a serialized state. All states are equal, so one is enough.
    const image = members[0]?.store.serialize()
    if (image !== undefined) checkDatabaseBytes(image).forEach(findings.report)
    const { membership } = this.#world.observer.members
    for (const nodeId of ledger.removed)
      if (membership.voters.includes(nodeId)) findings.report(`removed node ${nodeId} votes`)
    for (const roamer of this.#roamers) roamer.findings().forEach(findings.report)
    this.#world.claimsHistory.findings().forEach(findings.report)
    const rows = members[0]?.allocations() ?? []
    for (const claim of this.#claims) {
      const named = rows.filter(({ hostname }) => hostname === claim.hostname)
      for (const finding of checkClaim(named, claim, this.#claimCounts)) findings.report(finding)
    }
  }

  /** Reports every node that stopped for any reason other than an injected disk error. */
  #reportStoppedNodes(): void {
    for (const node of this.#world.runningNodes) {
      // No disk is rolled back in this simulation, so any history conflict is a false alarm.
      for (const conflict of node.record.conflicts)
        this.#world.findings.report(`node ${node.nodeId} suspects ${JSON.stringify(conflict)}`)
      const error = node.record.fatal.at(-1)
      if (!node.failed || error === undefined || error.message.startsWith('EIO')) continue
      this.#world.findings.report(`node ${node.nodeId} had to stop: ${error.stack}`)
    }
  }

  #client(at: number): Client {
    const world = this.#world
    return new Client(
      // All clients but the first send idempotency keys.
      { name: `client${at}`, usesIdempotencyKeys: at > 0 },
      {
        get networkId() {
          return world.networkId
        },
        random: world.random,
        pick: world.pickNode,
        report: world.findings.report,
        claims: this.#claims,
        onBegin: world.claimsHistory.recordStart,
        onEnd: world.claimsHistory.recordEnd,
      },
    )
  }

  #read(node: SimulatedNode): void {
    const { random, observer } = this.#world
    const dice = random()
    const level = dice < 0.6 ? 'linearizable' : dice < 0.8 ? 'weak' : 'none'
    // Sometimes require the highest revision seen so far, as a read-your-writes client does.
    const minRevision = random() < 0.3 ? observer.history.highestSeen : 0
    watch(this.#readAndRecord(node, level, minRevision))
  }

  async #readAndRecord(
    node: SimulatedNode,
    level: ReadContext['level'],
    minRevision: number,
  ): Promise<void> {
    const { clock, claimsHistory, networkId, random } = this.#world
    const startedMs = clock.nowMs
    const isRecorded = level === 'linearizable' && random() < RECORDED_RATE
    // This also compares the result with the reference model.
    const read = await node.readAndCheck(level, minRevision)
    if (isRecorded && this.#clients.length > 0)
      claimsHistory.recordRead(
        startedMs,
        read.revision,
        read.claims.filter(claim => claim.networkId === networkId),
      )
  }

  /** The summed counters of the general-purpose clients. */
  #roamerCounts(): Map<string, number> {
    const sums = new Map<string, number>()
    for (const { counts } of this.#roamers)
      for (const [what, count] of Object.entries(counts))
        sums.set(`roamers ${what}`, (sums.get(`roamers ${what}`) ?? 0) + count)
    return sums
  }

  #report(): SeedReport {
    const { plan, findings, trace, network, observer, nodes, streamFaultCounts } = this.#world
    // `streamFaultCounts` counts the faults injected into snapshot streams, by kind.
    const streams = [...streamFaultCounts].map(
      ([what, count]) => [`stream: ${what}`, count] as const,
    )
    return {
      seed: plan.seed,
      findings: findings.list,
      trace: trace.lines,
      events: {
        // `termsWithLeader` is the set of terms that had a leader.
        elections: observer.termsWithLeader.size,
        'snapshots installed': nodes.reduce((sum, { installs }) => sum + installs, 0),
        'membership changes': observer.members.changes,
        'members wished for': this.#administrator.counts.wishes,
        'members refused': this.#administrator.counts.refused,
        'nodes retired': observer.retired.size,
        ...Object.fromEntries(this.#roamerCounts()),
        ...observer.ledger.tally(),
        ...observer.webhooks.counts,
        'histories undecided': this.#world.claimsHistory.counts.undecided,
        'entries committed': observer.ledger.index,
      },
      checks: {
        ...observer.history.counts,
        ...this.#claimCounts,
        'writes without the non-voters': this.#writesWithoutNonVoters,
        linearized: this.#world.claimsHistory.counts.linearized,
      },
      faults: {
        ...Object.fromEntries(this.#faults.counts),
        ...Object.fromEntries(streams),
        'message lost': network.counts.lost,
        'message doubled': network.counts.doubled,
      },
    }
  }
}
