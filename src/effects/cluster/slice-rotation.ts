// Tracks which slice of the history a node compares next. Every node keeps its own cursor on disk, so the rotation
// survives restarts and leader changes. A node that has missed slices keeps its cursor, and the leader returns to it.
import type { SliceCursor, SliceProgress, SliceResult } from '../../lib/index.js'

export type SliceRotationDependencies = {
  /** What an earlier run recorded; null if nothing. */
  readonly progress: SliceProgress | null
  readonly recordProgress: (progress: SliceProgress) => void
}

const FIRST_CURSOR: SliceCursor = { step: 0, before: {} }

export class SliceRotation {
  readonly #record: (progress: SliceProgress) => void
  #progress: SliceProgress
  /** On the leader: the earliest slice that a node reported as missed in the latest round. */
  #missed: SliceCursor | null = null

  constructor({ progress, recordProgress }: SliceRotationDependencies) {
    this.#progress = progress ?? { cursor: null, damagedPosition: null }
    this.#record = recordProgress
  }

  get isHistoryDamaged(): boolean {
    return this.#progress.damagedPosition !== null
  }

  /** The slice for a round that this node starts. */
  next(): SliceCursor {
    return this.#missed ?? this.#progress.cursor ?? FIRST_CURSOR
  }

  /** The first slice that this node missed before `current`, if any. A new member joins wherever the rotation is. */
  missedBefore(current: SliceCursor): SliceCursor | null {
    const { cursor } = this.#progress
    return cursor !== null && cursor.step < current.step ? cursor : null
  }

  onRound(): void {
    this.#missed = null
  }

  onMissed(cursor: SliceCursor): void {
    if (this.#missed === null || cursor.step < this.#missed.step) this.#missed = cursor
  }

  /** Damage is remembered until a later pass finds that place intact, as after pruning or installing a snapshot. */
  onVerified({ before }: SliceCursor, { next, damagedPosition: found }: SliceResult): void {
    const known = this.#progress.damagedPosition
    const isKnownElsewhere =
      known !== null && (known < (next.changes ?? 0) || known >= (before.changes ?? Infinity))
    const damagedPosition = isKnownElsewhere ? Math.max(known, found ?? 0) : found
    if (damagedPosition !== known) this.#update({ damagedPosition })
  }

  onCompared({ step }: SliceCursor, { next }: SliceResult): void {
    this.#update({ cursor: { step: step + 1, before: next } })
  }

  #update(change: Partial<SliceProgress>): void {
    this.#progress = { ...this.#progress, ...change }
    this.#record(this.#progress)
  }
}
