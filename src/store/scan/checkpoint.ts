// Runs one checkpoint in the worker: fsyncs the write-ahead log, then copies it into the database file.
import { syncPath } from '../directory-layout.js'
import type { Database } from '../open.js'
import type { CheckpointReport } from './messages.js'

/** The result of `wal_checkpoint`. `log`: pages in the WAL; `checkpointed`: pages copied; both -1 if it did not run. */
type CheckpointRow = { readonly busy: number; readonly log: number; readonly checkpointed: number }

/**
 * Reports as `durableIndex` the last Raft log index whose changes survive a power cut. It is read first, so everything
 * up to it is already committed, to the WAL or the database file. The explicit fsync then covers the WAL. Pages copied
 * earlier are durable too: at synchronous=NORMAL, SQLite syncs the WAL before copying, and the database before
 * restarting a fully copied WAL (sqlite.org/wal.html, Performance Considerations). So the index does not depend on this
 * copy, and advances even if a long scan keeps the copy from finishing.
 * @param reset wait for a gap between writers and make the next commit restart the WAL. Otherwise a WAL under constant
 * writes is never fully copied and keeps growing.
 * @param truncate a reset also shrinks the WAL's file to nothing
 */
export function checkpoint(db: Database, reset: boolean, truncate = false): CheckpointReport {
  const durableIndex = db.prepare('SELECT applied_index FROM state').pluck().get() as number
  syncPath(`${db.name}-wal`)
  const resetMode = truncate ? 'TRUNCATE' : 'RESTART'
  const mode = reset ? resetMode : 'PASSIVE'
  const [row] = db.pragma(`wal_checkpoint(${mode})`) as CheckpointRow[]
  // `busy` means that another connection was in the way, such as a commit in progress. The next
  // checkpoint copies the rest.
  const isBusy = row !== undefined && row.busy !== 0
  if (row === undefined || (row.log < 0 && !isBusy)) {
    throw new Error(`${db.name} has no write-ahead log.`)
  }
  return {
    durableIndex,
    walPages: Math.max(0, row.log),
    movedPages: Math.max(0, row.checkpointed),
    didReset: reset && !isBusy,
  }
}
