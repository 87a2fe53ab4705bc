// The half of Raft that runs in the main thread, and implements the Raft interface. It applies the entries that the
// Raft thread has committed, and settles the callers that wait for reads.
import { assert } from '../lib/index.js'
import { AppliedWaiters } from './applied-waiters.js'
import { ApplyLoop } from './apply-loop.js'
import { type Channel, ownBytes, type Remote } from './channel/channel.js'
import { decodeBatch } from './channel/entry-feed.js'
import {
  PROGRESS_EVERY_MS,
  type StatusCopy,
  type ToDriver,
  type ToReplicator,
} from './channel/messages.js'
import { ProgressReporter } from './channel/progress-reporter.js'
import { StatusMirror } from './channel/status-mirror.js'
import type { Index, MembershipChange, NodeId } from './core/index.js'
import type { HistoryConflict } from './disk-rollback/conflict.js'
import type { Raft, RaftDriverOptions, RaftStatus, RoleStatus } from './driver.js'
import { logFatalError, notRunning, RaftError } from './driver.js'
import { statusWithoutSilentLeader, withoutSilentLeader } from './leader-silence.js'
import type { ClockReading } from './ledger-clock.js'
import type { RaftMetrics } from './metrics.js'
import type { ApplyEntry, Clock, Log, Random, StateMachine } from './ports.js'
import { ReadIndexBatcher } from './read-index-batcher.js'
import type { SnapshotsUnderWay } from './snapshots/snapshot-traffic.js'
import { stallLog } from './stall-log.js'
import { StateAge } from './state-age.js'
import { Ticker } from './ticker.js'
import { TimeJumps } from './time-jumps.js'

export type RaftDriverDependencies = {
  /** Its other end belongs to a `Replicator`. */
  readonly channel: Channel
  /** The replicator's status before the start. */
  readonly status: StatusCopy
  readonly stateMachine: StateMachine
  readonly clock: Clock
  readonly random: Random
  readonly log: Log
  readonly metrics: RaftMetrics
  /** The nodes that are meant never to vote. By default there are none. */
  readonly nonVoterIds?: () => readonly NodeId[]
  /** Called once, after this node has permanently stopped participating because its history conflicts with others'. */
  readonly onConflict: (conflict: HistoryConflict) => void
  /** Receives non-Raft messages from other nodes, such as questions for the cluster status. */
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

export class RaftDriver implements Raft {
  readonly #dependencies: RaftDriverDependencies
  readonly #replicator: Remote<ToReplicator>
  readonly #mirror: StatusMirror
  readonly #progress: ProgressReporter
  readonly #ticker: Ticker
  readonly #applyLoop: ApplyLoop
  readonly #reads: ReadIndexBatcher
  readonly #appliedWaiters: AppliedWaiters
  readonly #stateAge: StateAge
  readonly #listeners = new Set<(status: RoleStatus) => void>()
  readonly #timeJumps = new TimeJumps()
  /** After a history conflict or a fatal error, the driver has `ended`, but the log store is still open. */
  #state: 'new' | 'running' | 'ended' | 'stopped' = 'new'
  #coreRole: RoleStatus
  /** The role as reported to callers: the core's, but without a leader that is silent. */
  #role: RoleStatus
  #lastAnnouncedRole: RoleStatus
  #leaderSilentSinceMs: number | null = null
  #isFlushScheduled = false
  #hasFailed = false

  constructor(options: RaftDriverOptions, dependencies: RaftDriverDependencies) {
    const { channel, stateMachine, clock, random } = dependencies
    this.#dependencies = dependencies
    this.#replicator = channel.remote<ToReplicator>()
    const { index } = stateMachine.applied
    this.#appliedWaiters = new AppliedWaiters({ waitersMax: WAITING_READS_MAX }, index)
    this.#stateAge = new StateAge(index, clock)
    this.#mirror = new StatusMirror(dependencies.status, {
      ...dependencies,
      stateAge: this.#stateAge,
    })
    this.#progress = new ProgressReporter({
      ...dependencies,
      send: progress => this.#replicator.tell('progress', progress),
    })
    const stallTicksMax = Math.ceil((options.stallTicksMax * options.tickMs) / PROGRESS_EVERY_MS)
    this.#ticker = new Ticker(
      { tickMs: PROGRESS_EVERY_MS, stallTicksMax },
      { clock, ...stallLog(dependencies), onTicks: () => this.#guard(() => this.#onTick()) },
    )
    this.#applyLoop = new ApplyLoop(
      { entriesMax: options.applyEntriesMax },
      { ...dependencies, guard: this.#guard, onApplied: slice => this.#onSliceApplied(slice) },
    )
    this.#reads = new ReadIndexBatcher(
      {
        retryMs: READ_RETRY_HEARTBEATS * options.heartbeatMs,
        callersMax: WAITING_READS_MAX,
        requestsMax: READ_REQUESTS_MAX,
      },
      {
        requestReadIndex: (context, quorum) =>
          this.#replicator.tell('requestReadIndex', context, quorum),
        onConfirmed: (question, confirmed) => this.#stateAge.onAnswer(question, confirmed),
        clock,
        random,
      },
    )
    const { role, term, leaderId } = dependencies.status.status
    this.#coreRole = { role, term, leaderId }
    this.#role = this.#coreRole
    this.#lastAnnouncedRole = this.#role
    channel.serve<ToDriver>(this.#served())
  }

  /** Starts both halves. A node that is the only voter becomes leader after its first disk write. */
  start(): void {
    assert(this.#state === 'new', 'a driver starts once')
    this.#state = 'running'
    this.#ticker.start()
    this.#replicator.tell('start')
  }

  /** Rejects all waiting callers, waits for the current write, and closes the log store. */
  async stop(): Promise<void> {
    if (this.#state === 'stopped') return
    this.#end('this node is stopping')
    this.#state = 'stopped'
    await this.#replicator.call('stop')
  }

  async changeMembership(change: MembershipChange, deadlineMs: number): Promise<void> {
    this.#assertRunning()
    return this.#replicator.call('changeMembership', change, deadlineMs)
  }

  async readIndex(quorum: boolean, deadlineMs: number): Promise<Index> {
    this.#assertRunning()
    this.#scheduleFlush()
    const index = this.#reads.wait(quorum, deadlineMs)
    if (this.#leaderSilentSinceMs === null) return index
    return index.catch((error: RaftError) => {
      if (error.code !== 'deadline' || this.#role.leaderId !== 0) throw error
      throw new RaftError('no-leader', 'the leader does not answer this node')
    })
  }

  async waitApplied(index: Index, deadlineMs: number): Promise<void> {
    this.#assertRunning()
    return this.#appliedWaiters.wait(index, deadlineMs)
  }

  setLeaderSilentSince(sinceMs: number | null): void {
    if (this.#state !== 'running' || sinceMs === this.#leaderSilentSinceMs) return
    this.#leaderSilentSinceMs = sinceMs
    this.#onRole(this.#coreRole)
    this.#scheduleFlush()
  }

  setServingCheck(canServe: () => boolean): void {
    this.#progress.servingCheck = canServe
  }

  status(): RaftStatus {
    const status = this.#mirror.status(this.#state === 'running')
    if (this.#leaderSilentSinceMs === null) return status
    const silentMs = this.#dependencies.clock.monotonicMs() - this.#leaderSilentSinceMs
    return statusWithoutSilentLeader(status, silentMs)
  }

  snapshotsUnderWay(): SnapshotsUnderWay {
    return this.#mirror.copy.snapshots
  }

  /** Cluster time in ms since 1970: the time a command proposed now would get if this node were leader. */
  entryTimeMs(): number {
    return this.#mirror.timeMs()
  }

  /** null on a node that does not lead. */
  clockReading(): ClockReading | null {
    return this.#mirror.clockReading()
  }

  roleStatus(): RoleStatus {
    return this.#role
  }

  get diskStalled(): boolean {
    return this.#mirror.copy.status.diskStalled
  }

  /** The confirmed index only rises, so an old copy of it can prolong a doubt but never hide one. */
  get isInDoubt(): boolean {
    return (this.#dependencies.stateMachine.failedIndex ?? 0) > this.#mirror.copy.confirmedIndex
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
    this.#replicator.tell('transferLeadership', target)
  }

  probeDisks(maxAgeMs: number): Promise<Index> {
    return this.#replicator.call('probeDisks', maxAgeMs)
  }

  sendApplication(to: NodeId, frame: Uint8Array): void {
    if (this.#state === 'running') this.#replicator.tell('sendFrame', to, ownBytes(frame))
  }

  /** This node was removed from the cluster and stays silent from now on. */
  retire(): void {
    this.#replicator.tell('retire')
  }

  /**
   * Called when the log has commands from a run of this node that its disk does not know of, so the disk was rolled
   * back. `start` is the number of that run. Applying ends at once, without waiting for the Raft thread, because a later
   * command of that run could be mistaken for a pending one.
   */
  readonly onForgottenStart = (start: number): void => {
    const forgot = { what: 'start', start } as const
    const { lastIndex, term } = this.status()
    this.#replicator.tell('progressLost', forgot)
    this.#withdraw({ type: 'forgot', forgot, lastIndex, term })
  }

  #served(): ToDriver {
    const { stateMachine, onApplication } = this.#dependencies
    return {
      entries: batch => this.#guard(() => this.#applyLoop.add(decodeBatch(batch))),
      status: copy => this.#onStatusCopy(copy),
      readState: readState =>
        this.#guard(() => {
          this.#reads.handleReadState(readState)
          this.#reads.flush()
        }),
      frame: (from, frame) => this.#guard(() => onApplication?.(from, frame)),
      snapshotInstalled: index =>
        this.#guard(() => {
          this.#onApplied(index)
          this.#progress.report()
        }),
      historyAt: index => {
        const hash = stateMachine.historyAt(index)
        return hash && ownBytes(hash)
      },
      withdrawn: conflict => this.#withdraw(conflict),
      failed: error => this.#fail(error),
    }
  }

  /** Runs work unless the driver has ended. An exception, as from a state machine that has failed, is fatal. */
  readonly #guard = (work: () => void): void => {
    if (this.#state !== 'running') return
    try {
      work()
    } catch (thrown) {
      const error = thrown instanceof Error ? thrown : new Error(String(thrown))
      logFatalError(this.#dependencies.log, error)
      this.#replicator.tell('halt')
      this.#fail(error)
    }
  }

  #assertRunning(): void {
    if (this.#state !== 'running') throw notRunning()
  }

  #onTick(): void {
    const nowMs = this.#dependencies.clock.monotonicMs()
    this.#progress.report()
    this.#reads.expire(nowMs)
    this.#reads.flush()
    this.#appliedWaiters.expire(nowMs)
  }

  #onSliceApplied(slice: readonly ApplyEntry[]): void {
    this.#progress.onSliceApplied(slice)
    this.#onApplied(slice.at(-1)?.index ?? 0)
  }

  #onApplied(index: Index): void {
    this.#stateAge.onApplied(index)
    this.#appliedWaiters.advance(index)
  }

  /** The readers of one turn of the event loop share a request. */
  #scheduleFlush(): void {
    if (this.#isFlushScheduled) return
    this.#isFlushScheduled = true
    this.#dependencies.clock.soon(() => {
      this.#isFlushScheduled = false
      this.#guard(() => {
        this.#reads.flush()
        this.#announce()
      })
    })
  }

  #onStatusCopy(copy: StatusCopy): void {
    this.#mirror.copy = copy
    this.#guard(() => {
      const { role, term, leaderId } = copy.status
      const known = this.#coreRole
      if (role !== known.role || term !== known.term || leaderId !== known.leaderId)
        this.#onRole({ role, term, leaderId })
      this.#announce()
      const nowMs = this.#dependencies.clock.monotonicMs()
      if (role === 'leader') this.#timeJumps.observe(this.entryTimeMs() - nowMs)
    })
  }

  #onRole(role: RoleStatus): void {
    const { leaderId, term } = this.#coreRole
    this.#coreRole = role
    this.#role = this.#leaderSilentSinceMs === null ? role : withoutSilentLeader(role)
    if (role.leaderId === leaderId && role.term === term) return
    if (role.leaderId !== 0) this.#dependencies.metrics.electionsTotal?.()
    this.#reads.leaderChanged(role.leaderId)
    this.#scheduleFlush()
  }

  /** Notifies the listeners. This node's own leadership is announced only once it can issue timestamps. */
  #announce(): void {
    if (this.#lastAnnouncedRole === this.#role) return
    if (this.#role.role === 'leader' && this.#mirror.copy.clockReading === null) return
    this.#lastAnnouncedRole = this.#role
    const { role, term, leaderId } = this.#role
    this.#dependencies.log.info({ role, term, leaderId }, 'role, term or leader changed')
    for (const listener of [...this.#listeners]) listener(this.#role)
  }

  #withdraw(conflict: HistoryConflict): void {
    if (this.#state !== 'running') return
    this.#end('this node no longer takes part in its cluster')
    this.#dependencies.onConflict(conflict)
  }

  #fail(error: Error): void {
    if (this.#hasFailed) return
    this.#hasFailed = true
    this.#end('this node stopped after a fatal error')
    this.#dependencies.onFatal(error)
  }

  /** Stops applying, and rejects all waiting callers. */
  #end(message: string): void {
    if (this.#state !== 'stopped') this.#state = 'ended'
    this.#ticker.stop()
    const reason = new RaftError('stopped', message)
    this.#reads.rejectAll(reason)
    this.#appliedWaiters.rejectAll(reason)
    const { role, term, leaderId } = this.#role
    if (role !== 'follower' || leaderId !== 0) this.#role = { role: 'follower', term, leaderId: 0 }
    this.#announce()
  }
}
