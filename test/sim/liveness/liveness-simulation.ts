// Checks that the cluster makes progress under conditions that never improve: long, thin and lossy links, slow disks,
// and a minority of nodes that is dead, stalled or has one-way links. It runs the gateway and Raft with the default options.
import { loadConfig } from '../../../src/config/index.js'
import { GatewayError } from '../../../src/gateway/index.js'
import { coreOptions, driverOptions } from '../../../src/node/options.js'
import { allocate, GatewayCluster, type GatewayNode } from '../../support/gateway-cluster.js'
import type { SeedReport } from '../report.js'
import { setVoting } from '../world/membership.js'
import {
  type Conditions,
  drawConditions,
  LAN,
  pick,
  recoveryMsMax,
  requestMsMax,
} from './conditions.js'

/** Requests that begin within this time after the recovery are checked. */
const CHECKED_MS = 10_000
const CLIENT_PAUSE_MS = 500
const BACKLOG_ENTRY_BYTES = 50_000
const FAULTS = [
  'crash',
  'isolation',
  'one-way links',
  'no input',
  'no output',
  'hung disk',
  'stalled main thread',
  'none',
] as const

type Request = {
  readonly node: GatewayNode
  readonly kind: 'read' | 'write' | 'large write'
  readonly startMs: number
  hasSucceeded: boolean
}

const { config } = loadConfig({ file: null, environment: {}, flags: {} })

export class LivenessSimulation {
  readonly #cluster: GatewayCluster
  readonly #conditions: Conditions
  readonly #findings: string[] = []
  readonly #trace: string[] = []
  readonly #faults: Record<string, number> = {}
  readonly #requests: Request[] = []
  readonly #hungDisks = new Set<GatewayNode>()
  #nonVoters: readonly GatewayNode[] = []
  #networkId = 0
  #checkedCount = 0

  constructor(readonly seed: number) {
    this.#cluster = new GatewayCluster({
      seed,
      hasExactStatus: false,
      nodeIds: seed % 3 === 0 ? [1, 2, 3, 4, 5] : [1, 2, 3],
      core: coreOptions(config, true),
      driver: driverOptions(config),
    })
    this.#conditions = drawConditions(this.#cluster.random)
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
    return {
      seed: this.seed,
      findings: this.#findings,
      trace: this.#trace,
      events: {},
      checks: { 'requests within their time limit': this.#checkedCount },
      faults: this.#faults,
    }
  }

  async #simulate(): Promise<void> {
    const { clock, nodes, random } = this.#cluster
    const conditions = this.#conditions
    this.#networkId = (await this.#cluster.begin('10.0.0.0/16')).networkId
    const leader = await this.#cluster.leader()
    const firstTerm = leader.driver.roleStatus().term
    if (this.seed % 6 === 0) await this.#demoteTwoFollowers(leader)
    const minority = this.#chooseMinority(leader)
    const majority = this.#voters.filter(node => !minority.includes(node))
    await this.#leaveBehind(majority.find(node => node !== leader) as GatewayNode, leader)
    this.#degrade()
    for (const node of [...minority, ...this.#nonVoters]) await this.#injectFault(node)
    for (const node of nodes.filter(({ alive }) => alive)) this.#startClients(node)

    await clock.run(recoveryMsMax(conditions))
    const recoveredMs = clock.nowMs
    this.#note('the time for the recovery is over')
    if (conditions.largeWriteBytes > 0) void this.#request(pick(random, majority), 'large write')
    await clock.run(CHECKED_MS + requestMsMax(conditions))
    this.#checkRequests(recoveredMs)

    const mustKeepLeading = majority.includes(leader) && conditions.lossRate === 0
    if (mustKeepLeading && leader.driver.roleStatus().term !== firstTerm)
      this.#findings.push('there was an election although the leader could reach a majority')
  }

  get #voters(): readonly GatewayNode[] {
    return this.#cluster.nodes.filter(node => !this.#nonVoters.includes(node))
  }

  async #demoteTwoFollowers(leader: GatewayNode): Promise<void> {
    this.#nonVoters = this.#cluster.followersOf(leader).slice(0, 2)
    for (const { nodeId } of this.#nonVoters) {
      await this.#cluster.runUntilSettled(setVoting(leader, nodeId, false))
      this.#note(`node ${nodeId} is a non-voter`)
    }
    // A voter that has not applied the demotions would still need the votes of three nodes.
    await this.#cluster.clock.runUntil(() =>
      this.#voters.every(({ store }) => store.appliedIndex() === leader.store.appliedIndex()),
    )
  }

  /** The largest minority, so that every other voter is needed. In most runs it includes the leader. */
  #chooseMinority(leader: GatewayNode): readonly GatewayNode[] {
    const { random } = this.#cluster
    const voters = this.#voters
    const minority = new Set(random() < 0.5 ? [leader] : [])
    while (minority.size < (voters.length - 1) / 2) minority.add(pick(random, voters))
    return [...minority]
  }

  async #leaveBehind(follower: GatewayNode, leader: GatewayNode): Promise<void> {
    const { backlogBytes } = this.#conditions
    this.#cluster.network.isolate(follower.nodeId)
    for (let bytes = 0; bytes < backlogBytes; bytes += BACKLOG_ENTRY_BYTES)
      await this.#cluster.runUntilSettled(this.#write(leader, BACKLOG_ENTRY_BYTES))
    this.#cluster.network.heal()
  }

  #degrade(): void {
    const { nodes, network, random } = this.#cluster
    const worst = this.#conditions
    for (const node of nodes) {
      node.fsyncMs = pick(random, [worst.fsyncMs, worst.fsyncMs, worst.fsyncMs * random(), 1])
      this.#note(`node ${node.nodeId}: fsync takes ${Math.round(node.fsyncMs)} ms`)
      for (const { nodeId } of nodes.filter(other => other.nodeId < node.nodeId)) {
        const shorter = { ...worst, roundTripMs: worst.roundTripMs * random() }
        const link = pick(random, [worst, worst, worst, shorter, LAN])
        network.slowDown(node.nodeId, nodeId, link)
        this.#note(`nodes ${nodeId} and ${node.nodeId}: ${Math.round(link.roundTripMs)} ms apart`)
      }
    }
  }

  async #injectFault(node: GatewayNode): Promise<void> {
    const { nodes, network, random } = this.#cluster
    const fault = pick(random, FAULTS)
    this.#note(`node ${node.nodeId}: ${fault}`)
    if (fault === 'none') return
    this.#faults[`lasting ${fault}`] = (this.#faults[`lasting ${fault}`] ?? 0) + 1
    if (fault === 'crash') await node.crash('log')
    if (fault === 'isolation') network.isolate(node.nodeId)
    if (fault === 'hung disk') {
      node.disk.hang()
      this.#hungDisks.add(node)
    }
    if (fault === 'stalled main thread') node.mainThread.stall()
    const isCutAtRandom = (): boolean => fault === 'one-way links' && random() < 0.4
    for (const other of nodes.filter(each => each !== node)) {
      if (fault === 'no input' || isCutAtRandom()) this.#cut(other, node)
      if (fault === 'no output' || isCutAtRandom()) this.#cut(node, other)
    }
  }

  #cut(from: GatewayNode, to: GatewayNode): void {
    this.#cluster.network.cut(from.nodeId, to.nodeId)
    this.#note(`nothing passes from node ${from.nodeId} to node ${to.nodeId}`)
  }

  /** Clients do not wait for earlier answers, so that a node that hangs cannot avoid being asked. */
  #startClients(node: GatewayNode): void {
    node.driver.onStatus(({ role, term, leaderId }) =>
      this.#note(`node ${node.nodeId}: ${role} in term ${term}, leader ${leaderId}`),
    )
    for (const kind of ['read', 'write'] as const) {
      const repeat = (): void => {
        void this.#request(node, kind)
        node.mainThread.after(CLIENT_PAUSE_MS * (0.5 + this.#cluster.random()), repeat)
      }
      repeat()
    }
  }

  async #request(node: GatewayNode, kind: Request['kind']): Promise<void> {
    const request: Request = { node, kind, startMs: this.#cluster.clock.nowMs, hasSucceeded: false }
    this.#requests.push(request)
    try {
      if (kind === 'read') await node.read({ timeoutMs: requestMsMax(this.#conditions) })
      else await this.#write(node, kind === 'write' ? 1 : this.#conditions.largeWriteBytes)
      request.hasSucceeded = true
    } catch (error) {
      if (!(error instanceof GatewayError)) this.#findings.push(String(error))
    }
  }

  /** The ledger refuses a long description, but only after it has been replicated, which is what matters here. */
  #write(node: GatewayNode, bytes: number): Promise<unknown> {
    const command = allocate(this.#networkId, `host${this.#requests.length}`, 'x'.repeat(bytes))
    return node.submit(command, { timeoutMs: requestMsMax(this.#conditions) })
  }

  /**
   * Every node with a working disk and a two-way link to the leader must serve, and they must include a quorum.
   * If only the link between nodes 1 and 2 is cut and node 1 leads, node 2 need not serve: nothing is relayed.
   */
  #checkRequests(recoveredMs: number): void {
    const { nodes, network } = this.#cluster
    const working = nodes.filter(
      node => node.alive && !this.#hungDisks.has(node) && !node.mainThread.isStalled,
    )
    const leader = working.find(node => node.driver.roleStatus().role === 'leader')
    const serving = working.filter(
      node => node === leader || network.connects(node.nodeId, leader?.nodeId ?? 0),
    )
    const servingVoters = this.#voters.filter(node => serving.includes(node))
    if (servingVoters.length <= this.#voters.length / 2)
      this.#findings.push('no leader has a majority')
    const checked = this.#requests.filter(
      ({ node, startMs }) =>
        serving.includes(node) && startMs >= recoveredMs && startMs < recoveredMs + CHECKED_MS,
    )
    const failed = checked.filter(request => !request.hasSucceeded)
    this.#checkedCount = checked.length - failed.length
    const [first] = failed
    if (first === undefined) return
    this.#findings.push(
      `${failed.length} of ${checked.length} requests did not succeed within ${Math.round(requestMsMax(this.#conditions))} ms, first a ${first.kind} on node ${first.node.nodeId} at ${Math.round(first.startMs)} ms`,
    )
  }

  #note(text: string): void {
    this.#trace.push(`${Math.round(this.#cluster.clock.nowMs)} ms, ${text}`)
  }
}
