// Opens our databases with the settings that the store relies on. Only this file imports the SQLite driver.
import SqliteDatabase from 'better-sqlite3'

export type Database = SqliteDatabase.Database
export type Statement<
  Parameters extends unknown[] = unknown[],
  Row = unknown,
> = SqliteDatabase.Statement<Parameters, Row>

/** "IPAM" in the file header, so that another program's database is never mistaken for ours. */
export const APPLICATION_ID = 0x4950414d
/** How long a statement waits for a lock. The checkpoint worker holds one for two fsyncs when it resets the WAL. */
const BUSY_TIMEOUT_MS = 5000

export type OpenOptions = {
  /** `create` creates a missing file; `write` and `read` require it to exist. */
  readonly mode: 'create' | 'write' | 'read'
  /** Page cache size. */
  readonly cacheBytes: number
}

/** @param path a file path or `:memory:` @throws a readable error if the file is not an SQLite database, or not ours */
export function openDatabase(path: string, options: OpenOptions): Database {
  const db = connect(path, {
    readonly: options.mode === 'read',
    fileMustExist: options.mode !== 'create',
    timeout: BUSY_TIMEOUT_MS,
  })
  try {
    setPragmas(db, options)
    assertOurs(db, path)
  } catch (error) {
    db.close()
    throw error
  }
  return db
}

/** The first connection loads the native addon, which may be missing or built for another Node version. */
function connect(path: string, options: SqliteDatabase.Options): Database {
  try {
    return new SqliteDatabase(path, options)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    if (code !== 'ERR_DLOPEN_FAILED' && !message.includes('locate the bindings file')) throw error
    throw new Error(
      `SQLite is not compiled for Node ${process.version}. In a clone, run npm run build; if ipam is installed, reinstall it: ` +
        'npm install -g --allow-scripts=better-sqlite3 …',
      { cause: error },
    )
  }
}

/** Opens an in-memory database from the output of `serialize`. */
export function openSerializedDatabase(image: Uint8Array, cacheBytes: number): Database {
  const db = new SqliteDatabase(Buffer.from(image))
  setPragmas(db, { mode: 'write', cacheBytes })
  assertOurs(db, 'the image')
  return db
}

function setPragmas(db: Database, { mode, cacheBytes }: OpenOptions): void {
  // A negative size is in KiB rather than pages.
  db.pragma(`cache_size = -${Math.max(1, Math.round(cacheBytes / 1024))}`)
  db.pragma('temp_store = MEMORY')
  db.pragma('trusted_schema = OFF')
  // The ledger checks references itself, and ended allocations outlive their networks.
  db.pragma('foreign_keys = OFF')
  if (mode === 'read' || db.memory) return
  const journal = db.pragma('journal_mode = WAL', { simple: true })
  if (journal !== 'wal') {
    throw new Error(
      `${db.name} cannot have a write-ahead log (journal mode ${journal}): its file system has no shared memory. Use a local disk.`,
    )
  }
  // Commits need no fsync: the Raft log is the source of truth, and is compacted only as far as the state is synced.
  db.pragma('synchronous = NORMAL')
  // A worker thread runs the checkpoints; on this connection they would delay Raft heartbeats.
  db.pragma('wal_autocheckpoint = 0')
}

function assertOurs(db: Database, path: string): void {
  const applicationId = db.pragma('application_id', { simple: true })
  if (applicationId === APPLICATION_ID) return
  const tables = db.prepare('SELECT count(*) FROM sqlite_schema').pluck().get()
  if (applicationId !== 0 || tables !== 0) {
    throw new Error(`${path} is a database of another program (application id ${applicationId}).`)
  }
}
