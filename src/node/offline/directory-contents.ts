// What a data directory holds, for the commands that make its node a member of a cluster.
import { mkdir, mkdtemp, readdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import type { Member } from '../../ledger/index.js'
import { pathExists } from '../../lib/index.js'
import {
  type DirectoryIdentity,
  DirectoryInUseError,
  DirectoryLock,
  identityFile,
  MOVING_FOLDER,
  RefusalToVote,
  readIdentity,
  syncDirectory,
} from '../../raft/index.js'
import { type OfflineState, readOfflineState, readStateUsage } from '../../store/index.js'
import { refuseSymbolicLink } from './file-owner.js'
import { hasUnappliedWork } from './unapplied-work.js'

export type DirectoryContents =
  | { readonly kind: 'empty' }
  /** A node has run here, and nobody has used it. If it is not founded, it never had a cluster. */
  | { readonly kind: 'untouched'; readonly nodeId: number; readonly isFounded: boolean }
  /** The only member of its cluster, with somebody's work. */
  | {
      readonly kind: 'single'
      readonly nodeId: number
      readonly clusterId: number
      readonly own: Member
      readonly ownerlessWebhookUrls: readonly string[]
      readonly ownerlessKeyNames: readonly string[]
    }
  /** One of several members. `own` is its entry in the member list, if it has received that. */
  | { readonly kind: 'member'; readonly nodeId: number; readonly own: Member | null }

const STAYING_NAMES = ['lock', 'lost+found', MOVING_FOLDER]

/**
 * A node is untouched only if its whole history and the rest of its log were read. Changes nothing, and may be called
 * while the node runs.
 * @throws a readable error if the directory is damaged or cannot be read
 */
export async function readDirectoryContents(directory: string): Promise<DirectoryContents> {
  // An earlier run has found it unused.
  if (isHalfMoved(directory)) return { kind: 'untouched', nodeId: 0, isFounded: false }
  const identity = pathExists(directory) ? await readIdentity(directory) : null
  if (identity === null) return { kind: 'empty' }
  const { nodeId } = identity
  const state = readOfflineState(directory)
  if (state?.cluster == null) return contentsWithoutState(directory, identity, state)
  const { members, clusterId } = state.cluster
  const own = members.find(member => member.nodeId === nodeId) ?? null
  if (own === null || members.length > 1) return { kind: 'member', nodeId, own }
  const { isUntouched, ownerlessWebhookUrls, ownerlessKeyNames } = readStateUsage(
    state.databasePath,
  )
  if (isUntouched && !(await hasUnappliedWork(directory, identity, state)))
    return { kind: 'untouched', nodeId, isFounded: true }
  return { kind: 'single', nodeId, clusterId, own, ownerlessWebhookUrls, ownerlessKeyNames }
}

async function contentsWithoutState(
  directory: string,
  identity: DirectoryIdentity,
  state: OfflineState | null,
): Promise<DirectoryContents> {
  const { nodeId, term, bootstrap } = identity
  const member = { kind: 'member', nodeId, own: null } as const
  // A founder that was killed before it stored its first entry has voted only for itself.
  if (term !== 0 && !bootstrap?.every(first => first.nodeId === nodeId)) return member
  try {
    if (!(await hasUnappliedWork(directory, identity, state)))
      return { kind: 'untouched', nodeId, isFounded: false }
  } catch (error) {
    // It has lost its log too, so nobody knows what it had.
    if (error instanceof RefusalToVote) return member
    throw error
  }
  throw new Error(
    `The node in ${directory} has changes that are only in its log. Start it once, and run this again.`,
  )
}

/** Whether a node runs on the directory. */
export async function isDirectoryInUse(directory: string): Promise<boolean> {
  if (!pathExists(join(directory, 'lock'))) return false
  try {
    await (await DirectoryLock.take(directory)).release()
    return false
  } catch (error) {
    if (error instanceof DirectoryInUseError) return true
    throw error
  }
}

/**
 * Empties the directory into a hidden folder inside it, which a node ignores. The directory itself stays, as it may be
 * a mount point. After a failure no node starts here, and calling it again goes on.
 * @returns the folder
 * @throws DirectoryInUseError
 */
export async function moveContentsAside(directory: string): Promise<string> {
  const lock = await DirectoryLock.take(directory)
  try {
    const moving = join(directory, MOVING_FOLDER)
    refuseSymbolicLink(moving)
    await mkdir(moving, { recursive: true, mode: 0o700 })
    const move = (name: string) => rename(join(directory, name), join(moving, name))
    if (pathExists(join(directory, identityFile))) await move(identityFile)
    for (const name of await readdir(directory))
      if (!name.startsWith('.') && !STAYING_NAMES.includes(name)) await move(name)
    const folder = await mkdtemp(join(directory, '.unused-node-'))
    await rename(moving, folder)
    await syncDirectory(directory)
    return folder
  } finally {
    await lock.release()
  }
}

function isHalfMoved(directory: string): boolean {
  return (
    pathExists(join(directory, MOVING_FOLDER, identityFile)) &&
    !pathExists(join(directory, identityFile))
  )
}
