// The half of Raft that runs in the Raft thread. It elects leaders, stores and replicates entries and accepts commands
// without waiting for the main thread, of whose state it has only a copy.
//
// A "turn" is one iteration of the main loop. The loop's `guard` runs a function on the Raft core and treats an
// exception as fatal; it returns undefined if the loop is not running.
import { assert } from '../lib/index.js'
import { type Channel, ownBytes, type Remote } from './channel/channel.js'
import type { Progress, StateCopy, StatusCopy, ToDriver, ToReplicator } from './channel/messages.js'
import type { MembershipChange, NodeId } from './core/index.js'
import { CoreLoop } from './core-loop.js'
import type { CoreLoopDependencies } from './core-loop-ports.js'
import type { HistoryConflict } from './disk-rollback/conflict.js'
import { HistoryWatch } from './disk-rollback/history-watch.js'
import { logFatalError, notRunning, type RaftDriverOptions } from './driver.js'
import { changeRefused, PendingChanges } from './pending-changes.js'
import type { TransportHandlers } from './ports.js'
import type { SnapshotPorts } from './snapshots/snapshot-traffic.js'
import { StallWatch } from './stall-watch.js'

/** The replicator sets the transport's handlers; the caller starts the transport, sets its peers and closes it. */
export type ReplicatorDependencies = Omit<CoreLoopDependencies, 'state' | 'snapshots'> & {
  readonly channel: Channel
  /** The state from which the core was started. */
  readonly state: StateCopy
  /** If omitted, no snapshots are sent and only entries that every member has are compacted. */
  readonly snapshots?: Omit<SnapshotPorts, 'isNonVoter'>
  /**
   * Is offered each message that is not for Raft itself, such as forwarded commands.
   * @returns false to pass it to the main thread
   */
  readonly onFrame?: (from: NodeId, frame: Uint8Array) => boolean
}

/** A leadership transfer relies on the target's speed at storing an entry that is at most this old. */
const TRANSFER_PROBE_AGE_MS = 1_000
/** How much is sent unasked between two reports of the main thread, so that the channel cannot grow during a stall. */
const UNASKED_BYTES_MAX = 16 << 20
/** About what a message occupies in the channel, besides its payload. */
const MESSAGE_BYTES = 1_024

export class Replicator {
  readonly #options: RaftDriverOptions
  readonly #dependencies: ReplicatorDependencies
  readonly #driver: Remote<ToDriver>
  readonly #loop: CoreLoop
  readonly #history: HistoryWatch
  readonly #stallWatch: StallWatch
  readonly #changes = new PendingChanges()
  #main: Pick<Progress, 'state' | 'nonVoterIds'>
  #unaskedBytes = 0
  /** The facts of the last copy of the status that the main thread must learn at once when they change. */
  #published = { canStamp: false, diskStalled: false }

  constructor(options: RaftDriverOptions, dependencies: ReplicatorDependencies) {
    const { core, channel, transport, state } = dependencies
    assert(options.nodeId === core.options.nodeId, 'driver and core are the same node')
    assert(
      options.stallTicksMax < core.options.electionTicks,
      'the ticks after a stall are fewer than an election timeout, or a pause would start an election',
    )
    this.#options = options
    this.#dependencies = dependencies
    this.#driver = channel.remote<ToDriver>()
    this.#main = { state, nonVoterIds: [] }
    this.#loop = this.#createLoop()
    this.#history = new HistoryWatch({
      ...dependencies,
      state: () => this.#main.state,
      historyAt: index => this.#driver.call('historyAt', index),
      commitHeardFrom: (nodeId, term) => this.#loop.contact.commitOf(nodeId, term),
      guard: work => void this.#loop.guard(work),
      onConflict: conflict => this.#withdraw(conflict),
    })
    this.#stallWatch = new StallWatch(options, {
      ...dependencies,
      appendEmptyEntry: () => this.#appendEmptyEntry(),
      appliedBy: nodeId => this.#history.appliedBy(nodeId),
      requestReports: () => this.#history.requestReports(),
      hasFault: nodeId => Object.values(this.#loop.notices.faultsOf(nodeId)).includes(true),
    })
    transport.handlers = this.#transportHandlers()
    channel.serve<ToReplicator>(this.#served())
  }

  /**
   * Appends the command on the leader. 'accepted' does not mean committed, since a new leader may overwrite it. The
   * command's sender watches for it to be applied, and sends it again if needed.
   * @param awaitedBy the only node that waits for the command. The others may learn a little later that it is
   * committed. If omitted, all nodes are told at once.
   */
  propose(command: Uint8Array, awaitedBy?: NodeId): 'accepted' | 'not-leader' | 'overloaded' {
    const { core } = this.#dependencies
    const { ledgerClock } = this.#loop
    const result = this.#loop.guard(() => {
      // Only a leader can give an entry its timestamp ("stamp").
      if (!ledgerClock.canStamp) return 'not-leader'
      if (this.#loop.isBacklogFull) return 'overloaded'
      return core.propose([command], ledgerClock.stampMs(), awaitedBy)
    })
    this.#loop.schedule()
    return result ?? 'not-leader'
  }

  /** Sends a non-Raft message to a peer, or to this node's main thread. It may be lost. */
  sendApplication(to: NodeId, frame: Uint8Array): void {
    if (!this.#loop.running) return
    if (to === this.#options.nodeId) this.#passToMainThread(to, frame)
    else this.#dependencies.transport.sendApplication(to, frame)
  }

  statusCopy(): StatusCopy {
    const { clock } = this.#dependencies
    const { ledgerClock } = this.#loop
    const addedMs = this.#main.state.time?.addedMs ?? 0
    return {
      atMs: clock.monotonicMs(),
      atWallMs: clock.wallMs(),
      status: this.#loop.status(this.#history.knownConflicts),
      stampMs: ledgerClock.timeMs() - addedMs,
      addedMs,
      clockReading: ledgerClock.reading(),
      confirmedIndex: this.#history.confirmedIndex,
      snapshots: this.#loop.snapshotsUnderWay(),
    }
  }

  /** Sends the main thread a new copy of the status. */
  publishStatus(): void {
    const copy = this.statusCopy()
    this.#published = { canStamp: copy.clockReading !== null, diskStalled: copy.status.diskStalled }
    this.#driver.tell('status', copy)
  }

  #createLoop(): CoreLoop {
    const { snapshots, ...dependencies } = this.#dependencies
    const { core } = dependencies
    const isNonVoter = (nodeId: NodeId): boolean => this.#main.nonVoterIds.includes(nodeId)
    return new CoreLoop(
      this.#options,
      {
        ...dependencies,
        state: () => this.#main.state,
        ...(snapshots && { snapshots: { ...snapshots, isNonVoter } }),
      },
      {
        onTurn: () => {
          // Set when a leader has sent an entry that differs from one that is committed here.
          if (core.contradictedAt !== null) this.#history.contradictedBy(core.status().leaderId)
        },
        onTick: () => this.#stallWatch.tick(),
        isMainThreadStalled: () => this.#stallWatch.stalled,
        onTime: nowMs => {
          this.#history.onTime(nowMs)
          this.#changes.expire(nowMs)
        },
        onRole: () => this.#publishUnasked(),
        onReadState: readState => this.#driver.tell('readState', readState),
        onCommitted: batch => this.#driver.tell('entries', batch),
        onEntry: entry => this.#changes.applied(entry),
        onInstalled: index => this.#driver.tell('snapshotInstalled', index),
        onTurnEnd: () => this.#publishUrgentChange(),
        onFailed: error => this.#fail(error),
      },
    )
  }

  #served(): ToReplicator {
    const { core } = this.#dependencies
    const loop = this.#loop
    const inTurn = (work: () => void): void => {
      loop.guard(work)
      loop.schedule()
    }
    return {
      start: () => loop.start(),
      progress: progress => this.#onProgress(progress),
      sendFrame: (to, frame) => {
        if (to === this.#options.nodeId) loop.guard(() => this.#onFrame(to, frame))
        else this.sendApplication(to, frame)
      },
      requestReadIndex: (context, quorum) => inTurn(() => core.readIndex(context, quorum)),
      changeMembership: (change, deadlineMs) => this.#changeMembership(change, deadlineMs),
      transferLeadership: target => {
        this.#probeDisks(TRANSFER_PROBE_AGE_MS)
        inTurn(() => core.transferLeadership(target))
        this.publishStatus()
      },
      probeDisks: maxAgeMs => {
        this.#probeDisks(maxAgeMs)
        this.publishStatus()
        return core.lastEntry.index
      },
      retire: () => loop.guard(() => core.retire()),
      progressLost: forgot => this.#history.onProgressLost(forgot),
      halt: () => void this.#end(),
      stop: () => this.#stop(),
    }
  }

  #transportHandlers(): TransportHandlers {
    const { core, clock } = this.#dependencies
    const loop = this.#loop
    return {
      onMessages: (from, messages) =>
        loop.guard(() => {
          if (this.#history.admits(from, messages)) loop.onMessages(from, messages)
        }),
      onApplication: (from, frame) =>
        loop.guard(() => {
          if (this.#history.onFrame(from, frame)) return
          if (!loop.notices.onFrame(from, frame, clock.monotonicMs())) this.#onFrame(from, frame)
        }),
      onReceiving: from => {
        loop.guard(() => {
          if (this.#history.admits(from, [])) core.receiving(from)
        })
        loop.schedule()
      },
      // A node that has withdrawn still tells each peer why.
      onPeer: (nodeId, state) => {
        this.#history.onPeer(nodeId, state)
        loop.onPeer(nodeId, state)
      },
    }
  }

  #onFrame(from: NodeId, frame: Uint8Array): void {
    if (this.#dependencies.onFrame?.(from, frame) !== true) this.#passToMainThread(from, frame)
  }

  /** Frames may be lost. The sender of one that waited for a stalled thread would have given up by then. */
  #passToMainThread(from: NodeId, frame: Uint8Array): void {
    if (this.#stallWatch.stalled || !this.#maySendUnasked(frame.byteLength)) return
    this.#driver.tell('frame', from, ownBytes(frame))
  }

  #maySendUnasked(payloadBytes: number): boolean {
    if (this.#unaskedBytes >= UNASKED_BYTES_MAX) return false
    this.#unaskedBytes += MESSAGE_BYTES + payloadBytes
    return true
  }

  #onProgress(progress: Progress): void {
    this.#main = progress
    this.#unaskedBytes = 0
    this.#stallWatch.onProgress()
    this.#loop.onProgress(progress)
    this.publishStatus()
  }

  #publishUrgentChange(): void {
    const { canStamp, diskStalled } = this.#published
    const loop = this.#loop
    if (canStamp !== loop.ledgerClock.isLeading || diskStalled !== loop.diskStalled)
      this.#publishUnasked()
  }

  /** What is left out here reaches the main thread in the answer to its next report. */
  #publishUnasked(): void {
    if (this.#maySendUnasked(0)) this.publishStatus()
  }

  async #changeMembership(change: MembershipChange, deadlineMs: number): Promise<void> {
    const { core } = this.#dependencies
    const result = this.#loop.guard(() =>
      core.proposeChange(change, this.#loop.ledgerClock.stampMs()),
    )
    this.#loop.schedule()
    if (result === undefined) throw notRunning()
    if (result !== 'accepted') throw changeRefused(result, core.status().leaderId)
    return this.#changes.wait(core.lastEntry, deadlineMs)
  }

  #probeDisks(maxAgeMs: number): void {
    const { core } = this.#dependencies
    this.#loop.guard(() => {
      const isDue = core.lastEntryTicks * this.#options.tickMs >= maxAgeMs
      if (this.#loop.ledgerClock.canStamp && isDue) this.#appendEmptyEntry()
    })
    this.#loop.schedule()
  }

  /** A leader that cannot issue timestamps yet repeats the last one, as the entry of an election does. */
  #appendEmptyEntry(): void {
    const { core } = this.#dependencies
    const { ledgerClock } = this.#loop
    core.appendEmptyEntry(ledgerClock.canStamp ? ledgerClock.stampMs() : core.lastEntry.timeMs)
  }

  async #stop(): Promise<void> {
    await this.#end()
    // A store that failed may fail again as it closes; that was reported already.
    await this.#dependencies.logStore.close().catch(error => {
      if (!this.#loop.failed) throw error
    })
  }

  /** Resolves when the current log store call has finished. */
  #end(): Promise<void> {
    this.#history.close()
    this.#changes.rejectAll(notRunning())
    return this.#loop.end()
  }

  /** Stops voting and responding after a history conflict. The node's data is left untouched. */
  #withdraw(conflict: HistoryConflict): void {
    if (!this.#loop.running) return
    void this.#loop.end()
    this.#changes.rejectAll(notRunning())
    this.publishStatus()
    this.#driver.tell('withdrawn', conflict)
  }

  #fail(error: Error): void {
    logFatalError(this.#dependencies.log, error)
    void this.#end()
    this.#driver.tell('failed', error)
  }
}
