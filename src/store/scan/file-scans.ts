// Scans (long reads) of a state on disk. They run in a worker thread, one page at a time, as the caller iterates.
// Each scan holds one of a limited number of slots.
import type { StateSlice } from '../../lib/index.js'
import type { Clock } from '../../raft/index.js'
import { BaseScans } from './base-scans.js'
import { ScanError, type ScanSlots } from './scan-slots.js'
import type { ScanRow, ScanSource } from './scan-source.js'
import type { CountedSlice } from './scans.js'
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
type AbortScope = { readonly signal: AbortSignal; readonly end: () => void }
/** `label` names the data being read in error messages. */
type Limit = { readonly label: string; readonly msMax: number }
/** A running scan or hash. `scan` is its id, and `check` throws if it was aborted. */
type ActiveScan = { readonly scan: number; readonly check: () => void; readonly end: () => void }

export class FileScans extends BaseScans {
  readonly #options: FileScansOptions
  readonly #worker: Pick<StateWorker, 'call'>
  readonly #slots: ScanSlots
  readonly #clock: Clock
  readonly #controllers = new Set<AbortController>()
  #nextScan = 1

  constructor(options: FileScansOptions, { worker, slots, clock }: FileScansDependencies) {
    super()
    this.#options = options
    this.#worker = worker
    this.#slots = slots
    this.#clock = clock
  }

  async stateHash(signal: AbortSignal): Promise<StateHash> {
    const active = await this.#startScan(signal, {
      label: 'the state',
      msMax: this.#options.hashMsMax,
    })
    try {
      return await this.#worker.call({ type: 'hash', scan: active.scan })
    } catch (error) {
      active.check()
      throw error
    } finally {
      active.end()
    }
  }

  /**
   * Hashes the state as applied right now. If a commit lands before the worker starts, the result has a later index.
   * Returns null if no scan slot is available.
   */
  hashNow(slice?: StateSlice): Promise<StateHash> | null {
    const release = this.#slots.takeNow()
    if (release === null) return null
    const scope = this.#abortScope(new AbortController().signal, {
      label: 'the state',
      msMax: this.#options.hashMsMax,
    })
    const { scan, end } = this.#begin(scope, release)
    return this.#worker.call({ type: 'hash', scan, slice }).finally(end)
  }

  protected async *pages<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<readonly Row[], void, void> {
    for await (const { rows } of this.slices<Row>(source, signal)) yield rows
  }

  /** Like `pages`, but each page comes with the total row count, or 0 if the source does not count. */
  protected async *slices<Row extends ScanRow>(
    source: ScanSource,
    signal: AbortSignal,
  ): AsyncGenerator<CountedSlice<Row>, void, void> {
    const active = await this.#startScan(signal, {
      label: 'the list',
      msMax: this.#options.scanMsMax,
    })
    const { scan, check, end } = active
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
    for (const controller of [...this.#controllers])
      controller.abort(new Error('The state was closed.'))
  }

  /** The signal also ends the scan, so a caller that stops iterating does not leave its transaction open. */
  async #startScan(signal: AbortSignal, limit: Limit): Promise<ActiveScan> {
    const scope = this.#abortScope(signal, limit)
    const scopeSignal = scope.signal
    const check = () => scopeSignal.throwIfAborted()
    try {
      const release = await this.#slots.take(scopeSignal)
      if (scopeSignal.aborted) release()
      check()
      return { ...this.#begin(scope, release), check }
    } catch (error) {
      scope.end()
      throw error
    }
  }

  #begin(scope: AbortScope, release: () => void): Pick<ActiveScan, 'scan' | 'end'> {
    const scan = this.#nextScan++
    let isOpen = true
    const end = () => {
      if (!isOpen) return
      isOpen = false
      scope.signal.removeEventListener('abort', end)
      scope.end()
      // Release the slot even if the call fails: a dead worker has nothing open.
      this.#worker.call({ type: 'close', scan }).then(release, release)
    }
    scope.signal.addEventListener('abort', end)
    return { scan, end }
  }

  /** The scope is aborted by the caller's signal, by the time limit on the injected clock, and by `close`. */
  #abortScope(signal: AbortSignal, { label, msMax }: Limit): AbortScope {
    const controller = new AbortController()
    const onAbort = () => controller.abort(signal.reason)
    const cancel = this.#clock.after(msMax, () => {
      const message = `${label} was not read to its end within ${msMax} ms`
      controller.abort(new ScanError('scan-too-long', message))
    })
    const end = () => {
      cancel()
      signal.removeEventListener('abort', onAbort)
      this.#controllers.delete(controller)
    }
    this.#controllers.add(controller)
    if (signal.aborted) onAbort()
    else signal.addEventListener('abort', onAbort)
    return { signal: controller.signal, end }
  }
}
