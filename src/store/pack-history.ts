// At a node's start, packs the history that an older program left loose, and gives the space back. Each slice is a
// transaction and readers take lines from either table, so the work may be cut off anywhere and goes on next time.
import { renameSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { syncPath } from './directory-layout.js'
import { type Database, emptyWal, openDatabase } from './open.js'
import { BLOCK_LINES, ChangePacker } from './tables/change-packer.js'
import { readState } from './tables/state-row.js'
import type { StoreDependencies } from './types.js'
import { fileSpaceOf, writeCompactCopy } from './vacuum/free-pages.js'

const SLICE_LINES = 5000
/** For the estimate in the log; on the slow side. */
const LINES_PER_SECOND = 50_000
/** The file is copied if at least this share of it is free. */
const FREE_SHARE_MIN = 0.25

type Log = StoreDependencies['log']

/** @returns the connection to use from now on. @throws on disk failure, after closing the one that was given */
export async function packHistory(db: Database, cacheBytes: number, log: Log): Promise<Database> {
  if (db.memory) return db
  const copyPath = `${db.name}.packed`
  try {
    rmSync(`${copyPath}-journal`, { force: true })
    rmSync(copyPath, { force: true })
    const changes = db.prepare('SELECT count(*) FROM changes').pluck().get() as number
    if (changes < BLOCK_LINES) return db
    log.info({ changes, seconds: Math.ceil(changes / LINES_PER_SECOND) }, 'packing the history')
    await packSlices(db)
    if (freeShareOf(db) < FREE_SHARE_MIN || !emptyWal(db)) return db
    if (!copyWithoutFreePages(db, copyPath, log)) return db
  } catch (error) {
    db.close()
    throw error
  }
  // The write-ahead log is empty, so none of it can be mistaken for the copy's.
  db.close()
  renameSync(copyPath, db.name)
  syncPath(dirname(db.name))
  return openDatabase(db.name, { mode: 'write', cacheBytes })
}

async function packSlices(db: Database): Promise<void> {
  const packer = new ChangePacker(db, readState(db))
  const packAfter = db.transaction((after: number) => packer.packLooseAfter(after, SLICE_LINES))
  for (let done: number | null = -1; done !== null;) {
    done = packAfter.immediate(done)
    db.pragma('wal_checkpoint(TRUNCATE)')
    await setImmediate()
  }
}

function freeShareOf(db: Database): number {
  const { bytes, freeBytes } = fileSpaceOf(db)
  return freeBytes / bytes
}

/** A plain VACUUM would build its copy in memory. @returns false if it failed, as on a full disk */
function copyWithoutFreePages(db: Database, path: string, log: Log): boolean {
  try {
    writeCompactCopy(db, path)
    syncPath(path)
    return true
  } catch (error) {
    rmSync(path, { force: true })
    log.warn({ error: String(error) }, 'the state keeps its size, and reuses the free space')
    return false
  }
}
