// Replaces a small file atomically: after a power failure it has either the old or the new content.
import { open, rename } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'

/** Writes and fsyncs a temporary file, renames it and fsyncs the directory. On failure the disk state is unknown. */
export async function replaceFile(path: string, content: string): Promise<void> {
  const directory = dirname(path)
  const temporary = join(directory, `${basename(path)}.new`)
  const file = await open(temporary, 'w', 0o600)
  try {
    await file.writeFile(content)
    await file.sync()
  } finally {
    await file.close()
  }
  await rename(temporary, path)
  await syncDirectory(directory)
}

/** Makes created and renamed files in a directory durable. */
export async function syncDirectory(directory: string): Promise<void> {
  const handle = await open(directory, 'r')
  try {
    await handle.sync()
  } finally {
    await handle.close()
  }
}
