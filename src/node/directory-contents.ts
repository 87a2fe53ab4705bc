// What a data directory holds, for the commands that make its node a member of a cluster.
import { existsSync } from 'node:fs'
import { mkdtemp, readdir, rename } from 'node:fs/promises'
import { join } from 'node:path'
import type { Member } from '../ledger/index.js'
import { DirectoryInUseError, DirectoryLock, readIdentity } from '../raft/index.js'
import { readOfflineState, readStateUsage } from '../store/index.js'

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
    }
  /** One of several members. `own` is its entry in the member list, if it has received that. */
  | { readonly kind: 'member'; readonly nodeId: number; readonly own: Member | null }

/** Changes nothing, and may be called while the node runs. @throws a readable error if the directory is damaged */
export async function readDirectoryContents(directory: string): Promise<DirectoryContents> {
  const identity = existsSync(directory) ? await readIdentity(directory) : null
  if (identity === null) return { kind: 'empty' }
  const { nodeId, term, bootstrap, clusterUuid } = identity
  const state = readOfflineState(directory)
  if (state?.cluster == null) {
    // A founder that was killed before its first entry has voted only for itself.
    const isAlone = bootstrap?.every(member => member.nodeId === nodeId) && clusterUuid === null
    if (term === 0 || isAlone) return { kind: 'untouched', nodeId, isFounded: false }
    return { kind: 'member', nodeId, own: null }
  }
  const { members, clusterId } = state.cluster
  const own = members.find(member => member.nodeId === nodeId) ?? null
  if (own === null || members.length > 1) return { kind: 'member', nodeId, own }
  const { isUntouched, ownerlessWebhookUrls } = readStateUsage(state.databasePath)
  if (isUntouched) return { kind: 'untouched', nodeId, isFounded: true }
  return { kind: 'single', nodeId, clusterId, own, ownerlessWebhookUrls }
}

/** Whether a node runs on the directory. */
export async function isDirectoryInUse(directory: string): Promise<boolean> {
  if (!existsSync(join(directory, 'lock'))) return false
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
 * a mount point.
 * @returns the folder
 * @throws DirectoryInUseError
 */
export async function moveContentsAside(directory: string): Promise<string> {
  const lock = await DirectoryLock.take(directory)
  try {
    const names = await readdir(directory)
    const folder = await mkdtemp(join(directory, '.unused-node-'))
    for (const name of names)
      if (!name.startsWith('.') && name !== 'lock' && name !== 'lost+found')
        await rename(join(directory, name), join(folder, name))
    return folder
  } finally {
    await lock.release()
  }
}
