// Raft messages, as far as the core of a follower and of a leader, and the frames of a snapshot transfer.
import assert from 'node:assert/strict'
import { AssertionError } from '../../../src/lib/index.js'
import type { Message } from '../../../src/raft/core/index.js'
import { encodeMembershipChange } from '../../../src/raft/core/membership-codec.js'
import {
  decodeChunk,
  decodeOffer,
  decodeSnapshotReply,
  encodeChunk,
  encodeOffer,
  encodeSnapshotReply,
} from '../../../src/raft/snapshots/frames.js'
import { decodeFrame, encodeFrame } from '../../../src/raft/ws-transport/frame-codec.js'
import {
  decodeMessage,
  encodeMessage,
  MalformedFrame,
} from '../../../src/raft/ws-transport/message-codec.js'
import { CoreNode, emptyDisk, membershipOf } from '../../raft/core/core-node.js'
import { MESSAGES } from '../../support/transport-suite.js'
import { ENDPOINTS, OWN_ID, type Part, PEER_ID } from './part.js'

/** The term of the sample messages. */
const TERM = 7
const membership = membershipOf([PEER_ID, OWN_ID, 3])
const mark = { index: 20, term: TERM, timeMs: 5, membership }
const change = encodeMembershipChange({
  transition: 'auto',
  changes: [{ type: 'learner', nodeId: 4 }],
  context: Uint8Array.of(1),
})
const committedChange: Message = {
  ...ENDPOINTS,
  type: 'append',
  term: TERM,
  previousIndex: 8,
  previousTerm: TERM - 1,
  commit: 9,
  quiet: false,
  entries: [{ index: 9, term: TERM, kind: 'membership', timeMs: 0, data: change }],
}

/** @returns null if the bytes were refused */
function unlessMalformed<T>(decode: () => T): T | null {
  try {
    return decode()
  } catch (error) {
    if (error instanceof MalformedFrame) return null
    throw error
  }
}

function createFollower(): CoreNode {
  const disk = emptyDisk(membership)
  const term = TERM - 1
  disk.hardState = { term, vote: 0, commit: 4 }
  for (let index = 1; index <= 8; index++)
    disk.entries.push({ index, term, kind: 'empty', timeMs: 0, data: new Uint8Array() })
  return new CoreNode(OWN_ID, disk)
}

function createLeader(): CoreNode {
  const node = createFollower()
  node.core.campaign()
  for (const pre of [true, false]) {
    node.take()
    node.persist()
    const vote = { term: TERM, pre, granted: true, commit: 0, commitTerm: 0 }
    node.core.step({ type: 'vote-response', ...ENDPOINTS, ...vote })
  }
  assert.equal(node.core.role, 'leader')
  return node
}

/**
 * Raft trusts authenticated peers to follow the protocol, so the core may fail an assertion on a message that
 * contradicts its log. It does so too for a committed membership entry that it cannot read, which it must not skip.
 */
function stepAll(node: CoreNode, messages: readonly Message[]): void {
  try {
    for (const message of messages) {
      node.core.step(message)
      node.core.tick()
      for (const reply of [...node.take().messages, ...node.persist()])
        decodeMessage(encodeMessage(reply), ENDPOINTS)
    }
  } catch (error) {
    if (!(error instanceof AssertionError)) throw error
  }
}

export const raftFrames: Part = {
  seeds: [
    ...[...MESSAGES, committedChange].map(message => encodeFrame([encodeMessage(message)])),
    encodeFrame([Buffer.of(1, 2), ...MESSAGES.map(encodeMessage)]),
  ],
  run(input) {
    const parts = unlessMalformed(() => decodeFrame(input, ENDPOINTS))
    if (parts === null) return 'refusal'
    const messages = parts.flatMap(part => (part.type === 'messages' ? part.messages : []))
    for (const message of messages)
      assert.deepEqual(decodeMessage(encodeMessage(message), ENDPOINTS), message)
    for (const node of [createFollower(), createLeader()]) stepAll(node, messages)
    return 'result'
  },
}

export const snapshotFrames: Part = {
  seeds: [
    encodeOffer(
      { type: 'snapshot', ...ENDPOINTS, term: TERM, snapshot: mark },
      { mark, bytes: 4096, sha256: 'a'.repeat(64) },
    ),
    encodeChunk(0, Buffer.from('state')),
    encodeSnapshotReply({ type: 'received', bytes: 5 }),
    encodeSnapshotReply({ type: 'refused', reason: 'the disk is full' }),
    encodeSnapshotReply({ type: 'done' }),
  ],
  run(input) {
    const offer = unlessMalformed(() => decodeOffer(input, ENDPOINTS))
    if (offer !== null) stepAll(createFollower(), [offer.message])
    const chunk = unlessMalformed(() => decodeChunk(input))
    const reply = unlessMalformed(() => decodeSnapshotReply(input))
    return (offer ?? chunk ?? reply) === null ? 'refusal' : 'result'
  },
}
