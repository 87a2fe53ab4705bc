// What previews may take of a node. They bypass the Raft log, which spaces real commands out, and anybody can repeat
// them without end. Every preview therefore waits for its turn here.
import type { Reads } from '../../store/index.js'
import type { MemoryBudget } from '../memory-budget.js'
import type { ServiceClock } from '../ports.js'
import { TurnQueue } from './turn-queue.js'

/** A thread with the ledger's code, its young generation, and the page cache of the copy. */
const WORKER_BYTES = 64 << 20
const BYTES_PER_NETWORK = 2000
const BYTES_PER_ALLOCATION = 100
/** The copy of a very large plan counts as this share of the budget, so that it leaves room for other requests. */
const COPY_SHARE_MAX = 3 / 8

export class PreviewBudget {
  /**
   * For the handler of a dry run, which plans the command. A handler may wait or work in slices, so a slow one soon
   * lets other callers pass.
   */
  readonly handlers: TurnQueue
  /** For a rule on the main thread. With the pauses, rules take at most half of its time. */
  readonly rules: TurnQueue
  /** For copying the state. Only one copy is made at a time, so previews occupy at most one scan slot. */
  readonly copies: TurnQueue
  readonly #memory: MemoryBudget

  constructor(memory: MemoryBudget, clock: ServiceClock) {
    this.#memory = memory
    this.handlers = new TurnQueue({ pauseRatio: 1, waitingMax: 256, exclusiveMs: 250 }, clock)
    this.rules = new TurnQueue({ pauseRatio: 1, waitingMax: 256 }, clock)
    this.copies = new TurnQueue({ pauseRatio: 1 / 4, waitingMax: 16 }, clock)
  }

  /**
   * An empty reservation for a worker with a copy of the state. It does not count for the caller, because the queue is
   * fair already, and her own request would otherwise use up her share.
   */
  openReservation(): ReturnType<MemoryBudget['open']> {
    return this.#memory.open('previews')
  }

  /** What a worker with a copy of the state counts in the memory budget. */
  bytesOfCopy(reads: Reads): number {
    let bytes = WORKER_BYTES
    for (const vrf of reads.vrfs())
      for (const { id } of reads.networksInTreeOrder(vrf.id))
        bytes += BYTES_PER_NETWORK + BYTES_PER_ALLOCATION * reads.claimCount(id, 'address')
    return Math.min(bytes, this.#memory.bytesMax * COPY_SHARE_MAX)
  }
}
