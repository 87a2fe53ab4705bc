// Replaces a database that is not in use with a compact copy that has incremental vacuum enabled. The original stays in
// place until one atomic rename, so a crash or a full disk at any point leaves a complete database.
import { chmodSync, chownSync, renameSync, statSync } from 'node:fs'
import { dirname } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { pathExists } from '../../lib/index.js'
import { removeDatabase, syncPath } from '../directory-layout.js'
import { type Database, emptyWal, withDatabase } from '../open.js'
import {
  asNoRoomError,
  assertDiskSpace,
  NoRoomError,
  systemDiskSpace,
} from '../snapshot/no-room-error.js'
import { type FileSpace, fileSpaceOf, writeCompactCopy } from './free-pages.js'

export function readFileSpace(path: string): FileSpace {
  return withDatabase(path, 'read', fileSpaceOf)
}

/** The copy needs room only for the pages that are in use. @throws NoRoomError */
export function assertRoomToRewrite(path: string, disk = systemDiskSpace): Promise<void> {
  const { bytes, freeBytes } = readFileSpace(path)
  const what = `a copy of ${path}`
  return assertDiskSpace(disk, { what, path: dirname(path), bytes: bytes - freeBytes })
}

/**
 * Verifies the copy before it replaces the original.
 * @param copyPath an unused path on the same file system
 * @throws NoRoomError, or a readable error
 */
export function rewriteFile(path: string, copyPath: string): void {
  replaceWithCopy(path, copyPath, original => {
    withDatabase(copyPath, 'read', copy => {
      const verdict = copy.pragma('integrity_check(1)', { simple: true })
      if (verdict !== 'ok') throw new Error(`The copy failed its integrity check: ${verdict}.`)
      if (!isDeepStrictEqual(rowCountsOf(copy), rowCountsOf(original)))
        throw new Error('The copy differs from the original.')
    })
  })
}

/**
 * Converts a state from an older release's snapshot or backup, before it becomes the node's own. Without room for a
 * copy it is used as it is, because joining or restoring matters more than shrinking later.
 */
export async function convertIfRoom(path: string, disk = systemDiskSpace): Promise<void> {
  if (readFileSpace(path).isIncremental) return
  try {
    await assertRoomToRewrite(path, disk)
    replaceWithCopy(path, `${path}.converted`)
  } catch (error) {
    if (!(error instanceof NoRoomError)) throw error
  }
}

function replaceWithCopy(
  path: string,
  copyPath: string,
  verify?: (original: Database) => void,
): void {
  try {
    withDatabase(path, 'write', db => {
      if (!emptyWal(db)) throw inUseError(path)
      writeCompactCopy(db, copyPath)
      copyPermissions(path, copyPath)
      syncPath(copyPath)
      verify?.(db)
    })
    // The last connection deletes the write-ahead log. That must be durable, or SQLite could apply the log to the copy.
    if (pathExists(`${path}-wal`)) throw inUseError(path)
    syncPath(dirname(path))
    renameSync(copyPath, path)
  } catch (error) {
    removeDatabase(copyPath)
    throw asNoRoomError(error, 'the copy')
  }
  syncPath(dirname(path))
}

function inUseError(path: string): Error {
  return new Error(`Another program has ${path} open.`)
}

function copyPermissions(from: string, to: string): void {
  const wanted = statSync(from)
  const found = statSync(to)
  if (found.uid !== wanted.uid || found.gid !== wanted.gid) chownSync(to, wanted.uid, wanted.gid)
  if (found.mode !== wanted.mode) chmodSync(to, wanted.mode)
}

/** Virtual tables have no root page. Their rows are in ordinary tables. */
function rowCountsOf(db: Database): unknown[] {
  const tables = db
    .prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND rootpage > 0 ORDER BY name")
    .pluck()
    .all()
  return tables.map(name => [name, db.prepare(`SELECT count(*) FROM "${name}"`).pluck().get()])
}
