// A reference-counted snapshot file. It is deleted once it has been dropped and has no readers.
import { type FileHandle, open, rm } from 'node:fs/promises'
import { assert, poolTurns } from '../../lib/index.js'
import type { SnapshotHeader, SnapshotSource } from '../../raft/index.js'

export class TakenSnapshot {
  #readers = 0
  #isDropped = false

  /** @param onUnused called whenever the last reader releases it */
  constructor(
    readonly header: SnapshotHeader,
    readonly path: string,
    readonly onUnused: () => void,
  ) {}

  get isUsed(): boolean {
    return this.#readers > 0
  }

  async open(): Promise<SnapshotSource> {
    assert(!this.#isDropped, 'a dropped snapshot is not read')
    this.#readers++
    try {
      const file = await poolTurns.files.run(() => open(this.path, 'r'))
      return new FileSource(this.header, file, () => this.#releaseReader())
    } catch (error) {
      this.#releaseReader()
      throw error
    }
  }

  /** Refuses new readers, and deletes the file after the last one is done. */
  drop(): void {
    this.#isDropped = true
    if (this.#readers === 0) this.#remove()
  }

  #releaseReader(): void {
    this.#readers--
    if (this.#readers > 0) return
    if (this.#isDropped) this.#remove()
    else this.onUnused()
  }

  /** A file that cannot be removed now is removed at the next start. */
  #remove(): void {
    poolTurns.files.run(() => rm(this.path, { force: true })).catch(() => {})
  }
}

class FileSource implements SnapshotSource {
  readonly #file: FileHandle
  readonly #onRelease: () => void
  #isReleased = false

  constructor(
    readonly header: SnapshotHeader,
    file: FileHandle,
    onRelease: () => void,
  ) {
    this.#file = file
    this.#onRelease = onRelease
  }

  async read(offset: number, bytes: number): Promise<Uint8Array> {
    const buffer = new Uint8Array(Math.min(bytes, this.header.bytes - offset))
    const { bytesRead } = await poolTurns.files.run(() =>
      this.#file.read(buffer, 0, buffer.length, offset),
    )
    if (bytesRead < buffer.length) throw new Error('The snapshot file is shorter than it was.')
    return buffer
  }

  release(): void {
    if (this.#isReleased) return
    this.#isReleased = true
    // The file is read-only, so a failed close does not matter.
    poolTurns.files.run(() => this.#file.close()).then(this.#onRelease, this.#onRelease)
  }
}
