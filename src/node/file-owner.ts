// The service cannot read the files that root creates in its data directory, unless they are handed over to its user.
import { lchown, lstat, readdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pathExists } from '../lib/index.js'

/** Gives root's files at and below `path` to the owner of its parent directory. Does nothing for other users. */
export async function inheritOwner(path: string): Promise<void> {
  if (process.getuid?.() !== 0 || !pathExists(path)) return
  const { uid, gid } = await stat(dirname(path))
  if (uid === 0) return
  const give = async (entry: string): Promise<void> => {
    const stats = await lstat(entry)
    if (stats.isDirectory()) for (const name of await readdir(entry)) await give(join(entry, name))
    if (stats.uid === 0) await lchown(entry, uid, gid)
  }
  await give(path).catch((error: NodeJS.ErrnoException) => {
    // In a container, root may lack the capability to change owners.
    if (error.code !== 'EPERM') throw error
  })
}
