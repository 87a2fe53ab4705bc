// Opens the log's database for writing, after its recovery was verified in a copy (see log-copy.ts).
import { mkdir, rm } from 'node:fs/promises'
import { dirname, join, resolve } from 'node:path'
import { DirectoryInUseError } from '../data-directory/directory-lock.js'
import { syncDirectory } from '../data-directory/durable-file.js'
import { holdsDatabase, type LogDatabase, openLogDatabase } from './level-database.js'
import { adoptLogCopy, type LogCopy, listFiles, readLogCopy } from './log-copy.js'

/** Inside the log's folder, which may be on a disk of its own. */
const COPY_FOLDER = 'recovery'

/** A file lock keeps only other processes out. */
const openDirectories = new Set<string>()

/**
 * Creates the database if there is none. If this fails, the log holds what it held before.
 * @param read verifies and loads the log; `contents` is null for a new database
 * @throws DirectoryInUseError, LogDamagedError, LogStoreFailedError, file system errors
 */
export async function openLog<Contents>(
  directory: string,
  compression: boolean,
  read: (database: LogDatabase) => Promise<Contents>,
): Promise<LogCopy<Contents | null> & { readonly database: LogDatabase }> {
  const path = resolve(directory)
  if (openDirectories.has(path)) throw new DirectoryInUseError(directory)
  openDirectories.add(path)
  try {
    const firstCreated = await mkdir(directory, { recursive: true, mode: 0o700 })
    if (firstCreated !== undefined) await syncDirectory(dirname(firstCreated))
    const recovered = holdsDatabase(await listFiles(directory))
      ? await recover(directory, compression, read)
      : { contents: null, droppedBytes: 0 }
    const names = await listFiles(directory)
    // Its only write-ahead file is now empty, so a failed read of that loses nothing.
    const database = await openLogDatabase(directory, { folder: directory, names, compression })
    database.once('closed', () => openDirectories.delete(path))
    return { ...recovered, database }
  } catch (error) {
    openDirectories.delete(path)
    throw error
  }
}

async function recover<Contents>(
  directory: string,
  compression: boolean,
  read: (database: LogDatabase) => Promise<Contents>,
): Promise<LogCopy<Contents>> {
  const copy = join(directory, COPY_FOLDER)
  const remove = () => rm(copy, { recursive: true, force: true })
  await remove()
  try {
    await mkdir(copy, { mode: 0o700 })
    const recovered = await readLogCopy(directory, { copy, mayLink: true, compression }, read)
    await adoptLogCopy(directory, copy)
    return recovered
  } finally {
    // What stays is removed at the next start.
    await remove().catch(() => {})
  }
}
