// One process. It passes events to the production transition function, and carries out the effects in the world.
import type { NodeIdentity, PeerAddress } from '../../../src/raft/index.js'
import type { PeerRefusal } from '../../../src/raft/ws-transport/peer-policy.js'
import { foreignNodeTrouble } from '../../../src/service/cluster/foreign-nodes.js'
import {
  type Address,
  changeIdentity,
  foreignNodes,
  type GuardEffect,
  type GuardEvent,
  type GuardState,
  initialState,
  isAddressUnconfirmed,
  isServing,
  nextTickMs,
  type Place,
  reportOf,
  type StopCause,
  transition,
  type View,
} from '../../../src/split-brain/index.js'
import { type ClusterState, type Disk, type Entry, lastEntry } from './disk.js'
import { Links } from './links.js'
import { MainThread } from './main-thread.js'
import type { Machine, World } from './world.js'

/** What the Raft thread needs for handshakes, and has only as a copy. */
export type Admission = {
  readonly self: NodeIdentity
  readonly cluster: ClusterState
  readonly peerAddresses: readonly PeerAddress[]
}

export class Daemon {
  readonly runId: string
  readonly startedMs: number
  readonly links: Links
  readonly mainThread = new MainThread(this)
  /** The last entry that each peer has reported to this process. */
  readonly remembered = new Map<number, Entry>()
  disk: Disk
  leader: Daemon | null = null
  hasHadLeader = false
  /** Its status shows `removed` or `history-conflict`. */
  reportsConflict = false
  servesSinceMs = Number.POSITIVE_INFINITY
  #guard: GuardState
  #hasStartedRaft = false
  /** Effects that use the network wait for this process's next turn. */
  readonly #pending: (() => void)[] = []

  constructor(
    readonly world: World,
    readonly machine: Machine,
    disk: Disk,
    copyRefusal: string | null = null,
  ) {
    const identity = changeIdentity(disk.identity, { type: 'started' })
    const self = { nodeId: identity.nodeId, raftAddress: machine.configuredAddress }
    this.runId = world.newName('run')
    this.startedMs = world.nowMs
    this.disk = { ...disk, identity }
    machine.disk = this.disk
    this.links = new Links(this)
    this.#guard = initialState({ self, hasPeerPort: true, identity, copyRefusal })
    this.#pending.push(() => this.#tell({ type: 'start' }))
  }

  get nodeId(): number {
    return this.disk.identity.nodeId
  }

  get cluster(): ClusterState {
    return lastEntry(this.disk).cluster
  }

  get clusterUuid(): string {
    return this.cluster.clusterUuid
  }

  get ageMs(): number {
    return this.world.nowMs - this.startedMs
  }

  get isAlive(): boolean {
    return this.machine.daemon === this
  }

  get runsRaft(): boolean {
    return this.isAlive && this.#hasStartedRaft
  }

  get isLeader(): boolean {
    return this.runsRaft && this.leader === this
  }

  get serves(): boolean {
    return this.runsRaft && this.leader?.isLeader === true
  }

  toString(): string {
    const { name, address, configuredAddress } = this.machine
    const claim = address === configuredAddress ? '' : `, configured as ${configuredAddress}`
    return `${name} (node ${this.nodeId} of ${this.clusterUuid} at ${address}${claim})`
  }

  note(what: string): void {
    this.world.trace.add(this.machine.name, what)
  }

  store(change: Partial<Disk>): void {
    this.disk = { ...this.disk, ...change }
    if (this.isAlive) this.machine.disk = this.disk
  }

  async step(): Promise<void> {
    this.mainThread.step(() => {
      const tickMs = nextTickMs(this.#guard)
      if (tickMs !== null && tickMs <= this.world.nowMs) this.#dispatch({ type: 'tick' })
    })
    await this.links.dialMembers()
    while (this.isAlive && this.#pending.length > 0) this.#pending.shift()?.()
  }

  raftPeers(): Daemon[] {
    return this.runsRaft ? this.links.connected().filter(peer => peer.runsRaft) : []
  }

  follow(leader: Daemon | null): void {
    this.leader = leader
    this.hasHadLeader ||= leader !== null
    this.servesSinceMs = leader === null ? Number.POSITIVE_INFINITY : this.world.nowMs
    this.#tell({ type: 'leader', hasLeader: leader !== null })
  }

  diverge(why: string): void {
    if (!this.isAlive) return
    this.store({
      identity: { ...this.disk.identity, diverged: { index: this.disk.log.length, why } },
    })
    this.#end(why)
  }

  admitWrite(): boolean {
    if (this.mainThread.isStalled) return false
    this.#dispatch({ type: 'client-write' })
    return isServing(this.#guard)
  }

  /** The clusters that this node's status reports as `two-clusters`. */
  reportedClusters(): string[] {
    return foreignNodes(this.#guard, this.#view())
      .filter(node => foreignNodeTrouble(node).code === 'two-clusters')
      .map(({ clusterUuid }) => clusterUuid)
  }

  /** Whether the status warns that this node has not looked for other clusters. */
  warnsOfAddress(): boolean {
    return isAddressUnconfirmed(this.#guard, this.#view())
  }

  /** What this process says in a handshake. */
  describe(): NodeIdentity {
    return this.mainThread.staleAdmission?.self ?? this.#currentIdentity()
  }

  /** What the main thread would send to the Raft thread now. */
  currentAdmission(): Admission {
    const { cluster, links } = this
    return { self: this.#currentIdentity(), cluster, peerAddresses: links.addresses() }
  }

  #currentIdentity(): NodeIdentity {
    const { nodeId, dataUuid, bootstrap } = this.disk.identity
    return {
      clusterId: 1,
      clusterUuid: this.clusterUuid,
      nodeId,
      dataUuid,
      runId: this.runId,
      raftAddress: this.machine.configuredAddress,
      apiAddress: '',
      logEmpty: false,
      listed: [],
      program: '',
      commandVersion: 1,
      beginning: bootstrap,
      ...reportOf(this.#guard, this.#view()),
    }
  }

  onAccepted(peer: NodeIdentity): void {
    this.#tell({ type: 'member-report', peer })
  }

  /** @param calledAs the member that the peer expected, if it has dialed this process for a Raft link */
  onRefused(peer: NodeIdentity, refusal: PeerRefusal, by: 'us' | 'them', calledAs?: number): void {
    if (refusal.code === 'wrong-cluster') this.#tell({ type: 'met', peer, calledAs })
    else if (refusal.code === 'removed' && by === 'them') this.reportsConflict = true
    else if (refusal.code === 'copy' && by === 'them')
      this.#tell({ type: 'called-copy', refusal: refusal.message, peer })
  }

  #view(): View {
    return { nowMs: this.world.nowMs, cluster: this.cluster, peerAddresses: this.links.addresses() }
  }

  /** Passes an event from the Raft thread to the guard. */
  #tell(event: GuardEvent): void {
    this.mainThread.receive(() => {
      this.#dispatch(event)
      if (this.isAlive) this.mainThread.maybeStall()
    })
  }

  #dispatch(event: GuardEvent): void {
    if (!this.isAlive) return
    const { state, effects } = transition(this.#guard, event, this.#view())
    this.#guard = state
    for (const effect of effects) this.#carryOut(effect)
  }

  #carryOut(effect: GuardEffect): void {
    switch (effect.type) {
      case 'store':
        this.store({ identity: changeIdentity(this.disk.identity, effect.change) })
        break
      case 'ask':
        this.#pending.push(() => {
          const peer = this.links.identify(effect.address.raftAddress)
          this.#tell({ type: 'answer', round: effect.round, peer })
        })
        break
      case 'locate':
        this.#pending.push(() =>
          this.#tell({ type: 'located', place: this.#locate(effect.former) }),
        )
        break
      case 'announce':
        this.#pending.push(() => {
          for (const peer of this.links.connected()) peer.onAccepted(this.describe())
        })
        break
      case 'serve':
        this.#hasStartedRaft = true
        this.world.trace.add(this.machine.name, `starts Raft as ${this}`)
        this.#pending.push(() => {
          for (const peer of this.links.connected()) this.onAccepted(peer.describe())
        })
        break
      case 'refuse':
        this.#noteRefusal(effect.cause)
        break
      case 'reopen':
        this.#reopen(effect.copyRefusal)
        break
      case 'exit':
        // The service manager starts it again.
        this.#reopen(null)
        break
      default:
        effect satisfies never
    }
  }

  /** Models `findOwnPlace`, which needs real sockets. */
  #locate(former: readonly Address[]): Place {
    const { address, configuredAddress, isBehindNat } = this.machine
    const named = former.find(({ raftAddress }) => raftAddress === configuredAddress)
    if (named !== undefined)
      return isBehindNat || address !== configuredAddress ? 'unconfirmed' : named
    return isBehindNat ? null : (former.find(({ raftAddress }) => raftAddress === address) ?? null)
  }

  #noteRefusal(cause: StopCause): void {
    const reason = reasonOf(cause)
    this.world.count('events', reason)
    this.note(`${reason}: ${cause.type === 'copy' ? cause.refusal : cause.node.clusterUuid}`)
  }

  #reopen(copyRefusal: string | null): void {
    this.#end('stops serving')
    this.machine.daemon = new Daemon(this.world, this.machine, this.disk, copyRefusal)
  }

  #end(why: string): void {
    this.world.count('events', why)
    this.note(why)
    this.world.stop(this.machine)
  }
}

function reasonOf(cause: StopCause): string {
  if (cause.type === 'copy') return 'is refused as a copy'
  if (cause.node.yieldedAsFounder) return 'yields as a founder'
  if (cause.node.working !== undefined) return 'yields to a working cluster'
  return cause.node.sibling === undefined ? 'is stopped by a recovery' : 'yields to a sibling'
}
