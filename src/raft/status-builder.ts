// Assembles a node's Raft status from the core's status and the driver's measurements.
import type { PeerProgress, RaftNodeStatus } from './core/index.js'
import type { SeenConflicts } from './disk-rollback/history-watch.js'
import type { DiskWatch } from './disk-watch.js'
import type { MemberProgress, RaftDriverOptions, RaftStatus } from './driver.js'
import type { EntryClock } from './entry-clock.js'
import type { HealthNotices } from './health-notices.js'
import type { LeaderContact } from './leader-contact.js'
import type { LedgerClock } from './ledger-clock.js'
import type { Clock } from './ports.js'
import type { StateAge } from './state-age.js'

export type StatusSources = {
  readonly clock: Clock
  readonly diskWatch: DiskWatch
  readonly notices: HealthNotices
  readonly contact: LeaderContact
  readonly stateAge: StateAge
  readonly entryClock: EntryClock
  readonly ledgerClock: LedgerClock
}

export class StatusBuilder {
  readonly #options: Pick<RaftDriverOptions, 'nodeId' | 'tickMs'>
  readonly #sources: StatusSources
  /** The progress is converted once for each status of the core, which changes at least with every tick. */
  #converted: { readonly of: RaftNodeStatus; readonly progress: readonly MemberProgress[] } | null =
    null

  constructor(options: Pick<RaftDriverOptions, 'nodeId' | 'tickMs'>, sources: StatusSources) {
    this.#options = options
    this.#sources = sources
  }

  /** Written field by field, which is faster than copying with `...`, because this is called often. */
  build(
    core: RaftNodeStatus,
    isRunning: boolean,
    conflicts: SeenConflicts | undefined,
  ): RaftStatus {
    const { clock, diskWatch, contact, stateAge, entryClock, ledgerClock } = this.#sources
    const nowMs = clock.monotonicMs()
    // A stopped loop reports no leader, whatever the core's last state was.
    const role = isRunning ? core.role : 'follower'
    const isLeader = role === 'leader'
    if (this.#converted?.of !== core)
      this.#converted = { of: core, progress: core.progress.map(peer => this.#progressOf(peer)) }
    return {
      nodeId: core.nodeId,
      role,
      term: core.term,
      vote: core.vote,
      leaderId: isRunning ? core.leaderId : 0,
      commit: core.commit,
      applied: core.applied,
      lastIndex: core.lastIndex,
      firstIndex: core.firstIndex,
      missing: core.missing,
      membership: core.membership,
      quorumSilentTicks: core.quorumSilentTicks,
      transferee: core.transferee,
      progress: this.#converted.progress,
      diskWaitMs: diskWatch.waitMs,
      diskStalled: diskWatch.stalled,
      diskHung: diskWatch.hung,
      diskSlow: diskWatch.slow,
      fsyncMs: diskWatch.fsyncMs,
      leaderHeardMs: isLeader
        ? core.quorumSilentTicks * this.#options.tickMs
        : contact.ageMs(nowMs),
      leaderCommit: isLeader ? core.commit : contact.commit,
      stateAgeMs: stateAge.ageMs(nowMs),
      confirmationAgeMs: stateAge.confirmationAgeMs(nowMs),
      applyWaitMs: stateAge.applyWaitMs(nowMs),
      clockSkewMs: isLeader ? entryClock.skewMs(core.membership) : undefined,
      clocksAheadMs: isLeader ? (ledgerClock.reading()?.differenceMs ?? null) : undefined,
      conflicts,
    }
  }

  #progressOf(peer: PeerProgress): MemberProgress {
    const { nodeId: self, tickMs } = this.#options
    const { diskWatch, notices } = this.#sources
    const faults =
      peer.nodeId === self
        ? { isDiskStuck: diskWatch.stuck, cannotServe: notices.cannotServe }
        : notices.faultsOf(peer.nodeId)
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
      isDiskStuck: faults.isDiskStuck,
      cannotServe: faults.cannotServe,
    }
  }
}
