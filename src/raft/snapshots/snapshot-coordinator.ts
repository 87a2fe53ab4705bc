// The core loop's interface to snapshots: sends those the core asks for, installs incoming ones, and reports how much
// of the log followers still need.

import { capForLargeLog } from '../compaction.js'
import type {
  Index,
  Message,
  NodeId,
  RaftNode,
  SnapshotMark,
  SnapshotMessage,
  Write,
} from '../core/index.js'
import type { LogWriter } from '../log-writer.js'
import type { RaftMetrics } from '../metrics.js'
import type { Clock, Log } from '../ports.js'
import { CatchUpTracker, type LogHold } from './catch-up-tracker.js'
import { NON_VOTER_LOG_SHARE } from './limits.js'
import { SnapshotInstaller } from './snapshot-installer.js'
import { type SnapshotPorts, type SnapshotsUnderWay, SnapshotTraffic } from './snapshot-traffic.js'

export type SnapshotCoordinatorOptions = {
  readonly nodeId: NodeId
  /** A follower within this many entries of the applied index counts as caught up. */
  readonly tailEntries: number
  readonly logBytesMax: number
}

export type SnapshotCoordinatorDependencies = SnapshotPorts & {
  readonly core: RaftNode
  readonly logWriter: LogWriter
  readonly clock: Clock
  readonly log: Log
  readonly metrics: RaftMetrics
  /** Runs work unless the node has stopped; a throw is fatal. */
  readonly guard: <T>(work: () => T) => T | undefined
  /** Schedules a turn of the core loop. */
  readonly schedule: () => void
  /** Whether the main thread has applied all committed entries. */
  readonly isIdle: () => boolean
  readonly onInstalled: (write: Write, mark: SnapshotMark) => void
  /** Called when a peer offers this node a snapshot. */
  readonly onOffered: (message: SnapshotMessage) => void
}

const LOG_TOO_LARGE = 'the log has grown too large to wait for the transfer'

export class SnapshotCoordinator {
  readonly #options: SnapshotCoordinatorOptions
  readonly #dependencies: SnapshotCoordinatorDependencies
  readonly #traffic: SnapshotTraffic
  readonly #installs: SnapshotInstaller
  readonly #catchingUp: CatchUpTracker

  constructor(options: SnapshotCoordinatorOptions, dependencies: SnapshotCoordinatorDependencies) {
    const { core } = dependencies
    this.#options = options
    this.#dependencies = dependencies
    this.#catchingUp = new CatchUpTracker(dependencies.clock, this.#isNonVoter)
    this.#installs = new SnapshotInstaller({
      ...dependencies,
      applied: () => core.status().applied,
      onInstalled: (write, mark) => this.#installed(write, mark),
    })
    this.#traffic = new SnapshotTraffic({
      ...dependencies,
      nodeId: options.nodeId,
      isNonVoter: this.#isNonVoter,
      isNeeded: message => {
        dependencies.onOffered(message)
        return core.needsSnapshot(message.snapshot)
      },
      deliver: message => this.#installs.deliver(message),
      onReported: (to, result) => this.#onTransferEnded(to, result),
    })
  }

  /** Starts a transfer for each snapshot message, and returns the other messages. */
  sendSnapshotMessages(messages: readonly Message[]): readonly Message[] {
    if (messages.every(({ type }) => type !== 'snapshot')) return messages
    const { firstIndex } = this.#dependencies.core.status()
    return messages.filter(message => {
      if (message.type !== 'snapshot') return true
      this.#traffic.send(message, firstIndex - 1)
      return false
    })
  }

  underWay(): SnapshotsUnderWay {
    return this.#traffic.underWay()
  }

  /** Installs the snapshot in `write` once no other write or apply is in progress. */
  install(write: Write): void {
    this.#installs.take(write)
  }

  /** Starts a waiting install, if it can run now. Called whenever an apply or a write has ended. */
  startPendingInstall(): void {
    this.#installs.startPendingInstall()
  }

  /**
   * How far the log can be compacted without stranding a follower that is catching up; null if there is no limit. If
   * the log grows too large, the limit is dropped and those followers start over. Because this is called regularly,
   * it also releases the kept snapshots that an earlier compaction has made useless.
   */
  compactionLimit(): Index | null {
    const { core } = this.#dependencies
    const { firstIndex, applied, progress } = core.status()
    this.#traffic.logCompactedTo(firstIndex - 1)
    const log = { firstIndex, applied, bytes: core.logBytes }
    const tailStart = applied - capForLargeLog(this.#options.tailEntries, log)
    const holds = [
      ...this.#catchingUp.holds(progress, tailStart),
      ...this.#traffic.indexesBeingSent(),
    ]
    const released = this.#releaseNonVoters(holds, tailStart)
    const indexes = holds.filter(hold => !released.includes(hold)).map(({ index }) => index)
    if (indexes.length === 0) return null
    if (log.bytes <= this.#options.logBytesMax) return Math.min(...indexes)
    this.#traffic.stopAll(LOG_TOO_LARGE)
    this.#catchingUp.clear()
    return null
  }

  /** Once the log exceeds the non-voters' share, gives up on those that keep it from being compacted, and returns them. */
  #releaseNonVoters(holds: readonly LogHold[], tailStart: Index): readonly LogHold[] {
    if (this.#dependencies.core.logBytes <= NON_VOTER_LOG_SHARE * this.#options.logBytesMax)
      return []
    const voterHolds = holds.filter(({ nodeId }) => !this.#isNonVoter(nodeId))
    const keptAnyway = Math.min(tailStart, ...voterHolds.map(({ index }) => index))
    const released = holds.filter(({ index }) => index < keptAnyway)
    for (const { nodeId } of released) {
      this.#traffic.stop(nodeId, LOG_TOO_LARGE)
      this.#catchingUp.delete(nodeId)
    }
    return released
  }

  /** A node whose demotion is still pending counts as a voter, because the quorum may need it. */
  readonly #isNonVoter = (nodeId: NodeId): boolean => {
    const { core, isNonVoter } = this.#dependencies
    return core.membership.learners.includes(nodeId) && isNonVoter?.(nodeId) === true
  }

  peerLost(nodeId: NodeId): void {
    this.#traffic.peerLost(nodeId)
  }

  /** Called when this node is no longer leader. */
  abortSends(): void {
    this.#traffic.stopAll('this node is no longer the leader')
    this.#catchingUp.clear()
  }

  close(): void {
    this.#traffic.close()
    this.#installs.end()
  }

  #onTransferEnded(to: NodeId, result: 'sent' | 'failed'): void {
    const { core, guard, schedule } = this.#dependencies
    if (result === 'sent') this.#catchingUp.add(to)
    guard(() => core.snapshotReported(to, result))
    schedule()
  }

  #installed(write: Write, mark: SnapshotMark): void {
    const { log, metrics, onInstalled } = this.#dependencies
    onInstalled(write, mark)
    metrics.snapshotsInstalledTotal?.()
    log.info({ index: mark.index, term: mark.term }, 'snapshot installed')
  }
}
