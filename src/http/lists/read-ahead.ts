// Finishes reading a list even if the client is slow, spilling the rest to a temporary file. A long scan would keep the
// database's write-ahead log from being reset.
import { randomUUID } from 'node:crypto'
import { type FileHandle, open, unlink } from 'node:fs/promises'
import { join } from 'node:path'
import { type Deferred, deferred } from '../../lib/index.js'
import { assertRoom, roomOnDisk } from '../../store/index.js'
import type { HttpClock } from '../ports.js'

type Piece = string | Uint8Array
type Pieces = AsyncIterable<Piece>

export type ReadAheadOptions = {
  /** After this time the rest goes to a file. */
  readonly aheadAfterMs: number
  readonly directory: string
}

const CHUNK_BYTES = 64 << 10
/** Free disk space is checked each time this many bytes have been written. */
const ROOM_BYTES = 64 << 20

/** Yields the same content, possibly chunked differently. @throws NoRoomError, and whatever `pieces` throws */
export async function* readAhead(
  pieces: Pieces,
  options: ReadAheadOptions,
  clock: HttpClock,
): AsyncGenerator<Piece, void, void> {
  const ahead = new ReadAhead(options)
  const cancel = clock.after(options.aheadAfterMs, () => ahead.spillToFile())
  try {
    ahead.fill(pieces)
    yield* ahead.taken()
  } finally {
    cancel()
    ahead.end()
  }
}

class ReadAhead {
  readonly #options: ReadAheadOptions
  #next: Piece | null = null
  #file: FileHandle | null = null
  #written = 0
  #taken = 0
  #usesFile = false
  /** The reader has stopped. */
  #isOver = false
  #filling: 'under way' | 'done' | { readonly error: unknown } = 'under way'
  #changed: Deferred<void> = deferred<void>()

  constructor(options: ReadAheadOptions) {
    this.#options = options
  }

  spillToFile(): void {
    this.#usesFile = true
    this.#notify()
  }

  end(): void {
    this.#isOver = true
    this.#notify()
    if (this.#filling !== 'under way') void this.#file?.close()
  }

  fill(pieces: Pieces): void {
    this.#fill(pieces)
      .then(
        () => {
          this.#filling = 'done'
        },
        (error: unknown) => {
          this.#filling = { error }
        },
      )
      .then(() => {
        if (this.#isOver) void this.#file?.close()
        this.#notify()
      })
  }

  async *taken(): AsyncGenerator<Piece, void, void> {
    for (;;) {
      const piece = this.#next
      if (piece !== null) {
        this.#next = null
        this.#notify()
        yield piece
      } else if (this.#taken < this.#written) yield await this.#readFile()
      else if (this.#filling === 'done') return
      else if (this.#filling !== 'under way') throw this.#filling.error
      else await this.#changed.promise
    }
  }

  async #fill(pieces: Pieces): Promise<void> {
    for await (const piece of pieces) {
      while (this.#next !== null && !this.#usesFile && !this.#isOver) await this.#changed.promise
      if (this.#isOver) return
      if (this.#usesFile) await this.#writeFile(piece)
      else this.#next = piece
      this.#notify()
    }
  }

  async #writeFile(piece: Piece): Promise<void> {
    const { directory } = this.#options
    const bytes = typeof piece === 'string' ? Buffer.from(piece) : piece
    if (this.#written % ROOM_BYTES < bytes.byteLength)
      await assertRoom(roomOnDisk, { what: 'a long list', path: directory, bytes: ROOM_BYTES })
    this.#file ??= await openNameless(directory)
    const { bytesWritten } = await this.#file.write(bytes, 0, bytes.byteLength, this.#written)
    if (bytesWritten < bytes.byteLength) throw new Error('the disk is full')
    this.#written += bytesWritten
  }

  async #readFile(): Promise<Piece> {
    const bytes = Buffer.allocUnsafe(Math.min(CHUNK_BYTES, this.#written - this.#taken))
    const read = await this.#file?.read(bytes, 0, bytes.byteLength, this.#taken)
    this.#taken += read?.bytesRead ?? 0
    return bytes.subarray(0, read?.bytesRead)
  }

  #notify(): void {
    this.#changed.resolve()
    this.#changed = deferred<void>()
  }
}

/** Unlinked at once, so it disappears even after a crash. */
async function openNameless(directory: string): Promise<FileHandle> {
  const path = join(directory, `.list-${randomUUID()}`)
  const file = await open(path, 'wx+', 0o600)
  await unlink(path)
  return file
}
