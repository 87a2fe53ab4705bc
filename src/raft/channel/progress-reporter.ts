// Tells the Raft thread what the main thread has applied. Reporting every slice would cost each write another wake-up
// of that thread, so most slices wait for the next regular report.
import type { Index, NodeId } from '../core/index.js'
import { entryHeaderBytes } from '../entry-codec.js'
import type { ApplyEntry, Clock, StateMachine } from '../ports.js'
import { ACKNOWLEDGE_BYTES } from './entry-feed.js'
import { type Progress, stateCopyOf } from './messages.js'

const SERVING_CHECK_EVERY_MS = 250

export type ProgressReporterDependencies = {
  readonly stateMachine: StateMachine
  readonly clock: Clock
  readonly nonVoterIds?: () => readonly NodeId[]
  readonly send: (progress: Progress) => void
}

export class ProgressReporter {
  /** Whether this node can serve clients. Raft cannot judge that, so the rest of the program supplies the check. */
  servingCheck: () => boolean = () => true
  readonly #dependencies: ProgressReporterDependencies
  #acknowledged: Index = 0
  #unreportedBytes = 0
  #reported = { failedIndex: 0, addedMs: 0 }
  #canServe = true
  #nextCheckMs = Number.NEGATIVE_INFINITY

  constructor(dependencies: ProgressReporterDependencies) {
    this.#dependencies = dependencies
  }

  /**
   * Reports at once if the Raft thread may be waiting: for a change of members, for the entry of an election or a
   * probe, for room in the channel, or because the time was corrected or a command has thrown.
   */
  onSliceApplied(slice: readonly ApplyEntry[]): void {
    let isAwaited = false
    for (const { index, kind, data } of slice) {
      this.#acknowledged = index
      this.#unreportedBytes += entryHeaderBytes + data.byteLength
      isAwaited ||= kind !== 'command'
    }
    const { failedIndex = 0, time } = this.#dependencies.stateMachine
    const hasNews =
      failedIndex !== this.#reported.failedIndex || (time?.addedMs ?? 0) !== this.#reported.addedMs
    if (isAwaited || hasNews || this.#unreportedBytes >= ACKNOWLEDGE_BYTES) this.report()
  }

  report(): void {
    const { stateMachine, clock, nonVoterIds, send } = this.#dependencies
    const nowMs = clock.monotonicMs()
    if (nowMs >= this.#nextCheckMs) {
      this.#nextCheckMs = nowMs + SERVING_CHECK_EVERY_MS
      this.#canServe = this.servingCheck()
    }
    const state = stateCopyOf(stateMachine)
    this.#unreportedBytes = 0
    this.#reported = { failedIndex: state.failedIndex, addedMs: state.time?.addedMs ?? 0 }
    send({
      state,
      acknowledged: this.#acknowledged,
      canServe: this.#canServe,
      nonVoterIds: nonVoterIds?.() ?? [],
    })
  }
}
