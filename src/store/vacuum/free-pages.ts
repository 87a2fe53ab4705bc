// SQLite's incremental vacuum, which moves pages from the end of a file into its free pages so that the file can shrink.
// It works only in a file that was created with it enabled, which releases up to 1.4.0 did not do.
import type { Database } from '../open.js'

const AUTO_VACUUM_INCREMENTAL = 2
/** Routine pruning frees 1% of the history, which new rows soon reuse. */
const START_SHARE = 0.05
const START_BYTES_MIN = 1 << 20
/** SQLite may search the whole free list for each page that it removes, so the list is kept short. */
const START_BYTES_MAX = 64 << 20

export type FileSpace = {
  /** The size of the file once its write-ahead log has been checkpointed. */
  readonly bytes: number
  readonly freeBytes: number
  /** Whether incremental vacuum is enabled. */
  readonly isIncremental: boolean
}

export function fileSpaceOf(db: Database): FileSpace {
  const pageBytes = readPragma(db, 'page_size')
  return {
    bytes: readPragma(db, 'page_count') * pageBytes,
    freeBytes: readPragma(db, 'freelist_count') * pageBytes,
    isIncremental: readPragma(db, 'auto_vacuum') === AUTO_VACUUM_INCREMENTAL,
  }
}

export function isVacuumDue({ bytes, freeBytes, isIncremental }: FileSpace): boolean {
  const startBytes = Math.min(START_BYTES_MAX, Math.max(START_BYTES_MIN, bytes * START_SHARE))
  return isIncremental && freeBytes >= startBytes
}

export type StepLimits = { readonly pagesMax: number; readonly msMax: number }

/**
 * Removes free pages in a transaction of its own. The time is checked after every page, because each may need a read
 * from a slow disk. The file shrinks at the next complete checkpoint.
 * @returns how many pages were removed; 0 only if none was free
 */
export function vacuumStep(db: Database, { pagesMax, msMax }: StepLimits): number {
  const deadlineMs = performance.now() + msMax
  const wanted = Math.min(pagesMax, readPragma(db, 'freelist_count'))
  if (wanted === 0) return 0
  const removePages = db.transaction(() => {
    let removed = 0
    do {
      db.exec('PRAGMA incremental_vacuum(1)')
      removed++
    } while (removed < wanted && performance.now() < deadlineMs)
    return removed
  })
  return removePages.immediate()
}

/** Writes a consistent copy that has no free pages, and has incremental vacuum enabled even if the original does not. */
export function writeCompactCopy(db: Database, path: string): void {
  // On such a file the pragma writes nothing, and only affects the copy.
  if (readPragma(db, 'auto_vacuum') === 0) db.pragma('auto_vacuum = INCREMENTAL')
  db.prepare('VACUUM INTO ?').run(path)
}

function readPragma(db: Database, name: string): number {
  return db.pragma(name, { simple: true }) as number
}
