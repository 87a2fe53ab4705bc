// On-disk layout: `<directory>/CURRENT` points to `state/<index>-<term>`, which contains `state.db`. A snapshot is
// installed in a new folder by replacing CURRENT. A database is never renamed over another, because a leftover
// write-ahead log would bring back old rows.
import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  rmSync,
} from 'node:fs'
import { open, rename } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pathExists } from '../lib/index.js'

const POINTER_FILE = 'CURRENT'
const STATES_FOLDER = 'state'
const DATABASE_FILE = 'state.db'
/** The search index. It is separate from the state, and not part of any snapshot, backup or hash. */
const SEARCH_INDEX_FILE = 'finder.db'
const FRESH_STATE = `${STATES_FOLDER}/0-0`
const STATE_NAME = /^state\/\d+-\d+$/

/** The database that CURRENT points to; null if there is no state yet. @throws if the directory is damaged */
export function currentDatabasePath(directory: string): string | null {
  const pointer = join(directory, POINTER_FILE)
  if (!pathExists(pointer)) {
    const states = listStateFolders(directory)
    if (states.some(name => name !== FRESH_STATE)) {
      throw new Error(
        `${pointer} is missing, and there is state beside it (${states.join(', ')}): restore the file from a backup, or remove the node and add it under a new id.`,
      )
    }
    return null
  }
  const name = readFileSync(pointer, 'utf8').trim()
  if (!STATE_NAME.test(name)) {
    throw new Error(`${pointer} is damaged: it should name state/<index>-<term>.`)
  }
  const path = join(directory, name, DATABASE_FILE)
  if (!pathExists(path)) throw new Error(`${path} is missing, and ${pointer} names it.`)
  return path
}

/** Creates the state folder for a new node. @returns the path for its database */
export function createStateFolder(directory: string): string {
  mkdirSync(join(directory, FRESH_STATE), { recursive: true, mode: 0o700 })
  return join(directory, FRESH_STATE, DATABASE_FILE)
}

/**
 * Points CURRENT at the folder of `databasePath`, atomically even on power loss. The database must already be durable.
 * It may be open, so it is never opened here: closing it again would drop SQLite's locks.
 * @param onStep called before each disk operation
 */
export async function setCurrentDatabase(
  directory: string,
  databasePath: string,
  onStep: (step: PointStep) => void = () => {},
): Promise<void> {
  const folder = dirname(databasePath)
  const name = `${STATES_FOLDER}/${folder.slice(join(directory, STATES_FOLDER).length + 1)}`
  onStep('sync-folder')
  await syncPathAsync(folder)
  await syncPathAsync(dirname(folder))
  onStep('write-pointer')
  const temporary = join(directory, `${POINTER_FILE}.new`)
  const file = await open(temporary, 'w', 0o600)
  try {
    await file.writeFile(`${name}\n`)
    await file.sync()
  } finally {
    await file.close()
  }
  onStep('rename-pointer')
  await rename(temporary, join(directory, POINTER_FILE))
  onStep('sync-pointer')
  await syncPathAsync(directory)
}

export type PointStep = 'sync-folder' | 'write-pointer' | 'rename-pointer' | 'sync-pointer'

/** The search index; it may be deleted while the node is stopped. */
export function searchIndexFile(directory: string): string {
  return join(directory, SEARCH_INDEX_FILE)
}

/** Path for the database of an installed snapshot. @param name its folder, `<index>-<term>` */
export function statePath(directory: string, name: string): string {
  return join(directory, STATES_FOLDER, name, DATABASE_FILE)
}

/** Deletes a database that nobody has open. Its side files go first: they would be taken for those of the next one. */
export function removeDatabase(path: string): void {
  for (const suffix of ['-journal', '-wal', '-shm', ''])
    if (pathExists(path + suffix)) rmSync(path + suffix)
}

/** Fsyncs a file or directory. */
export function syncPath(path: string): void {
  const handle = openSync(path, 'r')
  try {
    fsyncSync(handle)
  } finally {
    closeSync(handle)
  }
}

/** Like `syncPath`, but off the main thread. */
export async function syncPathAsync(path: string): Promise<void> {
  const handle = await open(path, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}

function listStateFolders(directory: string): string[] {
  const folder = join(directory, STATES_FOLDER)
  if (!pathExists(folder)) return []
  return readdirSync(folder).map(name => `${STATES_FOLDER}/${name}`)
}
