// Which snapshot a leader offers to a new member or after a failed transfer, and how many it keeps meanwhile.
import type { SnapshotSource } from '../../../src/raft/index.js'
import {
  decodeOffer,
  encodeSnapshotReply,
  type SnapshotReply,
} from '../../../src/raft/snapshots/frames.js'
import { SnapshotTraffic } from '../../../src/raft/snapshots/snapshot-traffic.js'
import { silentLog } from '../../store/support.js'
import { SimClock, settle } from '../../support/sim-clock.js'
import { t } from '../../support/tap.js'

const MINUTE_MS = 60_000
const membership = {
  voters: [1, 2, 3, 4, 5],
  votersOutgoing: [],
  learners: [6, 7],
  learnersNext: [],
  autoLeave: false,
}
const markAt = (index: number) => ({ index, term: 1, timeMs: 0, membership })
const received = (bytes: number): SnapshotReply => ({ type: 'received', bytes })
const HALF = [received(0), received(1)]
const REST: SnapshotReply[] = [received(1), received(2), { type: 'done' }]

/**
 * A leader whose store takes a new snapshot of two bytes every time, at index 100, 200 and so on.
 * @param cached a snapshot that the store returns instead, if it is recent enough
 */
function makeLeader(cached?: ReturnType<typeof markAt>) {
  const clock = new SimClock()
  const held = new Set<number>()
  let lastIndex = 0
  let frames: Uint8Array[] = []
  let replies: SnapshotReply[] = []
  const take = async (leastIndex: number): Promise<SnapshotSource> => {
    const isCached = cached !== undefined && cached.index >= leastIndex
    if (!isCached) lastIndex += 100
    const mark = isCached ? cached : markAt(lastIndex)
    held.add(mark.index)
    return {
      header: { mark, bytes: 2, sha256: '0'.repeat(64) },
      read: async () => new Uint8Array(1),
      release: () => void held.delete(mark.index),
    }
  }
  const stream = {
    send: (frame: Uint8Array) => void frames.push(frame),
    async receive() {
      const reply = replies.shift()
      if (reply === undefined) throw new Error('the link broke')
      return encodeSnapshotReply(reply)
    },
    close: () => {},
  }
  const unused = () => Promise.reject(new Error('not used'))
  const traffic = new SnapshotTraffic({
    nodeId: 1,
    store: { take, receive: unused, install: unused, installed: unused },
    streams: { open: async () => stream, onStream: () => {} },
    clock: clock.node(),
    log: silentLog,
    metrics: {},
    isNonVoter: nodeId => membership.learners.includes(nodeId),
    isNeeded: () => false,
    deliver: unused,
    onReported: () => {},
  })
  /** The follower gives these replies, and then the link breaks. @returns the index that was offered */
  const send = async (to: number, script: readonly SnapshotReply[], compacted = 1) => {
    frames = []
    replies = [...script]
    traffic.send({ type: 'snapshot', from: 1, to, term: 1, snapshot: markAt(compacted) }, compacted)
    await settle()
    traffic.peerLost(to)
    return decodeOffer(frames[0] as Uint8Array, { from: 1, to }).message.snapshot.index
  }
  return { clock, traffic, send, held: () => [...held] }
}

t.test('a member that the cached snapshot does not list is offered a newer one', async t => {
  const { send, held } = makeLeader({ ...markAt(50), membership: { ...membership, learners: [6] } })
  t.equal(await send(6, []), 50)
  t.equal(await send(7, []), 100)
  t.same(held(), [])
})

t.test('the same snapshot is offered after a break of almost an hour', async t => {
  const { clock, traffic, send, held } = makeLeader()
  await send(2, HALF)
  traffic.stopAll('this node is no longer the leader')
  await clock.run(59 * MINUTE_MS)
  t.same(traffic.indexesBeingSent(), [], 'compaction does not wait for the follower')
  t.equal(await send(2, []), 100)
  t.equal(await send(2, REST), 100, 'also after an attempt without progress')
  t.same(held(), [])
})

t.test('a kept snapshot is released after an hour', async t => {
  const { clock, send, held } = makeLeader()
  await send(2, HALF)
  await clock.run(61 * MINUTE_MS)
  t.same(held(), [])
})

t.test('a snapshot is offered again only while the log reaches it', async t => {
  const { send, held } = makeLeader()
  await send(2, HALF)
  t.equal(await send(2, HALF, 100), 100)
  t.equal(await send(2, HALF, 101), 200)
  t.same(held(), [200])
})

t.test('nothing is kept for a follower that has no part of the snapshot', async t => {
  const { send, held } = makeLeader()
  await send(2, [])
  await send(3, [...HALF, { type: 'refused', reason: 'it is damaged' }])
  t.same(held(), [])
})

t.test('non-voters do not displace the snapshot that is kept for a voter', async t => {
  const { send, held } = makeLeader()
  for (const to of [2, 6, 7]) await send(to, HALF)
  t.same(held(), [100, 300])
})

t.test('at most two snapshots are kept, and none once the node stops', async t => {
  const { traffic, send, held } = makeLeader()
  for (const to of [2, 3, 4]) await send(to, HALF)
  t.same(held(), [200, 300])
  traffic.close()
  t.same(held(), [])
})
