// Runs log store calls (writes and compactions) one at a time.
import { assert } from '../lib/index.js'
import type { Index, Write } from './core/index.js'
import type { DiskWatch } from './disk-watch.js'
import type { RaftMetrics } from './metrics.js'
import type { Clock, LogStore, SnapshotStore } from './ports.js'

export type LogWriterDependencies = {
  readonly logStore: LogStore
  readonly clock: Clock
  readonly metrics: RaftMetrics
  readonly watch: DiskWatch
  /** Called when a log store call fails. The log must not be used afterwards, since its content is unknown. */
  readonly onError: (error: Error) => void
}

export class LogWriter {
  readonly #dependencies: LogWriterDependencies
  #inFlight: Promise<void> | null = null

  constructor(dependencies: LogWriterDependencies) {
    this.#dependencies = dependencies
  }

  get busy(): boolean {
    return this.#inFlight !== null
  }

  /** @param done called when the Write is on disk; never after an error */
  write({ hardState, entries, mustSync }: Write, done: () => void): void {
    const { logStore, clock, metrics, watch } = this.#dependencies
    const startedMs = clock.monotonicMs()
    const sync = mustSync || entries.length > 0
    const work = () => logStore.append({ hardState, entries, sync })
    this.#runWatched(work, () => {
      const durationMs = clock.monotonicMs() - startedMs
      // A write without entries stores a term or a vote, which takes three syncs. Counting those would make a 10 ms
      // disk look like a 30 ms disk after a few elections.
      if (entries.length > 0) watch.recordFsync(durationMs)
      metrics.logWriteSeconds?.(durationMs / 1000)
      metrics.logWriteEntries?.(entries.length)
      done()
    })
  }

  /**
   * Installs a snapshot in three steps: persist term, vote and `commit`; replace the state; compact the log. After a
   * crash at any point, either the log reaches the state's last applied entry, or the snapshot store knows that an
   * install was in progress.
   * @param commit the highest committed index that is in the log on disk
   */
  install(
    { hardState, snapshot }: Write,
    { store, commit }: { readonly store: SnapshotStore; readonly commit: Index },
    done: () => void,
  ): void {
    assert(snapshot !== null, 'this Write installs a snapshot')
    const { logStore } = this.#dependencies
    this.#run(async () => {
      await logStore.append({ hardState: { ...hardState, commit }, entries: [], sync: true })
      await store.install(snapshot)
      const { index, term, timeMs } = snapshot
      await logStore.compact({ index, term, timeMs })
      await store.installed()
    }, done)
  }

  compact(mark: Parameters<LogStore['compact']>[0], done: () => void): void {
    this.#runWatched(() => this.#dependencies.logStore.compact(mark), done)
  }

  /** Resolves when no call is running; never rejects. */
  async settled(): Promise<void> {
    await this.#inFlight
  }

  /**
   * Watches the call for disk stalls. Snapshot installs are exempt: they scale with the size of the state, and never
   * run on a leader.
   */
  #runWatched(work: () => Promise<void>, done: () => void): void {
    const { watch } = this.#dependencies
    watch.callStarted()
    this.#run(work, () => {
      watch.callEnded()
      done()
    })
  }

  #run(work: () => Promise<void>, done: () => void): void {
    assert(this.#inFlight === null, 'calls to the log store never overlap')
    this.#inFlight = work().then(
      () => {
        this.#inFlight = null
        done()
      },
      error => {
        this.#inFlight = null
        const reason = error instanceof Error ? error : new Error(String(error))
        this.#dependencies.onError(reason)
      },
    )
  }
}
