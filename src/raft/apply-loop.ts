// Applies committed entries to the state machine, one batch ("slice") per event loop turn, to avoid blocking the event
// loop.
import { assert } from '../lib/index.js'
import type { Entry, Index, RaftNode } from './core/index.js'
import type { RaftMetrics } from './metrics.js'
import type { ApplyEntry, Clock, StateMachine } from './ports.js'

/** Target duration of a slice. Slice size adapts, since an entry may touch one row or hundreds. */
const SLICE_MS = 10

export type ApplyLoopDependencies = {
  readonly core: Pick<RaftNode, 'applyMembershipChange' | 'applied'>
  readonly stateMachine: StateMachine
  readonly clock: Clock
  readonly metrics: RaftMetrics
  /** Runs work unless the node has stopped; a throw is fatal. */
  readonly guard: (work: () => void) => void
  readonly onEntry: (entry: ApplyEntry) => void
  readonly onApplied: (index: Index) => void
}

export class ApplyLoop {
  readonly #entriesMax: number
  readonly #dependencies: ApplyLoopDependencies
  #entries: readonly Entry[] = []
  /** How many of `#entries` have been applied. */
  #appliedCount = 0
  /** How many entries the next slice has, 1 to `entriesMax`. */
  #sliceEntries: number

  constructor(options: { readonly entriesMax: number }, dependencies: ApplyLoopDependencies) {
    this.#entriesMax = options.entriesMax
    this.#sliceEntries = options.entriesMax
    this.#dependencies = dependencies
  }

  get idle(): boolean {
    return this.#appliedCount === this.#entries.length
  }

  /** Takes the next committed entries, at least one; only while idle. The first slice is applied at once. */
  take(entries: readonly Entry[]): void {
    assert(this.idle, 'one apply is in flight at a time')
    this.#entries = entries
    this.#appliedCount = 0
    this.#applySlice()
  }

  #applySlice(): void {
    const { stateMachine, clock, guard } = this.#dependencies
    const startedMs = clock.monotonicMs()
    const entries = this.#entries.slice(this.#appliedCount, this.#appliedCount + this.#sliceEntries)
    const slice = entries.map(entry => this.#withMembership(entry))
    const applying = stateMachine.apply(slice)
    if (applying === undefined) this.#finishSlice(slice, startedMs)
    else
      applying.then(
        () => guard(() => this.#finishSlice(slice, startedMs)),
        error =>
          guard(() => {
            throw error
          }),
      )
  }

  #finishSlice(slice: readonly ApplyEntry[], startedMs: number): void {
    const { core, clock, metrics, guard, onEntry, onApplied } = this.#dependencies
    this.#appliedCount += slice.length
    const index = slice.at(-1)?.index ?? 0
    core.applied(index)
    const tookMs = clock.monotonicMs() - startedMs
    this.#adjustSliceSize(slice.length, tookMs)
    metrics.applySeconds?.(tookMs / 1000)
    metrics.applyEntries?.(slice.length)
    for (const entry of slice) onEntry(entry)
    onApplied(index)
    if (!this.idle) clock.soon(() => guard(() => this.#applySlice()))
  }

  /** The size is only ever halved or doubled, because the duration of one slice is a poor predictor of the next. */
  #adjustSliceSize(entryCount: number, tookMs: number): void {
    if (tookMs > SLICE_MS) this.#sliceEntries = Math.max(1, Math.floor(entryCount / 2))
    else if (entryCount === this.#sliceEntries && tookMs < SLICE_MS / 2) {
      this.#sliceEntries = Math.min(this.#entriesMax, 2 * this.#sliceEntries)
    }
  }

  /** The core adopts a new membership before the state machine stores it and before later entries are applied. */
  #withMembership(entry: Entry): ApplyEntry {
    const { core } = this.#dependencies
    const membership = entry.kind === 'membership' ? core.applyMembershipChange(entry) : null
    return { ...entry, membership }
  }
}
