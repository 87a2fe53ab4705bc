// Opens the log's LevelDB database and translates its errors. Knowledge of LevelDB's files and codes belongs here.
import { Level } from 'level'
import { assert } from '../../lib/index.js'
import type { Index } from '../core/index.js'
import { DirectoryInUseError } from '../data-directory/directory-lock.js'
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

export type OpenOptions = {
  /** The log's directory, or a copy of it. */
  readonly folder: string
  /** The files in it. */
  readonly names: readonly string[]
  readonly compression: boolean
}

/**
 * Opens a database, or creates one. A failed read can lose data here: see log-copy.ts.
 * @param directory the log's directory, which is named in error messages
 * @throws DirectoryInUseError, LogDamagedError, LogStoreFailedError
 */
export async function openLogDatabase(
  directory: string,
  options: OpenOptions,
): Promise<LogDatabase> {
  const database: LogDatabase = new Level(options.folder, {
    keyEncoding: 'view',
    valueEncoding: 'view',
    compression: options.compression,
    createIfMissing: !holdsDatabase(options.names),
  })
  try {
    await database.open()
  } catch (error) {
    throw openError(directory, options, error)
  }
  return database
}

/** LevelDB's own check looks only at the file CURRENT, so it would start a new database if just that file were lost. */
export function holdsDatabase(names: readonly string[]): boolean {
  return names.some(name => name === 'CURRENT' || name.endsWith('.log') || name.endsWith('.ldb'))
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

function openError(directory: string, { folder, names }: OpenOptions, error: unknown): Error {
  const cause = error instanceof Error && error.cause instanceof Error ? error.cause : error
  const { code, message: text } = describe(cause)
  if (code === 'LEVEL_LOCKED') return new DirectoryInUseError(directory, { cause })
  const message = text.replaceAll(folder, directory)
  // LevelDB reports the same error for a missing file and for an existing file whose lookup failed.
  const missed = /does not exist/.test(text)
    ? 'CURRENT'
    : /missing files.*?(\d+\.ldb)/.exec(text)?.[1]
  const isLookupFailure = missed !== undefined && names.includes(missed)
  const isDamage =
    code === 'LEVEL_CORRUPTION' ||
    code === 'LEVEL_INVALID_ARGUMENT' ||
    /No such file|does not exist/.test(text)
  if (isDamage && !isLookupFailure) return corruptError(directory, message, cause)
  const reason = isLookupFailure
    ? `its file ${missed} is there, but could not be looked up`
    : message
  return new LogStoreFailedError(`The Raft log in ${directory} cannot be opened: ${reason}`, {
    cause,
  })
}

/** Maps a read error to LogDamagedError if LevelDB reports corruption, otherwise to LogStoreFailedError. */
export function readError(directory: string, error: unknown): Error {
  if (error instanceof LogDamagedError) return error
  const { code, message } = describe(error)
  if (code === 'LEVEL_CORRUPTION') return corruptError(directory, message, error)
  return new LogStoreFailedError(`The Raft log in ${directory} cannot be read: ${message}`, {
    cause: error,
  })
}

function corruptError(directory: string, message: string, cause: unknown): LogDamagedError {
  const detail = `LevelDB says "${message}".`
  return new LogDamagedError('database-corrupt', directory, null, detail, { cause })
}

function describe(error: unknown): { readonly code: string; readonly message: string } {
  if (!(error instanceof Error)) return { code: '', message: String(error) }
  return { code: 'code' in error ? String(error.code) : '', message: error.message }
}
