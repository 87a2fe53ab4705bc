// Starts an election without waiting for the timeout if the link to the leader breaks or this is the only voter.
import type { NodeId, RaftNode } from './core/index.js'
import type { Clock, Random } from './ports.js'

export type EarlyElectionsDependencies = {
  readonly core: RaftNode
  readonly clock: Clock
  readonly random: Random
  /** Runs work that changes the Raft core, unless the node has stopped; a throw is fatal. */
  readonly guard: (work: () => void) => void
  readonly onCampaign: () => void
}

export class EarlyElections {
  readonly #heartbeatMs: number
  readonly #dependencies: EarlyElectionsDependencies
  readonly #connected = new Set<NodeId>()
  #cancelTimer: () => void = () => {}

  constructor(options: { readonly heartbeatMs: number }, dependencies: EarlyElectionsDependencies) {
    this.#heartbeatMs = options.heartbeatMs
    this.#dependencies = dependencies
  }

  peerConnected(nodeId: NodeId): void {
    this.#connected.add(nodeId)
  }

  /** Starts a pre-vote after a random delay of up to one heartbeat, since other nodes may have lost the leader too. */
  peerDisconnected(nodeId: NodeId): void {
    this.#connected.delete(nodeId)
    const { core, clock, random, guard } = this.#dependencies
    if (core.status().leaderId !== nodeId) return
    this.#cancelTimer()
    this.#cancelTimer = clock.after(random() * this.#heartbeatMs, () => {
      if (this.#connected.has(nodeId) || core.status().leaderId !== nodeId) return
      guard(() => this.#campaign())
    })
  }

  /** Starts an election at once if this node is the only voter. */
  campaignIfAlone(): void {
    const { nodeId, role, membership } = this.#dependencies.core.status()
    const { voters, votersOutgoing } = membership
    const alone = voters.length === 1 && voters[0] === nodeId && votersOutgoing.length === 0
    if (alone && role === 'follower') this.#campaign()
  }

  stop(): void {
    this.#cancelTimer()
  }

  #campaign(): void {
    this.#dependencies.core.campaign()
    this.#dependencies.onCampaign()
  }
}
