// Opens our databases with the settings that the store relies on. Only this file loads the SQLite driver.
import { createRequire } from 'node:module'
import type SqliteDatabase from 'better-sqlite3'
import { withOpaqueParameters } from './opaque-parameters.js'

export type Database = SqliteDatabase.Database
export type Statement<
  Parameters extends unknown[] = unknown[],
  Row = unknown,
> = SqliteDatabase.Statement<Parameters, Row>

/** "IPAM" in the file header, so that another program's database is never mistaken for ours. */
export const APPLICATION_ID = 0x4950414d
/** How long a statement waits for another program's lock. A node's own threads take turns without it. */
const BUSY_TIMEOUT_MS = 5000
const BRIEF_USE_CACHE_BYTES = 16 << 20

export type OpenOptions = {
  /** `create` creates a missing file; `write` and `read` require it to exist. */
  readonly mode: 'create' | 'write' | 'read'
  /** Page cache size. */
  readonly cacheBytes: number
}

type ConnectionClass = new (source: string | Buffer, options: SqliteDatabase.Options) => Database

let Connection: ConnectionClass | undefined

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

/** Opens a database for the duration of `work`. */
export function withDatabase<T>(
  path: string,
  mode: OpenOptions['mode'],
  work: (db: Database) => T,
): T {
  const db = openDatabase(path, { mode, cacheBytes: BRIEF_USE_CACHE_BYTES })
  try {
    return work(db)
  } finally {
    db.close()
  }
}

/**
 * Opens any database, without our settings. The first connection loads the driver, which may be missing or built for
 * another Node version.
 */
export function connect(source: string | Buffer, options: SqliteDatabase.Options = {}): Database {
  try {
    Connection ??= connectionClass(createRequire(import.meta.url)('better-sqlite3'))
    return new Connection(source, options)
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException
    const isMissing = code === 'MODULE_NOT_FOUND' || message.includes('locate the bindings file')
    if (!isMissing && code !== 'ERR_DLOPEN_FAILED') throw error
    throw new Error(
      `SQLite is not compiled for Node ${process.version}. In a clone, run npm run build; if ipam is installed, reinstall it.`,
      { cause: error },
    )
  }
}

function connectionClass(Driver: ConnectionClass): ConnectionClass {
  return class extends Driver {
    override prepare<Parameters extends unknown[] | object, Row>(sql: string) {
      return super.prepare<Parameters, Row>(withOpaqueParameters(sql))
    }
  }
}

/** For a process that is about to become a user who may not be able to read the program's files. */
export function loadDriver(): void {
  connect(':memory:').close()
}

/** Opens an in-memory database from the output of `serialize`. */
export function openSerializedDatabase(image: Uint8Array, cacheBytes: number): Database {
  const db = connect(Buffer.from(image))
  setPragmas(db, { mode: 'write', cacheBytes })
  assertOurs(db, 'the image')
  return db
}

/** A failed call or a lack of room or memory. After these SQLite may roll back. */
export function isDiskError(error: unknown): boolean {
  return /^SQLITE_(IOERR|FULL|NOMEM)/.test((error as NodeJS.ErrnoException).code ?? '')
}

/** Moves the write-ahead log into the file, durably. @returns false if another connection kept it from finishing */
export function emptyWal(db: Database): boolean {
  return db.pragma('wal_checkpoint(TRUNCATE)', { simple: true }) === 0
}

/**
 * Commits a write that changes nothing. The first commit into an empty or fully copied write-ahead log syncs the log's
 * header, so after this call the next writer does not have to.
 */
export function startWal(db: Database): void {
  db.pragma(`user_version = ${db.pragma('user_version', { simple: true })}`)
}

function setPragmas(db: Database, { mode, cacheBytes }: OpenOptions): void {
  // A negative size is in KiB rather than pages.
  db.pragma(`cache_size = -${Math.max(1, Math.round(cacheBytes / 1024))}`)
  db.pragma('temp_store = MEMORY')
  db.pragma('trusted_schema = OFF')
  // The ledger checks references itself, and ended allocations outlive their networks.
  db.pragma('foreign_keys = OFF')
  if (mode === 'read' || db.memory) return
  // Incremental vacuum can be enabled only before the first page is written, which setting the journal mode does.
  const isNewFile = mode === 'create' && db.pragma('page_count', { simple: true }) === 0
  if (isNewFile) db.pragma('auto_vacuum = INCREMENTAL')
  const journal = db.pragma('journal_mode = WAL', { simple: true })
  if (journal !== 'wal') {
    throw new Error(
      `${db.name} cannot have a write-ahead log (journal mode ${journal}): its file system has no shared memory. Use a local disk.`,
    )
  }
  // Commits need no fsync: the Raft log is the source of truth, and is compacted only as far as the state is synced.
  db.pragma('synchronous = NORMAL')
  // A worker thread runs the checkpoints; on this connection they would delay requests.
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
