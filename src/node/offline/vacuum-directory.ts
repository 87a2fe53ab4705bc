// Compacts the databases of a stopped node, and converts them so that they shrink automatically from then on.
import { statSync } from 'node:fs'
import { rm } from 'node:fs/promises'
import { basename, join, resolve } from 'node:path'
import { pathExists } from '../../lib/index.js'
import { DirectoryLock, identityFile, readIdentity } from '../../raft/index.js'
import {
  assertRoomToRewrite,
  readFileSpace,
  readOfflineState,
  rewriteFile,
  searchIndexFile,
} from '../../store/index.js'
import { createCheckFolder, removeLeftovers } from '../temporary-files.js'

export type VacuumedFile = {
  readonly name: string
  readonly bytesBefore: number
  /** An estimate in a dry run. */
  readonly bytesAfter: number
  /** Whether incremental vacuum was already enabled. */
  readonly wasIncremental: boolean
}

type VacuumOptions = { readonly isDryRun: boolean }

/** @throws DirectoryInUseError, or a readable error after which the node can start and this can be run again */
export async function vacuumDirectory(
  path: string,
  options: VacuumOptions,
): Promise<readonly VacuumedFile[]> {
  const directory = resolve(path)
  // Taking the lock would leave its folder in a directory that belongs to no node.
  const hasNode =
    pathExists(join(directory, identityFile)) && (await readIdentity(directory)) !== null
  if (!hasNode) throw new Error(`${directory} holds no node. Check --data-dir.`)
  const lock = await DirectoryLock.take(directory)
  try {
    const state = readOfflineState(directory)
    if (state === null) throw new Error(`${directory} holds no state.`)
    // The copy of an interrupted run may occupy the space that this run needs.
    if (!options.isDryRun) await removeLeftovers(directory)
    const files = [await vacuumFile(directory, state.databasePath, options)]
    if (pathExists(searchIndexFile(directory))) files.push(await vacuumIndex(directory, options))
    return files
  } finally {
    await lock.release()
  }
}

async function vacuumIndex(directory: string, options: VacuumOptions): Promise<VacuumedFile> {
  const path = searchIndexFile(directory)
  try {
    return await vacuumFile(directory, path, options)
  } catch (error) {
    throw new Error(
      `The search index cannot be compacted (${(error as Error).message}). You can delete ${path} instead; the node rebuilds it.`,
      { cause: error },
    )
  }
}

async function vacuumFile(
  directory: string,
  path: string,
  { isDryRun }: VacuumOptions,
): Promise<VacuumedFile> {
  const { bytes, freeBytes, isIncremental } = readFileSpace(path)
  const file = { name: basename(path), wasIncremental: isIncremental, bytesBefore: bytes }
  await assertRoomToRewrite(path)
  if (isDryRun) return { ...file, bytesAfter: bytes - freeBytes }
  // If this process is killed, the node deletes the folder at its next start.
  const folder = await createCheckFolder(directory)
  try {
    rewriteFile(path, join(folder, file.name))
  } finally {
    await rm(folder, { recursive: true, force: true })
  }
  return { ...file, bytesAfter: statSync(path).size }
}
