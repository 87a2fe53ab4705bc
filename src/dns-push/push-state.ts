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
import { parentOf } from './server-records.js'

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
  #isHeaderOutdated = false
  /** By the server's zones, how many of the sets each has. */
  readonly #zoneSizes = new Map<string, number>()
  #unwritten: Line[] = []
  #writing: Promise<void> = Promise.resolve()

  private constructor(directory: string, contents: Contents, lock: Lock | null) {
    this.#directory = directory
    this.#contents = contents
    this.#lock = lock
    for (const set of contents.sets.values()) this.#countZone(set, 1)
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

  /**
   * Another cluster would publish other names, and all of ours would be removed. A restored cluster is another one too,
   * and the hosts that its backup lacks may still be running, so a person must decide when their names go.
   * @param confirmed the cluster that the user has named with --carry-over
   * @throws PushError
   */
  requireCluster(cluster: string, confirmed: string | null = null): void {
    const known = this.#contents.cluster ?? cluster
    if (known !== cluster && confirmed !== cluster)
      throw new PushError(
        `the state in ${this.#directory} belongs to the ipam cluster ${known}, not to ${cluster}. If the cluster was restored from a backup, record the hosts that it lacks, and then run the command once with --carry-over ${cluster}; add --dry-run to see which records that removes. An unrelated cluster needs its own --state directory`,
      )
    this.#contents.cluster = cluster
    this.#isHeaderOutdated ||= known !== cluster && this.#lock !== null
  }

  /** The most specific zone of the server that covers the name and has some of the sets. */
  serverZoneOf(name: string): string | null {
    for (let zone = name; zone !== ''; zone = parentOf(zone))
      if (this.#zoneSizes.has(zone)) return zone
    return null
  }

  /** For a zone that the server has lost for good. Its sets stay ours if the zone above it has them. */
  forgetServerZone(zone: string): void {
    for (const [key, { serverZone, ...set }] of this.sets)
      if (serverZone === zone) this.put(key, set)
  }

  /** The change is durable after the next `flush`. */
  put(key: string, set: OwnedSet | null): void {
    const former = this.sets.get(key) ?? null
    if (isDeepStrictEqual(former, set)) return
    this.#countZone(former, -1)
    this.#countZone(set, 1)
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

  #countZone(set: OwnedSet | null, difference: number): void {
    if (set?.serverZone === undefined) return
    const size = (this.#zoneSizes.get(set.serverZone) ?? 0) + difference
    if (size === 0) this.#zoneSizes.delete(set.serverZone)
    else this.#zoneSizes.set(set.serverZone, size)
  }

  #record(line: Line): void {
    applyLine(this.#contents, line)
    if (this.#lock !== null) this.#unwritten.push(line)
  }

  async #write(): Promise<void> {
    const lines = this.#unwritten
    if (lines.length === 0 && !this.#isHeaderOutdated) return
    this.#unwritten = []
    this.#appendedCount += lines.length
    const hasGrown = this.#appendedCount > this.sets.size + SPARE_LINES
    if (this.#file === null || hasGrown || this.#isHeaderOutdated) return this.#compact()
    await this.#file.writeFile(formatLines(lines))
    await this.#file.datasync()
  }

  async #compact(): Promise<void> {
    const text = formatJournal(this.#contents)
    this.#isHeaderOutdated = false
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
