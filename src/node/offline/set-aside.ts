// Moves a stopped node's data into a hidden folder of its data directory, and optionally moves other data in. The
// directory itself is never renamed, because it may be a mount point.
//
// A node refuses a directory that has visible entries but no identity file. The identity file therefore leaves first
// and arrives last, and the two work folders have visible names, so that no node starts on partial data after a crash.
import { lstatSync } from 'node:fs'
import { mkdir, readdir, rename, rm, rmdir } from 'node:fs/promises'
import { basename, dirname, join, resolve } from 'node:path'
import { MEMBERS_FILE, pathExists } from '../../lib/index.js'
import {
  DirectoryLock,
  INCOMING_FOLDER,
  identityFile,
  MOVING_FOLDER,
  OUTGOING_FOLDER,
  OWN_SECRET_FILE,
  RESTORING_FILE,
  syncDirectory,
} from '../../raft/index.js'
import { isDirectoryInUse } from './directory-contents.js'
import { inheritOwner, refuseSymbolicLink } from './file-owner.js'

export type Replacement = {
  /** A folder in the data directory, whose contents take the place of the current data. */
  readonly incoming?: string
  /** The name of an entry that is not moved. */
  readonly staying?: string | undefined
}

export type PutBack = {
  /** The folder that has the replaced data, or null if there was none. */
  readonly setAside: string | null
  /** An interrupted move was completed instead. The name of its source is no longer known. */
  readonly isResumed: boolean
}

const FOLDER_PREFIX = '.set-aside-'
const STAYING_NAMES = ['lock', 'lost+found', OUTGOING_FOLDER]
/** Any one of these shows that a directory is a node's, even if it is damaged. */
const NODE_NAMES = [
  identityFile,
  'CURRENT',
  'raft',
  'finder.db',
  RESTORING_FILE,
  MOVING_FOLDER,
  OUTGOING_FOLDER,
  INCOMING_FOLDER,
]

/** @returns the folder that now has the data, or null if there was none @throws a readable error */
export function setDataAside(directory: string): Promise<string | null> {
  return whileReplacing(directory, {}, async () => {
    const earlier = await finishInterruptedMove(directory)
    return (await replaceData(directory, {})) ?? earlier
  })
}

/**
 * @param folder the name or path of a folder that was set aside in this directory
 * @throws a readable error
 */
export function putDataBack(directory: string, folder: string): Promise<PutBack> {
  return whileReplacing(directory, {}, async () => {
    const incoming = resolve(directory, folder)
    // An interrupted run has already renamed the folder.
    if (pathExists(join(directory, INCOMING_FOLDER)) && !pathExists(incoming))
      return { setAside: await finishInterruptedMove(directory), isResumed: true }
    const folders = await listSetAsideFolders(directory)
    if (!folders.includes(incoming)) {
      const names = folders.map(path => basename(path)).join(', ') || 'none'
      throw new Error(`${folder} is not a set-aside folder of ${directory}, which has: ${names}.`)
    }
    refuseSymbolicLink(incoming)
    if (await isDirectoryInUse(incoming))
      throw new Error(`A node is running on ${incoming}. Stop it, and run this again.`)
    // A command that inspected the folder has left its own lock there.
    await rm(join(incoming, 'lock'), { recursive: true, force: true })
    await finishInterruptedMove(directory)
    return { setAside: await replaceData(directory, { incoming }), isResumed: false }
  })
}

/** Absolute paths, oldest first. */
export async function listSetAsideFolders(directory: string): Promise<string[]> {
  const names = (await readdir(directory)).filter(name => name.startsWith(FOLDER_PREFIX))
  return names.sort().map(name => resolve(directory, name))
}

/** Runs `work` under the directory's lock. @throws if a node is running, or if this is no data directory */
export async function whileReplacing<T>(
  directory: string,
  { staying }: Replacement,
  work: () => Promise<T>,
): Promise<T> {
  for (const name of ['lock', OUTGOING_FOLDER, INCOMING_FOLDER])
    refuseSymbolicLink(join(directory, name))
  const names = await readdir(directory)
  const harmless = [staying, OWN_SECRET_FILE, MEMBERS_FILE]
  const unknown = names.filter(name => isData(name) && !harmless.includes(name))
  const isNodes =
    names.some(name => NODE_NAMES.includes(name)) || pathExists(join(directory, 'lock', 'LOCK'))
  if (unknown.length > 0 && !isNodes)
    throw new Error(
      `${directory} is not a node's data directory (it contains ${unknown.slice(0, 5).join(', ')}), so nothing was moved. Check --data-dir.`,
    )
  // Even a failed attempt to take the lock creates files.
  // biome-ignore lint/nursery/noMisusedPromises: `finally` waits for the promise
  const lock = await DirectoryLock.take(directory).finally(() =>
    inheritOwner(join(directory, 'lock')),
  )
  try {
    return await work()
  } finally {
    await lock.release()
  }
}

/** The caller holds the lock, and has called `finishInterruptedMove`. @returns as `setDataAside` does */
export async function replaceData(
  directory: string,
  { incoming, staying }: Replacement,
): Promise<string | null> {
  if (incoming !== undefined) await inheritOwner(incoming)
  await moveOut(directory, staying)
  if (incoming === undefined) return closeOutgoingFolder(directory)
  await move(incoming, join(directory, INCOMING_FOLDER))
  return moveIn(directory)
}

/** Completes a replacement that had already moved all old data out. @returns the old data's folder, if it is new */
export async function finishInterruptedMove(directory: string): Promise<string | null> {
  return pathExists(join(directory, INCOMING_FOLDER)) ? moveIn(directory) : null
}

async function moveOut(directory: string, staying: string | undefined): Promise<void> {
  const outgoing = join(directory, OUTGOING_FOLDER)
  await mkdir(outgoing, { recursive: true, mode: 0o700 })
  await inheritOwner(outgoing)
  await syncDirectory(directory)
  const names = identityFirst(await readdir(directory)).filter(
    name => isData(name) && name !== staying,
  )
  try {
    for (const name of names) await move(join(directory, name), join(outgoing, name))
  } catch (error) {
    // Repeating the command would not help if, for example, an entry is itself a mount point.
    await emptyInto(outgoing, directory)
    throw new Error(`Nothing was set aside: ${(error as Error).message}`, { cause: error })
  }
}

async function moveIn(directory: string): Promise<string | null> {
  const folder = await closeOutgoingFolder(directory)
  await emptyInto(join(directory, INCOMING_FOLDER), directory)
  return folder
}

async function emptyInto(folder: string, directory: string): Promise<void> {
  for (const name of identityFirst(await readdir(folder)).reverse())
    await move(join(folder, name), join(directory, name))
  await rmdir(folder)
  await syncDirectory(directory)
}

/** Gives the folder its final, hidden name. */
async function closeOutgoingFolder(directory: string): Promise<string | null> {
  const outgoing = join(directory, OUTGOING_FOLDER)
  if (!pathExists(outgoing)) return null
  if ((await readdir(outgoing)).length === 0) {
    await emptyInto(outgoing, directory)
    return null
  }
  // The milliseconds keep the name of a folder that was just put back from being reused.
  const time = new Date().toISOString().replace(/[-:]/g, '')
  const folder = resolve(directory, FOLDER_PREFIX + time)
  await move(outgoing, folder)
  return folder
}

/** Never overwrites. Each move is flushed, so that their order survives a power failure. */
async function move(from: string, to: string): Promise<void> {
  if (lstatSync(to, { throwIfNoEntry: false }) !== undefined)
    throw new Error(`${from} cannot be moved, because ${to} exists. Rename one of the two.`)
  await rename(from, to)
  await syncDirectory(dirname(to))
  await syncDirectory(dirname(from))
}

/** A node ignores other hidden entries, such as earlier set-aside folders and a file server's `.snapshot`. */
function isData(name: string): boolean {
  return name.startsWith('.') ? name === MEMBERS_FILE : !STAYING_NAMES.includes(name)
}

function identityFirst(names: readonly string[]): string[] {
  return names.toSorted(
    (left, right) => Number(right === identityFile) - Number(left === identityFile),
  )
}
