// Keeps temporary files in the data directory: in a container with a read-only root, nothing else can be written.
import { access, constants, mkdtemp, readdir, rm } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { RESTORING_FILE } from '../raft/index.js'

const CHECK_PREFIX = '.ipam-check-'
/** The copies made by checks, and the files of SQLite and of long lists, which have a name only for a moment. */
const LEFTOVER_PREFIXES = [CHECK_PREFIX, 'raft.check-', 'etilqs_', '.list-']

/**
 * Holds for all threads of this process, unless the operator chose a directory. Call it before the first database is
 * opened: SQLite reads the variable once, and our build of it has no pragma for this.
 */
export function keepSqliteFilesIn(dataDirectory: string): void {
  process.env.SQLITE_TMPDIR ||= resolve(dataDirectory)
}

/** Removes what killed processes left. The caller must hold the directory's lock. */
export async function removeLeftovers(dataDirectory: string): Promise<void> {
  for (const name of await readdir(dataDirectory)) {
    if (name === RESTORING_FILE || LEFTOVER_PREFIXES.some(prefix => name.startsWith(prefix)))
      await rm(join(dataDirectory, name), { recursive: true, force: true })
  }
}

/** `preferred`, or if that cannot be written, the data directory that the environment names, as the image's does. */
export function writableDirectory(preferred: string): Promise<string> {
  return access(preferred, constants.W_OK).then(
    () => preferred,
    () => process.env.IPAM_DATA_DIR || preferred,
  )
}

/** A new folder for the copy of a backup that is being checked. The caller removes it. */
export function createCheckFolder(parent: string): Promise<string> {
  return mkdtemp(join(parent, CHECK_PREFIX))
}
