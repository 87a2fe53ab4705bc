// Frames of a snapshot stream. The sender sends an offer and then chunks, and the receiver acknowledges each with
// the number of bytes that it has so far.
import { crc32c } from '@node-rs/crc32'
import type { SnapshotMessage } from '../core/index.js'
import { packr } from '../frame-packr.js'
import type { SnapshotHeader } from '../ports.js'
import { isCount } from '../ws-transport/identity.js'
import {
  decodeMessage,
  type Endpoints,
  encodeMessage,
  MalformedFrame,
} from '../ws-transport/message-codec.js'

/** Frame types, sent as the first element of every frame. A type's number is never reused. */
const OFFER = 1
const CHUNK = 2
const RECEIVED = 3
const WORKING = 4
const DONE = 5
const REFUSED = 6

const SHA256 = /^[0-9a-f]{64}$/
const REASON_LENGTH_MAX = 300

/** Announces a snapshot. `message.snapshot` identifies the last entry that it includes. */
export type Offer = {
  readonly type: 'offer'
  readonly message: SnapshotMessage
  readonly bytes: number
  readonly sha256: string
}
export type Chunk = { readonly type: 'chunk'; readonly offset: number; readonly data: Uint8Array }
export type SnapshotReply =
  /** The receiver has everything below `bytes`. */
  | { readonly type: 'received'; readonly bytes: number }
  /** The receiver is verifying or installing the snapshot. */
  | { readonly type: 'working' }
  /** The snapshot is installed, or was not needed. */
  | { readonly type: 'done' }
  | { readonly type: 'refused'; readonly reason: string }

export function encodeOffer(message: SnapshotMessage, header: SnapshotHeader): Uint8Array {
  // `header.mark` identifies the last entry in the snapshot.
  const offered = { ...message, snapshot: header.mark }
  return packr.pack([OFFER, encodeMessage(offered), header.bytes, header.sha256])
}

/** @throws MalformedFrame */
export function decodeOffer(frame: Uint8Array, endpoints: Endpoints): Offer {
  const [type, encodedMessage, bytes, sha256] = unpack(frame)
  if (type !== OFFER) throw new MalformedFrame('a snapshot stream begins with an offer')
  const message = decodeMessage(encodedMessage, endpoints)
  if (message.type !== 'snapshot') throw new MalformedFrame('an offer describes a snapshot')
  if (!isCount(bytes)) throw new MalformedFrame('a snapshot has a size')
  if (typeof sha256 !== 'string' || !SHA256.test(sha256)) {
    throw new MalformedFrame('a snapshot has a SHA-256')
  }
  return { type: 'offer', message, bytes, sha256 }
}

export function encodeChunk(offset: number, data: Uint8Array): Uint8Array {
  return packr.pack([CHUNK, offset, crc32c(data), data])
}

/** @throws MalformedFrame, including on a checksum mismatch */
export function decodeChunk(frame: Uint8Array): Chunk {
  const [type, offset, crc, data] = unpack(frame)
  if (type !== CHUNK || !isCount(offset)) throw new MalformedFrame('a chunk was expected')
  if (!(data instanceof Uint8Array) || data.length === 0)
    throw new MalformedFrame('a chunk has data')
  if (crc32c(data) !== crc) throw new MalformedFrame('the checksum of a chunk is wrong')
  return { type: 'chunk', offset, data }
}

export function encodeSnapshotReply(answer: SnapshotReply): Uint8Array {
  switch (answer.type) {
    case 'received':
      return packr.pack([RECEIVED, answer.bytes])
    case 'working':
      return packr.pack([WORKING])
    case 'done':
      return packr.pack([DONE])
    case 'refused':
      return packr.pack([REFUSED, answer.reason.slice(0, REASON_LENGTH_MAX)])
  }
}

/** @throws MalformedFrame */
export function decodeSnapshotReply(frame: Uint8Array): SnapshotReply {
  const [type, value] = unpack(frame)
  if (type === RECEIVED && isCount(value)) return { type: 'received', bytes: value }
  if (type === WORKING) return { type: 'working' }
  if (type === DONE) return { type: 'done' }
  if (type === REFUSED && typeof value === 'string') {
    return { type: 'refused', reason: value.slice(0, REASON_LENGTH_MAX) }
  }
  throw new MalformedFrame('an answer about a snapshot was expected')
}

function unpack(frame: Uint8Array): readonly unknown[] {
  try {
    const values: unknown = packr.unpack(frame)
    if (Array.isArray(values)) return values
  } catch (cause) {
    throw new MalformedFrame('a frame of a snapshot could not be read', { cause })
  }
  throw new MalformedFrame('a frame of a snapshot is an array')
}
