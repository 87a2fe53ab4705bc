// Returns the free pages of a running node's state to the file system. The steps run on the main connection: a second
// writer would block the main thread just as long, and would also invalidate its page cache at every commit.
import { dirname } from 'node:path'
import type { Clock, Index, Log } from '../../raft/index.js'
import type { Checkpointer } from '../checkpointer.js'
import { type Database, isDiskError } from '../open.js'
import type { DiskSpace } from '../snapshot/no-room-error.js'
import type { Transaction } from '../transaction.js'
import { fileSpaceOf, isVacuumDue, type StepLimits, vacuumStep } from './free-pages.js'

const STEP: StepLimits = { pagesMax: 128, msMax: 2 }
/** After this many pages the vacuum waits for a checkpoint, which bounds what it adds to the write-ahead log. */
const ROUND_PAGES = 2048
/** Each pause is this many times as long as the work before it, so a slow disk or a busy CPU slows the vacuum down. */
const PAUSE_FACTOR = 9
const PAUSE_MS_MAX = 60_000
/** Converting an older file is recommended once this much of it is free. */
const ADVICE_SHARE = 0.25
const ADVICE_BYTES = 8 << 20

export type StateVacuumDependencies = {
  readonly db: Database
  readonly transaction: Pick<Transaction, 'commit' | 'pauseEnded'>
  readonly checkpointer: Pick<Checkpointer, 'run' | 'pendingPages' | 'truncateWal'>
  readonly room: DiskSpace
  readonly clock: Clock
  readonly log: Log
  readonly appliedIndex: () => Index
  /** False while the ledger loads, which keeps a statement open, and after the state has failed. */
  readonly isAvailable: () => boolean
  readonly onFailure: (error: Error) => void
}

export class StateVacuum {
  readonly #intervalMs: number
  readonly #dependencies: StateVacuumDependencies
  #phase: 'watching' | 'checkpointing' | 'moving' = 'watching'
  #roundPages = 0
  #checkedIndex: Index | null = null
  #freeBytes = 0
  #shouldTruncateWal = false
  #hasAdvised = false
  #isStopped = false
  #cancelTimer: () => void = () => {}

  constructor(intervalMs: number, dependencies: StateVacuumDependencies) {
    this.#intervalMs = intervalMs
    this.#dependencies = dependencies
    this.#schedule(intervalMs)
  }

  /** The free space in the file when it was last measured. */
  get freeBytes(): number {
    return this.#freeBytes
  }

  stop(): void {
    this.#isStopped = true
    this.#cancelTimer()
  }

  #schedule(delayMs: number): void {
    if (this.#isStopped) return
    this.#cancelTimer = this.#dependencies.clock.after(delayMs, () => {
      this.#advance().then(
        pauseMs => this.#schedule(pauseMs),
        error => this.#giveUp(error),
      )
    })
  }

  /** @returns the pause before the next call, in ms */
  async #advance(): Promise<number> {
    const { isAvailable, transaction } = this.#dependencies
    if (!isAvailable() || transaction.pauseEnded !== null) return this.#intervalMs
    if (this.#phase === 'moving') return this.#movePages()
    if (this.#phase === 'checkpointing') return this.#startRound()
    await this.#watch()
    return this.#intervalMs
  }

  async #watch(): Promise<void> {
    const { appliedIndex, checkpointer } = this.#dependencies
    if (appliedIndex() !== this.#checkedIndex) {
      this.#checkedIndex = appliedIndex()
      this.#measure()
    } else if (this.#shouldTruncateWal) {
      // Truncating pauses the writes, so it has waited for an interval without writes.
      this.#shouldTruncateWal = !(await checkpointer.truncateWal())
    }
  }

  #measure(): void {
    const { db, log } = this.#dependencies
    const space = fileSpaceOf(db)
    const { bytes, freeBytes, isIncremental } = space
    this.#freeBytes = freeBytes
    if (isVacuumDue(space)) this.#phase = 'checkpointing'
    const wouldConversionHelp =
      !isIncremental && freeBytes >= Math.max(ADVICE_BYTES, bytes * ADVICE_SHARE)
    if (!wouldConversionHelp || this.#hasAdvised) return
    this.#hasAdvised = true
    log.warn(
      { bytes, freeBytes },
      'the database cannot shrink until it is converted: stop this node and run ipam vacuum (docs/operate/disk-space.md)',
    )
  }

  /** Moved pages pass through the write-ahead log, so no round starts while a reader pins it or the disk is nearly full. */
  async #startRound(): Promise<number> {
    const { db, checkpointer, room } = this.#dependencies
    this.#measure()
    const startMs = performance.now()
    await checkpointer.run()
    const pauseMs = pauseAfter(startMs)
    const hasRoom = (await room.freeBytes(dirname(db.name))) >= room.spareBytes
    if (!hasRoom || checkpointer.pendingPages() >= ROUND_PAGES)
      return Math.max(pauseMs, this.#intervalMs)
    this.#phase = 'moving'
    this.#roundPages = 0
    return pauseMs
  }

  #movePages(): number {
    const { db, transaction } = this.#dependencies
    const startMs = performance.now()
    // A step that fails must not roll back applied entries.
    transaction.commit()
    const pages = vacuumStep(db, STEP)
    this.#roundPages += pages
    if (pages === 0) {
      this.#phase = 'watching'
      this.#checkedIndex = null
      this.#shouldTruncateWal = true
    } else if (this.#roundPages >= ROUND_PAGES) this.#phase = 'checkpointing'
    return pauseAfter(startMs)
  }

  /** Only a failing disk stops the node. A damaged page that no request reads would otherwise stop it after every start. */
  #giveUp(error: Error): void {
    if (this.#isStopped) return
    const { log, onFailure } = this.#dependencies
    if (isDiskError(error)) onFailure(error)
    else log.warn({ error: String(error) }, 'vacuuming failed, and is off until the next start')
  }
}

function pauseAfter(startMs: number): number {
  return Math.min(PAUSE_MS_MAX, Math.ceil((performance.now() - startMs) * PAUSE_FACTOR))
}
