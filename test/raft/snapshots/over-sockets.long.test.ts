// Tests snapshot transfer over real sockets: it arrives complete, uses bounded memory, resumes after a break, and is
// refused if it is corrupt.
import { createHash } from 'node:crypto'
import type { Test } from 'tap'
import type { SnapshotMessage } from '../../../src/raft/core/index.js'
import {
  type PeerStream,
  type SnapshotHeader,
  type SnapshotSink,
  type SnapshotSource,
  type SnapshotStore,
  systemClock,
  WsSnapshotStreams,
} from '../../../src/raft/index.js'
import {
  encodeChunk,
  encodeOffer,
  encodeSnapshotReply,
} from '../../../src/raft/snapshots/frames.js'
import { CHUNK_BYTES, WINDOW_CHUNKS } from '../../../src/raft/snapshots/limits.js'
import { receiveSnapshot } from '../../../src/raft/snapshots/receive-snapshot.js'
import { sendSnapshot } from '../../../src/raft/snapshots/send-snapshot.js'
import { t } from '../../support/tap.js'
import { startPair } from '../ws-transport/link-support.js'

const membership = {
  voters: [1, 2],
  votersOutgoing: [],
  learners: [],
  learnersNext: [],
  autoLeave: false,
}
/** The snapshot's position in the log. The values are arbitrary. */
const mark = { index: 40, term: 3, timeMs: 7, membership }
const message: SnapshotMessage = { type: 'snapshot', from: 1, to: 2, term: 3, snapshot: mark }

function sourceOf(bytes: Uint8Array) {
  const header = { mark, bytes: bytes.length, sha256: hashOf(bytes) }
  const readOffsets: number[] = []
  const source: SnapshotSource = {
    header,
    read: async (offset, count) => {
      readOffsets.push(offset)
      return bytes.slice(offset, offset + count)
    },
    release: () => {},
  }
  return { source, readOffsets }
}

function hashOf(bytes: Uint8Array): string {
  return createHash('sha256').update(bytes).digest('hex')
}

/** A receiver that keeps its bytes between streams, so that a transfer can resume. */
class MemoryReceiver implements Pick<SnapshotStore, 'receive'> {
  bytes = new Uint8Array(0)
  delivered = 0
  finished = 0
  isNeeded = true
  beforeWrite: () => Promise<void> = () => Promise.resolve()

  async receive(header: SnapshotHeader): Promise<SnapshotSink> {
    const store = this
    return {
      get received() {
        return store.bytes.length
      },
      write: async data => {
        await store.beforeWrite()
        store.bytes = Buffer.concat([store.bytes, data])
      },
      finish: async () => {
        store.finished += 1
        if (hashOf(store.bytes) !== header.sha256) throw new Error('it is damaged')
      },
      release: async () => {},
    }
  }

  run(stream: PeerStream): Promise<void> {
    const unused = () => Promise.reject(new Error('not used'))
    return receiveSnapshot(1, stream, {
      nodeId: 2,
      store: { take: unused, install: unused, installed: unused, receive: h => this.receive(h) },
      clock: systemClock,
      isNeeded: () => this.isNeeded,
      deliver: async () => {
        this.delivered += 1
      },
    })
  }
}

async function streamsOf(t: Test) {
  const [one, two] = await startPair(t)
  const senderStreams = new WsSnapshotStreams(one.transport, systemClock)
  const receiverStreams = new WsSnapshotStreams(two.transport, systemClock)
  const receiver = new MemoryReceiver()
  // One promise per incoming stream. It resolves when the receiver is done, with its error if it failed.
  const receiverResults: Promise<unknown>[] = []
  let accepted: PeerStream | null = null
  receiverStreams.onStream = (nodeId, stream) => {
    t.equal(nodeId, 1)
    accepted = stream
    receiverResults.push(
      receiver
        .run(stream)
        .catch(error => error)
        .finally(() => stream.close()),
    )
  }
  return { senderStreams, receiver, receiverResults, breakStream: () => accepted?.close() }
}

const PAYLOAD = new Uint8Array(10 * CHUNK_BYTES + 77).map((_, at) => at % 251)

t.test('a snapshot arrives complete, and the send resolves once it is delivered', async t => {
  const { senderStreams, receiver } = await streamsOf(t)
  const stream = await senderStreams.open(2)
  await sendSnapshot(stream, sourceOf(PAYLOAD).source, message)
  t.equal(hashOf(receiver.bytes), hashOf(PAYLOAD))
  t.equal(receiver.delivered, 1)
  stream.close()
})

t.test('a slow receiver makes the sender wait instead of buffering', async t => {
  const { senderStreams, receiver } = await streamsOf(t)
  const { source, readOffsets } = sourceOf(PAYLOAD)
  let chunksAheadMax = 0
  receiver.beforeWrite = async () => {
    await new Promise(resolve => setTimeout(resolve, 5))
    chunksAheadMax = Math.max(
      chunksAheadMax,
      readOffsets.length - Math.ceil(receiver.bytes.length / CHUNK_BYTES),
    )
  }
  const stream = await senderStreams.open(2)
  await sendSnapshot(stream, source, message)
  t.ok(
    chunksAheadMax <= WINDOW_CHUNKS + 1,
    `the sender read at most a window ahead (${chunksAheadMax} chunks)`,
  )
  t.equal(hashOf(receiver.bytes), hashOf(PAYLOAD))
  stream.close()
})

t.test('a broken transfer resumes where it stopped', async t => {
  const { senderStreams, receiver, receiverResults, breakStream } = await streamsOf(t)
  receiver.beforeWrite = async () => {
    if (receiver.bytes.length === 3 * CHUNK_BYTES) breakStream()
  }
  const first = await senderStreams.open(2)
  await t.rejects(sendSnapshot(first, sourceOf(PAYLOAD).source, message))
  await Promise.all(receiverResults)
  const receivedBytes = receiver.bytes.length
  t.ok(receivedBytes >= 3 * CHUNK_BYTES && receivedBytes < PAYLOAD.length)
  receiver.beforeWrite = () => Promise.resolve()
  const { source, readOffsets } = sourceOf(PAYLOAD)
  const second = await senderStreams.open(2)
  await sendSnapshot(second, source, message)
  t.equal(readOffsets[0], receivedBytes)
  t.equal(hashOf(receiver.bytes), hashOf(PAYLOAD))
  second.close()
})

t.test('a snapshot that the receiver does not need is not transferred', async t => {
  const { senderStreams, receiver } = await streamsOf(t)
  receiver.isNeeded = false
  const { source, readOffsets } = sourceOf(PAYLOAD)
  const stream = await senderStreams.open(2)
  await sendSnapshot(stream, source, message)
  t.same(readOffsets, [])
  t.equal(receiver.delivered, 1, 'the core still gets the snapshot message')
  stream.close()
})

t.test('a snapshot that is not what was offered is refused, and the sender is told', async t => {
  const { senderStreams, receiver } = await streamsOf(t)
  const { source } = sourceOf(PAYLOAD)
  const header = { ...source.header, sha256: '0'.repeat(64) }
  const stream = await senderStreams.open(2)
  await t.rejects(sendSnapshot(stream, { ...source, header }, message), /refused it: it is damaged/)
  t.equal(receiver.delivered, 0)
  stream.close()
})

const chunk = encodeChunk(0, new Uint8Array([1, 2, 3]))
const flipped = Uint8Array.from(chunk)
flipped[flipped.length - 1] = 9
const malformed: readonly { readonly what: string; readonly frames: readonly Uint8Array[] }[] = [
  { what: 'no offer', frames: [chunk] },
  { what: 'no msgpack', frames: [new Uint8Array([0xc1])] },
  { what: 'a chunk whose checksum is wrong', frames: [encodeOffer(message, headerOf()), flipped] },
  {
    what: 'a chunk out of place',
    frames: [encodeOffer(message, headerOf()), encodeChunk(5, chunk)],
  },
  {
    what: 'a reply, which only the receiver may send',
    frames: [encodeOffer(message, headerOf()), encodeSnapshotReply({ type: 'done' })],
  },
]

function headerOf(): SnapshotHeader {
  return { mark, bytes: 100, sha256: '0'.repeat(64) }
}

t.test('a malformed or unexpected frame ends the stream', async t => {
  for (const { what, frames } of malformed) {
    const { senderStreams, receiver, receiverResults } = await streamsOf(t)
    const stream = await senderStreams.open(2)
    for (const frame of frames) stream.send(frame)
    for (let at = 0; at < frames.length; at++) await stream.receive(5000)
    await t.rejects(stream.receive(5000), /closed/, what)
    t.type(await receiverResults[0], Error)
    t.equal(receiver.finished, 0)
  }
})

t.test('a receive times out on a silent stream', async t => {
  const { senderStreams } = await streamsOf(t)
  const stream = await senderStreams.open(2)
  await t.rejects(stream.receive(20), /nothing was received for 20 ms/)
})
