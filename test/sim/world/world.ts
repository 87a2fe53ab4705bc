// One simulated cluster with its observer, its trace and what happened to it so far.
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import type { Membership } from '../../../src/raft/core/index.js'
import { createNetwork } from '../../support/gateway-cluster.js'
import { SIM_EPOCH_MS } from '../../support/sim-clock.js'
import { SimCluster } from '../../support/sim-cluster.js'
import { type Caller, signedIn } from '../clients/callers.js'
import { CLAIMS_CIDR, ClaimsHistory } from '../clients/claims-history.js'
import type { Plan } from '../plan.js'
import { Findings } from '../watch/findings.js'
import { membersOf } from '../watch/members-watch.js'
import { Observer } from '../watch/observer.js'
import { WorldTrace } from '../watch/trace.js'
import { type ClusterContext, memberJobOptions, raftAddress } from './jobs.js'
import { mailSettings } from './office-jobs.js'
import { SimulatedNode } from './sim-node.js'
import type { StreamFaultKind } from './stream-faults.js'
import { webhookCommands } from './webhook-job.js'

/** The general-purpose clients' network. Small, so that addresses are reused and run out. */
const ROAMING_CIDR = '10.1.0.0/26'
const SETUP_TIMEOUT_MS = 20_000
/** The first user, signed in. The second 1 is the user's epoch, which a valid access token must carry. */
const asRoot: Caller = signedIn({ id: 1, username: 'root' }, 1, 'update')

export class World extends SimCluster<SimulatedNode> {
  readonly trace: WorldTrace
  readonly findings: Findings
  readonly observer: Observer
  /** How often snapshot streams were tampered with, by kind of fault. */
  readonly streamFaultCounts: ReadonlyMap<StreamFaultKind, number>
  /** The history of the clients that allocate and release single addresses. It is checked for linearizability. */
  readonly claimsHistory = new ClaimsHistory(() => this.clock.nowMs)
  /** Whether clients send requests only to members. */
  asksMembersOnly = false
  /** The network of the single-address clients. */
  networkId = 0
  /** The network of the general-purpose clients ("roamers"). */
  roamerNetworkId = 0

  /** @param plan the settings of this simulation run */
  constructor(readonly plan: Plan) {
    const trace = new WorldTrace(() => this.clock.nowMs)
    const findings = new Findings(finding => trace.add('FINDING', finding))
    const founders: Membership = {
      voters: plan.nodeIds,
      votersOutgoing: [],
      learners: [],
      learnersNext: [],
      autoLeave: false,
    }
    const clocks = {
      nowMs: () => SIM_EPOCH_MS + this.clock.nowMs,
      aheadMs: (nodeId: number) => this.node(nodeId).wallOffsetMaxMs,
    }
    // `book`: the leader changes the Raft membership to follow the replicated member list, its "address book".
    // `lagMax` is how many entries a learner may be behind when it is promoted.
    const lagMax = plan.members === 'book' ? memberJobOptions.lagMax : null
    const observer = new Observer(
      { founders, lagMax, clocks, hasModel: !plan.isWalk },
      { findings, trace },
    )
    const { seed, nodeIds, spareIds, nonVoterIds, core, driver } = plan
    const meddled = new Map<StreamFaultKind, number>()
    const onMeddle = (what: StreamFaultKind) => void meddled.set(what, (meddled.get(what) ?? 0) + 1)
    const clusterContext: ClusterContext = {
      followsMemberList: plan.members === 'book',
      nodes: () => this.nodes,
      onRetired: ({ nodeId }) => {
        trace.add(nodeId, 'knows that it was removed')
        observer.retired.add(nodeId)
      },
    }
    const dependencies = { observer, findings, trace, onMeddle, jobContext: clusterContext }
    super(
      {
        seed,
        nodeIds,
        spareIds,
        nonVoterIds,
        core,
        driver,
        snapshots: true,
        hasExactStatus: false,
      },
      (world, nodeId) => new SimulatedNode(world, nodeId, dependencies),
    )
    this.streamFaultCounts = meddled
    this.trace = trace
    this.findings = findings
    this.observer = observer
    this.network.onSend = (_from, _to, messages) => observer.sent(messages)
  }

  /** Starts the founding nodes and sets up the cluster and its networks, before any fault is injected. */
  async begin(): Promise<void> {
    for (const node of this.nodes) if (this.plan.nodeIds.includes(node.nodeId)) await node.start()
    const leader = await this.leader()
    const members = this.plan.nodeIds.map(nodeId => ({
      nodeId,
      raftAddress: raftAddress(nodeId),
      apiAddress: `node-${nodeId}:8000`,
      dataUuid: `data-${nodeId}`,
    }))
    const clusterUuid = 'b5c0c2f4-0000-4000-8000-000000000001'
    const genesis = { type: 'genesis', clusterId: 1, clusterUuid, members } as const
    // As in the daemon, a new cluster starts at the newest command version.
    const founded = leader.submit(genesis, { version: COMMAND_VERSION })
    await this.runUntilSettled(founded, SETUP_TIMEOUT_MS)
    const admin = { username: 'root', email: 'root@example.com', passwordHash: 'hash' }
    await this.runUntilSettled(
      leader.submit({ type: 'user.bootstrap', ...admin }),
      SETUP_TIMEOUT_MS,
    )
    await this.runUntilSettled(leader.submit(mailSettings), SETUP_TIMEOUT_MS)
    for (const command of webhookCommands)
      await this.runUntilSettled(leader.submit(command, asRoot), SETUP_TIMEOUT_MS)
    this.networkId = await this.#makeNetwork(leader, CLAIMS_CIDR)
    this.roamerNetworkId = await this.#makeNetwork(leader, ROAMING_CIDR)
    const { network } = this
    network.options = { ...network.options, ...this.plan.network }
  }

  async #makeNetwork(leader: SimulatedNode, cidr: string): Promise<number> {
    const outcome = await this.runUntilSettled(leader.submit(createNetwork(cidr)), SETUP_TIMEOUT_MS)
    if (outcome.ok && outcome.result.type === 'network') return outcome.result.network.id
    throw new Error('no network was made')
  }

  get runningNodes(): readonly SimulatedNode[] {
    return this.nodes.filter(node => node.alive)
  }

  /** The current leader with the highest term. */
  leaderNow(): SimulatedNode | undefined {
    const leaders = this.runningNodes.filter(node => node.driver.roleStatus().role === 'leader')
    const term = (node: SimulatedNode) => node.driver.roleStatus().term
    return leaders.sort((a, b) => term(b) - term(a))[0]
  }

  /** The nodes that belong to the cluster, as of the newest applied entry. */
  members(): readonly SimulatedNode[] {
    return membersOf(this.observer.members.membership).map(nodeId => this.node(nodeId))
  }

  /** A random running node for a client's next request; undefined if all are down. */
  readonly pickNode = (): SimulatedNode | undefined => {
    const nodes = this.asksMembersOnly ? this.members() : this.nodes
    return this.pick(nodes.filter(({ alive }) => alive))
  }

  /** Whether every member is running and has applied the whole log. */
  allCaughtUp(): boolean {
    const members = this.members()
    if (members.some(node => !node.alive)) return false
    const last = Math.max(...members.map(node => node.driver.status().lastIndex))
    return members.every(node => node.store.appliedIndex() === last)
  }

  /** Whether the Raft membership matches the replicated member list, with no node joining or leaving. */
  membershipIsSettled(): boolean {
    if (this.plan.members !== 'book') return true
    const { clusterMembers } = this.observer.ledger
    const { voters, votersOutgoing, learners } = this.observer.members.membership
    return (
      votersOutgoing.length === 0 &&
      clusterMembers.length === voters.length + learners.length &&
      clusterMembers.every(
        ({ nodeId, leaving, nonVoting }) =>
          leaving !== true && (nonVoting ? learners : voters).includes(nodeId),
      )
    )
  }

  readonly pick = <T>(list: readonly T[]): T | undefined =>
    list[Math.floor(this.random() * list.length)]
}
