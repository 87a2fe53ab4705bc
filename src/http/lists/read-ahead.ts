// Finishes reading a list even if the client is slow, spilling the rest to a temporary file. Otherwise the scan's
// transaction would stay open, and keep the database's write-ahead log from being reset.

import { randomUUID } from 'node:crypto'
import { type FileHandle, open, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { type Deferred, deferred, poolTurns } from '../../lib/index.js'
import { assertDiskSpace, type ServiceClock, systemDiskSpace } from '../../service/index.js'

type Chunk = string | Uint8Array
type Chunks = AsyncIterable<Chunk>

export type ReadAheadOptions = {
  /** After this long, the rest of the list is written to a file in `directory`. */
  readonly aheadAfterMs: number
  readonly directory: string
}

const CHUNK_BYTES = 64 << 10
/** Free disk space is checked each time this many bytes have been written. */
const DISK_CHECK_BYTES = 64 << 20

/** Yields the same content, possibly chunked differently. @throws NoRoomError, and whatever `chunks` throws */
export async function* readAhead(
  chunks: Chunks,
  options: ReadAheadOptions,
  clock: ServiceClock,
): AsyncGenerator<Chunk, void, void> {
  const buffer = new ReadAhead(options)
  const cancel = clock.after(options.aheadAfterMs, () => buffer.spillToFile())
  try {
    void buffer.fill(chunks)
    yield* buffer.read()
  } finally {
    cancel()
    buffer.end()
  }
}

class ReadAhead {
  readonly #options: ReadAheadOptions
  #pendingChunk: Chunk | null = null
  #file: FileHandle | null = null
  #bytesWritten = 0
  #bytesRead = 0
  #usesFile = false
  /** The consumer has stopped reading. */
  #isClosed = false
  #fillState: 'running' | 'done' | { readonly error: unknown } = 'running'
  #stateChanged: Deferred<void> = deferred<void>()

  constructor(options: ReadAheadOptions) {
    this.#options = options
  }

  spillToFile(): void {
    this.#usesFile = true
    this.#notify()
  }

  end(): void {
    this.#isClosed = true
    this.#notify()
    if (this.#fillState !== 'running') this.#closeFile()
  }

  /** Never rejects: `read` throws the error. */
  async fill(chunks: Chunks): Promise<void> {
    this.#fillState = await this.#fill(chunks).then(
      () => 'done' as const,
      (error: unknown) => ({ error }),
    )
    if (this.#isClosed) this.#closeFile()
    this.#notify()
  }

  async *read(): AsyncGenerator<Chunk, void, void> {
    for (;;) {
      const chunk = this.#pendingChunk
      if (chunk !== null) {
        this.#pendingChunk = null
        this.#notify()
        yield chunk
      } else if (this.#bytesRead < this.#bytesWritten) yield await this.#readFile()
      else if (this.#fillState === 'done') return
      else if (this.#fillState !== 'running') throw this.#fillState.error
      else await this.#stateChanged.promise
    }
  }

  async #fill(chunks: Chunks): Promise<void> {
    for await (const chunk of chunks) {
      while (this.#pendingChunk !== null && !this.#usesFile && !this.#isClosed)
        await this.#stateChanged.promise
      if (this.#isClosed) return
      if (this.#usesFile) await this.#writeFile(chunk)
      else this.#pendingChunk = chunk
      this.#notify()
    }
  }

  async #writeFile(chunk: Chunk): Promise<void> {
    const { directory } = this.#options
    const bytes = typeof chunk === 'string' ? Buffer.from(chunk) : chunk
    if (this.#bytesWritten % DISK_CHECK_BYTES < bytes.byteLength)
      await assertDiskSpace(systemDiskSpace, {
        what: 'a long list',
        path: directory,
        bytes: DISK_CHECK_BYTES,
      })
    const { bytesWritten } = await poolTurns.files.run(async () => {
      this.#file ??= await openUnlinked(directory)
      return this.#file.write(bytes, 0, bytes.byteLength, this.#bytesWritten)
    })
    if (bytesWritten < bytes.byteLength) throw new Error('the disk is full')
    this.#bytesWritten += bytesWritten
  }

  async #readFile(): Promise<Chunk> {
    const bytes = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, this.#bytesWritten - this.#bytesRead))
    const read = await poolTurns.files.run(async () =>
      this.#file?.read(bytes, 0, bytes.byteLength, this.#bytesRead),
    )
    this.#bytesRead += read?.bytesRead ?? 0
    return bytes.subarray(0, read?.bytesRead)
  }

  #closeFile(): void {
    const file = this.#file
    // Closing can report a late write error, which no longer matters because nobody reads the file.
    if (file !== null) poolTurns.files.run(() => file.close()).catch(() => {})
  }

  #notify(): void {
    this.#stateChanged.resolve()
    this.#stateChanged = deferred<void>()
  }
}

/** Unlinked at once, so it disappears even after a crash. */
async function openUnlinked(directory: string): Promise<FileHandle> {
  const path = join(directory, `.list-${randomUUID()}`)
  const file = await open(path, 'wx+', 0o600)
  await unlink(path)
  return file
}
