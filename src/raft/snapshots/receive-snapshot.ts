// Receives one snapshot from the leader: chunk by chunk into a sink, verified as a whole, then handed to the Raft core.
import type { NodeId, SnapshotMessage } from '../core/index.js'
import type { Clock, PeerStream, SnapshotStore } from '../ports.js'
import { MalformedFrame } from '../ws-transport/message-codec.js'
import {
  decodeChunk,
  decodeOffer,
  encodeSnapshotReply,
  type Offer,
  type SnapshotReply,
} from './frames.js'
import { KEEPALIVE_MS, RECEIVE_TIMEOUT_MS } from './limits.js'

export type ReceiveDependencies = {
  readonly nodeId: NodeId
  readonly store: SnapshotStore
  readonly clock: Clock
  /** Whether the snapshot includes entries that this node lacks. */
  readonly isNeeded: (message: SnapshotMessage) => boolean
  /** Passes the snapshot to the core. Resolves once it is installed or found unnecessary; rejects if it is refused. */
  readonly deliver: (message: SnapshotMessage) => Promise<void>
  /** How much was received; called after each chunk. */
  readonly onReceived?: (progress: SnapshotProgress) => void
}

export type SnapshotProgress = { readonly bytes: number; readonly bytesTotal: number }

/** @throws when the stream breaks, or the snapshot is not the one offered; the sender is told why */
export async function receiveSnapshot(
  from: NodeId,
  stream: PeerStream,
  dependencies: ReceiveDependencies,
): Promise<void> {
  const { nodeId, isNeeded, deliver } = dependencies
  const respond = (reply: SnapshotReply) => stream.send(encodeSnapshotReply(reply))
  try {
    const offer = decodeOffer(await stream.receive(RECEIVE_TIMEOUT_MS), { from, to: nodeId })
    if (isNeeded(offer.message)) await receiveOffered(offer, stream, dependencies)
    else await deliver(offer.message)
    respond({ type: 'done' })
  } catch (error) {
    respond({ type: 'refused', reason: (error as Error).message })
    throw error
  }
}

async function receiveOffered(
  { message, bytes, sha256 }: Offer,
  stream: PeerStream,
  { store, clock, deliver, onReceived }: ReceiveDependencies,
): Promise<void> {
  const sink = await store.receive({ mark: message.snapshot, bytes, sha256 })
  const respond = (reply: SnapshotReply) => stream.send(encodeSnapshotReply(reply))
  const acknowledge = () => {
    onReceived?.({ bytes: sink.received, bytesTotal: bytes })
    respond({ type: 'received', bytes: sink.received })
  }
  try {
    acknowledge()
    while (sink.received < bytes) {
      const { offset, data } = decodeChunk(await stream.receive(RECEIVE_TIMEOUT_MS))
      if (offset !== sink.received) throw new MalformedFrame('a chunk arrived out of order')
      await sink.write(data)
      acknowledge()
    }
    const stopKeepalive = startKeepalive(clock, () => respond({ type: 'working' }))
    try {
      await sink.finish()
      await deliver(message)
    } finally {
      stopKeepalive()
    }
  } finally {
    await sink.release()
  }
}

/** Calls `work` immediately, then every KEEPALIVE_MS. @returns a function that stops the calls */
function startKeepalive(clock: Clock, work: () => void): () => void {
  let cancel = () => {}
  const repeat = () => {
    work()
    cancel = clock.after(KEEPALIVE_MS, repeat)
  }
  repeat()
  return () => cancel()
}
