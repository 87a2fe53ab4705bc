// `existsSync` says false after any error, so one failed call could make us create or replace a file that is there.
import { accessSync } from 'node:fs'

/** Whether the error says that nothing is at the path. */
export function isMissingFile(error: unknown): boolean {
  const code = (error as NodeJS.ErrnoException | null)?.code
  return code === 'ENOENT' || code === 'ENOTDIR'
}

/** @throws if the file system cannot tell */
export function pathExists(path: string): boolean {
  try {
    accessSync(path)
    return true
  } catch (error) {
    if (isMissingFile(error)) return false
    throw error
  }
}
