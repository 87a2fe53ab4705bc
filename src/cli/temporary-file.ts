// Files are written under a temporary name and renamed when complete.
import { type FileHandle, open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { CommandError, exitCodes } from './errors.js'

/** @throws CommandError that names the directory, as the user does not know the temporary name */
export async function openTemporaryFile(path: string, mode?: number): Promise<FileHandle> {
  try {
    return await open(path, 'w', mode)
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException
    const directory = dirname(path)
    if (code === 'ENOENT' || code === 'ENOTDIR')
      throw new CommandError(`there is no directory ${directory}`, exitCodes.refused)
    if (code === 'EACCES' || code === 'EROFS')
      throw new CommandError(`this user may not write in ${directory}`, exitCodes.refused)
    throw error
  }
}
