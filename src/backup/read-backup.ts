// Streaming reader for a backup from a file or the network. Nothing is trusted until the trailer is verified.
// A backup is a header line, the state (an SQLite database), and a trailer line. The trailer has the SHA-256 of the
// header (`head`) and of each chunk of the state (`chunks`).
import { createHash, type Hash } from 'node:crypto'
import { BackupDamagedError } from './backup-damaged-error.js'
import {
  type BackupHeader,
  beginsAsBackup,
  CHUNK_BYTES,
  chunkCount,
  decodeHeader,
  decodeTrailer,
  HEADER_BYTES_MAX,
  sha256,
  trailerBytes,
} from './format.js'

const LINE_END = 0x0a

export class BackupReader {
  /** null until the first line is complete. */
  header: BackupHeader | null = null
  #headerDigest = ''
  /** Buffers the header or trailer line being read. */
  #line: Buffer[] = []
  #lineBytes = 0
  #stateBytes = 0
  #chunkHash: Hash = createHash('sha256')
  #chunkBytes = 0
  readonly #chunkDigests: string[] = []
  readonly #stateHash: Hash = createHash('sha256')

  /** @returns the part of the bytes that belongs to the SQLite database. @throws BackupDamagedError */
  push(bytes: Uint8Array): Uint8Array {
    const afterHeader = this.header === null ? this.#readHeader(bytes) : bytes
    if (this.header === null) return afterHeader
    const remainingStateBytes = this.header.stateBytes - this.#stateBytes
    const state = afterHeader.subarray(0, remainingStateBytes)
    this.#readState(state)
    const trailerPart = afterHeader.subarray(remainingStateBytes)
    if (trailerPart.length > 0) this.#readTrailer(this.header, trailerPart)
    return state
  }

  /** Verifies the whole backup. Call at the end of input. @throws BackupDamagedError */
  end(): BackupHeader {
    const { header } = this
    if (header === null) {
      if (this.#lineBytes === 0) throw new BackupDamagedError('no-backup', 'The backup is empty.')
      const line = this.#takeLine()
      // `decodeHeader` throws the "not a backup" error.
      if (!beginsAsBackup(line)) return decodeHeader(line)
      throw new BackupDamagedError(
        'truncated',
        `The backup ends at byte ${line.length}, within its first line: the rest is missing.`,
      )
    }
    const expectedTrailerBytes = trailerBytes(chunkCount(header))
    const expectedBytes = header.headerBytes + header.stateBytes + expectedTrailerBytes
    const receivedBytes = header.headerBytes + this.#stateBytes + this.#lineBytes
    if (receivedBytes < expectedBytes) {
      throw new BackupDamagedError(
        'truncated',
        `The backup ends at byte ${receivedBytes} of ${expectedBytes}: the rest is missing.`,
      )
    }
    this.#verifyChecksums(header, this.#takeLine())
    return header
  }

  #readHeader(bytes: Uint8Array): Uint8Array {
    const end = bytes.indexOf(LINE_END)
    this.#addToLine(bytes.subarray(0, end === -1 ? bytes.length : end + 1))
    if (end === -1 && this.#lineBytes <= HEADER_BYTES_MAX) return new Uint8Array(0)
    const line = this.#takeLine()
    this.header = decodeHeader(line.subarray(0, -1))
    this.#headerDigest = sha256(line)
    return bytes.subarray(end + 1)
  }

  #readState(state: Uint8Array): void {
    for (let offset = 0; offset < state.length;) {
      const part = state.subarray(offset, offset + CHUNK_BYTES - this.#chunkBytes)
      this.#chunkHash.update(part)
      this.#stateHash.update(part)
      this.#chunkBytes += part.length
      this.#stateBytes += part.length
      offset += part.length
      if (this.#chunkBytes === CHUNK_BYTES) this.#endChunk()
    }
  }

  #endChunk(): void {
    this.#chunkDigests.push(this.#chunkHash.digest('hex'))
    this.#chunkHash = createHash('sha256')
    this.#chunkBytes = 0
  }

  #readTrailer(header: BackupHeader, trailerPart: Uint8Array): void {
    this.#addToLine(trailerPart)
    if (this.#lineBytes <= trailerBytes(chunkCount(header))) return
    throw new BackupDamagedError(
      'damaged',
      `The backup is longer than its first line says: that line is damaged, or something was added after byte ${header.headerBytes + header.stateBytes + trailerBytes(chunkCount(header))}.`,
    )
  }

  #verifyChecksums(header: BackupHeader, line: Buffer): void {
    if (this.#chunkBytes > 0) this.#endChunk()
    const trailer = decodeTrailer(line)
    const stateEnd = header.headerBytes + header.stateBytes
    if (trailer === null) {
      const end = stateEnd + line.length - 1
      throw new BackupDamagedError(
        'damaged',
        `The backup is damaged between bytes ${stateEnd} and ${end}: its checksums have been altered.`,
      )
    }
    if (trailer.head !== this.#headerDigest) {
      throw new BackupDamagedError(
        'damaged',
        `The backup is damaged between bytes 0 and ${header.headerBytes - 1}: its first line has been altered.`,
      )
    }
    const damagedChunk = this.#chunkDigests.findIndex(
      (digest, index) => digest !== trailer.chunks[index],
    )
    if (damagedChunk !== -1) {
      const first = header.headerBytes + damagedChunk * CHUNK_BYTES
      const last = Math.min(first + CHUNK_BYTES, stateEnd) - 1
      throw new BackupDamagedError(
        'damaged',
        `The backup is damaged between bytes ${first} and ${last}: the SHA-256 of that part of the state does not match.`,
      )
    }
    if (this.#stateHash.digest('hex') !== header.stateSha256) {
      throw new BackupDamagedError(
        'damaged',
        `The backup is damaged between bytes 0 and ${stateEnd - 1}: the state does not have the SHA-256 that the first line gives.`,
      )
    }
  }

  #addToLine(bytes: Uint8Array): void {
    this.#line.push(Buffer.from(bytes))
    this.#lineBytes += bytes.length
  }

  #takeLine(): Buffer {
    const line = Buffer.concat(this.#line)
    this.#line = []
    this.#lineBytes = 0
    return line
  }
}
