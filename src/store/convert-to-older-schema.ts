// Converts a state to an older schema: either that of a stopped node, whose directory lock the caller holds, or the copy
// that a running node has made for a backup.

import { mkdirSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import type { Release, StateSlice } from '../lib/index.js'
import {
  removeDatabase,
  searchIndexFile,
  setCurrentDatabase,
  statePath,
  syncPath,
} from './directory-layout.js'
import { lossesOfReverse, migrate, migrateBack, schemaOf } from './migrations/index.js'
import { type Database, emptyWal, withDatabase } from './open.js'
import { hashState } from './scan/state-hash.js'
import { assertRoomForCopy, systemDiskSpace } from './snapshot/no-room-error.js'
import { removeLeftovers } from './snapshot/snapshot-files.js'
import { readState } from './tables/state-row.js'

/** The copy, and its write-ahead log while tables are rewritten. */
const COPIES = 2
/** Hashing all history could delay a download by an hour. The trial restore of the backup verifies the rest. */
const NEWEST_HISTORY: StateSlice = { rows: 1000, before: {} }

export type Conversion = {
  readonly directory: string
  /** The current state. */
  readonly databasePath: string
  /** The older schema. */
  readonly schema: number
}

/** The state's own schema, and what it holds that the older one has no place for. Changes nothing. */
export function inspectSchema({ databasePath, schema }: Conversion): {
  readonly schema: number
  readonly losses: readonly string[]
} {
  return withDatabase(databasePath, 'read', db => {
    return { schema: schemaOf(db), losses: lossesOfReverse(db, schema) }
  })
}

/** @throws NoRoomError */
export function assertRoomToConvert(databasePath: string, disk = systemDiskSpace): Promise<void> {
  return assertRoomForCopy(databasePath, disk, COPIES)
}

/**
 * Converts a copy, reads it back, and only then lets CURRENT name it.
 * @returns the path of the new state
 * @throws a readable error; CURRENT then names either state, and both are whole
 */
export async function convertState(conversion: Conversion): Promise<string> {
  const { directory, databasePath, schema } = conversion
  const path = freeStatePath(conversion)
  mkdirSync(dirname(path), { mode: 0o700 })
  try {
    const hash = withDatabase(databasePath, 'write', db => {
      // Unlike a copy of the file, this includes what a crash left in the write-ahead log.
      db.prepare('VACUUM INTO ?').run(path)
      return hashAtNewestSchema(db)
    })
    withDatabase(path, 'write', db => {
      migrateBack(db, schema)
      if (!emptyWal(db)) throw new Error(`Another program has ${path} open.`)
    })
    syncPath(path)
    withDatabase(path, 'write', db => readBack(db, { schema, hash }))
  } catch (error) {
    rmSync(dirname(path), { recursive: true, force: true })
    throw error
  }
  await setCurrentDatabase(directory, path)
  return path
}

/** Converts the file in place. @throws a readable error, after which the caller must delete the file */
export function convertBackupCopy(path: string, release: Release): void {
  withDatabase(path, 'write', db => {
    assertReadableBy(db, release)
    // A backup is a single file, so nothing may stay in a write-ahead log.
    db.pragma('journal_mode = DELETE')
    // Sorting a large table must not use up the running node's memory.
    db.pragma('temp_store = FILE')
    const hash = hashAtNewestSchema(db, NEWEST_HISTORY)
    migrateBack(db, release.schema)
    db.exec('PRAGMA incremental_vacuum')
    if (hashAtNewestSchema(db, NEWEST_HISTORY) !== hash)
      throw new Error('The converted state differs from the original.')
  })
}

function assertReadableBy(db: Database, { version, schema, commandVersion }: Release): void {
  if ((readState(db).cluster?.commandVersion ?? 1) > commandVersion)
    throw new Error(`The cluster can no longer be rolled back to ${version}.`)
  const losses = lossesOfReverse(db, schema)
  if (losses.length > 0)
    throw new Error(`The state contains data that ${version} cannot read: ${losses.join(', ')}.`)
}

/** Deletes what a node makes again by itself: the search index, snapshots, and every state but the current one. */
export function removeDerivedFiles(directory: string, databasePath: string): void {
  // An earlier run may have ended before its change of CURRENT was durable.
  syncPath(directory)
  removeLeftovers(directory, databasePath)
  removeDatabase(searchIndexFile(directory))
}

/** An install empties the folder of its snapshot's index. No snapshot has index 0. */
function freeStatePath({ directory, databasePath }: Conversion): string {
  const first = statePath(directory, '0-1')
  return first === databasePath ? statePath(directory, '0-2') : first
}

function readBack(
  db: Database,
  expected: { readonly schema: number; readonly hash: string },
): void {
  const verdict = db.pragma('integrity_check(1)', { simple: true })
  if (verdict !== 'ok') throw new Error(`The converted state cannot be read back: ${verdict}.`)
  if (schemaOf(db) !== expected.schema || hashAtNewestSchema(db) !== expected.hash)
    throw new Error('The converted state differs from the original.')
}

/** Leaves the file as it is. */
function hashAtNewestSchema(db: Database, slice?: StateSlice): string {
  db.exec('BEGIN')
  try {
    migrate(db)
    const pages = hashState(db, slice)
    for (;;) {
      const step = pages.next()
      if (step.done) return step.value.hash
    }
  } finally {
    if (db.inTransaction) db.exec('ROLLBACK')
  }
}
