// Opens or creates the current state, migrates it to the latest schema and empties its write-ahead log.
// The file CURRENT names the database in use; `setCurrentDatabase` writes it. An "image" here is a serialized SQLite database.
import { createStateFolder, currentDatabasePath, setCurrentDatabase } from './directory-layout.js'
import { migrate } from './migrations/index.js'
import { type Database, openDatabase, openSerializedDatabase, startWal } from './open.js'
import { packHistory } from './pack-history.js'
import { removeLeftovers } from './snapshot/snapshot-files.js'
import type { OpenStoreOptions, StoreDependencies } from './types.js'

export const IN_MEMORY = ':memory:'
const MIGRATION_CACHE_BYTES = 16 << 20

/** @throws a readable error if the directory or file is damaged, from a newer version, or not ours */
export async function openState(options: OpenStoreOptions): Promise<Database> {
  const { directory, cachePagesBytes: cacheBytes, image } = options
  if (directory !== IN_MEMORY) return openStateFile(directory, cacheBytes)
  const db = openSerializedDatabase(image ?? emptyImage(), cacheBytes)
  migrate(db)
  return db
}

/** Like `openState`, and also does all other work that syncs files on this thread, before the node begins to serve. */
export async function openStateToServe(
  options: OpenStoreOptions,
  log: StoreDependencies['log'],
): Promise<Database> {
  const db = await packHistory(await openState(options), options.cachePagesBytes, log)
  try {
    if (!db.memory) startWal(db)
  } catch (error) {
    db.close()
    throw error
  }
  return db
}

let cachedEmptyImage: Uint8Array | null = null

/** Cached, because simulation tests open thousands of short-lived states and running the migrations would dominate. */
export function emptyImage(): Uint8Array {
  if (cachedEmptyImage !== null) return cachedEmptyImage
  const db = openDatabase(IN_MEMORY, { mode: 'create', cacheBytes: MIGRATION_CACHE_BYTES })
  migrate(db)
  cachedEmptyImage = db.serialize()
  db.close()
  return cachedEmptyImage
}

async function openStateFile(directory: string, cacheBytes: number): Promise<Database> {
  const path = currentDatabasePath(directory)
  if (path !== null) {
    removeLeftovers(directory, path)
    return openStateAt(path, cacheBytes)
  }
  const freshPath = createStateFolder(directory)
  const db = migrateAndCheckpoint(openDatabase(freshPath, { mode: 'create', cacheBytes }))
  const applied = db.prepare('SELECT applied_index FROM state').pluck().get()
  if (applied !== 0) {
    db.close()
    throw new Error(
      `${directory}/CURRENT is missing, and ${freshPath} has applied entries up to ${applied}: restore the file from a backup, or remove the node and add it under a new id.`,
    )
  }
  try {
    await setCurrentDatabase(directory, freshPath)
    return db
  } catch (error) {
    db.close()
    throw error
  }
}

/** @throws a readable error if the file is damaged, from a newer version, or not ours */
export function openStateAt(path: string, cacheBytes: number): Database {
  return migrateAndCheckpoint(openDatabase(path, { mode: 'write', cacheBytes }))
}

/** Migrates a state file that is not in use. @throws the same errors as `openStateAt` */
export function migrateStateFile(path: string): void {
  openStateAt(path, MIGRATION_CACHE_BYTES).close()
}

/** The checkpoint makes a previous process's unsynced commits durable. */
function migrateAndCheckpoint(db: Database): Database {
  try {
    migrate(db)
    db.pragma('wal_checkpoint(TRUNCATE)')
  } catch (error) {
    db.close()
    throw error
  }
  return db
}
