// Verifies the log without changing a byte of it, for `ipam check` and other commands.
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { pathExists } from '../../lib/index.js'
import type { HardState, Index, Term } from '../core/index.js'
import type { LoadedLog } from '../ports.js'
import { LogDamagedError } from './errors.js'
import type { LogDatabase } from './level-database.js'
import { readLogCopy } from './log-copy.js'
import { readLogMetadata, walkLog } from './log-walk.js'
import type { LogMetadata } from './metadata-codec.js'
import { emptyLog, loadedLogOf, loadLog } from './stored-log.js'

export type LogReport =
  /** No log was ever created here. An existing log without entries is 'sound' instead. */
  | { readonly state: 'empty' }
  | {
      readonly state: 'sound'
      readonly dataUuid: string
      readonly hardState: HardState
      readonly compacted: LoadedLog['compacted']
      readonly entryCount: number
      /** A group is a run of entries stored as one LevelDB value. */
      readonly groupCount: number
      readonly dataBytes: number
      /** This and the next three fields are 0 if there are no entries. */
      readonly firstIndex: Index
      readonly lastIndex: Index
      readonly firstTerm: Term
      readonly lastTerm: Term
      /** Where each term begins, in order. */
      readonly terms: readonly { readonly firstIndex: Index; readonly term: Term }[]
      /** Chained CRC32C over all entries, including compacted ones, in hex. Equal logs have equal values. */
      readonly chainHead: string
      /** Bytes that LevelDB would drop during recovery, because the last write was incomplete or the end was lost. */
      readonly droppedBytes: number
    }
  | { readonly state: 'damaged'; readonly damage: LogDamagedError }

/**
 * Verifies the whole log as startup would, in a temporary copy next to it. The caller must hold the data directory's
 * lock.
 * @throws file system errors; corruption is returned in the report instead
 */
export async function inspectLog(directory: string): Promise<LogReport> {
  if (!pathExists(directory)) return { state: 'empty' }
  const copy = await mkdtemp(`${directory}.check-`)
  try {
    const { contents, droppedBytes } = await readLogCopy(
      directory,
      { copy, mayLink: true },
      database => describeLog(directory, database),
    )
    return contents === null ? { state: 'empty' } : { state: 'sound', ...contents, droppedBytes }
  } catch (error) {
    if (!(error instanceof LogDamagedError)) throw error
    return { state: 'damaged', damage: error }
  } finally {
    await rm(copy, { recursive: true, force: true })
  }
}

/** Loads a small log, which a running node may have open. @throws LogDamagedError, or an I/O error */
export async function peekAtLog(directory: string): Promise<LoadedLog> {
  return loadCopy(directory, { copy: await mkdtemp(join(tmpdir(), 'ipam-log-')), mayLink: false })
}

/** Loads a log of any size. The caller must hold the data directory's lock. @throws as `peekAtLog` */
export async function readStoppedLog(directory: string): Promise<LoadedLog> {
  return loadCopy(directory, { copy: await mkdtemp(`${directory}.check-`), mayLink: true })
}

async function loadCopy(
  directory: string,
  { copy, mayLink }: { readonly copy: string; readonly mayLink: boolean },
): Promise<LoadedLog> {
  try {
    const load = (database: LogDatabase) => loadLog(directory, database)
    const stored = pathExists(directory)
      ? (await readLogCopy(directory, { copy, mayLink }, load)).contents
      : null
    return loadedLogOf(stored ?? emptyLog(''))
  } finally {
    await rm(copy, { recursive: true, force: true })
  }
}

async function describeLog(directory: string, database: LogDatabase) {
  const head = await readLogMetadata(directory, database)
  if (head === null) return null
  const counts = { entryCount: 0, groupCount: 0, dataBytes: 0, firstTerm: 0 }
  const terms: { firstIndex: Index; term: Term }[] = []
  for await (const { entries } of walkLog(directory, database, head)) {
    if (counts.entryCount === 0) counts.firstTerm = entries[0]?.term ?? 0
    counts.groupCount += 1
    counts.entryCount += entries.length
    for (const { index, term, data } of entries) {
      counts.dataBytes += data.byteLength
      if (terms.at(-1)?.term !== term) terms.push({ firstIndex: index, term })
    }
  }
  return { ...counts, terms, ...describeHead(head) }
}

/** The parts of the report that come from the head, the record with the log's metadata. */
function describeHead({ dataUuid, hardState, compacted, last }: LogMetadata) {
  const { index, term, timeMs } = compacted
  const empty = last.index === index
  return {
    dataUuid,
    hardState,
    compacted: { index, term, timeMs },
    firstIndex: empty ? 0 : index + 1,
    lastIndex: empty ? 0 : last.index,
    lastTerm: empty ? 0 : last.term,
    chainHead: last.crc.toString(16).padStart(8, '0'),
  }
}
