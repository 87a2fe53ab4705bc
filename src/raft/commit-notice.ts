// Limits how long the leader holds back a commit index that no request on a follower waits for. Usually the next
// append carries that index. If none follows, the follower gets a notice, so that its watchers and its reads at level
// `none` do not lag until the next heartbeat.
import type { RaftNode } from './core/index.js'
import type { Clock } from './ports.js'

/** Longer than a script on a local network needs between a response and its next request. */
export const COMMIT_NOTICE_MS = 5

export type CommitNoticeDependencies = {
  readonly core: Pick<RaftNode, 'isCommitHeldBack' | 'announceCommit'>
  readonly clock: Clock
  /** Runs work unless the node has stopped; a throw is fatal. */
  readonly guard: (work: () => void) => void
  /** Called when the core has a notice to send. */
  readonly onDue: () => void
}

export class CommitNotice {
  readonly #dependencies: CommitNoticeDependencies
  #cancelTimer: (() => void) | null = null

  constructor(dependencies: CommitNoticeDependencies) {
    this.#dependencies = dependencies
  }

  /** Call this after each turn of the main loop. A running timer is not restarted, so the delay has a fixed limit. */
  update(): void {
    const { core, clock, guard, onDue } = this.#dependencies
    if (!core.isCommitHeldBack) {
      this.cancel()
      return
    }
    this.#cancelTimer ??= clock.after(COMMIT_NOTICE_MS, () => {
      this.#cancelTimer = null
      guard(() => core.announceCommit())
      onDue()
    })
  }

  cancel(): void {
    this.#cancelTimer?.()
    this.#cancelTimer = null
  }
}
