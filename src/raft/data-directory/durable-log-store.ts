// Keeps term and vote twice: in LevelDB and in the identity file, which survives a lost log.
import type { Entry, HardState, Index } from '../core/index.js'
import type { LogBatch, LogStore } from '../ports.js'
import type { DataDirectory } from './data-directory.js'

/**
 * Wraps a LogStore to write the log first and the copy second, before resolving. A crash in between leaves a stale
 * copy, which `open` repairs. The opposite order would look like a lost log.
 */
export class DurableLogStore implements LogStore {
  readonly #log: LogStore
  readonly #directory: DataDirectory
  /** Once writing the copy fails, all later log writes fail too. */
  #failure: unknown = null

  private constructor(log: LogStore, directory: DataDirectory) {
    this.#log = log
    this.#directory = directory
  }

  /** Call after `verifyLogAtStartup`. Brings the copy up to date with the log. */
  static async open(
    log: LogStore,
    directory: DataDirectory,
    hardState: HardState,
  ): Promise<DurableLogStore> {
    await directory.recordVote(hardState)
    return new DurableLogStore(log, directory)
  }

  async append(batch: LogBatch): Promise<void> {
    if (this.#failure !== null) throw this.#failure
    await this.#log.append(batch)
    const { term, vote } = batch.hardState
    const copy = this.#directory.identity
    if (term === copy.term && vote === copy.vote) return
    try {
      await this.#directory.recordVote({ term, vote })
    } catch (error) {
      this.#failure = error
      throw error
    }
  }

  async compact(mark: Parameters<LogStore['compact']>[0]): Promise<void> {
    if (this.#failure !== null) throw this.#failure
    await this.#log.compact(mark)
  }

  async read(first: Index, last: Index): Promise<Entry[]> {
    return this.#log.read(first, last)
  }

  /** Closes the log. The data directory stays open, as its lock is released last. */
  async close(): Promise<void> {
    await this.#log.close()
  }
}
