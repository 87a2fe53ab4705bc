// What one request holds of the node's memory budget: its body, the rows that it collects, and its unsent response.
import { type MemoryReservation, ServiceRefused } from '../../service/index.js'
import type { Call } from '../call.js'

/** Work of this size is not counted, so that small reads are served even when the budget is used up. */
const UNCOUNTED_WORK_BYTES = 32 << 10
/** How long a client may stall while its response is held beyond the budget. */
const OVERDRAWN_STALL_MS = 2000

/** A read does not fit into the budget now. `repeatWithMemory` waits for that much room, and starts it again. */
export class NeedsMemory extends ServiceRefused {
  constructor(readonly bytes: number) {
    super({ code: 'memory-budget-used' })
  }
}

export class RequestMemory {
  readonly #call: Call
  readonly #reservation: MemoryReservation
  #bodyBytes = 0
  #workBytes = 0
  #isOverdrawn = false
  /** The response has taken over the reservation, and releases it when it closes. */
  #isSending = false
  #isHandled = false

  constructor(call: Call) {
    this.#call = call
    this.#reservation = call.access.openReservation()
  }

  /** @returns null if there is room at once; otherwise a promise, which rejects like `waitFor` */
  reserveBody(bytes: number): Promise<void> | null {
    this.#bodyBytes = bytes
    return this.#reservation.tryResize(bytes) ? null : this.#waitToResize(bytes, this.waitMs)
  }

  /** How long the request may wait for memory. */
  get waitMs(): number {
    return Math.min(this.#call.timeoutMs, this.#call.app.service.memory.waitMs)
  }

  /** Gives back what the handler has used, and waits for room. @throws ServiceRefused memory-budget-used, ClientGone */
  waitFor(bytes: number, waitMs: number): Promise<void> {
    this.#workBytes = 0
    this.#reservation.resize(this.#bodyBytes)
    return this.#waitToResize(this.#bodyBytes + bytes, waitMs)
  }

  /** Counts bytes that the handler keeps until it has answered. @throws NeedsMemory */
  add(bytes: number): void {
    this.#workBytes += bytes
    this.need(this.#workBytes)
  }

  /**
   * Makes sure that at least this many bytes are reserved for the handler. A write, or a response that has begun,
   * cannot be started again, so it takes them even beyond the budget.
   * @throws NeedsMemory
   */
  need(bytes: number): void {
    const total = this.#bodyBytes + bytes
    const isCovered = bytes <= UNCOUNTED_WORK_BYTES || total <= this.#reservation.bytes
    if (isCovered || this.#isHandled || this.#reservation.tryResize(total)) return
    if (this.#call.isRepeatable) throw new NeedsMemory(bytes)
    this.#overdraw(total)
  }

  /** Holds exactly the unsent bytes of a complete response, until the response closes. */
  holdUnsent(bytes: number): void {
    const { response } = this.#call
    if (response.destroyed) return
    if (!this.#isSending) response.once('close', () => this.#reservation.release())
    this.#isSending = true
    if (!this.#reservation.tryResize(bytes)) this.#overdraw(bytes)
  }

  /** Calls `onStall` if the client makes no progress for too long. @returns a function that cancels */
  afterStall(onStall: () => void): () => void {
    const { answerStallMs } = this.#call.app.options
    const stallMs = this.#isOverdrawn ? Math.min(OVERDRAWN_STALL_MS, answerStallMs) : answerStallMs
    return this.#reservation.afterStall(stallMs, onStall)
  }

  /** Call when the handler has ended, in whatever way. */
  endHandling(): void {
    this.#isHandled = true
    if (!this.#isSending) this.#reservation.release()
  }

  #overdraw(bytes: number): void {
    this.#isOverdrawn = true
    this.#reservation.resize(bytes)
  }

  #waitToResize(bytes: number, waitMs: number): Promise<void> {
    return this.#reservation.waitToResize(bytes, this.#call, waitMs)
  }
}
