// Tests linearizable reads with ReadIndex (Ongaro's thesis, 6.4). A read answered with index 0 was refused.
// In `readIndex(context, quorum)`, `context` is the read's id, and `quorum` asks the leader to confirm its leadership
// with a numbered round of heartbeats. `drain` runs a node until it is idle and returns the messages that it sent.

import type { Message } from '../../../src/raft/core/index.js'
import { t } from '../../support/tap.js'
import { CoreCluster } from './core-cluster.js'
import {
  acceptedAppendResponse,
  drain,
  electWithFakeVotes,
  heartbeat,
  nodeWithLog,
} from './messages.js'

/** Node 1 leads nodes 2 and 3, and has committed its empty entry at index 1. */
function leader(options = {}): ReturnType<typeof nodeWithLog> {
  const node = nodeWithLog([], { options })
  electWithFakeVotes(node, [2])
  // Node 2 acknowledges, in term 1, the entries up to index 1.
  node.core.step(acceptedAppendResponse(2, 1, 1))
  drain(node)
  return node
}

function heartbeatResponse(from: number, round: number, term = 1): Message {
  return { type: 'heartbeat-response', from, to: 1, term, round, clockMs: 0 }
}

/** The round numbers of the heartbeats sent to node 2. */
function roundsOf(messages: readonly Message[]): number[] {
  return messages.flatMap(each => (each.type === 'heartbeat' && each.to === 2 ? [each.round] : []))
}

t.test('a read is answered when a majority has answered a heartbeat sent after it', async t => {
  const node = leader()
  node.core.readIndex(7, true)
  t.same(roundsOf(drain(node)), [1])
  t.same(node.readStates, [])
  node.core.step(heartbeatResponse(2, 1))
  drain(node)
  t.same(node.readStates, [{ context: 7, index: 1 }])
})

t.test('queued reads share a round; reads that arrive during it share the next', async t => {
  const node = leader()
  for (const context of [1, 2]) node.core.readIndex(context, true)
  t.same(roundsOf(drain(node)), [1])
  for (const context of [3, 4]) node.core.readIndex(context, true)
  t.same(roundsOf(drain(node)), [])
  node.core.step(heartbeatResponse(3, 1))
  t.same(roundsOf(drain(node)), [2])
  t.same(
    node.readStates.map(state => state.context),
    [1, 2],
  )
  node.core.step(heartbeatResponse(3, 1))
  drain(node)
  t.equal(node.readStates.length, 2, 'an old answer proves nothing for the new round')
  node.core.step(heartbeatResponse(2, 2))
  drain(node)
  t.equal(node.readStates.length, 4)
})

t.test('a round whose heartbeats were lost is repeated on the next tick', async t => {
  const node = leader()
  node.core.readIndex(1, true)
  drain(node)
  node.core.tick()
  t.same(roundsOf(drain(node)), [1])
})

t.test('heartbeats carry no round when no read waits', async t => {
  const node = leader()
  node.core.tick()
  t.same(roundsOf(drain(node)), [0])
  node.core.step(heartbeat({ from: 2, term: 2, round: 9 }))
  t.match(drain(node), [{ type: 'heartbeat-response', round: 9 }], 'a follower echoes the round')
})

t.test('responses from non-members or for other rounds do not make a majority', async t => {
  const node = leader()
  node.core.readIndex(1, true)
  drain(node)
  node.core.step(heartbeatResponse(9, 1))
  node.core.step(heartbeatResponse(2, 0))
  node.core.step(heartbeatResponse(2, 5))
  drain(node)
  t.same(node.readStates, [])
})

t.test('a new leader answers no read before it has committed an entry of its term', async t => {
  const node = nodeWithLog([1, 1], { commit: 1 })
  electWithFakeVotes(node, [2])
  node.core.readIndex(1, true)
  t.same(roundsOf(drain(node)), [])
  node.core.step(acceptedAppendResponse(2, 2, 3))
  t.same(roundsOf(drain(node)), [1])
  node.core.step(heartbeatResponse(2, 1, 2))
  drain(node)
  t.same(node.readStates, [{ context: 1, index: 3 }])
})

t.test('a sole voter answers by itself', async t => {
  const cluster = new CoreCluster([1]).elect(1)
  cluster.core(1).readIndex(5, true)
  t.same(cluster.node(1).take().readStates, [{ context: 5, index: 1 }])
})

t.test('a read without a quorum check is answered at once', async t => {
  const node = leader()
  node.core.readIndex(1, false)
  t.same(node.take().readStates, [{ context: 1, index: 1 }])
})

t.test('a follower asks its leader', async t => {
  for (const quorum of [true, false]) {
    const cluster = new CoreCluster([1, 2, 3]).elect(1)
    cluster.core(2).readIndex(8, quorum)
    cluster.settle()
    t.same(cluster.node(2).readStates, [{ context: 8, index: 1 }], `quorum: ${quorum}`)
    const heartbeats = cluster.sent.filter(each => each.type === 'heartbeat')
    t.equal(heartbeats.length > 0, quorum)
  }
})

t.test('a node that knows no leader refuses', async t => {
  const node = nodeWithLog([])
  node.core.readIndex(1, true)
  t.same(node.take().readStates, [{ context: 1, index: 0 }])
})

t.test('a node that is not the leader refuses a forwarded read', async t => {
  const node = nodeWithLog([], { term: 3 })
  const request = { type: 'read-index', from: 2, to: 1, context: 4, quorum: true } as const
  for (const term of [2, 3]) {
    node.core.step({ ...request, term })
    t.match(drain(node), [{ type: 'read-index-response', to: 2, context: 4, index: 0 }])
  }
})

t.test('local and forwarded reads are refused when leadership is lost', async t => {
  const node = leader()
  node.core.readIndex(1, true)
  drain(node)
  node.core.readIndex(2, true)
  node.core.step({ type: 'read-index', from: 3, to: 1, term: 1, context: 9, quorum: true })
  node.core.step(heartbeat({ from: 2, term: 2 }))
  const messages = drain(node)
  t.same(node.readStates, [
    { context: 1, index: 0 },
    { context: 2, index: 0 },
  ])
  t.match(messages[0], { type: 'read-index-response', to: 3, context: 9, index: 0 })
})

t.test(
  'a follower gives up its reads when it learns of another leader, or loses the one it has',
  async t => {
    const followerWithPendingRead = (): ReturnType<typeof nodeWithLog> => {
      const node = nodeWithLog([])
      node.core.step(heartbeat({ from: 2, term: 1 }))
      node.core.readIndex(1, true)
      drain(node)
      t.same(node.readStates, [])
      return node
    }
    const refused = [{ context: 1, index: 0 }]
    const withNewLeader = followerWithPendingRead()
    withNewLeader.core.step(heartbeat({ from: 3, term: 2 }))
    drain(withNewLeader)
    t.same(withNewLeader.readStates, refused, 'another leader')
    const disconnected = followerWithPendingRead()
    disconnected.core.peerUnreachable(2)
    drain(disconnected)
    t.same(disconnected.readStates, refused, 'broken link')
    const campaigning = followerWithPendingRead()
    campaigning.core.campaign()
    drain(campaigning)
    t.same(campaigning.readStates, refused, 'campaign')
    const unanswered = followerWithPendingRead()
    for (let tick = 0; tick < 20; tick++) {
      unanswered.core.step(heartbeat({ from: 2, term: 1 }))
      unanswered.core.tick()
    }
    drain(unanswered)
    t.same(unanswered.readStates, refused, 'a lost answer')
    const lateAnswer = {
      type: 'read-index-response',
      from: 2,
      to: 1,
      term: 1,
      context: 1,
      index: 9,
    } as const
    unanswered.core.step(lateAnswer)
    drain(unanswered)
    t.same(
      unanswered.readStates,
      [...refused, { context: 1, index: 9 }],
      'a late answer is passed on',
    )
  },
)

t.test('an answer from a different term is still accepted', async t => {
  const node = nodeWithLog([])
  node.core.step(heartbeat({ from: 2, term: 1 }))
  node.core.readIndex(1, true)
  drain(node)
  node.core.step({ type: 'read-index-response', from: 2, to: 1, term: 2, context: 1, index: 6 })
  drain(node)
  t.same(node.readStates, [{ context: 1, index: 6 }])
})

t.test('at most pendingReadsMax reads may wait', async t => {
  const node = leader({ pendingReadsMax: 2 })
  for (const context of [1, 2, 3]) node.core.readIndex(context, true)
  drain(node)
  t.same(node.readStates, [{ context: 3, index: 0 }], 'at the leader')
  const follower = nodeWithLog([], { options: { pendingReadsMax: 2 } })
  follower.core.step(heartbeat({ from: 2, term: 1 }))
  for (const context of [1, 2, 3]) follower.core.readIndex(context, true)
  drain(follower)
  t.same(follower.readStates, [{ context: 3, index: 0 }], 'at a follower')
})

t.test('a deposed leader that is cut off answers no read', async t => {
  const cluster = new CoreCluster([1, 2, 3]).elect(1)
  cluster.isolate(1)
  cluster.core(2).campaign()
  cluster.core(3).campaign()
  cluster.settle()
  cluster.propose(3, 'newer')
  cluster.settle()
  cluster.core(1).readIndex(1, true)
  cluster.settle()
  t.same(cluster.node(1).readStates, [])
  cluster.tick(20, [1])
  t.same(cluster.node(1).readStates, [{ context: 1, index: 0 }])
})
