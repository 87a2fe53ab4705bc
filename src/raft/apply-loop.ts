// Applies committed entries to the state machine, one batch ("slice") per event loop turn, to avoid blocking the event
// loop.
import type { RaftMetrics } from './metrics.js'
import type { ApplyEntry, Clock, StateMachine } from './ports.js'

/** Target duration of a slice. Slice size adapts, since an entry may touch one row or hundreds. */
const SLICE_MS = 10

export type ApplyLoopDependencies = {
  readonly stateMachine: StateMachine
  readonly clock: Clock
  readonly metrics: RaftMetrics
  /** Runs work unless the node has stopped; a throw is fatal. */
  readonly guard: (work: () => void) => void
  readonly onApplied: (slice: readonly ApplyEntry[]) => void
}

export class ApplyLoop {
  readonly #entriesMax: number
  readonly #dependencies: ApplyLoopDependencies
  readonly #entries: ApplyEntry[] = []
  /** Whether a slice is scheduled or being applied. */
  #isBusy = false
  /** How many entries the next slice has, 1 to `entriesMax`. */
  #sliceEntries: number

  constructor(options: { readonly entriesMax: number }, dependencies: ApplyLoopDependencies) {
    this.#entriesMax = options.entriesMax
    this.#sliceEntries = options.entriesMax
    this.#dependencies = dependencies
  }

  /** Takes the next committed entries. Those that arrive in one turn of the event loop can share a slice. */
  add(entries: readonly ApplyEntry[]): void {
    for (const entry of entries) this.#entries.push(entry)
    if (!this.#isBusy) this.#scheduleSlice()
  }

  #scheduleSlice(): void {
    const { clock, guard } = this.#dependencies
    this.#isBusy = this.#entries.length > 0
    if (this.#isBusy) clock.soon(() => guard(() => this.#applySlice()))
  }

  #applySlice(): void {
    const { stateMachine, clock, guard } = this.#dependencies
    const startedMs = clock.monotonicMs()
    const slice = this.#entries.splice(0, this.#sliceEntries)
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
    const { clock, metrics, onApplied } = this.#dependencies
    const tookMs = clock.monotonicMs() - startedMs
    this.#adjustSliceSize(slice.length, tookMs)
    metrics.applySeconds?.(tookMs / 1000)
    metrics.applyEntries?.(slice.length)
    onApplied(slice)
    this.#scheduleSlice()
  }

  /** The size is only ever halved or doubled, because the duration of one slice is a poor predictor of the next. */
  #adjustSliceSize(entryCount: number, tookMs: number): void {
    if (tookMs > SLICE_MS) this.#sliceEntries = Math.max(1, Math.floor(entryCount / 2))
    else if (entryCount === this.#sliceEntries && tookMs < SLICE_MS / 2) {
      this.#sliceEntries = Math.min(this.#entriesMax, 2 * this.#sliceEntries)
    }
  }
}
