// A node's main loop. Each iteration ("turn") feeds received messages and clock ticks to the Raft core, and takes a
// batch of work (`Ready`) from it. The loop sends the batch's messages, writes its new entries to the log and passes
// its committed entries to the main thread, and tells the core when a write or an apply has finished.

import { assert } from '../lib/index.js'
import { EntryFeed } from './channel/entry-feed.js'
import type { Progress, ReplicatorStatus } from './channel/messages.js'
import { CommitNotice } from './commit-notice.js'
import { nextCompactionIndex } from './compaction.js'
import type {
  Index,
  Message,
  NodeId,
  RaftNode,
  Ready,
  SnapshotMark,
  Wanted,
  Write,
} from './core/index.js'
import type { CoreLoopDependencies, CoreLoopEvents } from './core-loop-ports.js'
import type { SeenConflicts } from './disk-rollback/history-watch.js'
import { DiskWatch } from './disk-watch.js'
import type { RaftDriverOptions } from './driver.js'
import { EarlyElections } from './early-elections.js'
import { EntryClock } from './entry-clock.js'
import { HealthNotices } from './health-notices.js'
import { LeaderContact } from './leader-contact.js'
import { LedgerClock } from './ledger-clock.js'
import { LogWriter } from './log-writer.js'
import { Outbox } from './outbox.js'
import type { ApplyEntry, TransportHandlers } from './ports.js'
import { SnapshotCoordinator } from './snapshots/snapshot-coordinator.js'
import type { SnapshotsUnderWay } from './snapshots/snapshot-traffic.js'
import { raftThreadStallLog } from './stall-log.js'
import { StatusBuilder } from './status-builder.js'
import { Ticker } from './ticker.js'

/** Maximum batches of work (`Ready`) taken from the core per turn; the rest wait for the next turn. */
const READY_ROUNDS_MAX = 8

export class CoreLoop {
  readonly #options: RaftDriverOptions
  readonly #dependencies: CoreLoopDependencies
  readonly #events: CoreLoopEvents
  readonly #core: RaftNode
  readonly #ticker: Ticker
  readonly #outbox: Outbox
  readonly #commitNotice: CommitNotice
  readonly #diskWatch: DiskWatch
  readonly #logWriter: LogWriter
  readonly #entryFeed: EntryFeed
  readonly #entryClock: EntryClock
  /** Issues the timestamps of log entries. */
  readonly ledgerClock: LedgerClock
  readonly #earlyElections: EarlyElections
  readonly contact = new LeaderContact()
  readonly notices: HealthNotices
  readonly #statusBuilder: StatusBuilder
  /** null when snapshots are not sent. */
  readonly #snapshots: SnapshotCoordinator | null

  #running = false
  #failed = false
  #isTurnScheduled = false
  #inbox: { readonly from: NodeId; readonly messages: readonly Message[] }[] = []
  #ticksDue = 0
  #compactionDue = false

  constructor(
    options: RaftDriverOptions,
    dependencies: CoreLoopDependencies,
    events: CoreLoopEvents,
  ) {
    const { core, logStore, transport, state, clock, random, log, metrics } = dependencies
    const { nodeId, tickMs, heartbeatMs } = options
    this.#options = options
    this.#dependencies = dependencies
    this.#events = events
    this.#core = core
    const guard = (work: () => void) => void this.guard(work)
    const onTicks = (count: number) => this.#onTicks(count)
    const onStall = dependencies.sharesMainThread ? () => {} : raftThreadStallLog(dependencies)
    this.#ticker = new Ticker(options, { clock, onTicks, onStall })
    const wallMs = () => clock.wallMs()
    this.#outbox = new Outbox({ transport, wallMs, compactable: () => this.#replicatedToAll() })
    this.#commitNotice = new CommitNotice({ core, clock, guard, onDue: () => this.schedule() })
    const onError = (error: Error) => this.#fail(error)
    const onChange = () => guard(() => this.#updateCandidacy())
    this.#diskWatch = new DiskWatch(options, { log, metrics, onChange })
    this.#logWriter = new LogWriter({ logStore, clock, metrics, watch: this.#diskWatch, onError })
    this.#entryFeed = new EntryFeed({
      core,
      send: events.onCommitted,
      onEntry: entry => this.#onEntry(entry),
    })
    this.#entryClock = new EntryClock(nodeId, clock)
    const entryClock = this.#entryClock
    const electionMs = core.options.electionTicks * tickMs
    this.ledgerClock = new LedgerClock({ core, clock, entryClock, state, electionMs })
    const onCampaign = () => this.schedule()
    this.#earlyElections = new EarlyElections(
      { heartbeatMs },
      { core, clock, random, guard, onCampaign },
    )
    this.#snapshots = this.#createSnapshotCoordinator()
    this.notices = new HealthNotices(transport)
    core.setCannotServe(peerId => this.notices.faultsOf(peerId).cannotServe)
    const { notices, contact, ledgerClock } = this
    const sources = { clock, notices, contact, entryClock, ledgerClock }
    this.#statusBuilder = new StatusBuilder(options, { ...sources, diskWatch: this.#diskWatch })
  }

  #createSnapshotCoordinator(): SnapshotCoordinator | null {
    const { snapshots } = this.#dependencies
    if (snapshots === undefined) return null
    return new SnapshotCoordinator(this.#options, {
      ...this.#dependencies,
      ...snapshots,
      logWriter: this.#logWriter,
      guard: work => this.guard(work),
      schedule: () => this.schedule(),
      isIdle: () => this.#entryFeed.idle,
      onInstalled: (write, mark) => this.#onSnapshotInstalled(write, mark),
      onOffered: message =>
        this.contact.recordMessage(message, this.#dependencies.clock.monotonicMs()),
    })
  }

  get running(): boolean {
    return this.#running
  }

  get failed(): boolean {
    return this.#failed
  }

  start(): void {
    this.#running = true
    this.#ticker.start()
    this.guard(() => this.#earlyElections.campaignIfAlone())
    this.schedule()
  }

  /** Stops all sending and applying. Resolves when the current log store call has finished. */
  end(): Promise<void> {
    this.#running = false
    this.#ticker.stop()
    this.#commitNotice.cancel()
    this.#earlyElections.stop()
    this.#inbox = []
    this.#outbox.close()
    this.#snapshots?.close()
    return this.#logWriter.settled()
  }

  /**
   * Wraps every change to the core, so that a failed assertion is fatal.
   * @returns undefined if the loop has stopped or failed
   */
  guard<T>(work: () => T): T | undefined {
    if (!this.#running) return undefined
    try {
      return work()
    } catch (error) {
      this.#fail(error instanceof Error ? error : new Error(String(error)))
      return undefined
    }
  }

  /** Schedules a turn to run after messages that have already arrived are queued. */
  schedule(): void {
    if (this.#isTurnScheduled || !this.#running) return
    this.#isTurnScheduled = true
    this.#dependencies.clock.soon(() => {
      this.#isTurnScheduled = false
      this.guard(() => this.#turn())
    })
  }

  onProgress({ acknowledged, canServe }: Progress): void {
    this.notices.canServe = canServe
    this.guard(() => {
      const wasIdle = this.#entryFeed.idle
      this.#entryFeed.acknowledge(acknowledged)
      if (!wasIdle) this.schedule()
    })
  }

  /** Whether the main thread is so far behind that the log must not grow. */
  get isBacklogFull(): boolean {
    return this.#entryFeed.unappliedBytes >= this.#options.unappliedBytesMax
  }

  get diskStalled(): boolean {
    return this.#diskWatch.stalled
  }

  snapshotsUnderWay(): SnapshotsUnderWay {
    return this.#snapshots?.underWay() ?? { sending: [], receiving: null }
  }

  status(conflicts: SeenConflicts | undefined): ReplicatorStatus {
    return this.#statusBuilder.build(this.#core.status(), this.#running, conflicts)
  }

  onMessages(from: NodeId, messages: readonly Message[]): void {
    if (!this.#running) return
    this.#inbox.push({ from, messages })
    this.schedule()
  }

  readonly onPeer: TransportHandlers['onPeer'] = (nodeId, state) => {
    if (state === 'connected') this.#earlyElections.peerConnected(nodeId)
    else {
      this.guard(() => {
        this.#earlyElections.peerDisconnected(nodeId)
        this.#core.peerUnreachable(nodeId)
        this.#snapshots?.peerLost(nodeId)
      })
      this.schedule()
    }
  }

  #onTicks(count: number): void {
    this.#ticksDue += count
    this.#compactionDue = true
    this.schedule()
  }

  #turn(): void {
    this.#updateCandidacy()
    for (const { from, messages } of this.#inbox.splice(0))
      for (const message of messages) if (message.from === from) this.#receive(message)
    this.#advanceTime()
    this.ledgerClock.syncWithLog() // A follower syncs to the leader's timestamps; a new leader starts issuing them.
    this.#events.onTurn()
    for (let round = 0; round < READY_ROUNDS_MAX && this.#running; round++) {
      this.#snapshots?.startPendingInstall()
      this.#compactIfWorthwhile()
      if (!this.#core.hasReady(this.#wanted)) break
      this.#handleReady(this.#core.ready(this.#wanted))
    }
    this.#outbox.send()
    if (this.#core.hasReady(this.#wanted)) this.schedule()
    if (this.#running) this.#commitNotice.update()
    this.#events.onTurnEnd()
  }

  get #wanted(): Wanted {
    return { write: !this.#logWriter.busy, apply: true }
  }

  /**
   * The core does not campaign while it believes that its disk is stalled, and a stalled main thread calls for the same.
   * A leader is not told of that, because `StallWatch` chooses its successor by other evidence than the disks.
   */
  #updateCandidacy(): void {
    const mustNotCampaign = this.#events.isMainThreadStalled() && this.#core.role !== 'leader'
    this.#core.setDiskStalled(this.#diskWatch.stalled || mustNotCampaign)
  }

  #receive(message: Message): void {
    if (message.type === 'snapshot') {
      // A snapshot message is valid only on a stream, together with its data.
      const fields = { from: message.from, index: message.snapshot.index }
      this.#dependencies.log.warn(fields, 'a snapshot was announced without its bytes')
      return
    }
    // To the leader, this looks like a lost message. It sends the entries again, or later a snapshot.
    const isRefused = message.type === 'append' && message.entries.length > 0 && this.isBacklogFull
    if (!isRefused) this.#core.step(message)
    this.contact.recordMessage(message, this.#dependencies.clock.monotonicMs())
    if (message.type === 'heartbeat-response' || message.type === 'vote-response')
      this.#entryClock.recordPeerClock(message.from, message.clockMs)
  }

  #advanceTime(): void {
    if (this.#ticksDue === 0) return
    for (; this.#ticksDue > 0; this.#ticksDue--) {
      this.#diskWatch.tick()
      this.#events.onTick()
      this.#core.tick()
    }
    // At startup, a committed but unapplied membership may have prevented an election.
    this.#earlyElections.campaignIfAlone()
    const { role, leaderId, term, commit, quorumSilentTicks } = this.#core.status()
    this.ledgerClock.tick({ term, commit, quorumSilentTicks, leaderHeardMs: this.contact.heardMs })
    const nowMs = this.#dependencies.clock.monotonicMs()
    const faults = {
      isDiskStuck: this.#diskWatch.stuck,
      isStalled: this.#events.isMainThreadStalled(),
    }
    this.notices.onTime(nowMs, faults, role === 'leader' ? 0 : leaderId)
    this.#events.onTime(nowMs)
  }

  /** Sends before writing locally, so that leader and followers write in parallel (Ongaro's thesis, 10.2.1). */
  #handleReady(ready: Ready): void {
    // `sendSnapshotMessages` starts a transfer for each snapshot message, and returns the other messages.
    this.#outbox.add(this.#snapshots?.sendSnapshotMessages(ready.messages) ?? ready.messages)
    this.#outbox.send()
    if (ready.status !== null) {
      if (ready.status.role !== 'leader') this.#snapshots?.abortSends()
      this.#events.onRole()
    }
    if (ready.write !== null) this.#write(ready.write)
    for (const readState of ready.readStates) this.#events.onReadState(readState)
    if (ready.committed.length > 0) this.#entryFeed.add(ready.committed)
  }

  #write(write: Write): void {
    if (write.snapshot !== null) {
      assert(this.#snapshots !== null, 'a snapshot is installed only where one can be received')
      this.#snapshots.install(write)
      return
    }
    if (write.entries.length === 0 && !write.mustSync) this.#onWritePersisted(write)
    else this.#logWriter.write(write, () => this.guard(() => this.#onWritePersisted(write)))
  }

  #onWritePersisted(write: Write): void {
    this.#core.persisted(write)
    this.#outbox.add(write.messages)
    this.schedule()
  }

  #onEntry(entry: ApplyEntry): void {
    if (entry.membership !== null) this.#entryClock.retain(entry.membership)
    this.#events.onEntry(entry)
  }

  /**
   * Runs at most once per tick, and never during a write. `held` is the highest index that followers no longer need.
   */
  #compactIfWorthwhile(): void {
    if (!this.#compactionDue || this.#logWriter.busy) return
    this.#compactionDue = false
    const { firstIndex, applied } = this.#core.status()
    const durable = this.#dependencies.state().durableIndex
    const held =
      this.#snapshots === null ? this.#replicatedToAll() : this.#snapshots.compactionLimit()
    const bytes = this.#core.logBytes
    const cut = nextCompactionIndex({ firstIndex, applied, durable, held, bytes }, this.#options)
    if (cut === null) return
    this.#logWriter.compact(this.#core.compact(cut), () => this.schedule())
    this.#dependencies.log.debug({ cut }, 'the log was compacted')
  }

  #onSnapshotInstalled(write: Write, mark: SnapshotMark): void {
    this.#onWritePersisted(write)
    this.#entryClock.retain(mark.membership)
    this.#events.onInstalled(mark.index)
  }

  /** The last index that every member has. The leader computes it; followers learn it from heartbeats. */
  #replicatedToAll(): Index {
    const { role, term, leaderId, progress } = this.#core.status()
    if (role !== 'leader') return this.contact.compactable(leaderId, term)
    return progress.reduce((least, { match }) => Math.min(least, match), Number.MAX_SAFE_INTEGER)
  }

  #fail(error: Error): void {
    if (this.#failed) return
    this.#failed = true
    void this.end()
    this.#events.onFailed(error)
  }
}
