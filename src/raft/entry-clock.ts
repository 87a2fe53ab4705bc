// Estimates the time for log entries as the lower median of the voters' wall clocks, so no single wrong clock decides.
import { type Membership, memberIds, type NodeId } from './core/index.js'
import type { Clock } from './ports.js'

/** A peer's wall clock, and the local monotonic time at which that reading arrived. */
type ClockSample = { readonly clockMs: number; readonly heardMs: number }

export class EntryClock {
  readonly #nodeId: NodeId
  readonly #clock: Clock
  readonly #samples = new Map<NodeId, ClockSample>()

  constructor(nodeId: NodeId, clock: Clock) {
    this.#nodeId = nodeId
    this.#clock = clock
  }

  /** Records a peer's wall clock. A `clockMs` that is 0 or missing is ignored. */
  recordPeerClock(nodeId: NodeId, clockMs: number | undefined): void {
    if (clockMs === undefined || !Number.isFinite(clockMs) || clockMs <= 0) return
    this.#samples.set(nodeId, { clockMs, heardMs: this.#clock.monotonicMs() })
  }

  /**
   * Drops the clocks of former members, but only once the clocks of a majority of current voters are known. Otherwise
   * the local clock might be the only one left.
   */
  retain(membership: Membership): void {
    if (!this.#knowsMajority(membership)) return
    // Learners stay: their clocks count once they vote.
    const members = new Set(memberIds(membership))
    for (const nodeId of this.#samples.keys())
      if (!members.has(nodeId)) this.#samples.delete(nodeId)
  }

  /**
   * The voters' median clock, in ms since 1970. Until a majority is known it uses the slowest known clock, so time may
   * stall but never runs ahead.
   */
  timeMs(membership: Membership): number {
    const nodeIds = new Set([this.#nodeId, ...this.#samples.keys()])
    const clockMs = this.majorityMs(membership) ?? this.#knownClocks(nodeIds)[0]
    return Math.floor(clockMs ?? this.#clock.wallMs())
  }

  /** The lower median; null until the clocks of a majority are known. */
  majorityMs(membership: Membership): number | null {
    if (!this.#knowsMajority(membership)) return null
    const clocks = this.#knownClocks(votersOf(membership))
    return clocks[Math.floor((clocks.length - 1) / 2)] ?? null
  }

  /** How far the upper median is ahead of the lower one: 0 if an odd number of clocks is known. */
  medianGapMs(membership: Membership): number {
    const clocks = this.#knownClocks(votersOf(membership))
    const middle = (clocks.length - 1) / 2
    return (clocks[Math.ceil(middle)] ?? 0) - (clocks[Math.floor(middle)] ?? 0)
  }

  /** Whether the clock of every voter is known. */
  knowsAll(membership: Membership): boolean {
    const voters = votersOf(membership)
    return this.#knownClocks(voters).length === voters.size
  }

  /** Difference between the fastest and slowest known clock of a voter. */
  skewMs(membership: Membership): number {
    const clocks = this.#knownClocks(votersOf(membership))
    return (clocks.at(-1) ?? 0) - (clocks[0] ?? 0)
  }

  #knowsMajority(membership: Membership): boolean {
    const voters = votersOf(membership)
    return this.#knownClocks(voters).length > voters.size / 2
  }

  /** The estimated current readings of those nodes' clocks, ascending. Unknown clocks are omitted. */
  #knownClocks(nodeIds: ReadonlySet<NodeId>): number[] {
    const nowMs = this.#clock.monotonicMs()
    const clocks: number[] = []
    for (const nodeId of nodeIds) {
      const sample = this.#samples.get(nodeId)
      if (nodeId === this.#nodeId) clocks.push(this.#clock.wallMs())
      else if (sample !== undefined) clocks.push(sample.clockMs + nowMs - sample.heardMs)
    }
    return clocks.sort((a, b) => a - b)
  }
}

function votersOf(membership: Membership): Set<NodeId> {
  return new Set([...membership.voters, ...membership.votersOutgoing])
}
