// Lets many small requests, such as datagrams, share linearizable reads, and handles them in slices so that they cannot
// hold up Raft. A request never joins a read that was already sent: that read may predate a write which its sender saw.
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import { GatewayError } from '../gateway/index.js'
import type { Access } from './access.js'
import { peerTimeoutMs } from './cluster/peer-timeout.js'
import { LINEARIZABLE, LOCAL_READ } from './consistency.js'
import type { Service } from './service.js'
import type { View } from './view.js'

export type Reading = {
  /** null if this node's state must not be used: it has diverged, was removed, waits to be added or is stopping. */
  readonly view: View | null
  /** null if the view has every write that was answered before the request came; else how old the view may be. */
  readonly cutOffMs: number | null
}

export type ReadQueueOptions = {
  /** When a read takes longer, not counting its round trips to distant peers, the node counts as cut off. */
  readonly timeoutMs: number
  readonly waitingMax: number
  /** After each read, so that more requests share the next. */
  readonly pauseMs?: number
  /** The requests of a slice then share one lock of the state's file. Handling them must not submit anything. */
  readonly onlyReads?: boolean
}

const SLICE_MS = 2
/** A read that has this many requests waits for no more. */
const GATHERED_MAX = 256
/** Between the reads of a node that is cut off, as some fail at once. */
const RETRY_MS = 50
/** The client of reads that serve no single request. */
export const NOBODY = { address: null, userAgent: null, onGone: () => () => {} }

export class ReadQueue<Request> {
  readonly #access: Access
  readonly #timeoutMs: number
  readonly #waitingMax: number
  readonly #pauseMs: number
  readonly #onlyReads: boolean
  readonly #handle: (request: Request, reading: Reading) => void
  /** Those that came since the last read was sent. */
  #unread: Request[] = []
  /** Those whose read has ended, oldest first. */
  readonly #due: { readonly requests: Request[]; readonly isFresh: boolean }[] = []
  #waitingCount = 0
  #isReading = false
  #isClosed = false
  #isCutOff = false

  /** @param handle must not throw, nor keep the view across an await */
  constructor(
    service: Service,
    options: ReadQueueOptions,
    handle: (request: Request, reading: Reading) => void,
  ) {
    this.#access = service.as(NOBODY, options.timeoutMs)
    this.#timeoutMs = options.timeoutMs
    this.#waitingMax = options.waitingMax
    this.#pauseMs = options.pauseMs ?? 0
    this.#onlyReads = options.onlyReads ?? false
    this.#handle = handle
  }

  /** From a failed read until one succeeds. Meanwhile requests wait for none. */
  get isCutOff(): boolean {
    return this.#isCutOff
  }

  /** @returns false if too many wait */
  add(request: Request): boolean {
    if (this.#waitingCount >= this.#waitingMax) return false
    this.#waitingCount += 1
    if (this.isCutOff) this.#release([request], false)
    else this.#unread.push(request)
    if (!this.#isReading) void this.#keepReading()
    return true
  }

  /** Those that wait are not handled. */
  close(): void {
    this.#isClosed = true
  }

  /** One read at a time, so that a flood costs the leader no more than one message per round trip. */
  async #keepReading(): Promise<void> {
    this.#isReading = true
    await nextTurn()
    while (!this.#isClosed && (this.#unread.length > 0 || this.isCutOff)) {
      if (this.#unread.length > 1) await this.#gather()
      const requests = this.#unread.splice(0)
      const { service } = this.#access
      const access = service.as(NOBODY, peerTimeoutMs(service, this.#timeoutMs))
      const isFresh = (await this.#read(LINEARIZABLE, access)) !== null
      this.#isCutOff = !isFresh
      this.#release(isFresh ? requests : requests.concat(this.#unread.splice(0)), isFresh)
      const pauseMs = isFresh ? this.#pauseMs : RETRY_MS
      if (pauseMs > 0) await sleep(pauseMs, undefined, { ref: false })
    }
    this.#isReading = false
  }

  /** A turn takes only 32 datagrams from a socket. While more keep coming, they may as well share the next read. */
  async #gather(): Promise<void> {
    const endMs = this.#nowMs() + SLICE_MS
    for (let count = 0; count < this.#unread.length && this.#nowMs() < endMs; await nextTurn()) {
      count = this.#unread.length
      if (count >= GATHERED_MAX) return
    }
  }

  #release(requests: Request[], isFresh: boolean): void {
    if (requests.length > 0 && this.#due.push({ requests, isFresh }) === 1)
      void this.#keepHandling()
  }

  async #keepHandling(): Promise<void> {
    while (this.#due.length > 0) {
      await nextTurn()
      // Asks nobody, but tells whether the state may be used now.
      const view = await this.#read(LOCAL_READ)
      if (this.#isClosed) return
      const sharesLock = this.#onlyReads && view !== null && this.#waitingCount > 1
      if (sharesLock) view.reads.together(() => this.#handleSlice(view))
      else this.#handleSlice(view)
    }
  }

  #handleSlice(view: View | null): void {
    const startMs = this.#nowMs()
    const cutOffMs = this.#due.every(batch => batch.isFresh) ? null : this.#stateAgeMs()
    for (let batch = this.#due[0]; batch !== undefined; batch = this.#due[0]) {
      const reading = { view, cutOffMs: batch.isFresh ? null : cutOffMs }
      const request = batch.requests.shift() as Request
      if (batch.requests.length === 0) this.#due.shift()
      this.#waitingCount -= 1
      this.#handle(request, reading)
      if (this.#nowMs() - startMs >= SLICE_MS) return
    }
  }

  async #read(consistency: typeof LINEARIZABLE, access = this.#access): Promise<View | null> {
    try {
      return await access.read(consistency)
    } catch (error) {
      if (error instanceof GatewayError) return null
      throw error
    }
  }

  /** A node that has not been up to date since it started cannot know the age, and counts from its start. */
  #stateAgeMs(): number {
    const { raft, startedMs } = this.#access.service
    return raft.status().stateAgeMs ?? this.#nowMs() - startedMs
  }

  #nowMs(): number {
    return this.#access.service.internal.clock.monotonicMs()
  }
}
