// Implements the Raft interface: accepts proposals and reads, and settles the callers waiting for them.
// A "turn" is one iteration of the main loop. The loop's `guard` and `attempt` run a function on the Raft core and
// treat an exception as fatal; they return undefined if the loop is not running.
import { assert } from '../lib/index.js'
import { AppliedWaiters } from './applied-waiters.js'
import type { Index, MembershipChange, NodeId } from './core/index.js'
import { CoreLoop } from './core-loop.js'
import type { CoreLoopDependencies } from './core-loop-ports.js'
import type { HistoryConflict } from './disk-rollback/conflict.js'
import { HistoryWatch } from './disk-rollback/history-watch.js'
import type { Raft, RaftDriverOptions, RaftStatus, RoleStatus } from './driver.js'
import { RaftError } from './driver.js'
import { statusWithoutSilentLeader, withoutSilentLeader } from './leader-silence.js'
import type { ClockReading, LedgerClock } from './ledger-clock.js'
import type { RaftMetrics } from './metrics.js'
import { changeRefused, PendingChanges } from './pending-changes.js'
import { ReadIndexBatcher } from './read-index-batcher.js'
import type { SnapshotsUnderWay } from './snapshots/snapshot-traffic.js'
import { TimeJumps } from './time-jumps.js'

/** The driver sets the transport's handlers; the caller starts the transport, sets its peers and closes it. */
export type RaftDriverDependencies = Omit<CoreLoopDependencies, 'metrics'> & {
  readonly metrics?: RaftMetrics
  /**
   * Enables history reports, in which nodes exchange their progress. They detect and stop a node whose disk was rolled
   * back. If omitted, there is no such check.
   */
  readonly history?: {
    /** Called once, after this node has permanently stopped participating. */
    readonly onConflict: (conflict: HistoryConflict) => void
  }
  /** Receives non-Raft messages from other nodes, such as forwarded commands. */
  readonly onApplication?: (from: NodeId, frame: Uint8Array) => void
  /**
   * The disk, the state machine or an assertion failed: nothing is acknowledged any more, and the process should end.
   * Called once.
   */
  readonly onFatal: (error: Error) => void
}

/** Maximum callers waiting in `readIndex`, and separately in `waitApplied`. */
const WAITING_READS_MAX = 10_000
/** Maximum ReadIndex requests in flight, counted separately for reads with and without a quorum check. */
const READ_REQUESTS_MAX = 16
/** A ReadIndex request is retried after this many heartbeats without a response. */
const READ_RETRY_HEARTBEATS = 4
/** A leadership transfer relies on the target's speed at storing an entry that is at most this old. */
const TRANSFER_PROBE_AGE_MS = 1_000

export class RaftDriver implements Raft {
  readonly #dependencies: RaftDriverDependencies
  readonly #tickMs: number
  readonly #metrics: RaftMetrics
  readonly #loop: CoreLoop
  readonly #reads: ReadIndexBatcher
  readonly #appliedWaiters: AppliedWaiters
  /** null if history reports are disabled. */
  readonly #history: HistoryWatch | null
  readonly #changes = new PendingChanges()
  readonly #listeners = new Set<(status: RoleStatus) => void>()
  readonly #timeJumps = new TimeJumps()
  #state: 'new' | 'started' | 'stopped' = 'new'
  #coreRole: RoleStatus
  /** The role as reported to callers: the core's, but without a leader that is silent. */
  #role: RoleStatus
  #leaderSilentSinceMs: number | null = null
  #lastAnnouncedRole: RoleStatus

  constructor(options: RaftDriverOptions, dependencies: RaftDriverDependencies) {
    const { core, clock, random, stateMachine, transport, metrics = {} } = dependencies
    const { heartbeatTicks, electionTicks } = core.options
    assert(options.nodeId === core.options.nodeId, 'driver and core are the same node')
    assert(
      options.stallTicksMax < electionTicks,
      'the ticks after a stall are fewer than an election timeout, or a pause would start an election',
    )
    this.#dependencies = dependencies
    this.#tickMs = options.tickMs
    this.#metrics = metrics
    this.#loop = new CoreLoop(
      options,
      { ...dependencies, metrics },
      {
        onTurn: () => {
          // Set when a leader has sent an entry that differs from one that is committed here.
          if (core.contradictedAt !== null) this.#onContradicted(core.status().leaderId)
          this.#reads.flush()
        },
        onTime: nowMs => this.#expire(nowMs),
        onRole: role => this.#onRole(role),
        onReadState: readState => this.#reads.handleReadState(readState),
        onEntry: entry => this.#changes.applied(entry),
        onApplied: index => {
          this.#loop.stateAge.onApplied(index)
          this.#appliedWaiters.advance(index)
        },
        onTurnEnd: () => this.#announce(),
        onFailed: error => this.#fail(error),
      },
    )
    this.#reads = new ReadIndexBatcher(
      {
        retryMs: READ_RETRY_HEARTBEATS * heartbeatTicks * options.tickMs,
        callersMax: WAITING_READS_MAX,
        requestsMax: READ_REQUESTS_MAX,
      },
      {
        requestReadIndex: (context, quorum) => core.readIndex(context, quorum),
        onConfirmed: (question, index) => this.#loop.stateAge.onAnswer(question, index),
        clock,
        random,
      },
    )
    const { index } = stateMachine.applied
    this.#appliedWaiters = new AppliedWaiters({ waitersMax: WAITING_READS_MAX }, index)
    const { role, term, leaderId } = core.status()
    this.#coreRole = { role, term, leaderId }
    this.#role = this.#coreRole
    this.#lastAnnouncedRole = this.#role
    this.#history = this.#watchHistory(metrics)
    transport.handlers = {
      onMessages: this.#withFatalErrors((from, messages) => {
        if (this.#history?.admits(from, messages) !== false) this.#loop.onMessages(from, messages)
      }),
      onApplication: this.#withFatalErrors((from, frame) => {
        if (!this.#loop.running || this.#history?.onFrame(from, frame)) return
        if (!this.#loop.notices.onFrame(from, frame, clock.monotonicMs()))
          dependencies.onApplication?.(from, frame)
      }),
      onReceiving: from => {
        this.#loop.guard(() => {
          if (this.#history?.admits(from, []) !== false) core.receiving(from)
        })
        this.#loop.schedule()
      },
      onPeer: this.#withFatalErrors((nodeId, state) => {
        this.#history?.onPeer(nodeId, state)
        this.#loop.onPeer(nodeId, state)
      }),
    }
  }

  /** A failed state machine throws when a handler reads it. That must stop the loop, not crash the transport. */
  #withFatalErrors<Value>(handle: (nodeId: NodeId, value: Value) => void): typeof handle {
    return (nodeId, value) => {
      try {
        handle(nodeId, value)
      } catch (error) {
        this.#loop.guard(() => {
          throw error
        })
      }
    }
  }

  #watchHistory(metrics: RaftMetrics): HistoryWatch | null {
    const { history } = this.#dependencies
    if (history === undefined) return null
    return new HistoryWatch({
      ...this.#dependencies,
      metrics,
      commitHeardFrom: (nodeId, term) => this.#loop.contact.commitOf(nodeId, term),
      guard: work => void this.#loop.guard(work),
      onConflict: conflict => this.#withdraw(conflict),
    })
  }

  /** Starts the main loop. A node that is the only voter becomes leader after its first disk write. */
  start(): void {
    assert(this.#state === 'new', 'a driver starts once')
    this.#state = 'started'
    this.#loop.start()
  }

  /** Rejects all waiting callers, waits for the current write, and closes the log store. */
  async stop(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#state = 'stopped'
    this.#history?.close()
    const settled = this.#loop.end()
    this.#rejectAll(new RaftError('stopped', 'this node is stopping'))
    await settled
    // A store that failed may fail again as it closes; that was reported already.
    await this.#dependencies.logStore.close().catch(error => {
      if (!this.#loop.failed) throw error
    })
  }

  /** Calls the core synchronously so that the result is accurate. Proposals in one turn are still sent together. */
  propose(command: Uint8Array, awaitedBy?: NodeId): 'accepted' | 'not-leader' | 'overloaded' {
    const { core } = this.#dependencies
    // Only a leader can give an entry its timestamp ("stamp").
    const result = this.#loop.attempt(() =>
      this.#clock.canStamp ? core.propose([command], this.#clock.stampMs(), awaitedBy) : null,
    )
    this.#loop.schedule()
    return result ?? 'not-leader'
  }

  async changeMembership(change: MembershipChange, deadlineMs: number): Promise<void> {
    const { core } = this.#dependencies
    const proposed = this.#loop.guard(() => {
      const result = core.proposeChange(change, this.#clock.stampMs())
      const { lastIndex: index, term } = core.status()
      return { result, at: { index, term } }
    })
    this.#loop.schedule()
    if (proposed === undefined) throw notRunning()
    const { result, at } = proposed
    if (result !== 'accepted') throw changeRefused(result, this.#role.leaderId)
    return this.#changes.wait(at, deadlineMs)
  }

  async readIndex(quorum: boolean, deadlineMs: number): Promise<Index> {
    if (!this.#loop.running) throw notRunning()
    this.#loop.schedule()
    const index = this.#reads.wait(quorum, deadlineMs)
    if (this.#leaderSilentSinceMs === null) return index
    return index.catch((error: RaftError) => {
      if (error.code !== 'deadline' || this.#role.leaderId !== 0) throw error
      throw new RaftError('no-leader', 'the leader does not answer this node')
    })
  }

  setLeaderSilentSince(sinceMs: number | null): void {
    if (!this.#loop.running || sinceMs === this.#leaderSilentSinceMs) return
    this.#leaderSilentSinceMs = sinceMs
    this.#onRole(this.#coreRole)
    this.#loop.schedule()
  }

  setServingCheck(canServe: () => boolean): void {
    this.#loop.notices.servingCheck = canServe
  }

  async waitApplied(index: Index, deadlineMs: number): Promise<void> {
    if (!this.#loop.running) throw notRunning()
    return this.#appliedWaiters.wait(index, deadlineMs)
  }

  /** As of the last turn of the loop. */
  status(): RaftStatus {
    const status = this.#loop.status(this.#history?.knownConflicts)
    if (this.#leaderSilentSinceMs === null) return status
    const silentMs = this.#dependencies.clock.monotonicMs() - this.#leaderSilentSinceMs
    return statusWithoutSilentLeader(status, silentMs)
  }

  snapshotsUnderWay(): SnapshotsUnderWay {
    return this.#loop.snapshotsUnderWay() ?? { sending: [], receiving: null }
  }

  /** Cluster time in ms since 1970: the time a command proposed now would get if this node were leader. */
  entryTimeMs(): number {
    return this.#clock.timeMs()
  }

  /** null on a node that does not lead. */
  clockReading(): ClockReading | null {
    return this.#clock.reading()
  }

  roleStatus(): RoleStatus {
    return this.#role
  }

  get diskStalled(): boolean {
    return this.#loop.diskStalled
  }

  get isInDoubt(): boolean {
    return this.#history?.isInDoubt ?? false
  }

  onStatus(listener: (status: RoleStatus) => void): () => void {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  /** Called on the leader when `entryTimeMs` has gained on the monotonic clock. Returns an unsubscribe function. */
  onTimeJump(listener: () => void): () => void {
    return this.#timeJumps.subscribe(listener)
  }

  transferLeadership(target: NodeId): void {
    this.probeDisks(TRANSFER_PROBE_AGE_MS)
    this.#loop.guard(() => this.#dependencies.core.transferLeadership(target))
  }

  probeDisks(maxAgeMs: number): void {
    const { core } = this.#dependencies
    this.#loop.guard(() => {
      const isDue = this.#clock.canStamp && core.lastEntryTicks * this.#tickMs >= maxAgeMs
      if (isDue) core.appendEmptyEntry(this.#clock.stampMs())
    })
    this.#loop.schedule()
  }

  sendApplication(to: NodeId, frame: Uint8Array): void {
    if (this.#loop.running) this.#dependencies.transport.sendApplication(to, frame)
  }

  /** Lets this node vote and lead, once the cluster is bootstrapped or the node was added. */
  allowVote(): void {
    this.#loop.guard(() => {
      this.#dependencies.core.allowVote()
      this.#loop.campaignIfAlone()
    })
  }

  /** This node was removed from the cluster and stays silent from now on. */
  retire(): void {
    this.#loop.guard(() => this.#dependencies.core.retire())
  }

  /**
   * Called when the log has commands from a run of this node that its disk does not know of, so the disk was rolled
   * back. `start` is the number of that run.
   */
  readonly onForgottenStart = (start: number): void => {
    this.#history?.onProgressLost({ what: 'start', start })
  }

  /** Stops voting and responding after a history conflict. The node's data is left untouched. */
  #withdraw(conflict: HistoryConflict): void {
    if (!this.#loop.running) return
    void this.#loop.end()
    this.#rejectAll(new RaftError('stopped', 'this node no longer takes part in its cluster'))
    this.#dependencies.history?.onConflict(conflict)
  }

  #onContradicted(leaderId: NodeId): void {
    if (this.#history !== null) this.#history.contradictedBy(leaderId)
    else throw new Error(`leader ${leaderId} contradicts what is committed here`)
  }

  get #clock(): LedgerClock {
    return this.#loop.ledgerClock
  }

  #expire(nowMs: number): void {
    this.#history?.onTime(nowMs)
    this.#reads.expire(nowMs)
    this.#appliedWaiters.expire(nowMs)
    this.#changes.expire(nowMs)
    if (this.#role.role === 'leader') this.#timeJumps.observe(this.entryTimeMs() - nowMs)
  }

  #onRole(role: RoleStatus): void {
    const { leaderId, term } = this.#coreRole
    this.#coreRole = role
    this.#role = this.#leaderSilentSinceMs === null ? role : withoutSilentLeader(role)
    if (role.leaderId === leaderId && role.term === term) return
    if (role.leaderId !== 0) this.#metrics.electionsTotal?.()
    this.#reads.leaderChanged(role.leaderId)
    this.#loop.schedule()
  }

  /**
   * Notifies listeners at the end of the turn, so that they can propose. This node's own leadership is announced only
   * once it can issue timestamps.
   */
  #announce(): void {
    if (this.#lastAnnouncedRole === this.#role) return
    if (this.#role.role === 'leader' && !this.#clock.canStamp) return
    this.#lastAnnouncedRole = this.#role
    const { role, term, leaderId } = this.#role
    this.#dependencies.log.info({ role, term, leaderId }, 'role, term or leader changed')
    for (const listener of [...this.#listeners]) listener(this.#role)
  }

  #fail(error: Error): void {
    const { log, onFatal } = this.#dependencies
    log.error(
      { err: error },
      'fatal error: this node cannot continue and has stopped acknowledging entries',
    )
    this.#rejectAll(new RaftError('stopped', 'this node stopped after a fatal error'))
    onFatal(error)
  }

  #rejectAll(reason: RaftError): void {
    this.#reads.rejectAll(reason)
    this.#appliedWaiters.rejectAll(reason)
    this.#changes.rejectAll(reason)
    const { role, term, leaderId } = this.#role
    if (role !== 'follower' || leaderId !== 0) this.#role = { role: 'follower', term, leaderId: 0 }
    this.#announce()
  }
}

function notRunning(): RaftError {
  return new RaftError('stopped', 'this node is not running')
}
