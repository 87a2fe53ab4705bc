// Opens the log's LevelDB database and translates its errors. Knowledge of LevelDB's files and codes belongs here.
import { mkdir, readdir, readFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { Level } from 'level'
import { assert } from '../../lib/index.js'
import type { Index } from '../core/index.js'
import { DirectoryInUseError } from '../data-directory/directory-lock.js'
import { syncDirectory } from '../data-directory/durable-file.js'
import { getUint64, putUint64, viewOf } from '../entry-codec.js'
import { LogDamagedError, LogStoreFailedError } from './errors.js'

export type LogDatabase = Level<Uint8Array, Uint8Array>

/**
 * Keys start with a byte that tells the kind of record. The "head" is the one record with the log's metadata: hard
 * state, compaction mark and last entry. A "group" is a run of entries; its key continues with its first index,
 * big-endian, so that groups sort by index.
 */
const headSpace = 1
const groupSpace = 2

export const logMetadataKey: Uint8Array = Uint8Array.of(headSpace)
/** Sorts after the key of every group. */
export const groupKeysEnd: Uint8Array = Uint8Array.of(groupSpace + 1)

export function groupKey(first: Index): Uint8Array {
  const key = new Uint8Array(9)
  const view = viewOf(key)
  view.setUint8(0, groupSpace)
  putUint64(view, 1, first)
  return key
}

/** @returns null for a key that is not a group's. */
export function groupFirstIndex(key: Uint8Array): Index | null {
  return key.byteLength === 9 && key[0] === groupSpace ? getUint64(viewOf(key), 1) : null
}

/**
 * Opens the database in `directory`, creating it if needed.
 *
 * LevelDB's recovery may drop bytes and report that only in its LOG file. A torn last write after a power failure is
 * harmless; any other loss is caught by `walkLog` or `verifyLogAtStartup`.
 * @returns the database and the number of bytes dropped
 * @throws DirectoryInUseError, LogDamagedError, LogStoreFailedError
 */
export async function openLogDatabase(
  directory: string,
  options: { readonly compression: boolean },
): Promise<{ readonly database: LogDatabase; readonly droppedBytes: number }> {
  const fresh = await prepareDirectory(directory)
  const database: LogDatabase = new Level(directory, {
    keyEncoding: 'view',
    valueEncoding: 'view',
    compression: options.compression,
    createIfMissing: fresh,
  })
  try {
    await database.open()
  } catch (error) {
    throw openError(directory, error)
  }
  return { database, droppedBytes: await readDroppedBytes(directory) }
}

export type Operation =
  | { readonly type: 'put'; readonly key: Uint8Array; readonly value: Uint8Array }
  | { readonly type: 'del'; readonly key: Uint8Array }

/** The private method that every abstract-level implementation provides. */
type RawBatchWriter = {
  _batch(operations: readonly Operation[], options: { readonly sync: boolean }): Promise<void>
}

/**
 * Writes atomically. Bypasses the encodings and hooks of `batch`, which raw bytes do not need and which cost more than
 * the rest of the call.
 */
export function writeBatch(
  database: LogDatabase,
  operations: readonly Operation[],
  sync: boolean,
): Promise<void> {
  assert(database.status === 'open', 'The log is open.')
  return (database as unknown as RawBatchWriter)._batch(operations, { sync })
}

/**
 * Creates the directory, and returns true if it holds no database yet. LevelDB's own check looks only at the file
 * CURRENT, so it would start a new database if just that file were lost.
 */
async function prepareDirectory(directory: string): Promise<boolean> {
  const firstCreated = await mkdir(directory, { recursive: true, mode: 0o700 })
  if (firstCreated !== undefined) await syncDirectory(dirname(firstCreated))
  const files = await readdir(directory)
  return !files.some(file => file === 'CURRENT' || file.endsWith('.log') || file.endsWith('.ldb'))
}

async function readDroppedBytes(directory: string): Promise<number> {
  const report = await readFile(join(directory, 'LOG'), 'utf8').catch(() => '')
  let bytes = 0
  for (const match of report.matchAll(/: dropping (\d+) bytes;/g)) bytes += Number(match[1])
  return bytes
}

function openError(directory: string, error: unknown): Error {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
  const { code, message } = describe(cause)
  if (code === 'LEVEL_LOCKED') return new DirectoryInUseError(directory, { cause })
  const filesMissing = /No such file|does not exist/.test(message)
  if (code === 'LEVEL_CORRUPTION' || code === 'LEVEL_INVALID_ARGUMENT' || filesMissing) {
    return corruptError(directory, cause)
  }
  return new LogStoreFailedError(`The Raft log in ${directory} cannot be opened: ${message}`, {
    cause,
  })
}

/** Maps a read error to LogDamagedError if LevelDB reports corruption, otherwise to LogStoreFailedError. */
export function readError(directory: string, error: unknown): Error {
  if (error instanceof LogDamagedError) return error
  const { code, message } = describe(error)
  if (code === 'LEVEL_CORRUPTION') return corruptError(directory, error)
  return new LogStoreFailedError(`The Raft log in ${directory} cannot be read: ${message}`, {
    cause: error,
  })
}

function corruptError(directory: string, cause: unknown): LogDamagedError {
  const detail = `LevelDB says "${describe(cause).message}".`
  return new LogDamagedError('database-corrupt', directory, null, detail, { cause })
}

function describe(error: unknown): { readonly code: string; readonly message: string } {
  if (!(error instanceof Error)) return { code: '', message: String(error) }
  return { code: 'code' in error ? String(error.code) : '', message: error.message }
}
