// Limits running and queued scans (long reads). Each running scan holds a read transaction, which blocks WAL resets.
import { type Deferred, deferred, orAborted } from '../../lib/index.js'

/** A scan was rejected or timed out. */
export class ScanError extends Error {
  override readonly name = 'ScanError'
  constructor(
    readonly code: 'too-many-scans' | 'scan-too-long' | 'state-reloaded',
    message: string,
  ) {
    super(message)
  }
}

export type ScanSlotsOptions = { readonly activeMax: number; readonly waitingMax: number }

export class ScanSlots {
  readonly #options: ScanSlotsOptions
  readonly #waiting = new Set<Deferred<void>>()
  #active = 0
  #isHeld = false
  #idle: Deferred<void> | null = null
  /** Brief readers, whose number is not limited. */
  #briefReaders = 0
  #resumed: Deferred<void> = deferred<void>()

  constructor(options: ScanSlotsOptions) {
    this.#options = options
  }

  get active(): number {
    return this.#active + this.#briefReaders
  }

  /** Whether new scans are blocked, so that the WAL can be reset. */
  get isHeld(): boolean {
    return this.#isHeld
  }

  /** @returns an idempotent release function @throws ScanError, or the signal's reason */
  async take(signal: AbortSignal): Promise<() => void> {
    signal.throwIfAborted()
    if (this.#isHeld || this.#active >= this.#options.activeMax) await this.#wait(signal)
    else this.#active++
    return this.#createRelease()
  }

  #createRelease(): () => void {
    let isTaken = true
    return () => {
      if (!isTaken) return
      isTaken = false
      this.#active--
      this.#admit()
    }
  }

  /**
   * Takes a slot for a brief read, ignoring the limit. Waits while a WAL reset is pending, unless a running scan is
   * delaying the reset anyway.
   * @throws the signal's reason
   */
  async takeBriefly(signal: AbortSignal): Promise<() => void> {
    signal.throwIfAborted()
    while (this.#isHeld && this.#active === 0) await orAborted(this.#resumed.promise, signal)
    this.#briefReaders++
    let isTaken = true
    return () => {
      if (!isTaken) return
      isTaken = false
      this.#briefReaders--
      this.#admit()
    }
  }

  /** Takes a slot without waiting; null if none is available. */
  takeNow(): (() => void) | null {
    if (this.#isHeld || this.#active >= this.#options.activeMax) return null
    this.#active++
    return this.#createRelease()
  }

  /** Resolves when no slot is taken and nobody is waiting for one. */
  async idle(): Promise<void> {
    if (this.active === 0 && this.#waiting.size === 0) return
    this.#idle ??= deferred<void>()
    await this.#idle.promise
  }

  /** Blocks new scans until `resume`. */
  hold(): void {
    this.#isHeld = true
  }

  resume(): void {
    this.#isHeld = false
    this.#resumed.resolve()
    this.#resumed = deferred<void>()
    this.#admit()
  }

  /** `#admit` takes the slot on the waiter's behalf, so no other scan can jump the queue. */
  async #wait(signal: AbortSignal): Promise<void> {
    if (this.#waiting.size >= this.#options.waitingMax) {
      throw new ScanError('too-many-scans', 'too many lists and reports are being read')
    }
    const waiter = deferred<void>()
    const onAbort = () => {
      if (!this.#waiting.delete(waiter)) return
      waiter.reject(signal.reason)
      this.#admit()
    }
    this.#waiting.add(waiter)
    signal.addEventListener('abort', onAbort, { once: true })
    try {
      await waiter.promise
    } finally {
      signal.removeEventListener('abort', onAbort)
    }
  }

  #admit(): void {
    for (const waiter of this.#waiting) {
      if (this.#isHeld || this.#active >= this.#options.activeMax) return
      this.#waiting.delete(waiter)
      this.#active++
      waiter.resolve()
    }
    if (this.active > 0 || this.#waiting.size > 0) return
    this.#idle?.resolve()
    this.#idle = null
  }
}
