// A node's one memory budget for its clients. Request bodies, responses, watchers and previews reserve bytes here
// before they use them, so that no number of clients can exhaust the node's memory.
import { deferred } from '../lib/index.js'
import type { Client } from './access.js'
import type { ServiceClock } from './ports.js'
import { ServiceRefused } from './refusals.js'

export type MemoryRefusal = { readonly code: 'memory-budget-used' }

/** Reservations up to this size have a part of the budget to themselves, so that large ones cannot crowd them out. */
const SMALL_BYTES_MAX = 256 << 10
const SMALL_SHARE = 1 / 8
/**
 * A caller may hold this many times the bytes that it leaves free. One caller can therefore use three quarters of the
 * budget, which suits many clients behind one token or proxy, and each further caller still finds some room.
 */
const HELD_PER_FREE_BYTE = 3
/** Memory is scarce while somebody has waited this long, and for `SCARCE_AFTER_REFUSAL_MS` after a refusal. */
const SCARCE_AFTER_WAIT_MS = 1000
const SCARCE_AFTER_REFUSAL_MS = 5000
/** While memory is scarce, a client that holds a large reservation is disconnected after stalling for this long. */
const SCARCE_STALL_MS = 5000
const STALL_CHECK_MS = 1000
/** A waiting request holds its socket's buffers, so the number of waiters follows the size of the budget. */
const BUDGET_BYTES_PER_WAITER = 512 << 10
const WAITERS_MIN = 64

/** A part of the budget, with the bytes that each caller holds in it. */
class Pool {
  usedBytes = 0
  readonly #heldBytes = new Map<string, number>()

  constructor(readonly bytesMax: number) {}

  /** @param replacedBytes what the caller holds in this pool and gives back in exchange */
  admits(owner: string, bytes: number, replacedBytes: number): boolean {
    const held = (this.#heldBytes.get(owner) ?? 0) - replacedBytes
    // A request that is larger than half the pool counts as half, so that it can run once the node is quiet.
    const wanted = Math.min(bytes, this.bytesMax / 2)
    const freeAfter = this.bytesMax - (this.usedBytes - replacedBytes) - wanted
    return freeAfter >= 0 && (held === 0 || held + wanted <= HELD_PER_FREE_BYTE * freeAfter)
  }

  add(owner: string, bytes: number): void {
    this.usedBytes += bytes
    const held = (this.#heldBytes.get(owner) ?? 0) + bytes
    if (held === 0) this.#heldBytes.delete(owner)
    else this.#heldBytes.set(owner, held)
  }
}

/** Bytes of the budget that one piece of work holds. Release it in a `finally` block. */
export type MemoryReservation = {
  readonly bytes: number
  /** Changes the size if the budget allows it. Shrinking always succeeds. */
  tryResize(bytes: number): boolean
  /** Changes the size even beyond the budget, for memory that is already in use. */
  resize(bytes: number): void
  /**
   * Like `tryResize`, but waits briefly for others to release their bytes.
   * @throws ServiceRefused memory-budget-used; the reason why the client is gone
   */
  waitToResize(bytes: number, client: Pick<Client, 'onGone'>, waitMs?: number): Promise<void>
  /**
   * Calls `onStall` after `stallMs`, or sooner if this reservation is large and others lack memory.
   * @returns a function that cancels, to be called when the client makes progress
   */
  afterStall(stallMs: number, onStall: () => void): () => void
  /** The same as a size of zero, so it may be called repeatedly. */
  release(): void
}

export class MemoryBudget {
  /** How many reservations have been refused after waiting. */
  refusalCount = 0
  readonly #small: Pool
  readonly #large: Pool
  /** Each waiter tries to take its bytes when it is called. The oldest comes first; the value is its arrival time. */
  readonly #waiters = new Map<() => void, number>()
  #isWakeScheduled = false
  #lastRefusalMs = Number.NEGATIVE_INFINITY

  /** @param waitMs how long a reservation waits for room, unless it sets its own time */
  constructor(
    readonly bytesMax: number,
    readonly waitMs: number,
    readonly clock: Pick<ServiceClock, 'after' | 'monotonicMs'>,
  ) {
    this.#small = new Pool(bytesMax * SMALL_SHARE)
    this.#large = new Pool(bytesMax * (1 - SMALL_SHARE))
  }

  get usedBytes(): number {
    return this.#small.usedBytes + this.#large.usedBytes
  }

  /** Returns a reservation of zero bytes. @param owner identifies the caller, whose share is limited */
  open(owner: string): MemoryReservation {
    let pool = this.#small
    let held = 0
    const moveTo = (target: Pool, bytes: number): void => {
      const freesBytes = held > 0 && (bytes < held || target !== pool)
      pool.add(owner, -held)
      pool = target
      held = Math.ceil(bytes)
      pool.add(owner, held)
      if (freesBytes) this.#wakeSoon()
    }
    const poolWithRoom = (bytes: number): Pool | undefined => {
      if (bytes <= held) return pool
      const candidates = bytes <= SMALL_BYTES_MAX ? [this.#small, this.#large] : [this.#large]
      return candidates.find(each => each.admits(owner, bytes, each === pool ? held : 0))
    }
    const tryResize = (bytes: number): boolean => {
      const target = poolWithRoom(bytes)
      if (target !== undefined) moveTo(target, bytes)
      return target !== undefined
    }
    return {
      get bytes() {
        return held
      },
      tryResize,
      resize: bytes => moveTo(poolWithRoom(bytes) ?? this.#large, bytes),
      waitToResize: async (bytes, client, waitMs = this.waitMs) => {
        if (!tryResize(bytes)) await this.#waitUntil(() => tryResize(bytes), client, waitMs)
      },
      afterStall: (stallMs, onStall) =>
        this.#afterStall(stallMs, () => held > 0 && pool === this.#large, onStall),
      release: () => moveTo(pool, 0),
    }
  }

  /** Counts a refusal, and returns the error for it. */
  refuse(): ServiceRefused {
    this.refusalCount++
    this.#lastRefusalMs = this.clock.monotonicMs()
    return new ServiceRefused({ code: 'memory-budget-used' })
  }

  #isScarce(): boolean {
    const nowMs = this.clock.monotonicMs()
    const [oldestWaiterMs = nowMs] = this.#waiters.values()
    const hasLongWait = nowMs - oldestWaiterMs >= SCARCE_AFTER_WAIT_MS
    return hasLongWait || nowMs - this.#lastRefusalMs < SCARCE_AFTER_REFUSAL_MS
  }

  #afterStall(stallMs: number, isLarge: () => boolean, onStall: () => void): () => void {
    const cancel = (): void => {
      cancelLimit()
      cancelCheck()
    }
    const stall = (): void => {
      cancel()
      onStall()
    }
    const check = (): void => {
      if (isLarge() && this.#isScarce()) stall()
      else cancelCheck = this.clock.after(STALL_CHECK_MS, check)
    }
    const cancelLimit = this.clock.after(stallMs, stall)
    let cancelCheck = this.clock.after(SCARCE_STALL_MS, check)
    return cancel
  }

  async #waitUntil(
    tryToTake: () => boolean,
    client: Pick<Client, 'onGone'>,
    waitMs: number,
  ): Promise<void> {
    const waitersMax = Math.max(WAITERS_MIN, this.bytesMax / BUDGET_BYTES_PER_WAITER)
    if (this.#waiters.size >= waitersMax) throw this.refuse()
    const { promise, resolve, reject } = deferred<void>()
    const waiter = (): void => {
      if (!tryToTake()) return
      this.#waiters.delete(waiter)
      resolve()
    }
    const giveUp = (makeError: () => Error): void => {
      if (this.#waiters.delete(waiter)) reject(makeError())
    }
    this.#waiters.set(waiter, this.clock.monotonicMs())
    const cancelTimer = this.clock.after(waitMs, () => giveUp(() => this.refuse()))
    const unsubscribe = client.onGone(reason => giveUp(() => reason))
    try {
      await promise
    } finally {
      cancelTimer()
      unsubscribe()
    }
  }

  /** The waiters are called in a later turn, so that one pass serves many releases. */
  #wakeSoon(): void {
    if (this.#isWakeScheduled || this.#waiters.size === 0) return
    this.#isWakeScheduled = true
    setImmediate(() => {
      this.#isWakeScheduled = false
      for (const waiter of this.#waiters.keys()) waiter()
    })
  }
}
