// Remembers which sets this command owns, in a journal that is appended to and compacted from time to time.
import { type FileHandle, mkdir, open, readFile, rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { OwnedSet } from './compare.js'
import { PushError } from './errors.js'
import {
  applyLine,
  type Contents,
  formatJournal,
  formatLines,
  type Line,
  parseJournal,
} from './journal-format.js'

const JOURNAL = 'journal.jsonl'
/** The journal is compacted when its appended lines outnumber its sets by this many, so the cost per change is constant. */
const SPARE_LINES = 1000

type Lock = { close(): Promise<void> }

export class PushState {
  readonly #directory: string
  readonly #contents: Contents
  /** null if changes are kept only in memory. */
  readonly #lock: Lock | null
  /** null if the next write must replace the file. */
  #file: FileHandle | null = null
  #appendedCount = 0
  #unwritten: Line[] = []
  #writing: Promise<void> = Promise.resolve()

  private constructor(directory: string, contents: Contents, lock: Lock | null) {
    this.#directory = directory
    this.#contents = contents
    this.#lock = lock
  }

  /** Creates the directory if necessary, and locks it. @throws PushError */
  static async open(directory: string, server: string): Promise<PushState> {
    const lock = await takeLock(directory)
    try {
      return new PushState(directory, await readContents(directory, server), lock)
    } catch (error) {
      await lock.close()
      throw error
    }
  }

  /** For a dry run, which writes nothing and may run beside the service. @throws PushError */
  static async copy(directory: string, server: string): Promise<PushState> {
    return new PushState(directory, await readContents(directory, server), null)
  }

  get sets(): ReadonlyMap<string, OwnedSet> {
    return this.#contents.sets
  }

  get holds(): ReadonlyMap<string, number> {
    return this.#contents.holds
  }

  /** Another cluster would publish other names, and all of ours would be removed. @throws PushError */
  requireCluster(cluster: string): void {
    this.#contents.cluster ??= cluster
    if (this.#contents.cluster !== cluster)
      throw new PushError(
        `the state in ${this.#directory} belongs to the ipam cluster ${this.#contents.cluster}, not to ${cluster}. If the cluster was replaced, use a new --state directory and --adopt`,
      )
  }

  /** The change is durable after the next `flush`. */
  put(key: string, set: OwnedSet | null): void {
    if (isDeepStrictEqual(this.sets.get(key) ?? null, set)) return
    this.#record(set === null ? { drop: key } : { set })
  }

  putHold(zones: string, peak: number | null): void {
    if ((this.holds.get(zones) ?? null) !== peak) this.#record({ hold: zones, peak })
  }

  /**
   * Callers that wait at the same time share one write. After a failure, every later call fails too.
   * @throws PushError
   */
  flush(): Promise<void> {
    this.#writing = this.#writing.then(() =>
      this.#write().catch((error: Error) => {
        throw new PushError(`cannot write the state in ${this.#directory}: ${error.message}`)
      }),
    )
    return this.#writing
  }

  async close(): Promise<void> {
    try {
      await this.flush()
    } finally {
      await this.#file?.close()
      await this.#lock?.close()
    }
  }

  #record(line: Line): void {
    applyLine(this.#contents, line)
    if (this.#lock !== null) this.#unwritten.push(line)
  }

  async #write(): Promise<void> {
    const lines = this.#unwritten
    if (lines.length === 0) return
    this.#unwritten = []
    this.#appendedCount += lines.length
    if (this.#file === null || this.#appendedCount > this.sets.size + SPARE_LINES)
      return this.#compact()
    await this.#file.writeFile(formatLines(lines))
    await this.#file.datasync()
  }

  async #compact(): Promise<void> {
    const text = formatJournal(this.#contents)
    const path = join(this.#directory, JOURNAL)
    await this.#file?.close()
    this.#file = await open(`${path}.tmp`, 'w', 0o600)
    await this.#file.writeFile(text)
    await this.#file.sync()
    await rename(`${path}.tmp`, path)
    const directory = await open(this.#directory)
    await directory.sync().finally(() => directory.close())
    this.#appendedCount = 0
  }
}

async function readContents(directory: string, server: string): Promise<Contents> {
  const path = join(directory, JOURNAL)
  const text = await readFile(path, 'utf8').catch((error: NodeJS.ErrnoException) => {
    if (error.code === 'ENOENT') return null
    throw new PushError(`cannot read the state: ${error.message}`)
  })
  if (text === null) return { server, cluster: null, sets: new Map(), holds: new Map() }
  const contents = parseJournal(text, path)
  if (contents.server !== server)
    throw new PushError(
      `the state in ${directory} belongs to the server ${contents.server}, not to ${server}. Give each server its own --state directory; --adopt takes over records that are already there`,
    )
  return contents
}

/** Node has no flock, so this borrows the lock of an empty LevelDB database, which the kernel releases after a kill. */
async function takeLock(directory: string): Promise<Lock> {
  const { Level } = await import('level')
  const folder = join(directory, 'lock')
  try {
    await mkdir(directory, { recursive: true, mode: 0o700 })
    // Without this file, LevelDB starts afresh and ignores files that a power failure has damaged.
    await rm(join(folder, 'CURRENT'), { force: true })
    const database = new Level(folder)
    await database.open()
    return database
  } catch (error) {
    const { code, message } = ((error as Error).cause ?? error) as NodeJS.ErrnoException
    throw new PushError(
      code === 'LEVEL_LOCKED'
        ? `the state in ${directory} is in use by another ipam zone push. Stop that one first, or use --dry-run`
        : `cannot lock the state in ${directory}: ${message}`,
    )
  }
}
