// The file in which `ipam watch` keeps the id of the last event that it has printed, to resume there after a restart.
import { readFile } from 'node:fs/promises'
import { lazy, replaceFile } from '../lib/index.js'
import { CommandError, exitCodes, UsageError } from './errors.js'

const EVENT_ID = /^\d{1,15}\.\d{1,9}$/

/** A busy watch spends most of its time in `replaceFile`, where a signal without a listener would be lost. */
const endOnInterrupts = lazy(() =>
  ['SIGINT', 'SIGTERM', 'SIGHUP'].map(signal =>
    process.once(signal, () => process.kill(process.pid, signal)),
  ),
)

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
export function writeCursor(path: string, id: string): void {
  endOnInterrupts()
  try {
    replaceFile(path, `${id}\n`)
  } catch (error) {
    const { message } = error as Error
    throw new CommandError(`cannot write the cursor file: ${message}`, exitCodes.refused)
  }
}
