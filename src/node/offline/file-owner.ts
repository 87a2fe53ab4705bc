// Precautions for commands that root runs in a data directory that belongs to the service's user.
import { lstatSync } from 'node:fs'
import { lchown, lstat, readdir, stat } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { pathExists } from '../../lib/index.js'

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

/** The service's user could otherwise make root move files into or out of any directory, such as /etc/cron.d. */
export function refuseSymbolicLink(folder: string): void {
  if (lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink())
    throw new Error(
      `${folder} is a symbolic link, so nothing was moved. Remove the link, or replace it with a real directory.`,
    )
}
