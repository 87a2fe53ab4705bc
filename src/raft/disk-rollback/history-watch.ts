// Nodes exchange progress reports and remember each other's. This detects a node whose disk was rolled back before it
// votes or acknowledges anything.
import type { StateCopy } from '../channel/messages.js'
import type { EntryId, Index, Message, NodeId, RaftNode, Term } from '../core/index.js'
import type { RaftMetrics } from '../metrics.js'
import type { Clock, Log, Transport } from '../ports.js'
import { type Finding, type Forgotten, judge } from './check-report.js'
import { Confirmation } from './confirmation.js'
import type { HistoryConflict } from './conflict.js'
import { decodeReport, encodeReport, type HistoryReport, isReport, NO_ENTRY } from './report.js'
import { ReportQueue } from './report-queue.js'

export type HistoryWatchDependencies = {
  readonly core: RaftNode
  readonly state: () => StateCopy
  /** Asks the main thread for the history hash at an index that is applied. A rejection is fatal to the node. */
  readonly historyAt: (index: Index) => Promise<Uint8Array | null>
  readonly transport: Transport
  readonly clock: Clock
  readonly log: Log
  readonly metrics: RaftMetrics
  /** Highest commit index that this node heard from that leader in that term. */
  readonly commitHeardFrom: (nodeId: NodeId, term: Term) => number
  /** Runs work that changes the Raft core, unless the node has stopped. An exception is fatal to the node. */
  readonly guard: (work: () => void) => void
  /** Called when this node must stop participating, and send and answer nothing more. */
  readonly onConflict: (conflict: HistoryConflict) => void
}

type Peer = {
  connected: boolean
  /** Whether a report has arrived since the link last broke. */
  hasReported: boolean
  /** When we last asked the peer for a report. */
  requestedMs: number
  /** The highest term and applied entry the peer has reported. */
  term: Term
  applied: EntryId
  /** The last entry that the peer is known to have committed. */
  committed: EntryId
  /** We compared the peer's history (a hash of its applied entries) with ours, and it differs. */
  differs: boolean
  /** The histories differ, whichever side found out: neither accepts the other's messages. */
  hasConflict: boolean
  isConflictLogged: boolean
}

/** Known history conflicts by node id, including this node's own. */
export type SeenConflicts = ReadonlyMap<NodeId, HistoryConflict['type']>

const REPORT_INTERVAL_MS = 1_000
/** Minimum interval between report requests, since a peer may send many messages before its report. */
const REQUEST_INTERVAL_MS = 50

export class HistoryWatch {
  readonly #dependencies: HistoryWatchDependencies
  readonly #peers = new Map<NodeId, Peer>()
  readonly #conflicts = new Map<NodeId, HistoryConflict['type']>()
  readonly #confirmation: Confirmation
  readonly #reports: ReportQueue
  #reportedMs = Number.NEGATIVE_INFINITY
  /** Why this node has stopped taking part. */
  #stopReason: HistoryConflict['type'] | null = null
  #closed = false

  constructor(dependencies: HistoryWatchDependencies) {
    this.#dependencies = dependencies
    const { state } = dependencies
    const withHistoryAt = this.#withHistoryAt
    this.#confirmation = new Confirmation({ state, withHistoryAt })
    this.#reports = new ReportQueue({
      appliedIndex: () => state().applied.index,
      withHistoryAt,
      onReport: (from, report, ours) => this.#onReport(from, report, ours),
    })
  }

  close(): void {
    this.#closed = true
  }

  get knownConflicts(): SeenConflicts {
    return this.#conflicts
  }

  /** A majority is known to have the same history as this node up to this index. */
  get confirmedIndex(): Index {
    return this.#confirmation.confirmedIndex
  }

  /** The highest index that the peer has reported as applied. */
  appliedBy(nodeId: NodeId): Index {
    return this.#peers.get(nodeId)?.applied.index ?? 0
  }

  requestReports(): void {
    for (const [nodeId, peer] of this.#peers) if (peer.connected) this.#requestReport(nodeId, peer)
  }

  /** A command threw here, and no majority is known yet to have the same history. */
  get isInDoubt(): boolean {
    return this.#confirmation.isNeeded
  }

  /** Whether others may take this node's history for the cluster's. */
  get #leads(): boolean {
    return this.#dependencies.core.leadsMajority && !this.isInDoubt
  }

  onPeer(nodeId: NodeId, state: 'connected' | 'disconnected'): void {
    const peer = this.#peer(nodeId)
    peer.connected = state === 'connected'
    // The report goes first on a new link.
    if (peer.connected) this.#send(nodeId, peer)
    else {
      peer.hasReported = false
      this.#reports.discard(nodeId)
    }
  }

  /** Called on every tick. Sends a report to all connected peers once a second. */
  onTime(nowMs: number): void {
    if (this.isInDoubt) this.#seekConfirmation()
    if (nowMs - this.#reportedMs < REPORT_INTERVAL_MS) return
    this.#reportedMs = nowMs
    for (const [nodeId, peer] of this.#peers) if (peer.connected) this.#send(nodeId, peer)
  }

  /**
   * Accepts messages only from a peer that has reported on this link and shares our history. A missing report is
   * requested, since it may have arrived before this instance was listening.
   * @returns whether the messages may be processed
   */
  admits(from: NodeId, messages: readonly Message[]): boolean {
    const peer = this.#peer(from)
    if (!peer.hasReported) {
      this.#requestReport(from, peer)
      return false
    }
    if (peer.hasConflict) return false
    for (const message of messages) {
      if (message.term > peer.term && isTermDurable(message)) peer.term = message.term
      if (message.type === 'vote-response' && message.commit > peer.committed.index)
        this.#recordCommitted(peer, { index: message.commit, term: message.commitTerm })
    }
    return true
  }

  /** @returns false if the frame is for another module */
  onFrame(from: NodeId, frame: Uint8Array): boolean {
    if (!isReport(frame)) return false
    const report = decodeReport(frame)
    if (report === null)
      this.#dependencies.log.warn({ from }, 'unreadable history report from a peer')
    else if (report.forgot) this.#logRolledBackPeer(from)
    else this.#reports.add(from, report)
    return true
  }

  /** Called when a leader sends an entry that conflicts with one committed here. */
  contradictedBy(leaderId: NodeId): void {
    this.#yieldToLeader(leaderId)
  }

  /** Called when this node has lost something it once reported. */
  onProgressLost(forgot: Forgotten): void {
    const { lastIndex, term } = this.#dependencies.core.status()
    this.#stop({ type: 'forgot', forgot, lastIndex, term })
  }

  /** Calls back at once unless the main thread must be asked. */
  readonly #withHistoryAt = (index: Index, use: (hash: Uint8Array | null) => void): void => {
    const { state, historyAt, guard } = this.#dependencies
    const { applied, history } = state()
    if (index >= applied.index) {
      use(index === applied.index ? history : null)
      return
    }
    historyAt(index).then(
      hash => guard(() => use(hash)),
      error =>
        guard(() => {
          throw error
        }),
    )
  }

  #onReport(from: NodeId, report: HistoryReport, ours: Uint8Array | null): void {
    const peer = this.#peer(from)
    const finding = this.#checkReport(from, report, ours)
    // An object means that the peer remembers progress of ours that we no longer have.
    if (typeof finding === 'object') {
      this.onProgressLost(finding.forgot)
      return
    }
    this.#confirmation.onReport(from, report, ours)
    if (this.isInDoubt) this.#reviewConfirmation()
    peer.hasReported = true
    peer.term = Math.max(peer.term, report.term)
    if (report.applied.index > peer.applied.index) peer.applied = report.applied
    const isNewConflict = finding === 'another-history' && !peer.differs
    peer.differs = finding === 'another-history'
    // `contradicts`: the peer found that our histories differ. `leads`: it is a leader backed by a majority.
    if (peer.differs || report.contradicts) {
      if (report.leads && !this.#leads) {
        this.#yieldToLeader(from)
        return
      }
      if (!peer.hasConflict) this.#dependencies.metrics.historyConflictsTotal?.()
      this.#logConflict(from, peer, report)
      peer.hasConflict = true
      this.#conflicts.set(from, 'another-history')
      this.#learnCommitted()
    } else {
      this.#conflicts.delete(from)
      peer.hasConflict = false
      peer.isConflictLogged = false
      this.#recordCommitted(peer, report.applied)
    }
    // A peer that is behind cannot detect the conflict itself, so tell it.
    if (report.asks || isNewConflict) this.#send(from, peer)
  }

  /** Requests wait while there is doubt, so the reports that come once a second are too slow. */
  #seekConfirmation(): void {
    this.#reviewConfirmation()
    if (this.isInDoubt) this.requestReports()
  }

  #reviewConfirmation(): void {
    const { nodeId, membership } = this.#dependencies.core.status()
    this.#confirmation.review(nodeId, membership)
  }

  #checkReport(from: NodeId, report: HistoryReport, ours: Uint8Array | null): Finding {
    const { core, state, commitHeardFrom } = this.#dependencies
    const { term, lastIndex } = core.status()
    return judge(report, {
      term,
      lastIndex,
      applied: state().applied.index,
      leaderCommit: commitHeardFrom(from, report.term),
      holds: entry => core.holds(entry),
      historyAt: () => ours,
    })
  }

  /** Logs why the peer went silent, for operators reading this node's log. */
  #logRolledBackPeer(from: NodeId): void {
    if (this.#conflicts.get(from) === 'forgot') return
    this.#conflicts.set(from, 'forgot')
    const message = `node ${from} has stopped: its disk was rolled back to an older copy, or lost writes. It must be replaced`
    this.#dependencies.log.error({ peer: from }, message)
  }

  /** Logs the conflict once. With no leader it waits for a second report, as a leader's report may be in flight. */
  #logConflict(from: NodeId, peer: Peer, { applied: { index } }: HistoryReport): void {
    const { core, log } = this.#dependencies
    const { nodeId, leaderId, applied } = core.status()
    const fields = { peer: from, applied: index }
    if (peer.isConflictLogged) return
    if (this.#leads)
      log.error(
        fields,
        `node ${from} has committed entries up to ${index} that this cluster lacks: acknowledged changes may be missing here. Look at node ${from} before it is deleted`,
      )
    else if (leaderId === 0 && peer.hasConflict)
      log.warn(
        fields,
        `the histories of nodes ${nodeId} and ${from} differ from entry ${Math.min(applied, index)} or earlier, and no leader has a majority: start the other nodes; if none is elected, stop all and make the one with the newest data the cluster: ipam cluster recover`,
      )
    else return
    peer.isConflictLogged = true
  }

  /** Stops this node because its history conflicts with that of a leader backed by a majority. */
  #yieldToLeader(leaderId: NodeId): void {
    const { applied, failedIndex } = this.#dependencies.state()
    const failed = this.isInDoubt ? { failedIndex } : {}
    this.#stop({ type: 'another-history', applied: applied.index, leaderId, ...failed })
  }

  /**
   * Notifies the peers, now and on each new link, so that they can explain this node's silence and do not wait for
   * entries that only it has.
   */
  #stop(conflict: HistoryConflict): void {
    if (this.#closed || this.#stopReason !== null) return
    this.#stopReason = conflict.type
    this.#conflicts.set(this.#dependencies.core.status().nodeId, conflict.type)
    for (const [nodeId, peer] of this.#peers) this.#send(nodeId, peer)
    this.#dependencies.metrics.historyConflictsTotal?.()
    this.#dependencies.onConflict(conflict)
  }

  #recordCommitted(peer: Peer, entry: EntryId): void {
    if (!isLater(entry, peer.committed)) return
    peer.committed = entry
    this.#learnCommitted()
  }

  /** Tells the Raft core the latest entry any peer has committed, ignoring peers with a conflicting history. */
  #learnCommitted(): void {
    const { core, guard } = this.#dependencies
    let latest = NO_ENTRY
    for (const { hasConflict, committed } of this.#peers.values())
      if (!hasConflict && isLater(committed, latest)) latest = committed
    guard(() => core.learnCommitted(latest))
  }

  #requestReport(nodeId: NodeId, peer: Peer): void {
    const nowMs = this.#dependencies.clock.monotonicMs()
    if (nowMs - peer.requestedMs < REQUEST_INTERVAL_MS) return
    peer.requestedMs = nowMs
    this.#send(nodeId, peer, true)
  }

  #send(to: NodeId, peer: Peer, asksForReport = false): void {
    if (this.#closed) return
    const { core, state, transport } = this.#dependencies
    const { applied, history } = state()
    if (history === null) return
    const { lastIndex, progress } = core.status()
    const match = progress.find(({ nodeId }) => nodeId === to)?.match ?? 0
    const report: HistoryReport = {
      term: core.durableTerm,
      applied: { index: applied.index, term: applied.term },
      history,
      leads: this.#leads && this.#stopReason === null,
      lastIndex,
      remembered: { term: peer.term, applied: peer.applied },
      acknowledged: { index: match, term: core.termAt(match) ?? 0 },
      contradicts: peer.differs || this.#stopReason === 'another-history',
      forgot: this.#stopReason === 'forgot',
      asks: asksForReport,
    }
    transport.sendApplication(to, encodeReport(report))
  }

  #peer(nodeId: NodeId): Peer {
    let peer = this.#peers.get(nodeId)
    if (peer === undefined) {
      peer = { ...UNKNOWN_PEER }
      this.#peers.set(nodeId, peer)
    }
    return peer
  }
}

const UNKNOWN_PEER: Readonly<Peer> = {
  connected: false,
  hasReported: false,
  requestedMs: Number.NEGATIVE_INFINITY,
  term: 0,
  applied: NO_ENTRY,
  committed: NO_ENTRY,
  differs: false,
  hasConflict: false,
  isConflictLogged: false,
}

function isLater(entry: EntryId, other: EntryId): boolean {
  return entry.term !== other.term ? entry.term > other.term : entry.index > other.index
}

/** Whether the sender had the message's term on disk before it sent it. */
function isTermDurable(message: Message): boolean {
  switch (message.type) {
    case 'append':
    case 'append-response':
    case 'heartbeat':
    case 'snapshot':
      return true
    case 'vote':
      return !message.pre
    case 'vote-response':
      return !(message.pre && message.granted)
    default:
      return false
  }
}
