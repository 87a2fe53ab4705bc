// In-memory snapshots for tests and simulations, with the same contract as file snapshots. A mark is the index, term
// and membership at which a snapshot was taken. An `image` here is the serialized SQLite database.
import { createHash } from 'node:crypto'
import { assert } from '../../lib/index.js'
import type {
  Index,
  SnapshotHeader,
  SnapshotMark,
  SnapshotSink,
  SnapshotSource,
} from '../../raft/index.js'
import { openSerializedDatabase } from '../open.js'
import { assertSameBytes, assertSameMark, isSameHeader, readSnapshotMark } from './same-snapshot.js'

const CACHE_BYTES = 1 << 20

export type MemorySnapshotsDependencies = {
  readonly applied: () => SnapshotMark
  readonly serialize: () => Uint8Array
}

type Snapshot = { readonly header: SnapshotHeader; readonly image: Uint8Array }

export class MemorySnapshots {
  readonly #dependencies: MemorySnapshotsDependencies
  #latest: Snapshot | null = null
  #sink: MemorySink | null = null

  constructor(dependencies: MemorySnapshotsDependencies) {
    this.#dependencies = dependencies
  }

  take(leastIndex: Index): Promise<SnapshotSource> {
    if (this.#latest === null || this.#latest.header.mark.index < leastIndex) {
      const { applied, serialize } = this.#dependencies
      const image = serialize()
      this.#latest = { header: headerOf(applied(), image), image }
    }
    const { header, image } = this.#latest
    const read = async (offset: number, bytes: number) => image.slice(offset, offset + bytes)
    return Promise.resolve({ header, read, release: () => {} })
  }

  receive(header: SnapshotHeader): Promise<SnapshotSink> {
    if (this.#sink?.canResume(header) !== true) this.#sink = new MemorySink(header)
    return Promise.resolve(this.#sink)
  }

  /** Removes the received snapshot, which must have been verified, and returns its bytes. */
  takeReceived(mark: SnapshotMark): Uint8Array {
    const sink = this.#sink
    assert(sink?.isVerified === true, 'a snapshot is verified before it is installed')
    assert(sink.header.mark.index === mark.index, 'the verified snapshot is the one to install')
    this.#sink = null
    return sink.image
  }
}

function headerOf(mark: SnapshotMark, image: Uint8Array): SnapshotHeader {
  return { mark, bytes: image.length, sha256: createHash('sha256').update(image).digest('hex') }
}

function markIn(image: Uint8Array): SnapshotMark {
  const db = openSerializedDatabase(image, CACHE_BYTES)
  try {
    return readSnapshotMark(db)
  } finally {
    db.close()
  }
}

class MemorySink implements SnapshotSink {
  #received = 0
  readonly image: Uint8Array
  isVerified = false
  #isDiscarded = false

  constructor(readonly header: SnapshotHeader) {
    this.image = new Uint8Array(header.bytes)
  }

  get received(): number {
    return this.#received
  }

  canResume(header: SnapshotHeader): boolean {
    return !this.#isDiscarded && isSameHeader(header, this.header)
  }

  async write(bytes: Uint8Array): Promise<void> {
    assert(!this.isVerified, 'nothing is written to a snapshot that is complete')
    if (this.#received + bytes.length > this.image.length)
      throw new Error('The snapshot is longer than was announced.')
    this.image.set(bytes, this.#received)
    this.#received += bytes.length
  }

  async finish(): Promise<void> {
    if (this.isVerified) return
    try {
      assertSameBytes(headerOf(this.header.mark, this.image), this.header)
      assertSameMark(markIn(this.image), this.header.mark)
      this.isVerified = true
    } catch (error) {
      this.#isDiscarded = true
      throw error
    }
  }

  release(): Promise<void> {
    return Promise.resolve()
  }
}
