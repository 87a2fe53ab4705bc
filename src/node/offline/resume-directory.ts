// The work of `ipam cluster resume` on a stopped node's data directory.
import { resolve } from 'node:path'
import { DirectoryLock, readIdentity, replaceIdentity } from '../../raft/index.js'
import { changeIdentity, type RecoveredNode } from '../../split-brain/index.js'

/**
 * Lets a node serve again from its next start, whatever that recovered cluster answers.
 * @returns the node that had stopped it; null if it was not stopped
 * @throws a readable error
 */
export async function liftStop(path: string): Promise<RecoveredNode | null> {
  const directory = resolve(path)
  const lock = await DirectoryLock.take(directory)
  try {
    const stored = await readIdentity(directory)
    if (stored === null) throw new Error(`${directory} holds no node.`)
    if (stored.stoppedBy === undefined) return null
    await replaceIdentity(directory, changeIdentity(stored, { type: 'resumed' }))
    return stored.stoppedBy
  } finally {
    await lock.release()
  }
}
