// The whole log, read and verified.
import type { Entry } from '../core/index.js'
import type { LoadedLog } from '../ports.js'
import type { LogDatabase } from './level-database.js'
import { type GroupRef, readLogMetadata, walkLog } from './log-walk.js'
import { emptyLogMetadata, type LogMetadata } from './metadata-codec.js'

export type StoredLog = {
  readonly head: LogMetadata
  readonly refs: GroupRef[]
  readonly entries: Entry[]
}

/** @returns null if the database is empty @throws LogDamagedError, LogStoreFailedError */
export async function loadLog(directory: string, database: LogDatabase): Promise<StoredLog | null> {
  const head = await readLogMetadata(directory, database)
  if (head === null) return null
  const stored: StoredLog = { head, refs: [], entries: [] }
  for await (const group of walkLog(directory, database, head)) {
    stored.refs.push(group.ref)
    for (const entry of group.entries) stored.entries.push(entry)
  }
  return stored
}

export function emptyLog(dataUuid: string): StoredLog {
  return { head: emptyLogMetadata(dataUuid), refs: [], entries: [] }
}

export function loadedLogOf({ head, entries }: StoredLog): LoadedLog {
  const { index, term, timeMs } = head.compacted
  return { hardState: head.hardState, compacted: { index, term, timeMs }, entries }
}
