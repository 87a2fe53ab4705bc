// Replaces a small file atomically, so that a reader finds either the old or the new content.
import { randomUUID } from 'node:crypto'
import { chmodSync, statSync, writeFileSync } from 'node:fs'
import { rename, rm, writeFile } from 'node:fs/promises'
import writeFileAtomic, { type Options } from 'write-file-atomic'

const OWNER_WRITE = 0o200

/**
 * An existing file keeps its mode and owner unless `options` sets them, and a symbolic link keeps its target.
 * A signal that arrives during the call is lost unless the process has a listener for it.
 */
export function replaceFile(
  path: string,
  text: string,
  options: Pick<Options, 'mode' | 'chown' | 'fsync'> = {},
): void {
  // The package ignores a short write, so on a full disk it would put a truncated file in place. Node reports it.
  const tmpfileCreated = (temporary: string): void => {
    // The final mode may be read-only. The package sets it after this function has returned.
    chmodSync(temporary, statSync(temporary).mode | OWNER_WRITE)
    writeFileSync(temporary, text)
  }
  writeFileAtomic.sync(path, '', { ...options, tmpfileCreated })
}

/**
 * For a serving node, whose main thread must not wait for the disk. The file is not synced, so use this only for
 * content that the node writes again after a restart. Of concurrent calls, any may finish last.
 */
export async function replaceFileAsync(path: string, text: string, mode = 0o666): Promise<void> {
  const temporary = `${path}.${randomUUID()}`
  try {
    await writeFile(temporary, text, { mode, flag: 'wx' })
    await rename(temporary, path)
  } catch (error) {
    await rm(temporary, { force: true })
    throw error
  }
}
