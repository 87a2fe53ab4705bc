// Keeps track of nodes that know our secret but belong to another cluster, as after a restore or a recovery. The old
// cluster keeps calling its members' addresses, a new one asks at them, and each refused handshake shows both sides.
import type { ForeignNode } from '../gateway/index.js'
import type { ClusterIdentity } from '../ledger/index.js'
import { addGauge, type createRegistry } from '../observe/index.js'
import type { Activity, Clock, NodeIdentity } from '../raft/index.js'

/** A refused node calls again every second, or after 5 s for each of its other addresses that is dead. */
const FORGOTTEN_AFTER_MS = 15_000
/** Long enough to reboot a machine. */
const RESTART_MS = 10 * 60_000
const NODES_MAX = 100

export type OwnCluster = Pick<ClusterIdentity, 'clusterUuid' | 'idSpace' | 'removed'> & {
  readonly members: readonly { readonly dataUuid: string | null; readonly raftAddress?: string }[]
}

export class OtherClusters {
  readonly #clock: Pick<Clock, 'monotonicMs'>
  readonly #met = new Map<string, { readonly peer: NodeIdentity; readonly atMs: number }>()
  #hasLeader = false
  /** When this node last met another cluster while its own had a leader. */
  #ranBesideAtMs = Number.NEGATIVE_INFINITY
  #isStopped = false
  #isUsed = false
  #hasHadLeader = false
  #copyRefusal: string | null = null
  readonly #listeners = new Set<() => void>()

  constructor(clock: Pick<Clock, 'monotonicMs'>) {
    this.#clock = clock
  }

  onMet(peer: NodeIdentity): void {
    const atMs = this.#clock.monotonicMs()
    const name = `${peer.clusterUuid} ${peer.nodeId}`
    this.#met.delete(name)
    if (this.peers().length < NODES_MAX) this.#met.set(name, { peer, atMs })
    if (this.#hasLeader && peer.activity !== 'stopped') this.#ranBesideAtMs = atMs
    for (const listener of this.#listeners) listener()
  }

  onLeader(hasLeader: boolean): void {
    if (hasLeader === this.#hasLeader) return
    this.#hasLeader = hasLeader
    this.#hasHadLeader = true
    for (const listener of this.#listeners) listener()
  }

  /**
   * A member has refused this node as a copy. A node that has had a leader does not take its word, since that member may
   * have admitted the copy instead.
   */
  onCalledCopy(refusal: string): void {
    if (this.#hasHadLeader || this.#copyRefusal !== null) return
    this.#copyRefusal = refusal
    for (const listener of this.#listeners) listener()
  }

  /** Why this process counts as a copy; null if it does not. */
  get copyRefusal(): string | null {
    return this.#copyRefusal
  }

  /** Called at each meeting, and when a leader comes or goes. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  get hasLeader(): boolean {
    return this.#hasLeader
  }

  get isStopped(): boolean {
    return this.#isStopped
  }

  /** A client's write has arrived since the start. It counts before it is noted on disk. */
  get isUsed(): boolean {
    return this.#isUsed
  }

  onUsed(): void {
    this.#isUsed = true
  }

  onStopped(): void {
    this.#isStopped = true
  }

  /**
   * What this node tells others. Two nodes that go on after a mistaken recovery lose their leader whenever one of them
   * restarts. They count as running meanwhile, or that restart would stop the cluster with the newer data.
   */
  activity(): Activity {
    if (this.#copyRefusal !== null) return 'copy'
    if (this.#isStopped) return 'stopped'
    const ranBeside = this.#clock.monotonicMs() - this.#ranBesideAtMs <= RESTART_MS
    return this.#hasLeader || ranBeside ? 'running' : 'leaderless'
  }

  /** Those met lately. */
  peers(): NodeIdentity[] {
    const oldestMs = this.#clock.monotonicMs() - FORGOTTEN_AFTER_MS
    for (const [name, { atMs }] of this.#met) if (atMs < oldestMs) this.#met.delete(name)
    return [...this.#met.values()].map(({ peer }) => peer)
  }
}

/**
 * @param oldClusterUuid of the cluster from which this node was restored or recovered
 * @returns null if the peer belongs to our cluster, or to none yet
 */
export function asForeignNode(
  peer: NodeIdentity,
  own: OwnCluster,
  oldClusterUuid?: string,
): ForeignNode | null {
  const { nodeId, raftAddress, clusterUuid } = peer
  if (clusterUuid === null || clusterUuid === own.clusterUuid) return null
  const isSibling = peer.descent !== undefined && peer.descent.oldClusterUuid === oldClusterUuid
  if (!isSibling) return { nodeId, raftAddress, clusterUuid, kind: kindOf(peer, own) }
  const kind = peer.activity === 'stopped' ? 'stopped' : 'other'
  return { nodeId, raftAddress, clusterUuid, kind, isSibling }
}

/**
 * A recovered cluster begins with one member of the old one, in that member's data directory; a restore makes a new
 * directory. Every node of every release tells how its cluster began, so nothing more need be stored or sent.
 */
function kindOf(peer: NodeIdentity, own: OwnCluster): ForeignNode['kind'] {
  if (peer.activity === 'stopped') return 'stopped'
  // This comes first: if the survivor had also founded the old cluster, both began with the same directory.
  const wasLeftOut = own.idSpace !== undefined && own.removed?.includes(peer.nodeId) === true
  if (peer.clusterUuid === own.idSpace || wasLeftOut) return 'former'
  const [founder, ...others] = peer.beginning ?? []
  const wasOurMember = own.members.some(({ dataUuid }) => dataUuid === founder?.dataUuid)
  return wasOurMember && others.length === 0 ? 'recovered' : 'other'
}

export function addOtherClusterGauge(
  registry: ReturnType<typeof createRegistry>,
  foreignNodes: () => readonly ForeignNode[],
): void {
  addGauge(
    registry,
    'ipam_other_cluster_nodes',
    'Running nodes of another cluster with the same secret that this node meets',
    () => foreignNodes().filter(({ kind }) => kind !== 'stopped').length,
  )
}
