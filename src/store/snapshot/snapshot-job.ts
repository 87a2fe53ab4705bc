// Defines and runs jobs for the snapshot worker.
import type { Release } from '../../lib/index.js'
import { startWorker } from '../../lib/index.js'
import type { SnapshotHeader } from '../../raft/index.js'

export type SnapshotJob =
  /** Copies the state at `databasePath` into a new file at `path`, and makes that durable. */
  | { readonly type: 'copy'; readonly databasePath: string; readonly path: string }
  /** Converts the copy at `path` to the schema of an older release. */
  | { readonly type: 'convert'; readonly path: string; readonly release: Release }
  /** Verifies a received file against the sender's header, enables incremental vacuum in it, and makes it durable. */
  | { readonly type: 'verify'; readonly path: string; readonly header: SnapshotHeader }
  /** Gives a verified file the current schema and a write-ahead log, durably. Its result is the given header. */
  | { readonly type: 'migrate'; readonly path: string; readonly header: SnapshotHeader }

export type SnapshotReport = { readonly header: SnapshotHeader } | { readonly error: string }

/** One thread per job: copying and hashing take seconds and must not block the event loop, scans or checkpoints. */
export function runSnapshotJob(job: SnapshotJob, signal: AbortSignal): Promise<SnapshotHeader> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason)
    const worker = startWorker(new URL('./snapshot-worker.js', import.meta.url), job)
    const stop = () => void worker.terminate()
    signal.addEventListener('abort', stop, { once: true })
    worker.on('message', (report: SnapshotReport) => {
      if ('header' in report) resolve(report.header)
      else reject(new Error(report.error))
    })
    worker.on('error', reject)
    // The rejection is a no-op if the worker has already replied.
    worker.on('exit', () => {
      signal.removeEventListener('abort', stop)
      reject(signal.aborted ? signal.reason : new Error('The snapshot worker ended too early.'))
    })
  })
}
