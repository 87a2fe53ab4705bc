// Tracks whether each of the two connections with a peer works, and measures the round trip, for the cluster status.
import type { NodeId } from '../core/index.js'
import type { DialFailure } from './dial-failure.js'

/** `unknown`: disconnected or silent, but too briefly to call it a fault, as after a start or a join. */
export const linkStates = ['up', 'down', 'unknown'] as const
export type LinkState = (typeof linkStates)[number]

export type PeerLinkHealth = {
  readonly nodeId: NodeId
  /** The connection on which this node sends to the peer. */
  readonly outgoing: LinkState
  /** The connection on which the peer sends to this node. */
  readonly incoming: LinkState
  /** null unless `outgoing` is up and a ping has been answered. */
  readonly roundTripMs: number | null
  /** Why the last attempt to connect failed. Absent once an attempt has succeeded. */
  readonly failure?: DialFailure
}

type Direction = 'outgoing' | 'incoming'

/**
 * The two nodes' timers are independent, so two intervals can end here between two pings of a healthy peer. Counting
 * intervals rather than time keeps a stall of this process from being blamed on the network.
 */
const SILENT_INTERVALS_MAX = 2
const SAMPLES_MAX = 3

/** Outlives the connections, so that redialing does not restart the count. */
export class LinkMonitor {
  readonly #silentIntervals = { outgoing: 0, incoming: 0 }
  #roundTripsMs: readonly number[] = []
  #failure: DialFailure | null = null
  #outdated: DialFailure | null = null

  onHeard(direction: Direction): void {
    this.#silentIntervals[direction] = 0
    if (direction === 'incoming') return
    this.#failure = null
    this.#outdated = null
  }

  /** A newcomer that is refused for its release exits. The refusal then says more than its closed port does. */
  onRefusedAsOutdated(failure: DialFailure): void {
    this.#outdated = failure
  }

  onDialFailed(failure: DialFailure): void {
    this.#failure = failure
  }

  /** The peer's downtime says nothing about the network, so its new process gets time to connect. */
  onPeerStarted(): void {
    this.#silentIntervals.outgoing = 0
    this.#silentIntervals.incoming = 0
  }

  onRoundTrip(elapsedMs: number): void {
    this.#roundTripsMs = [...this.#roundTripsMs, elapsedMs].slice(-SAMPLES_MAX)
  }

  onPingInterval(): void {
    this.#silentIntervals.outgoing += 1
    this.#silentIntervals.incoming += 1
  }

  health(nodeId: NodeId, isOpen: Readonly<Record<Direction, boolean>>): PeerLinkHealth {
    const stateOf = (direction: Direction): LinkState => {
      // A connection whose packets are dropped stays open for a while, so silence decides first.
      if (this.#silentIntervals[direction] > SILENT_INTERVALS_MAX) return 'down'
      // The two counts can differ by one. The step between up and down keeps a dead peer from looking like a one-way link.
      const isRecent = this.#silentIntervals[direction] < SILENT_INTERVALS_MAX
      return isOpen[direction] && isRecent ? 'up' : 'unknown'
    }
    const outgoing = stateOf('outgoing')
    const isMeasured = outgoing === 'up' && this.#roundTripsMs.length > 0
    // A busy process answers a ping late, so the shortest recent sample describes the network best.
    const roundTripMs = isMeasured ? Math.min(...this.#roundTripsMs) : null
    const isPortClosed = this.#failure?.code === 'refused'
    const failure = isPortClosed ? (this.#outdated ?? this.#failure) : this.#failure
    return {
      nodeId,
      outgoing,
      incoming: stateOf('incoming'),
      roundTripMs,
      ...(failure !== null && { failure }),
    }
  }
}
