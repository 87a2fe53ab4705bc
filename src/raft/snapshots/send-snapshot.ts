// Sends a snapshot to a follower: offers it, streams chunks from the follower's offset, and waits for the install.
import type { SnapshotMessage } from '../core/index.js'
import type { PeerStream, SnapshotSource } from '../ports.js'
import { decodeSnapshotReply, encodeChunk, encodeOffer, type SnapshotReply } from './frames.js'
import { CHUNK_BYTES, RECEIVE_TIMEOUT_MS, WINDOW_CHUNKS } from './limits.js'

/** The follower has rejected the snapshot, for example because it is damaged or does not fit on the disk. */
export class SnapshotRefused extends Error {}

/** @throws when the stream breaks or is closed, or the follower refuses. */
export async function sendSnapshot(
  stream: PeerStream,
  source: SnapshotSource,
  message: SnapshotMessage,
  onAcknowledged: (bytes: number) => void = () => {},
): Promise<void> {
  const { header } = source
  stream.send(encodeOffer(message, header))
  const first = await nextAnswer(stream)
  if (first.type === 'done') return
  let acknowledged = first.type === 'received' ? first.bytes : 0
  let sent = acknowledged
  onAcknowledged(acknowledged)
  while (acknowledged < header.bytes) {
    while (sent < header.bytes && sent - acknowledged < WINDOW_CHUNKS * CHUNK_BYTES) {
      const data = await source.read(sent, CHUNK_BYTES)
      stream.send(encodeChunk(sent, data))
      sent += data.length
    }
    const answer = await nextAnswer(stream)
    if (answer.type !== 'received' || answer.bytes <= acknowledged || answer.bytes > sent) {
      throw new Error('the follower sent an unexpected response')
    }
    acknowledged = answer.bytes
    onAcknowledged(acknowledged)
  }
  while ((await nextAnswer(stream)).type !== 'done');
}

async function nextAnswer(stream: PeerStream): Promise<SnapshotReply> {
  const answer = decodeSnapshotReply(await stream.receive(RECEIVE_TIMEOUT_MS))
  if (answer.type === 'refused')
    throw new SnapshotRefused(`the follower refused it: ${answer.reason}`)
  return answer
}
