// Writes an incoming snapshot to a file. The sink outlives its stream, so a broken transfer can be resumed.
import { type FileHandle, open, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '../../lib/index.js'
import type { SnapshotHeader, SnapshotSink } from '../../raft/index.js'
import { asNoRoomError, assertDiskSpace, type DiskSpace } from './no-room-error.js'
import { makeFolder, receivingFolder } from './snapshot-files.js'
import { runSnapshotJob } from './snapshot-job.js'

const FILE = 'state.db'

export type FileSinkDependencies = {
  readonly signal: AbortSignal
  readonly room: DiskSpace
  /** Called whenever a stream has ended. */
  readonly onReleased: () => void
}

export class FileSink implements SnapshotSink {
  readonly #file: FileHandle
  readonly #signal: AbortSignal
  readonly #diskSpace: DiskSpace
  readonly #onReleased: () => void
  #received = 0
  #state: 'receiving' | 'verified' | 'gone' = 'receiving'

  private constructor(
    readonly header: SnapshotHeader,
    readonly path: string,
    file: FileHandle,
    { signal, room, onReleased }: FileSinkDependencies,
  ) {
    this.#file = file
    this.#signal = signal
    this.#diskSpace = room
    this.#onReleased = onReleased
  }

  /** Deletes any previously received data. */
  static async create(
    directory: string,
    header: SnapshotHeader,
    dependencies: FileSinkDependencies,
  ): Promise<FileSink> {
    const folder = receivingFolder(directory)
    await rm(folder, { recursive: true, force: true })
    await makeFolder(folder)
    const path = join(folder, FILE)
    return new FileSink(header, path, await open(path, 'wx', 0o600), dependencies)
  }

  get received(): number {
    return this.#received
  }

  get isVerified(): boolean {
    return this.#state === 'verified'
  }

  get isGone(): boolean {
    return this.#state === 'gone'
  }

  /**
   * If the rest of the snapshot will not fit on disk, deletes the partial file to leave space for the Raft log.
   * @throws NoRoomError
   */
  async assertRoomForRest(): Promise<void> {
    if (this.#state !== 'receiving') return
    const { path, header } = this
    const bytes = header.bytes - this.#received
    try {
      await assertDiskSpace(this.#diskSpace, { what: 'the snapshot', path, bytes })
    } catch (error) {
      await this.discard()
      throw error
    }
  }

  /** Rechecks free space each time, as others may be filling the disk and a failed Raft log write is fatal. */
  async write(bytes: Uint8Array): Promise<void> {
    assert(this.#state === 'receiving', 'nothing is written to a snapshot that is complete')
    const offset = this.#received
    if (offset + bytes.length > this.header.bytes) {
      throw new Error('The snapshot is longer than was announced.')
    }
    await this.assertRoomForRest()
    try {
      for (let written = 0; written < bytes.length;) {
        // A nearly full disk can cause a short write.
        const remaining = bytes.length - written
        written += (await this.#file.write(bytes, written, remaining, offset + written))
          .bytesWritten
      }
    } catch (error) {
      await this.discard()
      throw asNoRoomError(error, 'the snapshot')
    }
    this.#received = offset + bytes.length
  }

  async finish(): Promise<void> {
    if (this.#state === 'verified') return
    try {
      await runSnapshotJob({ type: 'verify', path: this.path, header: this.header }, this.#signal)
      this.#state = 'verified'
      await this.#file.close()
    } catch (error) {
      await this.discard()
      throw error
    }
  }

  /** Called when a stream ends. The received data is kept, so that the next stream can resume from it. */
  release(): Promise<void> {
    this.#onReleased()
    return Promise.resolve()
  }

  async discard(): Promise<void> {
    if (this.#state === 'gone') return
    const isOpen = this.#state === 'receiving'
    this.#state = 'gone'
    if (isOpen) await this.#file.close()
    await rm(this.path, { force: true })
  }
}
