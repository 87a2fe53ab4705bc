// Verifies the log of a stopped node without changing a byte of it, for `ipam check`.
import { existsSync } from 'node:fs'
import { copyFile, link, mkdtemp, readdir, rm } from 'node:fs/promises'
import { basename, join } from 'node:path'
import type { HardState, Index, Term } from '../core/index.js'
import type { LoadedLog } from '../ports.js'
import { LogDamagedError } from './errors.js'
import { openLogDatabase } from './level-database.js'
import { readLogMetadata, walkLog } from './log-walk.js'
import type { LogMetadata } from './metadata-codec.js'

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
 * Verifies the whole log as startup would. The caller must hold the data directory's lock.
 *
 * Opening LevelDB rewrites files during recovery, so this opens a temporary copy next to the log. The copy uses hard
 * links where possible, which is safe because LevelDB replaces data files rather than changing them in place.
 * @throws file system errors; corruption is returned in the report instead
 */
export async function inspectLog(directory: string): Promise<LogReport> {
  if (!existsSync(directory)) return { state: 'empty' }
  const copy = await mkdtemp(`${directory}.check-`)
  try {
    await linkFiles(directory, copy)
    return await inspectCopy(directory, copy)
  } catch (error) {
    if (!(error instanceof LogDamagedError)) throw error
    const { code, index, detail } = error
    const damage = new LogDamagedError(code, directory, index, detail, { cause: error.cause })
    return { state: 'damaged', damage }
  } finally {
    await rm(copy, { recursive: true, force: true })
  }
}

async function linkFiles(directory: string, copy: string): Promise<void> {
  for (const entry of await readdir(directory, { withFileTypes: true })) {
    // LOCK is LevelDB's lock file, and LOG* are its diagnostic logs.
    if (!entry.isFile() || entry.name === 'LOCK' || entry.name.startsWith('LOG')) continue
    const from = join(directory, entry.name)
    const to = join(copy, basename(entry.name))
    await link(from, to).catch(() => copyFile(from, to))
  }
}

async function inspectCopy(directory: string, copy: string): Promise<LogReport> {
  const { database, droppedBytes } = await openLogDatabase(copy, { compression: false })
  try {
    const head = await readLogMetadata(directory, database)
    if (head === null) return { state: 'empty' }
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
    return { state: 'sound', ...counts, terms, ...describeHead(head), droppedBytes }
  } finally {
    await database.close()
  }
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
