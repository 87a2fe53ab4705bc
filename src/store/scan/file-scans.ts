// Scans of a state on disk: read in the worker, one page at a time as the caller asks for it.
import type { Clock } from '../../raft/index.js'
import { ScanError, type ScanSlots } from './scan-slots.js'
import type { ScanRow, ScanSource } from './scan-source.js'
import type { CountedSlice } from './scans.js'
import { ScansBySource } from './scans-by-source.js'
import type { StateHash } from './state-hash.js'
import type { StateWorker } from './state-worker-client.js'

export type FileScansOptions = {
  /** Scan timeout, needed because an open scan blocks WAL resets. */
  readonly scanMsMax: number
  readonly hashMsMax: number
}

export type FileScansDependencies = {
  readonly worker: Pick<StateWorker, 'call'>
  readonly slots: ScanSlots
  readonly clock: Clock
}

/** Aborted by the caller's signal, on timeout, or when the store closes. */
type Bounds = { readonly signal: AbortSignal; readonly end: () => void }
/** `what` names the data being read in error messages. */
type Limit = { readonly what: string; readonly msMax: number }
/** A running scan or hash. */
type Lease = { readonly scan: number; readonly check: () => void; readonly end: () => void }

export class FileScans extends ScansBySource {
  readonly #options: FileScansOptions
  readonly #worker: Pick<StateWorker, 'call'>
  readonly #slots: ScanSlots
  readonly #clock: Clock
  readonly #bounds = new Set<AbortController>()
  #nextScan = 1

  constructor(options: FileScansOptions, { worker, slots, clock }: FileScansDependencies) {
    super()
    this.#options = options
    this.#worker = worker
    this.#slots = slots
    this.#clock = clock
  }

  async stateHash(signal: AbortSignal): Promise<StateHash> {
    const lease = await this.#lease(signal, { what: 'the state', msMax: this.#options.hashMsMax })
    try {
      return await this.#worker.call({ type: 'hash', scan: lease.scan })
    } catch (error) {
      lease.check()
      throw error
    } finally {
      lease.end()
    }
  }

  /**
   * Hashes the state as applied right now. If a commit lands before the worker starts, the result has a later index.
   * Returns null if no scan slot is available.
   */
  hashNow(): Promise<StateHash> | null {
    const release = this.#slots.takeNow()
    if (release === null) return null
    const bounds = this.#bound(new AbortController().signal, {
      what: 'the state',
      msMax: this.#options.hashMsMax,
    })
    const { scan, end } = this.#begin(bounds, release)
    return this.#worker.call({ type: 'hash', scan }).finally(end)
  }

  protected async *pages<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<readonly Row[], void, void> {
    for await (const { rows } of this.slices<Row>(source, signal)) yield rows
  }

  protected async *slices<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<CountedSlice<Row>, void, void> {
    const lease = await this.#lease(signal, { what: 'the list', msMax: this.#options.scanMsMax })
    const { scan, check, end } = lease
    try {
      const total = (await this.#worker.call({ type: 'open', scan, source })) ?? 0
      for (;;) {
        check()
        const rows = (await this.#worker.call({ type: 'next', scan })) as readonly Row[]
        check()
        if (rows.length === 0) return
        yield { total, rows }
      }
    } finally {
      end()
    }
  }

  /** Aborts running and queued scans, which hold transactions and timers that keep the process alive. */
  close(): void {
    for (const bounds of [...this.#bounds]) bounds.abort(new Error('The state was closed.'))
  }

  /** The signal also ends the lease, so a caller that stops iterating does not leave its transaction open. */
  async #lease(signal: AbortSignal, limit: Limit): Promise<Lease> {
    const bounds = this.#bound(signal, limit)
    const bounded = bounds.signal
    const check = () => bounded.throwIfAborted()
    try {
      const release = await this.#slots.take(bounded)
      if (bounded.aborted) release()
      check()
      return { ...this.#begin(bounds, release), check }
    } catch (error) {
      bounds.end()
      throw error
    }
  }

  #begin(bounds: Bounds, release: () => void): Pick<Lease, 'scan' | 'end'> {
    const scan = this.#nextScan++
    let isOpen = true
    const end = () => {
      if (!isOpen) return
      isOpen = false
      bounds.signal.removeEventListener('abort', end)
      bounds.end()
      // Release on failure too: a dead worker has nothing open.
      this.#worker.call({ type: 'close', scan }).then(release, release)
    }
    bounds.signal.addEventListener('abort', end)
    return { scan, end }
  }

  /**
   * Avoids `AbortSignal.any` with `AbortSignal.timeout`: in Node 20 the timeout can be garbage collected and then never
   * fires.
   */
  #bound(signal: AbortSignal, { what, msMax }: Limit): Bounds {
    const controller = new AbortController()
    const follow = () => controller.abort(signal.reason)
    const cancel = this.#clock.after(msMax, () => {
      const message = `${what} was not read to its end within ${msMax} ms`
      controller.abort(new ScanError('scan-too-long', message))
    })
    const end = () => {
      cancel()
      signal.removeEventListener('abort', follow)
      this.#bounds.delete(controller)
    }
    this.#bounds.add(controller)
    if (signal.aborted) follow()
    else signal.addEventListener('abort', follow)
    return { signal: controller.signal, end }
  }
}
