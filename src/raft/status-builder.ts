// Assembles a node's Raft status from the core's status and the driver's measurements.
import type { ReplicatorStatus } from './channel/messages.js'
import type { PeerProgress, RaftNodeStatus } from './core/index.js'
import type { SeenConflicts } from './disk-rollback/history-watch.js'
import type { DiskWatch } from './disk-watch.js'
import type { MemberProgress, RaftDriverOptions } from './driver.js'
import type { EntryClock } from './entry-clock.js'
import type { HealthNotices } from './health-notices.js'
import type { LeaderContact } from './leader-contact.js'
import type { LedgerClock } from './ledger-clock.js'
import type { Clock } from './ports.js'

export type StatusSources = {
  readonly clock: Clock
  readonly diskWatch: DiskWatch
  readonly notices: HealthNotices
  readonly contact: LeaderContact
  readonly entryClock: EntryClock
  readonly ledgerClock: LedgerClock
}

export class StatusBuilder {
  readonly #options: Pick<RaftDriverOptions, 'nodeId' | 'tickMs'>
  readonly #sources: StatusSources

  constructor(options: Pick<RaftDriverOptions, 'nodeId' | 'tickMs'>, sources: StatusSources) {
    this.#options = options
    this.#sources = sources
  }

  build(
    core: RaftNodeStatus,
    isRunning: boolean,
    conflicts: SeenConflicts | undefined,
  ): ReplicatorStatus {
    const { clock, diskWatch, contact, entryClock, ledgerClock } = this.#sources
    const nowMs = clock.monotonicMs()
    // A stopped loop reports no leader, whatever the core's last state was.
    const role = isRunning ? core.role : 'follower'
    const isLeader = role === 'leader'
    return {
      ...core,
      role,
      leaderId: isRunning ? core.leaderId : 0,
      progress: core.progress.map(peer => this.#progressOf(peer)),
      diskWaitMs: diskWatch.waitMs,
      diskStalled: diskWatch.stalled,
      diskHung: diskWatch.hung,
      diskSlow: diskWatch.slow,
      fsyncMs: diskWatch.fsyncMs,
      leaderHeardMs: isLeader
        ? core.quorumSilentTicks * this.#options.tickMs
        : contact.ageMs(nowMs),
      leaderCommit: isLeader ? core.commit : contact.commit,
      clockSkewMs: isLeader ? entryClock.skewMs(core.membership) : undefined,
      clocksAheadMs: isLeader ? (ledgerClock.reading()?.differenceMs ?? null) : undefined,
      conflicts,
    }
  }

  #progressOf(peer: PeerProgress): MemberProgress {
    const { nodeId: self, tickMs } = this.#options
    const { notices } = this.#sources
    const faults = peer.nodeId === self ? notices.ownFaults : notices.faultsOf(peer.nodeId)
    return {
      nodeId: peer.nodeId,
      state: peer.state,
      match: peer.match,
      next: peer.next,
      learner: peer.learner,
      active: peer.active,
      inflightMessages: peer.inflightMessages,
      inflightBytes: peer.inflightBytes,
      waitMs: Math.round(peer.waitTicks * tickMs),
      writeMs: Math.round(peer.writeTicks * tickMs),
      ...faults,
    }
  }
}
