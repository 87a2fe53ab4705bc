// Streams a backup from a copy of the state. Only one chunk is in memory, however slow the client is.

import { webcrypto } from 'node:crypto'
import { poolTurns } from '../lib/index.js'
import {
  type BackupMetadata,
  CHUNK_BYTES,
  chunkCount,
  encodeHeader,
  encodeTrailer,
  sha256,
  trailerBytes,
} from './format.js'

/** Random access to the SQLite file. */
export type BackupBody = { read(offset: number, bytes: number): Promise<Uint8Array> }

/** Size of the whole file, known before it is written. */
export function backupFileSize(facts: BackupMetadata): number {
  return encodeHeader(facts).length + facts.stateBytes + trailerBytes(chunkCount(facts))
}

/** Yields the file in order, reading each chunk on demand. */
export async function* writeBackup(
  facts: BackupMetadata,
  body: BackupBody,
): AsyncGenerator<Uint8Array, void, void> {
  const header = encodeHeader(facts)
  yield header
  const chunkHashes: string[] = []
  for (let offset = 0; offset < facts.stateBytes; offset += CHUNK_BYTES) {
    const bytes = await body.read(offset, Math.min(CHUNK_BYTES, facts.stateBytes - offset))
    chunkHashes.push(await digest(bytes))
    yield bytes
  }
  yield encodeTrailer(sha256(header), chunkHashes)
}

/** Hashes off the main thread, because each chunk would block the event loop for milliseconds. */
async function digest(bytes: Uint8Array): Promise<string> {
  // Web Crypto refuses shared memory, which a chunk never is.
  const chunk = bytes as Uint8Array<ArrayBuffer>
  const hash = await poolTurns.cryptography.run(() => webcrypto.subtle.digest('SHA-256', chunk))
  return Buffer.from(hash).toString('hex')
}
