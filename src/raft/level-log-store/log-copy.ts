// Reads the log through a copy of its folder. Opening LevelDB recovers it: the write-ahead files (*.log) become a table
// and are deleted. It takes a failed read for the end of such a file, and says so only in its diagnostic file LOG. So a
// recovery happens in a copy, and replaces the original only once it is known to be good.
import { copyFile, link, readdir, readFile, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { syncDirectory } from '../data-directory/durable-file.js'
import { LogStoreFailedError } from './errors.js'
import { type LogDatabase, openLogDatabase } from './level-database.js'

export type LogCopyOptions = {
  /** An empty folder, which the caller removes. */
  readonly copy: string
  /**
   * Use hard links where possible. Only while nothing writes to the log; LevelDB never changes an existing data file as
   * it recovers.
   */
  readonly mayLink: boolean
  readonly compression?: boolean
}

export type LogCopy<Contents> = {
  readonly contents: Contents
  /** What LevelDB dropped as torn or corrupt. A torn last write is harmless; `verifyLogAtStartup` catches the rest. */
  readonly droppedBytes: number
}

/** Changes nothing in `directory`. @throws DirectoryInUseError, LogDamagedError, LogStoreFailedError, file system errors */
export async function readLogCopy<Contents>(
  directory: string,
  { copy, mayLink, compression = false }: LogCopyOptions,
  read: (database: LogDatabase) => Promise<Contents>,
): Promise<LogCopy<Contents>> {
  const names = await listFiles(directory)
  // Through a link to LOCK, the copy cannot be opened while another process has the original open.
  for (const name of names.filter(name => isDataFile(name) || (mayLink && name === 'LOCK'))) {
    const [from, to] = [join(directory, name), join(copy, name)]
    const duplicate = () => copyFile(from, to).then(() => syncDirectory(to))
    await (mayLink ? link(from, to).catch(duplicate) : duplicate())
  }
  const database = await openLogDatabase(directory, { folder: copy, names, compression })
  try {
    const droppedBytes = await verifyRecovery(directory, copy, names)
    return { contents: await read(database), droppedBytes }
  } finally {
    await database.close()
  }
}

/** Makes a recovered copy the log. Until CURRENT is replaced, LevelDB ignores the new files and the old log stands. */
export async function adoptLogCopy(directory: string, copy: string): Promise<void> {
  for (const name of await listFiles(copy))
    if (isDataFile(name) && name !== 'CURRENT')
      await rename(join(copy, name), join(directory, name))
  await syncDirectory(directory)
  await rename(join(copy, 'CURRENT'), join(directory, 'CURRENT'))
  await syncDirectory(directory)
}

export async function listFiles(folder: string): Promise<string[]> {
  const entries = await readdir(folder, { withFileTypes: true })
  return entries.filter(entry => !entry.isDirectory()).map(entry => entry.name)
}

function isDataFile(name: string): boolean {
  return name !== 'LOCK' && !name.startsWith('LOG')
}

/**
 * LevelDB also ignores errors when it writes LOG, so silence proves nothing: LOG must tell the recovery of the newest
 * write-ahead file from its start to its deletion.
 * @returns the number of bytes dropped
 */
async function verifyRecovery(
  directory: string,
  copy: string,
  names: readonly string[],
): Promise<number> {
  const numbers = names.flatMap(name => /^(\d+)\.log$/.exec(name)?.[1] ?? []).map(Number)
  if (numbers.length === 0) return 0
  const newest = Math.max(...numbers)
  const unread = (reason: string) =>
    new LogStoreFailedError(
      `The Raft log in ${directory} cannot be read, and was left as it is: ${reason}`,
    )
  const report = await readFile(join(copy, 'LOG'), 'utf8').catch((error: Error) => {
    throw unread(error.message)
  })
  const ioError = /IO error: .*/.exec(report)?.[0]
  if (ioError !== undefined) throw unread(ioError.replaceAll(copy, directory))
  const steps = [`Recovering log #${newest}`, `Delete type=0 #${newest}`]
  const lines = report.split(/\r?\n/)
  if (!steps.every(step => lines.some(line => line.endsWith(step))))
    throw unread('LevelDB could not record that it has read all of it')
  let bytes = 0
  for (const match of report.matchAll(/: dropping (\d+) bytes;/g)) bytes += Number(match[1])
  return bytes
}
