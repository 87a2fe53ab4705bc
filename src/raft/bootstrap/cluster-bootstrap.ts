// Bootstraps a node into a cluster: tracks the peers seen, asks `decideBootstrap` what to do, and records the initial members
// once. A node's `beginning` is that record; a node without it is "empty". `listed` is its configured list of nodes.
import { type Deferred, deferred } from '../../lib/index.js'
import type { NodeId } from '../core/index.js'
import type { BootstrapMember } from '../data-directory/identity.js'
import type { Log, PeerAddress } from '../ports.js'
import type { NodeIdentity } from '../ws-transport/identity.js'
import type { PeerRefusal } from '../ws-transport/peer-policy.js'
import {
  type BootstrapConfig,
  type BootstrapState,
  decideBootstrap,
  findPermanentRefusal,
  type KnownPeer,
  type LocalNodeData,
} from './bootstrap-decision.js'

export type ClusterBootstrapDependencies = {
  /** Writes the members to disk. A rejection is final: `whenBootstrapped` rejects with it. */
  readonly saveInitialMembers: (members: readonly BootstrapMember[]) => Promise<void>
  readonly log: Log
}

/** Maximum peers tracked, far above any real cluster size. */
const KNOWN_PEERS_MAX = 1_000

export class ClusterBootstrap {
  readonly #config: BootstrapConfig
  readonly #dependencies: ClusterBootstrapDependencies
  readonly #knownPeers = new Map<NodeId, KnownPeer>()
  readonly #peerListeners = new Set<() => void>()
  readonly #listeners = new Set<() => void>()
  readonly #begun: Deferred<readonly BootstrapMember[]> = deferred()
  #ownData: LocalNodeData
  #state: BootstrapState
  /** The members being persisted. Already advertised, so that peers no longer treat this node as empty. */
  #recording: readonly BootstrapMember[] | null = null
  #lastSummary = ''

  constructor(
    config: BootstrapConfig,
    own: LocalNodeData,
    dependencies: ClusterBootstrapDependencies,
  ) {
    this.#config = config
    this.#ownData = own
    this.#dependencies = dependencies
    this.#state = { type: 'gathering', missing: [], problems: [] }
  }

  /** Makes whatever decision is possible without peers. */
  start(): void {
    this.#evaluate()
  }

  /** Resolves with the initial members once they are on disk. Raft can start then. */
  get whenBootstrapped(): Promise<readonly BootstrapMember[]> {
    return this.#begun.promise
  }

  state(): BootstrapState {
    return this.#state
  }

  /** This node's handshake identity, without the cluster and version fields. */
  localIdentity(): Omit<NodeIdentity, 'clusterId' | 'clusterUuid' | 'program' | 'commandVersion'> {
    const beginning = this.#ownData.beginning ?? this.#recording
    // A node that waits to be added must not look like one that would form a cluster.
    const listed = this.#config.join && beginning === null ? [] : this.#config.listed
    return { ...this.#ownData, beginning, listed }
  }

  /**
   * The peers to dial until the replicated member list is available: the configured ones and those that dialed us.
   * After bootstrap, a peer's own configured address overrides the recorded one.
   */
  peers(): readonly PeerAddress[] {
    const { beginning, nodeId } = this.#ownData
    const addresses = new Map<NodeId, string>()
    const listed = beginning ?? this.#config.listed
    for (const node of listed) addresses.set(node.nodeId, node.raftAddress)
    for (const { peer, refusal } of this.#knownPeers.values()) {
      const knownAddress = addresses.get(peer.nodeId) ?? ''
      if (refusal !== null || (knownAddress !== '' && beginning === null)) continue
      if (knownAddress === '' || listsOwnAddress(peer)) addresses.set(peer.nodeId, peer.raftAddress)
    }
    addresses.delete(nodeId)
    return [...addresses]
      .filter(([, raftAddress]) => raftAddress !== '')
      .map(([nodeId, raftAddress]) => ({ nodeId, raftAddress }))
      .sort((left, right) => left.nodeId - right.nodeId)
  }

  /** Connected peers, as they describe themselves. `named` means the address is in the peer's own `nodes` list. */
  connectedPeers(): readonly (NodeIdentity & { readonly named: boolean })[] {
    return [...this.#knownPeers.values()]
      .filter(({ present, refusal }) => present && refusal === null)
      .map(({ peer }) => ({ ...peer, named: listsOwnAddress(peer) }))
  }

  /** The latest identity of every peer accepted since startup, including disconnected ones. */
  seenPeers(): readonly NodeIdentity[] {
    return [...this.#knownPeers.values()]
      .filter(({ refusal }) => refusal === null)
      .map(known => known.peer)
  }

  /** A member's permanent refusal of this node (removed, wrong data directory or too old), if any. */
  refusal(): PeerRefusal | null {
    return findPermanentRefusal([...this.#knownPeers.values()])
  }

  onPeer(peer: NodeIdentity): void {
    this.#updatePeer({ peer, present: true, refusal: null })
  }

  onPeerRefused(peer: NodeIdentity, refusal: PeerRefusal, by: 'us' | 'them'): void {
    const known = this.#knownPeers.get(peer.nodeId)
    // The dialer expected a different node at this address, so the refusal says nothing about membership.
    if (refusal.code === 'wrong-node' && known?.refusal === null) return
    // What a second process with a connected member's id says, or is told, does not count for that member.
    if (known?.present && known.refusal === null && known.peer.runId !== peer.runId) return
    // A restored cluster uses the old ids again. An old node that calls must not hide the member with its id.
    if (refusal.code === 'wrong-cluster' && this.#ownData.beginning !== null) return
    this.#updatePeer({ peer, present: true, refusal: { ...refusal, by } })
  }

  onPeerLost(nodeId: NodeId): void {
    const known = this.#knownPeers.get(nodeId)
    if (known === undefined) return
    this.#knownPeers.set(nodeId, { ...known, present: false })
    this.#evaluate()
  }

  /** Called after state, peers or refusal changed; returns a function that unsubscribes. */
  onChange(listener: () => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Called when a peer has connected or described itself anew; returns a function that unsubscribes. */
  onPeerUpdate(listener: () => void): () => void {
    this.#peerListeners.add(listener)
    return () => this.#peerListeners.delete(listener)
  }

  #updatePeer(known: KnownPeer): void {
    if (this.#knownPeers.size >= KNOWN_PEERS_MAX && !this.#knownPeers.has(known.peer.nodeId)) return
    const previous = this.#knownPeers.get(known.peer.nodeId)?.peer
    // A peer's two connections may deliver updates out of order. One that would undo its bootstrap is stale.
    const stale =
      previous?.dataUuid === known.peer.dataUuid &&
      previous.beginning !== null &&
      known.peer.beginning === null
    this.#knownPeers.set(known.peer.nodeId, stale ? { ...known, peer: previous } : known)
    this.#evaluate()
    for (const listener of this.#peerListeners) listener()
  }

  #evaluate(): void {
    const decision = decideBootstrap(this.#config, this.#ownData, this.#knownPeers)
    if (decision.type === 'record') {
      if (this.#recording === null) void this.#record(decision.members)
      return
    }
    const isSameState = JSON.stringify(decision) === JSON.stringify(this.#state)
    const summary = JSON.stringify([decision, this.peers(), this.refusal()])
    if (summary === this.#lastSummary) return
    this.#state = decision
    this.#lastSummary = summary
    if (!isSameState) this.#reportState(decision)
    for (const listener of this.#listeners) listener()
  }

  async #record(members: readonly BootstrapMember[]): Promise<void> {
    this.#recording = members
    try {
      await this.#dependencies.saveInitialMembers(members)
    } catch (error) {
      this.#begun.reject(error instanceof Error ? error : new Error(String(error)))
      return
    }
    this.#ownData = { ...this.#ownData, beginning: members }
    this.#evaluate()
  }

  #reportState(state: BootstrapState): void {
    const { log } = this.#dependencies
    switch (state.type) {
      case 'member':
        log.info(
          { members: state.members.map(member => member.nodeId) },
          'this node is a member of an established cluster',
        )
        this.#begun.resolve(state.members)
        return
      case 'waiting': {
        // Every newcomer begins like this, until a member calls.
        const isUsual = this.#config.join && this.#ownData.logEmpty && this.#knownPeers.size === 0
        log[isUsual ? 'info' : 'warn'](
          { reason: state.reason },
          'waiting: this node is not a member',
        )
        return
      }
      case 'gathering':
        if (state.problems.length === 0)
          log.info({ missing: state.missing }, 'waiting for the nodes of a new cluster')
        else
          log.warn(
            { problems: state.problems },
            'the nodes cannot form a cluster until these problems are fixed',
          )
    }
  }
}

/** Whether the peer's address is in its own list. Without a line in it, it reports only its listen address. */
function listsOwnAddress(peer: NodeIdentity): boolean {
  return peer.listed.some(
    ({ nodeId, raftAddress }) => nodeId === peer.nodeId && raftAddress === peer.raftAddress,
  )
}
