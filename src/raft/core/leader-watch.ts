// What a follower observes about its leader over time: whether its heartbeats have gaps, and whether it still commits.
import type { RaftNodeOptions } from './options.js'
import type { Index, NodeId } from './types.js'

/** How many election timeouts a gap is remembered: 30 seconds by default. */
const GAP_MEMORY_TIMEOUTS = 75

export class LeaderWatch {
  /** The leader of the current term, even if this node has given up on it; 0 if none was heard. */
  termLeaderId: NodeId = 0
  /** Added to the election timeout while a leader is known. */
  graceTicks = 0
  readonly #electionTicks: number
  readonly #responseTicks: number
  #silentTicks = 0
  #ticksSinceGap = 0
  #commit: Index = 0
  #ticksWithoutCommit = 0

  constructor({ electionTicks, responseTimeouts }: RaftNodeOptions) {
    this.#electionTicks = electionTicks
    this.#responseTicks = electionTicks * responseTimeouts
  }

  /**
   * Whether the leader sends heartbeats but has long failed to commit entries that this node has stored. For example,
   * the leader of five nodes reaches only nodes 2 and 3, and the disk of node 3 hangs. Its quorum checks pass, but it
   * can never commit. Nodes 2, 4 and 5 could, so node 2 must stop protecting that leader.
   */
  get isLeaderStuck(): boolean {
    return this.#ticksWithoutCommit >= 2 * this.#responseTicks
  }

  /** A stuck leader is challenged at intervals that leave time for the responses. */
  get isChallengeDue(): boolean {
    return this.isLeaderStuck && this.#ticksWithoutCommit % this.#responseTicks === 0
  }

  tick({ commit, durable }: { readonly commit: Index; readonly durable: Index }): void {
    this.#silentTicks++
    this.#ticksSinceGap++
    if (this.#ticksSinceGap > GAP_MEMORY_TIMEOUTS * this.#electionTicks) this.graceTicks = 0
    const awaitsCommit = this.termLeaderId !== 0 && durable > commit && commit === this.#commit
    this.#ticksWithoutCommit = awaitsCommit ? this.#ticksWithoutCommit + 1 : 0
    this.#commit = commit
  }

  /**
   * A leader that is heard again after a short gap had not failed, so this node tolerates gaps of twice that length for
   * a while. At a round trip of 600 ms, for example, every lost TCP packet causes a gap of 800 ms. If the follower gave up
   * each time, a third node that cannot reach the leader would get its vote every few seconds.
   *
   * A gap longer than the leader itself would wait was a partition, and earns no grace.
   */
  heard(leaderId: NodeId): void {
    const gapTicks = leaderId === this.termLeaderId ? this.#silentTicks : 0
    this.termLeaderId = leaderId
    this.#silentTicks = 0
    if (gapTicks < this.#electionTicks || gapTicks > this.#responseTicks) return
    const toleratedTicks = Math.min(2 * gapTicks, this.#responseTicks)
    this.graceTicks = Math.max(this.graceTicks, toleratedTicks - this.#electionTicks)
    this.#ticksSinceGap = 0
  }

  /** The news of a commit may be waiting behind a large message, so the leader is not stuck while one arrives. */
  excuseDelay(): void {
    this.#ticksWithoutCommit = 0
  }

  /** The grace is kept, because the link to the next leader is probably no better. */
  enterTerm(): void {
    this.termLeaderId = 0
    this.#ticksWithoutCommit = 0
  }
}
