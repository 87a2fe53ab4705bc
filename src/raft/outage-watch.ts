// Tells a leader for how long the cluster had no running quorum: because all nodes were down, too few of them could
// reach each other, or their processes were suspended. Every node notes when it last knew of a running quorum, which
// on a follower is its last contact with a leader. An idle cluster therefore does not look like an outage.
import type { Index, RaftNode, Term } from './core/index.js'

/** Shorter gaps are not reported, because an ordinary election or a busy process causes them. */
const OUTAGE_MIN_MS = 5_000
/** With a long election timeout, an ordinary election takes up to this many timeouts. */
const ELECTION_TIMEOUTS_MAX = 4
/** A leader's knowledge of its quorum is current for this long, or for two election timeouts. */
const CURRENT_MIN_MS = 1_000

/** A period without a running quorum, as timestamps of the log. */
export type Outage = { readonly sinceMs: number; readonly untilMs: number }

const NO_OUTAGES: readonly Outage[] = []
/** A quorum can be lost again before the leader has recorded an outage, so it remembers several. */
const OUTAGES_MAX = 16

export type OutageWatchDependencies = {
  readonly core: RaftNode
  readonly electionMs: number
  /** Includes the time for which the machine was suspended. */
  readonly elapsedMs: () => number
  /** The timestamp for the next entry. */
  readonly stampMs: () => number
}

/** What a node knows at a tick. */
export type QuorumFacts = Pick<
  ReturnType<RaftNode['status']>,
  'term' | 'commit' | 'quorumSilentTicks'
> & {
  /** Changes whenever a leader is heard; null until then. */
  readonly leaderHeardMs: number | null
}

export class OutageWatch {
  readonly #dependencies: OutageWatchDependencies
  readonly #currentMs: number
  readonly #ordinaryMs: number
  /** The timestamp of the last entry on disk at the start; 0 if there was none. */
  readonly #diskStampMs: number
  /** The elapsed time at which a quorum was last known to run; null if that was before this node started. */
  #runningAtMs: number | null
  #leaderHeardMs: number | null = null
  /** The term in which this node last led a running quorum. */
  #ledTerm: Term = 0
  #isLeading = false
  /** An entry whose commit proves that this node still leads after a gap. */
  #probe: { readonly term: Term; readonly index: Index } | null = null
  #settledAtMs = 0
  #outages: readonly Outage[] = NO_OUTAGES

  constructor(dependencies: OutageWatchDependencies) {
    const { core, electionMs, elapsedMs } = dependencies
    this.#dependencies = dependencies
    this.#currentMs = Math.max(CURRENT_MIN_MS, 2 * electionMs)
    this.#ordinaryMs = Math.max(OUTAGE_MIN_MS, ELECTION_TIMEOUTS_MAX * electionMs)
    this.#diskStampMs = core.lastEntry.timeMs
    this.#runningAtMs = this.#diskStampMs === 0 ? elapsedMs() : null
  }

  /** The latest outages that ended under this node's leadership, oldest first; none once another leader was heard. */
  get outages(): readonly Outage[] {
    return this.#outages
  }

  /**
   * Whether this node leads a quorum that runs now. After a gap that is too short for an outage, it becomes true only
   * when the quorum has run for as long again.
   */
  get isSettled(): boolean {
    const nowMs = this.#dependencies.elapsedMs()
    const isCurrent = this.#runningAtMs !== null && nowMs - this.#runningAtMs <= this.#currentMs
    return this.#isLeading && isCurrent && nowMs >= this.#settledAtMs
  }

  /** @param canStamp whether this node leads, and its timestamps account for any downtime */
  tick(facts: QuorumFacts, canStamp: boolean, nowMs: number): void {
    if (facts.leaderHeardMs !== this.#leaderHeardMs) {
      this.#leaderHeardMs = facts.leaderHeardMs
      this.#runningAtMs = nowMs
      this.#outages = NO_OUTAGES
    }
    this.#isLeading =
      canStamp && facts.quorumSilentTicks === 0 && this.#dependencies.core.leadsMajority
    if (!this.#isLeading) return
    const gapMs = this.#gapMs(nowMs)
    const isNewTerm = facts.term !== this.#ledTerm
    if (gapMs > this.#ordinaryMs) {
      // The others may have elected a new leader while this process was suspended.
      if (!isNewTerm && !this.#isProven(facts)) return
      const untilMs = this.#dependencies.stampMs()
      const outage = { sinceMs: Math.floor(untilMs - gapMs), untilMs }
      this.#outages = [...this.#outages, outage].slice(-OUTAGES_MAX)
    } else if (isNewTerm || gapMs > this.#currentMs) this.#settledAtMs = nowMs + gapMs
    this.#probe = null
    this.#ledTerm = facts.term
    this.#runningAtMs = nowMs
  }

  /** After a start, the gap includes the time for which the cluster was idle before it stopped. */
  #gapMs(nowMs: number): number {
    if (this.#runningAtMs !== null) return nowMs - this.#runningAtMs
    return this.#dependencies.stampMs() - this.#diskStampMs
  }

  #isProven({ term, commit }: QuorumFacts): boolean {
    if (this.#probe?.term === term) return commit >= this.#probe.index
    const { core, stampMs } = this.#dependencies
    const index = core.lastEntry.index + 1
    core.appendEmptyEntry(stampMs())
    if (core.lastEntry.index === index) this.#probe = { term, index }
    return false
  }
}
