// Notices in the Raft thread that the main thread has stopped reporting, and then lets another node lead.
//
// A short stall needs nothing, because the Raft thread commits the other nodes' commands by itself. But a leader's
// background jobs and the cluster status wait for its main thread, so a leader that stays stalled must step aside.
import type { Index, NodeId, RaftNode } from './core/index.js'
import type { RaftDriverOptions } from './driver.js'
import type { Log } from './ports.js'

/**
 * A successor must have been running for this share of `mainStallMs` while the leader was not. Nodes that are stalled by
 * the same command do not finish it at exactly the same time.
 */
const HEAD_START_SHARE = 1 / 3

export type StallWatchOptions = Pick<RaftDriverOptions, 'tickMs' | 'mainStallMs'>

export type StallWatchDependencies = {
  readonly core: Pick<RaftNode, 'role' | 'status' | 'lastEntry' | 'transferLeadership'>
  readonly log: Log
  readonly appendEmptyEntry: () => void
  /** The highest index that the peer has reported as applied. */
  readonly appliedBy: (nodeId: NodeId) => Index
  /** Asks the peers for their applied indexes, which they otherwise report only once a second. */
  readonly requestReports: () => void
  /** Whether the peer has reported that it is a poor successor. */
  readonly hasFault: (nodeId: NodeId) => boolean
}

/** An entry that was appended during the stall, and the length of the stall when each peer had applied it. */
type Probe = { readonly index: Index; readonly appliedAtMs: Map<NodeId, number> }

/** Counts ticks rather than time. A paused process gets few ticks, so its pause is not blamed on the main thread. */
export class StallWatch {
  readonly #options: StallWatchOptions
  readonly #headStartMs: number
  readonly #dependencies: StallWatchDependencies
  #silentMs = 0
  #probe: Probe | null = null
  #lastSuccessorId: NodeId = 0

  constructor(options: StallWatchOptions, dependencies: StallWatchDependencies) {
    this.#options = options
    this.#headStartMs = HEAD_START_SHARE * options.mainStallMs
    this.#dependencies = dependencies
  }

  get stalled(): boolean {
    return this.#silentMs >= this.#options.mainStallMs
  }

  onProgress(): void {
    if (this.stalled)
      this.#dependencies.log.info({ stallMs: this.#silentMs }, 'the main thread is running again')
    this.#silentMs = 0
    this.#probe = null
  }

  tick(): void {
    const { core, log } = this.#dependencies
    const wasStalled = this.stalled
    this.#silentMs += this.#options.tickMs
    if (this.stalled && !wasStalled)
      log.warn({ stallMs: this.#silentMs }, 'the main thread is stalled')
    if (core.role !== 'leader') this.#probe = null
    else if (this.#silentMs >= this.#options.mainStallMs - this.#headStartMs) this.#seekSuccessor()
  }

  #seekSuccessor(): void {
    const { core, log, appliedBy, requestReports } = this.#dependencies
    const { nodeId: self, progress, transferee } = core.status()
    const voters = progress.filter(peer => peer.nodeId !== self && !peer.learner && peer.active)
    if (transferee !== 0 || voters.length === 0) return
    this.#probe ??= this.#appendProbe()
    const { index, appliedAtMs } = this.#probe
    for (const { nodeId } of voters)
      if (appliedBy(nodeId) >= index && !appliedAtMs.has(nodeId))
        appliedAtMs.set(nodeId, this.#silentMs)
    if (appliedAtMs.size === 0) requestReports()
    const hasHeadStart = (nodeId: NodeId): boolean =>
      this.#silentMs - (appliedAtMs.get(nodeId) ?? this.#silentMs) >= this.#headStartMs
    const [successor] = voters
      .filter(({ nodeId }) => hasHeadStart(nodeId))
      .sort((left, right) => this.#rankOf(left.nodeId) - this.#rankOf(right.nodeId))
    if (successor === undefined) return
    log.warn(
      { to: successor.nodeId },
      'handing over leadership, because the main thread is stalled',
    )
    this.#lastSuccessorId = successor.nodeId
    // If the transfer fails, the next successor must apply a new probe.
    this.#probe = null
    core.transferLeadership(successor.nodeId)
  }

  #appendProbe(): Probe {
    const { core, appendEmptyEntry } = this.#dependencies
    appendEmptyEntry()
    return { index: core.lastEntry.index, appliedAtMs: new Map() }
  }

  /** Lower is better. Equal candidates take turns, so that one that cannot win does not prevent the hand-over. */
  #rankOf(nodeId: NodeId): number {
    return (
      2 * Number(this.#dependencies.hasFault(nodeId)) + Number(nodeId === this.#lastSuccessorId)
    )
  }
}
