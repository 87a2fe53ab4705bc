// Takes the state of a stopped node back to an older schema. The caller holds the directory's lock.
import { mkdirSync, rmSync } from 'node:fs'
import { dirname } from 'node:path'
import {
  finderFile,
  removeDatabase,
  setCurrentDatabase,
  statePath,
  syncPath,
} from './directory-layout.js'
import { lossesOfReverse, migrate, migrateBack, schemaOf } from './migrations/index.js'
import { type Database, emptyWal, withDatabase } from './open.js'
import { hashState } from './scan/state-hash.js'
import { assertRoomForCopy, systemDiskSpace } from './snapshot/no-room-error.js'
import { removeLeftovers } from './snapshot/snapshot-files.js'

/** The copy, and its write-ahead log while tables are rewritten. */
const COPIES = 2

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

/** Deletes what a node makes again by itself: the search index, snapshots, and every state but the current one. */
export function removeDerivedFiles(directory: string, databasePath: string): void {
  // An earlier run may have ended before its change of CURRENT was durable.
  syncPath(directory)
  removeLeftovers(directory, databasePath)
  removeDatabase(finderFile(directory))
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
function hashAtNewestSchema(db: Database): string {
  db.exec('BEGIN')
  try {
    migrate(db)
    const pages = hashState(db)
    for (;;) {
      const step = pages.next()
      if (step.done) return step.value.hash
    }
  } finally {
    if (db.inTransaction) db.exec('ROLLBACK')
  }
}
