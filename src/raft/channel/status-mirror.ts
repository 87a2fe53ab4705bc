// Answers questions about Raft in the main thread, from the latest copy of the Raft thread's status.
//
// A copy is normally at most 50 ms old, but after a stall it is as old as the stall. So its age is added to every
// duration that is running, and nothing that authorizes a read comes from it: `StateAge` is kept in this thread.
import type { RaftStatus } from '../driver.js'
import type { ClockReading } from '../ledger-clock.js'
import type { Clock, StateMachine } from '../ports.js'
import type { StateAge } from '../state-age.js'
import type { StatusCopy } from './messages.js'

/** An older copy does not show that a quorum runs now, because the whole process may have been paused since. */
const SETTLED_AGE_MS_MAX = 1_000

export type StatusMirrorDependencies = {
  readonly stateMachine: StateMachine
  readonly stateAge: StateAge
  readonly clock: Clock
}

export class StatusMirror {
  copy: StatusCopy
  readonly #dependencies: StatusMirrorDependencies

  constructor(copy: StatusCopy, dependencies: StatusMirrorDependencies) {
    this.copy = copy
    this.#dependencies = dependencies
  }

  /** Written field by field, which is faster than copying with `...`, because this is called often. */
  status(isRunning: boolean): RaftStatus {
    const { stateMachine, stateAge, clock } = this.#dependencies
    const { status, atMs } = this.copy
    const nowMs = clock.monotonicMs()
    const ageMs = nowMs - atMs
    // The Raft thread adopts a membership before it is applied here. Callers compare it with the state's member list.
    const { index: applied, membership } = stateMachine.applied
    // A driver that has ended reports no leader, whatever the core's last state was.
    const role = isRunning ? status.role : 'follower'
    const { leaderHeardMs } = status
    const hasQuorum = role === 'leader' && leaderHeardMs === 0
    return {
      nodeId: status.nodeId,
      role,
      term: status.term,
      vote: status.vote,
      leaderId: isRunning ? status.leaderId : 0,
      commit: Math.max(status.commit, applied),
      applied,
      lastIndex: Math.max(status.lastIndex, applied),
      firstIndex: status.firstIndex,
      missing: status.missing,
      membership,
      quorumSilentTicks: status.quorumSilentTicks,
      transferee: status.transferee,
      progress: status.progress,
      diskWaitMs: status.diskStalled ? status.diskWaitMs + ageMs : status.diskWaitMs,
      diskStalled: status.diskStalled,
      diskHung: status.diskHung,
      diskSlow: status.diskSlow,
      fsyncMs: status.fsyncMs,
      leaderHeardMs: leaderHeardMs === null || hasQuorum ? leaderHeardMs : leaderHeardMs + ageMs,
      leaderCommit: Math.max(status.leaderCommit, applied),
      stateAgeMs: stateAge.ageMs(nowMs),
      confirmationAgeMs: stateAge.confirmationAgeMs(nowMs),
      applyWaitMs: stateAge.applyWaitMs(nowMs),
      copyAgeMs: ageMs,
      clockSkewMs: status.clockSkewMs,
      clocksAheadMs: this.#hasNewCorrection ? null : status.clocksAheadMs,
      conflicts: status.conflicts,
    }
  }

  /** Cluster time. It is never earlier than an entry that is applied here, which may be newer than the copy. */
  timeMs(): number {
    const { stateMachine, clock } = this.#dependencies
    const stampMs = Math.floor(this.copy.stampMs + clock.monotonicMs() - this.copy.atMs)
    return Math.max(stampMs, stateMachine.applied.timeMs) + this.#addedMs
  }

  clockReading(): ClockReading | null {
    const { clockReading, atMs, atWallMs } = this.copy
    if (clockReading === null) return null
    const { clock } = this.#dependencies
    // The monotonic clock stands still while the machine is suspended.
    const ageMs = Math.max(clock.monotonicMs() - atMs, clock.wallMs() - atWallMs)
    return {
      ...clockReading,
      differenceMs: this.#hasNewCorrection ? null : clockReading.differenceMs,
      isSettled: clockReading.isSettled && ageMs <= SETTLED_AGE_MS_MAX,
    }
  }

  get #addedMs(): number {
    return this.#dependencies.stateMachine.time?.addedMs ?? 0
  }

  /** A difference between the clocks that was measured before a correction must not be corrected a second time. */
  get #hasNewCorrection(): boolean {
    return this.#addedMs !== this.copy.addedMs
  }
}
