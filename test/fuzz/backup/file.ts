// The file around the state: its header, its trailer and their checksums.
import assert from 'node:assert/strict'
import { CHUNK_BYTES, encodeHeader, encodeTrailer, sha256 } from '../../../src/backup/format.js'
import { BackupDamagedError, type BackupHeader, BackupReader } from '../../../src/backup/index.js'
import type { Outcome } from '../target.js'

const PIECE_BYTES = 61

export function headerOf(state: Buffer): Buffer {
  const origin = { clusterId: 100, clusterUuid: 'c-old', nodeId: 1, version: '1.5.0' }
  const position = { index: 9, term: 2, timeMs: 0 }
  const content = { stateBytes: state.length, stateSha256: sha256(state) }
  return encodeHeader({ ...origin, ...position, ...content })
}

export function withField(header: Buffer, field: string, value: unknown): Buffer {
  return Buffer.from(`${JSON.stringify({ ...JSON.parse(header.toString()), [field]: value })}\n`)
}

/** Appends the trailer that matches the header and the state, whatever they contain. */
export function withTrailer(header: Buffer, state: Buffer): Buffer {
  const hashes: string[] = []
  for (let offset = 0; offset < state.length; offset += CHUNK_BYTES)
    hashes.push(sha256(state.subarray(offset, offset + CHUNK_BYTES)))
  return Buffer.concat([header, state, encodeTrailer(sha256(header), hashes)])
}

/** @returns null if the file is refused */
function read(file: Buffer, pieceBytes: number): BackupHeader | null {
  const reader = new BackupReader()
  const state: Uint8Array[] = []
  try {
    for (let offset = 0; offset < file.length; offset += pieceBytes)
      state.push(reader.push(file.subarray(offset, offset + pieceBytes)))
    const header = reader.end()
    assert.equal(sha256(Buffer.concat(state)), header.stateSha256)
    return header
  } catch (error) {
    if (!(error instanceof BackupDamagedError)) throw error
    assert.doesNotMatch(error.message, /undefined|NaN|\[object Object\]/)
    return null
  }
}

export function readFile(file: Buffer): Outcome {
  const header = read(file, file.length)
  assert.deepEqual(read(file, PIECE_BYTES), header, 'the size of the pieces makes no difference')
  return header === null ? 'refusal' : 'result'
}

export function readRepairedFile(input: Buffer): Outcome {
  const headerBytes = input.indexOf('\n') + 1
  return readFile(withTrailer(input.subarray(0, headerBytes), input.subarray(headerBytes)))
}
