// Writes a daemon's lines to a file descriptor that may fail, as on a full disk, or whose reader may stall.
import { writeSync } from 'node:fs'

/** How much may wait for a slow reader. */
const WAITING_BYTES_MAX = 4 * 1024 * 1024
const SLOW_READER_RETRY_MS = 20
const FAILURE_RETRY_MS = 1_000
/** How long the end of the process waits for a slow reader, as the last lines say why it ends. */
const EXIT_WAIT_MS = 1_000

type Piece = {
  readonly bytes: Buffer
  /** `kept` is never dropped. A `notice` tells of lost lines. */
  readonly kind: 'lines' | 'kept' | 'notice'
  /** The lines in it, or those that a notice tells of. */
  readonly lineCount: number
}

/** Never throws, and never waits for a pipe. What cannot be written is counted, and one line later says how much. */
export class LineOutput {
  readonly #fd: number
  readonly #waiting: Piece[] = []
  #waitingBytes = 0
  /** How much of the first waiting piece is written. */
  #offset = 0
  /** A failure left half a line behind. */
  #isInsideLine = false
  #droppedCount = 0
  /** Dropped lines that no notice tells of yet. */
  #untoldCount = 0
  #timer: NodeJS.Timeout | null = null

  constructor(fd: number) {
    this.#fd = fd
  }

  get droppedCount(): number {
    return this.#droppedCount
  }

  /** Adds the lines that another thread has dropped from the same stream. */
  countDropped(lineCount: number): void {
    this.#droppedCount += lineCount
  }

  write(text: string): void {
    const piece = pieceOf(text, 'lines')
    if (this.#waitingBytes < WAITING_BYTES_MAX) this.#add(piece)
    else this.#drop(piece)
    this.#flush()
  }

  /** For text that must not be lost: it is tried again until it is written. @returns whether it is written already */
  writeOrKeep(text: string): boolean {
    this.#add(pieceOf(text, 'kept'))
    this.#flush()
    return this.#waiting.length === 0
  }

  #add(piece: Piece): void {
    this.#addNotice()
    this.#enqueue(piece)
  }

  #addNotice(): void {
    const lineCount = this.#untoldCount
    if (lineCount === 0) return
    this.#untoldCount = 0
    this.#enqueue({ bytes: Buffer.from(noticeOf(lineCount)), kind: 'notice', lineCount })
  }

  #enqueue(piece: Piece): void {
    this.#waiting.push(piece)
    this.#waitingBytes += piece.bytes.length
  }

  #drop({ kind, lineCount }: Piece): void {
    this.#untoldCount += lineCount
    if (kind === 'lines') this.#droppedCount += lineCount
  }

  #flush(): void {
    const isReaderSlow = this.#writeWaiting() === 'slow-reader'
    const isDone = this.#waiting.length === 0 && this.#untoldCount === 0
    if (isDone || this.#timer !== null) return
    process.once('exit', this.#finish)
    const delayMs = isReaderSlow ? SLOW_READER_RETRY_MS : FAILURE_RETRY_MS
    this.#timer = setTimeout(() => this.#retry(), delayMs).unref()
  }

  #retry(): void {
    this.#timer = null
    process.off('exit', this.#finish)
    if (this.#waiting.length === 0) this.#addNotice()
    this.#flush()
  }

  readonly #finish = (): void => {
    this.#addNotice()
    const neverSet = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT))
    for (let waitedMs = 0; waitedMs < EXIT_WAIT_MS; waitedMs += SLOW_READER_RETRY_MS) {
      if (this.#writeWaiting() !== 'slow-reader') return
      Atomics.wait(neverSet, 0, 0, SLOW_READER_RETRY_MS)
    }
  }

  #writeWaiting(): 'empty' | 'slow-reader' | 'failing' {
    for (let piece = this.#waiting[0]; piece !== undefined; piece = this.#waiting[0]) {
      try {
        this.#writeRest(piece.bytes)
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'EAGAIN') return 'slow-reader'
        this.#isInsideLine ||= this.#offset > 0
        this.#offset = 0
        if (piece.kind === 'kept') return 'failing'
        this.#drop(piece)
      }
      this.#waiting.shift()
      this.#waitingBytes -= piece.bytes.length
    }
    return 'empty'
  }

  #writeRest(bytes: Buffer): void {
    if (this.#isInsideLine) writeSync(this.#fd, '\n')
    this.#isInsideLine = false
    while (this.#offset < bytes.length) this.#offset += writeSync(this.#fd, bytes, this.#offset)
    this.#offset = 0
  }
}

function pieceOf(text: string, kind: Piece['kind']): Piece {
  return { bytes: Buffer.from(text), kind, lineCount: text.trimEnd().split('\n').length }
}

/** Has the form of a log line. */
function noticeOf(count: number): string {
  const time = new Date().toISOString()
  const msg = 'lines were lost, as they could not be written'
  return `${JSON.stringify({ level: 'warn', time, count, msg })}\n`
}

export const standardOutput: LineOutput = new LineOutput(1)
export const standardError: LineOutput = new LineOutput(2)
