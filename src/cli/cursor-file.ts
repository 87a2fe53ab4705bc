// The file in which `ipam watch` keeps the id of the last event that it has printed, to resume there after a restart.
import { readFile, rename, writeFile } from 'node:fs/promises'
import { CommandError, exitCodes, UsageError } from './errors.js'

const EVENT_ID = /^\d{1,15}\.\d{1,9}$/

/**
 * @returns null if the file is missing or empty
 * @throws UsageError if it holds something else, which must not be overwritten; CommandError
 */
export async function readCursor(path: string): Promise<string | null> {
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return ''
    throw new CommandError(`cannot read the cursor file: ${error.message}`, exitCodes.refused)
  })
  const id = text.trim()
  if (id === '') return null
  if (EVENT_ID.test(id)) return id
  throw new UsageError(`${path} is not a cursor file: it must hold an event id, such as 412.0`)
}

/** Replaces the file atomically, so that a crash leaves either the old or the new id. @throws CommandError */
export async function writeCursor(path: string, id: string): Promise<void> {
  const temporaryPath = `${path}.tmp`
  try {
    await writeFile(temporaryPath, `${id}\n`, { flush: true })
    await rename(temporaryPath, path)
  } catch (error) {
    const { message } = error as Error
    throw new CommandError(`cannot write the cursor file: ${message}`, exitCodes.refused)
  }
}
