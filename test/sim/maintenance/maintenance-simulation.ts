// Checks that an administrator's unforced change never stops a cluster that was serving, although disks are slow, one
// hangs for good, or one node is far behind on a thin link or in applying. It runs Raft and the leader's job with the
// default options.
import { loadConfig } from '../../../src/config/index.js'
import { jobWakeups, MemberJob, memberJobDefaults } from '../../../src/effects/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { COMMAND_VERSION } from '../../../src/ledger/index.js'
import { readinessChecks } from '../../../src/node/health/readiness.js'
import { coreOptions, driverOptions } from '../../../src/node/options.js'
import { ServiceRefused } from '../../../src/service/index.js'
import { allocate, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import { LAN, pick } from '../liveness/conditions.js'
import type { SeedReport } from '../report.js'
import { asConnectedNode, raftAddress } from '../world/jobs.js'
import { delayApplying } from '../world/slow-apply.js'
import { ACTIONS, addition, type Request, send, submit } from './administrator.js'

const IMPAIRMENTS = ['none', 'hung disk', 'hung disk', 'backlog'] as const
/** The backlog takes 32 s at 2 Mbit/s. */
const BACKLOG = { entries: 20, entryBytes: 400_000, bytesPerMs: 250 } as const
/** A node that applies slowly stays behind for the whole run, and is too far behind to serve after `noticedMs`. */
const SLOW_APPLYING = { delayMs: 3_600_000, noticedMs: 13_000 } as const
const CLIENT_PAUSE_MS = 700
const SETTLE_MS_MAX = 300_000

type Conditions = {
  /** That of the slowest disk. */
  readonly fsyncMs: number
  /** All disks are about as slow, as on shared storage. */
  readonly areDisksAlike: boolean
  readonly roundTripMs: number
  readonly impairment: (typeof IMPAIRMENTS)[number] | 'slow applying'
  /** From the start of these conditions until the request. */
  readonly delayMs: number
  /** No client writes until the request has been answered. */
  readonly isIdle: boolean
}

const { config } = loadConfig({ file: null, environment: {}, flags: {} })

export class MaintenanceSimulation {
  readonly #cluster: GatewayCluster
  readonly #voters: readonly GatewayNode[]
  readonly #newcomer: GatewayNode
  readonly #conditions: Conditions
  readonly #findings: string[] = []
  readonly #trace: string[] = []
  readonly #events: Record<string, number> = {}
  /** Each term that any node has entered, and its leader; 0 until it has one. */
  readonly #leaders = new Map<number, number>()
  #impaired: GatewayNode | null = null
  #areClientsWriting = false
  #pendingWrites = 0
  #writeCount = 0

  constructor(readonly seed: number) {
    const nodeIds = [1, 2, 3, 4, 5].slice(0, [5, 3, 3, 4, 3][seed % 5])
    this.#cluster = new GatewayCluster({
      seed,
      hasExactStatus: false,
      nodeIds,
      spareIds: [9],
      core: coreOptions(config, true),
      driver: driverOptions(config),
    })
    const { nodes, random } = this.#cluster
    this.#voters = nodes.slice(0, -1)
    this.#newcomer = this.#cluster.node(9)
    this.#conditions = {
      fsyncMs: pick(random, [1, 1, 30, 150, 400, 1_500, 3_000]),
      areDisksAlike: random() < 0.5,
      roundTripMs: pick(random, [1, 1, 20, 150, 600]),
      impairment: seed % 7 === 2 ? 'slow applying' : pick(random, IMPAIRMENTS),
      delayMs: pick(random, [0, 2_000, 12_000]),
      isIdle: random() < 0.4,
    }
  }

  async run(): Promise<SeedReport> {
    try {
      await this.#simulate()
    } catch (error) {
      this.#findings.push(String(error))
    }
    for (const node of this.#cluster.nodes) {
      for (const error of node.record.fatal)
        this.#findings.push(`node ${node.nodeId}: ${error.message}`)
      if (node.alive) await node.crash('log')
    }
    this.#note(`the conditions were ${JSON.stringify(this.#conditions)}`)
    const { impairment } = this.#conditions
    return {
      seed: this.seed,
      findings: this.#findings,
      trace: this.#trace,
      events: this.#events,
      checks: { 'writes during maintenance': this.#writeCount },
      faults: impairment === 'none' ? {} : { [`${impairment} during maintenance`]: 1 },
    }
  }

  /** Allows for a leader that hands over because of its disk, and for the transfer or the change after it. */
  get #writeMsMax(): number {
    const { fsyncMs, roundTripMs } = this.#conditions
    return 10_000 + 20 * fsyncMs + 10 * roundTripMs
  }

  async #simulate(): Promise<void> {
    const { clock, random } = this.#cluster
    const { delayMs, isIdle } = this.#conditions
    const action = pick(random, ['transfer', 'transfer', 'remove', ...ACTIONS] as const)
    const leader = await this.#begin(action === 'promote')
    const appliesSlowly = this.#conditions.impairment === 'slow applying'
    // A node that applies slowly matters most when the leader has to choose a successor.
    const voter = appliesSlowly && action !== 'transfer' ? leader : pick(random, this.#voters)
    const request = { action, voterId: voter.nodeId, newId: 9 }
    await this.#impair(
      leader,
      appliesSlowly || action === 'transfer' || action === 'remove' || action === 'demote',
    )
    this.#slowDisks()
    this.#watchTerms()
    // The clients and the administrator use a node that works and stays.
    const client = pick(
      random,
      this.#voters.filter(node => node !== this.#impaired && node.nodeId !== request.voterId),
    )
    if (!isIdle) this.#startWriting(client)
    await clock.run(delayMs)
    const isAccepted = await this.#send(client, request)
    if (isIdle) {
      await clock.run(pick(random, [0, 15_000]))
      this.#startWriting(client)
    }
    if (isAccepted && this.#mustSucceed(request)) await this.#awaitChange(client, request)
    await clock.run(10_000)
    this.#areClientsWriting = false
    await clock.runUntil(() => this.#pendingWrites === 0, SETTLE_MS_MAX)
    this.#checkElections(leader, request)
  }

  async #begin(hasNonVoter: boolean): Promise<GatewayNode> {
    const cluster = this.#cluster
    await cluster.start()
    const leader = await cluster.leader()
    const members = this.#voters.map(({ nodeId }) => {
      return {
        nodeId,
        raftAddress: raftAddress(nodeId),
        apiAddress: '',
        dataUuid: `data-${nodeId}`,
      }
    })
    const clusterUuid = 'b5c0c2f4-0000-4000-8000-000000000001'
    const genesis = { type: 'genesis', clusterId: 1, clusterUuid, members } as const
    await cluster.runUntilSettled(leader.submit(genesis, { version: COMMAND_VERSION }))
    for (const node of cluster.nodes) this.#startMemberJob(node)
    if (hasNonVoter)
      await cluster.runUntilSettled(submit(leader, { ...addition(9, null), voting: false }))
    await cluster.clock.run(2_000)
    return leader
  }

  #startMemberJob({ gateway, driver, store, process, record }: GatewayNode): void {
    new MemberJob(memberJobDefaults, {
      gateway,
      raft: driver,
      addressBook: () => store.reads.cluster()?.members ?? null,
      connected: () => this.#cluster.nodes.flatMap(asConnectedNode),
      identify: async claimant => claimant,
      onWake: jobWakeups(store, driver),
      clock: process,
      log: record.log,
    })
  }

  /** The voters that are not impaired always form a quorum, so the cluster serves before the request. */
  async #impair(leader: GatewayNode, isAmongVoters: boolean): Promise<void> {
    const { nodes, network, random } = this.#cluster
    const { impairment, roundTripMs } = this.#conditions
    const candidates = (isAmongVoters ? this.#voters : nodes).filter(
      node => impairment === 'hung disk' || node !== leader,
    )
    const impaired = impairment === 'none' ? null : pick(random, candidates)
    this.#impaired = impaired
    for (const node of nodes)
      for (const other of nodes.filter(({ nodeId }) => nodeId < node.nodeId)) {
        const isThin = impairment === 'backlog' && [node, other].some(end => end === impaired)
        const bytesPerMs = isThin ? BACKLOG.bytesPerMs : LAN.bytesPerMs
        network.slowDown(node.nodeId, other.nodeId, { ...LAN, roundTripMs, bytesPerMs })
      }
    if (impaired !== null) this.#note(`node ${impaired.nodeId}: ${impairment}`)
    if (impairment === 'hung disk') impaired?.disk.hang()
    if (impairment === 'slow applying' && impaired !== null) await this.#starve(impaired, leader)
    if (impairment !== 'backlog') return
    // The ledger refuses such a description, but only after it has been replicated.
    const command = allocate(1, 'large', 'x'.repeat(BACKLOG.entryBytes))
    const writes = Array.from({ length: BACKLOG.entries }, () => leader.submit(command))
    await this.#cluster.runUntilSettled(Promise.all(writes))
  }

  async #starve(node: GatewayNode, leader: GatewayNode): Promise<void> {
    const { driver: raft, store, process: clock } = node
    readinessChecks({
      raft,
      store,
      clock,
      unavailableReason: () => null,
      findHealthierPeer: () => null,
    })
    await this.#cluster.clock.run(2_000)
    delayApplying(node, store, SLOW_APPLYING.delayMs)
    await this.#cluster.runUntilSettled(leader.submit(allocate(1, 'late')))
    await this.#cluster.clock.run(SLOW_APPLYING.noticedMs)
  }

  #slowDisks(): void {
    const { nodes, random } = this.#cluster
    const { fsyncMs, areDisksAlike } = this.#conditions
    for (const node of nodes) {
      const alikeMs = fsyncMs * (0.6 + 0.4 * random())
      node.fsyncMs = areDisksAlike ? alikeMs : pick(random, [fsyncMs, fsyncMs * random(), 1])
      this.#note(`node ${node.nodeId}: fsync takes ${Math.round(node.fsyncMs)} ms`)
    }
  }

  #watchTerms(): void {
    for (const { nodeId, driver } of this.#cluster.nodes)
      driver.onStatus(({ role, term, leaderId }) => {
        this.#note(`node ${nodeId}: ${role} in term ${term}, leader ${leaderId}`)
        if (role === 'candidate') this.#leaders.set(term, this.#leaders.get(term) ?? 0)
        if (role === 'leader') this.#leaders.set(term, nodeId)
      })
  }

  #startWriting(node: GatewayNode): void {
    this.#areClientsWriting = true
    const repeat = (): void => {
      if (!this.#areClientsWriting) return
      void this.#write(node)
      node.process.after(CLIENT_PAUSE_MS * (0.5 + this.#cluster.random()), repeat)
    }
    repeat()
  }

  /** Only the log's progress matters here, so the write is for a network that does not exist. */
  async #write(node: GatewayNode): Promise<void> {
    const startedMs = Math.round(this.#cluster.clock.nowMs)
    // A node refuses writes at once while its own disk stalls, and a real client then asks another node.
    if (node.driver.diskStalled) return
    this.#pendingWrites++
    try {
      await node.submit(allocate(1, 'host'), { timeoutMs: this.#writeMsMax })
      this.#writeCount++
    } catch (error) {
      const isFirstFinding = this.#findings.length === 0
      if (isFirstFinding)
        this.#findings.push(`a write that began at ${startedMs} ms failed: ${error}`)
    }
    this.#pendingWrites--
  }

  /** @returns whether the request was accepted */
  async #send(node: GatewayNode, request: Request): Promise<boolean> {
    this.#note(`node ${node.nodeId} is asked: ${JSON.stringify(request)}`)
    const refusal = await this.#cluster.runUntilSettled(send(node, request), SETTLE_MS_MAX).then(
      () => null,
      error => {
        if (error instanceof ServiceRefused) return error.refusal.code
        if (error instanceof GatewayError) return error.code
        throw error
      },
    )
    this.#note(`the answer is: ${refusal ?? 'accepted'}`)
    // A follower takes the first stall of its disk for a failure, and tells the client to ask another node.
    const leader = this.#voters.find(({ driver }) => driver.status().role === 'leader')
    const mustAskLeader = refusal === 'disk-stalled' && leader !== undefined && leader !== node
    if (mustAskLeader) return this.#send(leader, request)
    this.#events[`${request.action} ${refusal === null ? 'accepted' : 'refused'}`] = 1
    if (refusal !== null && this.#mustSucceed(request))
      this.#findings.push(`a safe request to ${request.action} was answered with ${refusal}`)
    return refusal === null
  }

  /** Slow disks are no reason to refuse, and the impaired node itself can always be taken out. */
  #mustSucceed({ action, voterId }: Request): boolean {
    const takesOut = action === 'remove' || action === 'demote' || action === 'replace'
    if (this.#conditions.impairment === 'slow applying')
      return action !== 'transfer' || voterId !== this.#impaired?.nodeId
    return this.#impaired === null || (takesOut && voterId === this.#impaired.nodeId)
  }

  async #awaitChange({ driver }: GatewayNode, { action, voterId }: Request): Promise<void> {
    const isDone = (): boolean => {
      const { voters, votersOutgoing } = driver.status().membership
      const hasJoined = voters.includes(this.#newcomer.nodeId)
      const hasLeft = !voters.includes(voterId) && votersOutgoing.length === 0
      return (
        action === 'transfer' || (action === 'add' || action === 'promote' ? hasJoined : hasLeft)
      )
    }
    const deadlineMs = this.#cluster.clock.nowMs + SETTLE_MS_MAX
    while (!isDone() && this.#cluster.clock.nowMs < deadlineMs) await this.#cluster.clock.run(1_000)
    if (!isDone()) this.#findings.push(`the accepted request to ${action} was not carried out`)
  }

  /** No node fails during a run, so every election belongs to a leadership transfer and must succeed. */
  #checkElections(firstLeader: GatewayNode, { action, voterId }: Request): void {
    const leaderIds = [...this.#leaders.values()]
    // The last election may still be in progress.
    if (leaderIds.slice(0, -1).includes(0))
      this.#findings.push(`an election failed; the leaders were ${leaderIds.join(', ')}`)
    const { areDisksAlike, impairment } = this.#conditions
    if (impairment === 'slow applying' && leaderIds.some(id => id === this.#impaired?.nodeId))
      this.#findings.push('leadership went to the node that cannot serve')
    const hasReasonToLeave = !areDisksAlike || impairment === 'hung disk'
    const takesLeaderOut =
      voterId === firstLeader.nodeId && action !== 'add' && action !== 'promote'
    const electionsMax = action === 'transfer' || takesLeaderOut ? 1 : 0
    if (!hasReasonToLeave && leaderIds.length > electionsMax)
      this.#findings.push(`the leader changed without a reason, to ${leaderIds.join(', ')}`)
  }

  #note(text: string): void {
    this.#trace.push(`${Math.round(this.#cluster.clock.nowMs)} ms, ${text}`)
  }
}
