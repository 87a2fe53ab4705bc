// On-disk snapshots: taken in a worker, received into a file, and installed by pointing the CURRENT file at a new state
// folder. A mark is the index, term and membership at which a snapshot was taken.
import { mkdir, rename, rm } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { assert, type Release } from '../../lib/index.js'
import type {
  Clock,
  Index,
  SnapshotHeader,
  SnapshotMark,
  SnapshotSink,
  SnapshotSource,
} from '../../raft/index.js'
import { type PointStep, setCurrentDatabase, statePath } from '../directory-layout.js'
import { copiesToReverse } from '../migrations/index.js'
import { FileSink } from './file-sink.js'
import { asNoRoomError, assertRoomForCopy, type DiskSpace } from './no-room-error.js'
import { isSameHeader } from './same-snapshot.js'
import { makeFolder, outgoingFolder, stateFolderName } from './snapshot-files.js'
import { runSnapshotJob } from './snapshot-job.js'
import { TakenSnapshot } from './taken-snapshot.js'

/** How long an unused snapshot is kept, for another follower or a backup. An interrupted transfer counts as a use. */
const UNUSED_TTL_MS = 60_000
/**
 * How long a partly received snapshot waits for its transfer to resume. The sender keeps its copy for an hour, but may
 * notice the break later. Without a limit, the file would stay until the next restart if, for example, a new leader
 * with a longer log brought this node up to date without a snapshot.
 */
const PARTIAL_TTL_MS = 65 * 60_000

export type FileSnapshotsDependencies = {
  readonly clock: Clock
  /** Runs work on the current state file, holding off WAL resets meanwhile. */
  readonly whileReading: <T>(
    work: (databasePath: string) => Promise<T>,
    signal: AbortSignal,
  ) => Promise<T>
  /** Called before each disk operation of an install, so tests can simulate a crash there. */
  readonly onStep: (step: InstallStep) => void
  readonly room: DiskSpace
}

/** `PointStep` covers the steps of updating CURRENT. 'change-over' comes last, before the new state is put to use. */
export type InstallStep = 'make-folder' | 'move-file' | 'open' | PointStep | 'change-over'

type OpenedState = {
  /** Makes the first write, which needs an fsync, in another thread. */
  startWal(): Promise<void>
  close(mode: 'rollback'): Promise<void>
}

export class FileSnapshots {
  readonly #directory: string
  readonly #dependencies: FileSnapshotsDependencies
  readonly #closing = new AbortController()
  /** The cached snapshot for sending, which may still be being copied. */
  #taken: Promise<TakenSnapshot> | null = null
  /** The snapshot being received. */
  #sink: FileSink | null = null
  #cancelDiscard: () => void = () => {}
  /** The deletion of an expired sink, which must finish before a new sink creates a file at the same path. */
  #discarding: Promise<void> = Promise.resolve()
  #cancelDrop: () => void = () => {}
  /** Resolves when the last copy that was requested is complete or has failed. */
  #copying: Promise<unknown> = Promise.resolve()
  #conversionCount = 0

  constructor(directory: string, dependencies: FileSnapshotsDependencies) {
    this.#directory = directory
    this.#dependencies = dependencies
  }

  /** Returns a snapshot at `leastIndex` or later, reusing the cached one if it is recent enough. */
  async take(leastIndex: Index): Promise<SnapshotSource> {
    const cached = this.#taken
    if (cached !== null && (await cached).header.mark.index < leastIndex) {
      if (this.#taken === cached) this.#drop()
    }
    this.#taken ??= this.#startCopy()
    const taken = await this.#taken
    this.#cancelDrop()
    assert(taken.header.mark.index >= leastIndex, 'the requested index has already been applied')
    return taken.open()
  }

  /** The converted copy is never cached or sent to a follower. It is deleted when the caller releases it. */
  async takeConverted(release: Release): Promise<SnapshotSource> {
    const taken = await this.#afterOtherCopies(() => this.#copyAndConvert(release))
    return taken.open().finally(() => taken.drop())
  }

  async receive(header: SnapshotHeader): Promise<SnapshotSink> {
    this.#cancelDiscard()
    await this.#discarding
    const existing = this.#sink
    if (existing === null || existing.isGone || !isSameHeader(existing.header, header)) {
      await existing?.discard()
      const { signal } = this.#closing
      const { room } = this.#dependencies
      const onReleased = () => this.#discardLater()
      this.#sink = await FileSink.create(this.#directory, header, { signal, room, onReleased })
    }
    const sink = this.#sink as FileSink
    await sink.assertRoomForRest()
    return sink
  }

  /**
   * Opens the new state before updating CURRENT, so a broken snapshot never replaces a working state.
   * @param open opens the state at a path, which has the current schema by then
   * @returns the opened state, once CURRENT durably points to it
   */
  async install<State extends OpenedState>(
    mark: SnapshotMark,
    open: (path: string) => Promise<State>,
  ): Promise<State> {
    const { onStep } = this.#dependencies
    const { path, header } = await this.#move(mark)
    onStep('open')
    await runSnapshotJob({ type: 'migrate', path, header }, this.#closing.signal)
    const state = await open(path)
    try {
      await state.startWal()
      await setCurrentDatabase(this.#directory, path, onStep)
      onStep('change-over')
      return state
    } catch (error) {
      await state.close('rollback')
      throw error
    }
  }

  /** Moves the received, verified file into a new state folder. */
  async #move(mark: SnapshotMark): Promise<{ path: string; header: SnapshotHeader }> {
    const sink = this.#sink
    assert(sink?.isVerified === true, 'a snapshot is verified before it is installed')
    assert(sink.header.mark.index === mark.index, 'the verified snapshot is the one to install')
    const { onStep } = this.#dependencies
    const path = statePath(this.#directory, stateFolderName(mark))
    onStep('make-folder')
    // May be left over from an interrupted install.
    await rm(dirname(path), { recursive: true, force: true })
    await mkdir(dirname(path), { mode: 0o700 })
    onStep('move-file')
    await rename(sink.path, path)
    this.#sink = null
    return { path, header: sink.header }
  }

  async close(): Promise<void> {
    this.#closing.abort(new Error('The state was closed.'))
    this.#cancelDiscard()
    this.#cancelDrop()
    if (this.#taken !== null) await this.#taken.then(taken => taken.drop()).catch(() => {})
    await this.#copying
    await this.#sink?.discard()
  }

  /** Two concurrent copies could each pass the check for free space, and fill the disk together. */
  #afterOtherCopies(copy: () => Promise<TakenSnapshot>): Promise<TakenSnapshot> {
    const copying = this.#copying.then(copy)
    this.#copying = copying.catch(() => {})
    return copying
  }

  #startCopy(): Promise<TakenSnapshot> {
    const copying = this.#afterOtherCopies(() => this.#copy())
    copying.catch(() => {
      if (this.#taken === copying) this.#taken = null
    })
    return copying
  }

  /** Copies under a temporary name, because the last index and term are known only afterwards. */
  async #copy(): Promise<TakenSnapshot> {
    const folder = outgoingFolder(this.#directory)
    await makeFolder(folder)
    const temporary = join(folder, 'making.db')
    try {
      const header = await this.#copyTo(temporary)
      const path = join(folder, `${stateFolderName(header.mark)}.db`)
      await rename(temporary, path)
      return new TakenSnapshot(header, path, () => this.#dropLater())
    } catch (error) {
      // The disk is probably full, so free the partial copy's space.
      await rm(temporary, { force: true })
      throw asNoRoomError(error)
    }
  }

  async #copyAndConvert(release: Release): Promise<TakenSnapshot> {
    const folder = outgoingFolder(this.#directory)
    await makeFolder(folder)
    const path = join(folder, `converted-${++this.#conversionCount}.db`)
    try {
      await this.#copyTo(path, copiesToReverse(release.schema))
      const header = await runSnapshotJob({ type: 'convert', path, release }, this.#closing.signal)
      return new TakenSnapshot(header, path, () => {})
    } catch (error) {
      for (const suffix of ['-journal', '-wal', '-shm', ''])
        await rm(path + suffix, { force: true })
      throw asNoRoomError(error)
    }
  }

  /** @param copies the free space to require, as a multiple of the state's size */
  #copyTo(path: string, copies = 1): Promise<SnapshotHeader> {
    const { signal } = this.#closing
    return this.#dependencies.whileReading(async databasePath => {
      await assertRoomForCopy(databasePath, this.#dependencies.room, copies)
      return runSnapshotJob({ type: 'copy', databasePath, path }, signal)
    }, signal)
  }

  #discardLater(): void {
    this.#cancelDiscard()
    const sink = this.#sink
    if (sink === null || this.#closing.signal.aborted) return
    this.#cancelDiscard = this.#dependencies.clock.after(PARTIAL_TTL_MS, () => {
      // A file that cannot be removed now is removed by the next transfer or at the next start.
      this.#discarding = sink.discard().catch(() => {})
    })
  }

  #dropLater(): void {
    this.#cancelDrop()
    if (this.#closing.signal.aborted) return
    this.#cancelDrop = this.#dependencies.clock.after(UNUSED_TTL_MS, () => this.#drop())
  }

  #drop(): void {
    const taken = this.#taken
    this.#taken = null
    // A failed snapshot leaves nothing to drop.
    taken?.then(snapshot => snapshot.drop()).catch(() => {})
  }
}
